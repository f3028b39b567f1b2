"""What is on today in a branch: what 到了 and 都到了 are said of when no meeting is named."""

from dataclasses import replace
from datetime import date, datetime, time, timedelta

from bot.affairs.house import House
from bot.affairs.meetings import existing, expected, session_of
from bot.affairs.study import is_study_day
from bot.domain import permissions
from bot.domain.activity import Activity, Event, State
from bot.domain.people import Person
from bot.store.work import Work

NEAR = timedelta(hours=2)
"""A meeting is “now” from two hours before its beginning until two hours after its end."""
A_WHILE, NOON = timedelta(minutes=45), 13


def to_attend(work: Work, house: House, person: Person, at: datetime) -> list[Activity]:
    """What this person may just have come to; the day's study is written down for it."""
    return [
        one if one.id else session_of(work, one.branch, one.event, one.held_on)
        for one in on_now(work, house, person, at)
    ]


def on_now(work: Work, house: House, person: Person, at: datetime) -> list[Activity]:
    """What is held at this hour, else the day's study, else what has no hour or has begun and is not logged. Without an id: nobody has written it down."""
    today = at.date()
    held = held_for(work, person, today)
    near = [one for one in held if _is_near(one, at)]
    studies = is_study_day(work, house.calendar, person.branch, today)
    if near and not (studies and all(_is_behind_him(work, one, person, at) for one in near)):
        return [one for one in near if one.state is State.PLANNED] or near  # what is logged has been counted
    if studies:
        known = existing(work, person.branch, Event.FRIDAY_STUDY, today, person.group)
        group = person.group if work.records.on_day(person.branch, today, Event.FRIDAY_STUDY) else None
        return [known or Activity(person.branch, Event.FRIDAY_STUDY, today, group, state=State.PLANNED)]
    return [one for one in held if not one.starts_at or (one.state is State.PLANNED and _has_begun(one, at))]


def _is_behind_him(work: Work, meeting: Activity, person: Person, at: datetime) -> bool:
    """It is logged, and he signed in at it a good while ago: who signs in again has come to the day's study."""
    is_over = meeting.state is not State.PLANNED and meeting.event is not Event.FRIDAY_STUDY
    mark = work.records.attendance_of(meeting.id, person.account) if is_over and at.hour >= NOON else None
    return mark is not None and mark.at is not None and at - mark.at >= A_WHILE


def began_last_time(work: Work, branch: str, today: date) -> str:
    """The hour of its last study of the past fortnight; empty where none was logged with one."""
    lately = work.records.find(branch, today - timedelta(weeks=2), today, event=Event.FRIDAY_STUDY)
    return next((one.starts_at for one in reversed(lately) if one.starts_at and one.present is not None), "")


def held_for(work: Work, person: Person, on: date, event: Event | None = None) -> list[Activity]:
    """What is written down of that day and meant for this person: another group's meeting is not."""
    return [one for one in work.records.on_day(person.branch, on, event) if is_for(work, one, person)]


def to_report(work: Work, house: House, by: Person, at: datetime, due: int | None = None) -> list[Activity]:
    """What this person may log and has begun today, of his own group where he leads one; first what nobody has logged.

    Args:
        due: so many were said to be expected; it tells one meeting from another.
    """
    today = at.date()
    held = [one for one in work.records.on_day(by.branch, today) if _has_begun(one, at)]
    if is_study_day(work, house.calendar, by.branch, today) and not any(_is_whole_study(one) for one in held):
        held.append(Activity(by.branch, Event.FRIDAY_STUDY, today, state=State.PLANNED))
    mine = [_own(one, by, today) for one in held if permissions.may_log(by, one, today)]
    mine = [one for one in mine if one.group in (None, by.group) or one.state is State.PLANNED]
    open_ = [one for one in mine if one.state is State.PLANNED] or mine
    fitting = [one for one in open_ if due == len(expected(work, one))]
    return fitting or open_


def _is_whole_study(session: Activity) -> bool:
    """The day's study of the whole branch; without being written down it is held all the same."""
    return session.event is Event.FRIDAY_STUDY and session.group is None


def _own(session: Activity, by: Person, today: date) -> Activity:
    """Who may log no more than his group's part means that part."""
    whole = permissions.may_log(by, replace(session, group=-1), today)
    return session if whole or session.group is not None else replace(session, group=by.group)


def is_for(work: Work, session: Activity, person: Person) -> bool:
    """Of the session's own branch: a committee's or another group's meeting is not everybody's."""
    if session.event is Event.COMMITTEE_MEETING or session.group is not None:
        return person in expected(work, session)
    return True


def _begins(session: Activity, at: datetime) -> datetime | None:
    if not session.starts_at:
        return None
    return datetime.fromisoformat(f"{session.held_on}T{session.starts_at}").replace(tzinfo=at.tzinfo)


def _has_begun(session: Activity, at: datetime) -> bool:
    begins = _begins(session, at)
    return begins is None or begins - NEAR <= at


def _is_near(session: Activity, at: datetime) -> bool:
    opens, closes = hours(session, at)
    return session.starts_at is not None and opens <= at <= closes


def hours(session: Activity, at: datetime) -> tuple[datetime, datetime]:
    """From when to when one can sign in: the whole day where no hour is known. `at` tells the zone."""
    begins = _begins(session, at)
    if begins is None:
        day = datetime.combine(session.held_on, time(), at.tzinfo)
        return day, day + timedelta(days=1, microseconds=-1)
    return begins - NEAR, begins + timedelta(minutes=session.minutes or 0) + NEAR
