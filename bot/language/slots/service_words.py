"""Who took part in a service, and other words for what it was for."""

from collections.abc import Sequence

from bot.language.phrase import phrase
from bot.language.slots.activities import A_SERVICE

_CLAUSE = phrase("[^，。；\n]+")
_HE_TOO = phrase("(?<![帮给替])[我俺咱]|一[起块]|也|(?:^|[周日号天都一二三四五六])[和跟与同带陪]")


_OTHER_WORDS = phrase(
    "(?:[^。]*?不是(?P<old>[^，。 是]{2,12})[，。 ]?而?是|(?:不对[，。 ]?)?(?:应该?)?[改换写][成为])(?P<new>[一-鿿]{2,16}?)"
    "(?:[，。 ]?[你您]?[帮给]?我?改一?下)?[吧啊哈。]*"
)
_A_PLACE = phrase("(?:[社小]区|[村院校站]|街道|广场|公园|小学|中学)$")
_IS_NO_TOPIC = phrase("志愿|共建|结对|党课|培训|学习|自学|谈[心话]|诺|[我他她没不了的]|别|大家|全")


def topic_instead(marked: str, topic: str) -> str:
    """改成防诈骗宣传; 不是小区是敬老院: words without a day, a name or a number can only be what it was for."""
    found = _OTHER_WORDS.fullmatch(marked)
    if found is None or _IS_NO_TOPIC.search(found["new"]) or (found["old"] or "") not in topic:
        return ""
    if found["old"]:
        return topic.replace(found["old"], found["new"])
    return found["new"] if A_SERVICE.search(found["new"]) or _A_PLACE.search(found["new"]) else ""


def is_only_of_them(names: Sequence[str], words: str) -> bool:
    """我周六去的，陈立周日去的: of several services, the clause that names them does not count him in."""
    theirs = [one for one in _CLAUSE.findall(words) if any(name in one for name in names)]
    return bool(theirs) and not any(map(_HE_TOO.search, theirs))


_WITH_WHOM = phrase("[，, ][和跟][^，, ]+$")


def ends_with_his_company(names: Sequence[str], words: str) -> bool:
    """志愿服务3小时 跟高翔: nobody is named before the 跟."""
    found = _WITH_WHOM.search(words)
    return found is not None and bool(names) and all(one in found[0] for one in names)
