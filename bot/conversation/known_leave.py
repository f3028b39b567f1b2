"""Who is said not to have come, and had asked for leave, was on leave: 除了张明都来了."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date

from bot import wording
from bot.conversation.one_sitting import ONE_SITTING
from bot.conversation.router import Message
from bot.domain.activity import THERE, Event, Leave, due_people
from bot.domain.minutes import Away
from bot.domain.people import Person
from bot.language.intents import Intent, Slots
from bot.language.marking.cues import Cue
from bot.language.marking.deed_cues import DeedCue
from bot.store.work import Work

EXCUSED = "excused"
"""The slot that names them: once that was shown, what is said of them stands."""


def with_known_leave(
    message: Message, work: Work, branch: str, event: Event, on: date, silent: Sequence[str] = ()
) -> tuple[Slots, list[str]]:
    """The slots with everybody in his place, and a remark on those who were moved.

    Args:
        silent: of whom nothing was said; they are on leave if they asked for it and did not sign in.
    """
    slots = message.slots
    if isinstance(slots.get("absent"), int) and "leave" not in slots and message.says(Cue.THOSE_ON_LEAVE):
        slots = {("leave" if name == "absent" else name): value for name, value in slots.items()}
        message = replace(message, slots=slots)
    absent, shown = slots.get("absent", []), slots.get(EXCUSED, [])
    if not message.confirmed and isinstance(slots.get("leave"), int) and isinstance(absent, list):
        return _so_many_by_name(message, work, branch, event, on)
    if message.confirmed or not isinstance(absent, list):
        return slots, []
    asked: dict[str, Leave] = {}
    silent = silent or _just_those_lacking(message, work, branch, event, on)
    silent = silent or _those_on_leave_too(message, work, branch, event, on)
    came = signed_in(message, work, branch, event, on) if silent else ()
    for name in (*absent, *(one for one in silent if one not in came)):
        person = message.roster.member_named(branch, name, on) if name not in shown else None
        leave = _leave_of(message, work, person, event, on) if person is not None else None
        if leave is not None:
            asked[name] = leave
    if not asked:
        return slots, []
    on_leave = [*slots.get("leave", []), *map(_entry, asked, asked.values())]
    rest = [name for name in absent if name not in asked]
    moved = {**slots, "leave": on_leave, "absent": rest, EXCUSED: [*shown, *asked]}
    return {name: value for name, value in moved.items() if value != []}, _remarks(asked)


def beside_a_number(message: Message, work: Work, away: Away, event: Event, on: date) -> Away:
    """张明没来，另有2人请假: the same, where the slot is taken by that number."""
    asked = {
        one: leave
        for one in away.absent
        if away.more_on_leave
        and not message.particulars.names("无故", "旷")
        and (leave := _leave_of(message, work, one, event, on))
    }
    on_leave = (*away.leave, *((one, leave.reason) for one, leave in asked.items()))
    return replace(away, leave=on_leave, absent=tuple(one for one in away.absent if one not in asked))


def _just_those_lacking(message: Message, work: Work, branch: str, event: Event, on: date) -> list[str]:
    """应到11实到10, and nobody named: who has been granted leave, where that is just so many."""
    slots = message.slots
    if (
        message.intent is not Intent.LOG_MEETING
        or not isinstance(slots.get("present"), int)
        or slots.keys() & {"leave", "absent"}
    ):
        return []
    due, came = (
        due_people(message.roster, event, branch, on, slots.get("group")),
        signed_in(message, work, branch, event, on),
    )
    such = [
        one.name
        for one in due
        if (leave := _leave_of(message, work, one, event, on)) and leave.state == "approved"
        if one.name not in came and not message.particulars.names(one.name)
    ]
    return such if slots.get("due", len(due)) == len(due) == slots["present"] + len(such) else []


def _those_on_leave_too(message: Message, work: Work, branch: str, event: Event, on: date) -> list[str]:
    """除了刘洋，还有请假的两位，其余都到了"""
    if message.intent is not Intent.LOG_MEETING or not message.says(DeedCue.AND_THOSE_ON_LEAVE):
        return []
    due = due_people(message.roster, event, branch, on, message.slots.get("group"))
    return [one.name for one in due if not message.particulars.names(one.name)]


def _so_many_by_name(
    message: Message, work: Work, branch: str, event: Event, on: date
) -> tuple[Slots, list[str]]:
    """除了请假那两个: those two, where just so many of those who are due have asked for it."""
    slots, came = message.slots, signed_in(message, work, branch, event, on)
    due = (
        due_people(message.roster, event, branch, on, slots.get("group"))
        if message.says(Cue.BUT_FOR_LEAVE) or message.says(Cue.THOSE_ON_LEAVE)
        else ()
    )
    asked = {
        one.name: leave
        for one in due
        if one.name not in (*came, *slots.get("absent", ()))
        and (leave := _leave_of(message, work, one, event, on))
    }
    if not asked or len(asked) != slots["leave"]:
        return slots, []
    return {**slots, "leave": [*map(_entry, asked, asked.values())], EXCUSED: list(asked)}, _remarks(asked)


def signed_in(message: Message, work: Work, branch: str, event: Event, on: date) -> set[str]:
    """One may come in the midst of a long leave."""
    sessions = (
        one
        for one in work.records.on_day(branch, on)
        if one.event in (event, *message.slots.get(ONE_SITTING, ()))
    )
    there = {
        mark.account for one in sessions for mark in work.records.attendance(one.id) if mark.presence in THERE
    }
    return {one.name for one in message.roster.members(branch, on) if one.account in there}


def _leave_of(message: Message, work: Work, person: Person, event: Event, on: date) -> Leave | None:
    """Granted, or not decided yet: it was asked for either way."""
    known = work.studies.leaves(person.account, on, on)
    events = (None, event, *message.slots.get(ONE_SITTING, ()))
    return next((one for one in known if one.state in _COUNTS and one.event in events), None)


_COUNTS = {"approved": "已批准", "pending": "还没批"}


def _entry(name: str, asked: Leave) -> Slots:
    return {"name": name, "reason": asked.reason.value} if asked.reason else {"name": name}


def _remarks(asked: Mapping[str, Leave]) -> list[str]:
    by_state = {
        told: [name for name, one in asked.items() if one.state == state] for state, told in _COUNTS.items()
    }
    return [
        f"{wording.listed(names)}请过假（{told}），按请假记。" for told, names in by_state.items() if names
    ]
