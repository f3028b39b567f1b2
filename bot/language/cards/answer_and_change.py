"""李婧，是昨天; 一周，说错了是2号: who answers our question may put right what he had said before it [decision 188]."""

from bot.language.marking.marks import (
    ANY_MARK,
    BRANCH,
    DAY,
    EVENT,
    ITEM,
    LENGTH,
    NAME,
    NUMBER,
    PART,
    TIME,
    kind_of,
)
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_VALUE = f"(?:{DAY}|{PART}|{TIME}|{LENGTH}|{NAME}|{BRANCH}|{ITEM}|{EVENT}|{NUMBER})"
_IN_TWO = phrase(
    "(?P<answer>[^，。；？！ ]{1,10})[，。；！ ]+(?:(?:[哦噢啊哎]|对了|另外|不过|但是)[，。 ]?)*(?P<change>[^？吗]{2,24})"
)
_SLIPPED = "(?:(?:不对|我?(?:刚才|前面)?[说记写打搞弄]错了)[，。 ]?)+"
_CHANGES = phrase(
    f"(?:(?:{_SLIPPED})?(?:时间|日期|日子)?(?:(?:其实|应该)?是|[改换][成为到在]?|还有|加上|给(?={NUMBER}))|{_SLIPPED}|(?={PART}?{TIME}))"
    f"{_VALUE}+[^，。]{{0,3}}。?|不是(?!我)[^，。]{{1,6}}[， ]?是[^，。]{{1,8}}。?"
)
_SLIP = phrase(f"^{_SLIPPED}是?")


def apart(words: str) -> tuple[str, str] | None:
    """What may be an answer, and what follows it."""
    found = _IN_TWO.fullmatch(words)
    return (found["answer"], found["change"]) if found else None


def as_a_change(change: Said, answer: Said) -> str:
    """As it would be said to a card. Empty where it is none, or puts the answer itself right: 周三，不对，周四."""
    kinds, answered = ({kind_of(one) for one in ANY_MARK.findall(said.text)} for said in (change, answer))
    is_one_more = change.text.startswith(("还有", "加上"))
    may_be = change.first(NAME) is not None if is_one_more else kinds.isdisjoint(answered)
    return _SLIP.sub("不对，是", change.words) if may_be and _CHANGES.fullmatch(change.text) else ""
