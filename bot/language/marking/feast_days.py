"""中秋节前一天, 国庆假期最后一天, 正月初八: a day that is named by a feast [decision 197].

A feast is a day only where the words around it make it one: 端午包粽子 and 庆七一 tell what was done.
"""

import re
from dataclasses import replace

from bot.language.marking.days import Counted, Day
from bot.language.marking.feasts import FIXED, NAMES, Feast, Of
from bot.language.marking.marks import EVENT, NAME, MarkKind, Marks
from bot.language.marking.numbers import small
from bot.language.phrase import phrase

_FROM_NEW_YEAR = {"除夕": -1, "大年三十": -1, "年三十": -1, "元宵": 14}
_OF_THREE_DAYS = ("清明", "端午", "中秋")
_ANY = "|".join(sorted((*NAMES, *_FROM_NEW_YEAR), key=len, reverse=True))
_MAY_BE = phrase(f"{_ANY}|正月|大年|过年")
_NO_NUMBER = "(?<![周期拜月第一二三四五六七八九十0-9])"
"""周五一早, 二十一那天"""
_FEAST = (
    f"(?:(?:{_NO_NUMBER}|(?![三五六七八十]))(?P<name>{_ANY})(?:节|(?<=五四)青年节|(?<=五一)劳动节|(?<=六一)儿童节)?"
    "|(?:正月|大年(?=初))(?P<of_the_moon>初[一二三四五六七八九十]|十[一二三四五六七八九]|二十[一二三四五六七八九]?))"
)
_FREE = "(?:小?长假|假期|放假)"
_BY_WHAT_FOLLOWS = phrase(
    f"{_FEAST}(?:"
    f"(?P<free>{_FREE})?的?(?:第(?P<nth>[一二三四五六七八1-8])天|(?P<first>头一?天)|(?P<last>最后一天)|(?P<side>[前后])一天)"
    f"|(?P<over>{_FREE}结束)(?=为止|$|[，。])"
    f"|当天|[那这][天日]|那个(?=周五|星期五)|(?=[上下]午|中午|早|晚(?!会)|前几天)|(?=的{EVENT})(?:(?<=[五七八]一|五四|元旦|国庆)|(?<=[一四旦庆党]节)))"
)
_UP_TO_IT = phrase(
    f"(?:(?<=[延缓给假号日醒停期限][到至])|(?<=^到)){_FEAST}(?![节以之前后过假放长小期那劳青儿])"
)
_BY_ITSELF = phrase(
    f"(?<![^，。 我从])(?!春节|国庆|五一|劳动节){_FEAST}(?=我?(?:在家|值班)?(?:自学|请个?假|提醒我|回来)|(?<![三五六七八十].)(?:[到至](?:[0-9一十]|正月|大年)|参加了|参加(?=.*志愿)|组织了|[做搞]了|[和跟]{NAME}))"
)
"""The long holidays are more than a day."""
_OF_NO_OTHER_MEANING = phrase(f"(?=正月|大年初){_FEAST}")
_AT_NEW_YEAR = phrase("除夕|年三十|春节|过年|正月|大年")
_BARE = phrase(
    "(?<=[到至])(?=初[一二三四五六七八九十](?:$|[，。请休]))|(?<=[到至，])(?=初[一二三四五六七八九十](?:回来|上班))"
)
"""除夕到初七"""


def mark_feast_days(text: str, marks: Marks) -> str:
    """Before 十一 and 初八 are taken for numbers."""
    if not _MAY_BE.search(text):
        return text
    text = _BARE.sub("正月", text) if _AT_NEW_YEAR.search(text) else text
    for way in (_BY_WHAT_FOLLOWS, _UP_TO_IT, _BY_ITSELF, _OF_NO_OTHER_MEANING):
        text = way.sub(lambda found: _marked(found, marks), text)
    return text


def _marked(found: re.Match[str], marks: Marks) -> str:
    said = {name: words for name, words in found.groupdict().items() if words}
    is_a_number = found[0] in ("十一", "三八", "六一")
    is_no_term = "over" in said and not found.string.endswith(("到", "至"), 0, found.start())
    if is_a_number or is_no_term:
        return found[0]
    may_be_the_holiday = found.re.pattern == _BY_ITSELF.pattern and said.get("name") in _OF_THREE_DAYS
    day = replace(_day(said), worked_out=True) if may_be_the_holiday else _day(said)
    return marks.put(MarkKind.DAY, day, found[0])


def _day(said: dict[str, str]) -> Day:
    """Which days are free is often a guess until the year's decree is out, so a day of those is shown first."""
    name = said.get("name", "春节")
    later = (
        small(said["of_the_moon"].lstrip("初")) - 1 if "of_the_moon" in said else _FROM_NEW_YEAR.get(name, 0)
    )
    later += small(said["nth"]) - 1 if "nth" in said else {"前": -1, "后": 1}.get(said.get("side", ""), 0)
    then = Counted(later) if later else None
    if "last" in said or "over" in said or ("free" in said and said.get("side") == "后"):
        of = Of.LAST_FREE
    else:
        of = Of.FIRST_FREE if "free" in said else Of.ITSELF
    if name in FIXED and of is Of.ITSELF:
        return Day(month=FIXED[name][0], day=FIXED[name][1], then=then)
    feast = Feast("春节" if name in _FROM_NEW_YEAR else name, of)
    return Day(holiday=feast, then=then, worked_out=of is not Of.ITSELF)
