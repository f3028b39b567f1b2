"""Any list as a sheet that an office would have made by hand: the header in row 1, title and signatures on the printed page.

Title, unit and period stand in the print header, 填表人 and 审核人 in the print footer: a sheet begins with its columns, so
that people filter and sort it and programs read it, and still every printed page says what it is [workbooks 8].
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from fractions import Fraction
from io import BytesIO
from unicodedata import east_asian_width

import xlsxwriter

from bot.affairs.exports import WantedDocument
from bot.documents.headings import Layout

Cell = str | int | Decimal | Fraction | date | None
"""What a cell holds decides how it is shown: points with two places, shares in percent, days as 2026年11月23日."""

PAGE_WIDTH, PAGE_HEIGHT = 1010, 430.0
"""What fits on a landscape A4 page: columns in pixels, rows in points."""
SQUEEZED = 1.35
"""A list so much longer than a page is printed smaller, on one: nobody staples a page with three lines."""
AIR, LEAST, HEAD = 8.0, 24.0, 30.0
PADDING = 8.0
"""Pixels at the sides of a cell."""
FEWEST = 4
"""So many rows the last of several pages has at least."""

_HEADER_LENGTH = 255
"""Excel drops a longer print header."""
_FONT = {"font_name": "宋体", "font_size": 11}
_OPTIONS = {
    "in_memory": True,
    "strings_to_formulas": False,
    "strings_to_urls": False,
    "default_format_properties": _FONT,
    "default_column_width": 72,  # pixels, as it goes with the font
    "default_row_height": 18,
}
_FORMATS = {int: "0", Decimal: "0.00", Fraction: "0.0%", date: 'yyyy"年"m"月"d"日"'}


@dataclass(frozen=True, slots=True)
class Column:
    """`width` is its share of the page, about what it holds in Chinese characters; long texts stand `left`."""

    title: str
    width: float = 5
    left: bool = False


@dataclass(frozen=True, slots=True)
class Listing:
    """One sheet. `name` is its tab; the printed page says `title` (else the name), whose and of when it is, and who signs.

    `when` stands instead of the time asked for; `foot` are those who sign, with room behind each.
    The last row of one that `is_summed_up` stays where it is when the others are sorted.
    """

    name: str
    columns: Sequence[Column]
    rows: Sequence[Sequence[Cell]]
    wanted: WantedDocument
    title: str = ""
    when: str = ""
    size: int = 11  # of its letters, in points
    least: float = LEAST  # height of a row, more where people write by hand
    foot: Sequence[str] = ("填表人", "审核人")
    is_summed_up: bool = False


def carried(layout: Layout, rows: Iterable[Mapping[str, Cell]], wanted: WantedDocument) -> Listing:
    """A sheet as an import reads it, so that what was taken away can be brought again."""
    cells = [[row.get(header) for header in layout.columns] for row in rows]
    columns = [Column(header, _room(header, cells, at)) for at, header in enumerate(layout.columns)]
    title = f"{layout.name}（可再导入）"
    return Listing(layout.name, columns, cells, wanted, title=title, size=8, least=16, foot=())


def _room(header: str, rows: Sequence[Sequence[Cell]], at: int) -> float:
    """As much as its longest text asks for, within reason; a header may break once."""
    longest = max((_extent(cell) for row in rows if isinstance(cell := row[at], str)), default=0.0)
    return max(len(header) / 2 + 1, min(longest + 0.5, 16.0))


def workbook(*listings: Listing) -> bytes:
    """The sheets as an .xlsx file. Whatever people wrote stays text: nothing becomes a formula or a link."""
    file = BytesIO()
    with xlsxwriter.Workbook(file, _OPTIONS) as book:
        for listing in listings:
            _Drawn(book, listing).draw()
    return file.getvalue()


class _Drawn:
    def __init__(self, book: xlsxwriter.Workbook, listing: Listing) -> None:
        self._book, self._listing = book, listing
        self._sheet = book.add_worksheet(listing.name)
        self._character = listing.size * 4 / 3 + 0.2  # a Chinese one, in pixels
        self._widths = self._shares()
        self._known: dict[tuple[type, bool], object] = {}

    def _shares(self) -> list[int]:
        """Every column its share of the page, and room enough for its numbers and days: Excel shows ### instead."""
        columns, rows = self._listing.columns, self._listing.rows
        share = PAGE_WIDTH / sum(column.width for column in columns)
        return [
            int(max([column.width * share, *(self._needs(row[at]) for row in rows)]))
            for at, column in enumerate(columns)
        ]

    def _needs(self, cell: Cell) -> float:
        """Texts are broken, everything else is shown whole or not at all."""
        if cell is None or isinstance(cell, str):
            return 0.0
        shown = "2026年11月23日" if isinstance(cell, date) else f"{float(cell):.2f}"
        return _extent(shown) * self._character + PADDING

    def draw(self) -> None:
        sheet, listing = self._sheet, self._listing
        head = self._format(bold=True, align="center", bg_color="#F2F2F2")
        titles = [column.title for column in listing.columns]
        for at, (title, width) in enumerate(zip(titles, self._widths, strict=True)):
            sheet.set_column_pixels(at, at, width)
            sheet.write_string(0, at, title, head)
        heights = [
            max(HEAD, self._height(titles)),
            *(max(listing.least, self._height(row)) for row in listing.rows),
        ]
        for number, height in enumerate(heights):
            sheet.set_row(number, height)
        for number, row in enumerate(listing.rows, 1):
            for at, (cell, column) in enumerate(zip(row, listing.columns, strict=True)):
                self._write(number, at, cell, left=column.left)
        sheet.freeze_panes(1, 0)
        sheet.autofilter(0, 0, max(1, len(listing.rows) - listing.is_summed_up), len(titles) - 1)
        self._set_page(heights)

    def _write(self, row: int, column: int, cell: Cell, *, left: bool) -> None:
        style = self._style(type(cell), left=left)
        if cell is None:
            self._sheet.write_blank(row, column, None, style)
        elif isinstance(cell, str):
            self._sheet.write_string(row, column, cell, style)
        elif isinstance(cell, date):
            self._sheet.write_datetime(row, column, cell, style)
        else:
            self._sheet.write_number(row, column, float(cell), style)

    def _style(self, kind: type, *, left: bool) -> object:
        if (kind, left) not in self._known:
            more = {"num_format": _FORMATS[kind]} if kind in _FORMATS else {}
            self._known[kind, left] = self._format(align="left" if left and kind is str else "center", **more)
        return self._known[kind, left]

    def _format(self, **more: object) -> object:
        common = {
            **_FONT,
            "font_size": self._listing.size,
            "border": 1,
            "text_wrap": True,
            "valign": "vcenter",
        }
        return self._book.add_format({**common, **more})

    # ------------------------------------------------------------------ the page

    def _height(self, row: Sequence[Cell]) -> float:
        """Of its longest cell: not every program finds the height of a wrapped text by itself."""
        lines = max(
            _lines(cell, (width - PADDING) / self._character)
            for cell, width in zip(row, self._widths, strict=True)
        )
        return lines * self._listing.size * 1.36 + AIR

    def _set_page(self, heights: Sequence[float]) -> None:
        sheet, listing = self._sheet, self._listing
        sheet.set_landscape()
        sheet.set_paper(9)
        sheet.set_margins(left=0.5, right=0.5, top=1.15, bottom=0.85)
        sheet.center_horizontally()
        sheet.repeat_rows(0)
        sheet.print_area(0, 0, len(listing.rows), len(listing.columns) - 1)
        # fonts differ between machines, and with them the width of columns: they are made to fit
        if sum(heights) <= PAGE_HEIGHT * SQUEEZED:
            sheet.fit_to_pages(1, 1)
        else:
            sheet.fit_to_pages(1, 0)
            sheet.set_h_pagebreaks(list(page_breaks(heights)))
        sheet.set_header(_page_header(listing), {"margin": 0.45})
        signed = "".join(f"{name}：{' ' * 24}" for name in listing.foot)
        sheet.set_footer(f"&L&10{signed}&R&10第 &P 页  共 &N 页", {"margin": 0.4})


def _page_header(listing: Listing) -> str:
    """Sizes stand before fonts: a title that begins with a year would be read as part of the size."""
    wanted = listing.wanted
    title = f'&C&18&"黑体,Regular"{_plain(listing.title or listing.name)}'
    unit = f'&L&11&"宋体,Regular"\n\n单位：{_plain(wanted.branch or wanted.organ)}'
    period = f'&R&11&"宋体,Regular"\n\n{_plain(listing.when or wanted.time)}'
    whole = f"{unit}{title}{period}"
    return whole if len(whole) <= _HEADER_LENGTH else title[:_HEADER_LENGTH]


def _plain(text: str) -> str:
    """An & in a name is no code."""
    return text.replace("&", "&&")


def page_breaks(heights: Sequence[float]) -> Iterator[int]:
    """The rows before which a page ends; the first height is of the header, which every page repeats.

    The last page takes some rows of the one before it rather than hold a few alone.
    """
    pages: list[int] = []  # the first row of each page but the first
    room = PAGE_HEIGHT - heights[0]
    left = room
    for number, height in enumerate(heights[1:], 1):
        if height > left and number > 1:
            pages.append(number)
            left = room
        left -= height
    if pages and len(heights) - pages[-1] < FEWEST:
        before = pages[-2] if len(pages) > 1 else 1
        pages[-1] = max(len(heights) - FEWEST, before + 1)
    yield from pages


def _lines(cell: Cell, room: float) -> int:
    """How many lines a text takes where so many Chinese characters stand side by side; it may break after any of them."""
    if not isinstance(cell, str):
        return 1
    lines, left = 1, room
    for sign in cell:
        extent = _extent(sign)
        if extent > left or sign == "\n":
            lines, left = lines + 1, room
        left -= extent
    return lines


def _extent(text: str) -> float:
    """In Chinese characters."""
    return sum(1.0 if east_asian_width(sign) in "WFA" else 0.5 for sign in text)
