"""周六去的，周一忘了报: the day on which it is told, or was not, is no day of the deed."""

from datetime import date

from bot.domain.calendar import WorkCalendar
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY, Marks
from bot.language.phrase import phrase

_TOLD_LATER = phrase(
    f"(?P<deed>(?P<done>{DAY})[^{DAY[1:-1]}。]*)，(?P<told>{DAY})(?:给?忘[了记]?|才想起来?)[报登]记?了?。?$"
)


def without_when_it_is_told(text: str, marks: Marks, today: date, calendar: WorkCalendar) -> str:
    """An earlier day that was forgotten is one more."""
    found = _TOLD_LATER.search(text) if "忘" in text or "想起" in text else None
    if found is None:
        return text
    done, told = (marks.value(found[one]).on(today, Tense.PAST, calendar) for one in ("done", "told"))
    return text[: found.end("deed")] if done and told and done < told <= today else text
