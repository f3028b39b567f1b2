"""28号回来; 元旦后上班; 一周后回; 为期十天: the ways to tell when an absence ends, whatever its beginning."""

import re
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from datetime import date, timedelta
from functools import partial

from bot.language.marking.days import Counted, Day, Tense
from bot.language.marking.feasts import HOLIDAY, Feast
from bot.language.marking.marks import DAY, LENGTH, NUMBER, PART, PERIOD
from bot.language.marking.said import Said
from bot.language.phrase import phrase

ONE_DAY = timedelta(days=1)
_ABOUT = "(?>(?:预计|估计|大概|大约|差不多|可能|计划|最[快早晚迟]|至少|起码|一直|[要得需还])*)"
_BACK = (
    f"(?>(?:{PART}|那天|当天|左右|[才就能再]|可以|正常|恢复|(?<=才)出差)*)"
    "(?:(?P<at_work>(?:[回来]|单位|院里?)*上班|返岗|到岗|归队|复工|销假)"
    f"|[返赶飞]?回(?:[来院]|单位|得来|(?=[，。；！ 请我]|$))|返程|出院|结[束业]|到家|期满|是?最后(?:{LENGTH}|一天))(?![的后再就不]|[之以]后)"
)
_UNTIL = f"(?<![排改挪定推调约接收报签提]|{NUMBER})[到至]"
AFTER_A_HOLIDAY = (
    f"(?:过[完了](?P<over>{HOLIDAY})|(?P<after>{HOLIDAY})(?:假期|节)?(?:[之以过]?后|过[完了]|结束))"
)
_IS_BACK = phrase(f"{_ABOUT}(?:{_UNTIL})?(?P<day>{DAY}){_BACK}")
_UNTIL_A_DAY = phrase(f"{_ABOUT}{_UNTIL}(?P<day>{DAY})(?:{PART})?(?:为?止)?")
_BACK_IN = phrase(
    f"{_ABOUT}(?:(?P<many>{NUMBER}|一)个?(?P<unit>周|星期|礼拜|月)|(?P<length>{LENGTH}))[之以]?后{_BACK}"
)
_BACK_AFTER_A_HOLIDAY = phrase(
    f"{_ABOUT}(?P<until>{_UNTIL})?{AFTER_A_HOLIDAY}(?(until)(?:回来|上班)?|{_BACK})"
)
_SO_LONG = phrase(
    f"{_ABOUT}(?>(?:为期|时间|前后|来回|[一总]?共)*)(?P<length>{LENGTH})(?:左右|时间)?(?:的(?=.?假))?"
)
_NOT_KNOWN = phrase(
    f"(?:(?:什么时候|啥时候|哪天|几号)能?(?:回来?|出院)|(?:出院|回来|返回)的?(?:时间|日期)|归期)"
    "(?:现在|还|也|暂时)*(?:不[知清确一]?[道楚定]|[没未待]确?定|说不[好准])"
    f"|(?:还|也)?不(?:知道|确定)(?:什么时候|啥时候|哪天)能?(?:回来?|出院)|{_ABOUT}{PERIOD}(?:[初中]|[上中下]旬)?{_BACK}"
)


@dataclass(frozen=True, slots=True)
class Ending:
    """`last` is the last day away, from the first; None where it is left open."""

    words: str
    last: Callable[[date], date | None]
    is_a_length: bool = False
    is_worked_out: bool = False


def ends(said: Said) -> Iterator[Ending]:
    """All that are told, each in its own words; a day before a length."""
    text = said.text
    for pattern, way in _WAYS:
        for found in pattern.finditer(text):
            if (end := way(said, found)) is not None:
                text = text.replace(end.words, "，")
                yield end


def _before_work(found: re.Match[str], day: date | None) -> date | None:
    """Who is at work again is not away; who travels back still is."""
    return day - ONE_DAY if day and found.groupdict().get("at_work") else day


def _on_a_day(said: Said, found: re.Match[str]) -> Ending:
    day: Day = said.marks.value(found["day"])
    if day.shift and said.marks.plain(found["day"]).endswith("后"):
        return _so_much_later(said, found, day.shift)
    may_be_in_time = re.search("上午|早|中午", said.marks.plain(found[0])) is not None
    return Ending(
        found[0],
        lambda first: _before_work(found, day.not_before(first, said.today, said.calendar)),
        is_worked_out=may_be_in_time,
    )


def _back_in(said: Said, found: re.Match[str]) -> Ending | None:
    if found["length"]:
        days = said.marks.value(found["length"]).days
    else:
        many = 1 if found["many"] == "一" else said.marks.value(found["many"])
        days = many * (30 if found["unit"] == "月" else 7)
    return _so_much_later(said, found, days) if days in range(1, 366) else None


def _so_much_later(said: Said, found: re.Match[str], days: int) -> Ending:
    later = timedelta(days=days)
    return Ending(
        found[0], lambda first: _before_work(found, max(first, said.today) + later), is_worked_out=True
    )


def at_work_again(said: Said, found: re.Match[str]) -> date | None:
    """The first working day AFTER_A_HOLIDAY."""
    day = Day(holiday=Feast(found["over"] or found["after"]), then=Counted(1, working=True))
    return day.on(said.today, Tense.FUTURE, said.calendar)


def _after_a_holiday(said: Said, found: re.Match[str]) -> Ending:
    day = at_work_again(said, found)
    return Ending(found[0], lambda _: day and day - ONE_DAY, is_worked_out=True)


def _so_long(said: Said, found: re.Match[str]) -> Ending | None:
    length = said.marks.value(found["length"])
    last = partial(length.last_day, calendar=said.calendar)
    return Ending(found[0], last, is_a_length=True) if length.is_several_days else None


def _left_open(_: Said, found: re.Match[str]) -> Ending:
    return Ending(found[0], lambda _: None)


_WAYS: tuple[tuple[re.Pattern[str], Callable[[Said, re.Match[str]], Ending | None]], ...] = (
    (_IS_BACK, _on_a_day),
    (_UNTIL_A_DAY, _on_a_day),
    (_BACK_IN, _back_in),
    (_BACK_AFTER_A_HOLIDAY, _after_a_holiday),
    (_SO_LONG, _so_long),
    (_NOT_KNOWN, _left_open),
)
