"""A question that only reads leaves the card as it is, whatever else could be made of its words [decision 157]."""

from collections.abc import Callable
from contextlib import suppress

from bot.chat import Reply
from bot.conversation import last_question, waiting
from bot.conversation.handling import Unwanted, together
from bot.conversation.joining import joined
from bot.conversation.last_exchange import FRESH
from bot.conversation.router import Message
from bot.conversation.second_try import tried
from bot.language.cards.taken_for_done import asks_what_came_of_it, would_tell_of_it
from bot.language.context.open_question import is_an_open_question
from bot.language.intents import Understanding
from bot.language.text.normalise import clean
from bot.store.pendings import Pending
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
        if first.waits == waiting.waits(card).readings:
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


def taken_for_done(message: Message, work: Work) -> Reply | None:
    """What has come of it is not answered of something older."""
    card = _just_shown(message, work) if asks_what_came_of_it(clean(message.text)) else None
    return Reply(waiting.keeps_waiting(card)) if card is not None else None


def with_what_waits(message: Message, alone: Understanding, reply: Reply, work: Work) -> Reply:
    """An answer that lacks what is on the card says why."""
    only_asks = bool(alone.readings) and all(one.intent in last_question.QUESTIONS for one in alone.readings)
    card = _just_shown(message, work) if only_asks and reply.card is None else None
    if card is None or waiting.is_named(card, reply):
        return reply
    is_of_it = any(would_tell_of_it(one, waiting.waits(card).readings) for one in alone.readings)
    return joined([reply, Reply(waiting.not_yet_in_it(card))]) if is_of_it else reply


def _just_shown(message: Message, work: Work) -> Pending | None:
    """The card, where it is the last thing that he has seen."""
    card = waiting.current(message, work) if message.tap is None and not message.address.chat else None
    if card is None or not card.shown or card.expires_at <= message.at or message.quoted:
        return None
    last = work.inbox.last_answer(str(message.address), message.at - FRESH)
    return card if last is not None and last[0].card is not None else None
