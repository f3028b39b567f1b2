"""国庆前, 端午节前: as a deadline, the day before the holiday. Elsewhere such words name no time."""

from datetime import date, timedelta

from bot.language.marking.feasts import HOLIDAY, Feast, Of
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_EVE = phrase(f"({HOLIDAY})节?(?:之|以)?前(?![一两几天后])")


def eve(said: Said, words: str) -> date | None:
    """The day before the holiday that is named as a limit."""
    found = _EVE.search(words)
    if found is None:
        return None
    feast = Feast(found[1], Of.FIRST_FREE)
    days = (feast.in_year(said.today.year + later, said.calendar) for later in (0, 1))
    return next((one - timedelta(days=1) for one in days if one and one > said.today), None)
