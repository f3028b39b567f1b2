"""下个月第一个周五, 元旦后第一次学习, 上周的今天: a day that is counted from another is one day [decision 59]."""

import re

from bot.domain.activity import Event
from bot.language.marking.dates import FESTIVALS, MONTH_SHIFTS, WEEK_SHIFTS, weekday_of
from bot.language.marking.days import LAST, Counted, Day
from bot.language.marking.holidays import HOLIDAY
from bot.language.marking.marks import EVENT, MarkKind, Marks
from bot.language.marking.numbers import small
from bot.language.phrase import phrase

FRIDAY = 5
_WEEK = "(?:周|星期|礼拜)"
_MAY_BE = phrase("第|头一?[个次]|最后|那[个次]|的今天|[前后]的")
_NTH = phrase(
    "(?:(?:(?P<month>1[0-2]|[1-9]|十[一二]?|[一二三四五六七八九])月份?|(?P<shift>[上本这下])个?月)(?P<end>底)?|(?P<ends>月底)"
    f"|(?P<festival>{'|'.join(FESTIVALS)}|{HOLIDAY}|(?<![0-9一两二三半])年(?=后))节?(?:假期)?[之以过]?(?P<side>[前后])(?:上班)?)的?"
    "(?:第(?P<nth>[一二三四五1-5])|(?P<first>头一?)|(?P<last>最后一?)|那一?)"
    f"(?:个?{_WEEK}(?P<weekday>[一二三四五六日天])|个?(?P<working>工作日)|(?<!那)(?<!那一)(?P<day>天)(?!了)|[个次回](?=(?P<event>{EVENT})))"
)
_WEEKS_AWAY = phrase(
    f"(?:(?P<shift>上上|下下|上|下)个?{_WEEK}|(?P<many>[一两二三四])个?{_WEEK}[之以]?(?P<side>[前后]))的"
    f"(?:(?P<today>今天)|(?<=[前后]的)(?:{_WEEK}(?P<weekday>[一二三四五六日天])|(?=(?P<event>{EVENT}))))"
)


def mark_counted_days(text: str, marks: Marks) -> str:
    """Before their parts are taken for a month, a number and a weekday. Meetings are marked already."""
    if not _MAY_BE.search(text):
        return text

    def marked(found: re.Match[str]) -> str:
        if found["event"] and marks.value(found["event"]).event is not Event.FRIDAY_STUDY:
            return found[0]
        weekday = FRIDAY if found["event"] else weekday_of(found["weekday"]) if found["weekday"] else None
        day = _nth(found, weekday) if found.re.pattern == _NTH.pattern else _weeks_away(found, weekday)
        return found[0] if day is None else marks.put(MarkKind.DAY, day, found[0])

    return _WEEKS_AWAY.sub(marked, _NTH.sub(marked, text))


def _nth(found: re.Match[str], weekday: int | None) -> Day | None:
    nth = small(found["nth"]) if found["nth"] else 1
    if found["festival"]:
        name, then = found["festival"], Counted(nth if found["side"] == "后" else -1, weekday, working=True)
        if name in FESTIVALS:
            return Day(month=FESTIVALS[name][0], day=FESTIVALS[name][1], then=then)
        return Day(holiday="春节" if name == "年" else name, then=then)
    from_its_end = bool(found["last"] or found["end"] or found["ends"])
    if not (from_its_end or found["nth"] or found["first"]):
        return None  # 上个月那次学习
    then = Counted(
        -1 if from_its_end else nth, weekday, bool(found["working"] or found["event"]), with_itself=True
    )
    day = LAST if from_its_end else 1
    if found["month"]:
        return Day(month=small(found["month"]), day=day, then=then)
    return Day(month_shift=MONTH_SHIFTS[found["shift"] or ""], day=day, then=then)


def _weeks_away(found: re.Match[str], weekday: int | None) -> Day:
    weeks = WEEK_SHIFTS[found["shift"]] if found["shift"] else small(found["many"])
    weeks = -weeks if found["side"] == "前" else weeks
    return Day(shift=7 * weeks) if found["today"] else Day(week=weeks, weekday=weekday)
