"""A question that compares figures needs no scene, but the question before it [decision 155]; nor does one for a rule [decision 176]."""

from dataclasses import replace

from bot.chat import Reply
from bot.conversation import last_question, waiting
from bot.conversation.handling import together
from bot.conversation.hearing import Sense
from bot.conversation.router import Message
from bot.language.figures import question, sheet
from bot.language.intents import Intent, Reading, Understanding
from bot.language.rulebook.question import OF_THE_RULEBOOK
from bot.store.work import Work


def answered(message: Message, sense: Sense, work: Work) -> Reply | None:
    """None where it is no such question."""
    goes_on = _going_on(message, work) if sense.may_compare else None
    if goes_on is None and message.slots.get("what") not in (question.FIGURES, *OF_THE_RULEBOOK):
        return None
    whole = goes_on or message.reading
    if not sense.only_reads:
        last_question.remember(message.address, message.text, Understanding((whole,)), message.at, work)
    return together(replace(message, intent=whole.intent, slots=whole.slots), [whole], work)


def _going_on(message: Message, work: Work) -> Reading | None:
    said = message.reader.marked(message.text, message.sender, message.at)
    last = last_question.just_before(message, work)
    waits = waiting.current(message, work)
    if last is None or (waits and (waits.asked_at >= last.asked_at or question.may_be_a_value(said))):
        return None
    before, asked = (
        last.readings[0]["slots"],
        message.reader.marked(last.question, message.sender, message.at),
    )
    is_of_figures = before.get("what") == question.FIGURES
    if sheet.wants_one(said):
        of_all = message.sender.roles and last.readings[0]["intent"] != Intent.EXPORT
        return sheet.going_on(said, before if is_of_figures else sheet.subject_of(asked) if of_all else {})
    before = before if is_of_figures else question.subject_of(asked)
    return question.going_on(said, before) if before else None
