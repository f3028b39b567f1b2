"""请假: asked for by the member, decided by the group leader, the secretary or the deputy [members 6]."""

from calendar import FRIDAY
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime, timedelta

from bot import wording
from bot.affairs import leave_requests
from bot.affairs.house import House
from bot.affairs.leave_requests import Request
from bot.affairs.meetings import excuse, mark_the_excused, of_his_group, session_of
from bot.affairs.plans import what_became_of
from bot.affairs.study import is_study_day, make_up_by
from bot.chat import Button, Card, Reply
from bot.domain import permissions
from bot.domain.activity import THERE, Activity, Attendance, Event, Leave, Presence, State
from bot.domain.calendar import days
from bot.domain.people import Office, Person
from bot.domain.refusal import LeaveKnown, NoLeaveToPassOn, NotFound, NothingThatDay
from bot.store.work import Work

LATELY, AHEAD = timedelta(days=31), timedelta(days=180)
"""How far back and ahead a request is looked for that waits for an answer."""

LONGEST = timedelta(days=62)
"""So far a long leave is written beside the sessions that fall into it."""


def ask(work: Work, house: House, by: Person, leave: Leave, at: datetime) -> Request:
    """Ask for leave, for oneself or somebody of the own branch; who decides on it is told, and whose leave it is.

    Raises:
        NotFound: it is for somebody of another branch.
        LeaveKnown: the same was asked for before, or days that include it.
        NothingThatDay: no event was named, and the day has none.
    """
    roster = work.people.roster()
    person = roster.person(leave.account)
    if person is None or person.branch != by.branch:
        raise NotFound(member_of_branch(person.name if person is not None else leave.account))
    leave = _where_it_is_held(work, person, leave)
    for known in work.studies.leaves(person.account, leave.start, leave.end):
        if known.state != "refused" and _covers(known, leave):
            if known.asked_by != by.account and not _may_know(work, by, OnLeave(person, known), at.date()):
                raise NoLeaveToPassOn(wording.comrade(person))
            raise LeaveKnown(f"{wording.comrade(person)}的{wording.leave(known)}", known.state == "approved")
    of_study = leave.event in (None, Event.FRIDAY_STUDY)
    if of_study and leave.start == leave.end and not _sessions(work, house, leave, person):
        named = leave.event is Event.FRIDAY_STUDY
        raise NothingThatDay(leave.start, _next_study(work, house, person, at.date()) if named else None)
    asked = work.studies.ask_leave(replace(leave, state="pending", asked_by=by.account))
    approver = permissions.leave_approver(roster, person, at.date())
    granted = permissions.may_approve_leave(
        roster, by, person, at.date()
    )  # who may decide, and asks, has decided
    if approver is None or approver.account == by.account or granted:
        _grant(work, house, asked, person)
        approver = None
    request = Request(asked, person, approver)
    if person != by:
        told = _asked_for_you(request, by)
        work.promises.add(f"leave:{asked.id}:for", work.people.reach(person), told, urgent=True)
    if approver is not None:
        leave_requests.tell(work, request, approver, at)
    return request


def _covers(known: Leave, wanted: Leave) -> bool:
    """Who is away for a week need not ask again for a meeting in it."""
    if (known.start, known.end, known.event) == (wanted.start, wanted.end, wanted.event):
        return True
    is_longer = known.start < known.end and known.start <= wanted.start and wanted.end <= known.end
    return is_longer and known.event is None and wanted.event is not None


def _where_it_is_held(work: Work, person: Person, leave: Leave) -> Leave:
    """这周学习请假 is of the day to which this week's study was moved."""
    if leave.event is not Event.FRIDAY_STUDY or leave.start != leave.end or leave.start.weekday() != FRIDAY:
        return leave
    monday = leave.start - timedelta(days=FRIDAY)
    held = work.records.find(person.branch, monday, monday + timedelta(days=6), event=leave.event)
    own = [one for one in held if _is_expected(one, person)]
    moved = len(own) == 1 and own[0].state is State.PLANNED and own[0].held_on >= work.today
    return replace(leave, start=own[0].held_on, end=own[0].held_on) if moved else leave


def _next_study(work: Work, house: House, person: Person, today: date) -> date | None:
    """What 周二的学习 may have been meant for."""
    ahead = (today + timedelta(days=number) for number in range(AHEAD.days))
    return next((on for on in ahead if is_study_day(work, house.calendar, person.branch, on)), None)


@dataclass(frozen=True, slots=True)
class OnLeave:
    """Somebody who is away, or asks to be, on a day or some days of a time."""

    person: Person
    leave: Leave


def on_leave(
    work: Work, by: Person, branch: str, first: date, last: date, today: date, event: Event | None = None
) -> tuple[list[OnLeave], int]:
    """Whose leave falls into a time: those whom the reader may know by name, and how many others there are.

    Raises:
        NotAllowed: not even the number is for this reader.
    """
    permissions.require_reading_total(by, branch, today)
    found = [
        OnLeave(person, one)
        for one in _of_branch(work, branch, first, last)
        if one.state in ("pending", "approved")
        and (event is None or one.event in (None, event))
        and (person := work.people.roster().person(one.account)) is not None
    ]
    named = [one for one in found if _may_know(work, by, one, today)]
    return named, len({one.person.account for one in found} - {one.person.account for one in named})


def _may_know(work: Work, by: Person, one: OnLeave, today: date) -> bool:
    """A leave that was granted is part of somebody's record; a request is between him, his group's leader and those who decide."""
    leads_him = Office.GROUP_LEADER in by.offices_on(today)
    if one.leave.state == "approved" or by.account == one.person.account or leads_him:
        return permissions.may_read_records(by, one.person, today)
    return permissions.may_approve_leave(work.people.roster(), by, one.person, today)


def of_person(work: Work, person: Person, first: date, last: date) -> list[Leave]:
    """Somebody's leaves that touch a time, oldest first; what he took back is none."""
    asked = [one for one in work.studies.leaves(person.account, first, last) if one.state != "revoked"]
    return _with_marked(asked, work.records.attended(person.account, first, last))


def _of_branch(work: Work, branch: str, first: date, last: date) -> list[Leave]:
    held = work.records.find(branch, first, last)
    marks = [(session, mark) for session in held for mark in work.records.attendance(session.id)]
    return _with_marked(work.studies.leaves_of_branch(branch, first, last), marks)


def _with_marked(asked: Sequence[Leave], marks: Iterable[tuple[Activity, Attendance]]) -> list[Leave]:
    """Also whom a logged meeting marks as on leave without a request."""
    marked = [
        Leave(mark.account, session.held_on, session.held_on, session.event, state="approved")
        for session, mark in marks
        if mark.presence is Presence.ON_LEAVE
        and not any(one.account == mark.account and one.start <= session.held_on <= one.end for one in asked)
    ]
    return sorted([*asked, *marked], key=lambda one: one.start)


def approve(work: Work, house: House, by: Person, leave: Leave, at: datetime) -> Request:
    """Grant a leave that waits; the member is told.

    Raises:
        NotFound: it does not wait for this person's word.
    """
    request = _request(work, by, leave, at.date())
    _grant(work, house, leave, request.person)
    leave_requests.no_longer(work, request.person, at)
    answer = Reply(granted(work, house, request.person, leave))
    answer_request(work, request, "granted", answer)
    return request


def refuse(work: Work, by: Person, leave: Leave, at: datetime, why: str = "") -> Request:
    """Turn down a leave that waits; the member is told whom to talk to, and `why`, which is not kept with the leave.

    Raises:
        NotFound: it does not wait for this person's word.
    """
    request = _request(work, by, leave, at.date())
    work.studies.decide_leave(leave.id, "refused")
    leave_requests.no_longer(work, request.person, at)
    answer = Reply(_refused(request.person, leave, by) + (why and f"理由：{why}。"))
    answer_request(work, request, "refused", answer)
    return request


def answer_request(work: Work, request: Request, verdict: str, answer: Reply) -> None:
    """Also where the same was said before, and taken back."""
    key = f"leave:{request.leave.id}:{verdict}"
    again = f":{work.origin.message_id}" if work.promises.has(key) else ""
    work.promises.add(key + again, work.people.reach(request.person), answer)


def withdraw(work: Work, by: Person, leave: Leave, *, shortened: bool = False) -> None:
    """Take back a request: whoever made it, or whose leave it is. The other of the two is told.

    Raises:
        NotFound: it is somebody else's.
    """
    if by.account not in (leave.account, leave.asked_by):
        raise NotFound(_to_be_withdrawn())
    work.studies.decide_leave(leave.id, "revoked")
    taken = None if shortened else already_taken(leave, work.today)
    if taken is not None:
        work.studies.decide_leave(
            work.studies.ask_leave(replace(taken, id=0, state="pending")).id, "approved"
        )
    unmark(work, leave if taken is None else replace(leave, start=work.today))
    roster = work.people.roster()
    person, asker = roster.person(leave.account), roster.person(leave.asked_by)
    other = asker if by == person else person
    if person is not None:
        leave_requests.no_longer(work, person, work.at)
        if leave.state == "pending":
            leave_requests.call_off(work, leave, person, by, shortened=shortened)
    if person is not None and other is not None and other != by:
        told = Reply(_taken_back(person, leave, by))
        work.promises.add(f"leave:{leave.id}:withdrawn", work.people.reach(other), told)


def already_taken(leave: Leave, today: date) -> Leave | None:
    """Who comes back early has been on leave until yesterday all the same."""
    is_under_way = leave.state == "approved" and leave.start < today <= leave.end
    return replace(leave, end=today - timedelta(days=1)) if is_under_way else None


def unmark(work: Work, leave: Leave) -> None:
    """It no longer stands beside the sessions that are still to be logged."""
    for session, mark in work.records.attended(leave.account, leave.start, leave.end):
        of_it = leave.event in (None, session.event) and mark.presence is Presence.ON_LEAVE
        if session.state is State.PLANNED and of_it:
            work.records.unmark(mark)
            mark_the_excused(work, session)  # another leave may hold that day, too


def what_is_left(leave: Leave, first: date, last: date) -> list[Leave]:
    """Before and behind the days that are no longer needed."""
    day = timedelta(days=1)
    parts = (replace(leave, end=first - day), replace(leave, start=last + day))
    return [one for one in parts if one.start <= one.end]


def shorten(
    work: Work, house: House, by: Person, leave: Leave, days: tuple[date, date], at: datetime
) -> None:
    """One's own, without some of its days. What was granted stays granted."""
    withdraw(work, by, leave, shortened=True)
    approver = permissions.leave_approver(work.people.roster(), by, at.date())
    for part in what_is_left(leave, *days):
        left = work.studies.ask_leave(replace(part, id=0, state="pending"))
        if leave.state == "approved" or approver is None:
            _grant(work, house, left, by)
        else:
            leave_requests.tell(work, Request(left, by, approver), approver, at)


def standing(work: Work, person: Person, first: date, last: date) -> list[Leave]:
    """What somebody asked for himself or had asked for him, and can still take back, oldest first."""
    return [one for one in of_person(work, person, first, last) if one.id and one.state != "refused"]


def came_after_all(work: Work, by: Person, session: Activity) -> bool:
    """Who is there needs no leave any more: that of this day is taken back. Whether there was one."""
    if not work.studies.has_asked_for(by, session.held_on):
        return False
    others = any(one.id != session.id for one in work.records.on_day(session.branch, session.held_on))
    needless = [
        one
        for one in standing(work, by, session.held_on, session.held_on)
        if one.start == one.end and (one.event is session.event or (one.event is None and not others))
    ]
    for one in needless:
        withdraw(work, by, one)
    return bool(needless)


def after_all_not(work: Work, house: House, by: Person, day: date, checked_in: datetime) -> list[Leave]:
    """A check-in is taken back: the leave that went with it stands again as it stood."""
    gone = work.studies.given_up(by.account, day, checked_in)
    approver = permissions.leave_approver(work.people.roster(), by, work.today)
    for one in gone:
        if one.state == "approved" or approver is None:
            _grant(work, house, one, by)
        else:
            work.studies.decide_leave(one.id, "pending")
            leave_requests.tell_again(work, Request(one, by, approver), approver, work.at)
    return gone


def to_come(work: Work, person: Person, today: date, event: Event | None, on: date | None) -> Leave | None:
    """The newest leave of a person that is not over yet, whoever asked for it and whenever: it can be taken back."""
    known = work.studies.leaves(person.account, today, today + AHEAD)
    fitting = [leave for leave in known if leave.state != "refused" and concerns(leave, event, on)]
    return fitting[-1] if fitting else None


def concerns(leave: Leave, event: Event | None, on: date | None) -> bool:
    """Whether a leave is of the event and day that were named, if any were."""
    return (event is None or leave.event in (None, event)) and (on is None or leave.start <= on <= leave.end)


def _request(work: Work, by: Person, leave: Leave, today: date) -> Request:
    for request in leave_requests.waiting(work, by, today):
        if request.leave.id == leave.id:
            return request
    raise NotFound(leave_requests.to_be_decided())


def _grant(work: Work, house: House, leave: Leave, person: Person) -> None:
    """Approve, and write the leave beside every session that is known to fall into it, unless he was there."""
    work.studies.decide_leave(leave.id, "approved")
    for session in _sessions(work, house, leave, person):
        known = session if session.id else session_of(work, person.branch, session.event, session.held_on)
        known = of_his_group(work, known, person)
        if not _was_at(work, known, person, leave):
            excuse(work, known, person, leave.reason)


def counted_as_there(work: Work, house: House, leave: Leave, person: Person) -> list[Activity]:
    """The logged meetings in its time that have him as present. Who need not come is not among the 全到."""
    logged = (one for one in _sessions(work, house, leave, person) if one.present is not None)
    return [one for one in logged if not person.is_exempt(one.held_on) and _was_at(work, one, person, leave)]


def _was_at(work: Work, session: Activity, person: Person, leave: Leave) -> bool:
    """A record that counts him as there stays as it was logged; his own check-in gives way to a leave of that very meeting."""
    marks = work.records.attendance(session.id)
    his = next((one.presence for one in marks if one.account == person.account), None)
    if session.due is None or session.present is None:
        return his in THERE and leave.event is not session.event
    are_all_named = session.due - session.present <= sum(one.presence not in THERE for one in marks)
    return his in THERE or (his is None and are_all_named)


def _sessions(work: Work, house: House, leave: Leave, person: Person) -> list[Activity]:
    """What a leave concerns: the meeting it was asked for, else every session to which the person is expected."""
    found = []
    for on in days(leave.start, min(leave.end, leave.start + LONGEST)):
        known = [one for one in work.records.on_day(person.branch, on) if leave.event in (None, one.event)]
        found += [one for one in known if _is_expected(one, person)]
        for_study = leave.event in (None, Event.FRIDAY_STUDY)
        written_down = any(one.event is Event.FRIDAY_STUDY and _is_expected(one, person) for one in known)
        if for_study and not written_down and is_study_day(work, house.calendar, person.branch, on):
            found.append(Activity(person.branch, Event.FRIDAY_STUDY, on))
    return found


def _is_expected(session: Activity, person: Person) -> bool:
    of_committee = session.event is not Event.COMMITTEE_MEETING or person.on_committee(session.held_on)
    return of_committee and session.group in (None, person.group)


# ---------------------------------------------------------------------- the sentences


def granted(work: Work, house: House, person: Person, leave: Leave) -> str:
    """He is not sent to make up for what the record has him at, or when it is too late for that."""
    if is_void := what_became_of(work, person, leave):
        return f"{wording.comrade(person)}，{wording.leave_and_why(leave)}已批准。{is_void}"
    missed = [on for on in days(leave.start, leave.end) if house.calendar.is_study_friday(on)]
    owes = leave.event is Event.FRIDAY_STUDY or (leave.event is None and missed)
    is_down = leave.start == leave.end and counted_as_there(work, house, leave, person)
    owes = owes and not person.is_exempt(leave.start)
    owes = owes and not is_down and make_up_by(house, leave.end) >= work.today
    make_up = f"，请于{wording.day(make_up_by(house, next(iter(missed), leave.end)))}前补学" if owes else ""
    if owes and len(missed) > 1:
        make_up = f"，落下的学习请各在{house.standard.study.makeup_within_days}天内补上"
    return f"{wording.comrade(person)}，{wording.leave_and_why(leave)}已批准{make_up}。"


def member_of_branch(name: str) -> str:
    return f"本支部的{name}同志"


def _to_be_withdrawn() -> str:
    return "可以撤回的请假"


def _refused(person: Person, leave: Leave, by: Person) -> str:
    return (
        f"{wording.comrade(person)}，{wording.leave(leave)}未获批准，如有困难请与{wording.comrade(by)}联系。"
    )


def _asked_for_you(request: Request, by: Person) -> Reply:
    """Who did not want it undoes it in one word."""
    leave, no = request.leave, f"撤回{wording.days(request.leave.start, request.leave.end)}请假"
    state = f"，待{wording.comrade(request.approver)}批准" if request.approver is not None else "，已批准"
    said = f"{wording.comrade(by)}为您提出了{wording.leave(leave)}{state}。"
    return Reply(
        text=f"【代您请假】{said}不需要的话，回复“撤掉”。",
        card=Card(
            task_id=f"leave-{leave.id}-for",
            title="代您请假",
            subtitle=said,
            buttons=(Button("撤掉", f"say:{no}", says=no, style=2),),
        ),
    )


def _taken_back(person: Person, leave: Leave, by: Person) -> str:
    whose = "您代提的" if by == person else "为您提出的"
    return f"{wording.comrade(by)}撤回了{whose}{wording.leave(leave)}。"
