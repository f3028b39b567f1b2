"""Taking over a history kept by hand: meetings, talks and trainings found by their keys, so that twice changes nothing [workbooks 4]."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Sequence
from dataclasses import replace
from datetime import date
from typing import TYPE_CHECKING

from bot.domain.activity import COUNTED, Activity, Attendance, Event, Presence, State, Talk, Training
from bot.domain.ledger import Meeting
from bot.domain.people import Person
from bot.store.books import SaveCounts
from bot.store.marks import away_marks
from bot.store.records import STANDING

if TYPE_CHECKING:
    from bot.store.work import Work

Key = tuple[str, Event, date, str | None, int | None]
Marks = frozenset[tuple[str, Presence, date | None]]


def save_meetings(work: "Work", meetings: Iterable[Meeting]) -> SaveCounts:
    """Meetings by 支部, 类型, 日期, 开始, 党小组; their marks are of those who were away, with 补学 after 缺席 or 请假."""
    wanted = {_key(meeting.activity): meeting for meeting in meetings}
    if not wanted:
        return SaveCounts()
    known = _known_meetings(work, [meeting.activity for meeting in wanted.values()])
    return sum((_save_meeting(work, known.get(key), one) for key, one in wanted.items()), SaveCounts())


def _known_meetings(work: "Work", wanted: Collection[Activity]) -> dict[Key, Meeting]:
    """What is recorded of these branches between the first and the last of these days; of one key the oldest."""
    branches, days = {activity.branch for activity in wanted}, [activity.held_on for activity in wanted]
    held = work.records.of_branches(branches, min(days), max(days), STANDING)
    marks = away_marks(work, branches, min(days), max(days))
    return {_key(one): Meeting(one, tuple(marks.get(one.id, ()))) for one in reversed(held)}


def _save_meeting(work: "Work", before: Meeting | None, meeting: Meeting) -> SaveCounts:
    if before is None:
        _mark(work, work.records.add(meeting.activity), meeting.marks, ())
        return SaveCounts(added=1)
    activity = _over(before.activity, meeting.activity)
    same_marks = _as_set(meeting.marks) == _as_set(before.marks)
    if activity == before.activity and same_marks:
        return SaveCounts(unchanged=1)
    if activity != before.activity:
        activity = work.records.change(activity, reason="台账导入")
    if not same_marks:
        _mark(work, activity, meeting.marks, before.marks)
    return SaveCounts(changed=1)


def _over(before: Activity, activity: Activity) -> Activity:
    """The new row over the old record: what a ledger has no column for stays, and so does a lock."""
    return replace(
        activity,
        id=before.id,
        state=before.state if before.state in COUNTED else State.CONFIRMED,
        **{
            name: getattr(before, name)
            for name in (
                "observers", "yes", "no", "abstain", "more_topics", "points", "resolutions", "source", "recorded_by",
                "recorded_at", "revision",
            )
        },
    )  # fmt: skip


def _mark(
    work: "Work", activity: Activity, marks: Sequence[Attendance], known_marks: Sequence[Attendance]
) -> None:
    """Write the marks that differ; whoever was marked away and is not any more has his mark taken back.

    Why somebody was on leave is nothing a ledger tells: it stays.
    """
    wanted, known = _by_account(marks), _by_account(known_marks)
    for account in dict.fromkeys([*wanted, *known]):
        person = work.people.roster().person(account)
        if person is not None and _as_set(wanted[account]) != _as_set(known[account]):
            before = work.records.attendance_of(activity.id, account) if known[account] else None
            _mark_one(work, activity, person, wanted[account], before)


def _mark_one(
    work: "Work", activity: Activity, person: Person, marks: Sequence[Attendance], before: Attendance | None
) -> None:
    if before is not None and not marks:
        work.records.unmark(before)
    for mark in marks:
        reason = before.reason if before is not None and mark.presence is not Presence.ABSENT else None
        work.records.mark(activity, person, mark.presence, reason=reason, made_up_on=mark.made_up_on)


def _by_account(marks: Iterable[Attendance]) -> defaultdict[str, list[Attendance]]:
    by_account = defaultdict[str, list[Attendance]](list)
    for mark in marks:
        by_account[mark.account].append(mark)
    return by_account


def _as_set(marks: Collection[Attendance]) -> Marks:
    """To compare: a make-up speaks for the leave before it, not for an absence."""
    made_up = {mark.account for mark in marks if mark.presence is Presence.MADE_UP}
    return frozenset(
        (mark.account, mark.presence, mark.made_up_on)
        for mark in marks
        if mark.presence is not Presence.ON_LEAVE or mark.account not in made_up
    )


def _key(activity: Activity) -> Key:
    return activity.branch, activity.event, activity.held_on, activity.starts_at, activity.group


# ---------------------------------------------------------------------- talks and trainings


def save_talks(work: "Work", talks: Iterable[Talk]) -> SaveCounts:
    """By everything they are: a talk that is known is the same talk."""
    wanted = list(dict.fromkeys(talks))
    if not wanted:
        return SaveCounts()
    days = [talk.on for talk in wanted]
    known = {
        replace(talk, id=0)
        for branch in {talk.branch for talk in wanted}
        for talk in work.studies.talks(branch, min(days), max(days))
    }
    missing = [talk for talk in wanted if talk not in known]
    for talk in missing:
        work.studies.add_talk(talk)
    return SaveCounts(added=len(missing), unchanged=len(wanted) - len(missing))


def save_trainings(work: "Work", trainings: Iterable[Training]) -> SaveCounts:
    """By person, day and class."""
    wanted = {_key_of_training(training): training for training in trainings}
    if not wanted:
        return SaveCounts()
    days = [training.on for training in wanted.values()]
    known = {_key_of_training(one): one for one in work.studies.trainings(None, min(days), max(days))}
    return sum((_save_training(work, known.get(key), one) for key, one in wanted.items()), SaveCounts())


def _key_of_training(training: Training) -> tuple[str, date, str]:
    return training.account, training.on, training.title


def _save_training(work: "Work", before: Training | None, training: Training) -> SaveCounts:
    if before is None:
        work.studies.add_training(training)
        return SaveCounts(added=1)
    if (before.hours, before.online) == (training.hours, training.online):
        return SaveCounts(unchanged=1)
    work.studies.change_training(before, training)
    return SaveCounts(changed=1)
