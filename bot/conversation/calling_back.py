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
from bot.store.pendings import Pending
from bot.store.work import Work


def called_back(
    message: Message, understanding: Understanding, work: Work, reader: Reader
) -> tuple[Message, Sequence[Reading]] | None:
    """The card that was set aside, as it was first said: it is asked for, or its own 确认 is tapped."""
    tapped = message.tap is not None and message.intent is Intent.CONFIRM
    cards = set_aside.cards(message, work) if tapped or recalling.may_call_back(clean(message.text)) else []
    return next(filter(None, (_if_meant(one, message, understanding, work, reader) for one in cards)), None)


def _if_meant(
    card: Pending, message: Message, understanding: Understanding, work: Work, reader: Reader
) -> tuple[Message, Sequence[Reading]] | None:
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
    readings = tuple(map(to_be_shown, readings))
    return (replace(message, intent=readings[0].intent, slots=readings[0].slots), readings) if meant else None


def to_be_shown(one: Reading) -> Reading:
    """Also where its handler would write it at once."""
    return one if one.intent in CARDS - {Intent.PLAN_ITEM} else shown_first(one)
