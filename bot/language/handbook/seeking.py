"""What a question about the rules looks for, and how much of it a passage holds.

The little words that ask are left out; what remains counts the more the rarer it is, and most where it stands nowhere
in the handbook. So a question about something else finds nothing, rather than the next best passage.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from math import log

from bot.domain.writings import Passage
from bot.language.phrase import phrase

_ASKS = phrase(
    "(?:请问|问一下|我想知道|想问一?下?|手册|规定|制度|应知应会)(?:里|上|中)?(?:是|有没有|有|对)?(?=.)"
    "|多长时间|多久|多长|多大|多少(?!数)|为什么|为啥"
    "|(?:怎么|咋|怎样|如何)(?:个)?(?:办理?|样|念|说的?|写|算的?|弄|搞|评|处理|规定的?|收|走|回事)?"
    "|(?:什么|哪些|啥)(?:时候|情况|程序|手续|内容|条件|要求|规定|流程|标准|意思|东西|步骤)?"
    "|哪(?:儿|里|天|年|[几一]?[个种条项位])?|几(?=[个天年次月号点种名位条项])[个种名位条项]?|几|谁"
    "|能不能|可不可以|可以|能否|有没有|是不是|要不要|用不用|需不需要|需要|应该|应当|会不会|会(?=怎|被|扣)|必须|是否"
    "|来不来?得?及|我们|你们|咱们|[我您你咱]|一下|请(?![假书示])|[吗呢吧么呀啊嘛的了要是有得就才都也还和与该把被]|到(?![期会])|在(?!职)|去了?|找|管|干(?!部)"
    "|当(?![事选])|算(?=脱|不|是)|从(?=哪|什|何)|(?<=[年月周天])(?:要|得)?(?=[开上交谈讲学])"
)
_OR_NOT = phrase(r"能(?=.{1,8}[不没冇][啊呀嘛咯]?[？?。 ]*$)|[不没冇][啊呀嘛咯]?[？?。 ]*$")
"""预备党员能投票不: whether, and no word of the rules."""
_BREAK = phrase(r"[^\u4e00-\u9fff0-9a-zA-Z]+")

_ALSO: Mapping[str, str] = {
    "批假": "请假批准", "准假": "请假批准", "转正": "转为正式党员", "政审": "政治审查", "年纪": "满岁", "岁数": "满岁", "走不动": "行动不便",
    "丢了": "遗失", "婚事": "婚丧", "结婚": "婚丧", "喜事": "婚丧", "不来": "不参加", "缺课": "缺席", "开除": "除名",
    "介绍人": "入党介绍人", "写申请": "书面申请", "党员大会": "支部党员大会", "大会": "支部党员大会", "支委会": "支部委员会", "钱": "元",
    "换届": "任期届满", "过期": "有效期", "投票": "表决", "老同志": "年老", "老党员": "年老", "调走": "调动工作", "调动": "调动工作",
}  # fmt: skip
"""Everyday words, and what rules say instead."""
_EVERYDAY = phrase("|".join(sorted(_ALSO, key=len, reverse=True)))

_NUMBER = "[一二三四五六七八九十两半百千0-9]+"
_ANSWERS = (
    (phrase("多久|多长|几(?:天|年|个?月|周|号|点)|什么时候|哪天|多大"), phrase(f"{_NUMBER}(?:个?月|天|日|年|周|岁|时|小时)|每(?:年|月|季度|周)")),
    (phrase("多少|几|比例"), phrase(f"{_NUMBER}(?:个|名|人|次|元|学时|分之|成|种|项)|百分之|半数|一半")),
    (phrase("谁|哪(?:个|位)"), phrase("由[^，。；]{0,12}(?:批准|负责|主持|决定|审批|讲|研究)")),
    (phrase("(?:怎么|咋|如何)(?:算|交|收)"), phrase("计算|百分之")),
)  # fmt: skip
"""What is asked for, and how an answer to it looks."""

NOWHERE, ALONE = 1.5, 0.3
"""How much more a word counts that the handbook does not know, and how much less a single character."""
HEADED, SCATTERED = 0.9, 0.2
"""What a word is worth that stands in the heading, or whose characters stand here and there."""
FIRST, FITTING, NEAR = 0.15, 0.15, 24
"""What it adds that a passage begins with the matter, and that it tells what is asked for, within so many characters."""


ENOUGH, ALIKE, OFFERED = 0.6, 0.06, 3
"""So much must a passage hold to be an answer; those that are so nearly as good are offered, so many at most.

Measured on tests/handbook: with less, questions are answered that the handbook says nothing of.
"""


@dataclass(frozen=True, slots=True)
class Sought:
    """The words a question is about, and how an answer to it looks."""

    words: tuple[str, ...]
    answer: re.Pattern[str] | None = None

    @property
    def pairs(self) -> list[str]:
        """Everything that passages are to be looked up by."""
        said = [one for word in self.words for one in (word, _ALSO.get(word, ""))]
        return list(dict.fromkeys(pair for one in said for pair in pairs(one)))


def sought(question: str) -> Sought:
    marked = _EVERYDAY.sub(lambda found: f"，{found[0]}，", _OR_NOT.sub("", question))
    words = (word for part in _BREAK.split(marked) for word in _cut(part))
    looks = next((looks for asks, looks in _ANSWERS if asks.search(question)), None)
    return Sought(tuple(dict.fromkeys(words)), looks)


def _cut(part: str) -> list[str]:
    return [part] if part in _ALSO else [word for word in _BREAK.split(_ASKS.sub("，", part)) if word]


def pairs(text: str) -> Iterator[str]:
    """Every two characters that stand side by side."""
    for part in _BREAK.split(text):
        yield from (part[at : at + 2] for at in range(len(part) - 1))


@dataclass(frozen=True, slots=True)
class Rarity:
    """In how many of all passages each pair stands."""

    counts: Mapping[str, int]
    passages: int

    def of(self, pair: str) -> float:
        return log((self.passages + 1) / (self.counts.get(pair, 0) + 0.5))

    def knows(self, pair: str) -> bool:
        return self.counts.get(pair, 0) > 0

    @property
    def nowhere(self) -> float:
        return log((self.passages + 1) / 0.5) * NOWHERE


Weighed = Sequence[tuple[str, Sequence[float]]]
"""The words that are sought, with what each of their characters counts."""


def weighed(what: Sought, rarity: Rarity) -> Weighed:
    return [(word, _weights(word, rarity)) for word in what.words]


def held(what: Weighed, passage: Passage) -> float:
    """How much of what is sought stands in the passage: from 0 to 1."""
    whole = sum(max(weights) for _, weights in what)
    return (
        sum(max(weights) * _share(word, weights, passage) for word, weights in what) / whole if whole else 0.0
    )


def _share(word: str, weights: Sequence[float], passage: Passage) -> float:
    said = _part_of(word, weights, passage)
    also = _ALSO.get(word)
    return said if also is None else max(said, _part_of(also, [1.0] * len(also), passage))


def _part_of(word: str, weights: Sequence[float], passage: Passage) -> float:
    return sum(weight * _stands(word, at, passage) for at, weight in enumerate(weights)) / sum(weights)


def _stands(word: str, at: int, passage: Passage) -> float:
    around = _around(word, at)
    if any(pair in passage.text for pair in around) or (not around and word in passage.text):
        return 1.0
    if any(pair in passage.heading for pair in around):
        return HEADED
    return SCATTERED if word[at] in passage.text else 0.0


def _around(word: str, at: int) -> list[str]:
    """The pairs that a character is part of."""
    return [word[start : start + 2] for start in (at - 1, at) if 0 <= start < len(word) - 1]


def _weights(word: str, rarity: Rarity) -> list[float]:
    """Of each character: as rare as the pair it is known from; most where two side by side are unknown."""
    known = [[pair for pair in _around(word, at) if rarity.knows(pair)] for at in range(len(word))]
    return [
        max(map(rarity.of, pairs))
        if pairs
        else ALONE * rarity.nowhere
        if all(known[beside] for beside in (at - 1, at + 1) if 0 <= beside < len(word))
        else rarity.nowhere
        for at, pairs in enumerate(known)
    ]


def fits(what: Sought, passage: Passage) -> float:
    """Of two passages that hold the same, which is more likely the answer: it begins with the matter, and tells what is asked for."""
    places = [found.end() for word in what.words for found in re.finditer(re.escape(word), passage.text)]
    places += [NEAR // 2 for word in what.words if word in passage.heading]
    begins = FIRST * (1 - min(min(places, default=NEAR), NEAR) / NEAR)
    if what.answer is None:
        return begins
    answers = [found.start() for found in what.answer.finditer(passage.text)]
    if not answers:
        return begins - FITTING
    nearest = min((answer - place for answer in answers for place in places if answer >= place), default=NEAR)
    return begins + FITTING * (1 - min(nearest, NEAR) / NEAR)
