"""周六搬家，第二天自学了一小时; 周三开会，会后谈了心: a deed's day is told by the day named before it [decision 232].

It gets words that mean the same where its clause is read alone.
"""

import re
from dataclasses import replace

from bot.language.marking.days import Counted, Day
from bot.language.marking.marks import DAY, EVENT, LENGTH, NAME, PART, PERIOD, TIME, MarkKind, Marks
from bot.language.phrase import phrase

_DAYS_LATER = {
    "当天": 0, "当日": 0, "当": 0, "那天": 0, "同天": 0, "同日": 0, "同一天": 0,
    "次日": 1, "隔天": 1, "转天": 1, "第二天": 1, "第2天": 1, "隔了一天": 2,
    "头一天": -1, "头天": -1, "前一天": -1,
}  # fmt: skip
_COUNTED = {-1: "的前一天", 0: "", 1: "的后一天", 2: "往后两天"}
_DONE_THAT_DAY = f"那天(?=[^。；是]{{0,30}}?(?:自学|学了|[谈聊]|志愿|[开上]了个?{EVENT}))"
"""那天会明明开了, 那天请假是因为…: he only comes back to what he has told."""
_POINTS_BACK = f"{DAY}|{_DONE_THAT_DAY}|同一?天|[同当次]日|[隔转头]天|[头前]一天|(?:第|隔了|[头前]){LENGTH}|第二天|隔了一天|当(?=晚|{PART})"
_GOES_ON = "(?:[会课]|[散开]完?会|结束|回来|回[到]?[家院]|返院|下班|[学谈讲开]完)[之以]?后|其间"
_NOT_A_DAY = f"[^{DAY[1:-1]}{PERIOD[1:-1]}]"
_IN_ITS_CLAUSE = f"[^，。；{DAY[1:-1]}{PERIOD[1:-1]}]"
_A_DEED = f"自学|学了|[谈聊]|志愿|请个?假|[开上]了?个?{EVENT}|开[了过]"
_SECOND_DAY = phrase(
    f"(?P<day>{DAY})(?P<told>{_NOT_A_DAY}{{2,40}}?[，。； ])(?P<who>我们?|本人|(?P<whom>{NAME})是)?"
    f"(?:(?P<then>{_POINTS_BACK})|(?=(?P<goes_on>{_GOES_ON})))"
    f"(?(whom)(?P<too>[谈聊]的)|(?={_NOT_A_DAY}{{0,30}}?(?:{_A_DEED})))"
)
_ITS_OWN_DAY = phrase(f"(?:{PART}|{TIME}|{_GOES_ON}|[， ]){{0,3}}{DAY}")
_THAT_DAY = phrase(f"({DAY})([^{DAY[1:-1]}]*)({DAY})")
_ONE_OF_SEVERAL = phrase(f"{DAY}[到至和跟、~-]$")
_WORDS_TO_KEEP = phrase("提醒|通知|告诉|转告|[叫喊]我")
"""A reminder counts its own days, and a notice goes out as it was said."""


def with_days_told_by_another(text: str, marks: Marks) -> str:
    keeps = _WORDS_TO_KEEP.search(text)
    text = text if keeps else _SECOND_DAY.sub(lambda found: _from_that_day(found, marks), text)
    return _THAT_DAY.sub(lambda found: _as_named(found, marks), text)


def _from_that_day(found: re.Match[str], marks: Marks) -> str:
    day: Day = marks.value(found["day"])
    later = 0 if found["goes_on"] else _DAYS_LATER.get(marks.plain(found["then"]))
    if later is None or day.then is not None or _ONE_OF_SEVERAL.search(found.string, 0, found.start()):
        return found[0]
    if _ITS_OWN_DAY.match(found.string, found.end()) or (found["goes_on"] and day.shift == 0):
        return found[0]
    day = replace(day, then=Counted(later) if later else None, worked_out=True)
    mark = marks.put(MarkKind.DAY, day, marks.plain(found["day"]) + _COUNTED[later])
    deed = f"{mark}跟{found['whom']}{found['too']}" if found["whom"] else f"{found['who'] or ''}{mark}"
    return found["day"] + found["told"] + deed


def _as_named(found: re.Match[str], marks: Marks) -> str:
    """12月4日出庭，无法参加当天的学习"""
    if marks.plain(found[3]) != "当天":
        return found[0]
    return found[1] + found[2] + marks.put(MarkKind.DAY, marks.value(found[1]), "当天")
