"""Reading a workbook people filled in: headers, rows, and every fault with its place."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import TYPE_CHECKING, TypeVar

from bot.documents import limits
from bot.documents.cells import BadCell, Cell, NoValue, is_blank
from bot.documents.extent import BadWorkbook, column_letters
from bot.documents.faults import Fault
from bot.documents.headings import Headings, Layout, columns_in

if TYPE_CHECKING:
    from python_calamine import CalamineSheet

Value = TypeVar("Value")

Table = Sequence[Sequence[Cell]]
"""A sheet from A1 on; empty cells are empty strings."""

EXAMPLE_BRANCH, EXAMPLE_PERSON = "示例支部", "示例同志"
EXAMPLES = frozenset((EXAMPLE_BRANCH, EXAMPLE_PERSON))
"""Whom the rows of an empty workbook are about: they show how to fill it in, and are no records."""

_HEADER_WITHIN = 10
"""Above the header there may be a title; further down nobody puts it."""


@dataclass
class Row:
    """One row of a sheet; reads its cells by header and notes what it cannot read."""

    sheet: "Sheet"
    number: int  # as the spreadsheet shows it
    cells: Mapping[str, Cell]

    def get(self, header: str, read: Callable[[Cell], Value]) -> Value | None:
        """The cell's value; None when it is empty, its column is missing, or it cannot be read."""
        cell = self.cells.get(header, "")
        if is_blank(cell):
            return None
        try:
            return read(cell)
        except BadCell as bad:
            self.fault(header, bad.reason)
            return None

    def need(self, header: str, read: Callable[[Cell], Value]) -> Value | None:
        """`get` for a required cell: an empty one is a fault. That a column is missing is said once, at the header."""
        if header in self.sheet.columns and is_blank(self.cells.get(header, "")):
            self.fault(header, f"“{self.sheet.written[header]}”不能空着")
        return self.get(header, read)

    def fault(self, header: str, reason: str) -> None:
        called = self.sheet.written[header]
        self.sheet.faults.append(Fault(self.sheet.name, self.place(header), reason, called))

    def warn(self, header: str, reason: str) -> None:
        self.sheet.warnings.append(Fault(self.sheet.name, self.place(header), reason))

    def place(self, header: str) -> str:
        """The cell's address, C12."""
        return f"{column_letters(self.sheet.columns[header])}{self.number}"


@dataclass
class Sheet:
    """A sheet with known columns: their places by header (A is 1) and what they are called in it, its rows, and what was
    found wrong so far."""

    name: str
    columns: dict[str, int] = field(default_factory=dict)
    written: dict[str, str] = field(default_factory=dict)
    rows: list[Row] = field(default_factory=list)
    faults: list[Fault] = field(default_factory=list)
    warnings: list[Fault] = field(default_factory=list)


def read_tables(path: Path) -> dict[str, Table]:
    """The sheets of a workbook within the limits, by name.

    Raises:
        BadWorkbook: the file as a whole cannot be taken.
    """
    from python_calamine import CalamineError, CalamineWorkbook  # here: only who brings a workbook needs it

    without_value = limits.check(path).without_value()
    try:
        with CalamineWorkbook.from_path(str(path)) as book:
            sheets = (book.get_sheet_by_name(name, load_merged_cells=False) for name in book.sheet_names)
            return {one.name: list(_cells(one, without_value.get(one.name, {}))) for one in sheets}
    except (CalamineError, OSError, ValueError):
        raise BadWorkbook("文件已损坏，读不出来，请在 Excel 里打开并另存为 .xlsx") from None


def _cells(sheet: "CalamineSheet", without_value: Mapping[int, Mapping[int, str]]) -> Iterator[list[Cell]]:
    """Rows from A1 on; the reader itself begins with the first column that holds something, and leaves out errors."""
    before: list[Cell] = [""] * (sheet.start[1] if sheet.start else 0)
    for number, row in enumerate(_rows(sheet), 1):
        cells = [*before, *row]
        for column, error in without_value.get(number, {}).items():
            cells += [""] * (column - len(cells))
            cells[column - 1] = NoValue(error)
        yield cells


def _rows(sheet: "CalamineSheet") -> Iterator[Sequence[Cell]]:
    number = 0
    try:
        for row in sheet.iter_rows():
            number += 1
            yield row
    except OverflowError:
        raise BadWorkbook(
            f"{sheet.name} 第{number + 1}行的时间单元格里是没有意义的大数，没有读取，请改正后再导入"
        ) from None


def read_sheet(table: Table, layout: Layout) -> Sheet:
    """Find the header, keep the known columns, leave out empty rows and those that show how to fill it in."""
    top = header_row(table, layout)
    if top is None:
        wanted = "、".join(layout.required)
        return Sheet(layout.name, faults=[Fault(layout.name, "A1", f"没有找到表头，应有 {wanted} 等列")])
    head = Headings(layout, top + 1)
    head.read(table[top])
    sheet = Sheet(layout.name, head.places, head.written, [], head.faults, head.warnings)
    for number, row in enumerate(table[top + 1 :], top + 2):
        cells = {header: row[at - 1] for header, at in sheet.columns.items() if at <= len(row)}
        if not all(map(is_blank, cells.values())) and not EXAMPLES.intersection(cells.values()):
            sheet.rows.append(Row(sheet, number, cells))
    return sheet


def header_row(table: Table, layout: Layout) -> int | None:
    """The row with most of the columns, a required one among them."""
    fits = [columns_in(row, layout) for row in table[:_HEADER_WITHIN]]
    best = max(fits, key=len, default=set[str]())
    return fits.index(best) if best else None
