"""A choice with more words, or several at once, is heard as the whole sentence that it stands for [decision 224]."""

from bot.chat import Reply
from bot.conversation import waiting
from bot.conversation.answer_and_change import AsTheNextMessage
from bot.conversation.router import Message
from bot.conversation.second_try import SecondTry, Tried
from bot.conversation.while_asked import is_a_fresh_question
from bot.language.cards.choice_and_more import in_full, pointed_at
from bot.language.context import how_it_went
from bot.language.intents import Intent
from bot.language.text.normalise import clean
from bot.store.pendings import Pending
from bot.store.work import Work


def second_try(
    message: Message, question: Pending | None, goes_on: AsTheNextMessage, work: Work
) -> list[SecondTry]:
    """Unless the usual answer has done that very deed for those very ones, with his words."""
    if question is None or message.tap or not is_a_fresh_question(question, message.at):
        return []
    waits = waiting.waits(question)
    pointed = pointed_at(clean(message.text), waits) if len(waits.readings) == 1 else None
    words = in_full(pointed, waits.readings[0]) if pointed else ""
    if pointed is None or not words:
        return []

    def is_needed(usual: Tried) -> bool:
        has_them = usual.wrote and all(one in usual.reply.text for one in pointed.heads)
        is_a_reason = waits.readings[0].intent is Intent.LEAVE
        return not (has_them and (is_a_reason or pointed.rest in usual.reply.text))

    def as_a_whole() -> Reply:
        work.pending.drop(question.address)
        return goes_on(words, is_pieced=True)

    def is_good(second: Tried) -> bool:
        is_its_card = (
            how_it_went.is_a_card(second.reply.text) and second.waits[0].intent is waits.readings[0].intent
        )
        return second.reply.document is not None or (is_its_card and not second.wrote)

    return [SecondTry(is_needed, as_a_whole, is_good)]
