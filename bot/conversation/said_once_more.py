"""不对，今天自学党章两小时; 更正：25号学习请假: the whole entry said once more takes the place of the last [decision 141]."""

from bot.conversation import waiting
from bot.conversation.completing import as_said, shown_in_its_place
from bot.conversation.just_said import JUST
from bot.conversation.router import Message
from bot.language.context.once_more import begins_anew
from bot.language.intents import Intent, PartSaid, Reading, Understanding
from bot.store.work import Work


def in_place_of_the_last(message: Message, alone: Understanding, work: Work) -> tuple[PartSaid, ...]:
    """On a card. Nothing where he has recorded nothing of that kind a moment ago."""
    told = alone.readings[0] if len(alone.readings) == 1 and alone.asked is None else Reading(Intent.OTHER)
    if told.intent not in (Intent.LOG_STUDY, Intent.LEAVE) or "name" in told.slots or message.tap is not None:
        return ()
    said = message.reader.marked(message.text, message.sender, message.at)
    own = (
        work.own.last(message.sender.account, message.at - JUST)
        if begins_anew(message.text, said, told.intent)
        else None
    )
    before = as_said(own, message) if own is not None and own.mark is None else None
    if own is None or before is None or before.intent is not told.intent or waiting.current(message, work):
        return ()
    kept = {name: before.slots[name] for name in ("topic", "reason") if name in before.slots}
    is_undated = told.intent is Intent.LOG_STUDY and not said.names_a_day()
    now = Reading(
        told.intent, {**kept, **told.slots, **({"date": before.slots["date"]} if is_undated else {})}
    )
    return (PartSaid(message.text, Understanding((shown_in_its_place(now, own),))),) if now != before else ()
