"""Values that are told by those on the card: 再加半小时, 顺延一周, 结束改到14号."""

import re
from datetime import date, timedelta

from bot.language.intents import Slots, Values
from bot.language.marking.days import Day, Tense
from bot.language.marking.marks import DAY, LENGTH, NUMBER
from bot.language.marking.numbers import CHINESE, mark_numbers, parse
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_MORE_OR_LESS = (
    "(?:(?P<less>[减扣刨压降][掉去]?|去掉|(?<![至最多])少)|加上?|添|(?<![最顶至不])多)[给来抽算记]?个?"
)
_BY_NUMBER = phrase(f"{_MORE_OR_LESS}(?P<by>{NUMBER}|半(?=分))")
_BY_LENGTH = phrase(f"{_MORE_OR_LESS}(?P<by>{LENGTH})")
_OFF_BY = phrase(
    f"(?:(?P<less>(?<!差不)多[报写记算说填登]?)了|[少漏][报写记算说填登]?了|还[差少]了?|差了)(?P<by>{LENGTH})"
)
"""多报了20分钟 tells of the slip, and so of the other way."""
_TWICE = phrase(f"翻(?:{NUMBER}|个)?[倍番]|加倍")
_SAID_FOR_ITSELF = phrase(
    f"(?<![说打写敲了]个)(?<![还只]有)({NUMBER})(?=[个家位名人分颗星吧就啊呀哈嘛啦呗了好足够级意的，。！； ]|$)|有({NUMBER})"
)
"""Not the 一 of 手一抖."""
_FRACTION = phrase(f"[{CHINESE}]点[{CHINESE}](?![十刻])")
_NOTHING = phrase("一分[都也]?(?:不给|没有)|不[给得]分")


def new_number(said: Said, known: object, least: int = 0, most: int = 1000) -> float | None:
    """The last that is said, or the known one changed by so much."""
    found = [said.marks.value(one[1] or one[2]) for one in _SAID_FOR_ITSELF.finditer(said.text)]
    if isinstance(known, int | float):
        found = [one for one in found if one != known] or found
        if said.has(_TWICE):
            found = [2 * known]
        elif (by := _BY_NUMBER.search(said.text)) and not _SAID_FOR_ITSELF.search(said.text, by.end()):
            step = 0.5 if by["by"] == "半" else said.marks.value(by["by"])
            found = [round(known - step if by["less"] else known + step, 2)]
    return next((one for one in reversed(found) if least <= one <= most), None)


OFF = "off"
"""The slot of points that are taken off the most that there is."""
OF_THE_MOST = "of_the_most"
"""The slot of points that are a share of it."""
_TAKEN_OFF = phrase(f"(?<![再多少])扣个?({NUMBER}|半)分?[吧啊。]*$|满分[吧啊。]*$")


def new_points(said: Said, card: Slots) -> Values:
    """二点五 is no time of day here."""
    if off := _TAKEN_OFF.search(said.text):
        return {"points": 0.5 if off[1] == "半" else said.marks.value(off[1]) if off[1] else 0, OFF: True}
    if _NOTHING.search(said.words):
        return {"points": 0}
    spoken = _FRACTION.sub(lambda found: str(parse(found[0])), said.words)
    if spoken != said.words:
        said = said.part(mark_numbers(spoken, said.marks))
    points = new_number(said, card.get("points"), 0, 100)
    return {} if points is None else {"points": points + 0.5 if "分半" in said.text else points}


_HOURS_LEFT_OUT = phrase(f"({NUMBER})个(?:(半)|(?=[，。吧啊 ]|$))")


def new_minutes(said: Said, card: Slots) -> Values:
    """扣掉半小时; 没有两个钟头，一个半."""
    by, bare = _OFF_BY.search(said.text) or _BY_LENGTH.search(said.text), _HOURS_LEFT_OUT.search(said.text)
    minutes = said.part(said.text[by.end() :] if by else said.text).minutes()
    if by and minutes is None:
        step = said.part(by["by"]).minutes() or 0
        minutes = card.get("minutes", 0) + (-step if by["less"] else step)
    elif bare and (bare[2] or speaks_of_hours(said)) and minutes in (None, card.get("minutes", minutes)):
        minutes = int(60 * said.marks.value(bare[1])) + (30 if bare[2] else 0)
    return {"minutes": minutes} if minutes and minutes > 0 else {}


def speaks_of_hours(said: Said) -> bool:
    """Then a bare number counts no people: 哪有三个小时，就两个."""
    return bool(re.search("小时|钟头", said.source)) and not re.search("人|位|名|同志|[去来]了", said.source)


_BEGINS = phrase(f"({DAY})[就才]?(?:开始|算?起|得?走|出发)|(?:开始|起始)[^，。]{{0,5}}?({DAY})")
_ENDS = phrase(
    f"({DAY})(?:才能?|就)?(?:回|为?止|结束)|(?:(?:结束|截止)[^，。]{{0,5}}?|(?:^|[请延休住待，是 改长])到)({DAY})"
)


_NOT_UNTIL = phrase(f"不是到{DAY}")


def without_the_old_end(said: Said) -> Said:
    """不是到十五号，是到十三号"""
    return said.part(_NOT_UNTIL.sub("", said.text)) if said.has(_NOT_UNTIL) else said


_SO_LONG = phrase(f"(?:不对|说?错了|[哦嗯，。 ]|改[成为]|一共|应该|[是要请])*({LENGTH})的?假?[吧啊。]*")


def new_end(said: Said, card: Slots) -> Values:
    """Of a stretch of days one end is another, and the other stays."""
    said = without_the_old_end(said)
    if (so_long := _SO_LONG.fullmatch(said.text)) and (begins := card.get("from") or card.get("date")):
        days = said.marks.value(so_long[1]).days or 0
        last = date.fromisoformat(begins) + timedelta(days=days - 1)
        return {"from": begins, "to": str(last)} if days > 1 else {}
    ends = {
        slot: str(day)
        for slot, pattern in (("from", _BEGINS), ("to", _ENDS))
        if (found := pattern.search(said.text))
        and (day := _day_in(said.part(found[0]), card.get("from") if slot == "to" else None))
    }
    if len(ends) != 1 or not {"from", "to"} <= set(card) or re.search(f"{DAY}.?[到至]{DAY}", said.text):
        return {}
    stretch = {"from": card["from"], "to": card["to"], **ends}
    return stretch if stretch["from"] < stretch["to"] else {}


def _day_in(said: Said, begins: str | None) -> date | None:
    """A bare weekday, or day of a month, at the end is the first such after the beginning."""
    day: Day = next(said.values(DAY))
    of_no_month = day.day is not None and day.month is None and day.month_shift is None
    bare = begins is not None and (of_no_month or (day.weekday is not None and day.week is None))
    return day.on(date.fromisoformat(str(begins)) if bare else said.today, Tense.FUTURE, said.calendar)


def shifted(said: Said, day: str) -> str | None:
    """顺延一周, 提前一天"""
    found = SHIFTED.search(said.text)
    days = said.marks.value(found["by"]).days if found else None
    if found is None or not days:
        return None
    return str(date.fromisoformat(day) + timedelta(days=-days if found["sooner"] else days))


SHIFTED = phrase(
    f"(?:(?P<sooner>提[前早]|前[提移挪]?|早)|推[迟后]?|往后|后[头面]?[挪移错推]|延[后期]?|晚)个?(?P<by>{LENGTH})"
)
