"""二十一支部也是, 汤婷也一样: nothing but whom the same holds for."""

from bot.language.marking.items import as_items, numbered
from bot.language.marking.marks import BRANCH, DAY, ITEM, NAME
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_WHO = f"(?:(?:{NAME}|{BRANCH})(?:同志)?[、，和跟与 ]?)+"
_LIKEWISE = phrase(
    f"(?:[，。 ]|哦|对了|还有|那|再加上?)*{_WHO}(?:的|那边)?(?:也[是]?|都是?)?(?:有(?:这个|同样的?|一样的)问题|(?:一模)?一样|同理|同样|同上|这样|如此|(?<=也)是)的?[啊哈呀。！ ]*"
    "(?:(?<=[ 。])|，)?(?:(?<=[ 。，])[他她]?(?:[跟和同][我俺]|[我俺][们俩])[^，。 不没\ue000-\ue7ff]{2,8})?"
)
"""陆龙也是，跟我一个车"""


_ANOTHER_PROBLEM = phrase(
    f"(?:[，。 ]|那|还有)*(?:(?:{ITEM}|{DAY})[、和跟]?)+(?:那个|的)?(?:[也都]是?)?(?:一样|同样|同上|同理|照?这[样么](?:办|申请)?|如此|(?<=也)是)[的吧啊。]*"
)


def problems_likewise(said: Said) -> list[int]:
    """7号也一样"""
    return numbered(as_items(said)) if _ANOTHER_PROBLEM.fullmatch(said.text) else []


def likewise(said: Said) -> bool:
    return _LIKEWISE.fullmatch(said.text) is not None
