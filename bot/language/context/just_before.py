"""周四也请; 党员大会也开了; 周五的假取消: a day that is left out, or named by its weekday alone, is that of what went before [decision 90]."""

import re
from datetime import date

from bot.language.marking import away
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY, EVENT, LENGTH, NAME, NUMBER, PART, PERIOD
from bot.language.marking.said import FRIDAY, Said
from bot.language.phrase import phrase


def bare_weekdays(said: Said) -> set[int]:
    """None where a day is named in any other way, or a week."""
    days, event = list(said.values(DAY)), said.event()
    if not days and event is not None and event.on_friday and said.first(PERIOD) is None:
        return {FRIDAY}
    are_bare = all(one.weekday is not None and one.week is None and one.day is None for one in days)
    return {one.weekday for one in days} if are_bare and said.first(PERIOD) is None else set()


_THOSE_DAYS_TOO = phrase(f"(?:{DAY}|{EVENT})[^，。]{{0,6}}也|(?:还有|再加上?|加上){DAY}")
_THAT_ONE_TOO = phrase(
    f"^(?:[哦嗯，。 ]|对了)*(?:(?:{EVENT}|{NAME})也|(?:还|又|接着|然后|之后|会后|随后|完了|[学开]完了?)[还又就]?(?:[开上搞看读]|自?学|[跟和找]{NAME}))"
)
_LATER_THAT_DAY = phrase("^(?:[哦嗯，。 ]|对了)*(下午|晚上)(?=.*[了到])")
_HOURS = {"下午": 12, "晚上": 17}


def asks_for_more_days(said: Said) -> bool:
    return said.has(_THOSE_DAYS_TOO)


def tells_of_one_more(said: Said) -> bool:
    """Without saying when; or of a part of the day that has not come yet today."""
    if re.search(f"{DAY}|{PERIOD}", said.text) or re.search("刚|[现正]在|在[开上搞]|这会", said.words):
        return False
    later = _LATER_THAT_DAY.match(said.words)
    return said.at.hour < _HOURS[later[1]] if later else said.has(_THAT_ONE_TOO) and said.first(PART) is None


_IN_ANOTHER_PART = phrase(f"^(?!.*(?:{DAY}|{PERIOD}|刚))(?:[哦嗯，。 ]|对了|还有)*{PART}[又再还].*{LENGTH}")


_ONE_THAT_IS_LACKING = phrase(f"(?:不对|[哦嗯，。 ]|对了)*(?:还有|还?漏了){DAY}的?{LENGTH}。?")


def adds_a_day(said: Said) -> bool:
    """不对，还有前天的半小时"""
    return _ONE_THAT_IS_LACKING.fullmatch(said.text) is not None


def goes_on_with_that_day(said: Said) -> bool:
    """下午又学了40分钟, whether or not today has had an afternoon."""
    return said.has(_IN_ANOTHER_PART)


_HE_WAS_THERE_TOO = phrase(f"{NAME}(?:[、和跟]?{NAME})*也(?:参加了?|在场?)。?")
_ON_THAT_DAY_TOO = phrase(f"{DAY}{PART}?[也又]去了(?:[， ]?{LENGTH})?。?")
_IT_TOOK = phrase(f"(?:一共|总共)?学了{LENGTH}。?")
_ONE_MORE_AWAY = phrase(f"(?:再?加上?|加{NUMBER}个|还有)({NAME})(?:[， ][他她]?也?{away.REASON}了?)?。?")
_IS_AWAY = phrase(f"({NAME})也?[去在]?{away.REASON}去?[了呢]?。?")


def was_there_too(said: Said) -> bool:
    return _HE_WAS_THERE_TOO.fullmatch(said.text) is not None


def went_again(said: Said) -> bool:
    """周日也去了，3小时"""
    return _ON_THAT_DAY_TOO.fullmatch(said.text) is not None


def only_how_long_it_took(said: Said) -> bool:
    return _IT_TOOK.fullmatch(said.text) is not None


def adds_one_who_is_away(said: Said) -> bool:
    """加上张明，出差"""
    return _ONE_MORE_AWAY.fullmatch(said.text) is not None


def only_why_one_is_away(said: Said) -> bool:
    """于到出差了"""
    return _IS_AWAY.fullmatch(said.text) is not None


_CHANGES = phrase("[改补加漏少错正换]|不对|不是|其实|应该|也|还")


def changes_something(said: Said) -> bool:
    return said.has(_CHANGES)


_ANOTHER_DAY = phrase(
    f"(?:[说写记弄搞打]?错了|不对|[哦啊，。 ])*(?:不是{DAY}[， ]?)?(?:是|改成|那就?){DAY}{PART}?[的吧。]*"
)


def only_another_day(said: Said) -> date | None:
    """说错了，是明天"""
    is_such = _ANOTHER_DAY.fullmatch(said.text) is not None
    return said.part(re.findall(DAY, said.text)[-1]).glance(Tense.FUTURE) if is_such else None
