"""十九催下，十三再等等; 她孩子病了先别催，另一个提醒下: who of those on a list is to be reminded, clause by clause [decision 100]."""

import re
from collections.abc import Sequence
from dataclasses import dataclass

from bot.language.marking.numbers import CHINESE, small
from bot.language.phrase import phrase
from bot.language.text.likeness import likest_of

LONGEST = 36
_URGES = phrase("催|提醒(?!我)|提个醒")
_IS_MORE = phrase("[：“？吗]|就说|告诉|[加带]一?句|让他|催过|催了|提醒过|提醒了|[之以天号日一二三四五底]前")
"""Words for them, a term, or a question: those are read elsewhere."""
_SPARES = phrase(
    "除[了开去外]|不[用要必急催管]|[别甭莫]|已经?|过(?:了|电话)|再?等等|再说|缓|算了|我(?:自己|当面|来|去)"
)
_THE_REST = phrase("其[他它余]|另外?[一两几那的]|剩下|别的|都")
_A_NUMBER = phrase(
    f"(?<![{CHINESE}\\d周期拜另这那])第?([{CHINESE}]{{1,3}}|\\d{{1,2}})(?![{CHINESE}\\d下个天号条月日次遍名位家点催起并块])"
)
_DAYS_LATE = phrase(f"([{CHINESE}]{{1,3}}|\\d{{1,3}})天")
_PLACES = {"前[面头边]那?一?个|[头第]一个": 0, "第二个": 1, "后[面头边]那?一?个|最后一?个": -1}
_OF_SEVERAL = phrase("[和跟、]第|[前后]面?[两二三四五几0-9]|倒数|第[三四五六七八九十0-9]+个")


@dataclass(frozen=True, slots=True)
class Listed:
    """A branch or a person, what else it is called by, and what the list says of it."""

    name: str
    called: Sequence[str]
    line: str
    numbers: Sequence[str] = ()


def may_pick(words: str) -> bool:
    return len(words) <= LONGEST and _URGES.search(words) is not None and not _IS_MORE.search(words)


def numbers_in(words: str) -> list[str]:
    """Those that may stand for a branch."""
    return _A_NUMBER.findall(words)


def picked(words: str, listed: Sequence[Listed]) -> list[str]:
    """Nobody where the words pick none, or all."""
    if len(listed) < 2 or _OF_SEVERAL.search(words):
        return []
    chosen, spared, has_rest = list[str](), list[str](), False
    for clause in re.findall("[^，。； ]+", words):
        named = _named_in(clause, listed)
        (spared if _SPARES.search(clause) else chosen).extend(named)
        has_rest = has_rest or (not named and _THE_REST.search(clause) is not None)
    if has_rest:  # who is named beside the rest has been dealt with
        chosen, spared = [], [*chosen, *spared]
    names = [one.name for one in listed if one.name not in spared and (one.name in chosen or not chosen)]
    return names if len(names) < len(listed) else []


def _named_in(clause: str, listed: Sequence[Listed]) -> list[str]:
    numbers = numbers_in(clause)
    by_name = [
        one.name
        for one in listed
        if any(name in clause for name in one.called) or not set(one.numbers).isdisjoint(numbers)
    ]
    by_place = [listed[at].name for words, at in _PLACES.items() if re.search(words, clause)]
    if by_name or by_place or not re.search("那[个家条]", clause):
        return by_name or by_place
    lengths = [small(one) for each in listed for one in re.findall(r"逾期(\d+)天", each.line)]
    longest = [max(lengths)] if lengths and re.search("最[久长]", clause) else []
    days = [f"逾期{one}天" for one in longest or map(small, _DAYS_LATE.findall(clause))]
    by_words = likest_of(clause, [one.line for one in listed])
    return [
        one.name
        for one, fits in zip(listed, by_words, strict=True)
        if any(late in one.line for late in days) or (fits and not days)
    ]
