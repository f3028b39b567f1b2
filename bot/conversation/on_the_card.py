"""实到6个是哪6个: the people behind the numbers of a meeting that waits for its yes."""

from datetime import date

from bot import wording
from bot.conversation.router import Message
from bot.domain import permissions
from bot.domain.activity import Event, due_people
from bot.language.cards.roll import AWAY, how_many_away, part_of
from bot.language.intents import Intent, Reading

_LABELS = {"leave": "请假", "absent": "缺席"}


def who_is_on_it(message: Message, card: Reading) -> str:
    """Who is due, and who was there as far as the card tells; empty where it is no meeting of his branch, or he may not know."""
    slots, branch = card.slots, message.sender.branch
    is_ours = card.intent is Intent.LOG_MEETING and slots.get("branch", branch) == branch
    if not is_ours or not {"event", "date"} <= set(slots) or message.address.chat:
        return ""
    event, on = Event(slots["event"]), date.fromisoformat(slots["date"])
    group = slots.get("group") or (message.sender.group if event is Event.GROUP_MEETING else None)
    due = due_people(message.roster, event, branch, on, group)
    head = f"按名册，{wording.event_name(event, group)}应到{len(due)}人"
    away = {part: [one.name for one in due if part_of(slots, one.name) == part] for part in AWAY}
    there = [one.name for one in due if part_of(slots, one.name) not in AWAY]
    adds_up = slots.get("due", len(due)) == len(due) == len(there) + how_many_away(slots)
    if adds_up and len(there) < len(due) and slots.get("present", "all") in ("all", len(there)):
        lists = {"实到": there, **{_LABELS[part]: names for part, names in away.items() if names}}
        lines = [
            f"{head}。",
            *(f"{label}{len(names)}人：{wording.listed(names)}。" for label, names in lists.items()),
        ]
    else:
        lines = [f"{head}：{wording.listed(one.name for one in due)}。"]
    return "\n".join([*lines, *_not_counted(message, event, on, group)])


def _not_counted(message: Message, event: Event, on: date, group: int | None) -> list[str]:
    branch, due = message.sender.branch, message.roster.due(message.sender.branch, on)
    spared = [
        one for one in message.roster.members(branch, on) if one not in due and group in (None, one.group)
    ]
    names = [
        f"{one.name}（{'流动在外' if one.is_mobile(on) else '经批准免于参加'}）"
        for one in spared
        if permissions.may_read_records(message.sender, one, message.today)
    ]
    if event is Event.COMMITTEE_MEETING:
        return []
    if names:
        return [f"不算应到：{wording.listed(names)}。"]
    return ["流动在外和经批准免于参加的同志不算应到。"] if spared else []
