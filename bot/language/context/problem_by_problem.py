"""1号搞定，2号快了，3号延到25号: what is said of each problem, where only their list tells problems from days [decision 64]."""

import re
from collections.abc import Collection
from dataclasses import dataclass
from itertools import pairwise

from bot.language.marking.items import NO_PLACE
from bot.language.marking.numbers import CHINESE, small
from bot.language.phrase import phrase

LONGEST = 120
_N = f"(?:[0-9]{{1,3}}|[{CHINESE}]{{1,3}})"
_NUMBER = phrase(
    f"(?<![0-9月{CHINESE}])(?:问题(?P<behind>[0-9]{{1,3}})号?|(?P<before>{_N})号{NO_PLACE}(?:问题)?|第(?P<place>{_N})条(?:问题)?)"
)
_BEFORE_THE_LAST = phrase("(?:^|(?<=[，。； 、]))([0-9]{1,3})(?=、(?:[0-9]{1,3}、)*[0-9]{1,3}号)")
"""5、6号"""
_LEADS_TO_A_DAY = phrase("(?:[到至于在缺是等从]|月|延期|计划|预计|最[迟晚])$")
_FOLLOWS_A_DAY = phrase("[之以]?前|那天|[上下]午|回来|[到至][0-9]")
_OF_ALL_AGAIN = phrase("(?<=[，。； ])(?:[两三这][几两]?[个条])?(?:都|全部|均)")
_JOINS = phrase("[、和跟 ]?")
_OPENS = phrase("(?:[那好嗯，。： ]|报告一?下?|汇报一?下?|进度|书记|我们|支部|整改|情况)*")


@dataclass(frozen=True, slots=True)
class OfProblems:
    """The `words` that follow some `numbers`, up to the next problem; days in them are spelled as days."""

    numbers: tuple[str, ...]
    words: str

    def as_if_alone(self, number: str) -> str:
        return f"{number}号问题{_NEEDS_UNTIL.sub('申请延期到', self.words)}"

    @property
    def is_unfinished(self) -> bool:
        return bool(_NOT_YET.search(self.words) or not _IS_OVER.search(self.words))

    @property
    def is_put_off(self) -> bool:
        return _PUT_OFF.search(self.words) is not None

    @property
    def has_a_but(self) -> bool:
        return _BUT.search(self.words) is not None

    @property
    def only_tells_how_far(self) -> bool:
        return _NOT_YET.search(self.words) is not None or _BY_A_DAY.fullmatch(self.words) is not None


_NEEDS_UNTIL = phrase("^(?:不行，)?还?[得要](?:延|等)?到(?=[0-9]|月底|下)")
_NOT_YET = phrase(
    "快[好完了]|差不多|一半|基本|还没|没(?:法|有)?[改弄做整开定]|还在|正在|整改中|还[差要得]|在[补改弄做]|马上|再报|前?能[补改完]|先不|[要得]?等|需要时间|[0-9]0%|[五六七八九]成|大半|部分"
)
_PUT_OFF = phrase("暂时?[不缓]|先[不别放]|再[说看]")
_BUT = phrase("但|不过|没法|不了|[缺差补]")
_IS_OVER = phrase("[了啦咯]|已|搞定|办结|^(?:整改)?完成|^(?:ok|OK)|到位")
_BY_A_DAY = phrase(
    "(?:[今明后]天|[上下]午|月底|下?周.|[0-9]{1,2}日|[之以]?前)+(?:整改|[弄补改做])?(?:[完好交]|完成)?"
)


def may_name_several(text: str) -> bool:
    """A first look, before anything is looked up."""
    return text.count("号") + text.count("问题") + text.count("条") > 1


def problem_by_problem(words: str, numbers: Collection[str]) -> list[OfProblems]:
    """Nothing unless it begins with one of these problems and goes on to another."""
    words = _BEFORE_THE_LAST.sub(r"\1号", words)
    heads = _heads(words, numbers) if len(words) <= LONGEST else []
    if not heads or not _OPENS.fullmatch(words, 0, heads[0][0].start()):
        return []
    ends = [*(after[0].start() for _, after in pairwise(heads)), len(words)]
    told = [
        OfProblems(numbers, _NUMBER.sub(_as_a_day, its).strip("，。；： ").removesuffix("，另外"))
        for head, end in zip(heads, ends, strict=True)
        for numbers, its in _each_with_its_own(tuple(map(_number, head)), words[head[-1].end() : end])
    ]
    return told if len(told) > 1 else []


def _each_with_its_own(numbers: tuple[str, ...], words: str) -> list[tuple[tuple[str, ...], str]]:
    """2号和3号退回，2号缺11月的，3号看不清: what is said of all, and then of each."""
    again = [
        one
        for one in _NUMBER.finditer(words)
        if _number(one) in numbers and words[: one.start()].endswith(tuple("，。；： "))
        if not _FOLLOWS_A_DAY.match(words, one.end())
    ]
    if len(numbers) < 2 or not again or len(set(map(_number, again))) < len(again):
        return [(numbers, words)]
    of_all = _OF_ALL_AGAIN.search(words, again[-1].end())
    last = of_all.start() if of_all else len(words)
    ends = [*(one.start() for one in again[1:]), last]
    own = {_number(one): words[one.end() : end] for one, end in zip(again, ends, strict=True)}
    return [((number,), words[: again[0].start()] + own.get(number, "") + words[last:]) for number in numbers]


def _heads(words: str, numbers: Collection[str]) -> list[list[re.Match[str]]]:
    """Numbers side by side are one head; one that was named before is a day."""
    heads: list[list[re.Match[str]]] = []
    for found in _NUMBER.finditer(words):
        is_new = all(_number(one) != _number(found) for head in heads for one in head)
        is_a_day = _LEADS_TO_A_DAY.search(words, 0, found.start()) or _FOLLOWS_A_DAY.match(words, found.end())
        if _number(found) not in numbers or not is_new or (is_a_day and not found["behind"]):
            continue
        if heads and _JOINS.fullmatch(words, heads[-1][-1].end(), found.start()):
            heads[-1].append(found)
        else:
            heads.append([found])
    return heads


def _number(found: re.Match[str]) -> str:
    return str(small(found["behind"] or found["before"] or found["place"]))


def _as_a_day(found: re.Match[str]) -> str:
    return f"{_number(found)}日" if found["before"] and found[0].endswith("号") else found[0]
