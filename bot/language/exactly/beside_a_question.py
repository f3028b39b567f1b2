"""周五出差请个假，怎么补学: a question never takes the place of the deed that is told before it [talk 26]."""

from collections.abc import Callable
from dataclasses import replace

from bot.language.intents import WRITES, Intent, PartSaid, Sure, Understanding
from bot.language.marking.marks import DAY, LENGTH
from bot.language.marking.mood import supposes
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_TOLD_IN_FULL = {
    Intent.LEAVE: phrase(f"{DAY}.*(?:请个假|，请假)，$"),
    Intent.LOG_STUDY: phrase(f"{DAY}.*自学了.*{LENGTH}"),
    Intent.MAKE_UP: phrase("已经补[完过]了，$"),
    Intent.LOG_MEETING: phrase(f"{DAY}.*(?:全到|全[员体]参加|实到)"),
}
_LAST_CLAUSE = phrase("(.{5,}，)([^，]{3,})")


def with_its_deed(said: Said, found: Understanding, part: Callable[[str], Understanding]) -> Understanding:
    """It may only have been recalled, so it is shown first."""
    both = (
        _LAST_CLAUSE.fullmatch(said.text) if WRITES.isdisjoint(one.intent for one in found.readings) else None
    )
    meant = [intent for intent, words in _TOLD_IN_FULL.items() if both and words.search(both[1])]
    if both is None or not meant or found.parts or supposes(said.words):
        return found
    told, asked = (said.aside().in_its_mood(one.rstrip("，")) for one in both.groups())
    if told.puts_a_question or not asked.puts_a_question:
        return found
    deed = part(told.words)
    if deed.asked is not None or deed.sure is not Sure.QUITE or deed.readings[0].intent not in meant:
        return found
    parts = (PartSaid(said.words, found), PartSaid(told.words, deed))
    both_read = replace(
        found, readings=(*found.readings, *deed.readings), parts=parts, stands=said.words, turned=True
    )
    return both_read if found.asked is None else replace(deed, stands=told.words, turned=True)
