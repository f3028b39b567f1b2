"""Days and periods as said, before the tense of the sentence makes dates of them [talk 3, 4, 6]."""

from calendar import FRIDAY, monthrange
from collections.abc import Iterator
from dataclasses import dataclass, field
from datetime import date, timedelta
from enum import Enum
from functools import lru_cache
from itertools import islice

from bot.domain.calendar import WorkCalendar
from bot.language.marking.feasts import Feast

WEEKDAYS = "一二三四五六日"
LAST = 0
"""As `Day.day`: the last day of the month (月底)."""
FARTHEST_COUNTED, FARTHEST_AHEAD = 62, 100
A_WORKING_WEEK = 5
NEARLY_A_YEAR = 300
"""A day that comes again only in so many days is the one that has just been, in whatever tense it is spoken of."""
A_WEEK = 7


class Tense(Enum):
    """Reports look back, plans and leave look ahead."""

    PAST = "past"
    FUTURE = "future"


_AROUND_A_HOLIDAY = {Tense.PAST: (-270, 90), Tense.FUTURE: (-30, 330)}
"""So many days from today it may lie: what is counted from it can be on the other side."""


@dataclass(frozen=True, slots=True)
class Counted:
    """The `nth` from a day on, or back from it: of a `weekday`, or of any; of working days alone where `working`."""

    nth: int
    weekday: int | None = None
    working: bool = False
    with_itself: bool = False

    def from_day(self, day: date, calendar: WorkCalendar) -> date | None:
        step = 1 if self.nth > 0 else -1
        days = (day + timedelta(days=step * n) for n in range(not self.with_itself, FARTHEST_COUNTED))
        fitting = (
            one
            for one in days
            if self.weekday in (None, one.isoweekday()) and (not self.working or calendar.is_workday(one))
        )
        return next(islice(fitting, abs(self.nth) - 1, None), None)


@dataclass(frozen=True, slots=True)
class Day:
    """One day as said. Exactly one way of naming it is filled in.

    `shift`: days from today. `week` with `weekday`: of the ISO week so many weeks from now; `weekday` alone: the
    nearest. `day` with `month` or `month_shift`, `year`: a day of the calendar; alone: the nearest such day.
    `checked`: the weekday said beside a date. `workdays`: the n-th working day from now. `then`: counted on from there.
    """

    shift: int | None = None
    week: int | None = None
    weekday: int | None = None  # 1 is Monday
    year: int | None = None
    year_shift: int | None = None
    month: int | None = None
    month_shift: int | None = None
    day: int | None = None
    checked: int | None = None
    workdays: int | None = None
    holiday: Feast | None = None  # the nearest such
    then: Counted | None = None
    near: "Day | DaySpan | None" = field(default=None, compare=False)
    """What was named before a bare day, and may tell its month or week."""
    said_on: date | None = field(default=None, compare=False)
    """That holds only as seen from this day: the end of a stretch is looked at from its beginning."""
    worked_out: bool = field(default=False, compare=False)
    """Not said, and not the only day that the words allow."""

    @property
    def is_bare(self) -> bool:
        """6号, 周三"""
        return self in (Day(day=self.day), Day(weekday=self.weekday))

    def may_lie_in(self, frame: "Day | DaySpan") -> bool:
        if isinstance(frame, DaySpan):
            return frame.unit == ("month" if self.day else "week")
        return bool(frame.day and (frame.month or frame.month_shift) if self.day else frame.week)

    def beside(self, other: date) -> date | None:
        """A bare day, in the month or the week of another."""
        if self.weekday:
            return in_the_week_of(other, self.weekday)
        return _date(other.year, other.month, self.day or LAST)

    def on(self, today: date, tense: Tense, calendar: WorkCalendar) -> date | None:
        """The date, or None when there is no such day (2月30号)."""
        day = self._named(today, tense, calendar)
        if self.near is not None and day is not None and today == self.said_on and self.is_bare:
            return self._in_its_frame(self.near, day, today, tense, calendar)
        return day if day is None or self.then is None else self.then.from_day(day, calendar)

    def not_before(self, first: date, today: date, calendar: WorkCalendar) -> date | None:
        """As the end of a stretch. 周五, 3号 are the nearest from its beginning; 明天, 下个月3号 are seen from today."""
        is_fixed = self.week is not None or self.month_shift is not None or self.year_shift is not None
        is_from_there = (self.day is not None or self.weekday is not None) and not is_fixed
        last = self.on(first if is_from_there else today, Tense.FUTURE, calendar)
        is_of_its_month = self.month_shift is not None and last is not None and last < first
        return self.on(first, Tense.FUTURE, calendar) if is_of_its_month else last

    def needs_its_frame(self, today: date, calendar: WorkCalendar) -> bool:
        """Its clause would mean another day if it were read alone."""
        return self.near is not None and any(
            self.on(today, one, calendar) != self._named(today, one, calendar) for one in Tense
        )

    def _in_its_frame(
        self, frame: "Day | DaySpan", usual: date, today: date, tense: Tense, calendar: WorkCalendar
    ) -> date:
        """The `usual` one where the frame is of the other tense, or is a day that this lies nearer to."""
        named = (
            frame.span(today, tense)[0] if isinstance(frame, DaySpan) else frame.on(today, tense, calendar)
        )
        there = named and self.beside(named)
        if named is None or there is None:
            return usual
        if isinstance(frame, Day) and self.day and is_another_friday(named, there, usual):
            return usual
        ahead = (there - today).days
        fits = ahead <= 0 if tense is Tense.PAST else 0 <= ahead <= FARTHEST_AHEAD
        return (
            there
            if fits and (isinstance(frame, DaySpan) or abs(there - named) < abs(usual - named))
            else usual
        )

    def _named(self, today: date, tense: Tense, calendar: WorkCalendar) -> date | None:
        if self.shift is not None:
            return today + timedelta(days=self.shift)
        if self.holiday:
            days = (self.holiday.in_year(today.year + later, calendar) for later in (-1, 0, 1))
            first, last = _AROUND_A_HOLIDAY[tense]
            return next((one for one in days if one and first <= (one - today).days <= last), None)
        if self.workdays is not None:
            return calendar.add_workdays(today, self.workdays)
        if self.week is not None and self.weekday is not None:
            return monday(today) + timedelta(days=7 * self.week + self.weekday - 1)
        if self.weekday is not None:
            return nearest_weekday(today, self.weekday, tense)
        return _of_calendar(self, today, tense)

    def of_calendar(self, today: date, tense: Tense) -> date | None:
        day = self.day if self.day is not None else LAST
        if self.month_shift is not None:
            year, month = shifted_month(today, self.month_shift)
            return _date(year, month, day)
        year_said = self.year if self.year_shift is None else today.year + self.year_shift
        if self.month is not None and year_said is not None:
            return _date(year_said, self.month, day)
        if self.month is not None:
            return _nearest(
                (_date(today.year + n, self.month, day) for n in (-1, 0, 1, 2)), today, tense, ahead=31
            )
        months = [shifted_month(today, n) for n in range(-3, 4)]
        candidates = [_date(year, month, day) for year, month in months]
        fitting = [one for one in candidates if one is not None and one.isoweekday() == self.checked]
        if at_hand := [one for one in fitting if abs(one - today).days < A_WEEK]:
            return at_hand[0]  # 周六19号, on the 17th, is not of the last month that had such a day
        return _nearest(iter(fitting), today, tense) or _nearest(iter(candidates), today, tense)


_of_calendar = lru_cache(256)(Day.of_calendar)
"""The same day of a message is looked at dozens of times."""


def _nearest(candidates: Iterator[date | None], today: date, tense: Tense, ahead: int = 0) -> date | None:
    """The nearest in the tense. A report's month-day up to `ahead` days away is meant as future [talk 4]."""
    days = [day for day in candidates if day is not None]
    coming = min((day for day in days if day >= today), default=None)
    past = max((day for day in days if day <= today), default=None)
    if tense is Tense.FUTURE:
        return past if coming is not None and (coming - today).days > NEARLY_A_YEAR else coming
    if coming is not None and past != today and 0 < (coming - today).days <= ahead:
        return coming
    return past if past is not None else coming


@dataclass(frozen=True, slots=True)
class DaySpan:
    """A whole unit of the calendar as said: `unit` is week, month, quarter, half or year.

    `shift`: units from the present one. `number`: which month, quarter or half, of `year`, or of the year
    `year_shift` away, or the nearest.
    """

    unit: str
    shift: int | None = None
    number: int | None = None
    year: int | None = None
    year_shift: int | None = None

    def span(self, today: date, tense: Tense) -> tuple[date, date]:
        """First and last day, both included."""
        if self.unit == "week":
            first = monday(today) + timedelta(days=7 * (self.shift or 0))
            return first, first + timedelta(days=6)
        months = {"month": 1, "quarter": 3, "half": 6, "year": 12}[self.unit]
        if self.shift is not None:
            start = (today.month - 1) // months * months + self.shift * months
            return _months(today.year, start, months)
        start = ((self.number or 1) - 1) * months
        year = self.calendar_year(today)
        if year is not None:
            return _months(year, start, months)
        if tense is Tense.PAST:
            return _months(today.year - (date(today.year, start + 1, 1) > today), start, months)
        this_year = _months(today.year, start, months)
        return this_year if this_year[1] >= today else _months(today.year + 1, start, months)

    def calendar_year(self, today: date) -> int | None:
        """The year named with it, if one was."""
        if self.unit == "year" and self.shift is not None:
            return today.year + self.shift
        return self.year if self.year_shift is None else today.year + self.year_shift


def is_another_friday(named: date, there: date, usual: date) -> bool:
    """Beside one study day, a bare day is rather another than the Monday of the same month."""
    return named.weekday() == usual.weekday() == FRIDAY != there.weekday()


def as_shown(month: int, day: int, today: date) -> date | None:
    """A date in one of our own answers, which name no year."""
    coming, past = (_of_calendar(Day(month=month, day=day), today, one) for one in (Tense.FUTURE, Tense.PAST))
    return coming if coming is not None and (coming - today).days <= FARTHEST_AHEAD else past


def in_the_week_of(day: date, weekday: int) -> date:
    """1 is Monday."""
    return day + timedelta(days=weekday - day.isoweekday())


def monday(day: date) -> date:
    """The first day of the ISO week."""
    return day - timedelta(days=day.weekday())


def nearest_weekday(today: date, weekday: int, tense: Tense) -> date:
    away = (today.isoweekday() - weekday) % 7
    return today - timedelta(days=away) if tense is Tense.PAST else today + timedelta(days=(7 - away) % 7)


def shifted_month(today: date, shift: int) -> tuple[int, int]:
    """Year and month so many months from today."""
    months = today.year * 12 + today.month - 1 + shift
    return months // 12, months % 12 + 1


def _months(year: int, start: int, count: int) -> tuple[date, date]:
    """`count` months from the `start`-th (0 is January, may run over the year)."""
    first = date(year + start // 12, start % 12 + 1, 1)
    end = start + count
    return first, date(year + end // 12, end % 12 + 1, 1) - timedelta(days=1)


def _date(year: int, month: int, day: int) -> date | None:
    if not (2000 <= year <= 2100 and 1 <= month <= 12):
        return None
    last = monthrange(year, month)[1]
    return date(year, month, day or last) if day <= last else None
