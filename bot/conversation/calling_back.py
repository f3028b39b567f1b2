"""继续; 昨天那个忘确认了: the card that was set aside is wanted back [talk 28]."""

from collections.abc import Sequence
from dataclasses import replace

from bot.conversation import set_aside, waiting
from bot.conversation.for_others import shown_first
from bot.conversation.router import Message
from bot.language.choice.offering import CARDS
from bot.language.context import recalling
from bot.language.intents import Intent, Reading, Understanding
from bot.language.text.normalise import clean
from bot.language.understand import Reader
from bot.store.work import Work


def called_back(
    message: Message, understanding: Understanding, work: Work, reader: Reader
) -> tuple[Message, Sequence[Reading]] | None:
    """The card that was set aside, as it was first said: it is asked for, or its own 确认 is tapped."""
    tapped = message.tap is not None and message.intent is Intent.CONFIRM
    card = set_aside.card(message, work) if tapped or recalling.may_call_back(clean(message.text)) else None
    if card is None:
        return None
    readings, waits = waiting.waits(card).readings, waiting.current(message, work)
    if message.tap is not None:
        meant = message.tap.key.endswith(f":{card.token}")
    else:
        said = reader.whole(message.text, message.sender, message.at)
        meant = recalling.calls_back(said, understanding, readings, card.shown)
        if (
            meant and waits is not None and waits.shown and not card.question
        ):  # one that he did not miss: the words are of this one
            return None
    readings = tuple(one if one.intent in CARDS else shown_first(one) for one in readings)
    return (replace(message, intent=readings[0].intent, slots=readings[0].slots), readings) if meant else None
