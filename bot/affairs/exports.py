"""What is wanted of a document, and who may take which away: asked here, once, for chat, pages and commands [privacy 1]."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from enum import StrEnum

from bot import wording
from bot.affairs.branches import all_branches, branch_called
from bot.affairs.house import House
from bot.domain import permissions
from bot.domain.activity import Event
from bot.domain.calendar import days
from bot.domain.measures.outcome import periods
from bot.domain.people import Person
from bot.store.work import Work

AHEAD = timedelta(days=6)
BEFORE = timedelta(days=13)
A_YEAR = timedelta(days=365)


class Readership(StrEnum):
    """For whom a document is made."""

    BRANCH = "branch"  # its secretary and deputy, and those who oversee all branches
    ORGAN = "organ"  # those who oversee all branches alone


class OnlyProblems(StrEnum):
    """By what it is called on the list."""

    ALL = ""
    OPEN = "未销号"
    OVERDUE = "逾期"
    CLOSED = "已销号"


@dataclass(frozen=True, slots=True)
class WantedDocument:
    """Of which branch (without one: of all those of the `organ`), of which days, and for whom.

    `event` names one kind of meeting, `only` some of the problems.
    """

    by: Person
    organ: str
    first: date
    last: date
    today: date
    branch: str = ""
    event: Event | None = None
    only: OnlyProblems = OnlyProblems.ALL

    @classmethod
    def of(
        cls,
        house: House,
        by: Person,
        today: date,
        *,
        branch: str = "",
        year: int | None = None,
        quarter: int | None = None,
        on: date | None = None,
        event: Event | None = None,
    ) -> "WantedDocument":
        """Of a day, else of a quarter, else of a whole year: this one, where none is said."""
        if on is not None:
            return cls(by, house.organ, on, on, today, branch, event)
        kind, number = ("quarter", quarter - 1) if quarter else ("year", 0)
        period = periods(year or today.year, kind)[number]
        return cls(by, house.organ, period.first, period.last, today, branch, event)

    @property
    def year(self) -> int:
        return self.last.year

    @property
    def as_of(self) -> date:
        """What lies after this day is not known yet, or not asked for."""
        return min(self.last, self.today)

    @property
    def scored_on(self) -> date:
        """The day points are looked at: a period counts as over on the day after it, and a year is judged by all that is known since."""
        whole_year = (self.last.month, self.last.day) == (12, 31)
        return self.today if whole_year else min(self.last + timedelta(days=1), self.today)

    @property
    def time(self) -> str:
        """2026年, 2026年四季度, 2026年11月, 2026年11月27日, or from when to when."""
        year = f"{self.year}年"
        if self.first == self.last:
            return wording.full_day(self.first)
        for kind in ("year", "half_year", "quarter", "month"):
            for period in periods(self.year, kind):
                if (period.first, period.last) == (self.first, self.last):
                    return year if kind == "year" else f"{year}{period.name}"
        return f"{wording.full_day(self.first)}至{wording.day(self.last)}"

    def titled(self, title: str) -> str:
        """A part of a list is not taken for all of it."""
        return title + f"（{self.only}）" * bool(self.only)

    def __contains__(self, day: date) -> bool:
        return self.first <= day <= self.last


def branches_for(work: Work, by: Person, asked: str, audience: Readership, today: date) -> Sequence[str]:
    """The branches whose document this is: the one asked for, one's own, or all of them for those who oversee them.

    Raises:
        NotAllowed, NoSuchBranch
    """
    if audience is Readership.ORGAN:
        permissions.require_overseeing(by)
    if not asked and permissions.may_rank(by):
        return all_branches(work.people.roster(), today)
    name = branch_called(work.people.roster(), asked) if asked else by.branch
    permissions.require_exporting(by, name, today)
    return [name]


def next_session(work: Work, house: House, branch: str, today: date, event: Event | None = None) -> date:
    """The day whose sign-in sheet is meant where none is said: of today's session or the next one, else of the last.

    Where none is known it is the study of the coming Friday, for which a sheet can be printed beforehand.
    """
    known = [one.held_on for one in work.records.find(branch, today - BEFORE, today + AHEAD)]
    if event not in (None, Event.FRIDAY_STUDY):
        known = [
            one.held_on for one in work.records.find(branch, today - A_YEAR, today + A_YEAR, event=event)
        ]
    to_come = [day for day in known if day >= today] or known[-1:]
    to_come = [] if event is Event.FRIDAY_STUDY else to_come
    fridays = (day for day in days(today, today + AHEAD) if house.calendar.is_study_friday(day))
    return to_come[0] if to_come else next(fridays, today)
