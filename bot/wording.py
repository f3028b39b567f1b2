"""Vocabulary shared by all rooms: dates, points, lists, and the like.

Tone [reminders 3]: short, 同志, no exclamation marks, no emoji, Chinese punctuation; one way to write a
date, a number, a list. An illness is never repeated.
"""

import re
from calendar import FRIDAY
from collections import Counter
from collections.abc import Iterable, Sequence
from datetime import date, datetime
from decimal import Decimal

from bot.domain.activity import EVENT_NAMES, THERE, Activity, Attendance, Event, Leave, Presence, Reason
from bot.domain.book_entry import BOOK_NAMES, BookEntry, WhichBook
from bot.domain.ledger import Service
from bot.domain.measures.attendance_rate import AttendanceRate
from bot.domain.measures.outcome import Advice, periods
from bot.domain.people import Person
from bot.domain.standard import Standard

_WEEKDAYS = "一二三四五六日"
_MANY, _FEW = 8, 3
_DIGITS = "零一二三四五六七八九十"

PLEDGING = "承诺是年初自己定下要做的事，践诺是说做到了哪一步，评诺是支部评一评兑现得怎样。"
IN_PRIVATE, OWN_IN_PRIVATE = "已私信您。", "您的个人记录已私信您。"
"""What a group reads of an answer that goes to the asker alone."""
ILLNESS_UNSAID = "病假照实登记，这里不显示。"
LEAVE_STATES = {"pending": "待批准", "approved": "已批准", "refused": "未获批准"}
REASON_NAMES: dict[Reason, str] = {
    Reason.OFFICIAL_DUTY: "公务",
    Reason.FAMILY: "家事",
    Reason.OTHER: "其他",
    Reason.ILLNESS: "",  # never repeated [privacy 4]
}

PRESENCE_NAMES: dict[Presence, str] = {
    Presence.PRESENT: "到会",
    Presence.LATE: "迟到",
    Presence.ON_LEAVE: "请假",
    Presence.ABSENT: "缺席",
    Presence.MADE_UP: "已补学",
}


DISCLAIMER = "过程数据，以机关党委公布为准。"
NO_SUMS_OF_DUES = "党费金额我这里不记，算不出合计。只记每个支部每月是否收齐，可以问“党费收齐了没有”。"
"""Stands below every running score [scoring 28]."""
LEFT_AS_IT_WAS = "好的，没有办，还是原来那样。"
NOT_DONE_YET = "好的，这次没有登记。做完了再告诉我。"


def day(value: date) -> str:
    """11月23日"""
    return f"{value.month}月{value.day}日"


def full_day(value: date) -> str:
    """2026年11月23日"""
    return f"{value.year}年{value.month}月{value.day}日"


def by(value: date, today: date) -> str:
    """11月30日前; 次年3月31日前 when it lies beyond this year."""
    return f"{'次年' if value.year > today.year else ''}{day(value)}前"


MOST_NAMES = 8


def to_do(step: Advice) -> str:
    """与2名党员谈心谈话并登记（刘洋、孙涛）"""
    more = "等" if len(step.people) > MOST_NAMES else ""
    return f"{step.text}（{listed(step.people[:MOST_NAMES])}{more}）" if step.people else step.text


def short(name: str) -> str:
    """An indicator's name without what stands in brackets."""
    return re.sub("[（(].*?[）)]", "", name)


def weekday(value: date) -> str:
    """周五"""
    return f"周{_WEEKDAYS[value.weekday()]}"


def day_of_week(value: date) -> str:
    """11月27日（周五）"""
    return f"{day(value)}（{weekday(value)}）"


HALF_A_YEAR = 182


def days(first: date, last: date) -> str:
    """11月23日至11月30日; of one day 11月27日（周五）; with the years where it would not be clear without them."""
    if first.year != last.year and (last - first).days > HALF_A_YEAR:
        return f"{first.year}年{day(first)}至{last.year}年{day(last)}"
    return day_of_week(first) if first == last else f"{day(first)}至{day(last)}"


def clock_time(value: datetime) -> str:
    """15:02"""
    return f"{value.hour:02}:{value.minute:02}"


def moment(value: datetime) -> str:
    """11月27日（周五）15:02"""
    return f"{day_of_week(value.date())}{clock_time(value)}"


def duration(minutes: int) -> str:
    """45分钟, 1小时, 1.5小时, 1小时40分钟"""
    hours, rest = divmod(minutes, 60)
    if not hours:
        return f"{rest}分钟"
    if rest == 0:
        return f"{hours}小时"
    if rest == 30:
        return f"{hours}.5小时"
    return f"{hours}小时{rest}分钟"


def points(value: Decimal) -> str:
    """3.5分: without needless zeros."""
    return f"{number(value)}分"


def number(value: Decimal | int) -> str:
    """3.5, 4, 0.25: without needless zeros."""
    text = f"{value:f}"
    return text.rstrip("0").rstrip(".") if "." in text else text


def not_expected(names: Iterable[str]) -> str:
    return f"{listed(names)}不算应到（免于参加或流动在外），不记请假、缺席。"


def listed(words: Iterable[str]) -> str:
    """张明、李娜"""
    return "、".join(words)


def people(names: Sequence[str]) -> str:
    """张明、李娜; of many the first few and their number."""
    if len(names) <= _MANY:
        return listed(names)
    return f"{listed(names[:_FEW])}等{len(names)}人"


def ordinal(value: int) -> str:
    """第二: Chinese numerals up to ninety-nine."""
    tens, ones = divmod(value, 10)
    head = ("" if tens <= 1 else _DIGITS[tens]) + "十" if tens else ""
    return f"第{head}{_DIGITS[ones] if ones else '' if tens else '零'}"


def group_name(value: int) -> str:
    """第二党小组"""
    return f"{ordinal(value)}党小组"


def event_name(event: Event, group: int | None = None) -> str:
    """支委会, 第二党小组会, 第二党小组周五学习"""
    if group is None:
        return EVENT_NAMES[event]
    if event is Event.GROUP_MEETING:
        return f"{ordinal(group)}党小组会"
    return f"{group_name(group)}{EVENT_NAMES[event]}"


def what_and_when(activity: Activity) -> str:
    """11月23日15:00支委会"""
    return f"{day(activity.held_on)}{activity.starts_at or ''}{held(activity.event, activity.held_on, activity.group)}"


def held(event: Event, on: date, group: int | None = None) -> str:
    """The event's name on its day: study moved to a Thursday is no 周五学习."""
    name = event_name(event, group)
    moved = event is Event.FRIDAY_STUDY and on.weekday() != FRIDAY
    return name.replace(EVENT_NAMES[event], "集中学习") if moved else name


def session(event: Event, on: date, group: int | None = None, starts_at: str | None = None) -> str:
    """11月25日（周三）15:00支委会; 11月27日周五学习, which says its weekday itself."""
    name = held(event, on, group)
    when = day(on) if event is Event.FRIDAY_STUDY and on.weekday() == FRIDAY else day_of_week(on)
    return f"{when}{starts_at or ''}{name}"


def star(value: int) -> str:
    """四星; 未定星 for none."""
    return f"{_DIGITS[value]}星" if value else "未定星"


def why_not_due(person: Person, on: date) -> str:
    return "流动在外" if person.is_mobile(on) else "经批准免于参加"


def comrade(person: Person) -> str:
    """张明同志"""
    return f"{person.name}同志"


def item_number(number: str) -> str:
    """3号; an imported mark stands as it is."""
    return f"{number}号" if number.isdecimal() else f"编号{number}"


def leave(one: Leave) -> str:
    """11月27日周五学习请假, 11月23日至11月30日请假"""
    if one.start != one.end:
        event = EVENT_NAMES[one.event] if one.event else ""
        return f"{day(one.start)}至{day(one.end)}{event}请假"
    if one.event is None:
        return f"{day_of_week(one.start)}请假"
    return f"{session(one.event, one.start)}请假"


def leave_and_why(one: Leave) -> str:
    """11月27日周五学习请假（公务）"""
    reason = REASON_NAMES[one.reason] if one.reason else ""
    return f"{leave(one)}（{reason}）" if reason else leave(one)


def leave_and_whether_why(one: Leave) -> str:
    """To somebody who asks why. An illness is not told from no reason at all."""
    told = leave_and_why(one)
    return told if told != leave(one) else f"{told}（事由请问本人）"


def line_of(meeting: Activity) -> str:
    """11月25日（周三）15:00支委会，三楼会议室，主题：…"""
    what = session(meeting.event, meeting.held_on, meeting.group, meeting.starts_at)
    place = f"，{meeting.place}" if meeting.place else ""
    topic = f"，主题：{meeting.topic}" if meeting.topic else ""
    lecturers = f"，主讲：{listed(meeting.lecturers)}" if meeting.lecturers else ""
    return f"{what}{place}{topic}{lecturers}"


def presences(marks: Iterable[Attendance]) -> str:
    """到会12次，请假1次; nothing of none."""
    counted = Counter(mark.presence for mark in marks)
    there = [f"到会{sum(counted[presence] for presence in THERE)}次"] if counted else []
    away = {"请假": Presence.ON_LEAVE, "缺席": Presence.ABSENT, "补学": Presence.MADE_UP}
    return "，".join([*there, *(f"{name}{counted[one]}次" for name, one in away.items() if counted[one])])


def services(served: Sequence[Service]) -> str:
    people = sum(len(one.participants) for one in served)
    hours = sum(((one.hours or 0) * len(one.participants) for one in served), Decimal(0))
    return f"志愿服务{len(served)}次，{people}人次，各人时长合计{number(hours)}小时"


def stretch(first: date, last: date) -> str:
    """11月, 四季度, or from day to day."""
    whole = [
        *periods(first.year, "month"),
        *periods(first.year, "quarter"),
        *periods(first.year, "half_year"),
    ]
    if (first, last) == (date(first.year, 1, 1), date(first.year, 12, 31)):
        return f"{first.year}年"
    names = (period.name for period in whole if (period.first, period.last) == (first, last))
    return next(names, days(first, last))


def cost_of_leave(standard: Standard) -> str:
    rate = standard.measure_of(AttendanceRate)
    fine = (
        f"开会无故缺席，每人次另扣{number(rate.deduct_unexcused)}分。"
        if rate and rate.deduct_unexcused
        else ""
    )
    return (
        f"请假本身不扣分，但计入应到、不计入实到，到会率和参学率会降低；{standard.study.makeup_within_days}天内补学的按到会计算。"
        f"{fine}"
    )


def record(meeting: Activity) -> str:
    """All that is kept of it, but the names of who was away."""
    facts = (
        ("地点", meeting.place),
        ("主题", "；".join(filter(None, (meeting.topic, *meeting.more_topics))) or "没有登记"),
        ("主持", meeting.chair),
        ("主讲", listed(meeting.lecturers)),
        ("记录", meeting.recorder),
        ("决议", "；".join(meeting.resolutions)),
    )
    counts = f"应到{meeting.due}人，实到{meeting.present}人" if meeting.due is not None else ""
    told = "，".join(filter(None, [counts, *(f"{name}：{value}" for name, value in facts if value)]))
    return f"{what_and_when(meeting)}已登记：{told}。"


def punctuated(text: str) -> str:
    """Half-width punctuation of the standard's file as people read it."""
    text = re.sub(r"(?<=[\u4e00-\u9fff]) (?=\d)|(?<=[\u4e00-\u9fff\d]) (?=[\u4e00-\u9fff])", "", text)
    return text.replace("; ", "；").replace(";", "；").replace(", ", "，").replace(",", "，")


def instead_of_that_day(stands: date | None, next_study: date | None) -> str:
    """Behind the sentence that no leave is needed on a day."""
    if stands is not None:
        return f"{day(stands)}的假还在；那天能来的话，请说“{day(stands)}的假不请了”。"
    if next_study is not None:
        return f"最近的学习是{day(next_study)}，要请那天的假，请说“{day(next_study)}学习请假”。"
    return "如果是某个会，请说会名，如“支委会请假”。"


def by_the_standard(year: int) -> str:
    return f"以上按{year}年度标准，以机关党委解释为准。"


def book_entry(entry: BookEntry) -> str:
    """12月5日志愿服务（李娜、王芳，2小时，社区普法）"""
    unit = "学时" if entry.book is WhichBook.TRAINING else "小时"
    who = "与".join(map(listed, filter(None, (entry.speakers, entry.people))))
    told = "，".join(filter(None, (who, f"{number(entry.hours)}{unit}" if entry.hours else "", entry.topic)))
    return f"{day(entry.on)}{BOOK_NAMES[entry.book]}{f'（{told}）' * bool(told)}"
