"""那天我出差了，不应该算缺席; 那次记错了，我去了: what somebody says against how he is down for a session [decision 147]."""

from enum import Enum, auto

from bot.language.marking import away
from bot.language.marking.said import Said
from bot.language.phrase import phrase


class HeWas(Enum):
    THERE = auto()
    EXCUSED = auto()


_OBJECTS = phrase(
    "[记算写弄搞]错|不(?:应?该|能)[算记]|不是(?:无故)?(?:缺[席勤]|旷)|(?:咋|怎么|为[啥什]么?)[^，。]{0,5}缺[席勤]|缺[席勤][^，。]{0,6}改成"
)
_WAS_THERE = phrase("我(?:明明|是|人|确实|那天)*(?:去了|到了|来了|在场|参加了)(?:[的啊呀]|$|[，。 ])")
_WAS_EXCUSED = phrase(f"(?<![没有])请[了过]?假|{away.REASON}")
_OF_OTHERS = phrase("我们|[他她谁]|支部|规定|一般")


def what_he_claims(said: Said) -> HeWas | None:
    words = said.words
    if not _OBJECTS.search(words) or _OF_OTHERS.search(words) or said.known():
        return None
    if _WAS_THERE.search(words):
        return HeWas.THERE
    return HeWas.EXCUSED if _WAS_EXCUSED.search(words) else None
