"""A branch's year: twelve months on one line for each duty."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from itertools import groupby

from bot.affairs.overview import Overview
from bot.domain.activity import Event
from bot.domain.duties import Duty
from bot.domain.progress import Progress
from bot.web.duties import short
from bot.web.near import ends

NOT_YET = "·"


@dataclass(frozen=True, slots=True)
class YearCell:
    """`months` wide. `state` repeats the words in colour."""

    words: str
    state: str
    months: int
    first: int

    def holds(self, month: int) -> bool:
        return self.first <= month < self.first + self.months


@dataclass(frozen=True, slots=True)
class YearLine:
    name: str
    cells: tuple[YearCell, ...]


def lines(now: Overview) -> list[YearLine]:
    """Every duty the branch has; what is held by groups has a line for each. Months first, then quarters."""
    found = [line for progress in now.life.values() for line in _lines(progress)]
    return sorted(found, key=lambda line: max(cell.months for cell in line.cells))


def _lines(progress: Progress) -> Iterable[YearLine]:
    if progress.event is Event.FRIDAY_STUDY:
        return [_study(progress)] if progress.owed else []
    by_group = sorted(progress.owed, key=lambda duty: duty.group or 0)
    return [
        YearLine(_name(progress.event, group), _filled([_cell(progress, duty) for duty in duties]))
        for group, duties in groupby(by_group, key=lambda duty: duty.group)
    ]


def _name(event: Event, group: int | None) -> str:
    """二组小组会: there is room for five characters."""
    return f"{'零一二三四五六七八九十'[group] if group <= 10 else group}组小组会" if group is not None else short(event)  # fmt: skip


def _cell(progress: Progress, duty: Duty) -> YearCell:
    first, last = duty.period.first.month, duty.period.last.month
    months = last - first + 1
    if duty in progress.missing:
        return YearCell("缺", "late", months, first)
    if duty in progress.open:
        when = ends(duty.due_on, progress.today)
        words = when.words if months > 1 else "待开" if when.state else NOT_YET
        return YearCell(words, when.state or "later", months, first)
    if not duty.has_begun(progress.today):
        return YearCell(NOT_YET, "later", months, first)
    return YearCell("已开", "done", months, first)


def _study(progress: Progress) -> YearLine:
    """How many weeks of each month studied; what lacks is said instead."""
    cells = []
    for month in range(1, 13):
        weeks = [duty for duty in progress.owed if duty.due_on.month == month]
        begun = [duty for duty in weeks if duty.has_begun(progress.today)]
        missing = sum(duty in progress.missing for duty in begun)
        held = sum(duty not in progress.missing and duty not in progress.open for duty in begun)
        if missing:
            cells.append(YearCell("缺" if missing == 1 else f"缺{missing}", "late", 1, month))
        else:
            cells.append(YearCell(str(held) if begun else NOT_YET, "" if begun else "later", 1, month))
    return YearLine(short(progress.event), tuple(cells))


def _filled(cells: Sequence[YearCell]) -> tuple[YearCell, ...]:
    """Months before the branch was founded are empty."""
    missing = cells[0].first - 1
    return (*(YearCell("", "later", 1, month) for month in range(1, missing + 1)), *cells)
