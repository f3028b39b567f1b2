"""What is said of a meeting that was held: its numbers completed, who was away, and what a correction changes."""

from collections.abc import Sequence
from dataclasses import dataclass, replace

from bot.domain.activity import AWAY, THERE, Activity, Attendance, Presence, Reason, due_people
from bot.domain.headcount import Headcount, head_count
from bot.domain.people import Person, Roster


@dataclass(frozen=True, slots=True)
class Away:
    """Who was on leave (with the reason), absent or late. `came`: thought to be away, and there after all.

    `more_on_leave` and `more_absent` are those of whom only the number was said.
    """

    leave: tuple[tuple[Person, Reason | None], ...] = ()
    absent: tuple[Person, ...] = ()
    late: tuple[Person, ...] = ()
    came: tuple[Person, ...] = ()
    more_on_leave: int = 0
    more_absent: int = 0

    @property
    def marks(self) -> tuple[tuple[Person, Presence, Reason | None], ...]:
        """How everybody named is to be marked."""
        return (
            *((person, Presence.ON_LEAVE, reason) for person, reason in self.leave),
            *((person, Presence.ABSENT, None) for person in self.absent),
            *((person, Presence.LATE, None) for person in self.late),
        )

    @property
    def accounts(self) -> frozenset[str]:
        """Those named who did not come."""
        return frozenset(person.account for person, presence, _ in self.marks if presence in AWAY)


@dataclass(frozen=True, slots=True)
class Minutes:
    """A meeting with its numbers, and who was away; `expected` is how many the roster expects."""

    activity: Activity
    away: Away
    count: Headcount
    expected: int

    @property
    def everybody_is_accounted_for(self) -> bool:
        """Whoever is not named away was there."""
        return not (self.away.more_on_leave or self.away.more_absent or self.count.unexplained)


def completed(roster: Roster, meeting: Activity, away: Away) -> Minutes:
    """The meeting with the numbers that were not said.

    Raises:
        NumbersDoNotFit
    """
    expected = len(due_people(roster, meeting.event, meeting.branch, meeting.held_on, meeting.group))
    count = head_count(
        expected=expected,
        due=meeting.due,
        present=meeting.present,
        leave=len(away.leave) + away.more_on_leave,
        absent=len(away.absent) + away.more_absent,
    )
    return Minutes(replace(meeting, due=count.due, present=count.present), away, count, expected)


# ---------------------------------------------------------------------- corrections


@dataclass(frozen=True, slots=True)
class Correction:
    """What changes in a record: the meeting, and people's presence as (name, as it was, as it is).

    `returned` are the marks of those who were there after all; `reasons` has who stays on leave, for another reason.
    """

    before: Activity
    after: Activity
    people: tuple[tuple[str, Presence, Presence], ...]
    returned: tuple[Attendance, ...]
    reasons: tuple[tuple[Attendance, Reason], ...] = ()


def correction(record: Activity, wanted: Activity, away: Away, marks: Sequence[Attendance]) -> Correction:
    """The record as it should be. Without a number present in `wanted` the names change the one it has.

    Raises:
        NumbersDoNotFit
    """
    late = {person.account for person in away.late}
    came = {person.account for person in away.came} - late
    if wanted.present == wanted.due == record.due != record.present and not away.accounts:  # all were there
        came |= {mark.account for mark in marks if mark.presence not in THERE} - late
    returned = tuple(mark for mark in marks if mark.presence is not Presence.PRESENT and mark.account in came)
    was = {mark.account: mark.presence for mark in marks}
    marked = [(p.name, was.get(p.account, Presence.PRESENT), presence) for p, presence, _ in away.marks]
    people = (
        *(change for change in marked if change[1] is not change[2]),
        *((mark.name, mark.presence, Presence.PRESENT) for mark in returned),
    )
    after = _checked(wanted if wanted.present is not None else replace(wanted, present=record.present))
    if wanted.present is None:
        after = _recounted(
            after, away, marks, sum(one.presence not in THERE and one.account in came | late for one in marks)
        )
    why = {person.account: reason for person, reason in away.leave if reason is not None}
    on_leave = (mark for mark in marks if mark.presence is Presence.ON_LEAVE and mark.account in why)
    reasons = tuple((mark, why[mark.account]) for mark in on_leave if mark.reason is not why[mark.account])
    return Correction(record, after, people, returned, reasons)


def _checked(activity: Activity) -> Activity:
    if activity.due is not None and activity.present is not None:
        head_count(expected=activity.due, due=activity.due, present=activity.present, leave=0, absent=0)
    return activity


def _recounted(activity: Activity, away: Away, marks: Sequence[Attendance], returned: int) -> Activity:
    """As many present as the names allow: who turns out to have been away, or there, changes the number too.

    Of those who did not come some may have had no name so far; to name them changes no number.
    """
    if activity.due is None or activity.present is None:
        return activity
    marked = {mark.account for mark in marks if mark.presence not in THERE}
    unnamed = max(0, activity.due - activity.present - len(marked))
    fewer = max(0, len(away.accounts - marked) - unnamed)
    counted = max(
        0, activity.present + len(marked) - activity.due
    )  # the number was put right before the name
    return replace(activity, present=max(0, activity.present - fewer + max(0, returned - counted)))
