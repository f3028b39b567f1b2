"""When a holiday begins: those of the moon are found in the calendar of working days."""

from datetime import date, timedelta

from bot.domain.calendar import WorkCalendar

A_WEEK = 7
_BEGINS = {
    "元旦": ((1, 1), 1), "春节": ((1, 20), 33), "过年": ((1, 20), 33), "清明": ((4, 3), 4), "五一": ((5, 1), 1), "端午": ((5, 25), 32),
    "七一": ((7, 1), 1), "八一": ((8, 1), 1), "中秋": ((9, 7), 32), "国庆": ((10, 1), 1),
}  # fmt: skip
"""The first day on which each may begin, and on how many days; of several, it is the first weekday that is free."""
HOLIDAY = "|".join(_BEGINS)


def first_day(holiday: str, year: int, calendar: WorkCalendar) -> date | None:
    """None in a year of which the calendar does not know it."""
    (month, day), many = _BEGINS[holiday]
    may_be = [date(year, month, day) + timedelta(days=n) for n in range(many)]
    free = (one for one in may_be if one.isoweekday() < 6 and not calendar.is_workday(one))
    return next(free, None if many > A_WEEK else may_be[0])
