"""A question that compares figures needs no scene, but the question before it [decision 155]; nor does one for a rule [decision 176]."""

from dataclasses import replace
from functools import partial

from bot.chat import Reply
from bot.conversation import last_question, waiting
from bot.conversation.handling import together
from bot.conversation.hearing import Sense
from bot.conversation.router import Message
from bot.language.figures import asking, question, sheet
from bot.language.intents import Intent, Reading, Understanding
from bot.language.rulebook.question import OF_THE_RULEBOOK
from bot.store.work import Work

LAST_FEW = 8
_NEED_NO_SCENE = (question.FIGURES, sheet.SHEET, *OF_THE_RULEBOOK)


def answered(message: Message, sense: Sense, work: Work) -> Reply | None:
    """None where it is no such question."""
    goes_on = _going_on(message, work) if sense.may_compare else None
    if goes_on is None and message.slots.get("what") not in _NEED_NO_SCENE:
        return None
    whole = goes_on or message.reading
    if not sense.only_reads:
        last_question.remember(message.address, message.text, Understanding((whole,)), message.at, work)
    return together(replace(message, intent=whole.intent, slots=whole.slots), [whole], work)


def _going_on(message: Message, work: Work) -> Reading | None:
    marked = partial(message.reader.marked, speaker=message.sender, at=message.at)
    said = marked(message.text)
    last = last_question.just_before(message, work)
    waits = waiting.current(message, work)
    is_a_sheet = last is not None and last.readings[0]["slots"].get("what") == sheet.SHEET
    if not is_a_sheet and not (waits and waits.shown) and sheet.speaks_of_a_column(said):
        answers = work.inbox.answers(str(message.address), message.at - last_question.FRESH, LAST_FEW)
        sent = marked(next(filter(None, (sheet.as_it_was_sent(one.text) for one, _ in answers)), ""))
        if earlier := sheet.by_itself(sent):
            return sheet.going_on(said, earlier, sent)
    if last is None or (waits and (waits.asked_at >= last.asked_at or question.may_be_a_value(said))):
        return None
    before = Reading(Intent(last.readings[0]["intent"]), last.readings[0]["slots"])
    return asking.going_on(said, message.reading, before, last.question, marked)
