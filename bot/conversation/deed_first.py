"""Where its story has hidden a deed or made a second of itself, the deed is shown as its first words tell it [decision 239]."""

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
from bot.language.intents import SHOWN_FIRST, Reading
from bot.language.text.normalise import clean
from bot.store.work import Work


def on_its_card(message: Message, usual: Callable[[], Reply], work: Work, *, may_write: bool) -> Reply:
    """Nothing is written by it, and what the usual answer has written stays.

    Raises:
        MustWrite: there is something to try, and only the writer can undo it.
    """
    reader, by, at, words = message.reader, message.sender, message.at, clean(message.text)
    if not MAY_HAVE_ONE.search(words):
        return usual()
    found = deed_first(
        words, partial(reader.marked, speaker=by, at=at), partial(reader.closely, speaker=by, at=at)
    )
    card = waiting.current(message, work) if found else None
    if found is None or (card is not None and card.expires_at > at):
        return usual()
    if not may_write:
        raise MustWrite
    return or_another_card(message, usual, partial(_rather, message, found, work), work)


def _rather(message: Message, found: DeedFirst, work: Work, usual: Tried) -> Instead | None:
    """An answer that declines it may have its reasons, unless all that follows is plainly a story."""
    shown = usual.reply.text
    if usual.wrote or how_it_went.misses_a_name(shown):
        return None
    if how_it_went.is_a_card(shown):
        is_needed = found.is_mistaken_on(usual.waits)
    else:
        is_needed = found.is_all_story or how_it_went.only_guesses(shown) or how_it_went.finds_nothing(shown)
    deed = Reading(found.deed.intent, {**found.deed.slots, SHOWN_FIRST: True})
    return card_of(replace(message, text=found.head), [deed] * is_needed, work)
