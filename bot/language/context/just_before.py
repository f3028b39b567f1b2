"""周四也请; 党员大会也开了; 周五的假取消: a day that is left out, or named by its weekday alone, is that of what went before [decision 90]."""

import re
from datetime import date, timedelta

from bot.language.marking.marks import DAY, EVENT, PART, PERIOD
from bot.language.marking.said import Said
from bot.language.phrase import phrase


def bare_weekdays(said: Said) -> set[int]:
    """None where a day is named in any other way, or a week."""
    days = list(said.values(DAY))
    are_bare = all(one.weekday is not None and one.week is None and one.day is None for one in days)
    return {one.weekday for one in days} if are_bare and said.first(PERIOD) is None else set()


def in_the_week_of(day: date, weekday: int) -> date:
    return day + timedelta(days=weekday - day.isoweekday())


_THOSE_DAYS_TOO = phrase(f"{DAY}[^，。]{{0,6}}也|(?:还有|再加上?|加上){DAY}")
_THAT_ONE_TOO = phrase(
    f"^(?:[哦嗯，。 ]|对了)*(?:{EVENT}也|(?:还|接着|然后|之后|会后|随后|完了)[还又]?[开上搞]了?个?{EVENT})"
)


def asks_for_more_days(said: Said) -> bool:
    return said.has(_THOSE_DAYS_TOO)


def tells_of_one_more(said: Said) -> bool:
    """Of a meeting, without saying when."""
    return (
        said.has(_THAT_ONE_TOO)
        and not re.search(f"{DAY}|{PERIOD}|{PART}", said.text)
        and "刚" not in said.words
    )


_CHANGES = phrase("[改补加漏少错正换]|不对|不是|其实|应该|也|还")


def changes_something(said: Said) -> bool:
    return said.has(_CHANGES)


_ANOTHER_DAY = phrase(
    f"(?:[说写记弄搞打]?错了|不对|[哦啊，。 ])*(?:不是{DAY}[， ]?)?(?:是|改成|那就?){DAY}{PART}?[的吧。]*"
)


def only_another_day(said: Said) -> str:
    """说错了，是明天 → 明天"""
    return said.plain(re.findall(DAY, said.text)[-1]) if _ANOTHER_DAY.fullmatch(said.text) else ""
