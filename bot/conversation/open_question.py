"""A question that only reads leaves the card as it is, whatever else could be made of its words [decision 157]."""

from collections.abc import Callable
from contextlib import suppress

from bot.chat import Reply
from bot.conversation import last_question, waiting
from bot.conversation.handling import Unwanted, together
from bot.conversation.joining import joined
from bot.conversation.router import Message
from bot.conversation.second_try import tried
from bot.language.context.open_question import is_an_open_question
from bot.language.intents import Understanding
from bot.store.work import Work


def beside_a_card(message: Message, alone: Understanding, usual: Callable[[], Reply], work: Work) -> Reply:
    """The `usual` answer, unless that would change the card. Then he is told that it still waits."""
    only_asks = bool(alone.readings) and all(one.intent in last_question.QUESTIONS for one in alone.readings)
    card = waiting.current(message, work) if only_asks and message.tap is None else None
    if card is None or not card.shown or card.expires_at <= message.at or message.address.chat:
        return usual()
    if not is_an_open_question(message.reader.marked(message.text, message.sender, message.at)):
        return usual()
    with suppress(Unwanted), work.savepoint():
        first = tried(message, usual, work)
        if first.waits == waiting.waits(card).readings and not first.reply.text.startswith(
            waiting.unchanged(card)
        ):
            return first.reply
        raise Unwanted
    still = Reply(waiting.keeps_waiting(card))
    with suppress(Unwanted), work.savepoint():
        second = tried(message, lambda: together(message, alone.readings, work), work)
        if alone.asked is None and waiting.current(message, work) == card:
            last_question.remember(message.address, message.text, alone, message.at, work)
            return joined([second.reply, still])
        raise Unwanted
    return joined([Reply("这一句请等下再问。"), still])
