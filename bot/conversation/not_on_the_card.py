"""Words that would fit a card, and are of something else."""

from datetime import datetime

from bot.conversation import waiting
from bot.conversation.router import Message
from bot.language.cards.whole_matter import is_whole_by_itself
from bot.language.intents import WRITES, Intent, Understanding, Waiting
from bot.language.marking.cues import Cue
from bot.language.marking.problem_cues import ProblemCue
from bot.language.marking.said import Said
from bot.language.slots.fills import OF_ITEMS
from bot.language.slots.nudging import WORDS


def is_of_something_else(
    message: Message, alone: Understanding, said: Said, waits: Waiting, shown_at: datetime
) -> bool:
    return (
        all(is_whole_by_itself(said, alone, card) for card in waits.readings)
        or _is_of_another_problem(alone, said, waits)
        or _is_of_a_measure(said, waits)
        or _wants_somebody(alone, waits)
        or _is_of_no_message(message, said, waits, shown_at)
    )


def _is_of_another_problem(alone: Understanding, said: Said, waits: Waiting) -> bool:
    """1号整改完成了，王芳已经补学; 1号叫李娜跟进: it does not get what was said of 2号."""
    (card, *others), (told, *_) = waits.readings, alone.readings or waits.readings
    both = card.intent is told.intent is Intent.SUBMIT_ITEM and all(
        "note" in one.slots for one in (card, told)
    )
    is_another_step = card.intent is not told.intent and {card.intent, told.intent} <= OF_ITEMS & WRITES
    is_another = isinstance(told.slots.get("item"), int) and str(told.slots["item"]) != str(
        card.slots.get("item")
    )
    is_plain = alone.asked is None and not said.says(Cue.SLIPPED)
    return (both or is_another_step) and not others and is_another and is_plain


def _wants_somebody(alone: Understanding, waits: Waiting) -> bool:
    """想找书记聊聊, beside a reminder of his own."""
    is_a_reminder = waits.readings[0].slots.get("what") == "remind_me"
    return is_a_reminder and [one.slots.get("kind") for one in alone.readings] == ["human"]


def _is_of_a_measure(said: Said, waits: Waiting) -> bool:
    """措施改成…: no meeting has any."""
    return said.says(ProblemCue.ABOUT_THE_MEASURES) and waits.readings[0].intent in (
        Intent.PLAN_MEETING,
        Intent.LOG_MEETING,
    )


def _is_of_no_message(message: Message, said: Said, waits: Waiting, shown_at: datetime) -> bool:
    """改到周四下午4点, long after a word for somebody that names no time."""
    words = str(waits.readings[0].slots.get(WORDS, ""))
    if not words or message.at - shown_at <= waiting.JUST or not (said.names_a_day() and said.time()):
        return False
    on_card = message.reader.marked(words, message.sender, message.at)
    return not on_card.names_a_day() and on_card.time() is None and said.says(Cue.PUTS_RIGHT)
