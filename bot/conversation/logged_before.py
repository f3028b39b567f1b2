"""What is said of a meeting that has been logged: more about it, or that another one was held with it."""

from datetime import date

from bot.affairs.meetings import existing
from bot.conversation.just_said import JUST
from bot.conversation.own_record import last_meeting
from bot.conversation.router import Message
from bot.domain.activity import Activity, Event, Presence
from bot.language.intents import Intent, Reading, Slots, Understanding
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
    if said.says(Cue.HELD_WITH_IT) and (last := last_meeting(message, work, JUST)) is not None:
        return _held_with(last, said, work)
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
    events = {one.event for one in said.values(EVENT)} - {None, last.event}
    if len(events) != 1 or said.puts_a_question or said.first(NAME) or said.first(NUMBER):
        return None
    if said.glance(Tense.PAST) not in (None, last.held_on):
        return None
    slots = {"event": events.pop().value, "date": last.held_on, "group": last.group, **_who_came(last, work)}
    return Understanding((reading(Intent.LOG_MEETING, **slots),))


def _who_came(record: Activity, work: Work) -> Slots:
    marks = work.records.attendance(record.id)
    on_leave = [
        reading(Intent.LEAVE, name=one.name, reason=one.reason and one.reason.value).slots
        for one in marks
        if one.presence is Presence.ON_LEAVE
    ]
    absent = [one.name for one in marks if one.presence is Presence.ABSENT]
    return {"due": record.due, "present": record.present, "leave": on_leave or None, "absent": absent or None}
