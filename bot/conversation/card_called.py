"""Who asks after a matter whose card has had no yes, or wants it done now, is told so and shown the card [decision 251]."""

from collections.abc import Callable
from dataclasses import replace
from functools import partial

from bot.chat import Reply
from bot.conversation import among_cards, not_of_it, set_aside, waiting
from bot.conversation.change_by_change import facts_of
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
    card = cards[fits.index(max(fits))]
    if max(fits) < ENOUGH or not_of_it.is_done(message, card, work):
        return usual()
    if not may_write:
        raise MustWrite
    still_waits = card == waiting.current(message, work) and card.expires_at > message.at

    def rather(first: Tried) -> Instead | None:
        is_needed = _is_needed(wanted, card, first, still_waits=still_waits)
        return partial(_shown, message, card, wanted, work) if is_needed else None

    return or_another_card(message, usual, rather, work)


def _out_of_sight(message: Message, work: Work) -> list[Pending]:
    """The last one first. What is said to the card before his eyes is no calling back."""
    waits = waiting.current(message, work)
    is_one = waits is not None and waits.shown and among_cards.has_gone_on(message, waits, work)
    is_kept = waits is not None and message.at - waits.asked_at <= set_aside.KEPT
    return [*([waits] if waits and is_one and is_kept else []), *set_aside.overlooked(message, work)]


def _is_needed(wanted: Wish, card: Pending, usual: Tried, *, still_waits: bool) -> bool:
    """Not where the usual answer has done something, or shows that card; but a question is no yes to it."""
    shown, has_ended_it = usual.reply.text, still_waits and not usual.waits
    if wanted is Wish.PERHAPS:
        return not usual.wrote and how_it_went.has_lost_the_thread(shown)
    if wanted is Wish.ASKS_AFTER_IT:
        return (has_ended_it or not usual.wrote) and not shown.startswith(set_aside.NOT_YET)
    on_it = [facts_of(one.slots) for one in usual.waits]
    has_it_all = all(facts_of(one.slots) in on_it for one in waiting.waits(card).readings)
    is_put_right = still_waits and not waiting.has_replaced(card, usual.reply)
    is_shown = how_it_went.is_a_card(shown) and (has_it_all or is_put_right)
    return not (usual.wrote or has_ended_it or is_shown)


def _shown(message: Message, card: Pending, wanted: Wish, work: Work) -> Reply:
    again = among_cards.shown_once_more(
        replace(message, text=""), waiting.current(message, work), [card], [], work
    )
    return joined([Reply(_LEADS[wanted]), again]) if wanted in _LEADS else again
