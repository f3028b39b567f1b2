"""周五学习 and 补学: what a member says to have studied."""

from dataclasses import dataclass
from datetime import date, datetime, timedelta

from bot import wording
from bot.affairs.house import House
from bot.affairs.meetings import existing, is_called_off, of_his_group, session_of
from bot.affairs.took_part import attended
from bot.chat import Reply
from bot.domain import permissions
from bot.domain.activity import AWAY, COUNTED, THERE, Activity, Attendance, Event, Presence, State, StudyEntry
from bot.domain.calendar import WorkCalendar
from bot.domain.people import Person
from bot.domain.refusal import LoggedAbsent, NotAllowed, NotFound, TooEarly
from bot.store.work import Work

RECENT = timedelta(days=31)
"""How long ago an absence may be for which no day is said."""
_SETTLED = THERE | {Presence.ABSENT}


def is_study_day(work: Work, calendar: WorkCalendar, branch: str, on: date) -> bool:
    """Whether study is held that day: a session is written down, or it is a working Friday that was not called off."""
    if existing(work, branch, Event.FRIDAY_STUDY, on) is not None:
        return True
    return calendar.is_study_friday(on) and not is_called_off(work, branch, on)


AFTERNOON = "14:00"
"""When a session begins for which no hour was said and which nobody has logged: before that nothing is made up."""


def require_begun(session: Activity, at: datetime, *, usually: str | None = None) -> None:
    """Nothing is written down as done about what has not been yet. `usually`: when it begins if no hour was said.

    Raises:
        TooEarly
    """
    begins = (session.starts_at or usually) if session.held_on == at.date() else None
    if session.held_on > at.date() or (begins is not None and f"{at:%H:%M}" < begins):
        raise TooEarly(wording.what_and_when(session))


def was_there(work: Work, session: Activity, by: Person, at: datetime) -> Attendance | None:
    """A member's own word that he came. Returns the mark that said so before.

    Raises:
        LoggedAbsent
    """
    session = of_his_group(work, session, by)
    settled = _SETTLED if session.present is None else {*_SETTLED, Presence.ON_LEAVE}
    earlier = work.records.mark(session, by, Presence.PRESENT, at=at, unless=settled)
    if earlier is not None and earlier.presence in (Presence.ABSENT, Presence.ON_LEAVE):
        raise LoggedAbsent(wording.what_and_when(session), wording.PRESENCE_NAMES[earlier.presence])
    return earlier


# ---------------------------------------------------------------------- study


@dataclass(frozen=True, slots=True)
class Studied:
    """The collective `session` it was; without one it was the member's own study. `known`: written down before."""

    session: Activity | None
    known: bool = False


def log(
    work: Work,
    house: House,
    by: Person,
    on: date,
    at: datetime,
    *,
    minutes: int | None = None,
    topic: str = "",
    alone: bool = False,
) -> Studied:
    """A member studied on a day: with the others where they did, else, or where he says so, by himself.

    Raises:
        TooEarly: that day, or its session, is still to come.
        LoggedAbsent
    """
    entry = StudyEntry(by.account, on, minutes, topic, alone=alone)
    require_begun(Activity(by.branch, Event.FRIDAY_STUDY, on), at)
    if alone or not is_study_day(work, house.calendar, by.branch, on):
        work.studies.log(entry)
        return Studied(None)
    session = of_his_group(work, session_of(work, by.branch, Event.FRIDAY_STUDY, on), by)
    require_begun(session, at)
    known = was_there(work, session, by, at) is not None
    if minutes or topic:
        work.studies.log(entry)
    return Studied(session, known=known and not (minutes or topic))


# ---------------------------------------------------------------------- making up


def make_up_by(house: House, missed: date) -> date:
    """The last day on which it counts to have made up for a session."""
    return missed + timedelta(days=house.standard.study.makeup_within_days)


@dataclass(frozen=True, slots=True)
class MadeUp:
    """The `session` that was made up for. `there`: he had been there, and nothing was written."""

    session: Activity
    in_time: bool = True
    there: Presence | None = None


def make_up(
    work: Work,
    house: House,
    by: Person,
    at: datetime,
    *,
    on: date | None = None,
    event: Event | None = None,
    minutes: int | None = None,
    topic: str = "",
) -> MadeUp | None:
    """A member made up for the session of a day, else for the latest he is known to have missed; None: for which?

    Raises:
        NotFound: on that day there was nothing of the kind.
        TooEarly: it is still to come.
    """
    today = at.date()
    session = _missed(work, by, today, event) if on is None else _session_on(work, house, by, on, event)
    if session is None:
        return None
    require_begun(session, at, usually=AFTERNOON if session.state is State.PLANNED else None)
    known = attended(work, house, by, session.held_on, session.held_on)  # 全到 counts him, too
    mark = next((mark for one, mark in known if one.id == session.id), None)
    if mark is not None and mark.presence not in AWAY:
        return MadeUp(session, there=mark.presence)
    reason = mark.reason if mark is not None else None
    work.records.mark(session, by, Presence.MADE_UP, reason=reason, made_up_on=today)
    work.studies.log(StudyEntry(by.account, today, minutes, topic, make_up_for=session.held_on))
    return MadeUp(session, in_time=today <= make_up_by(house, session.held_on))


def make_up_for(
    work: Work,
    house: House,
    by: Person,
    member: Person,
    at: datetime,
    *,
    on: date | None,
    event: Event | None,
) -> MadeUp | None:
    """The same, told by whoever keeps that member's records; the member hears of it, and can take it back.

    Raises:
        NotAllowed, NotFound, TooEarly
    """
    today = at.date()
    if not permissions.may_see_to(by, member, Activity(by.branch, event or Event.FRIDAY_STUDY, today), today):
        raise NotAllowed("支部书记、支委或本组党小组长")
    made_up = make_up(work, house, member, at, on=on, event=event)
    if made_up is not None and made_up.there is None:
        told = f"{wording.comrade(by)}为您登记了补学：{wording.what_and_when(made_up.session)}。不对的话，回复“撤销”。"
        key = f"make_up:{made_up.session.id}:{member.account}:{at:%Y-%m-%dT%H:%M:%S}"
        work.promises.add(key, work.people.reach(member), Reply(told))
    return made_up


def owed(work: Work, house: House, person: Person, today: date) -> list[Activity]:
    """The study sessions somebody missed and may still make up for, oldest first."""
    since = today - timedelta(days=house.standard.study.makeup_within_days)
    known = work.records.attended(person.account, since, today)
    settled = {session.id for session, mark in known if mark.presence not in AWAY}
    return [
        session
        for session, mark in known
        if session.event is Event.FRIDAY_STUDY and mark.presence in AWAY and session.id not in settled
        if not _was_held_sooner(work, session, person)
    ]


def _was_held_sooner(work: Work, study: Activity, person: Person) -> bool:
    """It is only written down for somebody's leave: that week's was logged on another day, and nobody has come to this one."""
    if study.state is not State.PLANNED or study.starts_at:
        return False
    monday = study.held_on - timedelta(days=study.held_on.weekday())
    week = work.records.find(study.branch, monday, study.held_on, event=study.event, states=COUNTED)
    return any(one.group in (None, person.group) for one in week) and not any(
        mark.presence in THERE for mark in work.records.attendance(study.id)
    )


def _missed(work: Work, by: Person, today: date, event: Event | None) -> Activity | None:
    """The latest of its kind that this member is known to have missed; a study, where no kind is named."""
    return next(reversed(all_missed(work, by, today, event or Event.FRIDAY_STUDY)), None)


def all_missed(work: Work, by: Person, today: date, event: Event | None) -> list[Activity]:
    """Lately; today's only once it was logged."""
    known = work.records.attended(by.account, today - RECENT, today)
    return [
        session
        for session, mark in known
        if mark.presence in AWAY and event in (None, session.event)
        if session.held_on < today or session.state is not State.PLANNED
    ]


def made_up(work: Work, by: Person, today: date) -> list[Activity]:
    """The studies that this member has made up for lately."""
    known = work.records.attended(by.account, today - RECENT, today)
    return [session for session, mark in known if mark.presence is Presence.MADE_UP]


def _session_on(work: Work, house: House, by: Person, on: date, event: Event | None) -> Activity:
    """The session of that day, one that he missed first.

    A study day that nobody has logged yet will do: what a member says of himself is kept.

    Raises:
        NotFound
    """
    mine = [(s, mark) for s, mark in work.records.attended(by.account, on, on) if event in (None, s.event)]
    if missed := next((session for session, mark in mine if mark.presence in AWAY), None):
        return missed
    if event is None and mine and work.records.on_day(by.branch, on, Event.FRIDAY_STUDY):
        return _session_on(work, house, by, on, Event.FRIDAY_STUDY)  # not the lecture that he was at
    if mine:
        return mine[-1][0]
    held = [
        session
        for session in work.records.on_day(by.branch, on)
        if event in (None, session.event) and session.group in (None, by.group)
    ]
    if held:
        return held[-1]
    if event in (None, Event.FRIDAY_STUDY) and is_study_day(work, house.calendar, by.branch, on):
        in_groups = bool(
            work.records.on_day(by.branch, on, Event.FRIDAY_STUDY)
        )  # only others have logged theirs
        return session_of(work, by.branch, Event.FRIDAY_STUDY, on, by.group if in_groups else None)
    raise NotFound(wording.session(event or Event.FRIDAY_STUDY, on))
