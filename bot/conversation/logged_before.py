"""What is said of a meeting that has been logged: more about it, or that another one was held with it."""

from datetime import date

from bot.affairs.meetings import existing
from bot.conversation.just_said import JUST
from bot.conversation.own_record import last_meeting
from bot.conversation.record_put_right import who_came_to
from bot.conversation.router import Message
from bot.domain import permissions
from bot.domain.activity import THERE, Activity, Event, Presence, State
from bot.language.cards.one_more_meeting import held_with
from bot.language.intents import Intent, Reading, Understanding
from bot.language.marking.cues import Cue
from bot.language.marking.days import Tense
from bot.language.marking.marks import EVENT, NAME, NUMBER
from bot.language.marking.said import Said, reading
from bot.language.weighed.reasons import reason
from bot.store.work import Work

_BESIDE_ATTENDANCE = frozenset({"chair", "recorder", "lecturer", "topic", "place", "minutes"})
_OF_ATTENDANCE = frozenset({"due", "present", "leave", "absent"})


def of_a_logged_one(
    message: Message, understanding: Understanding, said: Said, work: Work
) -> Understanding | None:
    """Either is shown before it is written; None for anything else."""
    if not message.sender.offices or not understanding.readings:
        return None
    is_whole = len(understanding.readings) > 1 and all(
        "present" in one.slots for one in understanding.readings
    )
    if (
        said.says(Cue.HELD_WITH_IT)
        and not is_whole
        and (last := last_meeting(message, work, JUST)) is not None
    ):
        return _held_with(last, said, work)
    if more := _planned_with(message, said, work) or _on_leave_from_it(message, understanding, work):
        return Understanding(more)
    return _excused(message, understanding, said, work) or _more_of_it(message, understanding, said, work)


def _excused(message: Message, understanding: Understanding, said: Said, work: Work) -> Understanding | None:
    """他是被叫去执行了，算请假吧: of who is absent at the meeting that was just logged. Nobody asks for leave."""
    told, *others = understanding.readings
    excuses = said.says(Cue.NO_ABSENCE) and reason(said) is not None
    may_be = excuses or told.intent in (Intent.LEAVE, Intent.AMEND)
    if others or said.asks or not may_be or "leave" in told.slots:
        return None
    if not said.says(Cue.OF_THE_ROLL) and not (told.intent is Intent.LEAVE and "name" in told.slots):
        return None
    last = last_meeting(message, work, JUST)
    if (
        last is None
        or said.glance(Tense.PAST) not in (None, last.held_on)
        or said.event_code() not in (None, last.event)
    ):
        return None
    marks = (one for one in work.records.attendance(last.id) if one.presence is Presence.ABSENT)
    absent = [person.name for one in marks if (person := message.roster.person(one.account))]
    named = [name for name in absent if message.particulars.names(name, name[1:] * (len(name) > 2))]
    meant = named or (absent if said.first(NAME) is None and not said.says(Cue.HIS_OWN_LEAVE) else [])
    if len(meant) != 1 or not (excuses or said.says(Cue.LEAVE)):
        return None
    on_leave = [reading(Intent.LEAVE, name=meant[0], reason=reason(said)).slots]
    return Understanding((Reading(Intent.AMEND, {"record": last.id, "leave": on_leave}),))


def _more_of_it(
    message: Message, understanding: Understanding, said: Said, work: Work
) -> Understanding | None:
    """今天学习是我主持的，给加上: who came is known, and is not asked again."""
    told, *others = understanding.readings
    slots = told.slots
    if others or told.intent is not Intent.LOG_MEETING or not {"event", "date"} <= set(slots):
        return None
    if _OF_ATTENDANCE & set(slots) or not _BESIDE_ATTENDANCE & set(slots):
        return None
    on = date.fromisoformat(slots["date"])
    record = existing(
        work, slots.get("branch", message.sender.branch), Event(slots["event"]), on, slots.get("group")
    )
    if record is None or record.due is None:
        return None
    if said.asks:  # 是李娜主持的吗
        day = {"from": slots["date"], "to": slots["date"]}
        return Understanding((reading(Intent.QUERY_MISSING, what="held", event=slots["event"], period=day),))
    return Understanding((Reading(Intent.AMEND, {**slots, "record": record.id}),))


def _held_with(last: Activity, said: Said, work: Work) -> Understanding | None:
    """学习是跟党课一块儿搞的，人也一样: on that day, with the same people."""
    events = dict.fromkeys(one.event for one in said.values(EVENT) if one.event not in (None, last.event))
    if not events or said.puts_a_question or said.first(NAME) or said.first(NUMBER):
        return None
    if said.glance(Tense.PAST) not in (None, last.held_on):
        return None
    heads = {"due": last.due, "present": last.present}
    slots = {
        "date": last.held_on,
        "group": last.group,
        **heads,
        **who_came_to(last, work),
    }
    return Understanding(tuple(reading(Intent.LOG_MEETING, event=one.value, **slots) for one in events))


def _on_leave_from_it(message: Message, read: Understanding, work: Work) -> tuple[Reading, ...]:
    """昨天的支委会李强请假, of a record that has him as present: that is corrected, which no leave would do."""
    told, *others = read.readings
    if others or told.intent is not Intent.LEAVE or not {"name", "event", "date"} <= set(told.slots):
        return ()
    on = date.fromisoformat(told.slots["date"])
    logged = [
        one
        for one in work.records.on_day(message.sender.branch, on, Event(told.slots["event"]))
        if one.present is not None and permissions.may_log(message.sender, one, message.today)
    ]
    marks = work.records.attendance(logged[0].id) if len(logged) == 1 else []
    if len(logged) != 1 or any(one.name == told.slots["name"] and one.presence not in THERE for one in marks):
        return ()
    entry = {slot: told.slots[slot] for slot in ("name", "reason") if slot in told.slots}
    return (reading(Intent.AMEND, record=logged[0].id, leave=[entry]),)


def _planned_with(message: Message, said: Said, work: Work) -> tuple[Reading, ...]:
    """党课也一起上, of the meeting that he has just announced."""
    own = work.own.last(message.sender.account, message.at - JUST) if said.event() else None
    plan = own.activity if own is not None and own.kind == "activity" else None
    if plan is None or plan.state is not State.PLANNED or plan.branch != message.sender.branch:
        return ()
    known = {"event": plan.event.value, "date": plan.held_on, "time": plan.starts_at, "place": plan.place}
    return held_with(said, [reading(Intent.PLAN_MEETING, **known)])
