"""除了书报其他都齐; 没有党旗，桌椅都有: what an activity room has and lacks, clause by clause [scoring 22]."""

import re
from collections.abc import Sequence
from dataclasses import dataclass

from bot.language.phrase import phrase

SAID_SINCE = "said_since"
"""The slot of a card with what has been said to it, the oldest first."""

_CLAUSE = phrase("[，。；,;]|(?=其[他它余]|别的)|(?<=[^不])(?=但是?|就是|只是)")
_LACKS = phrase("(?<![不没])[缺少差]|没有?(?!问题|[缺少])|不[全齐够]|无(?!缺)|除了?|坏")
_IS_THERE_NOW = phrase("补[齐上好全]|配[齐上好]|[修挂]好|[挂换]上|有了|不缺")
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
        is_bare = bool(named) and not re.search("[有齐全在好]", clause.replace("八有", ""))
        if _LACKS.search(clause) and not _IS_THERE_NOW.search(clause):
            lacks, unknown = True, unknown or not (named | waiting or _ONLY_SUMS_UP.search(clause))
        elif not is_bare:
            lacks = False
        elif not lacks:
            waiting |= named  # 书报，档案都没有
            continue
        (missing if lacks else there).update(named | waiting)
        waiting = set()
    unknown = unknown or (not missing and _ONLY_SUMS_UP.search(words) is not None)
    return Room(frozenset(missing), frozenset(there - missing), bool(_IS_THERE_NOW.search(words)), unknown)


def _words_for(name: str) -> list[str]:
    """党旗誓词 is called by either half."""
    return [name[:_A_WORD], name[-_A_WORD:]]


def may_change_it(words: str) -> bool:
    """还缺制度, 书报是有的: said to its card."""
    return _LACKS.search(words) is not None or re.search("有的|有了|不缺|补[齐上]", words) is not None
