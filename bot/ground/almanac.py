"""The shipped calendar of working days, read once from chinesecalendar, with the unit's own overrides."""

from collections.abc import Iterable
from datetime import date

from chinese_calendar.constants import holidays, workdays

from bot.domain.calendar import WorkCalendar

_DECREED = dict.fromkeys(holidays, False) | dict.fromkeys(workdays, True)
_YEARS = range(min(_DECREED).year, max(_DECREED).year + 1)


def load_calendar(free: Iterable[date] = (), worked: Iterable[date] = ()) -> WorkCalendar:
    """The calendar with the unit's own free and worked days laid over it ([calendar] of the configuration)."""
    return WorkCalendar(_YEARS, _DECREED, holidays=frozenset(free), workdays=frozenset(worked))
