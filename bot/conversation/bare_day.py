"""22号支委会谁参加, asked on the 17th: the one that is planned, where last month's 22nd had none [decision 159]."""

from dataclasses import replace
from datetime import date

from bot.affairs.plans import agenda
from bot.conversation.router import Message
from bot.domain.activity import Event, State
from bot.language.intents import Intent, Reading, Understanding
from bot.language.marking.days import Tense
from bot.language.marking.said import Said, reading
from bot.store.work import Work


def of_the_one_to_come(
    message: Message, alone: Understanding, said: Said, work: Work
) -> Understanding | None:
    """None where the words can only be of one day."""
    if [one.intent for one in alone.readings] != [Intent.QUERY_MISSING] or (
        code := said.event_code()
    ) is None:
        return None
    slots, branch = alone.readings[0].slots, message.sender.branch
    past, ahead = said.glance(Tense.PAST), said.glance(Tense.FUTURE)
    if (
        past is None
        or ahead is None
        or past.day != ahead.day
        or past == ahead
        or slots.get("branch", branch) != branch
    ):
        return None
    if ahead - message.today > message.today - past:
        return None
    if not _has_one(message, ahead, Event(code), work) or _has_one(message, past, Event(code), work):
        return None
    then = {"date": str(ahead), "period": {"from": str(ahead), "to": str(ahead)}}
    now = {name: then.get(name, one) for name, one in slots.items()}
    return replace(alone, readings=(Reading(Intent.QUERY_MISSING, now),)) if now != slots else None


def of_the_one_not_held(
    message: Message, alone: Understanding, said: Said, work: Work
) -> Understanding | None:
    """22号的支委会取消, said on the 24th: the plan that is still open, where next month's 22nd has none."""
    if [one.intent for one in alone.readings] not in ([Intent.CANCEL_MEETING], [Intent.MOVE_MEETING]):
        return None
    (told,), branch, past = alone.readings, message.sender.branch, said.glance(Tense.PAST)
    if past is None or not {"date", "event"} <= told.slots.keys() or "branch" in told.slots:
        return None
    ahead, event = date.fromisoformat(told.slots["date"]), Event(told.slots["event"])
    if past.day != ahead.day or past >= ahead or _has_one(message, ahead, event, work):
        return None
    if not any(one.state is State.PLANNED for one in work.records.on_day(branch, past, event)):
        return None
    return replace(alone, readings=(Reading(told.intent, {**told.slots, "date": str(past)}),))


def _has_one(message: Message, on: date, event: Event, work: Work) -> bool:
    return any(one.event is event for one in agenda(work, message.house, message.sender.branch, on, on))


def its_plan_instead(message: Message, alone: Understanding, said: Said, work: Work) -> Understanding | None:
    """把25号学习的地点改为五楼 puts no record right, where there is none and such a session is to come."""
    if (
        [one.intent for one in alone.readings] != [Intent.AMEND]
        or not message.sender.offices
        or not said.event_code()
    ):
        return None
    branch, slots, event = message.sender.branch, alone.readings[0].slots, Event(str(said.event_code()))
    past, coming = said.glance(Tense.PAST), said.glance(Tense.FUTURE)
    if past is None or coming is None or coming <= message.today:
        return None
    if any(one.due is not None for one in work.records.on_day(branch, past, event)):
        return None
    plans = [one for one in agenda(work, message.house, branch, coming, coming) if one.event is event]
    told = {name: one for name, one in slots.items() if name not in ("event", "date")}
    if plans and set(told) == {"chair"}:
        return Understanding((Reading(Intent.OTHER, {"kind": "chair to come"}),))
    if len(plans) != 1 or plans[0].starts_at or not told or not set(told) <= {"place", "topic", "time"}:
        return None  # one that has been announced is known anyway
    return Understanding((reading(Intent.PLAN_MEETING, event=event.value, date=coming, **told),))
