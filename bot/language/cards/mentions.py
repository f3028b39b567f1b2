"""All that a message names and a card could take: each day, hour, number and person, with the slots that it might go into."""

import re
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass
from datetime import date
from typing import Any

from bot.language.cards.new_values import new_time
from bot.language.intents import Intent, Reading, Slots
from bot.language.marking.branches import ALL
from bot.language.marking.days import Tense
from bot.language.marking.marks import BRANCH, DAY, EVENT, LENGTH, NAME, NUMBER, PERIOD, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.activities import kind_named
from bot.language.slots.changes import in_that_week
from bot.language.slots.findings import severity_of

SOMEBODY = phrase(f"{NAME}|[我俺](?![们组庭院俩仨])|本人")


@dataclass(frozen=True, slots=True)
class ValueKind:
    """The words of one kind of value, and what they are worth on a card: None where they are none for it."""

    words: re.Pattern[str]
    value: Callable[[Said, Slots], Any]


def who(one: Said) -> str | None:
    """The name of somebody of the roster, or of the speaker."""
    named = one.first(NAME)
    return one.speaker.name if named is None else named.person.name if named.person else None


def _past(one: Said, _: Slots) -> str | None:
    day = one.glance(Tense.PAST)
    return str(day) if day is not None and day <= one.today else None


def _ahead(one: Said, _: Slots) -> str | None:
    day = one.glance(Tense.FUTURE)
    return str(day) if day is not None and day >= one.today else None


def _planned(one: Said, card: Slots) -> str | None:
    """A bare weekday is one of the week that the meeting was planned for."""
    day = one.glance(Tense.FUTURE)
    if "date" in card:
        day = in_that_week(one, one.marks.value(one.text), date.fromisoformat(card["date"]), day)
    return str(day) if day is not None and day >= one.today else None


def _whole(one: Said, _: Slots) -> int | None:
    number = one.first(NUMBER)
    return number if isinstance(number, int) else None


def _days(one: Said, _: Slots) -> int | None:
    length = one.length()
    return (length.days or length.workdays) if length is not None else None


def _branch(one: Said, _: Slots) -> str | None:
    return None if one.branch_name() == ALL else one.branch_name()


_PAST, _AHEAD, _PLANNED = (ValueKind(phrase(DAY), value) for value in (_past, _ahead, _planned))
_TIME = ValueKind(phrase(TIME), new_time)
_MINUTES = ValueKind(phrase(LENGTH), lambda one, _: one.minutes())
_DAYS = ValueKind(phrase(LENGTH), _days)
_COUNT = ValueKind(phrase(NUMBER), _whole)
_EVENT = ValueKind(phrase(EVENT), lambda one, _: one.event_code())
_BRANCH = ValueKind(phrase(BRANCH), _branch)
_MONTH = ValueKind(phrase(PERIOD), lambda one, _: one.span(Tense.PAST))
_PERSON = ValueKind(SOMEBODY, lambda one, _: who(one))
_OTHER = ValueKind(phrase(NAME), lambda one, _: None if who(one) == one.speaker.name else who(one))
_SEVERITY = ValueKind(phrase("较?为?严重|较重|一般|轻微"), lambda one, _: severity_of(one.words))
_INDICATOR = ValueKind(phrase("[A-Ea-e][0-9]{2}"), lambda one, _: one.by_id())
_ACTIVITY = ValueKind(phrase("志愿|共建|结对|微党课|培训|[承践]诺"), lambda one, _: kind_named(one) or None)
_DUTIES = {"党费": "dues", "补学": "make_up", "签到": "check_in", "整改": "item"}
_DUTY = ValueKind(phrase("|".join(_DUTIES)), lambda one, _: _DUTIES[one.words])

_HEADS = ("due", "present", "leave", "absent", "observers", "yes", "no", "abstain", "group")
TAKES: Mapping[Intent, Mapping[str, ValueKind]] = {
    Intent.LOG_MEETING: {
        "event": _EVENT, "date": _PAST, "time": _TIME, "minutes": _MINUTES,
        **dict.fromkeys(("chair", "recorder", "lecturer"), _PERSON), **dict.fromkeys(_HEADS, _COUNT),
    },
    Intent.PLAN_MEETING: {"event": _EVENT, "date": _PLANNED, "time": _TIME, "group": _COUNT},
    Intent.MOVE_MEETING: {"event": _EVENT, "date": _AHEAD, "to": _PLANNED, "time": _TIME},
    Intent.CANCEL_MEETING: {"event": _EVENT, "date": _AHEAD, "group": _COUNT},
    Intent.LEAVE: {"event": _EVENT, "date": _AHEAD, "from": _AHEAD, "to": _AHEAD, "name": _OTHER},
    Intent.LOG_STUDY: {"date": _PAST, "minutes": _MINUTES},
    Intent.MAKE_UP: {"event": _EVENT, "date": _PAST, "minutes": _MINUTES},
    Intent.LOG_TALK: {"date": _PAST},
    Intent.LOG_ACTIVITY: {"activity": _ACTIVITY, "date": _PAST, "minutes": _MINUTES, "count": _COUNT},
    Intent.LOG_DUES: {"period": _MONTH},
    Intent.NOTIFY: {"what": _DUTY, "event": _EVENT, "date": _AHEAD, "branch": _BRANCH},
    Intent.ADD_FINDING: {"branch": _BRANCH, "severity": _SEVERITY, "indicator": _INDICATOR, "days": _DAYS, "due_on": _AHEAD},
    Intent.GRADE: {"branch": _BRANCH, "indicator": _INDICATOR},
    Intent.OPEN_INSPECTION: {"period": _MONTH, "branch": _BRANCH},
    Intent.PLAN_ITEM: {"name": _OTHER, "due_on": _AHEAD},
    Intent.EXTEND_ITEM: {"days": _DAYS, "until": _AHEAD},
    Intent.APPLY_STAR: {"star": _COUNT},
}  # fmt: skip
"""Of each card the slots that hold one value."""


@dataclass(frozen=True, slots=True)
class Mention:
    """One value, and where it stands in the marked text: begin and end of each time it is named."""

    value: Any
    places: tuple[tuple[int, int], ...]


def mentions(said: Said, kind: ValueKind, card: Reading) -> list[Mention]:
    """In the order in which they are first named."""
    found: dict[str, tuple[Any, list[tuple[int, int]]]] = {}
    for value, place in _each(said, kind, card.slots):
        found.setdefault(str(value), (value, []))[1].append(place)
    return [Mention(value, tuple(places)) for value, places in found.values()]


def people(said: Said, card: Reading) -> list[Mention]:
    return mentions(said, _PERSON, card)


def _each(said: Said, kind: ValueKind, card: Slots) -> Iterator[tuple[Any, tuple[int, int]]]:
    for found in kind.words.finditer(said.text):
        if (value := kind.value(said.aside().part(found[0]), card)) is not None:
            yield value, found.span()
