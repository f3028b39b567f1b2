"""Which of several texts some words speak of: a problem is named by its matter, 党费那条."""

from collections.abc import Sequence

from bot.language.phrase import phrase

_WORD = phrase("[\u4e00-\u9fff]{2}")
_SAID_OF_ALL = phrase(
    "整改|问题|没有|支部|检查|完成|一个|一条|两个|我们|他们|申请|延期|材料|月份|已经|同志|不是|还是|这个|那个"
    "|[有没未].|.[没未]"
)


def likest_of(words: str, texts: Sequence[str]) -> list[bool]:
    """For each, whether it has the most of the words that the others have not."""
    said = _pairs(words)
    common = [_pairs(text) & said for text in texts]
    own = [
        sum(all(pair not in other for other in common if other is not pairs) for pair in pairs)
        for pairs in common
    ]
    most = max(own, default=0)
    return [many == most > 0 for many in own]


def telling_pairs(text: str, others: Sequence[str]) -> set[str]:
    """Those of its pairs of characters that tell it from the others."""
    return {pair for pair in _pairs(text).difference(*map(_pairs, others)) if not _TELLS_NOTHING.search(pair)}


_TELLS_NOTHING = phrase(
    "[没有未不缺的了过于人月还是就也都在和与及或个这那已一]|季度|党员|记录|学习|内容|更新|活动|主题|党日|支委|委会|[题员]党"
)


def _pairs(text: str) -> set[str]:
    pairs = {text[at : at + 2] for at in range(len(text) - 1)}
    return {pair for pair in pairs if _WORD.fullmatch(pair) and not _SAID_OF_ALL.fullmatch(pair)}


def share_in(words: str, problem: str) -> float:
    """The share of the words' pairs of characters that stand in the problem; 1 where they stand there whole."""
    if words in problem:
        return 1.0
    pairs = [words[at : at + 2] for at in range(len(words) - 1)]
    return sum(pair in problem for pair in pairs) / len(pairs) * 0.99 if pairs else 0.0


def are_alike(one: str, other: str) -> bool:
    """The same thing in other words: half of the shorter stands in the longer."""
    shorter, longer = sorted((one, other), key=len)
    pairs = [shorter[at : at + 2] for at in range(len(shorter) - 1)]
    return 2 * sum(pair in longer for pair in pairs) >= len(pairs)
