"""The last look at a message for other people: whatever has been made of it, its card has all his words [decision 231]."""

from collections.abc import Callable
from functools import partial

from bot.chat import Reply
from bot.conversation import waiting
from bot.conversation.hearing import MustWrite
from bot.conversation.router import Message
from bot.conversation.second_try import Instead, Tried, card_of, or_another_card
from bot.language.context import how_it_went
from bot.language.exactly import nothing_lost
from bot.language.exactly.words_and_order import ForOthers
from bot.language.intents import Intent, Reading
from bot.language.slots.telling import ANNOUNCED
from bot.store.work import Work

_MAY_BE_REWORDED = ANNOUNCED | {Intent.NOTIFY}


def on_its_card(
    message: Message, typed: str, usual: Callable[[], Reply], work: Work, *, may_write: bool
) -> Reply:
    """Nothing is written by it. What is said to a card of the kind is a change of that one.

    Raises:
        MustWrite: there is something to try, and only the writer can undo it.
    """
    marked = partial(message.reader.marked, speaker=message.sender, at=message.at)
    may_be = message.is_typed_in_private and message.intent is not Intent.REFUSE_SECRET
    told = nothing_lost.to_be_told(marked(typed or message.text)) if may_be else None
    before = waiting.current(message, work) if told else None
    waited = waiting.waits(before).readings if before and before.expires_at > message.at else ()
    if told is None or any(one.intent in _MAY_BE_REWORDED for one in waited):
        return usual()
    if not may_write:
        raise MustWrite

    def rather(first: Tried) -> Instead | None:
        return card_of(message, _rather(message, told, first, is_new=first.waits not in ((), waited)), work)

    return or_another_card(message, usual, rather, work)


def _rather(message: Message, told: ForOthers, usual: Tried, *, is_new: bool) -> list[Reading]:
    """A question for what a meeting still lacks is put first."""
    shown, by = usual.reply.text, message.sender
    if (
        usual.wrote
        or how_it_went.leaves_a_matter_open(shown)
        or message.reader.was_taught(message.text, by, message.at)
    ):
        return []
    if is_new and how_it_went.is_a_card(shown):
        return nothing_lost.instead_of(
            usual.waits, told, by, partial(message.reader.marked, speaker=by, at=message.at)
        )
    is_at_a_loss = how_it_went.has_no_answer(shown) or how_it_went.only_guesses(shown)
    return (
        []
        if is_new and not is_at_a_loss
        else nothing_lost.without_a_card(told, by, shown, is_at_a_loss=is_at_a_loss)
    )
