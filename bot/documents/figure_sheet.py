"""Figures as columns, a row for each branch, month or meeting: for the office's own tables [decision 244, 245]."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import date
from fractions import Fraction
from typing import NamedTuple

from bot import wording
from bot.affairs.exports import WantedDocument
from bot.affairs.figure_names import FigureName
from bot.affairs.figures import Counting
from bot.chat import Document
from bot.documents.listing import Cell, Column, Listing, workbook
from bot.domain import figures
from bot.domain.figures import Across, Quantity, Summed
from bot.domain.measures.outcome import rounded

_ROWS = {
    Across.BRANCH: "支部",
    Across.GROUP: "党小组",
    Across.MONTH: "月份",
    Across.QUARTER: "季度",
    Across.MEETING: "会议或学习",
    Across.KIND: "种类",
}
NO_ROW, IS_IN, IS_NOT_IN = "—", "√", "未齐"


class Headed(NamedTuple):
    """A column. Its heading begins with its `time`, where the others are of another."""

    of: Counting
    time: str = ""


def make(
    whose: str, title: str, columns: Sequence[Headed], asked: Counting, *, with_secretaries: bool
) -> Document | None:
    """Of the rows and the time that are `asked` for; None where nothing is on record."""
    counted = [one.of.rows() for one in columns]
    if not any(counted):
        return None
    has_a_sum = asked.across is Across.BRANCH
    labels = list(asked.branches if has_a_sum else dict.fromkeys(one for its in counted[::-1] for one in its))
    cells = [_cells(one.of, its, labels) for one, its in zip(columns, counted, strict=True)]
    rows: list[list[Cell]] = [[at + 1, label, *(one[at] for one in cells)] for at, label in enumerate(labels)]
    rows += [[None, "合计", *(one[-1] for one in cells)]] * has_a_sum
    is_of_one = len({(one.of.figure, one.of.events) for one in columns}) == 1
    heads = [Column(_heading(one, is_of_one=is_of_one), 5 if columns[3:] else 10) for one in columns]
    if with_secretaries and has_a_sum:
        heads.insert(0, Column("书记", 6))
        for row in rows:
            secretary = asked.work.people.roster().secretary(str(row[1]), asked.work.today)
            row.insert(2, secretary.name if secretary else "")
    wanted = _wanted(asked)
    listing = Listing(
        "统计表",
        [Column("序号", 3), Column(_ROWS[asked.across], 10), *heads],
        rows,
        wanted,
        title=whose + title,
        when=wanted.time
        + f"（截至{wording.day(wanted.today)}）" * (wanted.first < wanted.today < wanted.last),
        size=9,
        least=19,
        is_summed_up=has_a_sum,
    )
    name = f"{whose}_{title.removesuffix('统计表')}_{wanted.time.removesuffix('年')}.xlsx"
    return Document(name, workbook(listing, _how_it_was_counted(columns, wanted)))


def _heading(column: Headed, *, is_of_one: bool) -> str:
    its = FigureName(column.of)
    if is_of_one and column.time:
        return column.time
    return column.time + its.as_a_column + "（小时）" * (its.unit == "小时")


def _cells(of: Counting, counted: dict[str, Summed], labels: Sequence[str]) -> list[Cell]:
    """Rounded as in the chat; last of all their sum, or the rate of all together."""
    its, is_a_tick = FigureName(of), of.figure is Quantity.DUES and of.first.month == of.last.month
    in_all = None if of.figure in figures.OF_POINTS or not counted else sum(counted.values(), Summed())
    values = [None if one is None else its.as_shown(one.value) for one in (*map(counted.get, labels), in_all)]
    are_whole = all(one is None or one.denominator == 1 for one in values)

    def cell(value: Fraction | None) -> Cell:
        if value is None:
            return NO_ROW
        return value if its.unit == "%" else int(value) if are_whole else rounded(value)

    if is_a_tick and of.across is Across.BRANCH:
        return [
            *(NO_ROW if one is None else IS_IN if one else IS_NOT_IN for one in values[:-1]),
            cell(values[-1]),
        ]
    return list(map(cell, values))


def _how_it_was_counted(columns: Sequence[Headed], wanted: WantedDocument) -> Listing:
    told = {its.as_a_column: its for its in (FigureName(one.of) for one in columns)}
    rows: list[list[Cell]] = [[name, its.basis, its.why_no_row] for name, its in told.items()]
    heads = Column("栏目", 14), Column("算法", 30, left=True), Column(f"“{NO_ROW}”表示", 10)
    return Listing("统计口径", heads, rows, wanted, size=10, foot=())


def _wanted(of: Counting) -> WantedDocument:
    """What is still open is counted as of today."""
    today = of.work.today
    wanted = WantedDocument.of(
        of.house, of.by, today, on=today, branch="".join(of.branches[:1]) * (not of.branches[1:])
    )
    return wanted if of.first == date.min else replace(wanted, first=of.first, last=of.last)
