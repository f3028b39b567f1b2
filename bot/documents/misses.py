"""没听懂的话 as a workbook: an office person chooses from a list what each of them meant, and it is read back."""

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path

import xlsxwriter

from bot.documents import cells
from bot.documents.extent import BadWorkbook
from bot.documents.faults import Fault
from bot.documents.headings import Layout
from bot.documents.ledger.desk import REFUSED
from bot.documents.workbook import read_sheet, read_tables
from bot.store.sayings import KeptSaying

MEANING = "意思"
LAYOUT = Layout(
    "没听懂的话",
    columns=("编号", "说的话", "谁说的", "次数", "最近一次", MEANING),
    required=("编号", MEANING),
    refused=REFUSED,
)
CHOICES = "可选的意思"
_WIDTHS = (8, 52, 12, 8, 14, 26)


@dataclass(frozen=True, slots=True)
class Answer:
    """What a row says was meant, in the words of the list."""

    number: int
    meaning: str


def write_misses(
    path: Path, misses: Sequence[KeptSaying], speakers: Mapping[str, str], meanings: Sequence[str]
) -> None:
    with xlsxwriter.Workbook(path, {"strings_to_formulas": False, "strings_to_urls": False}) as book:
        head = book.add_format({"bold": True, "bg_color": "#F2DCDB", "bottom": 1})
        wrapped = book.add_format({"text_wrap": True, "valign": "top"})
        sheet, listed = book.add_worksheet(LAYOUT.name), book.add_worksheet(CHOICES)
        for column, (header, width) in enumerate(zip(LAYOUT.columns, _WIDTHS, strict=True)):
            sheet.write_string(0, column, header, head)
            sheet.set_column(column, column, width, wrapped)
        for row, one in enumerate(misses, 1):
            sheet.write_number(row, 0, one.id)
            sheet.write_string(row, 1, one.text)
            sheet.write_string(row, 2, speakers[one.speaker])
            sheet.write_number(row, 3, one.times)
            sheet.write_string(row, 4, one.last_on.isoformat())
        for row, meaning in enumerate(meanings):
            listed.write_string(row, 0, meaning)
        listed.set_column(0, 0, 30)
        source = f"='{CHOICES}'!$A$1:$A${len(meanings)}"
        told = {"input_title": MEANING, "input_message": "点右边的箭头选一项；不清楚的空着"}
        sheet.data_validation(1, 5, max(1, len(misses)), 5, {"validate": "list", "source": source, **told})
        sheet.freeze_panes(1, 0)


def read_answers(path: Path, meanings: Collection[str]) -> tuple[list[Answer], list[Fault]]:
    """The rows that were filled in, or all faults."""
    try:
        tables = read_tables(path)
    except BadWorkbook as bad:
        return [], [Fault("", "", bad.reason)]
    if LAYOUT.name not in tables:
        return [], [Fault("", "", f"没有找到工作表“{LAYOUT.name}”，请用 fivestar learn --misses 生成的文件")]
    sheet = read_sheet(tables[LAYOUT.name], LAYOUT)
    answers = []
    for row in sheet.rows:
        if cells.is_blank(row.cells.get(MEANING, "")):
            continue
        number, meaning = (
            row.need("编号", cells.whole(1, 999_999, "12")),
            row.get(MEANING, _meaning(meanings)),
        )
        if number is not None and meaning is not None:
            answers.append(Answer(number, meaning))
    return ([], sheet.faults) if sheet.faults else (answers, [])


def _meaning(known: Collection[str]) -> Callable[[cells.Cell], str]:
    def read(cell: cells.Cell) -> str:
        word = cells.text(cell)
        if word not in known:
            raise cells.BadCell(f"读到{cells.quoted(cell)}，请从下拉列表里选，或照工作表“{CHOICES}”里的写")
        return word

    return read
