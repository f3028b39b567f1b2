"""What a card or an answer of the bot has suggested: whom to remind, in which words, which file, which star."""

import re
from collections.abc import Mapping

from bot.language.phrase import phrase

_REMINDERS: Mapping[str, Mapping[str, str | None]] = {
    "没签到的": {"what": None},
    "没补学的": {"duty": "make_up"},
    "整改没交的": {"duty": "rectification"},
    "问题清单没签收的": {"duty": "signature"},
    "该验收的": {"duty": "rectification"},
    "还要去查的": {"duty": "inspection"},
    "没登记党费的": {"duty": "dues"},
    "先锋创绩没登记的": {"duty": "pledge"},
    "还没谈心谈话的": {"duty": "talk"},
    "学时不够的": {"duty": "hours"},
    "志愿服务次数不够的": {"duty": "volunteering"},
    "该开小组会的": {"event": "group_meeting"},
    "没开齐会的": {"what": "behind"},
}


def reminds_of(shown: str) -> Mapping[str, str | None]:
    """Of the card of a reminder, the slots of the question who still owes that."""
    return next((slots for whom, slots in _REMINDERS.items() if f"【请确认】提醒{whom}" in shown), {})


A_CARD = "【请确认】"
_ITS_WORDS = phrase(
    f"{A_CARD}(?:转告|通知)[^\n]*?\n?内容：(.+?)。?\n(?:没有.{{2,6}}的支部|上一条待确认|确认请回复)",
    re.DOTALL,
)


def words_on(card: str) -> str:
    """Of a notice in somebody's own words; empty of any other card."""
    found = _ITS_WORDS.match(card)
    return found[1] if found else ""


_AN_EXPORT = phrase("“(导出[^”]{2,20})”")


def exports_suggested(shown: str) -> list[str]:
    """要名单请说“导出花名册”"""
    return list(dict.fromkeys(_AN_EXPORT.findall(shown)))


_ANOTHER_STAR = phrase("是否改报([一二三四])星")


def star_suggested(shown: str) -> int | None:
    found = _ANOTHER_STAR.search(shown)
    return "一二三四".index(found[1]) + 1 if found else None


TO_TELL_THEM = "通知大家"


def offers_to_tell_them(shown: str) -> bool:
    return f"说“{TO_TELL_THEM}”" in shown
