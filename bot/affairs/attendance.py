"""签到, and who is there [talk 21]."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import date, datetime, timedelta

from bot import wording
from bot.affairs import leave
from bot.affairs.house import House
from bot.affairs.meetings import existing, of_his_group, session_of
from bot.affairs.problems import on_roster
from bot.affairs.study import is_study_day, was_there
from bot.affairs.today import held_for, to_attend
from bot.domain import permissions
from bot.domain.activity import AWAY, THERE, Activity, Attendance, Event, Presence, State
from bot.domain.people import Office, Person
from bot.domain.refusal import AlreadyCheckedIn, NothingToCheckIn, TooEarly
from bot.domain.turnout import Turnout, turnout
from bot.store.work import Work

RECENT = timedelta(days=7)
"""A session of the last week is the one people mean by “谁没签到”."""


@dataclass(frozen=True, slots=True)
class Arrival:
    """Somebody came to a session; `leave_gone`: he had asked for leave, which was taken back."""

    session: Activity
    leave_gone: bool


def check_in(
    work: Work,
    house: House,
    by: Person,
    at: datetime,
    *,
    event: Event | None = None,
    on: date | None = None,
    now: Sequence[Activity] = (),
) -> Arrival:
    """A member is there: at the event named, at one planned for this hour, or at the day's study.

    Args:
        now: what `to_attend` has found, where that was looked up before.

    Raises:
        AlreadyCheckedIn
        LoggedAbsent
        TooEarly: not on another day before it
        NothingToCheckIn: nothing is held that anybody has heard of.
    """
    session = now[0] if now else _session(work, house, by, at, event, on or at.date())
    if session.held_on > at.date():
        raise TooEarly(wording.what_and_when(session))
    session = of_his_group(work, session, by)
    earlier = was_there(work, session, by, at)
    if earlier is not None:
        raise AlreadyCheckedIn(wording.event_name(session.event), earlier.at)
    return Arrival(session, leave.came_after_all(work, by, session))


def _session(work: Work, house: House, by: Person, at: datetime, event: Event | None, on: date) -> Activity:
    if event is not None:
        expected = next(iter(held_for(work, by, on, event)), None)
        if event is Event.FRIDAY_STUDY and not is_study_day(work, house.calendar, by.branch, on):
            raise NothingToCheckIn(on)
        return expected or session_of(work, by.branch, event, on)
    if on == at.date():
        now = to_attend(work, house, by, at)
    else:
        study = is_study_day(work, house.calendar, by.branch, on)
        now = [session_of(work, by.branch, Event.FRIDAY_STUDY, on)] if study else []
    if not now:
        raise NothingToCheckIn(on)
    return now[0]


@dataclass(frozen=True, slots=True)
class SignedIn:
    """Several people at one session: who can be signed in by whoever names them, who had been, and who is not his to sign in."""

    session: Activity
    people: tuple[Person, ...]
    known: tuple[Person, ...]
    others: tuple[Person, ...]


def to_sign_in(work: Work, by: Person, session: Activity, named: Sequence[Person], today: date) -> SignedIn:
    """What `sign_in` would do with those named: himself everybody, others only who may log the meeting for them."""

    def is_there(person: Person) -> bool:
        mark = work.records.attendance_of(session.id, person.account) if session.id else None
        return mark is not None and mark.presence in THERE

    def may(person: Person) -> bool:
        return person == by or permissions.may_see_to(by, person, session, today)

    known = tuple(person for person in named if is_there(person))
    mine = tuple(person for person in named if may(person) and person not in known)
    return SignedIn(session, mine, known, tuple(one for one in named if one not in (*mine, *known)))


def sign_in(work: Work, found: SignedIn, at: datetime) -> Activity:
    """They are there; the day's study is written down for it."""
    session = found.session
    if not session.id:
        session = session_of(work, session.branch, session.event, session.held_on)
    for person in found.people:
        work.records.mark(of_his_group(work, session, person), person, Presence.PRESENT, at=at)
    return session


def last_study(work: Work, house: House, by: Person, today: date) -> date | None:
    """The study day of the last week that a member has said nothing of: on any other day 周五学习 means that one."""
    known = {one.held_on for one, _ in work.records.attended(by.account, today - RECENT, today)}
    past = (today - timedelta(days=days) for days in range(RECENT.days))
    return next(
        (on for on in past if on not in known and is_study_day(work, house.calendar, by.branch, on)), None
    )


# ---------------------------------------------------------------------- who is there, who is not


@dataclass(frozen=True, slots=True)
class Missing:
    """Who did not come to a session, as far as the reader may know: some by name, the `others` by number."""

    session: Activity
    turnout: Turnout
    named: tuple[Person, ...]
    others: int
    late: tuple[Person, ...] = ()  # of those whom he may know of
    made_up: tuple[Person, ...] = ()  # likewise: they were away, and owe nothing any more


def latest_session(
    work: Work, house: House, branch: str, today: date, *, on: date | None = None, event: Event | None = None
) -> Activity | None:
    """The session whose attendance is asked about: of that day, else the newest of the last week; None: there was none.

    The day's study exists without being written down.
    """
    first, last = on or today - RECENT, on or today
    held = work.records.find(branch, first, last, event=event)
    if held:
        return held[-1]
    asks_for_study = event is None or (event is Event.FRIDAY_STUDY and on is not None)
    if asks_for_study and is_study_day(work, house.calendar, branch, last):
        return Activity(branch, Event.FRIDAY_STUDY, last, state=State.PLANNED)
    return None


def with_the_other_groups(work: Work, by: Person, session: Activity, named: int | None) -> list[Activity]:
    """Of a study by groups: the one that is named, a leader's own, else each."""
    branch = work.people.roster().branch(session.branch)
    if session.event is not Event.FRIDAY_STUDY or session.group is None or branch is None:
        return [session]
    own = by.group if by.offices == {Office.GROUP_LEADER} and by.branch == branch.name else None
    groups = [one for one in [named or own] if one] or range(1, branch.groups + 1)
    unwritten = (
        Activity(branch.name, session.event, session.held_on, one, state=State.PLANNED) for one in groups
    )
    return [existing(work, one.branch, one.event, one.held_on, one.group) or one for one in unwritten]


def who_is_missing(work: Work, by: Person, session: Activity, today: date) -> Missing:
    """Of a logged session those marked away, of any other those who have not said anything yet.

    Raises:
        NotAllowed: the session of this branch is not for this reader.
    """
    permissions.require_reading_total(by, session.branch, today)
    roster = work.people.roster()
    marks = work.records.attendance(session.id) if session.id else []
    everybody = turnout(roster, session, marks)
    if session.due is None or session.present is None:
        missing: Sequence[Person] = everybody.silent
    else:
        away = [roster.person(mark.account) for mark in marks if mark.presence in AWAY]
        missing = [person for person in away if person is not None]
    named = [person for person in missing if permissions.may_read_records(by, person, today)]
    if named == [by] and len(missing) > 1:  # who may read nobody else's record reads the numbers alone
        named = []
    late = on_roster(roster, *(mark.account for mark in marks if mark.presence is Presence.LATE))
    known = tuple(one for one in late if permissions.may_read_records(by, one, today))
    return Missing(
        session, everybody, tuple(named), len(missing) - len(named), known, made_up(work, by, marks, today)
    )


def made_up(work: Work, by: Person, marks: Iterable[Attendance], today: date) -> tuple[Person, ...]:
    """Who was away and has made up for it, as far as the reader may know."""
    accounts = dict.fromkeys(mark.account for mark in marks if mark.presence is Presence.MADE_UP)
    people = on_roster(work.people.roster(), *accounts)
    return tuple(one for one in people if permissions.may_read_records(by, one, today))
