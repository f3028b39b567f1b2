"""董思源也没来, of a 党员大会 and a 党课 that were logged in one breath: both are put right, on one card."""

from datetime import date

from bot.conversation.own_record import last_meeting, logged_with
from bot.conversation.router import Message
from bot.language.context.referring import is_at_that_time
from bot.language.intents import Intent, Reading, Understanding
from bot.language.marking.cues import Cue
from bot.store.work import Work

_WHO_CAME = {"leave", "absent", "names"}
_BESIDE_IT = {"record", "date"}


def of_them_all(message: Message, understanding: Understanding, work: Work) -> Understanding:
    """Who came, where no meeting is named, holds for all of that day that had the same people."""
    if understanding.asked is not None or [one.intent for one in understanding.readings] != [Intent.AMEND]:
        return understanding
    slots = understanding.readings[0].slots
    if "to" in slots and slots.keys() <= {"to", "record"} and not _names_one(message):
        return _on_another_day(message, understanding, work)
    if _WHO_CAME.isdisjoint(slots) or not slots.keys() <= _WHO_CAME | _BESIDE_IT:
        return understanding
    last = last_meeting(message, work)
    day = date.fromisoformat(slots["date"]) if "date" in slots else last and last.held_on
    held = [one for one in work.records.on_day(message.sender.branch, day) if one.due] if day else []
    if last is not None and "date" not in slots and len(together := logged_with(last, work)) > 1:
        held = together
    of_then = [one for one in held if is_at_that_time(message.text, one.starts_at)]
    if len(held) > 1 and 0 < len(of_then) < len(held):  # 上周五下午, where there was a lecture in the morning
        held = of_then
    elif len(held) < 2 or len({(one.group, one.due, one.present) for one in held}) > 1:
        return understanding
    return Understanding(
        tuple(Reading(Intent.AMEND, {**slots, "event": one.event.value, "record": one.id}) for one in held)
    )


def of_both(message: Message, correction: Understanding, work: Work) -> Understanding:
    """The same, where the record that it is of has been guessed."""
    last = last_meeting(message, work)
    is_of_the_last = last is not None and correction.readings[0].slots.get("record") == last.id
    return (
        of_them_all(message, correction, work) if is_of_the_last and not _names_one(message) else correction
    )


def _names_one(message: Message) -> bool:
    said = message.reader.marked(message.text, message.sender, message.at)
    return said.event() is not None or said.says(Cue.TALK)


def _on_another_day(message: Message, understanding: Understanding, work: Work) -> Understanding:
    last, slots = last_meeting(message, work), understanding.readings[0].slots
    if last is None or slots.get("record", last.id) != last.id:
        return understanding
    together = logged_with(last, work)
    return Understanding(tuple(Reading(Intent.AMEND, {**slots, "record": one.id}) for one in together))
