"""Who leaves our question for another matter is heard as if nothing waited, and told what stays undone [decision 187]."""

from bot.chat import Incoming, Reply
from bot.conversation import in_pieces, last_exchange, not_of_it, waiting
from bot.conversation.joining import joined
from bot.conversation.router import Message
from bot.language.cards.another_matter import is_another_matter
from bot.language.choice.labels import named
from bot.language.context.how_it_went import only_guesses
from bot.language.intents import WRITES, Understanding
from bot.store.pendings import Pending
from bot.store.work import Work

NO_MORE_OFFERED = "前面的选项已经放下了，那件事没有办。还要办的话，请再说一遍。"


def picks_what_is_gone(incoming: Incoming, work: Work) -> bool:
    """1, to a guess that another answer has followed. Elsewhere it only says that he has read it, and gets no answer."""
    address = str(incoming.address)
    if incoming.text != "1" or incoming.address.chat or work.pending.get(address):
        return False
    lately = [one for one, _ in work.inbox.answers(address, incoming.at - last_exchange.FRESH, 2)]
    return len(lately) == 2 and only_guesses(lately[1].text) and not lately[0].done


def is_left(pending: Pending, message: Message, alone: Understanding, work: Work) -> bool:
    if message.intent not in WRITES or message.tap or message.quoted or pending.expires_at <= message.at:
        return False
    said = message.reader.marked(message.text, message.sender, message.at)
    numbers = (str(one.slots["item"]) for one in alone.readings if isinstance(one.slots.get("item"), int))
    cases = filter(None, map(work.cases.get, numbers))
    his = [
        one.item.number for one in cases if message.sender.roles or one.item.branch == message.sender.branch
    ]
    return is_another_matter(said, alone, waiting.waits(pending), his)


def left_for(message: Message, alone: Understanding, work: Work) -> Pending | None:
    """The question that he leaves with this message. A card keeps waiting."""
    pending = waiting.current(message, work)
    return pending if pending and not pending.shown and is_left(pending, message, alone, work) else None


def drop(question: Pending, message: Message, work: Work) -> None:
    """With the words that led to it, which would be read once more with his next ones."""
    work.pending.drop(question.address)
    in_pieces.forget(message, work)
    last_exchange.forget(message, work)


def with_word_of(question: Pending, message: Message, reply: Reply) -> Reply:
    """Not of a mere guess of ours, and not before a whole group."""
    begun = waiting.waits(question).readings[0]
    if not_of_it.is_a_guess(question) or begun.intent not in WRITES or message.address.chat:
        return reply
    return joined([Reply(f"前面的“{named(begun)}”没有说完，没有办。"), reply])
