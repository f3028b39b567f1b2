"""What every way of the scene needs: whether the words lead anywhere by themselves, and an answer that is only a sentence."""

from bot.language.exactly.addressing import PASSED_ON, TO
from bot.language.intents import NONE_OF_THESE, Intent, Sure, Understanding
from bot.language.marking.said import reading
from bot.language.slots.nudging import WORDS

NOTED = "noted"
"""The kind of talk that is answered with its slot `says`."""
_SAYS_LITTLE = frozenset({None, "remark", "simpler", "more what", "will come", "human"})
_RESEMBLE = frozenset({None, "paid", "paying", "will_come", "hand_in", "forms"})


def leads_nowhere(read: Understanding) -> bool:
    """By themselves the words would get a guess, or a question about what they leave out."""
    first, asked = read.readings[0], read.asked
    if first.intent is Intent.NOTIFY and first.slots.get(TO) == PASSED_ON and WORDS not in first.slots:
        return True  # he would be asked for the words
    if asked is not None:
        is_of_no_day = first.intent is Intent.LEAVE and {"date", "from", "name"}.isdisjoint(first.slots)
        return NONE_OF_THESE in asked.choices or asked.lacks in ("date", "event") or is_of_no_day
    if first.intent is Intent.OTHER:
        return first.slots.get("kind") in _SAYS_LITTLE
    return read.sure is not Sure.QUITE or (
        first.intent is Intent.HELP and first.slots.get("what") in _RESEMBLE
    )


def noted(says: str) -> Understanding:
    return Understanding((reading(Intent.OTHER, kind=NOTED, says=says),))
