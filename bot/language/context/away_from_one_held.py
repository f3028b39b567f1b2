"""Whether colleagues' leave may be told of a meeting that has been, and of which day then."""

from datetime import date

from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY, PERIOD
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_ASKS_FOR_IT = phrase(f"^(?!{DAY})|[帮替给代要想将补批]|不了|不能|请个|[让托]我|说|那天|到时")
"""A report begins with its day."""


def asks_ahead(said: Said) -> bool:
    return said.asks or said.has(_ASKS_FOR_IT) or said.first(PERIOD) is not None


def looking_back(said: Said, ahead: date) -> date | None:
    """The day that was read as `ahead`, as it would be in a report; None where no word names it."""
    its_own = (one for one in said.values(DAY) if one.on(said.today, Tense.FUTURE, said.calendar) == ahead)
    return next((one.on(said.today, Tense.PAST, said.calendar) for one in its_own), None)
