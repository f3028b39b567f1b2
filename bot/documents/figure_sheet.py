"""One figure, a row for each branch, month or meeting: what was told in the chat, for the office's own tables [decision 244]."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from datetime import date
from fractions import Fraction

from bot.affairs.exports import WantedDocument
from bot.affairs.figures import Counting
from bot.chat import Document
from bot.documents.listing import Cell, Column, Listing, workbook
from bot.domain.figures import Across
from bot.domain.measures.outcome import rounded

_ROWS = {
    Across.BRANCH: "支部",
    Across.GROUP: "党小组",
    Across.MONTH: "月份",
    Across.QUARTER: "季度",
    Across.MEETING: "会议或学习",
    Across.KIND: "种类",
}


@dataclass(frozen=True, slots=True)
class Headed:
    """What a figure is called, and how it was counted; `as_shown` rounds it as the chat does."""

    whose: str
    name: str
    unit: str
    basis: str
    as_shown: Callable[[Fraction], Fraction]


def make(figure: Headed, times: Sequence[Counting]) -> Document | None:
    """A column for each of the `times`, of which the last is the one asked for; None where nothing is on record."""
    of, counted = times[-1], [one.rows() for one in times]
    if not counted[-1]:
        return None
    unit = f"（{figure.unit}）" * (figure.unit != "%")
    columns = [
        Column("序号", 3),
        Column(_ROWS[of.across], 10),
        *(Column(f"{_wanted(one).time * (len(times) > 1)}{figure.name}{unit}", 10) for one in times),
        Column("说明", 20, left=True),
    ]
    labels = list(of.branches if of.across is Across.BRANCH else counted[-1])
    values = [
        [figure.as_shown(one[label].value) if label in one else None for one in counted] for label in labels
    ]
    are_whole = all(one is None or one.denominator == 1 for row in values for one in row)

    def cell(value: Fraction | None) -> Cell:
        return value if value is None or figure.unit == "%" else int(value) if are_whole else rounded(value)

    rows: list[list[Cell]] = [
        [at, label, *map(cell, row), figure.basis if row[-1] is not None else "没有登记，或不涉及。"]
        for at, (label, row) in enumerate(zip(labels, values, strict=True), 1)
    ]
    wanted = _wanted(of)
    listing = Listing(
        "统计表", columns, rows, wanted, title=f"{figure.whose}{figure.name}统计表", size=10, least=20
    )
    return Document(f"{figure.whose}_{figure.name}_{wanted.time.removesuffix('年')}.xlsx", workbook(listing))


def _wanted(of: Counting) -> WantedDocument:
    """What is still open is counted as of today."""
    today = of.work.today
    wanted = WantedDocument.of(
        of.house, of.by, today, on=today, branch="".join(of.branches[:1]) * (not of.branches[1:])
    )
    return wanted if of.first == date.min else replace(wanted, first=of.first, last=of.last)
