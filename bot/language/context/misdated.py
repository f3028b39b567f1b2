"""是11月20号的，不是8月14号; 12月16号那个别动: the days in words that put a meeting's day right [decision 255]."""

import re
from dataclasses import dataclass
from datetime import date

from bot.language.marking.days import Tense
from bot.language.marking.items import as_days
from bot.language.marking.marks import DAY
from bot.language.marking.said import Said
from bot.language.phrase import phrase

LONGEST = 70
MAY_BE_SO = phrase("[登记写弄搞整][错岔]|不是|改[成回为到]|别动|日期|其实是")
_THAT_ONE = "的?那[次条个场]"
_NOT_THAT_ONE = phrase(f"不是{DAY}{_THAT_ONE}|{DAY}(?:{_THAT_ONE}|的)?(?:别|不要|不用)动")
_WHEN_IT_WAS_LOGGED = phrase(
    f"(?:{DAY}|刚才)我?(?:补登?|登记?|记)的(?=那)|{DAY}(?=[早上下午晚]*[跟和]?我?说)"
)


@dataclass(frozen=True, slots=True)
class Misdated:
    """Of the `days` one is the record's, unless it `is_his_last`; the other is the right one."""

    days: tuple[date, ...]
    is_his_last: bool


def misdated(said: Said) -> Misdated | None:
    if len(said.words) > LONGEST or said.in_its_mood().asks:
        return None
    text = as_days(said).text
    marks = re.findall(DAY, _WHEN_IT_WAS_LOGGED.sub("", _NOT_THAT_ONE.sub("", text)))
    each = (said.marks.value(one).on(said.today, Tense.PAST, said.calendar) for one in marks)
    days = tuple(dict.fromkeys(one for one in each if one is not None))
    is_his_last = any(one.endswith("的") for one in _WHEN_IT_WAS_LOGGED.findall(text))
    return Misdated(days, is_his_last) if 0 < len(days) <= 2 and max(days) <= said.today else None
