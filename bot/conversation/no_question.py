"""What sounds like a question may be the label of a button, or a piece of a longer message."""

from bot.conversation import waiting
from bot.conversation.hearing import MustWrite
from bot.conversation.router import Message
from bot.language.cards.choice_and_more import may_point, pointed_at
from bot.language.cards.choosing import by_its_place, offered
from bot.language.intents import Intent
from bot.language.marking import mood
from bot.language.text.normalise import clean
from bot.store.pendings import Pending
from bot.store.work import Work

_MAY_BE_A_PIECE = frozenset({Intent.HELP, Intent.QUERY_RULE})


def is_offered(message: Message, pending: Pending | None) -> bool:
    """The label of a button, typed: on some platforms a tap is nothing else."""
    return pending is not None and offered(message.text, waiting.waits(pending)) is not None


def points_at_one(message: Message, pending: Pending | None) -> bool:
    """头一个: by its label, or by where it stands."""
    return is_offered(message, pending) or (
        pending is not None and by_its_place(message.text, waiting.waits(pending)) is not None
    )


def is_of_what_waits(message: Message, before: str, work: Work, *, may_write: bool) -> bool:
    """台账档案 alone asks for a file; where it was offered, it is the answer. 本月党费 may go on with the words `before` it.

    Raises:
        MustWrite: it is, and nothing may be written here.
    """
    chosen = message.intent is Intent.EXPORT and is_offered(message, waiting.current(message, work))
    if not chosen and may_point(message.text) and (question := waiting.current(message, work)):
        chosen = not question.shown and pointed_at(clean(message.text), waiting.waits(question)) is not None
    is_of_it = chosen or (bool(before) and not mood.asks(message.text) and message.intent in _MAY_BE_A_PIECE)
    if is_of_it and not may_write:
        raise MustWrite
    return is_of_it
