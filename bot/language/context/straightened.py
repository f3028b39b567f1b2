"""通过的不是4号，而是5号; 26号考试，前一天的学习请假: one matter, put round a corner, and the plain sentence for it [decision 128]."""

import re
from collections.abc import Iterator
from datetime import timedelta

from bot.language.marking.days import Day, Tense
from bot.language.marking.marks import DAY, EVENT, ITEM, NAME, NUMBER, MarkKind
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_ONE = f"(?:{NAME}|{ITEM}|{DAY}|{NUMBER}号)"
_VERDICT = "不?同意延期|不?通过|销号|退回|[改弄]好|完成"
_PLAINLY = (
    (phrase(f"我?要?({_VERDICT})了?的不是{_ONE}，?而是({_ONE})(，.+)?"), r"\2\1了\3"),
    (phrase(f"不是(批准?|同意){NAME}的假，?而是\\1({NAME})的假?"), r"\1\2的假"),
    (phrase(f"(?:{_ONE}[、和]?)+我?都看过?了，(?:只有|就)({_ONE})(?:能|可以)?(通过|销号)"), r"\1\2"),
    (phrase(f"除了({NAME})，?({NAME})也([到来]了)"), r"\1和\2都\3"),
    (phrase(f"({NAME}(?:[、和]?{NAME})*到了)，我(?:还在路上|马上到|晚点到)"), r"\1"),
)
_COUNTED_ON = phrase("(?<=[，。； ])(?:(?P<back>[前头]一天)|第二天|次日|隔天|(?P<week>再?下一?[次回](?=也)))")
_IS_FOR_ANOTHER = phrase("告|通知|[说讲叫让]|提醒")
_LEAVE_THEN = phrase(f"我?{DAY}([一-鿿]{{2,8}})，({DAY}的?{EVENT}请个?假)")


def straightened(said: Said) -> Iterator[str]:
    """In marked words."""
    for pattern, plainly in _PLAINLY:
        if found := pattern.fullmatch(said.text):
            yield found.expand(plainly)
    dated = with_its_second_day(said)
    if dated is not said and (found := _LEAVE_THEN.fullmatch(dated.text)) and "假" not in found[1]:
        yield f"{found[2]}，{found[1]}"


def with_its_second_day(said: Said) -> Said:
    """前一天, 第二天, 下一次: counted from the one day that is named before it."""
    found = None if _IS_FOR_ANOTHER.search(said.words) else _COUNTED_ON.search(said.words)
    days = re.findall(DAY, said.text) if found else []
    if not found or len(days) != 1 or said.words.find(said.marks.plain(days[0])) > found.start():
        return said
    first = said.glance(Tense.FUTURE if "假" in said.words else Tense.PAST)
    if first is None or (found["week"] and not said.calendar.is_study_friday(first)):
        return said
    day = first + timedelta(days=-1 if found["back"] else 7 if found["week"] else 1)
    if found["week"] and not said.calendar.is_study_friday(day):
        return said
    mark = said.marks.put(MarkKind.DAY, Day(year=day.year, month=day.month, day=day.day), f"{day:%m月%d日}")
    text = said.marks.put_over(said.text, found, MarkKind.DAY, None)
    return said.part(re.sub(DAY, lambda one: one[0] if one[0] == days[0] else mark, text))
