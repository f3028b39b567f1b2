"""那六号呢; 再看5号: behind all that is known of one problem, another number asks the same of that one [decision 217]."""

from bot.language.marking.numbers import CHINESE, small
from bot.language.phrase import phrase

ANOTHER_NUMBER = phrase(
    f"(?:那么?|还有|[再换][看调]?一?下?|[按说打看]错了?，)?第?([0-9]{{1,3}}|[{CHINESE}]{{1,3}})[号条](?:问题)?的?呢?[？。]?"
)
_IN_DETAIL = phrase("(?m)^第.{1,3}党支部[0-9]+号“[^\n]*\n  [0-9]+月[0-9]+日下达")


def in_full(words: str, shown: str) -> str:
    """Empty behind any other answer."""
    found = ANOTHER_NUMBER.fullmatch(words)
    return f"{small(found[1])}号问题怎么样了" if found and len(_IN_DETAIL.findall(shown)) == 1 else ""
