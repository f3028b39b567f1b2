"""Which duty a question is about where it is about no session: 谈话, 党费, 签收, 请假 [talk 15]."""

import re
from datetime import date

from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY
from bot.language.marking.said import Said
from bot.language.phrase import phrase

DUTIES: tuple[tuple[str, re.Pattern[str]], ...] = (
    ("signature", phrase("签收")),
    ("application", phrase("申报|(?:没|未)报(?:星|[一二三四五]星)|报星|报了?[一二三四五]星")),
    ("talk", phrase("谈话|谈心|谈过|没谈|谈到")),
    ("dues", phrase("党费")),
    ("volunteering", phrase("志愿")),
    ("pledge", phrase("承诺|践诺|评诺|先锋创绩")),
    ("rectification", phrase("整改[^，。？]*(?:交|[逾超过]期|上来|报)|(?:交|报|[逾超过]期)[^，。？]*整改")),
    ("training", phrase("培训")),
    (
        "make_up",
        phrase(
            "补学|补课|补的?课|没补(?!登|录|记|签)|欠着?课|(?:课|学习)[^，。]{0,5}补(?:了[没吗]|没补)"
            "|^[^，。登录记签会号条料日]{1,12}补了(?:没有?|吗)？?$"
        ),
    ),
    ("leave", phrase("请(?:了|过|的)?假|休假|病假|事假|的假(?![期日的])|假条|的批了?[没吗]")),
    ("inspection", phrase("检查(?!组|出|发现|[快就马上]*要开始)|没被?查(?:[到过]|$)|支部都?查完了")),
)
"""By what people call it. The first that fits is meant: 整改单没签收 is about the signature."""

OF_BRANCHES = frozenset({"signature", "application", "rectification", "inspection"})
"""What a branch owes as a whole: who names none asks about all."""

OF_SESSIONS = frozenset({"leave", "make_up"})
"""What is owed or told of a session: the event is named beside it."""

_BRANCHES = phrase(
    "(?:哪|几)(?:些|几|个|家)?(?:个|家)?支部|哪几家|各(?:个)?支部|(?:没|未|剩|差|逾期)[^，。？]{0,10}(?<![我本咱们])支部(?!的|谁|还|都|里|大会|党员大会|委员会)"
)
_BUT_THOSE_ON_LEAVE = phrase("(?<=[，。？ ])请[了过]?假的(?:人|同志)?就?(?:不用?算|别算|除外)")


def duty_named(words: str) -> str | None:
    """The duty that the words name, by its code; None where they name none."""
    words = _BUT_THOSE_ON_LEAVE.sub("", words)
    return next((code for code, pattern in DUTIES if pattern.search(words)), None)


def asks_of_branches(words: str) -> bool:
    """哪些支部, 没签收的支部"""
    return _BRANCHES.search(words) is not None


_BY_THEN = phrase(f"(?<!{DAY}){DAY}[之以]?前|最[迟晚]{DAY}")


def time_looked_back_on(said: Said) -> dict[str, str] | None:
    """31号前还有没登的吗: a term is not the time that is meant."""
    return said.part(_BY_THEN.sub("", said.text)).span(Tense.PAST)


def time_of(said: Said, duty: str | None) -> dict[str, str] | None:
    """The time that is asked about."""
    if duty is None:
        return time_looked_back_on(said)
    said = said.up_to(dict(DUTIES)[duty])
    return _about_now(said) if duty == "leave" else _until_now(said)


A_WEEK, A_FORTNIGHT = 7, 14


def _about_now(said: Said) -> dict[str, str] | None:
    """周五请假的有谁: the one that comes, where it is near; else the last one."""
    coming = said.span(Tense.FUTURE)
    last = said.aside().span(Tense.PAST)
    if coming is None or last is None:
        return said.span(Tense.PAST)
    ahead, back = ((date.fromisoformat(one["from"]) - said.today).days for one in (coming, last))
    is_nearer = (
        coming["from"] == coming["to"]
        and said.calendar.is_workday(date.fromisoformat(coming["to"]))
        and ahead < min(-back, A_FORTNIGHT)
    )
    return coming if ahead >= 0 and (ahead < A_WEEK or is_nearer) else last


def _until_now(said: Said) -> dict[str, str] | None:
    """明天截止 is a deadline, not the time that is asked about."""
    period = said.span(Tense.PAST)
    over = period is not None and date.fromisoformat(period["from"]) > said.today
    return None if over else period
