"""那天我出差了，不应该算缺席; 那次记错了，我去了: what somebody says against how he is down for a session [decision 147]."""

from enum import Enum, auto

from bot.language.marking import away
from bot.language.marking.said import Said
from bot.language.phrase import phrase


class HeWas(Enum):
    THERE = auto()
    EXCUSED = auto()


_OBJECTS = phrase(
    "(?:不(?:应?该|能)[算记]我?|不是(?:无故)?|(?:咋|怎么|为[啥什]么?)[^，。]{0,5})(?:缺[席勤]|旷)|缺[席勤][^，。]{0,6}(?:改成|[记算]错)"
    "|(?:那[次回天]|上(?:周|礼拜|星期).)的?[记算]错了"
)
_WAS_THERE = phrase("我(?:明明|是|人|确实|那天)*(?:去了|到了|来了|在场|参加了)(?:[的啊呀]|$|[，。 ])")
_WAS_EXCUSED = phrase(f"(?<![没有])请[了过]?假|{away.REASON}")
_OF_SOMETHING_ELSE = phrase("我们|[他她谁]|支部|规定|一般|学时|补学|志愿|撤|不请|[理事]由|没出差|[要得]出差")


def what_he_claims(said: Said) -> HeWas | None:
    words = said.words
    if not _OBJECTS.search(words) or _OF_SOMETHING_ELSE.search(words) or said.known():
        return None
    if _WAS_THERE.search(words):
        return HeWas.THERE
    return HeWas.EXCUSED if _WAS_EXCUSED.search(words) else None


_A_WEEKDAY = phrase("(?<![上这本])(?<![上这本]个)(?:周|礼拜|星期)[一二三四五]|[今明后]天|下周")


def may_be_to_come(said: Said) -> bool:
    return _A_WEEKDAY.search(said.words) is not None
