"""Who asks for some problems by their state gets those and no others, whatever was spoken of before [decision 253]."""

from collections.abc import Callable

from bot.affairs import problems
from bot.chat import Reply
from bot.conversation import last_question, waiting
from bot.conversation.handling import together
from bot.conversation.hearing import MustWrite
from bot.conversation.router import Message
from bot.conversation.second_try import SecondTry, Tried, or_rather, tried
from bot.language.context import by_their_state, how_it_went
from bot.language.intents import Understanding
from bot.store.work import Work


def answered(message: Message, usual: Callable[[], Reply], work: Work, *, may_write: bool) -> Reply:
    """The usual answer, where that does something, or tells of the same problems.

    Raises:
        MustWrite: there is something to try, and only the writer can undo it.
    """
    if not message.sender.roles & problems.LOOKS_EVERYWHERE or not by_their_state.may_be_one(message.text):
        return usual()
    said = message.reader.marked(message.text, message.sender, message.at)
    asked = by_their_state.asked(said)
    if asked is None:
        return usual()
    if not may_write:
        raise MustWrite

    def listed() -> Reply:
        last_question.remember(message.address, message.text, Understanding((asked,)), message.at, work)
        return together(message, [asked], work)

    before = waiting.current(message, work)
    with work.savepoint(keep=False):
        meant = _told_of(tried(message, listed, work), work)

    def is_needed(first: Tried) -> bool:
        shown = first.reply.text
        if first.wrote or how_it_went.is_a_card(shown) or first.reply.document:
            return False
        if how_it_went.has_no_answer(shown) or how_it_went.only_guesses(shown) or first.is_refused:
            return True
        told, asks_back = _told_of(first, work), waiting.current(message, work) not in (None, before)
        if by_their_state.says_more(said):
            return asks_back or (bool(meant) and meant.isdisjoint(told))
        return told != meant or asks_back

    return or_rather(message, usual, [SecondTry(is_needed, listed, lambda one: not one.is_refused)], work)


def _told_of(answer: Tried, work: Work) -> set[str]:
    """By their numbers."""
    shown = answer.reply.text
    each = (one.item for one in work.cases.open())
    return {one.number for one in each if one.problem in shown and one.branch in shown}
