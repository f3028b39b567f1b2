"""The rules say no: facts with a name, never a sentence.

A refusal is raised deep in the rules or in a handler, rolls its transaction back, and becomes a sentence in
`bot.refusals` alone. Dataclasses with `eq=False`, never frozen: contextlib must be able to set `__traceback__`.
"""

from dataclasses import dataclass
from datetime import date, datetime


@dataclass(eq=False)
class Refusal(Exception):
    """Base of all refusals."""


@dataclass(eq=False)
class NotOnRoster(Refusal):
    account: str


@dataclass(eq=False)
class NotAllowed(Refusal):
    """The sender's roles do not permit it; `who` names in general who may (书记、党务干部)."""

    who: str


@dataclass(eq=False)
class OneBranchOnly(Refusal):
    """What is computed for one branch was asked of all."""


@dataclass(eq=False)
class NoLeaveWaits(Refusal):
    """No such request waits for this person's word."""


@dataclass(eq=False)
class AlreadyCheckedIn(Refusal):
    what: str
    at: datetime | None


@dataclass(eq=False)
class NothingToCheckIn(Refusal):
    today: date


@dataclass(eq=False)
class NothingToSign(Refusal):
    """A code is of a session, and none is known that is still to be held that day. `what` names the kind that was asked for."""

    on: date
    what: str


@dataclass(eq=False)
class NothingToRevoke(Refusal):
    pass


@dataclass(eq=False)
class ChangedSince(Refusal):
    """An import is undone whole or not at all, and so many of its records went on since."""

    file: str
    records: int


@dataclass(eq=False)
class NotUndoable(Refusal):
    """No import of the last day that could be undone, or not any more."""


@dataclass(eq=False)
class TooLateToChange(Refusal):
    """A record is locked: later changes need the secretary's reason and the full-time deputy's approval."""

    what: str
    days: int


@dataclass(eq=False)
class NothingPending(Refusal):
    pass


class HasLeft(Refusal):
    """By the roster he belongs to no branch any more: he reads his own records, and writes none."""


class RecordedSince(Refusal):
    """What was to be put right is no longer the last that this person recorded."""


@dataclass(eq=False)
class ConfirmationExpired(Refusal):
    what: str
    cure: str = "请重新说一遍。"


@dataclass(eq=False)
class ConfirmationLate(ConfirmationExpired):
    """To take a record back, the yes has to come at once."""


@dataclass(eq=False)
class NotOpenHere(Refusal):
    """The matter is not (yet) opened in this unit; an honest answer instead of a facade."""

    matter: str


@dataclass(eq=False)
class NotFound(Refusal):
    """No record fits what was said."""

    what: str


@dataclass(eq=False)
class NoLeaveToPassOn(Refusal):
    """It was asked for before; for how long, and whether it is granted, is not for a colleague to know."""

    whose: str


@dataclass(eq=False)
class LeaveKnown(Refusal):
    """The same leave was asked for before."""

    what: str
    granted: bool


@dataclass(eq=False)
class NothingThatDay(Refusal):
    """Leave from nothing: the branch has no session on that day. `next_study` is the day that may be meant."""

    on: date
    next_study: date | None = None
    leave_stands: date | None = None  # the day of the leave in whose place it was asked for


@dataclass(eq=False)
class NoSession(Refusal):
    """A sign-in sheet is of a meeting, and none is known in that time."""

    branch: str
    first: date
    last: date


@dataclass(eq=False)
class NothingHeld(Refusal):
    """Minutes are of meetings, and none was held in that time."""

    branch: str
    time: str


@dataclass(eq=False)
class FaultyTemplate(Refusal):
    """A unit's own Word template cannot be filled in."""

    file: str
    problem: str


@dataclass(eq=False)
class NotFoundedYet(Refusal):
    """A branch has no standing on a day before it was founded."""

    branch: str
    founded_on: date


@dataclass(eq=False)
class NumbersDoNotFit(Refusal):
    due: int | None
    present: int | None
    away: int | None
    problem: str


@dataclass(eq=False)
class NotDue(Refusal):
    """Nobody is away from a meeting at which he was not expected."""

    names: str


@dataclass(eq=False)
class NotYetHeld(Refusal):
    """What lies ahead is announced, not logged."""

    what: str
    day: date


@dataclass(eq=False)
class LoggedAbsent(Refusal):
    """Who logged the session has named him as absent: his own word does not change that [talk 25]."""

    session: str
    marked: str = "缺席"


@dataclass(eq=False)
class LoggedForAll(Refusal):
    """A group's report does not take the place of the whole branch's."""

    session: str


@dataclass(eq=False)
class TooEarly(Refusal):
    """Nobody has been at, or made up for, a session that has not begun."""

    session: str


# ---------------------------------------------------------------------- registers


@dataclass(eq=False)
class DayAhead(Refusal):
    """Only what has happened is written down."""

    on: date


@dataclass(eq=False)
class MonthAhead(Refusal):
    """Dues of a month that has not begun."""

    month: date


@dataclass(eq=False)
class TermUnknown(Refusal):
    """Nobody has said when the present term of office began."""


@dataclass(eq=False)
class NoPostNamed(Refusal):
    """A vacancy, or its filling, is of some post."""


@dataclass(eq=False)
class NotVacant(Refusal):
    posts: str


@dataclass(eq=False)
class NotGraded(Refusal):
    """An indicator that is computed, from `source`: records, or room for the 八有."""

    indicator: str
    source: str


@dataclass(eq=False)
class ScoreTooHigh(Refusal):
    """`most` with its unit: 2分, 100%."""

    part: str
    most: str


@dataclass(eq=False)
class ScoreBetweenSteps(Refusal):
    part: str
    step: str
