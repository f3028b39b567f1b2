"""A change in everyday words does to a card what the plainest words for it do [decision 198]."""

from collections.abc import Callable
from contextlib import suppress
from functools import partial

from bot.chat import Reply
from bot.conversation import waiting
from bot.conversation.answer_and_change import AsTheNextMessage
from bot.conversation.change_by_change import is_before_him, may_be_changed
from bot.conversation.handling import Unwanted
from bot.conversation.router import Message
from bot.conversation.second_try import tried
from bot.language.cards.loose_change import in_plain_words, shifts_it
from bot.language.context.replies import proposes
from bot.store.pendings import Pending
from bot.store.work import Work


def answered(
    message: Message, card: Pending, usual: Callable[[], Reply], goes_on: AsTheNextMessage, work: Work
) -> Reply:
    """All that comes of the plain words is another card; where none does, the message is answered as it was said."""
    if not may_be_changed(message, card):
        return usual()
    marked = partial(message.reader.marked, speaker=message.sender, at=message.at)
    said, shown = marked(message.text), waiting.waits(card).readings
    words = in_plain_words(said, shown[0], marked)
    if not words or not is_before_him(message, card, work):
        return usual()
    with suppress(Unwanted), work.savepoint():
        now = tried(message, partial(goes_on, words, is_pieced=True), work)
        is_another_card = proposes(now.reply.text) and not now.reply.text.startswith(waiting.unchanged(card))
        if not now.wrote and is_another_card and now.waits != shown:
            return now.reply
        raise Unwanted
    if not shifts_it(said):
        return usual()
    with suppress(Unwanted), work.savepoint():
        if not (as_said := tried(message, usual, work)).wrote:
            return as_said.reply
        raise Unwanted
    return Reply(waiting.keeps_waiting(card))
