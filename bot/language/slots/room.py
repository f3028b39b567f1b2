"""除了书报其他都齐; 没有党旗，桌椅都有: what an activity room has and lacks, clause by clause [scoring 22]."""

import re
from collections.abc import Sequence
from dataclasses import dataclass

from bot.language.phrase import phrase

SAID_SINCE = "said_since"
"""The slot of a card with what has been said to it, the oldest first."""

_CLAUSE = phrase(
    "[，。；,;]|(?=其[他它余]|别的)|(?<=[^不])(?=但是?|就是|只是)|(?<=[有在齐全]) |(?<=[^八没]有..)(?=无[^误缺])|(?=(?<![不没是都短])缺[^，。；,;])"
)
_NOTHING_LACKS = phrase("没有?(?:什么|啥|任何)?(?:问题|毛病|[缺少错])|不[缺少]|无缺|不是缺")
_LACKS = phrase("[缺少差]|没有?|不[全齐够]|无(?!误)|除了?|坏|[待需要应]补|限期")
_IS_THERE_NOW = phrase("(?:[补配][齐上好全]|[修挂]好|[挂换]上|有)了|已经?(?:[补配][齐上好全]|[修挂]好)")
_ONLY_SUMS_UP = phrase("八有(?:检查)?不[全齐]全?$")
_A_WORD = 2


@dataclass(frozen=True, slots=True)
class Room:
    """By the names that were looked for. `unknown`: something is said to be missing that has none of them."""

    missing: frozenset[str]
    there: frozenset[str]
    made_good: bool
    unknown: bool


def room_told(words: str, names: Sequence[str]) -> Room:
    missing: set[str] = set()
    there: set[str] = set()
    waiting: set[str] = set()
    lacks = unknown = False
    for clause in filter(None, _CLAUSE.split(words)):
        named = {name for name in names if any(one in clause for one in _words_for(name))}
        is_bare = bool(named) and not _without(clause, names).strip("、和跟与 也还电教")
        if _LACKS.search(_NOTHING_LACKS.sub("", clause)) and not _is_made_good(clause):
            lacks, unknown = True, unknown or not (named | waiting or _ONLY_SUMS_UP.search(clause))
        elif not is_bare:
            lacks = False
        elif not lacks:
            waiting |= named  # 书报，档案都没有
            continue
        (missing if lacks else there).update(named | waiting)
        waiting = set()
    unknown = unknown or (not missing and _ONLY_SUMS_UP.search(words) is not None)
    return Room(
        frozenset(missing), frozenset(there - missing), any(map(_is_made_good, _CLAUSE.split(words))), unknown
    )


def _words_for(name: str) -> list[str]:
    """党旗誓词 is called by either half."""
    return [name[:_A_WORD], name[-_A_WORD:]]


def _without(clause: str, names: Sequence[str]) -> str:
    return re.sub("|".join(one for name in names for one in _words_for(name)), "", clause)


def _is_made_good(clause: str) -> bool:
    return _IS_THERE_NOW.search(clause) is not None and not re.search("[没未]", clause)


def is_of_its_items(words: str, names: Sequence[str]) -> bool:
    """还缺制度, 书报是有的: said to its card."""
    told = room_told(words, names)
    says_more = told.missing or (told.there and "确认" not in words)
    return bool(says_more) and not told.unknown and not re.search("记个?问题", words)
