"""Times of day and lengths of time: 下午三点半, 15:00-16:30, 两个半小时, 一上午, 三个工作日 [talk 5]."""

import re
from dataclasses import dataclass, field
from datetime import date, timedelta

from bot.domain.calendar import WorkCalendar
from bot.language.marking.numbers import CHINESE, parse, small
from bot.language.phrase import phrase

_N = r"(?:\d{1,3}(?:\.\d|\.[27]5)?|[一二两三四五六七八九十俩仨廿卅]{1,3})"

_HALF_DAY, _DAY = 240, 480


@dataclass(frozen=True, slots=True)
class Time:
    """A time of day, "15:00"; `minutes` when a range was said (15:00-16:30)."""

    at: str
    minutes: int | None = None


@dataclass(frozen=True, slots=True)
class Length:
    """A length of time, in the units it was said in. `minutes` is what a session of that length lasts."""

    minutes: int | None = None
    days: int | None = None
    workdays: int | None = None
    roughly: bool = field(default=False, compare=False)  # 一上午

    @property
    def is_several_days(self) -> bool:
        return (self.days or self.workdays or 0) > 1

    def last_day(self, first: date, calendar: WorkCalendar) -> date:
        """The last of so many days from `first` on; working days are counted from the first that is one."""
        if self.workdays:
            return calendar.add_workdays(calendar.next_workday(first), self.workdays - 1)
        return first + timedelta(days=(self.days or 1) - 1)

    def moved(self, day: date, sign: int, calendar: WorkCalendar) -> date:
        """So many days or working days later, or sooner."""
        if self.workdays:
            return calendar.add_workdays(day, self.workdays * sign)
        return day + timedelta(days=(self.days or 0) * sign)


# ---------------------------------------------------------------- lengths

LENGTH = rf"""
    (?P<half_of>半)(?:个[多来]?)?(?P<half_unit>小时|钟头|钟(?![点声表])|学时|课时|天|日|个?月|年)
  | (?:(?<![后前第])|(?<=[推延往提][后前])) (?P<whole>一整?个?(?:上午|下午|晚上|天(?![前后半]|到[晚黑]|.遍)))
  | (?<!第) (?P<n>{_N}) 个? (?:(?P<and_half>半)|(?<=个)[多来把])? (?P<unit>小时(?![以之]外|(?<=24小时)(?:值[班守]|自助|备勤))|钟头|(?<=[个半])钟(?![点声表])|学时|课时|h(?![a-z])|hours?)
        (?: (?P<extra>[零又]?\d{{1,2}}|[零又]?[{CHINESE}]{{1,3}})分钟?(?!钟?[也都]?[没不][少落差快]) | (?P<unsaid>[1-5]\d|[二三四五]?十五?)(?=$|[，。； ]) | (?P<half_more>半) | [零又]?(?P<quarters_more>[一三])刻钟? )?
  | (?<!几)学时[：是 ]?(?P<credits>\d(?:\.5)?)(?![\d个])
  | (?<!几) (?P<minutes>{_N}|[{CHINESE}]{{1,4}})(?:[来多几]?分钟(?!(?<=一分钟)[也都]?[没不])|min(?![a-z]))
  | (?P<quarters>[一二两三123])刻钟
  | (?<!第) (?P<workdays>{_N})个?(?:工作日|工作天)
  | (?:(?<![第月这后前])|(?<=[推延往提][后前])) (?P<days>{_N}) (?: 整?天(?P<days_half>半)?(?![前后以之]|气|使|天|到[晚黑]|.遍) | 日(?=[内整]|[之以]内|期限) )
  | (?:(?<=[延迟])|(?<=延[期长])|(?<=宽限|提前|推后)) (?P<more_days>{_N})日(?![之以]?前)
  | (?<![第]) (?P<weeks>{_N})个?(?:周|星期|礼拜)(?:(?P<half_a_week>半(?![天小年个]))|[零又](?P<and_days>{_N})天|(?![一二三四五六日天前后岁]|年(?![假休])))
  | (?P<months>{_N})个(?P<half_a_month>半)?月(?!前|后|底)
"""
"""Pattern of a length, to be compiled with re.VERBOSE."""
_OR_THE_NEXT = phrase("(?<=^二)三(?=十)|(?<=^三)四(?=十)|(?<=^四)五(?=十)|(?<=^五)六(?=十)")
"""四五十分钟 are forty at least."""


def length(found: re.Match[str]) -> Length | None:
    group = found.groupdict()
    if unit := group["half_unit"]:
        return {
            "天": Length(_HALF_DAY),
            "日": Length(_HALF_DAY),
            "年": Length(days=182),
            "月": Length(days=15),
            "个月": Length(days=15),
        }.get(unit, Length(30))
    if whole := group["whole"]:
        return Length(_DAY, days=1) if whole.endswith("天") else Length(_HALF_DAY, roughly=True)
    if group["unit"]:
        minutes = round((parse(group["n"]) or parse(group["n"][0]) or 0) * 60) + (
            30 if group["and_half"] or group["half_more"] else 0
        )
        minutes += 15 * small(group["quarters_more"]) if group["quarters_more"] else 0
        more = group["extra"] or group["unsaid"]
        return Length(minutes + (small(more.lstrip("零又")) if more else 0))
    if group["credits"]:
        return Length(round(float(group["credits"]) * 60))
    if group["minutes"]:
        at_least = parse(_OR_THE_NEXT.sub("", group["minutes"]))
        return Length(round(at_least)) if at_least else None
    if group["quarters"]:
        return Length(15 * small(group["quarters"]))
    if group["workdays"]:
        return Length(workdays=int(parse(group["workdays"]) or 0))
    if group["days"]:
        count = parse(group["days"])
        return (
            None
            if count is None
            else Length(round(count * _DAY) + (_HALF_DAY if group["days_half"] else 0), round(count))
        )
    if group["more_days"]:
        return Length(days=small(group["more_days"]))
    if group["weeks"]:
        more = 3 if group["half_a_week"] else small(group["and_days"]) if group["and_days"] else 0
        return Length(days=7 * int(parse(group["weeks"]) or 0) + more)
    return Length(days=30 * int(parse(group["months"]) or 0) + 15 * bool(group["half_a_month"]))


# ---------------------------------------------------------------- times of day

_PART = "凌晨|清早|大清早|清晨|早上|早晨|早|上午|中午|正午|午后|下午|傍晚|晚上|夜里|晚"
_HOUR = r"\d{1,2}|[一二两三四五六七八九十]{1,3}"
_NOT_A_POINT = "要求|意见|建议|内容|体会|精神|希望|共识|措施|打算|(?<=[的写究了].点)(?:思考|问题)|感[想受悟]|启示|论(?![坛文])|半课堂"


def _clock(n: int) -> str:
    """One time of day, its groups numbered so that a range can hold two."""
    return (
        rf"(?:(?P<part{n}>{_PART})的?\ ?)?(?:(?P<h{n}>\d{{1,2}}):(?P<m{n}>\d{{2}})(?!\d)"
        rf"|(?<!第)(?P<H{n}>{_HOUR})(?:点(?!{_NOT_A_POINT}|(?<=[差有快慢式气单细短长早晚好些少多充]一点)(?![半钟整])|(?<=[给打改].点)[一二三四五六七八九](?!十)|(?<=[^午].点)五分|.星)|(?<![^十午]一)时(?![候间常]))(?:钟|整)?"
        rf"(?P<M{n}>半|[一三]刻|[零过]?(?:\d{{1,2}}|[{CHINESE}]{{1,3}})分?(?![个人名楼层组支党号\d]|(?<=点十)[一二三四五六七八九]楼|(?<=点一)[直起块定律场堂次节]))?)"
    )


_SHARES_ITS_WORD = phrase(
    f"((?:{_PART})(?:{_HOUR}))(?=[-~—到至](?:{_HOUR})点)|((?<![0-9点:./月周期拜-])(?:1[0-9]|[1-9]))(?=[-~—到至][0-9]{{1,2}}点)"
)


def with_both_hours(text: str) -> str:
    """上午9-11点: the first is an hour, too."""
    return _SHARES_ITS_WORD.sub(r"\g<0>点", text) if "点" in text else text


TIME = rf"{_clock(1)}(?:\ ?(?:(?:一直)?[讲学干忙开搞站值守待坐弄]?到|至|[-~—–]+)\ ?{_clock(2)})?"
"""Pattern of a time of day or a range of two, to be compiled with re.VERBOSE."""

_OR_AN_HOUR_LATER = phrase("(?<=^[一两二三四五六七八])[两二三四五六七八九]$")
"""三四点 is three at the earliest."""
_AFTERNOON = phrase("中午|正午|午后|下午|傍晚|晚|夜")


def time(found: re.Match[str], part_before: str = "") -> Time | None:
    """The time of day; `part_before` is a part of day said before it (今晚…)."""
    start = _minute(found, 1, found["part1"] or part_before)
    if start is None:
        return None
    minutes = None
    if found["h2"] or found["H2"]:
        end = _minute(found, 2, found["part2"] or found["part1"] or part_before)
        if end is not None:
            minutes = end - start if end > start else end + 720 - start
    return Time(f"{start // 60:02d}:{start % 60:02d}", minutes if minutes and 0 < minutes < 720 else None)


def _minute(found: re.Match[str], n: int, part: str) -> int | None:
    """Minutes after midnight. Without a part of day 1–6 is the afternoon, 7–12 as said."""
    hour = small(found[f"h{n}"] or _OR_AN_HOUR_LATER.sub("", found[f"H{n}"]))
    past = found[f"m{n}"] or found[f"M{n}"] or "0"
    past = past.lstrip("零过").rstrip("分") or "0"
    minute = {"半": 30, "一刻": 15, "三刻": 45}.get(past)
    if minute is None:
        minute = small(past)
    noon = part in ("中午", "正午")
    if (_AFTERNOON.search(part) and hour < 12 and not (noon and hour > 9)) or (not part and 1 <= hour <= 6):
        hour += 12
    return hour * 60 + minute if hour < 24 and minute < 60 else None


def is_a_bare_hour(words: str) -> bool:
    return re.match("[1-9一二两三四五六七八九十]", words) is not None
