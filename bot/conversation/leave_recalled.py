"""我明天请假了，下次学习是什么时候: a leave that stands is only recalled, and not asked for again [decision 79]."""

from datetime import date

from bot.affairs import leave
from bot.conversation.router import Message
from bot.language.intents import WRITES, Intent, PartSaid, Reading, Understanding
from bot.language.pruning.occasion import beside_his_leave
from bot.store.work import Work


def only_the_question(message: Message, alone: Understanding, work: Work) -> tuple[PartSaid, ...]:
    """Nothing where he has no leave on that day yet, or the question has no answer of its own."""
    asked = [one for one in alone.readings if one.intent is Intent.LEAVE]
    if len(asked) != 1 or "date" not in asked[0].slots or "name" in asked[0].slots or message.tap is not None:
        return ()
    words = beside_his_leave(message.reader.marked(message.text, message.sender, message.at))
    if not words or not _stands(message, asked[0], work):
        return ()
    question = message.reader.closely(words, message.sender, message.at)
    is_plain = question.asked is None and all(
        one.intent not in {*WRITES, Intent.OTHER} for one in question.readings
    )
    his_leave = Understanding((Reading(Intent.QUERY_OWN, {"what": "leave"}),))
    return (PartSaid(words, question if is_plain else his_leave),)


def _stands(message: Message, asked: Reading, work: Work) -> bool:
    on, event = date.fromisoformat(asked.slots["date"]), asked.slots.get("event")
    return any(
        None in (event, one.event) or one.event == event
        for one in leave.standing(work, message.sender, on, on)
    )
