"""Figures side by side: what is counted, of what there is a row each, and which rows are wanted [decision 155]."""

import operator
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from enum import StrEnum
from fractions import Fraction
from typing import NamedTuple

from bot.domain.activity import Event


class Quantity(StrEnum):
    TURNOUT = "turnout"
    STUDY_RATE = "study_rate"
    LEAVE_RATE = "leave_rate"
    CAME = "came"
    LEAVE = "leave"
    ABSENT = "absent"
    AWAY = "away"
    IN_A_ROW = "in_a_row"
    HELD = "held"
    HOURS = "hours"
    SERVICES = "services"
    SERVED = "served"
    SERVICE_HOURS = "service_hours"
    TALKS = "talks"
    TALKED = "talked"
    DUES = "dues"  # months whose dues are in
    MEMBERS = "members"
    PROBATIONARY = "probationary"
    POINTS = "points"
    LOST = "lost"
    FOUND = "found"
    OPEN = "open"
    OVERDUE = "overdue"
    CLOSED = "closed"
    CLOSED_RATE = "closed_rate"


class Across(StrEnum):
    NOTHING = "nothing"  # one row, of all together
    BRANCH = "branch"
    GROUP = "group"
    PERSON = "person"
    MONTH = "month"
    QUARTER = "quarter"
    MEETING = "meeting"
    KIND = "kind"


class End(StrEnum):
    HIGH = "high"
    LOW = "low"
    BEST = "best"
    WORST = "worst"

    def of(self, figure: Quantity) -> "End":
        """High or low."""
        if self in (End.HIGH, End.LOW):
            return self
        return End.HIGH if (self is End.WORST) == (figure in UNWELCOME) else End.LOW


THREE_AND_ONE = (Event.BRANCH_ASSEMBLY, Event.COMMITTEE_MEETING, Event.GROUP_MEETING, Event.PARTY_LECTURE)
NOT_THERE = frozenset({Quantity.LEAVE, Quantity.ABSENT, Quantity.AWAY, Quantity.IN_A_ROW})
OF_MEETINGS = NOT_THERE | {
    Quantity.TURNOUT,
    Quantity.STUDY_RATE,
    Quantity.LEAVE_RATE,
    Quantity.CAME,
    Quantity.HELD,
}
OF_SERVICES = frozenset({Quantity.SERVICES, Quantity.SERVED, Quantity.SERVICE_HOURS})
OF_PROBLEMS = frozenset(
    {Quantity.FOUND, Quantity.OPEN, Quantity.OVERDUE, Quantity.CLOSED, Quantity.CLOSED_RATE}
)
OF_THE_ROSTER = frozenset({Quantity.MEMBERS, Quantity.PROBATIONARY})
OF_POINTS = frozenset({Quantity.POINTS, Quantity.LOST})
OF_A_YEAR = OF_POINTS | {Quantity.TALKED}
RATES = frozenset(
    {Quantity.TURNOUT, Quantity.STUDY_RATE, Quantity.LEAVE_RATE, Quantity.TALKED, Quantity.CLOSED_RATE}
)
UNWELCOME = NOT_THERE | {Quantity.LEAVE_RATE, Quantity.LOST, Quantity.FOUND, Quantity.OPEN, Quantity.OVERDUE}

_OF_MANY = frozenset(Quantity) - {Quantity.IN_A_ROW}
_IN_TIME = _OF_MANY - OF_A_YEAR - OF_THE_ROSTER
KEPT: Mapping[Across, frozenset[Quantity]] = {
    Across.NOTHING: _IN_TIME,
    Across.BRANCH: _OF_MANY,
    Across.GROUP: (OF_MEETINGS & _OF_MANY) | {Quantity.HOURS, Quantity.SERVED, Quantity.SERVICE_HOURS},
    Across.PERSON: (OF_MEETINGS - {Quantity.HELD})
    | {Quantity.HOURS, Quantity.SERVED, Quantity.SERVICE_HOURS},
    Across.MONTH: _IN_TIME,
    Across.QUARTER: _IN_TIME,
    Across.MEETING: (OF_MEETINGS & _OF_MANY) - {Quantity.HELD},
    Across.KIND: OF_MEETINGS & _OF_MANY,
}
"""What can be told of what."""
BEYOND = {"below": operator.lt, "at_most": operator.le, "at_least": operator.ge, "above": operator.gt}


class Tallied(NamedTuple):
    """A figure, of which kinds of meetings, and whether it is shared out among the members: a column of a sheet."""

    figure: Quantity
    events: tuple[Event, ...] = ()
    per_head: bool = False


@dataclass(frozen=True, slots=True)
class Summed:
    """A sum; with a `whole`, a share of that."""

    part: Fraction | int = 0
    whole: int = 0

    def __add__(self, other: "Summed") -> "Summed":
        return Summed(self.part + other.part, self.whole + other.whole)

    @property
    def value(self) -> Fraction:
        return Fraction(self.part) / (self.whole or 1)


def mean(tallies: Iterable[Summed]) -> Fraction:
    """Of shares it is the share of all together, so that a small branch does not weigh as much as a large one."""
    return sum((Summed(one.part, one.whole or 1) for one in tallies), Summed()).value


def from_its_end(values: Mapping[str, Fraction], end: End, many: int | None = None) -> list[str]:
    """So many, and whoever is level with the last of them."""
    ordered = sorted(values, key=values.__getitem__, reverse=end is End.HIGH)
    wanted = {values[one] for one in ordered[:many]}
    return [one for one in ordered if values[one] in wanted]
