"""Messages that what is on record tells: who owes what, what is planned, what he has sent, shown or just told.

Those that know the message see the usual answer, and the first that has another gives it [decision 262].
"""

from collections.abc import Callable, Sequence
from functools import partial

from bot.chat import Reply
from bot.conversation import (
    as_described,
    excused,
    his_reminders,
    named_first,
    new_term,
    often_asked,
    on_his_behalf,
    one_of_those_listed,
    one_study,
    sent_before,
    spared_at_last,
    talk_days,
    those_who_owe,
    waited_for,
    was_there,
    when_and_where,
    why_it_moves,
    widened,
)
from bot.conversation.hearing import MustWrite
from bot.conversation.router import Message
from bot.conversation.second_try import Instead, Rather, Tried, or_instead
from bot.store.work import Work

_LOOKS = (
    his_reminders.rather,
    sent_before.rather,
    waited_for.rather,
    when_and_where.rather,
    as_described.rather,
    named_first.rather,
    one_of_those_listed.rather,
    spared_at_last.rather,
    those_who_owe.rather,
    talk_days.rather,
    often_asked.rather,
    on_his_behalf.rather,
    one_study.rather,
    was_there.rather,
    excused.rather,
    why_it_moves.rather,
    new_term.rather,
    widened.rather,
)


def answered(
    message: Message, typed: str, usual: Callable[[], Reply], work: Work, *, may_write: bool
) -> Reply:
    """Raises MustWrite where there is something to try, which only the writer can undo."""
    known = [rather for look in _LOOKS if (rather := look(message, typed, work))]
    if not known:
        return usual()
    if not may_write:
        raise MustWrite
    return or_instead(message, usual, partial(_the_first, known), work, is_good=lambda _: True)


def _the_first(known: Sequence[Rather], usual: Tried) -> Instead | None:
    return next(filter(None, (rather(usual) for rather in known)), None)
