"""An order that is put as a question gets its card, and a question that is put as an order its answer [decision 194]."""

from dataclasses import replace
from functools import partial

from bot.chat import Reply
from bot.conversation.asked_along import AnswersAlone
from bot.conversation.in_doubt import NOT_SURE
from bot.conversation.read_anew import is_his_own
from bot.conversation.router import Message
from bot.conversation.second_try import SecondTry, Tried
from bot.language.choice.offering import SAY_YES
from bot.language.context import how_it_went, replies
from bot.language.context.as_a_question import as_questions, keeps_to_its_matter, names_a_thing
from bot.language.context.would_you import as_a_plain_order, without_its_softening
from bot.language.intents import WRITES, Intent
from bot.language.text.normalise import clean


def as_an_order(message: Message, goes_on: AnswersAlone) -> list[SecondTry]:
    """For when it would be answered as a question, or go out as one."""
    order = as_a_plain_order(clean(message.text)) if _is_for_us(message) else ""
    return [SecondTry(_is_needed, lambda: goes_on(order, is_pieced=True), _shows_it)] if order else []


def _is_needed(usual: Tried) -> bool:
    is_a_notice = any(one.intent is Intent.NOTIFY for one in usual.waits)
    is_offered = replies.proposes(usual.reply.text) or usual.reply.text.endswith(SAY_YES)
    return not usual.wrote and usual.reply.document is None and (is_a_notice or not is_offered)


def as_a_wish(message: Message, goes_on: AnswersAlone) -> list[SecondTry]:
    """…，可以吗 may well be a question: only for when little would be made of it."""
    wish = without_its_softening(clean(message.text)) if _is_for_us(message) else ""
    return [SecondTry(_has_led_nowhere, lambda: goes_on(wish, is_pieced=True), _has_a_card)] if wish else []


def _has_led_nowhere(usual: Tried) -> bool:
    return usual.is_poor or (not usual.wrote and how_it_went.has_no_answer(usual.reply.text))


def _has_a_card(second: Tried) -> bool:
    return not second.wrote and replies.proposes(second.reply.text)


def _shows_it(second: Tried) -> bool:
    return not second.wrote and replies.proposes_something_new(second.reply.text)


def as_a_question(message: Message, goes_on: AnswersAlone) -> list[SecondTry]:
    """For when it would get no answer, or be taken for a deed. What comes of it is a guess, and says so."""
    questions = as_questions(clean(message.text)) if _is_for_us(message) else []
    return [
        SecondTry(
            partial(_is_unanswered, message, one), partial(_guess, goes_on, one), partial(_answers, one)
        )
        for one in questions
    ]


def _is_for_us(message: Message) -> bool:
    return is_his_own(message) and not message.address.chat


def _guess(goes_on: AnswersAlone, question: str) -> Reply:
    reply = goes_on(question, is_pieced=True)
    return replace(reply, text=f"{NOT_SURE}\n{reply.text}")


def _is_unanswered(message: Message, question: str, usual: Tried) -> bool:
    """An offer to look something up gives way only to a question of the same kind."""
    is_answered = replies.is_hedged(usual.reply.text) or not (usual.is_poor or usual.waits)
    if usual.wrote or usual.reply.document or is_answered:
        return False
    if replies.proposes(usual.reply.text):
        return names_a_thing(clean(message.text))
    offered = {one.intent for one in usual.waits} - WRITES - {Intent.OTHER}
    return (
        not offered
        or message.reader.closely(question, message.sender, message.at).readings[0].intent in offered
    )


def _answers(question: str, second: Tried) -> bool:
    """A guess at a guess is none."""
    shown = second.reply.text.removeprefix(NOT_SURE).strip()
    is_something_else = second.wrote or second.waits or second.is_refused or second.reply.document
    tells_something = replies.tells_something(shown) and not how_it_went.has_no_answer(shown)
    return not is_something_else and tells_something and keeps_to_its_matter(question, shown)
