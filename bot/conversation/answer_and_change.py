"""An answer with a correction behind it is two messages: the first makes a card, the second changes it [decision 188]."""

from contextlib import suppress
from functools import partial
from typing import Protocol

from bot.chat import Reply
from bot.conversation import not_of_it, waiting
from bot.conversation.handling import Unwanted
from bot.conversation.joining import joined
from bot.conversation.router import Message
from bot.conversation.second_try import Tried, tried
from bot.language.cards.answer_and_change import apart, as_a_change, is_outright
from bot.language.context.replies import proposes
from bot.language.slots.nudging import WORDS
from bot.language.text.normalise import clean
from bot.store.pendings import Pending
from bot.store.work import Work


class AsTheNextMessage(Protocol):
    def __call__(self, words: str, *, is_pieced: bool = False) -> Reply: ...


def answered(message: Message, question: Pending, goes_on: AsTheNextMessage, work: Work) -> Reply | None:
    """Nothing is written by it. None where its first words do not complete the matter."""
    is_open = not (question.shown or question.fills == WORDS or not_of_it.is_a_guess(question))
    both = apart(clean(message.text)) if is_open and message.tap is None else None
    if both is None or question.expires_at <= message.at:
        return None
    answer, behind = both
    marked = partial(message.reader.marked, speaker=message.sender, at=message.at)
    asked = waiting.waits(question).readings[0]
    change = as_a_change(marked(behind), marked(answer), asked)
    is_certain = is_outright(marked(behind))
    if not change or (question.fills and not is_certain):
        return None

    def card_after(words: str) -> Tried:
        found = tried(message, partial(goes_on, words, is_pieced=True), work)
        is_of_it = {one.intent for one in found.waits} == {asked.intent}
        if found.wrote or not is_of_it or not proposes(found.reply.text):
            raise Unwanted
        return found

    with suppress(Unwanted), work.savepoint():
        first = card_after(answer)
        with suppress(Unwanted), work.savepoint():
            changed = card_after(change).reply
            if _facts(changed) == _facts(first.reply):
                raise Unwanted
            return changed
        if not is_certain:
            raise Unwanted
        return joined([Reply("后半句没有听明白，请核对。"), first.reply])
    return None


def _facts(reply: Reply) -> object:
    return reply.card and (reply.card.title, reply.card.facts)
