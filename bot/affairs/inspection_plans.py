"""Which inspection is due, and what one that is wanted would be: its days, its branches, who inspects whom. Nothing is written."""

from dataclasses import dataclass
from datetime import date, datetime, timedelta

from bot import wording
from bot.affairs.branches import all_branches, branch_called
from bot.affairs.house import House
from bot.domain import permissions
from bot.domain.inspection import (
    Assignment,
    Inspection,
    Phase,
    assign,
)
from bot.domain.people import Person
from bot.domain.rectification import Manner
from bot.domain.refused_work import (
    EndsBeforeItBegins,
    OverAlready,
)
from bot.domain.standard import Standard
from bot.domain.standard.values import QUARTERS
from bot.store.work import Work

CAMPAIGN_LASTS = timedelta(days=30)
"""A campaign for which nobody said how long."""
A_WEEK = timedelta(days=7)


@dataclass(frozen=True, slots=True)
class Wanted:
    """What is to be opened: the inspection of a quarter, or a campaign on a topic.

    Without days it takes place when the standard says, without branches (as people call them) in all of them,
    without inspectors (their accounts) by all that the roster has.
    """

    quarter: int | None = None
    topic: str = ""
    year: int | None = None
    branches: tuple[str, ...] = ()
    first: date | None = None
    last: date | None = None
    inspectors: tuple[str, ...] = ()


def coming_quarter(standard: Standard, today: date) -> int:
    """The quarter whose inspection is on or comes next in this year; the last one when all are over."""
    rules = standard.inspecting
    coming = (quarter for quarter in range(1, 5) if rules.window(today.year, quarter)[1] >= today)
    return next(coming, 4)


def unopened(work: Work, house: House, today: date) -> tuple[int, date] | None:
    """The quarter whose inspection is on or begins within a week, and that nobody has opened; and its first day."""
    quarter = coming_quarter(house.standard, today)
    first, last = house.standard.inspecting.window(today.year, quarter)
    if not first - A_WEEK <= today <= last:
        return None
    opened = any(one.quarter == quarter for one in work.inspections.of_year(today.year))
    return None if opened else (quarter, first)


def plan(work: Work, house: House, by: Person, wanted: Wanted, at: datetime) -> Inspection:
    """What would be opened, with who inspects whom; nothing is written.

    Raises:
        NotAllowed, NoSuchBranch, TooFewInspectors, EndsBeforeItBegins, OverAlready, AlreadyOpened
    """
    permissions.require_opening(by)
    roster, today = work.people.roster(), at.date()
    named = dict.fromkeys(branch_called(roster, name) for name in wanted.branches)
    duties = assign(
        roster,
        list(named) or all_branches(roster, today),
        today,
        house.standard.inspecting,
        wanted.inspectors,
    )
    planned = (
        _campaign(wanted, duties, today)
        if wanted.quarter is None
        else _quarterly(wanted, wanted.quarter, house.standard, duties, today)
    )
    if planned.last < planned.first:
        raise EndsBeforeItBegins
    if planned.last < today:
        raise OverAlready(planned.title, window(planned))
    work.inspections.require_new(planned)
    return planned


def _quarterly(
    wanted: Wanted, quarter: int, standard: Standard, duties: tuple[Assignment, ...], today: date
) -> Inspection:
    """In the standard's time where no other is said."""
    year = wanted.year or today.year
    opens, closes = standard.inspecting.window(year, quarter)
    title = f"{year}年{QUARTERS[quarter]}检查"
    first, last = wanted.first or opens, wanted.last or closes
    return Inspection(Manner.QUARTERLY_INSPECTION, title, year, first, last, duties, quarter)


def _campaign(wanted: Wanted, duties: tuple[Assignment, ...], today: date) -> Inspection:
    """It begins with the branches' own check."""
    begins = wanted.first or today
    ends = wanted.last or begins + CAMPAIGN_LASTS
    title = f"“{wanted.topic}”专项检查"
    return Inspection(Manner.CAMPAIGN, title, begins.year, begins, ends, duties, phase=Phase.SELF_CHECK)


def window(inspection: Inspection) -> str:
    """12月1日至12月31日; with the year where it is not the inspection's own."""
    first, last = inspection.first, inspection.last
    year = f"{first.year}年" * (first.year != inspection.year)
    return f"{year}{wording.day(first)}至{'次年' * (last.year > first.year)}{wording.day(last)}"
