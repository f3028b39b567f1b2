"""What is kept of one person, and taking back what one recorded oneself."""

from dataclasses import dataclass
from datetime import date, datetime, timedelta
from fractions import Fraction

from bot import wording
from bot.affairs import leave, plans
from bot.affairs.house import House
from bot.affairs.meetings import mark_the_excused
from bot.affairs.problems import on_roster
from bot.affairs.took_part import Known, attended
from bot.chat import Reply
from bot.domain import permissions
from bot.domain.activity import THERE, Activity, Event, Leave, State
from bot.domain.ledger import Service, ServiceKind
from bot.domain.measures.study_hours import hours_of, required_hours
from bot.domain.people import Person
from bot.domain.refusal import NotAllowed, NothingToRevoke
from bot.store.entry import OwnRecord
from bot.store.work import Work
from bot.store.year import personal_sessions

REVOCABLE = timedelta(hours=24)


# ---------------------------------------------------------------------- reading


@dataclass(frozen=True, slots=True)
class Presences:
    """What is known of somebody's coming and staying away in a time."""

    marks: list[Known]
    leaves: list[Leave]


def presences(
    work: Work,
    house: House,
    by: Person,
    person: Person,
    first: date,
    last: date,
    today: date,
    event: Event | None = None,
) -> Presences:
    """Of one kind of event where asked.

    Raises:
        NotAllowed: these records are not for this reader.
    """
    if not permissions.may_read_records(by, person, today):
        raise NotAllowed("支部书记、支委或本组党小组长")
    marks = attended(work, house, person, first, last)
    leaves = work.studies.leaves(person.account, first, last)
    return Presences([pair for pair in marks if event in (None, pair[0].event)], leaves)


def study_hours(
    work: Work, house: House, by: Person, first: date, last: date, today: date
) -> tuple[Fraction, Fraction | None]:
    """One's own hours credited within a time, and those the standard asks for in the whole year, if it asks for any."""
    standard = house.standard
    needed = required_hours(standard, by, today)
    sessions = personal_sessions(work, by, first, last, standard)
    trainings = work.studies.trainings(by.account, first, last)
    had = hours_of(by.account, sessions, trainings, standard.study, needed or Fraction(0), first.year, last)
    return had, needed


def studied(work: Work, house: House, by: Person, first: date, last: date) -> tuple[int, int]:
    """How many study sessions of a time one was expected at, and how many one took part in or made up for."""
    sessions = [
        session
        for session in personal_sessions(work, by, first, last, house.standard)
        if session.event is Event.FRIDAY_STUDY and by.account in session.expected
    ]
    return len(sessions), sum(by.account in session.took_part for session in sessions)


def services(work: Work, by: Person, first: date, last: date) -> list[Service]:
    """The voluntary service one did oneself."""
    roster = work.people.roster()
    return [
        service
        for service in work.ledger.of_branch(Service, by.branch)
        if service.kind is ServiceKind.VOLUNTEERING
        and first <= service.on <= last
        and any(roster.who(service.branch, name) == by for name in service.participants)
    ]


# ---------------------------------------------------------------------- taking back


def take_back(
    work: Work, by: Person, at: datetime, *, event: Event | None = None, on: date | None = None
) -> OwnRecord:
    """Undo the newest thing this person recorded himself within a day; it is kept, and no longer counted.

    Raises:
        NothingToRevoke: there is none, or it is not of the event or day named.
    """
    entry = work.own.last(by.account, at - REVOCABLE)
    if entry is None or not is_of(entry, event, on):
        entry = _leave_to_come(work, by, at, event, on)
    if entry is None:
        raise NothingToRevoke
    undo(work, by, entry)
    return entry


def has_only_corrected(work: Work, by: Person, entry: OwnRecord) -> bool:
    """A meeting that somebody else has logged, or he himself longer ago."""
    if entry.kind != "activity" or entry.activity is None or entry.activity.due is None:
        return False
    who, when = work.own.first_logged(entry.activity)
    return who != by.account or (when is not None and when < entry.recorded_at - REVOCABLE)


def require_undoing(work: Work, by: Person, entry: OwnRecord) -> None:
    """Raises NotAllowed where that would void a meeting, and he may not."""
    may_void = entry.activity is not None and permissions.may_void(by, entry.activity, work.today)
    if not may_void and has_only_corrected(work, by, entry):
        raise NotAllowed("支部书记或副书记")


def undo(work: Work, by: Person, entry: OwnRecord) -> None:
    require_undoing(work, by, entry)
    if entry.leave is not None:
        leave.withdraw(work, by, entry.leave)
    else:
        work.own.take_back(entry)
        _tell_them(work, by, entry)
    if entry.kind == "activity" and entry.activity is not None:
        plans.move_back(work, entry.activity)
        if (left := work.records.get(entry.activity.id)) is not None and left.state is State.PLANNED:
            mark_the_excused(work, left)
    elif entry.activity is not None and _was_only_his_word(work, by, entry.activity):
        work.records.revoke(entry.activity)
    elif entry.activity is not None and entry.activity.state is State.PLANNED:
        mark_the_excused(work, entry.activity)  # who signed in amid a long leave has it again


def _was_only_his_word(work: Work, by: Person, session: Activity) -> bool:
    """签到 党课 has made a session that nobody planned, and nobody else has come to."""
    is_his = session.recorded_by == by.account and not permissions.may_log(by, session, work.today)
    is_unplanned = is_his and session.state is State.PLANNED and session.event is not Event.FRIDAY_STUDY
    return is_unplanned and all(one.presence not in THERE for one in work.records.attendance(session.id))


def _tell_them(work: Work, by: Person, gone: OwnRecord) -> None:
    """Who has heard that he is signed in, or has made up, does not say it himself any more."""
    if gone.others and gone.activity is not None:
        whose = [one.account for one in gone.others]
        what = f"{wording.what_and_when(gone.activity)}的签到。您参加了的话，请自己说“签到”。"
    elif gone.study is not None and gone.study.make_up_for is not None:
        whose = [gone.study.account]
        what = f"{wording.day(gone.study.make_up_for)}的补学。您补过了的话，请自己说一声。"
    else:
        return
    told = Reply(f"【更正】{wording.comrade(by)}撤销了代您登记的{what}")
    for person in on_roster(work.people.roster(), *whose):
        if person != by:
            key = f"undone:{gone.kind}:{gone.id}:{work.origin.message_id}:{person.account}"
            work.promises.add(key, work.people.reach(person), told)


def of_his_own(work: Work, by: Person, at: datetime, within: timedelta = REVOCABLE) -> list[OwnRecord]:
    """What he has recorded lately, the newest last; before it the leave that he asked for earlier, and that is not over."""
    lately = [
        one
        for one in work.own.lately(by.account, at - within)
        if one.leave is None or one.leave.state != "refused"
    ]
    known = {one.leave.id for one in lately if one.leave is not None}
    earlier = leave.standing(work, by, at.date(), at.date() + leave.AHEAD)
    return [
        *(OwnRecord("leave", one.id, at - within, leave=one) for one in earlier if one.id not in known),
        *lately,
    ]


def studied_alone(work: Work, by: Person, at: datetime, within: timedelta = REVOCABLE) -> OwnRecord | None:
    """His newest study by himself, as long as it can be taken back or put right."""
    entry = work.studies.own_study(by.account, at - within)
    if entry is None or entry.study is None:
        return None
    sessions = work.records.attended(by.account, entry.study.on, entry.study.on)
    there = any(one.event is Event.FRIDAY_STUDY and mark.presence in THERE for one, mark in sessions)
    return None if there else entry


def talks_and_books(work: Work, by: Person, at: datetime) -> list[OwnRecord]:
    """The newest of each that can be taken back, whatever he has recorded after it."""
    since = at - REVOCABLE
    talks = [one for one in work.studies.own(by.account, since) if one.talk is not None]
    return [*talks, *work.ledger.own(by.account, since)]


def _leave_to_come(
    work: Work, by: Person, at: datetime, event: Event | None, on: date | None
) -> OwnRecord | None:
    """A leave is taken back as long as it is not over, however long ago it was asked for."""
    found = leave.to_come(work, by, at.date(), event, on)
    return OwnRecord("leave", found.id, at, leave=found) if found is not None else None


def is_of(entry: OwnRecord, event: Event | None, on: date | None) -> bool:
    if entry.leave is not None:
        return leave.concerns(entry.leave, event, on)
    activity = entry.activity
    if activity is not None:
        return event in (None, activity.event) and on in (None, activity.held_on)
    day = next((one.on for one in (entry.study, entry.talk, *entry.trainings) if one is not None), None)
    if service := next((one for one in entry.books if isinstance(one, Service)), None):
        return event is None and on in (None, service.on, entry.recorded_at.date())
    of_event = event is None or (entry.study is not None and event is Event.FRIDAY_STUDY)
    return of_event and (on is None or (on == day if day else on <= entry.recorded_at.date()))
