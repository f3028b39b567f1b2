"""下个月第一个周五, 元旦后第一次学习, 上周的今天: a day that is counted from another is one day [decision 59]."""

import re
from dataclasses import replace

from bot.domain.activity import Event
from bot.language.marking.dates import MONTH_SHIFTS, WEEK_SHIFTS, weekday_of
from bot.language.marking.days import LAST, WEEKDAYS, Counted, Day
from bot.language.marking.feasts import FIXED, HOLIDAY, Feast
from bot.language.marking.marks import EVENT, MarkKind, Marks
from bot.language.marking.numbers import small
from bot.language.phrase import phrase

FRIDAY, SUNDAY = 5, 7
_WEEK = "(?:周|星期|礼拜)"
_MAY_BE = phrase("第|头[一两三个次]|最后|那[个次两三]|的今天|[前后]的")
_MONTH = "(?:(?P<month>1[0-2]|[1-9]|十[一二]?|[一二三四五六七八九])月份?|(?P<shift>[上本这下])个?月)(?P<end>底)?|(?P<ends>月底)"
_YEAR = "(?:(?P<year>[去今明])年|(?P<new_year>[新开]年)|(?=年底))(?:年?底)?"
_NTH = phrase(
    f"(?:{_MONTH}|{_YEAR}|(?P<festival>{HOLIDAY}|五四|建党节|劳动节|圣诞|(?<![0-9一两二三半])年(?=后))节?(?:假期)?[之以过]?(?P<side>[前后])(?:上班)?)的?"
    "(?:(?P<back>倒数)?第(?P<nth>[一二三四五1-5])|(?P<first>头一?)|(?P<last>最后一?)|那一?)"
    f"(?:个?{_WEEK}(?P<weekday>[一二三四五六日天])|个?(?P<working>工作日)|(?<!那)(?<!那一)(?P<day>天)(?!了)|[个次回](?=(?P<event>{EVENT})))"
)
_BACK_AT_WORK = phrase(f"过[了完]({HOLIDAY})节?(?:上班的?[头第]一天|[头第]一天上班)")
_IN_A_YEAR = phrase("[去今明新开]年|年底")
_ONLY_A_REMARK = phrase(
    f"上班|{EVENT}(?:了|，?我?(?:签到|[到来]了)|圆满|.*(?:[今明后]天|下{_WEEK}|[0-9][号日]))"
)
"""新年第一天上班; 今年最后一次学习，签到: behind these, or beside a day, what is counted in a year names none."""
_AT_AN_END = phrase(
    f"(?:{_MONTH}|{_YEAR}|(?P<week>上上|下下|[上这本下])个?{_WEEK})的?"
    "(?:(?P<last>最后|(?:(?<=底)|(?<=底的))那)(?P<of_the_end>[一两三])|头(?P<of_the_head>[一两三])|第一|倒数第(?P<back>[一二三]))"
    "(?:天(?!了|上班)|个(?P<working>工作日))"
)
"""本月最后两天; 上周的最后一个工作日"""
_WEEKS_AWAY = phrase(
    f"(?:(?P<shift>上上|下下|上|下)个?{_WEEK}|(?P<many>[一两二三四])个?{_WEEK}[之以]?(?P<side>[前后]))(?:的|(?<=[前后])那[次个])"
    f"(?:(?P<today>今天)|(?:(?<=[前后]的)|(?<=那[次个]))(?:{_WEEK}(?P<weekday>[一二三四五六日天])|(?=(?P<event>{EVENT}))))"
)


def mark_counted_days(text: str, marks: Marks) -> str:
    """Before their parts are taken for a month, a number and a weekday. Meetings are marked already."""
    if not _MAY_BE.search(text):
        return text
    text = _BACK_AT_WORK.sub(r"\1后第一个工作日", text)

    def marked(found: re.Match[str]) -> str:
        if found["event"] and marks.value(found["event"]).event is not Event.FRIDAY_STUDY:
            return found[0]
        if _IN_A_YEAR.match(found[0]) and _ONLY_A_REMARK.match(found.string, found.end()):
            return found[0]
        weekday = FRIDAY if found["event"] else weekday_of(found["weekday"]) if found["weekday"] else None
        day = _nth(found, weekday) if found.re.pattern == _NTH.pattern else _weeks_away(found, weekday)
        return found[0] if day is None else marks.put(MarkKind.DAY, day, found[0])

    text = _WEEKS_AWAY.sub(marked, _NTH.sub(marked, text))
    return _AT_AN_END.sub(lambda found: _at_an_end(found, marks), text)


def _at_an_end(found: re.Match[str], marks: Marks) -> str:
    """One day, or from one to another. A week ends with its last working day; several days of one are not counted here."""
    many = small(found["of_the_end"] or found["of_the_head"] or "1")
    from_its_end = bool(found["last"] or found["back"])
    if found["week"] and many > 1:
        return found[0]
    working = bool(found["working"] or found["week"])
    may_be_another = many > 1 or (working and not found["working"])

    def nth(place: int, words: str) -> str:
        then = Counted(-place if from_its_end else place, working=working, with_itself=True)
        day = replace(_its_edge(found, at_its_end=from_its_end), then=then, worked_out=may_be_another)
        return marks.put(MarkKind.DAY, day, words)

    if many == 1:
        return nth(small(found["back"] or "1"), found[0])
    unit = found[0][: found.start("last") - found.start()] if from_its_end else found[0].partition("头")[0]
    words = f"{unit}{'倒数' * from_its_end}第%s{'个工作日' if working else '天'}"
    places = (many, 1) if from_its_end else (1, many)
    return "到".join(nth(one, words % WEEKDAYS[one - 1]) for one in places)


def _its_edge(found: re.Match[str], *, at_its_end: bool) -> Day:
    said, day = found.groupdict(), LAST if at_its_end else 1
    if said.get("week"):
        return Day(week=WEEK_SHIFTS[said["week"]], weekday=SUNDAY if at_its_end else 1)
    if not (said["month"] or said["shift"] or said["ends"]):
        shift = None if said["new_year"] else "去今明".index(said["year"] or "今") - 1
        return Day(year_shift=shift, month=12 if at_its_end else 1, day=day)
    if said["month"]:
        return Day(month=small(said["month"]), day=day)
    return Day(month_shift=MONTH_SHIFTS[said["shift"] or ""], day=day)


def _nth(found: re.Match[str], weekday: int | None) -> Day | None:
    nth = small(found["nth"]) if found["nth"] else 1
    if found["festival"]:
        name, then = found["festival"], Counted(nth if found["side"] == "后" else -1, weekday, working=True)
        if name in FIXED:
            return Day(month=FIXED[name][0], day=FIXED[name][1], then=then)
        return Day(holiday=Feast(name), then=then)
    from_its_end = any(found.group("last", "back", "end", "ends")) or "年底" in found[0]
    if not (from_its_end or found["nth"] or found["first"]):
        return None  # 上个月那次学习
    then = Counted(
        -nth if found["back"] else -1 if from_its_end else nth,
        weekday,
        bool(found["working"] or found["event"]),
        with_itself=True,
    )
    may_count_his_own = bool(found["year"] and found["event"]) and nth > 1  # 今年第三次学习请假了
    return replace(_its_edge(found, at_its_end=from_its_end), then=then, worked_out=may_count_his_own)


def _weeks_away(found: re.Match[str], weekday: int | None) -> Day:
    weeks = WEEK_SHIFTS[found["shift"]] if found["shift"] else small(found["many"])
    weeks = -weeks if found["side"] == "前" else weeks
    return Day(shift=7 * weeks) if found["today"] else Day(week=weeks, weekday=weekday)
