"""The people of a sample organ: two tables as in the roster workbook, read by the same rules."""

import csv
import re
from datetime import date
from pathlib import Path

import xlsxwriter

from bot.documents.cells import Cell
from bot.documents.headings import plain_header
from bot.documents.roster import BRANCHES, PEOPLE, parse_roster
from bot.documents.workbook import Table
from bot.domain.people import Roster

INTERMEDIATE, DISTRICT = (Path(__file__).parent / court for court in ("intermediate", "district"))
"""Where the tables lie: of 24 branches with 300 members, and of 3 with 25."""

WRITTEN_ON = date(2026, 10, 1)
"""The dates in the tables lie before this day; with every year that passes they move along."""


def sample_roster(today: date, court: Path = INTERMEDIATE) -> Roster:
    """None of them is real."""
    read = parse_roster(sample_tables(today, court))
    if read.faults:
        raise ValueError("\n".join(str(fault) for fault in read.faults))
    return read.roster


def sample_tables(today: date, court: Path = INTERMEDIATE) -> dict[str, Table]:
    """The sheets of the roster workbook, with dates as they would stand on the day."""
    passed = (today.month, today.day) >= (WRITTEN_ON.month, WRITTEN_ON.day)
    years = today.year - WRITTEN_ON.year - (not passed)
    return {
        BRANCHES.name: _table(court / "branches.csv", years),
        PEOPLE.name: _table(court / "people.csv", years),
    }


def write_roster_workbook(path: Path, today: date) -> None:
    """The sample roster as people would fill it in: required columns starred, dates as dates, header frozen."""
    with xlsxwriter.Workbook(path) as book:
        day = book.add_format({"num_format": "yyyy-mm-dd", "align": "left"})
        head = book.add_format({"bold": True, "bg_color": "#F2DCDB", "bottom": 1})
        for layout, table in zip((BRANCHES, PEOPLE), sample_tables(today).values(), strict=True):
            sheet = book.add_worksheet(layout.name)
            for column, header in enumerate(table[0]):
                star = "*" if plain_header(header) in layout.required else ""
                sheet.write_string(0, column, f"{header}{star}", head)
            for number, row in enumerate(table[1:], 1):
                for column, cell in enumerate(row):
                    if isinstance(cell, date):
                        sheet.write_datetime(number, column, cell, day)
                    elif cell:
                        sheet.write_string(number, column, str(cell))
            sheet.freeze_panes(1, 1)
            sheet.set_column(0, len(table[0]) - 1, 13)


def _table(path: Path, years: int) -> Table:
    with path.open(encoding="utf-8", newline="") as file:
        return [[_cell(word, years) for word in row] for row in csv.reader(file)]


def _cell(word: str, years: int) -> Cell:
    if not re.fullmatch(r"\d{4}-\d\d-\d\d", word):
        return word
    day = date.fromisoformat(word)
    return day.replace(year=day.year + years, day=28 if (day.month, day.day) == (2, 29) else day.day)
