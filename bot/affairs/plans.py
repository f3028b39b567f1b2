"""Meetings to come: planned, moved, called off; and what the calendar holds."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import date, datetime, timedelta

from bot import wording
from bot.affairs import own_reminders
from bot.affairs.house import House
from bot.affairs.meetings import (
    excused_from,
    existing,
    expected,
    is_called_off,
    mark_the_excused,
    regroup,
    session_of,
)
from bot.domain import permissions
from bot.domain.activity import THERE, Activity, Attendance, Event, Leave, Presence, State
from bot.domain.calendar import days
from bot.domain.people import Person
from bot.domain.refusal import NotFound
from bot.store.work import Work

COMING = timedelta(days=92)
"""How far ahead a meeting is looked for."""


def plan(work: Work, by: Person, meeting: Activity, at: datetime) -> Activity:
    """Announce a meeting, or say anew when and where it is.

    Raises:
        NotAllowed
    """
    permissions.require_logging(by, meeting, at.date())
    wanted = replace(meeting, state=State.PLANNED)
    earlier = existing(work, meeting.branch, meeting.event, meeting.held_on, meeting.group)
    if earlier is not None and earlier.state is State.PLANNED:
        changed = work.records.change(replace(wanted, id=earlier.id), reason="预告")
        if changed.group and _is_bare(earlier):
            regroup(work, changed, earlier)
        return changed
    added = work.records.add(wanted)
    mark_the_excused(work, added)
    own_reminders.follow(work, added, added)
    return added


def _is_bare(plan: Activity) -> bool:
    """Nobody has announced it: it is there for what people have said of it."""
    return not (plan.starts_at or plan.place or plan.topic or plan.lecturers)


def as_usual(work: Work, meeting: Activity) -> tuple[str | None, str]:
    """老时间, 老地方: at what hour and where the last ones of its kind were held, as far as that is known."""
    on = meeting.held_on
    found = work.records.find(meeting.branch, on - 2 * COMING, on, event=meeting.event)
    before = [one for one in reversed(found) if one.group == meeting.group]
    hour = next((one.starts_at for one in before if one.starts_at), None)
    return hour, next((one.place for one in before if one.place), "")


def planned(work: Work, by: Person, meeting: Activity, at: datetime) -> Activity:
    """The plan of that kind, day and group; a Friday's study exists without being written down.

    Raises:
        NotAllowed
        NotFound: nothing of the kind is planned for the day.
    """
    permissions.require_logging(by, meeting, at.date())
    branch, event, on, group = meeting.branch, meeting.event, meeting.held_on, meeting.group
    known = existing(work, branch, event, on, group)
    if known is not None and known.state is State.PLANNED:
        return known
    if event is Event.FRIDAY_STUDY and known is None:
        return Activity(branch=branch, event=event, held_on=on, state=State.PLANNED)
    raise NotFound(f"待召开的{wording.session(event, on, group)}")


def move(
    work: Work, by: Person, meeting: Activity, to: Activity, at: datetime, *, back: bool = False
) -> Activity:
    """Hold a planned meeting on the day, at the time and place of `to`; the meeting as it is planned now.

    Raises:
        NotAllowed, NotFound
    """
    before = planned(work, by, meeting, at)
    moved = as_it_will_be(work, before, to, back=back)
    if before.event is Event.FRIDAY_STUDY and moved.held_on != before.held_on:
        work.records.add(_called_off(before))
    moved = work.records.change(moved, reason="改期") if moved.id else work.records.add(moved)
    if moved.held_on != before.held_on:
        _in_place_of_its_twin(work, moved)
        as_of_its_day(work, moved)
    own_reminders.follow(work, before, moved)
    return moved


def _in_place_of_its_twin(work: Work, moved: Activity) -> None:
    """What was written down of its new day for somebody's leave is the same meeting."""
    for one in work.records.on_day(moved.branch, moved.held_on, moved.event):
        is_alike = one.state is State.PLANNED and one.group == moved.group and _is_bare(one)
        if (
            one.id != moved.id
            and is_alike
            and all(mark.presence is Presence.ON_LEAVE for mark in work.records.attendance(one.id))
        ):
            work.records.void(one)


def as_it_will_be(work: Work, plan: Activity, to: Activity, *, back: bool) -> Activity:
    """Where its last change is taken `back`, a room or a topic that came with it goes."""
    return relocated((work.own.plan_before(plan) if back else None) or plan, to)


def no_longer_on_leave(work: Work, moved: Activity) -> list[Attendance]:
    """Leave is of a day: who had it of the one that the meeting is moved from has none of the new one."""
    excused = excused_from(work, moved)
    marks = work.records.attendance(moved.id) if moved.id else []
    return [one for one in marks if one.presence is Presence.ON_LEAVE and one.account not in excused]


def as_of_its_day(work: Work, plan: Activity) -> None:
    """Beside a plan stands what is known of the day that it is on now, and of no other."""
    for mark in no_longer_on_leave(work, plan):
        work.records.unmark(mark)
    for mark in signed_in_too_early(work, plan, work.today):
        work.records.unmark(mark)
    mark_the_excused(work, plan)


def signed_in_too_early(work: Work, moved: Activity, today: date) -> list[Attendance]:
    """Who had come to a meeting that is put off has not been to it."""
    marks = work.records.attendance(moved.id) if moved.id and moved.held_on >= today else []
    sooner = (one for one in marks if moved.held_on > today or (one.at and one.at.date() < today))
    return [one for one in sooner if one.presence in (*THERE, Presence.MADE_UP)]


def relocated(meeting: Activity, to: Activity) -> Activity:
    """The meeting on another day; its time, place, topic and lecturer stay unless others are said."""
    starts_at, place = to.starts_at or meeting.starts_at, to.place or meeting.place
    topic, lecturers = to.topic or meeting.topic, to.lecturers or meeting.lecturers
    party_work = to.party_work if to.topic else meeting.party_work
    return replace(
        meeting, held_on=to.held_on, starts_at=starts_at, place=place, topic=topic, lecturers=lecturers,
        party_work=party_work,
    )  # fmt: skip


def cancel(work: Work, by: Person, meeting: Activity, at: datetime) -> Activity:
    """Call off a planned meeting; returns the plan.

    Raises:
        NotAllowed, NotFound
    """
    known = planned(work, by, meeting, at)
    if known.id:
        work.records.change(replace(known, state=State.REVOKED), reason="取消")
    if known.event is Event.FRIDAY_STUDY:
        work.records.add(_called_off(known))
    own_reminders.follow(work, known, None)
    return known


def move_back(work: Work, moved: Activity) -> None:
    """A study whose move is taken back is held on its own day again; any plan has the leave of that day again."""
    back = work.records.get(moved.id) if moved.state is State.PLANNED else None
    if back is not None and back.state is State.PLANNED and back.held_on != moved.held_on:
        as_of_its_day(work, back)
    if back is not None and back.state is State.PLANNED:
        own_reminders.follow(work, moved, back)
    if moved.event is not Event.FRIDAY_STUDY or moved.state is not State.PLANNED:
        return
    around = moved.held_on - COMING, moved.held_on + COMING
    for one in work.records.find(moved.branch, *around, event=moved.event, states=[State.REVOKED]):
        if one.id != moved.id and (one.recorded_at, one.recorded_by) == (
            moved.recorded_at,
            moved.recorded_by,
        ):
            own_reminders.follow(work, moved, session_of(work, one.branch, one.event, one.held_on))


def _called_off(study: Activity) -> Activity:
    """A Friday's study is held without being written down; that it is not held has to be."""
    return Activity(study.branch, study.event, study.held_on, study.group, state=State.REVOKED)


def planned_days(work: Work, branch: str, event: Event, today: date, group: int | None = None) -> list[date]:
    """The days on which such a meeting is planned, from today on."""
    coming = work.records.find(branch, today, today + COMING, event=event, states=[State.PLANNED])
    return sorted({a.held_on for a in coming if group is None or a.group in (None, group)})


def agenda(work: Work, house: House, branch: str, first: date, last: date) -> list[Activity]:
    """What a branch has in a time, with the usual study of each Friday, unless that week's was moved or called off."""
    held = work.records.find(branch, first, last)
    sooner = work.records.find(
        branch, first - timedelta(days=first.weekday()), first, event=Event.FRIDAY_STUDY
    )
    studies = [one for one in (*sooner, *held) if one.event is Event.FRIDAY_STUDY]
    usual = [
        Activity(branch, Event.FRIDAY_STUDY, on, group)
        for on in days(first, min(last, first + COMING))
        if house.calendar.is_study_friday(on)
        for group in _still_to_study(work, branch, on, studies)
        if not is_called_off(work, branch, on)
    ]
    return sorted([*held, *usual], key=lambda one: (one.held_on, one.event, one.group or 0, one.id))


def _still_to_study(
    work: Work, branch: str, friday: date, studies: Sequence[Activity]
) -> Sequence[int | None]:
    """None for the whole branch; the other groups, where some have studied sooner."""
    week = [one for one in studies if one.held_on.isocalendar()[:2] == friday.isocalendar()[:2]]
    if not week:
        return [None]
    if any(one.group is None or one.state is State.PLANNED or one.held_on == friday for one in week):
        return []
    groups = {one.group for one in work.people.roster().due(branch, friday) if one.group}
    return sorted(groups.difference(one.group for one in week))


def with_leave_from(work: Work, plan: Activity, on: date) -> list[tuple[Person, Leave]]:
    """Those of its people who have asked for leave from it alone, as it was on that day."""
    asked = work.studies.leaves_of_branch(plan.branch, on, on)
    of_it = {
        one.account: one
        for one in asked
        if one.event is plan.event and one.start == one.end and one.state != "refused"
    }
    return [
        (one, of_it[one.account]) for one in (expected(work, plan) if of_it else ()) if one.account in of_it
    ]


def what_became_of(work: Work, person: Person, leave: Leave) -> str:
    """Of the one meeting that a leave was asked for, where that is not held on its day; else empty."""
    on, event, branch = leave.start, leave.event, person.branch
    if (
        event is None
        or on != leave.end
        or any(one.group in (None, person.group) for one in work.records.on_day(branch, on, event))
    ):
        return ""
    for plan in work.records.find(branch, on - COMING, on + COMING, event=event, states=[State.PLANNED]):
        before = work.own.plan_before(plan) if plan.group in (None, person.group) else None
        if before is not None and before.held_on == on:
            return f"这次已改到{wording.day_of_week(plan.held_on)}，假不顺延；那天也来不了，请重新请假。"
    gone = work.records.find(branch, on, on, event=event, states=[State.REVOKED])
    is_off = (
        is_called_off(work, branch, on)
        if event is Event.FRIDAY_STUDY
        else any(one.due is None and one.starts_at and one.group in (None, person.group) for one in gone)
    )
    return "这次已取消或改期，这条假用不上了。" * is_off
