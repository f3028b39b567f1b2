"""周二的党课，孙涛请假，张明也请假: where none is planned for that day, who logs meetings tells of the one that has been [decision 154]."""

from datetime import date, timedelta

from bot.conversation.for_others import shown_first
from bot.conversation.router import Message
from bot.domain import permissions
from bot.domain.activity import Event
from bot.language.context.away_from_one_held import asks_ahead, looking_back
from bot.language.intents import Intent, Reading, Slots, Understanding
from bot.language.marking.said import Said, reading
from bot.store.work import Work

LATELY = timedelta(days=7)
_NEED_NO_PLAN = (None, Event.FRIDAY_STUDY, Event.GROUP_MEETING)


def as_reports(message: Message, alone: Understanding, said: Said, work: Work) -> Understanding | None:
    """None where it is leave from what is planned, or still to come. Where that one is logged, the leave is shown first."""
    reports = [one for one in alone.readings if one.intent is Intent.LOG_MEETING]
    leaves = [one for one in alone.readings if _is_anothers_leave(one)]
    branch, today = message.sender.branch, message.today
    if not leaves or len(leaves) + len(reports) != len(alone.readings) or asks_ahead(said):
        return None
    if not permissions.may_keep_books(message.sender, branch, today):
        return None
    away: dict[tuple[date, Event], list[Slots]] = {}
    for one in leaves:
        read, event = date.fromisoformat(one.slots["date"]), Event(one.slots["event"])
        if work.records.on_day(branch, read, event):
            return None
        beside = date.fromisoformat(reports[0].slots.get("date", str(read))) if reports else read
        on = looking_back(said, read) or beside
        if on > today or (on == today and not reports) or (on != read and on < today - LATELY):
            return None
        if any(held.due is not None for held in work.records.on_day(branch, on, event)):
            return Understanding(tuple(map(shown_first, alone.readings)), alone.asked)
        entry = {name: one.slots[name] for name in ("name", "reason") if name in one.slots}
        away.setdefault((on, event), []).append(entry)
    if any(one.slots.get("event") == event for one in reports for _, event in away) or (
        reports and alone.asked
    ):
        return None
    held = (
        reading(Intent.LOG_MEETING, event=event.value, date=on, leave=who)
        for (on, event), who in away.items()
    )
    return Understanding((*reports, *held))


def _is_anothers_leave(one: Reading) -> bool:
    is_whole = {"name", "date"} <= one.slots.keys() and one.slots.get("event") not in _NEED_NO_PLAN
    return one.intent is Intent.LEAVE and is_whole
