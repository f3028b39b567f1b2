"""Who asks after a matter whose card has had no yes, or wants it done now, is told so and shown the card [decision 251]."""

from collections.abc import Callable
from dataclasses import replace
from functools import partial

from bot.chat import Reply
from bot.conversation import among_cards, set_aside, waiting
from bot.conversation.hearing import MustWrite
from bot.conversation.joining import joined
from bot.conversation.router import Message
from bot.conversation.second_try import Instead, Tried, or_another_card
from bot.language.context import how_it_went
from bot.language.context.card_called import ENOUGH, LONGEST, SHORTEST, Wish, how_well_it_fits, wish
from bot.store.pendings import Pending
from bot.store.work import Work

_LEADS = {Wish.ASKS_AFTER_IT: set_aside.NOT_YET, Wish.PERHAPS: "您说的要是下面这一条，它还没有点确认："}


def answered(message: Message, usual: Callable[[], Reply], work: Work, *, may_write: bool) -> Reply:
    """Nothing is written by it.

    Raises:
        MustWrite: there is something to try, and only the writer can undo it.
    """
    cards = _out_of_sight(message, work) if SHORTEST <= len(message.text) <= LONGEST else []
    said = message.reader.marked(message.text, message.sender, message.at) if cards else None
    wanted = wish(said) if said is not None else None
    if said is None or wanted is None:
        return usual()
    fits = [how_well_it_fits(said, waiting.waits(one).readings, one.shown) for one in cards]
    if max(fits) < ENOUGH:
        return usual()
    if not may_write:
        raise MustWrite
    card, waits = cards[fits.index(max(fits))], waiting.current(message, work)
    return or_another_card(message, usual, partial(_rather, message, card, waits, wanted, work), work)


def _out_of_sight(message: Message, work: Work) -> list[Pending]:
    """The last one first. What is said to the card before his eyes is no calling back."""
    waits = waiting.current(message, work)
    is_one = waits is not None and waits.shown and among_cards.has_gone_on(message, waits, work)
    is_kept = waits is not None and message.at - waits.asked_at <= set_aside.KEPT
    return [*([waits] if waits and is_one and is_kept else []), *set_aside.cards(message, work)]


def _rather(
    message: Message, card: Pending, waits: Pending | None, wanted: Wish, work: Work, usual: Tried
) -> Instead | None:
    """Unless the usual answer has done something else, or shows that card. A question is no yes, and 那条 are no new words."""
    readings, shown = waiting.waits(card).readings, usual.reply.text
    is_shown = wanted is Wish.WANTS_IT and how_it_went.is_a_card(shown) and usual.waits == readings
    is_settled = waits == card and not usual.waits and how_it_went.has_ended_it(shown.removeprefix("提醒"))
    is_taken_for_a_yes = wanted is Wish.ASKS_AFTER_IT and waits == card and not usual.waits
    if wanted is Wish.PERHAPS and not how_it_went.has_lost_the_thread(shown):
        return None
    if (
        ((usual.wrote or is_settled) and not is_taken_for_a_yes)
        or is_shown
        or shown.startswith(set_aside.NOT_YET)
    ):
        return None
    return partial(_shown, message, card, wanted, work)


def _shown(message: Message, card: Pending, wanted: Wish, work: Work) -> Reply:
    again = among_cards.shown_once_more(
        replace(message, text=""), waiting.current(message, work), [card], [], work
    )
    return joined([Reply(_LEADS[wanted]), again]) if wanted in _LEADS else again
