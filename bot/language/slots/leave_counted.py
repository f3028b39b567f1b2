"""这两个周五; 18、25日; 这周下周: days of a leave that are counted or run together, each put as it is put alone [decision 80]."""

import re
from dataclasses import replace
from datetime import date, timedelta
from itertools import islice

from bot.domain.activity import Event
from bot.language.marking.days import Day, Tense
from bot.language.marking.marks import DAY, EVENT, LENGTH, NUMBER, PERIOD, MarkKind
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.leave_days import FARTHEST

FRIDAY, MOST = 5, 8
_SO_MANY_FRIDAYS = phrase(
    f"(?:(?P<month>{PERIOD})的?(?:[前头]|剩下的?)|(?P<new_year>元旦)后的?|这|接下来的?|后面的?|往后|最近|连[续着])(?P<many>{NUMBER})[个次](?:(?P<day>{DAY})|(?={EVENT}))"
)
_RUN_TOGETHER = phrase(f"({DAY})({DAY})(?![到至才回出])")
_SHARES_ITS_WORD = phrase(f"(?<![^，。 我])((?:{NUMBER}、)+)({DAY})")
_AND_THE_NEXT = phrase(f"({DAY})、?({NUMBER})(?=请|都|{LENGTH}|[，。 ]|出差|的?{EVENT})")
"""下周四五"""
_TWO_WEEKS = phrase(f"({PERIOD})[和跟、]?({PERIOD})(?=[^，。]*假)")
_HAS_BEEN = phrase("补|[都也]请假了|没[来去参]|上个?(?:周|星期|礼拜|月)|前面")
_ANOTHER_TIME = phrase(f"{DAY}|{PERIOD}|春节|元旦|过年|[年节]后")


def each_by_its_date(said: Said) -> Said:
    """Only where the message names no other time, which might be where the count begins, and nothing of it has been."""
    if _HAS_BEEN.search(said.words):
        return said
    for pattern, spelt_out in (
        (_SO_MANY_FRIDAYS, _fridays),
        (_RUN_TOGETHER, _apart),
        (_SHARES_ITS_WORD, _both_days),
        (_AND_THE_NEXT, _with_the_next),
        (_TWO_WEEKS, _first_to_last),
    ):
        found = pattern.search(said.text)
        if found is not None and not _ANOTHER_TIME.search(said.text.replace(found[0], "")):
            return said.part(said.text.replace(found[0], spelt_out(said, found) or found[0]))
    return said


def _fridays(said: Said, found: re.Match[str]) -> str:
    """Those on which there is study."""
    many, named = said.marks.value(found["many"]), said.marks.value(found["day"] or said.text[found.end()])
    is_of_fridays = named == Day(weekday=FRIDAY) if found["day"] else named.event is Event.FRIDAY_STUDY
    if not is_of_fridays or many not in range(2, MOST):
        return ""
    first = said.today
    if found["month"]:
        first = max(first, said.marks.value(found["month"]).span(said.today, Tense.FUTURE)[0])
    elif found["new_year"]:
        first = max(first, date(said.today.year + (said.today.month > 1), 1, 2))
    if (first - said.today).days > FARTHEST:
        return ""
    days = (first + timedelta(days=ahead) for ahead in range(7 * 2 * MOST))
    return "、".join(
        said.mark_of(one) for one in islice(filter(said.calendar.is_study_friday, days), int(many))
    )


def _apart(said: Said, found: re.Match[str]) -> str:
    """Where both are named in the same way."""
    first, second = said.marks.value(found[1]), said.marks.value(found[2])
    are_alike = (first.day and second.day) or (first.week is not None and second.week is not None)
    return f"{found[1]}、{found[2]}" if are_alike and first != second else ""


def _both_days(said: Said, found: re.Match[str]) -> str:
    numbers, last = [said.marks.value(one) for one in found[1].split("、")[:-1]], said.marks.value(found[2])
    if last.month or not last.day or any(one not in range(1, last.day) for one in numbers):
        return ""
    days = [said.marks.put(MarkKind.DAY, Day(day=int(one)), f"{one}号") for one in numbers]
    are_in_a_row = len(numbers) > 1 and numbers == list(range(last.day - len(numbers), last.day))
    return f"{days[0]}到{found[2]}" if are_in_a_row else "、".join([*days, found[2]])


def _with_the_next(said: Said, found: re.Match[str]) -> str:
    first = said.marks.value(found[1])
    if first.weekday is None or said.marks.value(found[2]) != first.weekday + 1:
        return ""
    second = replace(first, weekday=first.weekday + 1)
    return f"{found[1]}到{said.marks.put(MarkKind.DAY, second, f'周{said.marks.plain(found[2])}')}"


def _first_to_last(said: Said, found: re.Match[str]) -> str:
    first, second = said.marks.value(found[1]), said.marks.value(found[2])
    begins, ends = first.span(said.today, Tense.FUTURE), second.span(said.today, Tense.FUTURE)
    if first.unit != "week" or second.unit != "week" or (ends[0] - begins[1]).days != 1:
        return ""
    return f"{said.mark_of(max(said.today, begins[0]))}到{said.mark_of(ends[1])}"
