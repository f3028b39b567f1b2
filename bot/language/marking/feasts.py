"""The days that have a name, and when each is. Those of the moon are looked up; the almanac tells only which days are free."""

from dataclasses import dataclass
from datetime import date, timedelta
from enum import Enum

from bot.domain.calendar import WorkCalendar

FIXED = {
    "元旦": (1, 1), "三八": (3, 8), "妇女节": (3, 8), "植树节": (3, 12), "五一": (5, 1), "劳动节": (5, 1), "五四": (5, 4),
    "青年节": (5, 4), "六一": (6, 1), "儿童节": (6, 1), "七一": (7, 1), "建党节": (7, 1), "八一": (8, 1), "建军节": (8, 1),
    "教师节": (9, 10), "国庆": (10, 1), "十一": (10, 1), "双十一": (11, 11), "宪法日": (12, 4), "公祭日": (12, 13),
    "国家公祭日": (12, 13), "平安夜": (12, 24), "圣诞": (12, 25),
}  # fmt: skip
_OF_THE_MOON = ("腊八", "春节", "端午", "中秋", "重阳")
_MOONS = {
    2024: ((1, 18), (2, 10), (6, 10), (9, 17), (10, 11)),
    2025: ((1, 7), (1, 29), (5, 31), (10, 6), (10, 29)),
    2026: ((1, 26), (2, 17), (6, 19), (9, 25), (10, 18)),
    2027: ((1, 15), (2, 6), (6, 9), (9, 15), (10, 8)),
    2028: ((1, 4), (1, 26), (5, 28), (10, 3), (10, 26)),
    2029: ((1, 22), (2, 13), (6, 16), (9, 22), (10, 16)),
    2030: ((1, 11), (2, 3), (6, 5), (9, 12), (10, 5)),
    2031: ((1, 1), (1, 23), (6, 24), (10, 1), (10, 24)),
    2032: ((1, 20), (2, 11), (6, 12), (9, 19), (10, 12)),
    2033: ((1, 8), (1, 31), (6, 1), (9, 8), (10, 1)),
    2034: ((1, 27), (2, 19), (6, 20), (9, 27), (10, 20)),
    2035: ((1, 16), (2, 8), (6, 10), (9, 16), (10, 9)),
}
_OF_THE_SUN = {"清明": (4, 4.81), "冬至": (12, 21.94)}
"""The month, and the day of it in the year 2000. Each year it is later by what the year has over 365 days."""
_OVER_365 = 0.2422
NAMES = (*FIXED, *_OF_THE_MOON, *_OF_THE_SUN)
HOLIDAY = "元旦|春节|过年|清明|五一|端午|七一|八一|中秋|国庆"
"""Those by which people set a term or the end of an absence."""


class Of(Enum):
    """Which day of a feast is meant."""

    ITSELF = "itself"
    FIRST_FREE = "first free"
    LAST_FREE = "last free"


@dataclass(frozen=True, slots=True)
class Feast:
    name: str
    of: Of = Of.ITSELF

    def in_year(self, year: int, calendar: WorkCalendar) -> date | None:
        """None where that year is not known. A feast on which people work is all there is of it."""
        day = self._itself(year)
        if day is None or self.of is Of.ITSELF or calendar.is_workday(day):
            return day
        if self.of is Of.FIRST_FREE:
            return calendar.previous_workday(day) + timedelta(days=1)
        return calendar.next_workday(day) - timedelta(days=1)

    def _itself(self, year: int) -> date | None:
        if self.name in FIXED:
            return date(year, *FIXED[self.name])
        if self.name in _OF_THE_SUN:
            (month, day), since = _OF_THE_SUN[self.name], year - 2000
            return date(year, month, int(day + since * _OVER_365) - since // 4)
        which = _OF_THE_MOON.index("春节" if self.name in ("年", "过年") else self.name)
        return date(year, *_MOONS[year][which]) if year in _MOONS else None
