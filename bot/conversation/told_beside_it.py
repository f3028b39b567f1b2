"""Where we have no answer to his question, what he has told with it is not passed over [decision 220].

Else the question is tried without that talk.
"""

from collections.abc import Callable
from contextlib import suppress
from functools import partial

from bot.chat import Reply
from bot.conversation import waiting
from bot.conversation.handling import Unwanted
from bot.conversation.hearing import MustWrite
from bot.conversation.in_doubt import NOT_SURE
from bot.conversation.joining import joined
from bot.conversation.router import Message
from bot.conversation.second_try import Tried, tried
from bot.language.choice.offering import SAY_YES
from bot.language.context import how_it_went, replies
from bot.language.context.asked_along import before_his_question, his_only_question
from bot.language.intents import Intent
from bot.store.work import Work

_OF_HIS_OWN = frozenset(
    {Intent.LEAVE, Intent.LOG_ACTIVITY, Intent.LOG_STUDY, Intent.LOG_TALK, Intent.MAKE_UP}
)
_IS_TOLD = _OF_HIS_OWN | {Intent.QUERY_OWN}
_IS_ASKED = frozenset(
    {
        Intent.QUERY_OWN,
        Intent.QUERY_CALENDAR,
        Intent.QUERY_ITEMS,
        Intent.QUERY_MISSING,
        Intent.WHOAMI,
        Intent.QUERY_TODO,
    }
)


def rather_than(
    usual: Reply, message: Message, alone: Callable[[str], Reply], work: Work, *, may_write: bool
) -> Reply:
    """A card of what he has done, or how that stands. Nothing is written by it.

    Raises:
        MustWrite: there is something to try, and only the writer can undo it.
    """
    if (
        not replies.does_not_know(usual.text)
        or not message.is_typed_in_private
        or waiting.current(message, work)
    ):
        return usual
    said = message.reader.marked(message.text, message.sender, message.at)
    for words, may_be in ((before_his_question(said), _IS_TOLD), (his_only_question(said), _IS_ASKED)):
        read = message.reader.closely(words, message.sender, message.at).readings if words else ()
        if len(read) != 1 or read[0].intent not in may_be:
            continue
        if not may_write:
            raise MustWrite
        with suppress(Unwanted), work.savepoint():
            return _shown(tried(message, partial(alone, words), work), read[0].intent)
    return usual


def _shown(found: Tried, meant: Intent) -> Reply:
    text = found.reply.text
    if found.wrote or found.is_refused:
        raise Unwanted
    if meant in _IS_TOLD and found.waits and (how_it_went.is_only_a_card(text) or text.endswith(SAY_YES)):
        return found.reply
    if meant in _IS_ASKED and not found.waits and replies.is_sure(text):
        return joined([Reply(NOT_SURE), found.reply])
    raise Unwanted
