"""Our question stands until it has its answer: nothing else is made of words that only put it off [decision 175]."""

from datetime import datetime

from bot.chat import Reply
from bot.conversation import waiting
from bot.conversation.for_others import shown_first
from bot.conversation.handling import together
from bot.conversation.not_of_it import is_a_guess
from bot.conversation.read_anew import is_his_own
from bot.conversation.router import Message
from bot.language.cards.no_answer_yet import is_the_reason, stalls
from bot.language.intents import Reading
from bot.store.pendings import Pending
from bot.store.work import Work


def is_a_fresh_question(pending: Pending, at: datetime) -> bool:
    return (
        bool(pending.readings)
        and not pending.shown
        and at - pending.asked_at <= waiting.JUST
        and not is_a_guess(pending)
    )


def answered(message: Message, question: Pending, work: Work) -> Reply | None:
    """None where it may be an answer like any other."""
    if not is_a_fresh_question(question, message.at) or not is_his_own(message) or message.address.chat:
        return None
    said, waits = message.reader.marked(message.text, message.sender, message.at), waiting.waits(question)
    if stalls(said, waits):
        return Reply(waiting.keeps_waiting(question))
    if not is_the_reason(message.text, waits):
        return None
    (step,) = waits.readings
    work.pending.drop(question.address)
    return together(message, [shown_first(Reading(step.intent, {**step.slots, "note": said.source}))], work)
