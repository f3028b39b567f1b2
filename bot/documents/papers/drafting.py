"""A Word document as offices send them out: A4, 小标宋 titles, 仿宋 in 三号, a page number between dashes."""

from collections.abc import Sequence
from copy import deepcopy
from pathlib import Path

from docx import Document
from docx.document import Document as Opened
from docx.enum.table import WD_ROW_HEIGHT_RULE, WD_TABLE_ALIGNMENT
from docx.enum.text import WD_ALIGN_PARAGRAPH, WD_LINE_SPACING
from docx.oxml import OxmlElement, parse_xml
from docx.oxml.ns import nsdecls, qn
from docx.oxml.table import CT_Row
from docx.shared import Mm, Pt
from docx.table import Table, _Cell
from docx.text.paragraph import Paragraph
from docx.text.run import Run

TITLE, HEADING, BODY, NUMBERS = "方正小标宋简体", "黑体", "仿宋_GB2312", "Times New Roman"
FALLBACKS = {
    TITLE: "方正小标宋_GBK,华文中宋,宋体",
    HEADING: "SimHei,微软雅黑",
    BODY: "仿宋,FangSong,华文仿宋",
}
"""What stands in where a machine has not the font: Word and LibreOffice look there."""
BIG, BODY_SIZE, SMALL = 22.0, 16.0, 12.0
"""二号, 三号 and 小四, in points."""
LINE = Pt(28)
PAGE = {
    "page_width": Mm(210), "page_height": Mm(297), "top_margin": Mm(37), "bottom_margin": Mm(35), "left_margin": Mm(28),
    "right_margin": Mm(26), "footer_distance": Mm(25),
}  # fmt: skip
WIDTH = 156
"""Millimetres between the margins."""

_SIDES = {
    "left": WD_ALIGN_PARAGRAPH.LEFT, "centre": WD_ALIGN_PARAGRAPH.CENTER, "right": WD_ALIGN_PARAGRAPH.RIGHT,
    "both": WD_ALIGN_PARAGRAPH.JUSTIFY,
}  # fmt: skip


class Draft:
    """A document that is put together from top to bottom. Texts may hold {{ placeholders }}."""

    def __init__(self) -> None:
        self._document = Document()
        section = self._document.sections[0]
        for name, value in PAGE.items():
            setattr(section, name, value)
        _number_pages(section.footer.paragraphs[0])
        _set_fallbacks(self._document)

    def title(self, text: str, *, new_page: bool = False) -> None:
        written = self._written(text, TITLE, BIG, "centre")
        written.paragraph_format.page_break_before = new_page
        written.paragraph_format.line_spacing = Pt(34)
        written.paragraph_format.space_after = Pt(12)
        written.paragraph_format.keep_with_next = True

    def heading(self, text: str) -> None:
        """一、…"""
        self._written(text, HEADING, indent=2).paragraph_format.keep_with_next = True

    def text(
        self, text: str, *, side: str = "both", indent: float = 2, size: float = BODY_SIZE, below: float = 0
    ) -> None:
        self._written(text, BODY, size, side, indent).paragraph_format.space_after = Pt(below)

    def signed(self, *lines: str) -> None:
        """At the end on the right, and never alone on a page: the last paragraph comes along."""
        self._document.paragraphs[-1].paragraph_format.keep_with_next = True
        for line in ("", "", *lines):
            self._written(line, BODY, side="right").paragraph_format.keep_with_next = True

    def together_from(self, heading: str) -> None:
        """What stands from there on goes to a new page as a whole."""
        paragraphs = self._document.paragraphs
        for paragraph in paragraphs[[one.text for one in paragraphs].index(heading) :]:
            paragraph.paragraph_format.keep_with_next = True

    def gap(self, lines: int = 1) -> None:
        for _ in range(lines):
            self._written("", BODY)

    def control(self, tag: str) -> None:
        """`for x in y`, `endfor`, `if z`: a line that vanishes when the document is filled in."""
        self._written(f"{{%p {tag} %}}", BODY)

    def table(
        self, rows: Sequence[Sequence[str]], widths: Sequence[float], *, heights: Sequence[float] = (), size: float = SMALL
    ) -> None:  # fmt: skip
        """Cells by row; a shorter row's last cell takes the columns that are left. Widths and heights in millimetres.

        Odd cells of a row with as many as there are widths, and first cells, are what is asked for; they stand in the middle.
        """
        table = self._table(len(rows), widths)
        for number, (row, texts) in enumerate(zip(table.rows, rows, strict=True)):
            height = heights[number] if number < len(heights) else 0
            row.height, row.height_rule = Mm(max(height, 9)), WD_ROW_HEIGHT_RULE.AT_LEAST
            if height < 16:
                _keep_whole(row._tr)
            cells = list(row.cells)
            if len(texts) < len(widths):
                cells[len(texts) - 1].merge(cells[-1])
            for place, (cell, width) in enumerate(zip(cells, widths, strict=True)):
                cell.width = Mm(width)
                if place < len(texts):
                    _fill(cell, texts[place], size, asks=place % 2 == 0, middle=height < 40)

    def list(
        self, head: Sequence[str], loop: str, row: Sequence[str], widths: Sequence[float], *, left: str = ""
    ) -> None:
        """A table with a line for each thing that `loop` names; its head is repeated on every page.

        Long texts of the columns named in `left` begin at the left.
        """
        table = self._table(4, widths)
        for texts, line in zip(
            (head, [f"{{%tr {loop} %}}"], row, ["{%tr endfor %}"]), table.rows, strict=True
        ):
            _keep_whole(line._tr)
            for cell, width, text, title in zip(
                line.cells, widths, [*texts, *[""] * len(widths)], head, strict=False
            ):
                cell.width = Mm(width)
                _fill(cell, text, SMALL, asks=texts is head or title not in left)
        properties = table.rows[0]._tr.get_or_add_trPr()
        properties.append(OxmlElement("w:tblHeader"))

    def end_list(self, loop: str, label: str, height: float) -> None:
        """The list above goes on with its last lines and room to write in, which share a page.

        Its lines are set close, and equally high in every font.
        """
        table = self._document.tables[-1]
        for line in table.rows[1:]:
            table._tbl.append(deepcopy(line._tr))
        table.rows[-3].cells[0].paragraphs[0].runs[0].text = f"{{%tr {loop} %}}"
        for cell in table.rows[-2].cells:
            cell.paragraphs[0].paragraph_format.keep_with_next = True
        for cell in (cell for line in table.rows for cell in line.cells):
            cell.paragraphs[0].paragraph_format.line_spacing = Pt(14)
        room = table.add_row()  # type: ignore[no-untyped-call]
        _keep_whole(room._tr)
        room.height, room.height_rule = Mm(height), WD_ROW_HEIGHT_RULE.AT_LEAST
        _fill(room.cells[0].merge(room.cells[-1]), label, SMALL, asks=False, middle=False)
        # Word ends every document with a paragraph: one of full height might get a page of its own
        self._written("", BODY, 1).paragraph_format.line_spacing = Pt(1)

    def _table(self, rows: int, widths: Sequence[float]) -> Table:
        table: Table = self._document.add_table(rows, len(widths), style="Table Grid")
        table.alignment, table.autofit = WD_TABLE_ALIGNMENT.CENTER, False
        for column, width in zip(table.columns, widths, strict=True):
            column.width = Mm(width)
        return table

    def save(self, path: Path) -> None:
        self._document.save(str(path))

    def _written(
        self, text: str, font: str, size: float = BODY_SIZE, side: str = "both", indent: float = 0
    ) -> Paragraph:
        paragraph = self._document.add_paragraph()
        paragraph.alignment = _SIDES[side]
        style = paragraph.paragraph_format
        style.space_before = style.space_after = Pt(0)
        style.line_spacing_rule, style.line_spacing = WD_LINE_SPACING.EXACTLY, LINE
        style.first_line_indent = Pt(indent * size)
        _set_font(paragraph.add_run(text), font, size)
        return paragraph


def _fill(cell: _Cell, text: str, size: float, *, asks: bool, middle: bool = True) -> None:
    paragraph = cell.paragraphs[0]
    paragraph.alignment = _SIDES["centre" if asks else "left"]
    paragraph.paragraph_format.space_before = paragraph.paragraph_format.space_after = Pt(2)
    _set_font(paragraph.add_run(text), BODY, size)
    if asks or middle:
        cell._tc.get_or_add_tcPr().append(parse_xml(f'<w:vAlign {nsdecls("w")} w:val="center"/>'))


def _set_font(run: Run, name: str, size: float) -> None:
    run.font.size, run.font.name = Pt(size), NUMBERS
    fonts = run._r.get_or_add_rPr().get_or_add_rFonts()
    fonts.set(qn("w:eastAsia"), name)
    fonts.set(qn("w:hint"), "eastAsia")


def _keep_whole(row: CT_Row) -> None:
    """A line is not cut by the end of a page."""
    row.get_or_add_trPr().append(OxmlElement("w:cantSplit"))


def _number_pages(footer: Paragraph) -> None:
    """— 1 —"""
    footer.alignment = _SIDES["centre"]
    for text in ("— ", "PAGE", " —"):
        run = footer.add_run("" if text == "PAGE" else text)
        _set_font(run, "宋体", 14)
        if text == "PAGE":
            for kind in ("begin", "end"):
                run._r.append(parse_xml(f'<w:fldChar {nsdecls("w")} w:fldCharType="{kind}"/>'))
            code = parse_xml(f'<w:instrText {nsdecls("w")} xml:space="preserve">PAGE</w:instrText>')
            run._r.insert(-1, code)


def _set_fallbacks(document: Opened) -> None:
    part = next(part for part in document.part.package.iter_parts() if part.partname == "/word/fontTable.xml")
    fonts = "".join(
        f'<w:font w:name="{name}"><w:altName w:val="{others}"/><w:charset w:val="86"/><w:family w:val="auto"/></w:font>'
        for name, others in FALLBACKS.items()
    )
    part._blob = f'<?xml version="1.0" encoding="UTF-8" standalone="yes"?><w:fonts {nsdecls("w")}>{fonts}</w:fonts>'.encode()
