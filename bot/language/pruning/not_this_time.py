"""上回请假是开庭，这回是屋里漏水; 本来以为要开庭，结果发烧了: what is over, or was only expected, gives way to what is so now [decision 83]."""

import re
from collections.abc import Callable

from bot.language.intents import Intent, Reading, Understanding
from bot.language.marking.marks import DAY, EVENT, NAME, PERIOD
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_CLAUSE = phrase("[^，。；！ ](?:(?!这[回次])[^，。；！ ])*[，。；！ ]*")
"""In dictation 这回 is all that shows the next one."""
_IS_NOT_SO_NOW = phrase(
    f"^(?:我|{NAME}|{DAY})?(?:上[回次]|本来|原[来本先定]|原打算)|早[就已]?好|(?:{PERIOD}|{DAY})[^，。]{{0,4}}(?:请过|才学了)|一次假?[也都]?没请过"
    f"|^{NAME}[替帮代]我"
)
_OF_THESE = frozenset({Intent.LEAVE, Intent.LOG_STUDY})
_HE_HIMSELF = phrase("(?<![帮替给跟让托])我(?![们帮替代给组庭])")
_WHEN = ("date", "from", "to")


def as_it_is_now(
    said: Said, as_said: Understanding, read: Callable[[str], Understanding]
) -> Understanding | None:
    """What the other clauses say goes first. What they leave out stays as it was read."""
    first, *others = as_said.readings
    if others or first.intent not in _OF_THESE or not re.search("[，。；！ ]|这[回次]", said.text):
        return None
    clauses = _CLAUSE.findall(said.text)
    rest = _that_stand(clauses)
    if len(rest) == len(clauses):
        return None
    anew = read(said.marks.plain("".join(rest)))
    if [one.intent for one in anew.readings] != [first.intent]:
        return None
    now, told = dict(anew.readings[0].slots), "".join(rest)
    is_over = first.intent is Intent.LEAVE and first.slots.get("date", "~") < str(said.today)
    names_the_session = re.search(EVENT, told) or not re.search(EVENT, said.text)
    if not is_over and said.names_a_day() and not (re.search(f"{DAY}|{PERIOD}", told) and names_the_session):
        now = {name: value for name, value in now.items() if name not in _WHEN}  # today's, or the reason's
    has_its_days = is_over or not now.keys().isdisjoint(_WHEN)
    gone = (*(_WHEN if has_its_days else ()), *(("name",) if _HE_HIMSELF.search(told) else ()))
    slots = {**{name: value for name, value in first.slots.items() if name not in gone}, **now}
    lacks_its_days = slots.keys().isdisjoint(_WHEN)
    if slots == first.slots:
        return None
    return Understanding((Reading(first.intent, slots),), anew.asked if lacks_its_days else as_said.asked)


def _that_stand(clauses: list[str]) -> list[str]:
    """The last one always does; 他老婆生了 goes with the clause that has named him."""
    rest, goes = [], False
    for one in clauses[:-1]:
        goes = _IS_NOT_SO_NOW.search(one) is not None or (goes and one.startswith(("他", "她")))
        rest += [] if goes else [one]
    return rest + clauses[-1:]
