"""国庆前, 端午节前: as a deadline, the day before the holiday. Elsewhere such words name no time."""

from datetime import date, timedelta

from bot.language.marking.said import Said
from bot.language.phrase import phrase

_BEGINS = {
    "元旦": ((1, 1), 1), "春节": ((1, 20), 33), "过年": ((1, 20), 33), "清明": ((4, 3), 4), "五一": ((5, 1), 1), "端午": ((5, 25), 32),
    "七一": ((7, 1), 1), "八一": ((8, 1), 1), "中秋": ((9, 7), 32), "国庆": ((10, 1), 1),
}  # fmt: skip
"""The first day on which each may begin, and on how many days; of several, it is the first weekday that is free."""
HOLIDAY = "|".join(_BEGINS)
_EVE = phrase(f"({HOLIDAY})节?(?:之|以)?前(?![一两几天后])")


def eve(said: Said, words: str) -> date | None:
    """The day before the holiday that is named as a limit."""
    found = _EVE.search(words)
    if found is None:
        return None
    (month, day), many = _BEGINS[found[1]]
    for year in (said.today.year, said.today.year + 1):
        begins = date(year, month, day)
        may_be = [begins + timedelta(days=n) for n in range(many)]
        free = [one for one in may_be if one.isoweekday() < 6 and not said.calendar.is_workday(one)]
        first = free[0] if many > 1 and free else begins
        if first > said.today:
            return first - timedelta(days=1)
    return None
