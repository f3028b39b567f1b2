"""A message is answered without its greeting and thanks; with them where it leads nowhere without [decision 77]."""

from contextlib import nullcontext, suppress
from typing import Protocol

from bot.chat import Reply
from bot.conversation import waiting
from bot.conversation.handling import Unwanted
from bot.conversation.hearing import Heard, Listener, MustWrite
from bot.conversation.not_of_it import is_a_guess
from bot.language.context import replies
from bot.language.context.subject.catchwords import may_be_an_answer
from bot.language.intents import Intent
from bot.language.slots.nudging import WORDS
from bot.store.pendings import Pending
from bot.store.work import Work

_MAY_GET_WORDS = (Intent.LOG_DUES, Intent.LOG_MEETING, Intent.PLAN_MEETING, Intent.ADD_FINDING)


class OneTurn(Protocol):
    def __call__(self, heard: Heard, work: Work, *, may_write: bool) -> Reply: ...


def or_as_typed(heard: Heard, work: Work, answer: OneTurn, listener: Listener, *, may_write: bool) -> Reply:
    """Raises MustWrite where the second try has to be made by the writer."""
    if not _is_dictated(heard, work):
        with suppress(Unwanted), work.savepoint() if may_write else nullcontext():
            reply = answer(heard, work, may_write=may_write)
            if not replies.has_made_nothing_of_it(reply.text):
                return reply
            raise Unwanted
    if not may_write:
        raise MustWrite
    return answer(listener.as_typed(heard), work, may_write=True)


def _offers_dues(guess: Pending) -> bool:
    """收齐了 — 12月党费"""
    return any(
        one.intent is Intent.LOG_DUES for choice in waiting.waits(guess).choices for one in choice.readings
    )


def _is_dictated(heard: Heard, work: Work) -> bool:
    """Words that were asked for, to be passed on, keep their thanks; and an answer is no catchword."""
    pending = work.pending.get(str(heard.incoming.address))
    if pending is None:
        return False
    may_get_words = not pending.shown or any(one["intent"] in _MAY_GET_WORDS for one in pending.readings)
    is_open = (
        may_get_words
        and pending.expires_at > heard.incoming.at
        and (not is_a_guess(pending) or _offers_dues(pending))
    )
    is_reworded = heard.text not in heard.typed
    return (not pending.shown and waiting.waits(pending).fills == WORDS) or (
        is_open and is_reworded and may_be_an_answer(heard.typed)
    )
