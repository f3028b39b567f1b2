"""A workbook with faults, shown to whoever filled it in: a few cells around each, or all of it with the faulty ones in red."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta
from io import BytesIO
from typing import TYPE_CHECKING

from bot.documents import cells
from bot.documents.cells import Cell, NoValue
from bot.documents.extent import column_letters
from bot.documents.faults import Fault, position
from bot.documents.workbook import Table

if TYPE_CHECKING:
    from xlsxwriter.format import Format
    from xlsxwriter.worksheet import Worksheet

_WIDEST = 40
_FORMATS: Mapping[type, str] = {
    date: "yyyy-mm-dd",
    datetime: "yyyy-mm-dd hh:mm",
    time: "hh:mm",
    timedelta: "[h]:mm",
}


@dataclass(frozen=True, slots=True)
class Excerpt:
    """Two rows of a sheet, by their numbers, and the letters of their columns; the last row has the fault."""

    letters: Sequence[str]
    rows: Sequence[tuple[int, Sequence[str]]]
    column: str
    text: str
    """Of the faulty cell."""


def around(tables: Mapping[str, Table], fault: Fault) -> Excerpt | None:
    """The cell with those to its left and above; none where the fault is of no cell."""
    row, column = position(fault.cell)
    table = tables.get(fault.sheet, ())
    if not 0 < row <= len(table):
        return None
    first = max(column - 2, 1)
    columns = range(first, first + 3)
    rows = [(number, [_text(table, number, at) for at in columns]) for number in (row - 1, row) if number > 0]
    return Excerpt(
        [column_letters(at) for at in columns], rows, column_letters(column), _text(table, row, column)
    )


def text_at(tables: Mapping[str, Table], fault: Fault) -> str:
    """What the faulty cell says."""
    piece = around(tables, fault)
    return piece.text if piece is not None else ""


def _text(table: Table, row: int, column: int) -> str:
    line = table[row - 1]
    return shown(line[column - 1]) if column <= len(line) else ""


def shown(cell: Cell) -> str:
    """As somebody would have typed it."""
    if isinstance(cell, datetime) and cell.time() == time():
        return cell.date().isoformat()
    return cell.error if isinstance(cell, NoValue) else cells.text(cell)


def marked(tables: Mapping[str, Table], faults: Sequence[Fault]) -> bytes:
    """All sheets with their contents as they were, what is wrong in red with its reason beside it, opened at the first fault."""
    import xlsxwriter  # here: only a workbook with faults needs it

    data = BytesIO()
    with xlsxwriter.Workbook(data) as book:
        wrong = {
            kind: book.add_format({"bg_color": "#F8CBC6", "font_color": "#B3261E", "num_format": style})
            for kind, style in _styles()
        }
        plain = {kind: book.add_format({"num_format": style}) for kind, style in _styles()}
        for name, table in tables.items():
            reasons = _reasons(name, faults)
            sheet = book.add_worksheet(name)
            _fill(sheet, table, plain, wrong, reasons)
            if reasons and name == next(fault.sheet for fault in faults if fault.cell):
                sheet.activate()
                row, column = min(reasons)
                sheet.set_selection(row - 1, column - 1, row - 1, column - 1)
    return data.getvalue()


def _styles() -> Iterator[tuple[type, str]]:
    yield from _FORMATS.items()
    yield object, "General"


def _reasons(sheet: str, faults: Sequence[Fault]) -> dict[tuple[int, int], str]:
    """By place; a cell can have several."""
    found: dict[tuple[int, int], str] = {}
    for fault in faults:
        if fault.sheet == sheet and fault.cell:
            place = position(fault.cell)
            found[place] = "；".join(filter(None, (found.get(place), fault.reason)))
    return found


def _fill(
    sheet: "Worksheet",
    table: Table,
    plain: Mapping[type, "Format"],
    wrong: Mapping[type, "Format"],
    reasons: Mapping[tuple[int, int], str],
) -> None:
    widths: dict[int, int] = {}
    for row, line in enumerate(table, 1):
        for column, cell in enumerate(line, 1):
            styles = wrong if (row, column) in reasons else plain
            _write(sheet, row - 1, column - 1, cell, styles.get(type(cell), styles[object]))
            widths[column] = max(widths.get(column, 8), min(len(shown(cell)) * 2, _WIDEST))
    for column, width in widths.items():
        sheet.set_column(column - 1, column - 1, width)
    for (row, column), reason in reasons.items():
        if row > len(table) or column > len(table[row - 1]):
            sheet.write_blank(row - 1, column - 1, None, wrong[object])
        sheet.write_comment(row - 1, column - 1, reason, {"x_scale": 2, "author": "五星支部"})


def _write(sheet: "Worksheet", row: int, column: int, cell: Cell, style: "Format") -> None:
    """Nothing becomes a formula that was none."""
    if isinstance(cell, NoValue):
        sheet.write_string(row, column, cell.error, style)
    elif isinstance(cell, str):
        sheet.write_string(row, column, cell, style) if cell else sheet.write_blank(row, column, None, style)
    elif isinstance(cell, bool):
        sheet.write_boolean(row, column, cell, style)
    elif isinstance(cell, float | int):
        sheet.write_number(row, column, cell, style)
    else:
        sheet.write_datetime(row, column, cell, style)
