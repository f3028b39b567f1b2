"""Where its story has hidden a deed or changed it, the deed is shown as its first words tell it [decision 239]."""

from collections.abc import Callable
from dataclasses import replace
from functools import partial

from bot.chat import Reply
from bot.conversation import waiting
from bot.conversation.hearing import MustWrite
from bot.conversation.router import Message
from bot.conversation.second_try import Instead, Tried, card_of, or_another_card
from bot.language.context import how_it_went
from bot.language.context.deed_first import MAY_HAVE_ONE, DeedFirst, deed_first
from bot.language.intents import SHOWN_FIRST, Intent, Reading
from bot.language.text.normalise import clean
from bot.store.work import Work


def on_its_card(message: Message, usual: Callable[[], Reply], work: Work, *, may_write: bool) -> Reply:
    """Nothing is written by it, and what the usual answer has written stays.

    Raises:
        MustWrite: there is something to try, and only the writer can undo it.
    """
    reader, by, at, words = message.reader, message.sender, message.at, clean(message.text)
    if (
        not message.is_typed_in_private
        or message.intent is Intent.REFUSE_SECRET
        or not MAY_HAVE_ONE.search(words)
    ):
        return usual()
    found = deed_first(reader.marked(words, by, at), words, partial(reader.closely, speaker=by, at=at))
    card = waiting.current(message, work) if found else None
    if (
        found is None
        or (card is not None and card.expires_at > at)
        or reader.was_taught(message.text, by, at)
    ):
        return usual()
    if not may_write:
        raise MustWrite
    return or_another_card(message, usual, partial(_rather, message, found, work), work)


def _rather(message: Message, found: DeedFirst, work: Work, usual: Tried) -> Instead | None:
    shown = usual.waits if how_it_went.is_a_card(usual.reply.text) else ()
    if (usual.wrote and not shown) or how_it_went.misses_a_name(usual.reply.text):
        return None
    done = (found.deed,) if usual.wrote else ()
    if not found.is_mistaken_in((*done, *shown)):
        return None
    topic = next(
        (one.slots["topic"] for one in shown if one.intent is found.deed.intent and "topic" in one.slots), ""
    )
    slots = {**({"topic": topic} if topic else {}), **found.deed.slots, SHOWN_FIRST: True}
    return card_of(replace(message, text=found.head), [Reading(found.deed.intent, slots)], work)
