"""Values in the order in which they were said, laid out in rows. It knows no words, and no deeds."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from enum import Enum, IntEnum
from typing import Any


class NoTable(Exception):
    """The message is more than a list, or might be understood in two ways."""


class Heading(Enum):
    DAYS = "days"
    LENGTHS = "lengths"
    PEOPLE = "people"
    TITLES = "titles"
    LEADER = "leader"
    EVENTS = "events"
    TIMES = "times"
    ROOMS = "rooms"
    TURNOUT = "turnout"


class Gap(IntEnum):
    """What stands before a value."""

    NONE = 0
    SPACE = 1
    COMMA = 2
    STOP = 3


def gap(between: str) -> Gap:
    signs = ((Gap.STOP, "。；！\n）"), (Gap.COMMA, "，、"), (Gap.SPACE, " "))
    return next((found for found, its in signs if any(one in between for one in its)), Gap.NONE)


@dataclass(slots=True)
class Cell:
    """Values of one column, side by side. `of_each`: said with 各, 都 or 每天."""

    column: Heading
    values: list[Any]
    gap: Gap = Gap.NONE
    of_each: bool = False
    clauses: set[int] = field(default_factory=set)


Row = dict[Heading, Cell]
"""In the order in which they were said."""


def rows(cells: Sequence[Cell]) -> list[Row]:
    """A row ends where a column comes again: at the plainest pause since its last time."""
    found: list[list[Cell]] = [[]]
    for cell in cells:
        row = found[-1]
        again = next((at for at, one in enumerate(row) if one.column is cell.column), None)
        row.append(cell)
        if again is not None:
            places = range(again + 1, len(row))
            cut = len(row) - 1 if again == 0 and cell.gap else max(places, key=lambda at: (row[at].gap, at))
            found[-1:] = [row[:cut], row[cut:]]
    return [{one.column: one for one in row} for row in found if row]


def with_their_heads(each: Sequence[Row]) -> list[Row]:
    """老党5号两小时，12号三小时: what a row begins with holds for the next, where that one begins further on."""
    found: list[Row] = []
    for row in each:
        before = found[-1] if found else {}
        heads: Row = {}
        for column, cell in before.items():
            if column in row:
                break
            heads[column] = cell
        found.append({**heads, **row})
    return found


def with_what_holds_for_all(each: Sequence[Row]) -> list[Row]:
    """8日李强、10日王芳，各两小时: what only the last has, with a word for each."""
    *others, last = each
    shared = {
        column: cell
        for column, cell in last.items()
        if cell.of_each and not any(column in row for row in others)
    }
    return [{**row, **shared} for row in each]


def without_summaries(each: Sequence[Row], needed: Sequence[Heading]) -> list[Row]:
    """12号、13号都学了，12号一小时，13号两小时: the first row only tells what the others spell out."""
    first, *others = each
    lacks = any(column not in first for column in needed)
    is_spelt_out = any(
        len(cell.values) > 1
        and set(cell.values) == {value for row in others if column in row for value in row[column].values}
        and all(row.get(column) is not cell for row in others)
        for column, cell in first.items()
    )
    return [{**first, **row} for row in others] if lacks and is_spelt_out else list(each)
