"""这张是3号的; 刚才的照片是3号的，不是1号的: which problem something that was sent belongs to."""

from bot.language.marking.numbers import CHINESE, small
from bot.language.phrase import phrase
from bot.language.text.courtesy import ON_SECOND_THOUGHT
from bot.language.text.likeness import telling_pairs

_N = f"第?(?:[0-9]{{1,3}}|[{CHINESE}]{{1,3}})[号条](?:问题)?"
_SENT = "把?(?:我?刚才?发?的?|上面的?|最后)?(?:[这那]?(?:[一两三几]?[张份]|些)(?:照片|图片?|文件|材料)?|[这那]?个?(?:照片|图片?|文件|材料))"
_NOT_THAT = f"(?:不是{_N}的?[，。 ]?)?"
_BELONGS = phrase(
    f"{ON_SECOND_THOUGHT}{_SENT}[，。 ]?(?:[发传归放]错了[，。 ]?)?{_NOT_THAT}(?:都|其实|应该)*(?:是|属于|[改归放挪移][到在成]?)"
    f"第?(?P<number>[0-9]{{1,3}}|[{CHINESE}]{{1,3}})[号条](?:问题)?的?[，。 ]?{_NOT_THAT}"
)
_A_MONTH = phrase(f"[0-9{CHINESE}]{{1,2}}月(?![0-9{CHINESE}])")
_SO_MANY = phrase("(?:[这那]|最后)([一两三]?)[张份个]")


def belongs_to(words: str) -> str:
    """The number; empty where anything else is said."""
    found = _BELONGS.fullmatch(words)
    return str(small(found["number"])) if found else ""


def how_many_sent(words: str) -> int | None:
    """这张, 最后两张; None of 这些."""
    found = _SO_MANY.search(words)
    return small(found[1] or "一") if found else None


def is_of_a_lesson(words: str) -> bool:
    return "课" in words or "学" in words


def names_what_lacked(words: str, reason: str) -> bool:
    """A word or a month of the reason for which a problem was sent back."""
    months = set(_A_MONTH.findall(words)) & set(_A_MONTH.findall(reason))
    return bool(months) or any(pair in words and "补" not in pair for pair in telling_pairs(reason, []))
