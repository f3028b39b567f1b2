"""党课和主题党日合并开的: records are one session by their beginning alone [meetings 7], so they are given the same one."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import date
from itertools import combinations

from bot import wording
from bot.affairs.meetings import existing
from bot.conversation.router import Message
from bot.domain.activity import COUNTED, EVENT_NAMES, Activity, Event
from bot.language.exactly.side_by_side import were_held_as_one
from bot.language.intents import Intent
from bot.store.work import Work

ONE_SITTING = "one_sitting"
"""The slot that names all its kinds: who has leave of one has it of them all."""


def as_one(matters: Sequence[Message], work: Work) -> Sequence[Message]:
    """As they were, unless all are said to be one session, and may be."""
    are_reports = len(matters) > 1 and all(
        one.intent is Intent.LOG_MEETING and {"event", "date"} <= one.slots.keys() for one in matters
    )
    if not are_reports or (first := matters[0]).confirmed:
        return matters
    matters = [
        replace(one, slots={k: v for k, v in one.slots.items() if k != ONE_SITTING}) for one in matters
    ]
    events, allowed = [Event(one.slots["event"]) for one in matters], first.house.standard.meetings.merged
    hours = set(filter(None, (one.slots.get("time") or _announced(one, work) for one in matters)))
    may_be = len(hours) < 2 and allowed.issuperset(map(frozenset, combinations(events, 2)))
    is_one_day = len({(one.slots["date"], one.slots.get("branch")) for one in matters}) == 1
    if not (
        may_be and is_one_day and were_held_as_one(first.reader.marked(first.said, first.sender, first.at))
    ):
        return matters
    shared = {ONE_SITTING: events, **({"time": hours.pop()} if hours else {})}
    return [replace(one, slots={**one.slots, **shared}) for one in matters]


def _announced(message: Message, work: Work) -> str | None:
    slots = message.slots
    branch, on = slots.get("branch", message.sender.branch), date.fromisoformat(slots["date"])
    known = existing(work, branch, Event(slots["event"]), on, slots.get("group"))
    return known.starts_at if known is not None else None


def remarks(message: Message, meeting: Activity, work: Work) -> Iterator[str]:
    """Where its beginning makes it count for more, or for less, than he may think."""
    standard, events = message.house.standard, message.slots.get(ONE_SITTING, ())
    is_credited_twice = sum(one in standard.study.credited for one in events) > 1
    if is_credited_twice and meeting.minutes and not meeting.starts_at and meeting.event == events[-1]:
        yield "没有开始时间，学时会各算各的；是同一场的，请补一句如“下午3点开始”。"
    clashing = [
        EVENT_NAMES[one.event]
        for one in work.records.on_day(meeting.branch, meeting.held_on)
        if one.state in COUNTED and one.starts_at and one.starts_at == meeting.starts_at
        if one.event is not meeting.event and {one.event, meeting.event} not in standard.meetings.merged
    ]
    if clashing:
        yield f"同一时间已登记{wording.listed(clashing)}，按标准不能合并，只有一个计次；是先后开的，请说几点开始。"
