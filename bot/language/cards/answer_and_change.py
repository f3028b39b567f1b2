"""李婧，是昨天; 一周，说错了是2号: who answers our question may put right what he had said before it [decision 188]."""

from bot.language.intents import Reading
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
    MarkKind,
    kind_of,
)
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_VALUE = f"(?:{DAY}|{PART}|{TIME}|{LENGTH}|{NAME}|{BRANCH}|{ITEM}|{EVENT}|{NUMBER})"
_IN_TWO = phrase(
    "(?P<answer>[^，。；？！ ]{1,24})[，。；！ ]+(?:(?:[哦噢啊哎]|对了|另外|顺便|不过|但是)[，。 ]?)*(?P<change>[^？吗]{2,24})"
)
_SLIPPED = "(?:(?:不对|我?(?:刚才|前面)?[说记写打搞弄]错了|我说的(?=是))[，。 ]?)+"
_VALUES = f"第?{_VALUE}+(?:党?小?组|[个人分楼]|[开谈学上]的|[的吧啊哈了。])*"
_IN_SO_MANY_WORDS = phrase(
    f"(?:{_SLIPPED}(?:应该)?是?|不是{_VALUES}[， ]?而?是|(?:时间|日期|日子)改[成为到在]?|(?:提前|推迟)到){_VALUES}"
)
_IN_PASSING = phrase(
    f"(?:(?:时间|日期|其实|应该)?是|[改换][成为到在]?|给(?={NUMBER})|(?={PART}?{TIME})){_VALUES}"
)
_NOT_THESE_WORDS = phrase("不是([^，。]{2,8})[， ]?是[^，。]{2,12}。?")
_ONE_MORE = phrase(f"(?:还有|加上)(?:[、和跟]?{NAME})+。?")
_OF_THE_HOUR = phrase("[早午晚夜]")
_SLIP = phrase(f"^{_SLIPPED}(?:应该)?是?")


def apart(words: str) -> tuple[str, str] | None:
    """What may be an answer, and what follows it."""
    found = _IN_TWO.fullmatch(words)
    return (found["answer"], found["change"]) if found else None


def is_outright(change: Said) -> bool:
    """It can be nothing but a correction."""
    return _IN_SO_MANY_WORDS.fullmatch(change.text) is not None


def as_a_change(change: Said, answer: Said, asked: Reading) -> str:
    """As it would be said to a card. Empty where it is none, or goes on with the answer: 周三，不对，周四; 明晚，八点."""
    denied = _NOT_THESE_WORDS.fullmatch(change.words)
    if denied and any(denied[1] in asked.slots.get(one, "") for one in ("text", "topic", "place")):
        return change.words
    is_one = (is_outright(change) or _IN_PASSING.fullmatch(change.text)) and _kinds(change).isdisjoint(
        _kinds(answer)
    )
    return _SLIP.sub("不对，是", change.words) if is_one or _ONE_MORE.fullmatch(change.text) else ""


def _kinds(said: Said) -> set[MarkKind]:
    hour = {MarkKind.TIME} if _OF_THE_HOUR.search(said.words) else set()
    return {*map(kind_of, ANY_MARK.findall(said.text)), *hour}
