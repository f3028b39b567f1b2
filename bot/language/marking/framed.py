"""11月5号和张明谈了，6号和李婧; 下周的党课定在周四: a day without its month or week has that of what went before [decision 161]."""

import re
from dataclasses import replace
from datetime import date
from itertools import pairwise

from bot.domain.activity import Event
from bot.language.marking.days import Day, DaySpan
from bot.language.marking.marks import DAY, EVENT, PART, PERIOD, TIME, MarkKind, Marks
from bot.language.phrase import phrase

_A_TIME = phrase(f"{DAY}|{PERIOD}")
_PAUSE = phrase("[，。；？！\n ]")
FARTHEST, NEAR = 40, 12
"""So many characters may lie between the two; so many where they are of two deeds."""
_BEFOREHAND = phrase("先|提前|准备|复习|通知|提醒|[改挪调换推]|不对|错|不是|补|没[开去来学上参]")
_OF_ANOTHER_TIME = phrase("提醒|通知|补(?![登录记报])|才|整改|销号|^[之以]?前")
"""What is done about it, sooner or later."""
_ONWARDS = phrase("[推延拖]|往后|(?<![改挪调换前全都])[到至]|[-~—]")
_PUT_RIGHT = phrase("不对|错|不是|应该|[改挪调换]|提前")
_DEEDS = ("假", "谈", "自学", "志愿", "培训", EVENT)
_NOT_THEN = phrase("[没未]有?(?:来得及|顾上)?[开上搞谈]|提前|[推延拖挪]|改[到在]|补[开上]")
_HEADS_A_DEED = phrase(
    f"(?:我们?|补?[登录记]|一?下|把|更正|：)*{PERIOD}(?![初底末]?[工任计总安情])[^，。]{{0,8}}?(?:{EVENT}|谈|自学|志愿|培训)"
)
_LEADS_TO_ITS_DAY = phrase(
    "(?:时间|日[期子]|就|是|：)*|.*(?:[定放排]在|暂定|初定|[定是])|.{0,3}" + f"{EVENT}"
)
_IS_AWAY_THEN = phrase(f"我?{PERIOD}(?![初底末]|开始|起)[^，。]{{0,6}}(?:出差|培训|休.?假|住院|外[地出])$")
_MEANWHILE = phrase(f"^的?{EVENT}?我?(?:请个?假|[去来]不了)|^{PART}?(?:在..)?(?:自学|学了)")
"""下个月出差，11号的学习请假"""
_GOES_ON_TO_ANOTHER = phrase(f"[和、跟]{DAY}")
"""1月4号到8号、18号到22号: the end of a stretch hands its month on."""
_ONLY_A_SLIP, A_WEEK = phrase("[， ]*[哦啊]?不对?[， ]+是?"), 7
"""11月25号，不对，26号"""
_ONLY_ITS_DAY = phrase(f"$|{PART}|{TIME}|那天|吧|[开上搞谈讲学去做](?:的|吧|$)")


def within_their_frames(text: str, marks: Marks, today: date) -> str:
    """Which date that makes is left to the tense: a term is never in the month of the fault."""
    frames: dict[str, Day | DaySpan] = {}
    for first, second in pairwise(_A_TIME.finditer(text)):
        before, day = marks.value(first[0]), marks.value(second[0])
        if not (isinstance(day, Day) and day.is_bare):
            continue
        frame = frames.get(first[0], before)
        if week := _week_gone_through(frame, before, day, first, second):
            frames[second[0]] = week
        elif _holds_on(first, second, marks) and day.may_lie_in(frame):
            frames[second[0]] = frame
    for mark, frame in frames.items():
        text = text.replace(
            mark, marks.put(MarkKind.DAY, replace(marks.value(mark), near=frame, said_on=today), mark)
        )
    return text


def _week_gone_through(
    frame: Day | DaySpan, before: Day | DaySpan, day: Day, first: re.Match[str], second: re.Match[str]
) -> DaySpan | None:
    """下周三没空，周四开会: who goes on to a later weekday stays in that week, whatever he does on each [decision 196]."""
    shift = frame.week if isinstance(frame, Day) else frame.shift if frame.unit == "week" else None
    between, follows = first.string[first.end() : second.start()], first.string[second.end() :]
    is_later = (day.weekday or 0) > ((before.weekday or 7) if isinstance(before, Day) else 0)
    is_close = len(between) <= NEAR and "。" not in between and (isinstance(before, Day) or first.start() < 2)
    is_about_it = _OF_ANOTHER_TIME.search(_PAUSE.split(follows, 1)[0]) or _BEFOREHAND.search(
        between + follows
    )
    return DaySpan("week", shift) if shift and is_later and is_close and not is_about_it else None


def _holds_on(first: re.Match[str], second: re.Match[str], marks: Marks) -> bool:
    text = first.string
    between = text[first.end() : second.start()]
    if len(between) > FARTHEST:
        return False
    leads, follows = _PAUSE.split(between)[-1], _PAUSE.split(text[second.end() :], 1)[0]
    opening = _PAUSE.split(text[: first.start()])[-1] + first[0] + _PAUSE.split(between)[0]
    if _OF_ANOTHER_TIME.search(follows):
        return False
    before, day = marks.value(first[0]), marks.value(second[0])
    if isinstance(before, DaySpan):
        if _IS_AWAY_THEN.match(opening) and not leads.strip("我") and _MEANWHILE.search(follows):
            return True
        is_its_day = _LEADS_TO_ITS_DAY.fullmatch(leads) and _ONLY_ITS_DAY.match(follows)
        is_of_it = _HEADS_A_DEED.match(opening) and _kinds(between + follows, marks) <= _kinds(opening, marks)
        is_missed = day.weekday and Event.FRIDAY_STUDY in _kinds(opening, marks)
        return bool(is_its_day and is_of_it) and not (is_missed or _NOT_THEN.search(between))
    if between in ("和", "、", "跟", " ") and before.day and day.day:
        return bool(day.day > before.day)  # 1月8日请假，15日、22日也请
    if _ONLY_A_SLIP.fullmatch(between) and before.day and day.day and abs(day.day - before.day) <= A_WEEK:
        return True
    if between in ("到", "至") and before.day and day.day and _GOES_ON_TO_ANOTHER.match(text, second.end()):
        return bool(day.day > before.day)
    if not _is_the_same_deed(opening, leads, follows):
        return False
    if _kinds(opening, marks) and Event.FRIDAY_STUDY in _kinds(follows, marks) - _kinds(opening, marks):
        return False
    is_later = (day.day or day.weekday) > (before.day or before.weekday or 0)
    if day.weekday and (before.week or 0) > 0:
        return False  # tomorrow's may be meant; plans see to it themselves
    if is_later:
        return "提前" not in leads
    if day.weekday and re.search("[改挪调换]到", leads):
        return False  # to the next week, as likely
    return _PUT_RIGHT.search(between) is not None and not _ONWARDS.search(leads)


def _is_the_same_deed(opening: str, leads: str, follows: str) -> bool:
    """Not 1月5号要考试，18号请假; and not another meeting that is moved."""
    first, second = (
        next((one for one in _DEEDS if re.search(one, words)), "") for words in (opening, leads + follows)
    )
    moves_another = leads not in opening and re.search(f"{EVENT}.*[改挪推调换]", leads)
    return bool(first) and second in (first, "") and not moves_another


def _kinds(text: str, marks: Marks) -> set[Event | None]:
    return {marks.value(one).event for one in re.findall(EVENT, text)}
