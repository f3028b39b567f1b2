"""上周一到周三; 7、8、9号; 12.7; 第二天: the days of a list, each by what was named before it."""

import re
from datetime import date, timedelta

from bot.language.marking.days import Day, DaySpan, Tense
from bot.language.marking.marks import DAY, NUMBER, MarkKind
from bot.language.marking.said import Said
from bot.language.phrase import phrase

LONGEST_STRETCH, LATELY = 7, timedelta(days=100)
_A_FIGURE = phrase(f"{NUMBER}(?![分个]|[小学]时)")
_WITH_A_DOT = phrase(r"(1[0-2]|[1-9])\.([1-9])")
_BEFORE_A_DAY = phrase(f"(?:[、和，]{NUMBER})*[、和，到至~-]({DAY})")
_NTH = {"头一天": 0, "第一天": 0, "前一天": 0, "第二天": 1, "后一天": 1, "次日": 1, "第三天": 2}


def with_figures_as_days(said: Said) -> Said:
    """12.7, and the 7 of 7、8号: in a list of deeds they can be nothing else."""

    def marked(found: re.Match[str]) -> str:
        words = said.marks.plain(found[0])
        if dotted := _WITH_A_DOT.fullmatch(words):
            return said.marks.put(MarkKind.DAY, Day(month=int(dotted[1]), day=int(dotted[2])), words)
        last, day = _BEFORE_A_DAY.match(found.string, found.end()), said.marks.value(found[0])
        if last and day == int(day) and 0 < day < (said.marks.value(last[1]).day or 0):
            return said.marks.put(MarkKind.DAY, Day(day=int(day)), words)
        return found[0]

    return said.part(_A_FIGURE.sub(marked, said.text))


class PastDays:
    """Reads the days of one message from left to right. Each way gives none where it is not sure of them."""

    def __init__(self, said: Said) -> None:
        self._said = said
        self._frame: Day | DaySpan | None = None
        self._within = said.today
        self._named: list[date] = []

    def within(self, period: str) -> None:
        """上周自学：周一…"""
        span: DaySpan = self._said.marks.value(period)
        self._frame, self._within = span, span.span(self._said.today, Tense.PAST)[0]

    def of(self, first: str, last: str | None, *, goes_on: bool) -> list[date]:
        """One day, or from one to another. `goes_on`: it stands in one row with the one before."""
        begins = self._day(first)
        ends = self._day(last) if last else begins
        many = (ends - begins).days + 1 if begins and ends else 0
        days = [begins + timedelta(days=n) for n in range(many)] if begins and many <= LONGEST_STRETCH else []
        self._named = [*self._named, *days] if goes_on else days
        return days

    def by_its_place(self, words: str) -> list[date]:
        """第二天 is the second of those named last, or the day after the only one."""
        nth, named = _NTH.get(words), self._named
        if nth is None or not named or (len(named) == 1 and nth == 0):
            return []
        return self._if_lately(named[0] + timedelta(days=nth)) if len(named) == 1 else named[nth : nth + 1]

    def _day(self, mark: str) -> date | None:
        said, value = self._said, self._said.marks.value(mark)
        day = value.on(said.today, Tense.PAST, said.calendar)
        if value.is_bare and self._frame is not None and value.may_lie_in(self._frame):
            there = value.beside(self._within)
            day = there if there in self._named or (there and self._within <= there <= said.today) else day
        elif not value.is_bare and day is not None:
            self._frame, self._within = value, day
        is_right = day is not None and value.checked in (None, day.isoweekday()) and not value.holiday
        return next(iter(self._if_lately(day)), None) if day and is_right else None

    def _if_lately(self, day: date) -> list[date]:
        return [day] if self._said.today - LATELY <= day <= self._said.today else []
