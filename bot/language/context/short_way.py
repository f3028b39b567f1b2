"""签到, 周五学习已参加: said most often, and about nothing else. Nothing that went before changes what it means."""

from operator import add

from bot.domain.activity import EVENT_NAMES
from bot.domain.people import Roster
from bot.language.context.referring import may_point_back
from bot.language.exactly.doubts import forgotten
from bot.language.exactly.signing import may_sign_in_others
from bot.language.intents import Intent, Understanding
from bot.language.phrase import phrase

_OTHERS = phrase("[给帮替他她都们俩仨]|大家|[老小](?!组)[\u4e00-\u9fff]")
_OF_AN_HOUR = phrase("[上下]午|早上|[0-9]点|都|均|[月年]|季度|[上下]个?(?:周|星期|礼拜)|节前|期间")
"""The day may have two meetings; or it is of several people, or of another time."""
_SESSION = f"(?:{'|'.join(EVENT_NAMES.values())}|学习|周五学习日|党员大会|民主评议)"
_BARE = phrase(
    f"(?:签到[ ，]?{_SESSION}?|{_SESSION}[ ，]?签到|我参加了(?:[今昨]天|\\d\\d?天前)的{_SESSION})[。！]?"
)


def is_bare(text: str) -> bool:
    """It has no word but the deed, its session and its day: no last look can find anything in it [decision 186]."""
    return _BARE.fullmatch(text) is not None


def speaks_for_itself(text: str, understanding: Understanding, roster: Roster, branch: str) -> bool:
    """Of somebody of that branch. 签 alone may be of a problem."""
    if understanding.asked is not None or len(text) == 1 or len(understanding.readings) != 1:
        return False
    if understanding.readings[0].intent is not Intent.CHECK_IN or may_point_back(text) or "也参加" in text:
        return False
    if forgotten(text) is not None or _OF_AN_HOUR.search(text) or "错" in text:
        return False
    return not may_sign_in_others(text) or not _names_others(text, roster, branch)


def _names_others(text: str, roster: Roster, branch: str) -> bool:
    """Roughly, and quickly: most people sign in themselves alone."""
    if _OTHERS.search(text) is not None:
        return True
    return not roster.short_names(branch).isdisjoint(map(add, text, text[1:]))
