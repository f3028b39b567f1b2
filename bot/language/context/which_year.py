"""Whether words are of the year that is over, or of the one that has begun [decision 76]."""

import re
from datetime import date

from bot.language.marking.cues import Cue
from bot.language.marking.days import Day, Tense
from bot.language.marking.marks import DAY, EVENT, PART, PERIOD
from bot.language.marking.said import Said
from bot.language.phrase import phrase

SOON = 31
_OF_NOW = phrase(
    "今年|本年|新年|新的一年|现在|目前|眼下|接下来|下一步|[以往]后|后面|元旦|[过跨]了?年|年后|要开"
)


def names_last_year(words: str, this_year: int) -> bool:
    """And not this one beside it."""
    is_named = _has_its_number(words, this_year - 1) or any(
        one in words for one in ("去年", "上年", "上一年")
    )
    return is_named and "今年" not in words


def names_another_time(said: Said) -> bool:
    """This year, or any day, week or month; 全年 is whichever year is spoken of."""
    times = (said.marks.plain(one) for one in re.findall(f"{DAY}|{PERIOD}", said.text))
    year = said.today.year
    return (
        _OF_NOW.search(said.words) is not None
        or _has_its_number(said.words, year)
        or any(one != "全年" and not _IS_A_YEAR.fullmatch(one) for one in times)
        or any(one.year not in (None, year - 1) or one.shift == -2 for one in said.values(PERIOD))
    )


_IS_A_YEAR = phrase("(?:去|上一?|[0-9]{2,4})年度?")


def _has_its_number(words: str, year: int) -> bool:
    return re.search(f"(?<![0-9-])(?:{year}(?![0-9-])|{year % 100}年)", words) is not None


_LAST_YEARS = phrase(
    "(?:^|[，。 ]|补[上登录记开]?了?|把|登记)(?:一下)?(?:(?:去年|上年度|20[0-9]{2}年度?)(?:第?[四4]季度|12月份?)?|第?[四4]季度)[的那个次]{0,3}"
    "(?P<what>党课|支委会|支部党员大会|党员大会|支部大会|党?小组会|主题党日|谈[心话]|志愿(?:服务|活动))(?!情况|总结|的?[记台材])"
)


def last_years_deed(said: Said) -> str:
    """What it is called: 补登去年的党课, and not 支委会总结去年的工作."""
    found = _LAST_YEARS.search(said.words)
    return found["what"] if found is not None and not _has_its_number(found[0], said.today.year) else ""


_DONE_LATE = phrase(
    "补[开做谈讲]|补上[了的]|[没未]有?[开上做谈搞]|今年[0-9一二三]|(?<![1十])[1一]月|[推改挪拖]迟?到|[又才刚][开上做谈搞]"
)


def is_done_late(said: Said) -> bool:
    """去年的支委会没开，8号补开了"""
    return _DONE_LATE.search(said.words) is not None


def bare_day(said: Said) -> int | None:
    """8号, of no month."""
    days: list[Day] = list(said.values(DAY))
    return days[0].day if len(days) == 1 and days[0] == Day(day=days[0].day) else None


_OTHER_BOOKS = phrase("[承践评]诺|谈过?了?[心话]|志愿|党费|收齐|微党课|自学|[没未]能?参加[^，。]{0,6}培训")


def is_of_other_books(said: Said) -> bool:
    """祁佳去年就承诺了，漏登了 is of no meeting."""
    return said.says(Cue.THAT_TRAINING) or (
        said.event() is None
        and _OTHER_BOOKS.search(said.words) is not None
        and not _OF_A_MEETING.search(said.words)
    )


_OF_A_MEETING = phrase("主题|议题|内容|[学讲]的|研究|讨论|请假|没[来到]|会上")


_JUST_NOW = phrase("刚(?![刚才]?(?:想|发现|记|看|查|知道))(?<!刚刚)")


def is_of_just_now(said: Said) -> bool:
    return _JUST_NOW.search(said.words) is not None


_AT_ITS_END = phrase(
    "(?:我们?)?(?:年[底末]|年前|元旦之?前)(?![之以]?前|的?(?:总结|考核|工作))[^，。]*[了过没]"
)
_OF_THIS_YEAR = phrase("今年|春节|过年|刚|不用|补[开做谈讲]|来得及")
MID_JANUARY = 20
"""From then on 年前 is before the Spring Festival."""


def is_of_its_last_days(said: Said) -> bool:
    """年前和他谈了心, said in January; and no other time is named."""
    times = {said.marks.plain(one) for one in re.findall(f"{DAY}|{PERIOD}", said.text)} - {"年底", "年末"}
    is_told = _AT_ITS_END.match(said.words) and not _OF_THIS_YEAR.search(said.words)
    return said.today.month == 1 and said.today.day < MID_JANUARY and bool(is_told) and not times


def long_ago_or_next(said: Said, first: str) -> str:
    """1月, said in December and read as the one that began on `first`: its name; empty where nobody would doubt."""
    bare = [one for one in re.findall(PERIOD, said.text) if said.marks.value(one).number]
    span = said.marks.value(bare[0]) if len(bare) == 1 else None
    if span is None or span.unit == "half" or span.calendar_year(said.today) is not None:
        return ""
    was, comes = span.span(said.today, Tense.PAST)[0], span.span(said.today, Tense.FUTURE)[0]
    is_near = was < said.today < comes and (comes - said.today).days <= SOON
    return (
        f"{was.year}年{said.marks.plain(bare[0]).removesuffix('的')}" if is_near and str(was) == first else ""
    )


_SCORED_FOR = phrase(f"^(?:{PERIOD}的?，)?[^，。；]*")
_COMPARES = phrase(f"[比和跟与同按照]{PERIOD}")


def scored_for(said: Said) -> int | None:
    """三支部去年八有齐全. Not one that is named in the reason, or for comparison."""
    first = _SCORED_FOR.match(_COMPARES.sub("", said.text))
    return said.part(first[0]).year() if first else None


def is_of_a_whole_year(said: Said) -> bool:
    """全年党费收齐了, in its first months, is of the one that is over."""
    return "全年" in said.words and not any(
        one in said.words for one in ("今年", "本年", "新", "月", "预", str(said.today.year))
    )


def was_done_long_ago(said: Said) -> bool:
    """党课上过了, and not 下午上了党课."""
    return re.search("[开上搞讲]过|其实|早就|补登", said.words) is not None and said.first(PART) is None


_OF_A_TIME = phrase(f"(?:^|[，了开上])({PERIOD})的?{EVENT}")


def meant_for(said: Said) -> tuple[str, str] | None:
    """今天补开了12月的支委会: the words for that time, and its last day."""
    found = _OF_A_TIME.search(said.text)
    is_such = found is not None and said.marks.value(found[1]).unit in ("month", "quarter")
    span = said.aside().part(found[1]).span(Tense.PAST) if found and is_such else None
    return (said.marks.plain(found[1]), span["to"]) if found and span else None


_ENTERED = phrase("(?:【请确认】|已登记|已更正)[^。]*?(?<![0-9])(?P<month>[0-9]{1,2})月")


def is_entered_late(shown: str, today: date) -> bool:
    """A card or a receipt, of a month that this year has not had yet."""
    found = _ENTERED.match(shown)
    return found is not None and int(found["month"]) > today.month
