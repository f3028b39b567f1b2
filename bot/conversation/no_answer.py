"""5号退回 — 要补什么？ — 说错了，是6号: a second thought is not sent to a branch as the reason [decision 53]."""

from dataclasses import replace

from bot.chat import Reply
from bot.conversation import problem_named, waiting
from bot.conversation.card_of_a_step import number_on
from bot.conversation.for_others import shown_first
from bot.conversation.handling import own_matter, together
from bot.conversation.router import Message
from bot.language.context import stretches
from bot.language.context.another_number import Another, another_number
from bot.language.context.other_way import other_way
from bot.language.context.plain_word import is_plain
from bot.language.context.verdicts import Verdict
from bot.language.intents import Intent, Reading, Understanding, Waiting
from bot.language.marking.said import Said
from bot.store.pendings import Pending
from bot.store.work import Work

_OF_ONE_PROBLEM = frozenset({Intent.RETURN_ITEM, Intent.EXTEND_ITEM, Intent.OBJECT_ITEM})


def second_thought(message: Message, alone: Understanding, question: Pending, work: Work) -> Reply | None:
    """None where the words may well be what was asked for."""
    waits = waiting.waits(question)
    step = waits.readings[0]
    if question.shown or message.tap or step.intent not in _OF_ONE_PROBLEM or "item" not in step.slots:
        return None
    if waits.choices:
        return None  # it was asked which: a number is the answer
    said = message.reader.marked(message.text, message.sender, message.at)
    passes = Reading(Intent.VERIFY_ITEM, {"item": step.slots["item"]})
    other = _another(message, said, step, work)
    relents = is_plain(said, passes, alone=True) or other_way(said, waits) is not None
    if other is None and not (step.intent is Intent.RETURN_ITEM and relents):
        return None
    if other is not None and other.as_well:
        return Reply(f"一条一条来，{other.number}号请接着再说。{waiting.question(question)}")
    work.pending.drop(question.address)
    if other is None:
        return together(message, [shown_first(passes)], work)
    ruled = stretches.ruling(said.part(other.rest))
    if not other.slipped and (ruled in (Verdict.YES, Verdict.LATER) or not other.rest or said.asks):
        return own_matter(message, alone, work)
    return together(replace(message, answers=True), _of_the_other(message, other, waits), work)


def _another(message: Message, said: Said, step: Reading, work: Work) -> Another | None:
    """One that is open; where a day is asked for, a number is a day unless he says that he slipped."""
    other = another_number(said.words)
    if other is None or other.number == number_on(step):
        return None
    if step.intent is Intent.EXTEND_ITEM and not other.slipped:
        return None
    is_open = any(case.item.number == other.number for case in problem_named.open_ones(message, work))
    return other if is_open else None


def _of_the_other(message: Message, other: Another, waits: Waiting) -> list[Reading]:
    step = waits.readings[0]
    readings: tuple[Reading, ...] = (Reading(step.intent, {**step.slots, "item": {"number": other.number}}),)
    if other.rest:
        readings = (
            message.reader.settle(
                other.rest, message.sender, message.at, replace(waits, readings=readings)
            ).readings
            or readings
        )
    return [shown_first(one) for one in readings]
