"""Another reading of a message is tried only where the usual answer turns out poor [decision 113, 115]."""

from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass
from functools import partial

from bot.chat import Reply
from bot.conversation import waiting, whom
from bot.conversation.handling import Unwanted, together
from bot.conversation.router import Message
from bot.domain.refusal import Refusal
from bot.language.context import how_it_went, replies
from bot.language.intents import Reading
from bot.store.work import Work


@dataclass(frozen=True, slots=True)
class Tried:
    """An answer, whether it `wrote` something, and what `waits` after it; `is_refused` where its handler would not."""

    reply: Reply
    wrote: bool
    waits: tuple[Reading, ...]
    is_refused: bool = False

    @property
    def is_poor(self) -> bool:
        return not self.wrote and (self.is_refused or how_it_went.has_made_little_of_it(self.reply.text))


def _leads_on(second: Tried) -> bool:
    return bool(second.waits) and not second.wrote and not second.is_poor


@dataclass(frozen=True, slots=True)
class SecondTry:
    is_needed: Callable[[Tried], bool]
    answer: Callable[[], Reply]
    is_good: Callable[[Tried], bool] = _leads_on


def tried(message: Message, answer: Callable[[], Reply], work: Work) -> Tried:
    before = work.audit.noted
    try:
        with work.savepoint():
            reply, is_refused = answer(), False
    except Refusal as refused:
        reply, is_refused = whom.refusal(message, refused), True
    pending = waiting.current(message, work)
    waits = waiting.waits(pending).readings if pending is not None else ()
    return Tried(reply, work.audit.noted > before or replies.has_sent(reply.text), waits, is_refused)


def or_rather(message: Message, usual: Callable[[], Reply], others: Sequence[SecondTry], work: Work) -> Reply:
    """Unless it says what is good, a second try writes nothing: it shows a card or asks, or it is undone as well."""
    if not others:
        return usual()
    with suppress(Unwanted), work.savepoint():
        first = tried(message, usual, work)
        if not (others := [one for one in others if one.is_needed(first)]):
            return first.reply
        raise Unwanted
    for one in others:
        with suppress(Unwanted), work.savepoint():
            second = tried(message, one.answer, work)
            if one.is_good(second):
                return second.reply
            raise Unwanted
    return usual()


Instead = Callable[[], Reply]
Rather = Callable[[Tried], Instead | None]
"""With the usual answer before its eyes, it may know another."""


def or_instead(
    message: Message, usual: Callable[[], Reply], rather: Rather, work: Work, is_good: Callable[[Tried], bool]
) -> Reply:
    known: list[Instead] = []

    def is_needed(first: Tried) -> bool:
        known.extend(filter(None, [rather(first)]))
        return bool(known)

    return or_rather(message, usual, [SecondTry(is_needed, lambda: known[0](), is_good)], work)


def or_another_card(message: Message, usual: Callable[[], Reply], rather: Rather, work: Work) -> Reply:
    return or_instead(message, usual, rather, work, _is_a_card)


def _is_a_card(second: Tried) -> bool:
    return not second.wrote and how_it_went.is_a_card(second.reply.text)


def card_of(message: Message, readings: Sequence[Reading], work: Work) -> Instead | None:
    return partial(together, message, readings, work) if readings else None
