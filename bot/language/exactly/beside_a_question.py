"""周五出差请个假，怎么补学: a question never takes the place of the deed that is told before it [talk 26]."""

from collections.abc import Callable
from dataclasses import replace

from bot.language.choice.offering import only_asks
from bot.language.intents import WRITES, Intent, PartSaid, Sure, Understanding
from bot.language.marking.away import REASON
from bot.language.marking.marks import DAY, LENGTH
from bot.language.marking.mood import supposes
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.pruning.background import stands_alone

_TOLD_IN_FULL = {
    Intent.LEAVE: phrase(f"{DAY}.*(?:请个假|，请假|请假要?去?{REASON})，$"),
    Intent.LOG_STUDY: phrase(f"{DAY}.*自学了.*{LENGTH}"),
    Intent.MAKE_UP: phrase("已经补[完过]了，$"),
    Intent.LOG_MEETING: phrase(f"{DAY}.*(?:全到|全[员体]参加|实到)"),
}
_LAST_CLAUSE = phrase("(.{5,}，)([^，]{2,})")


def with_its_deed(said: Said, found: Understanding, part: Callable[[str], Understanding]) -> Understanding:
    """It may only have been recalled, so it is shown first."""
    return _each_by_itself(said, found, part) or _told_in_full(said, found, part)


_WHO_ELSE = phrase("(?:现在|那)?还[差剩有](?:谁|哪个|哪些人|几个人?|多少人?)[啊呀呢？。]*")


def _each_by_itself(
    said: Said, found: Understanding, part: Callable[[str], Understanding]
) -> Understanding | None:
    """今天开了支委会全到，这个月还差啥会: each half is plain by itself, and one of them got lost in the whole."""
    both = _LAST_CLAUSE.fullmatch(said.text)
    if both is None or supposes(said.words):
        return None
    told, asked = (said.aside().in_its_mood(one.rstrip("，")) for one in both.groups())
    who_else = _WHO_ELSE.fullmatch(asked.words) is not None
    if (
        told.puts_a_question
        or not asked.asks
        or not (told.names_a_day() or told.event())
        or not (who_else or stands_alone(asked.words))
    ):
        return None
    deed = part(told.words)
    intents = {one.intent for one in deed.readings}
    is_of_talks = who_else and intents == {Intent.LOG_TALK}
    words = "还有谁没谈话" if is_of_talks else asked.words
    question = part(words)
    is_whole = len(found.readings) > len(deed.readings) and found.asked is None and not is_of_talks
    if is_whole or (who_else and not is_of_talks) or not intents <= _ENTERED or not only_asks(question):
        return None
    if question.readings[0].intent is Intent.QUERY_RULE or question.readings[0].intent is Intent.OTHER:
        return None  # it is of what he has told
    if any(one.asked is not None or one.sure is not Sure.QUITE for one in (deed, question)):
        return None
    is_in_doubt = found.asked is not None or not intents <= {one.intent for one in found.readings}
    parts = (PartSaid(told.words, deed), PartSaid(words, question))
    each = Understanding((*deed.readings, *question.readings), None, parts)
    return replace(each, stands=said.words, turned=True) if is_in_doubt else each


_ENTERED = frozenset(
    {
        Intent.LOG_MEETING,
        Intent.LOG_TALK,
        Intent.LOG_STUDY,
        Intent.LOG_ACTIVITY,
        Intent.PLAN_MEETING,
        Intent.LEAVE,
    }
)


def _told_in_full(said: Said, found: Understanding, part: Callable[[str], Understanding]) -> Understanding:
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
