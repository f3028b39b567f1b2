"""Finds days, periods, times and lengths in a sentence and marks them [talk 3, 5, 6]."""

import re
from collections.abc import Callable
from dataclasses import replace
from typing import Any

from bot.language.marking import times
from bot.language.marking.days import A_WEEK, LAST, WEEKDAYS, Counted, Day, DaySpan
from bot.language.marking.feast_days import mark_feast_days
from bot.language.marking.marks import DAY, EVENT, LENGTH, PERIOD, MarkKind, Marks
from bot.language.marking.numbers import small
from bot.language.marking.same_week import in_their_week
from bot.language.marking.that_day import with_days_told_by_another
from bot.language.phrase import phrase

_N = r"(?:\d{1,2}|[一二三四五六七八九十廿卅]{1,3})"
_WEEK = "(?:周|星期|礼拜)"
_YEAR = (
    r"(?:(?P<{0}>20\d\d|二[〇零]二[〇零一二三四五六七八九])年|(?P<{0}_word>去年|今年|本年|明年|前年)(?:的)?)"
)
_ITEM_AHEAD = (
    "问题|整改|通过|退回|验收|销号|条|项|申请|延期|有异议|不认|打回|改[好完]|弄[好完]|同意|不行|不合格|到位|[已完]"
    "|延到|他们是?[咋怎]|能(?!参加|[来去赶回到])"
)
"""Behind 3号 these words make it an item, no day."""

_RELATIVE = {
    "大大前天": -4, "大前天": -3, "大前": -3, "前天": -2, "前日": -2, "前儿": -2, "前": -2, "昨天": -1, "昨日": -1, "昨儿": -1, "昨": -1,
    "今天": 0, "今日": 0, "今朝": 0, "明朝": 1, "今儿": 0, "今": 0, "当天": 0,
    "明天": 1, "明日": 1, "明儿": 1, "明": 1, "后天": 2, "后日": 2, "后儿": 2, "后": 2, "大后天": 3, "大后": 3,
}  # fmt: skip
WEEK_SHIFTS = {"上上": -2, "上": -1, "这": 0, "本": 0, "当": 0, "下": 1, "下下": 2}
MONTH_SHIFTS = {"上上": -2, "上": -1, "这": 0, "本": 0, "当": 0, "下": 1, "": 0}
_YEARS = {"前年": -2, "去年": -1, "今年": 0, "本年": 0, "明年": 1}
_OF_A_NUMBER = r"\d(?!\d?[:点时]|(?<=\D\d)[\d.]{0,2}个?(?:小时|分钟|h(?![a-z])|min)|(?<=\D\d)\d?[号日])|(?<=礼拜[二三])十.?号|(?<=\d)号"
"""Behind what would be a weekday: not 周五25号, which names its day twice."""

_DATES = phrase(
    rf"""(?=[0-9〇一二两三四五六七八九十廿卅俩仨半今明昨后前大上下本这当周星礼月年季去清早中凌傍晚夜午正全]|学时)(?:
    (?P<iso>(?P<iso_y>20\d\d)[-/.](?P<iso_m>\d{{1,2}})[-/.](?P<iso_d>\d{{1,2}})[日号]?)
  | (?P<compact>(?<!\d)20\d\d(?:0[1-9]|1[0-2])(?:0[1-9]|[12]\d|3[01])(?!\d))
  | (?P<date>(?:{_YEAR.format("dy")})?(?P<dm>{_N})月份?(?:的)?(?P<dd>{_N})(?:[日号]|(?![\d个人名次条月]|会一课|支部|组|(?<=一)[共直起般定]|(?<=一月一)[学主])))
  | (?P<slash>(?:(?<![\d.:/-])|(?<=[./]\d\d-)|(?<=[./]\d-))(?P<sm>\d{{1,2}})(?:[./-](?P<sd>\d{{1,2}})[日号]|/(?P<sd2>\d{{1,2}})(?!\d)
        |[.-](?P<sd3>\d{{2}})(?![\d点时:分个%人]|(?<=-1[0-2])月(?![度底初末])|[学小]时|(?<=3\.15)(?:专案|典型))|[.](?P<sd4>[1-9])(?=[-~到至]\d\d?\.\d|(?<=[-~到至]\d\.\d)|(?<=[-~到至]\d\d\.\d)|(?<=\.\d\d[和跟、]\d\.\d)|(?<=\.\d\d[和跟、]\d\d\.\d)|\ ?的?(?:{EVENT}|[上下]午|那[次天]|[欠缺落]的|开[的了]|晚上|我?请|前|[自补]学|志愿)|(?<=，1[0-2]\.\d)，|(?:(?<=^\d\.\d)|(?<=^1[0-2]\.\d))我?(?:[跟和与讲]|参加|中午))))
  | (?P<moon>(?P<mr>上上|上|本|这|当|下)个?月的?(?P<md>{_N})[日号])
  | (?P<edge>(?:(?P<em>{_N})月份?|(?P<er>(?<![不对])上|本|这|当|下)个?月(?:的)?|(?P<bare_month>月)|(?P<ey>去年|今年|本年|明年)?年)
        (?P<end>底|末)(?!考))
  | (?P<relative>(?:大?大前天|大后天|(?!(?<=跟)前儿|(?<=[注写标载])明日)(?!今日(?:说法|头条)|明日之星)[今明昨后前](?:[天日]|儿个?(?!童)))|[今明昨](?=[早晚上中下夜])|(?<![^，。\ ])[今明昨](?={EVENT}|[\ 赴])|昨(?=自学|[找跟和与同开去已]|学了)|[前后](?=晚)|当天(?!气)|[今明]朝)
  | (?P<ago>(?P<an>{_N}|(?<![^，。\ 我们])两)(?:天|(?P<aw>个?{_WEEK})(?=[之以]?[前后](?:[上下]午|开|召开)))(?:之|以)?(?P<ad>[前后]))
  | (?P<workday>下一?个工作日)
  | (?P<weekday>(?P<wr>上上|(?<![一看查请问])下下|上|这|本|当|(?<![^周期拜十万统]一)下)(?:一)?个?{_WEEK}(?:的)?(?:{_WEEK})?(?P<wd>[一二三四五六日天1-6])(?![个些程常历]|(?<=的一)[起块并]|志(?!愿)|{_OF_A_NUMBER}))
  | (?P<week>(?P<kr>上上|(?<![一看查请问])下下|上|这|本|当|(?!(?<=一)下{_WEEK}[一二三四五六日天])下)(?:一)?个?(?:周|星期|礼拜)末?)
  | (?P<bare>(?<![每逢两几])(?<![^周期拜]一)(?<!^一)(?<![^周][三四十]){_WEEK}(?P<bd>[一二三四五六日天1-6])(?![个些程常历]|志(?!愿)|{_OF_A_NUMBER}))
  | (?P<time>{times.TIME})
  | (?P<quarter>(?:{_YEAR.format("qy")})?(?:第?(?P<qn>[一二三四1-4])季(?!度?(?:至少)?[开上讲]?一[回次](?![^，。]{{0,8}}[没未]))度?|(?P<qr>上上|上|本|这|当|下)(?:一)?个?季度))
  | (?P<half>(?:{_YEAR.format("hy")})?(?P<hn>上|下)半年)
  | (?P<month>(?:{_YEAR.format("my")})?(?:(?P<mn>{_N})月份?(?!底|末)|(?P<pr>上上|上|本|这|当|下)(?:一?个)?月份?))
  | (?P<length>{times.LENGTH})
  | (?P<year>{_YEAR.format("yy")}度?(?:全年)?|(?P<this_year>本年度|全年|今年度|年内))
  | (?P<monthday>(?<![第\d编〕])(?!(?<=[路街巷])\d+号(?:开|做|志愿|集合|[，。]|$))(?!(?<=[路街巷])\d+号(?:送达|执行|保全|调[查解]|勘|查封|取证))(?P<bn>{_N})(?:号|日)(?!内|之内|以内|楼|安检|[门口窗岗机厅案令线桌位]|车(?![子辆]?(?:年检|保养|维修|坏))|院(?![里长领党])|文(?!明)|(?<=一日)[捐游]|(?:检察|司法)建议|指导性?案例|会议室|调解室|法庭|审判庭|{_ITEM_AHEAD}))
  | (?P<part>凌晨|清早|清晨|早上|早晨|上午|中午|午后|下午|傍晚|晚上|夜里|[早晚](?=\d|上))
    )""",
    re.VERBOSE,
)

_TWO_DAYS = phrase(rf"({DAY})(?:[ ]|，?[那这]个|是(?={DAY}，))?([（(]?)[ ]?({DAY})([）)]?)")
_HELD_INSTEAD = phrase(
    f"({DAY})([^{DAY[1:-1]}]{{0,24}}(?:实际上?|其实|[挪改推延调]到|提前到)是?)({DAY})(?=[^，。 ]{{0,2}}[学开上搞]的)"
)
A_FORTNIGHT = 14
_ITS_EVE = phrase(f"({DAY})的?([前后])一天")
_A_WEEK_ON = phrase(f"({DAY})的({PERIOD})(?!的?[都也])")
_THE_NEXT_WEEK = phrase(f"下一个?{_WEEK}")
_SO_MUCH_LATER = phrase(
    f"({DAY})(?:(?:再?往后[推延]?|[之以]?后(?!{LENGTH}[跟和自]))({LENGTH})|[之以]?后(?:的那个|的第一个)({DAY}))"
    "(?=[，。吧跟和]|之?前|自学|$)"
)


def mark_dates(text: str, marks: Marks) -> str:
    """Replace what names a day (with the weekday said beside it), a period, a time of day or a length."""

    def marked_as(found: re.Match[str]) -> str:
        kind, value = _MAKERS[_which(found)](found)
        return found[0] if value is None else marks.put(kind, value, found[0])

    marked = _DATES.sub(marked_as, times.with_both_hours(mark_feast_days(text, marks)))
    if not marks.has(MarkKind.DAY):
        return marked
    marked = _TWO_DAYS.sub(lambda found: _merge(found, marks), marked)
    marked = with_days_told_by_another(marked, marks)
    marked = _A_WEEK_ON.sub(lambda found: _a_week_on(found, marks), marked)
    marked = _SO_MUCH_LATER.sub(lambda found: _so_much_later(found, marks), marked)
    marked = in_their_week(marked, marks)
    marked = _HELD_INSTEAD.sub(lambda found: _of_that_month(found, marks), marked)
    marked = _SIDE_BY_SIDE.sub(lambda found: _in_one_month(found[0], marks), marked)
    return _ITS_EVE.sub(lambda found: _beside(found, marks), marked)


_SIDE_BY_SIDE = phrase(f"{DAY}(?:[和、跟与及]{DAY})+")
_ITS_MONTH = phrase("^.*月")
_OF_A_MONTH = ("year", "year_shift", "month", "month_shift")


def _in_one_month(listed: str, marks: Marks) -> str:
    """12月4日、11日和25日, for as long as they rise. Each gets the month into its words, too, as in `same_week`."""
    days, before = listed[0], marks.value(listed[0])
    words = marks.plain(days)
    for between, mark in zip(listed[1::2], listed[2::2], strict=True):
        day, named = marks.value(mark), _ITS_MONTH.match(words)
        words = marks.plain(mark)
        rises = before.day and day.day and before.day <= day.day
        if rises and _is_without_a_month(day) and not _is_without_a_month(before):
            day = replace(day, **{part: getattr(before, part) for part in _OF_A_MONTH})
            words = (named[0] if named else f"{day.month}月") + words
            days += between + marks.put(MarkKind.DAY, day, words)
        else:
            days += between + mark
        before = day
    return days


def _is_without_a_month(day: Day) -> bool:
    return day.month is None and day.month_shift is None


def _of_that_month(found: re.Match[str], marks: Marks) -> str:
    """10月23日的学习，实际26号学的"""
    due, held = marks.value(found[1]), marks.value(found[3])
    is_bare = held.day and _is_without_a_month(held)
    if not (is_bare and due.month and due.day and abs(held.day - due.day) <= A_FORTNIGHT):
        return found[0]
    if held.day < due.day and not found[2].endswith(("提前到", "实际", "实际是")):
        return found[0]  # it may have been put off to the next month
    then = replace(held, year=due.year, year_shift=due.year_shift, month=due.month)
    return found[1] + found[2] + marks.put(MarkKind.DAY, then, marks.plain(found[3]))


def _beside(found: re.Match[str], marks: Marks) -> str:
    """下周三的前一天"""
    day = replace(marks.value(found[1]), then=Counted(-1 if found[2] == "前" else 1))
    return marks.put(MarkKind.DAY, day, marks.plain(found[0]))


def _a_week_on(found: re.Match[str], marks: Marks) -> str:
    """下周五的下一周: to be shown first, for another day of that week may be meant."""
    day = marks.value(found[1])
    if day.then is not None or not _THE_NEXT_WEEK.fullmatch(marks.plain(found[2])):
        return found[0]
    return marks.put(MarkKind.DAY, replace(day, then=Counted(A_WEEK), worked_out=True), marks.plain(found[0]))


def _so_much_later(found: re.Match[str], marks: Marks) -> str:
    """下周五再往后一周; 下周五之后的那个周一"""
    day, step = marks.value(found[1]), marks.value(found[2] or found[3])
    if day.then is not None or not (step.days if found[2] else step.weekday and step.is_bare):
        return found[0]
    then = Counted(step.days) if found[2] else Counted(1, step.weekday)
    return marks.put(MarkKind.DAY, replace(day, then=then, worked_out=True), marks.plain(found[0]))


_OF_A_TERM = phrase("[之以]?前?(?:来不及|完不成|[改弄]不完|交不了|就?到期)")
"""1号下周四来不及: a problem, and its day."""


def _merge(found: re.Match[str], marks: Marks) -> str:
    """11月19日周五, 11月19日（周五）: one day, whose weekday is to be checked."""
    first, second = marks.value(found[1]), marks.value(found[3])
    is_a_term = (
        first.month is None and second.week is not None and _OF_A_TERM.match(found.string, found.end())
    )
    if is_a_term or bool(found[2]) != bool(found[4]):
        return found[0]
    if first.day is not None and second.weekday is not None and second.day is None:
        return marks.put(MarkKind.DAY, _checked(first, second.weekday), found[0])
    if first.weekday is not None and first.day is None and second.day is not None:
        return marks.put(MarkKind.DAY, _checked(second, first.weekday), found[0])
    if first.shift is not None and second.day is not None:
        return marks.put(MarkKind.DAY, second, found[0])
    return found[0]


def _checked(day: Day, weekday: int) -> Day:
    return Day(
        year=day.year,
        year_shift=day.year_shift,
        month=day.month,
        month_shift=day.month_shift,
        day=day.day,
        checked=weekday,
    )


def _which(found: re.Match[str]) -> str:
    return next(name for name in _MAKERS if found[name] is not None)


def weekday_of(char: str) -> int:
    return int(char) if char.isdigit() else WEEKDAYS.index("日" if char == "天" else char) + 1


def _year(found: re.Match[str], group: str) -> dict[str, int | None]:
    """Keyword arguments for the year said, absolute or relative."""
    word = found[f"{group}_word"]
    said = found[group]
    return {"year": small(said) if said else None, "year_shift": _YEARS[word] if word else None}


def _made(kind: MarkKind, value: object) -> tuple[MarkKind, Any]:
    return kind, value


def _day(**said: int | None) -> tuple[MarkKind, Day | None]:
    month, day = said.get("month"), said.get("day")
    plausible = (month is None or 1 <= month <= 12) and (day is None or 0 <= day <= 31)
    return MarkKind.DAY, Day(
        then=None, holiday=None, near=None, said_on=None, worked_out=False, **said
    ) if plausible else None


_A_SEASON = phrase(
    "(?<![到至在于])年[底末](?![前之以了再才就能会要吧啊呢还都也的那为止开召搞上办交完改补弄我咱得可应必截恢])[\u4e00-\u9fff]{2}|年[底末]的[两三几]"
    f"|年[底末]{EVENT}(?=什么时候|啥时候|哪天|几号)"
)
"""年底执行攻坚: what it is called, and no day."""


def _edge(found: re.Match[str]) -> tuple[MarkKind, Day | None]:
    if _A_SEASON.match(found.string, found.start()):
        return MarkKind.DAY, None
    if found["em"]:
        return _day(month=small(found["em"]), day=LAST)
    if found["er"] or found["bare_month"]:
        return _day(month_shift=MONTH_SHIFTS[found["er"] or ""], day=LAST)
    return _day(month=12, day=31, year_shift=_YEARS[found["ey"] or "今年"])


def _month(found: re.Match[str]) -> tuple[MarkKind, DaySpan | None]:
    if found["pr"]:
        return MarkKind.PERIOD, DaySpan("month", shift=MONTH_SHIFTS[found["pr"]])
    number = small(found["mn"])
    return MarkKind.PERIOD, DaySpan(
        "month", number=number, **_year(found, "my")
    ) if 1 <= number <= 12 else None


def _quarter(found: re.Match[str]) -> tuple[MarkKind, DaySpan]:
    if found["qr"]:
        return MarkKind.PERIOD, DaySpan("quarter", shift=MONTH_SHIFTS[found["qr"]])
    return MarkKind.PERIOD, DaySpan("quarter", number=small(found["qn"]), **_year(found, "qy"))


def _whole_year(found: re.Match[str]) -> tuple[MarkKind, DaySpan]:
    if found["this_year"]:
        return MarkKind.PERIOD, DaySpan("year", shift=0)
    said = _year(found, "yy")
    return MarkKind.PERIOD, DaySpan("year", number=1, **said)


def _slash(found: re.Match[str]) -> tuple[MarkKind, Day | None]:
    return _day(
        month=small(found["sm"]), day=small(found["sd"] or found["sd2"] or found["sd3"] or found["sd4"]) or 99
    )


def _time(found: re.Match[str]) -> tuple[MarkKind, times.Time | None]:
    before = found.string[max(0, found.start() - 1) : found.start()]
    return MarkKind.TIME, times.time(found, before if before in ("晚", "早") else "")


_MAKERS: dict[str, Callable[[re.Match[str]], tuple[MarkKind, Any]]] = {
    "iso": lambda f: _day(year=int(f["iso_y"]), month=int(f["iso_m"]), day=int(f["iso_d"]) or 99),
    "compact": lambda f: _day(
        year=int(f["compact"][:4]), month=int(f["compact"][4:6]), day=int(f["compact"][6:])
    ),
    "date": lambda f: _day(month=small(f["dm"]), day=small(f["dd"]) or 99, **_year(f, "dy")),
    "slash": _slash,
    "moon": lambda f: _day(month_shift=MONTH_SHIFTS[f["mr"]], day=small(f["md"]) or 99),
    "edge": _edge,
    "relative": lambda f: _day(shift=_RELATIVE[f["relative"].removesuffix("个")]),
    "ago": lambda f: _day(shift=small(f["an"]) * (7 if f["aw"] else 1) * (-1 if f["ad"] == "前" else 1)),
    "workday": lambda f: _day(workdays=1),
    "weekday": lambda f: _day(week=WEEK_SHIFTS[f["wr"]], weekday=weekday_of(f["wd"])),
    "week": lambda f: _made(MarkKind.PERIOD, DaySpan("week", shift=WEEK_SHIFTS[f["kr"]])),
    "bare": lambda f: _day(weekday=weekday_of(f["bd"])),
    "time": _time,
    "quarter": _quarter,
    "half": lambda f: _made(
        MarkKind.PERIOD, DaySpan("half", number=1 if f["hn"] == "上" else 2, **_year(f, "hy"))
    ),
    "month": _month,
    "length": lambda f: _made(MarkKind.LENGTH, times.length(f)),
    "year": _whole_year,
    "monthday": lambda f: _day(day=small(f["bn"]) or 99),
    "part": lambda f: _made(MarkKind.PART, f["part"]),
}
