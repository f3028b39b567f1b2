"""Meetings that were held: logged and corrected."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime, timedelta

from bot import wording
from bot.affairs.house import House
from bot.domain import permissions
from bot.domain.activity import (
    AWAY,
    THERE,
    Activity,
    Attendance,
    Event,
    Leave,
    Presence,
    Reason,
    State,
    due_people,
)
from bot.domain.minutes import Away, Correction, Minutes, completed, correction
from bot.domain.people import Person
from bot.domain.refusal import LoggedForAll, NotAllowed, NotDue, NotFound, NotYetHeld, TooLateToChange
from bot.store.work import Work

NEARBY = timedelta(days=6)


def existing(work: Work, branch: str, event: Event, on: date, group: int | None = None) -> Activity | None:
    """The record of that branch, day, event and group, planned ones included."""
    for activity in work.records.on_day(branch, on, event):
        if group is None or activity.group in (None, group):
            return activity
    return None


def expected(work: Work, session: Activity) -> list[Person]:
    """Who is due at it."""
    return due_people(work.people.roster(), session.event, session.branch, session.held_on, session.group)


def is_called_off(work: Work, branch: str, friday: date) -> bool:
    """Whether the usual study of that day was cancelled or moved away: it is kept as revoked, with no hour and no count."""
    gone = work.records.find(branch, friday, friday, event=Event.FRIDAY_STUDY, states=[State.REVOKED])
    return any(one.due is None and not one.starts_at and one.group is None for one in gone)


def session_of(work: Work, branch: str, event: Event, on: date, group: int | None = None) -> Activity:
    """The session of that day, made as a planned one where there is none.

    A member's own word is kept with it; it earns points only once somebody entitled logs the meeting.
    """
    planned = Activity(branch=branch, event=event, held_on=on, group=group, state=State.PLANNED)
    known = existing(work, branch, event, on, group)
    if known is None:
        known = work.records.add(planned)
        mark_the_excused(work, known)
    return known


def of_his_group(work: Work, session: Activity, person: Person) -> Activity:
    """Once the groups study apart, what somebody says of the day's study is of his own group's."""
    if session.event is not Event.FRIDAY_STUDY or session.group in (None, person.group) or not person.group:
        return session
    return session_of(work, session.branch, session.event, session.held_on, person.group)


def excused_from(work: Work, plan: Activity) -> dict[str, Leave]:
    """By account, the leave that has been granted of it."""
    known = work.studies.leaves_of_branch(plan.branch, plan.held_on, plan.held_on)
    return {one.account: one for one in known if one.state == "approved" and one.event in (None, plan.event)}


def mark_the_excused(work: Work, plan: Activity) -> None:
    """Leave that was granted before a meeting was known stands beside it, too."""
    excused = excused_from(work, plan)
    due = expected(work, plan) if excused else []
    for person in due:
        if person.account in excused:
            why = excused[person.account].reason
            work.records.mark(plan, person, Presence.ON_LEAVE, reason=why, unless=set(Presence))


def excuse(work: Work, session: Activity, person: Person, reason: Reason | None) -> None:
    """What he has made up for stays made up; of a logged meeting it was no absence without leave, then."""
    made_up = work.records.mark(session, person, Presence.ON_LEAVE, reason=reason, unless={Presence.MADE_UP})
    if made_up is not None and session.state is not State.PLANNED:
        _mark(work, session, Away(leave=((person, reason),)))


# ---------------------------------------------------------------------- logging


@dataclass(frozen=True, slots=True)
class MeetingDraft:
    """A meeting as it would be logged. `earlier` is its record so far; `excused` were granted leave, and count as present."""

    minutes: Minutes
    earlier: Activity | None
    excused: tuple[Person, ...]
    contradicted: tuple[Attendance, ...] = ()
    """What stands of somebody, and would not any more: his own check-in, or that he was logged as away."""
    replaced: tuple[Activity, ...] = ()
    """The logged records whose place it takes."""
    plans: tuple[Activity, ...] = ()
    """Of the same kind, on a day nearby: it may have been held sooner or later than was announced."""


def draft(work: Work, by: Person, meeting: Activity, away: Away, at: datetime) -> MeetingDraft:
    """What `log` would write.

    Raises:
        NumbersDoNotFit, NotAllowed, NotYetHeld, LoggedForAll
    """
    minutes = completed(work.people.roster(), replace(meeting, state=State.CONFIRMED), away)
    permissions.require_logging(by, minutes.activity, at.date())
    if meeting.held_on > at.date():
        raise NotYetHeld(wording.held(meeting.event, meeting.held_on, meeting.group), meeting.held_on)
    earlier = existing(work, meeting.branch, meeting.event, meeting.held_on, meeting.group)
    if earlier is not None and earlier.state is not State.PLANNED and _is_a_part_of(meeting, earlier):
        raise LoggedForAll(wording.what_and_when(earlier))
    minutes = replace(minutes, activity=_with_what_is_known(minutes.activity, earlier, away))
    known = [earlier, *_other_groups(work, meeting, earlier)] if earlier is not None else []
    excused = tuple(person for one in known for person in _excused(work, minutes, one))
    replaced = tuple(one for one in known if one.state is not State.PLANNED)
    contradicted, plans = tuple(_contradicted(work, minutes, known)), () if known else _nearby(work, meeting)
    return MeetingDraft(minutes, earlier, excused, contradicted, replaced, plans)


def _nearby(work: Work, meeting: Activity) -> tuple[Activity, ...]:
    if meeting.event is Event.FRIDAY_STUDY:
        return ()
    days = meeting.held_on - NEARBY, meeting.held_on + NEARBY
    found = work.records.find(meeting.branch, *days, event=meeting.event, states=[State.PLANNED])
    return tuple(one for one in found if one.group == meeting.group)


def _is_a_part_of(meeting: Activity, earlier: Activity) -> bool:
    return meeting.event is Event.FRIDAY_STUDY and meeting.group is not None and earlier.group is None


def _other_groups(work: Work, meeting: Activity, earlier: Activity) -> list[Activity]:
    """A study of the whole branch takes the place of those of all its groups."""
    if meeting.event is not Event.FRIDAY_STUDY or meeting.group is not None:
        return []
    of_that_day = work.records.on_day(meeting.branch, meeting.held_on, meeting.event)
    return [one for one in of_that_day if one.group is not None and one.id != earlier.id]


def _contradicted(work: Work, minutes: Minutes, known: Sequence[Activity]) -> Iterator[Attendance]:
    due = {one.account for one in expected(work, minutes.activity)}
    for session in known:
        was_logged = session.state is not State.PLANNED and minutes.everybody_is_accounted_for
        for mark in work.records.attendance(session.id):
            is_away = mark.account in minutes.away.accounts
            was_away = mark.presence is Presence.MADE_UP or (was_logged and mark.presence in AWAY)
            if mark.account in due and (
                is_away if mark.presence is Presence.PRESENT else was_away and not is_away
            ):
                yield mark


def regroup(work: Work, logged: Activity, earlier: Activity) -> None:
    """A group that logs its part leaves the others theirs; the whole branch gathers the parts."""
    roster = work.people.roster()
    for part in _other_groups(work, logged, earlier):
        for mark in work.records.attendance(part.id):
            if (person := roster.person(mark.account)) is not None:
                work.records.carry(mark, person, logged)
        work.records.change(replace(part, state=State.REVOKED), reason="并入全支部的登记")
    branch = roster.branch(logged.branch)
    if branch is None or not _is_a_part_of(logged, earlier):
        return
    for group in range(1, branch.groups + 1) if earlier.starts_at or earlier.place or earlier.topic else ():
        if existing(work, branch.name, logged.event, logged.held_on, group) is None:  # as it was announced
            work.records.add(replace(earlier, id=0, group=group))
    for mark in work.records.attendance(logged.id):
        person = roster.person(mark.account)
        if person is not None and (own := of_his_group(work, logged, person)) is not logged:
            work.records.carry(mark, person, own)


def log(work: Work, by: Person, meeting: Activity, away: Away, at: datetime) -> Minutes:
    """Write down a meeting: its numbers, and who was away. What was said of it before is completed or corrected.

    Raises:
        NumbersDoNotFit, NotAllowed, NotYetHeld
    """
    ready = draft(work, by, meeting, away, at)
    logged = _write(work, ready.minutes.activity, ready.earlier)
    if ready.earlier is not None:
        regroup(work, logged, ready.earlier)
    if ready.minutes.everybody_is_accounted_for:
        for mark in work.records.attendance(logged.id):
            if mark.presence not in THERE and mark.account not in away.accounts:
                work.records.unmark(mark)
    _mark(work, logged, away)
    return replace(ready.minutes, activity=logged)


def _write(work: Work, meeting: Activity, earlier: Activity | None) -> Activity:
    if earlier is None:
        return work.records.add(meeting)
    return work.records.change(replace(meeting, id=earlier.id), reason="登记")


def _with_what_is_known(meeting: Activity, earlier: Activity | None, away: Away) -> Activity:
    """What was announced or logged of it stays, unless it is said anew; but who was to speak and did not come has not."""
    if earlier is None:
        return meeting
    if earlier.state is State.PLANNED:
        gone = {person.name for person, presence, _ in away.marks if presence not in THERE}
        earlier = replace(
            earlier,
            lecturers=tuple(one for one in earlier.lecturers if one not in gone),
            chair="" if earlier.chair in gone else earlier.chair,
        )
    votes = sum(filter(None, (earlier.yes, earlier.no, earlier.abstain)))
    if {meeting.yes, meeting.no, meeting.abstain} == {None} and votes <= (meeting.present or 0):
        meeting = replace(meeting, yes=earlier.yes, no=earlier.no, abstain=earlier.abstain)
    return replace(
        meeting,
        observers=earlier.observers if meeting.observers is None else meeting.observers,
        starts_at=meeting.starts_at or earlier.starts_at,
        place=meeting.place or earlier.place,
        topic=meeting.topic or earlier.topic,
        lecturers=meeting.lecturers or earlier.lecturers,
        chair=meeting.chair or earlier.chair,
        recorder=meeting.recorder or earlier.recorder,
        minutes=meeting.minutes or earlier.minutes,
        more_topics=meeting.more_topics or earlier.more_topics,
        points=meeting.points or earlier.points,
        resolutions=meeting.resolutions or earlier.resolutions,
    )


def _mark(work: Work, meeting: Activity, away: Away) -> None:
    """Mark everybody named; what was made up before the meeting was logged stays made up, and both are facts."""
    marks = work.records.attendance(meeting.id)
    made_up = {mark.account: mark.made_up_on for mark in marks if mark.presence is Presence.MADE_UP}
    for person, presence, reason in away.marks:
        work.records.mark(meeting, person, presence, reason=reason)
        day = made_up.get(person.account) or _said_to_be_made_up(work, meeting, person)
        if presence in AWAY and (day is not None or person.account in made_up):
            work.records.mark(meeting, person, Presence.MADE_UP, reason=reason, made_up_on=day)


def _said_to_be_made_up(work: Work, meeting: Activity, person: Person) -> date | None:
    """His word stands, though the record has had him as present in between."""
    that_day = work.records.attended(person.account, meeting.held_on, meeting.held_on)
    of_another = any(one.id != meeting.id and mark.presence is Presence.MADE_UP for one, mark in that_day)
    is_study = meeting.event is Event.FRIDAY_STUDY and not of_another
    told = work.studies.entries(person.account, meeting.held_on, work.today) if is_study else []
    return next((one.on for one in told if one.make_up_for == meeting.held_on), None)


def _excused(work: Work, minutes: Minutes, earlier: Activity | None) -> tuple[Person, ...]:
    """Whose leave for this session was granted, and who would count as present."""
    if earlier is None or earlier.state is not State.PLANNED:
        return ()
    roster = work.people.roster()
    excused = tuple(
        person
        for mark in work.records.attendance(earlier.id)
        if mark.presence is Presence.ON_LEAVE and mark.account not in minutes.away.accounts
        if (person := roster.person(mark.account)) is not None
    )
    unnamed = minutes.count.due - minutes.count.present - len(minutes.away.accounts)
    return excused if len(excused) > unnamed else ()


# ---------------------------------------------------------------------- correcting


def corrected(work: Work, house: House, by: Person, wanted: Activity, away: Away, at: datetime) -> Correction:
    """What `amend` would change in the record of the same id.

    Raises:
        NotFound: there is no such record, or nothing would change.
        NotAllowed, NotDue, TooLateToChange, NumbersDoNotFit
    """
    record = work.records.get(wanted.id)
    if record is None:
        raise NotFound(no_record())
    permissions.require_logging(by, record, at.date())
    named = (*away.came, *(one for one, *_ in away.marks))
    of_others = not all(permissions.may_see_to(by, one, record, at.date()) for one in named)
    if (
        of_others
        and not permissions.may_keep_books(by, record.branch, at.date())
        and work.own.first_logged(record)[0] != by.account
    ):
        raise NotAllowed("支部书记、支委或本组党小组长")
    require_unlocked(house, record, at)
    due = expected(work, wanted)
    others = [one.name for one, presence, _ in away.marks if presence in AWAY and one not in due]
    if others and wanted.due == len(due):
        raise NotDue(wording.listed(others))
    change = correction(record, wanted, away, work.records.attendance(record.id))
    if change.after == record and not change.people and not change.reasons:
        raise NotFound(_no_change())
    return change


def amend(work: Work, house: House, by: Person, wanted: Activity, away: Away, at: datetime) -> Correction:
    """Correct a record; the earlier version is kept. Without a number present in `wanted` the names change it.

    Raises:
        NotFound, NotAllowed, TooLateToChange, NumbersDoNotFit
    """
    change = corrected(work, house, by, wanted, away, at)
    record = change.after
    plan = in_its_way(work, record)
    if plan is not None and plan.state is State.PLANNED:
        _take_over(work, record, plan)
    if record != change.before:
        record = work.records.change(record, reason="更正")
    _mark(work, record, away)
    for mark in change.returned:
        work.records.unmark(mark)
    return change


def void(work: Work, house: House, by: Person, record: Activity, at: datetime) -> None:
    """Take a logged meeting out of the count, whoever logged it and when; it is kept.

    Raises:
        NotAllowed, TooLateToChange
    """
    if not permissions.may_void(by, record, at.date()):
        raise NotAllowed("支部书记或副书记")
    require_unlocked(house, record, at)
    work.records.void(record)


def in_its_way(work: Work, wanted: Activity) -> Activity | None:
    """The other record of that kind and group, on the day that this one is said to be of."""
    before = work.records.get(wanted.id)
    if before is None or before.held_on == wanted.held_on:
        return None
    return existing(work, wanted.branch, wanted.event, wanted.held_on, wanted.group)


def _take_over(work: Work, logged: Activity, plan: Activity) -> None:
    """The plan of that day was of this very meeting. Its check-ins count, unless the record says otherwise."""
    if plan.group != logged.group:
        return
    named = {one.account for one in work.records.attendance(logged.id)}
    for mark in work.records.attendance(plan.id):
        person = work.people.roster().person(mark.account)
        if person is not None and mark.presence in THERE and mark.account not in named:
            work.records.carry(mark, person, logged)
    gone = replace(plan, state=State.REVOKED, due=logged.due)  # without a count it would pass for called off
    work.records.change(gone, reason="并入登记")


def is_locked(house: House, record: Activity, at: datetime) -> bool:
    """Nobody locks a record: it is, once it has stood unchanged for the standard's days."""
    has_stood = (at - (record.recorded_at or at)).days > house.standard.meetings.lock_after_days
    return record.state is State.LOCKED or (record.state is State.CONFIRMED and has_stood)


def require_unlocked(house: House, record: Activity | None, at: datetime) -> None:
    if record is not None and is_locked(house, record, at):
        raise TooLateToChange(wording.what_and_when(record), house.standard.meetings.lock_after_days)


def no_record() -> str:
    return "要更正的记录"


def _no_change() -> str:
    return "要更正的内容"
