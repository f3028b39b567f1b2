"""下周一三五; 下周三和周五; 上周我周二: the week is said once, and is that of every weekday that goes with it [decision 196].

Each such day gets the week into its words, too, so that it stays the same where its clause is read alone.
"""

import re
from dataclasses import replace

from bot.language.marking.days import WEEKDAYS, Day
from bot.language.marking.marks import DAY, EVENT, LENGTH, PART, PERIOD, TIME, MarkKind, Marks, kind_of
from bot.language.phrase import phrase

_FRIDAY = 5
_WEEKS = {-2: "上上", -1: "上", 1: "下", 2: "下下"}
_A_WEEKDAY = phrase("周|星期|礼拜")
_OF_EACH = f"也|的假|和{DAY}|各|分别|每[天晚]|(?:{PART}|都)*(?:自学|学了)"
_BY_THEIR_NUMBERS = phrase(
    f"(?P<first>{DAY})(?P<more>(?:[、和]?[二三四五六日])+)"
    f"(?=(?P<each>{_OF_EACH})|$|[，。请都休要我这]|出差|开庭|有庭|培训|{PART}|的?{EVENT}|{LENGTH}[，都请我])"
)
_ITS_WEEK_APART = phrase(f"(?P<week>{PERIOD})(?P<between>(?:我们?|只[有请]?|就请?|要|想)+)(?P<day>{DAY})")
_ITS_DAY_LAST = phrase(f"^(?P<week>{PERIOD})(?P<between>[^{DAY[1:-1]}。]+，是?)(?P<day>{DAY})(?=$|[，。])")
"""上周跟刘洋谈过心了，周三"""
_OF_TWO_WEEKS = phrase(f"(?P<week>{PERIOD})(?P<joint>[和跟、])(?P<day>{DAY})")
"""上周和这周的周二"""
_ON_IT = f"(?:{PART}|{TIME}|的)*{EVENT}?"
_NEXT = f"(?P<next>{DAY}|{EVENT})"
_LISTED = phrase(f"{DAY}(?P<on_it>{_ON_IT})(?:[和跟与及、到至]|以及|还有| )?{_NEXT}")
_LIKEWISE = phrase(
    f"{DAY}(?P<on_it>[^，。{DAY[1:-1]}{PERIOD[1:-1]}]*，)(?:还有(?=.。?$)|(?=.[^，。]{{0,6}}(?:也[要得想]?(?:请|[去来]不了|是|一样)|，都请))){_NEXT}"
)
"""下周三请假，周五也请"""


def in_their_week(text: str, marks: Marks) -> str:
    if not _A_WEEKDAY.search(marks.plain(text)):
        return text
    text = _ITS_DAY_LAST.sub(lambda found: _joined(found, marks, kept=found["week"]), text)
    text = _OF_TWO_WEEKS.sub(lambda found: _in_both(found, marks), text)
    text = _BY_THEIR_NUMBERS.sub(lambda found: _each_by_its_name(found, marks), text)
    text = _ITS_WEEK_APART.sub(lambda found: _joined(found, marks), text)
    at = 0
    while at < len(text):
        for way in (_LISTED, _LIKEWISE):
            if found := way.match(text, at):
                text = text[: found.start("next")] + _of_that_week(found, marks) + text[found.end() :]
        at += 1
    return _under_its_heading(_put_right(text, marks), marks)


_PUT_RIGHT = phrase(
    f"(?<![到至])(?P<first>{DAY})[^{DAY[1:-1]}{PERIOD[1:-1]}]*?(?:不对|不行|[说记]错了|等[下等]|口误)(?P<rest>[^{PERIOD[1:-1]}]*)"
)
_A_DAY = phrase(DAY)


def _put_right(text: str, marks: Marks) -> str:
    """下周三党课，不对，周四: the weekday is taken back, and not its week. It is shown first."""
    found = _PUT_RIGHT.search(text)
    first = marks.value(found["first"]) if found else None
    if found is None or first is None or first.weekday is None or first.week not in (1, 2):
        return text
    for mark in _A_DAY.findall(found["rest"]):
        day = marks.value(mark)
        if not (day.weekday and day.is_bare):
            break
        text = text.replace(mark, _marked(replace(day, week=first.week, worked_out=True), marks))
    return text


def _each_by_its_name(found: re.Match[str], marks: Marks) -> str:
    """Days in a row are left to be a stretch, unless something is told of each."""
    first = marks.value(found["first"])
    if first.weekday is None:
        return found[0]
    days = [first.weekday, *(WEEKDAYS.index(one) + 1 for one in found["more"] if one in WEEKDAYS)]
    are_in_a_row = days[-1] - days[0] == len(days) - 1
    if days != sorted(set(days)) or (are_in_a_row and not found["each"]):
        return found[0]
    return "、".join([found["first"], *(_marked(replace(first, weekday=one), marks) for one in days[1:])])


def _in_both(found: re.Match[str], marks: Marks) -> str:
    week, day = marks.value(found["week"]), marks.value(found["day"])
    is_such = week.unit == "week" and day.week not in (None, week.shift) and "的" in marks.plain(found["day"])
    return (
        _marked(replace(day, week=week.shift), marks) + found["joint"] + found["day"] if is_such else found[0]
    )


def _joined(found: re.Match[str], marks: Marks, kept: str = "") -> str:
    week, day = marks.value(found["week"]), marks.value(found["day"])
    if week.unit != "week" or week.shift not in _WEEKS or not (day.weekday and day.is_bare):
        return found[0]
    return kept + found["between"] + _marked(replace(day, week=week.shift), marks)


def _of_that_week(found: re.Match[str], marks: Marks) -> str:
    """Where more than 和 stands between the two, this week's may be meant all the same: that is shown first."""
    first, mark = marks.value(found[0][0]), found["next"]
    if first.week not in _WEEKS or first.weekday is None:
        return mark
    is_close = not re.search(f"{EVENT}|，", found["on_it"])
    if kind_of(mark) is MarkKind.DAY:
        day = marks.value(mark)
        is_later = day.is_bare and (day.weekday or 0) > first.weekday
        return _marked(replace(day, week=first.week, worked_out=not is_close), marks) if is_later else mark
    stands_apart = found.end("on_it") < found.start("next") or "，" in found["on_it"]
    if not (stands_apart and first.weekday < _FRIDAY and _A_WEEKDAY.match(marks.plain(mark))):
        return mark
    friday = Day(week=first.week, weekday=_FRIDAY, worked_out=not is_close)
    return marks.put(MarkKind.DAY, friday, _WEEKS[first.week]) + mark  # its 周五 is in the name of the study


_HEADS_THEM = phrase(
    f"(?:我|补?[登记报]一?下?)*(?P<week>{PERIOD})(?:的话|[^，。：没未补{DAY[1:-1]}{EVENT[1:-1]}]{{0,8}}?"
    f"(?:请[^，。]{{0,3}}假|自学|学了|谈[心话]|谈了|出差|培训)[^，。：没未{DAY[1:-1]}]{{0,6}})?[，： ]"
)
_OF_ANOTHER_TIME = phrase("提醒|通知|[补才先还前回没交]|整改|参加|照常|正常|不对|错|不是|[改挪]")
_OF_THAT_DEED = phrase("假|不了|自学|学了|谈")
_A_TIME = phrase(f"{DAY}|{PERIOD}")


def _under_its_heading(text: str, marks: Marks) -> str:
    """上周自学两次，周二…，周四…: up to the next time that is named in full. It is shown first."""
    head = _HEADS_THEM.match(text)
    week = marks.value(head["week"]) if head else None
    if head is None or week is None or week.unit != "week" or week.shift not in _WEEKS:
        return text
    if _OF_ANOTHER_TIME.search(text, head.end()) or not _OF_THAT_DEED.search(text):
        return text
    for mark in _A_TIME.findall(text, head.end()):
        day = marks.value(mark)
        if not (isinstance(day, Day) and day.weekday and day.is_bare):
            break
        text = text.replace(mark, _marked(replace(day, week=week.shift, worked_out=True), marks))
    return text


def _marked(day: Day, marks: Marks) -> str:
    week = "" if day.week is None else _WEEKS.get(day.week, "本")
    return marks.put(MarkKind.DAY, day, f"{week}周{WEEKDAYS[(day.weekday or 1) - 1]}")
