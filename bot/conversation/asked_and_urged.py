"""哪些支部没上党课，催他们月底前上完: one message does what the two do one after the other [decision 260].

Nothing is written or sent by it without a card.
"""

from collections.abc import Callable
from contextlib import suppress
from functools import partial

from bot.chat import Reply
from bot.conversation import waiting
from bot.conversation.handling import Unwanted
from bot.conversation.hearing import MustWrite
from bot.conversation.joining import joined
from bot.conversation.not_of_it import is_a_guess
from bot.conversation.router import Message
from bot.conversation.second_try import Tried, tried
from bot.language.context import how_it_went, replies
from bot.language.context.asked_twice import urging
from bot.language.intents import Intent
from bot.store.work import Work


def answered(
    message: Message, typed: str, usual: Callable[[], Reply], alone: Callable[[str], Reply], work: Work, *, may_write: bool
) -> Reply:
    """Raises MustWrite where there is something to try, which only the writer can undo."""
    both = urging.halves(typed) if message.sender.offices or message.sender.roles else None
    waits = waiting.current(message, work) if both else None
    if both is None or (waits is not None and not is_a_guess(waits)):
        return usual()
    if not may_write:
        raise MustWrite
    with work.savepoint(keep=False):
        whole = tried(message, usual, work)
    if whole.wrote or (how_it_went.is_a_card(whole.reply.text) and not _only_reminds(whole)):
        return usual()
    with suppress(Unwanted), work.savepoint():
        return _one_after_the_other(message, both, alone, work)
    return usual()


def _one_after_the_other(message: Message, both: urging.AskedAndUrged, alone: Callable[[str], Reply], work: Work) -> Reply:
    listed = tried(message, partial(alone, both.question), work)
    if __import__("os").environ.get("DBG"): print("      ?", both, repr(listed.reply.text[:40]))
    if listed.wrote or listed.waits or listed.is_refused or not replies.answers(listed.reply.text):
        raise Unwanted
    with work.inbox.supposing(listed.reply):
        urged = tried(message, partial(alone, both.order), work)
    if __import__("os").environ.get("DBG"): print("      ?", repr(urged.reply.text[:60]))
    if urged.wrote or not (_only_reminds(urged) or how_it_went.finds_nobody_to_remind(urged.reply.text)):
        raise Unwanted
    return joined([listed.reply, urged.reply])


def _only_reminds(one: Tried) -> bool:
    return not one.is_poor and {deed.intent for deed in one.waits} == {Intent.NOTIFY}
