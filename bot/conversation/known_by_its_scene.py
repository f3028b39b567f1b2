"""Messages that what is on record tells: who owes what, his reminders, what he has sent, what he waits for.

The first that knows the message sees the usual answer, and may give another in its place [decision 262, 263, 264, 265, 266].
"""

from collections.abc import Callable

from bot.chat import Reply
from bot.conversation import his_reminders, named_first, sent_before, those_who_owe, waited_for
from bot.conversation.hearing import MustWrite
from bot.conversation.router import Message
from bot.conversation.second_try import or_instead
from bot.store.work import Work

_LOOKS = (
    his_reminders.rather,
    sent_before.rather,
    waited_for.rather,
    named_first.rather,
    those_who_owe.rather,
)


def answered(
    message: Message, typed: str, usual: Callable[[], Reply], work: Work, *, may_write: bool
) -> Reply:
    """Raises MustWrite where there is something to try, which only the writer can undo."""
    rather = next(filter(None, (look(message, typed, work) for look in _LOOKS)), None)
    if rather is None:
        return usual()
    if not may_write:
        raise MustWrite
    return or_instead(message, usual, rather, work, is_good=lambda _: True)
