"""下个月的支委会; 11月住院，学习补个假: a deed is told of a time, and of no day of it [decision 177]."""

import re
from calendar import SUNDAY
from dataclasses import dataclass
from datetime import date

from bot.language.intents import Intent
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY, EVENT, NAME, NUMBER, PART, PERIOD, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_FEAST = "(?:春节|元旦|清明|五一|端午|中秋|国庆)节?"
_ROUGHLY = f"(?:{_FEAST}|过?年|节)[以之过]?后|过完(?:年|节|{_FEAST})|{_FEAST}(?:期间|那.?周)|[春夏秋]天|年初|(?<!放)[暑寒]假|前一?(?:阵子?|段时间)|月[初中]"
_A_TIME = phrase(f"(?P<period>{PERIOD})+份?(?P<part>的?[上中下]旬|初|[上下]半月)?|{_ROUGHLY}|(?P<day>{DAY})")
_NAMES_THE_SESSION = phrase(f"我?(?:[落缺欠漏]下?)?(?:的?(?:那.?[次个场])?(?:{EVENT}|请?假|课)|的补学)")
_TELLS_WHY = phrase("(?!了|.{0,2}的)[^，。 ]{2,12}[，。 ]")
_OF_NOW = phrase(f"{PART}|{TIME}|刚|现在|这次|本次|补开|合并|一起开|提前开|假{NUMBER}次")
_AFTERWARDS = phrase("补[请个一办上]{0,3}[病事公]?假|忘[了记]*请假")
_ALL_OF_THEM = phrase(f"{EVENT}我?(?:全部?|都)|所有的?{EVENT}")
_FOR_A_WHILE = phrase(f"^我?(?:最近|近期|这段时间|这阵子|以后|往后|今后)[^和跟俩们]*{EVENT}我?都")
_ONWARDS = phrase("起(?![诉草])|开始|[以往]后")
_LOOK_AHEAD = frozenset({Intent.LEAVE, Intent.CANCEL_MEETING, Intent.APPROVE, Intent.REFUSE, Intent.REVOKE})
A_THIRD, HALF_A_YEAR = 10, 183
"""Days."""


@dataclass(frozen=True, slots=True)
class TimeNamed:
    """Its `words`, and its `days` where they can be told. `is_why`: it is the time of his reason, so perhaps of nothing else."""

    words: str
    days: tuple[date, date] | None
    is_why: bool
    is_for_all: bool

    def meets(self, first: date, last: date) -> bool:
        return self.days is not None and first <= self.days[1] and self.days[0] <= last


def time_named(said: Said, deed: Intent) -> TimeNamed | None:
    """None where a day is named, or several times, or the one that is named is of something else."""
    found = _the_one_time(said)
    if found is None or (found["day"] and not said.plain(found[0]).endswith(("月底", "月末"))):
        return None
    looks_ahead = deed in _LOOK_AHEAD and not _AFTERWARDS.search(said.words)
    days = _its_days(said, found, Tense.FUTURE if looks_ahead else Tense.PAST)
    is_why = not _NAMES_THE_SESSION.match(said.text, found.end())
    is_over = days[1] < said.today if days else found[0].startswith("前")
    if is_why and found["day"] and looks_ahead:
        return None  # 月底结案忙 may be said at any time
    if is_why and not (deed is Intent.LEAVE and _opens_it(said, found) and is_over is not looks_ahead):
        return None  # 上个月骨折了，学习请假
    return TimeNamed(said.plain(found[0]).rstrip("的"), days, is_why, said.has(_ALL_OF_THEM))


def speaks_of_another_time(said: Said) -> bool:
    """Anywhere in it: of a season, or of a month or more that is not this one."""
    periods = (one.span(said.today, Tense.PAST) for one in said.values(PERIOD) if one.unit != "week")
    return any(not first <= said.today <= last for first, last in periods) or bool(
        re.search(_ROUGHLY, said.words)
    )


def away_from(said: Said) -> date | None:
    """下周开始驻村，学习请假; 最近住院，学习都请假: the first day of an absence whose last is not told."""
    if not _A_TIME.search(said.text):
        return said.today if said.has(_FOR_A_WHILE) else None
    found = _the_one_time(said)
    if found is None or not _ONWARDS.match(said.text, found.end()):
        return None
    if found["day"]:
        return said.glance(Tense.FUTURE) if said.has(_ALL_OF_THEM) and not said.known() else None
    days = _its_days(said, found, Tense.FUTURE)
    return days[0] if days and days[0] > said.today and _opens_it(said, found) else None


_ITS_DAY_IS_WHY = phrase(
    f"我?{DAY}[^，。 {EVENT[1:-1]}{DAY[1:-1]}]{{2,12}}[，。 ]我?{EVENT}[^{DAY[1:-1]}{EVENT[1:-1]}]*"
)


def only_his_reason_has_a_day(said: Said) -> bool:
    """明天出差，支委会请假"""
    return _ITS_DAY_IS_WHY.fullmatch(said.text) is not None


_HAS_A_DAY_OF_ITS_OWN = {
    Intent.LOG_TALK: phrase(
        f"{NAME}[^，。 我谈聊]{{0,4}}{DAY}(?![^，。]*(?:[找我谈聊]|办公室|(?<!调)来|汇报|有空))[^，。 ]{{2,8}}[，。 ](?!.*当[天时])"
    ),
    Intent.LOG_STUDY: phrase(f"{DAY}(?:下?发|布置|推送|转)?的(?:材料|文[章件]|视频|课件|.{{0,3}}报).*自学"),
}


def has_the_day_of_something_else(said: Said, deed: Intent) -> bool:
    """孙涛上周五缺席，我找他谈了话; 周一发的材料我自学了1小时"""
    way = _HAS_A_DAY_OF_ITS_OWN.get(deed)
    return bool(way and way.match(said.text)) and len(re.findall(DAY, said.text)) == 1


_THIS_WEEK, _HAS_BEEN = phrase("[这本]个?(?:周|星期|礼拜)"), phrase("[了补忘没]")


def is_of_the_week_to_come(said: Said) -> bool:
    """这周要出差, said on a Sunday."""
    return (
        said.today.weekday() == SUNDAY
        and bool(_THIS_WEEK.search(said.words))
        and not _HAS_BEEN.search(said.words)
    )


def _the_one_time(said: Said) -> re.Match[str] | None:
    found = list(_A_TIME.finditer(said.text))
    return found[0] if len(found) == 1 and not said.has(_OF_NOW) else None


def _opens_it(said: Said, time: re.Match[str]) -> bool:
    """Before the session is named."""
    is_before = not re.search(f"{EVENT}|假", said.text[: time.start()])
    return is_before and _TELLS_WHY.match(said.text, time.end()) is not None


def _its_days(said: Said, time: re.Match[str], tense: Tense) -> tuple[date, date] | None:
    """11月的假, said in December, is not of next November."""
    if time[0] == "月初" and tense is Tense.PAST:
        return said.today.replace(day=1), said.today.replace(day=A_THIRD)
    span = said.part(time[0]).aside().span(tense) if time["period"] or time["day"] else None
    if span is None:
        return None
    first, last = date.fromisoformat(span["from"]), date.fromisoformat(span["to"])
    if tense is Tense.FUTURE and (first - said.today).days > HALF_A_YEAR:
        return _its_days(said, time, Tense.PAST)
    if time["day"]:
        return last.replace(day=2 * A_THIRD + 1), last
    is_its_beginning = time["part"] == "初" and said.marks.value(time["period"]).unit == "month"
    return first, first.replace(day=A_THIRD) if is_its_beginning else last
