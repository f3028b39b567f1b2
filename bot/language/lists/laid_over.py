"""What a deed becomes with the values of a fragment laid over it [decision 209]."""

from collections.abc import Sequence
from datetime import date
from itertools import product
from typing import Any

from bot.language.intents import PEOPLE, Intent, Reading, Values
from bot.language.lists.fragments import Fragment, How
from bot.language.marking import away
from bot.language.marking.days import Day, Tense, monday
from bot.language.marking.items import as_days, as_items, numbered
from bot.language.marking.marks import DAY, NAME, NUMBER
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.near_it import near

HOUR, FEWEST_MINUTES, A_DAYS_WORK, LAST_OF_A_MONTH = 60, 10, 12 * 60, 31
VERBS_OF = {
    Intent.LOG_STUDY: {"studies"},
    Intent.MAKE_UP: {"made_up", "studies"},
    Intent.LOG_TALK: {"talks"},
    Intent.LOG_ACTIVITY: {"serves"},
    Intent.LEAVE: {"leave"},
}
_KEPT = (
    "date",
    "from",
    "to",
    "event",
    "minutes",
    "names",
    PEOPLE,
    "name",
    "activity",
    "alone",
    "reason",
    "topic",
    "for_public",
)
_HAVE_A_LENGTH = (Intent.LOG_STUDY, Intent.LOG_ACTIVITY)


class DoesNotFit(Exception):
    """The fragment has a value that the deed has no place for, or that may be meant in two ways."""


def laid_over(told: Fragment, deed: Reading) -> tuple[Reading, ...]:
    """One more of its kind, or several; of a correction, the one that takes its place. None at all where it does not fit."""
    is_a_service = deed.slots.get("activity", "volunteering") == "volunteering"
    if (
        deed.intent not in VERBS_OF
        or not is_a_service
        or not told.verbs <= VERBS_OF[deed.intent]
        or told.branches
    ):
        return ()
    if deed.intent is Intent.LEAVE and not {"date", "from"} & set(deed.slots):
        return ()
    if told.until:
        return _with_another_end(told, deed)
    try:
        days, lengths, people = _days(told, deed), _lengths(told, deed), _people(told, deed)
    except DoesNotFit:
        return ()
    is_whole = bool(days and (lengths or told.people))
    if (told.how is How.UNSAID and not is_whole) or (lengths[1:] and len(lengths) != len(days)):
        return ()
    joins_it = deed.intent is Intent.LOG_ACTIVITY and told.how is How.MORE and not days
    if joins_it or not all(_is_of_it(told.said, one, deed) for one in told.old):
        return ()
    before = _what_holds(told, deed)
    times = [
        {**day, **(lengths[at % len(lengths)] if lengths else {})} for at, day in enumerate(days or [{}])
    ]
    each = tuple(
        Reading(deed.intent, {name: value for name, value in {**before, **time, **whose}.items() if value})
        for time, whose in product(times, people or [{}])
    )
    is_new = all(_facts(one) != _facts(deed) for one in each)
    return each if is_new and (told.how is not How.INSTEAD or len(each) == 1) else ()


def _with_another_end(told: Fragment, deed: Reading) -> tuple[Reading, ...]:
    """又通知了，要到25号, of a leave of several days."""
    said, slots = told.said, deed.slots
    if "to" not in slots or told.days or told.people or told.lengths or told.figures or told.items:
        return ()
    last = said.marks.value(told.until).not_before(
        date.fromisoformat(slots["from"]), said.today, said.calendar
    )
    is_another = last is not None and slots["from"] < str(last) != slots["to"]
    return (Reading(deed.intent, {**_what_holds(told, deed), "to": str(last)}),) if is_another else ()


def _is_of_it(said: Said, old: str, deed: Reading) -> bool:
    """不是1小时 is of another entry, where this one has two."""
    length, day = said.part(old).length(), said.part(old).first(DAY)
    if length is not None:
        return length.minutes == deed.slots.get("minutes")
    if day is None or "date" not in deed.slots:
        return day is None
    return is_that_day(said, day, date.fromisoformat(deed.slots["date"]))


def is_that_day(said: Said, day: Day, on: date) -> bool:
    """Of a day that is known, its number or its weekday is enough."""
    return on in (
        day.beside(on) if day.is_bare else None,
        *(day.on(said.today, one, said.calendar) for one in Tense),
    )


def _facts(one: Reading) -> list[object]:
    return [one.slots.get(name) for name in _KEPT if name not in ("alone", "event")]


def _what_holds(told: Fragment, deed: Reading) -> Values:
    """What was studied, and why somebody else is away, hold for one more only where that is said."""
    kept = {name: deed.slots[name] for name in _KEPT if name in deed.slots}
    if told.how is not How.INSTEAD:
        kept = {name: value for name, value in kept.items() if name not in ("topic", "for_public")}
        if told.people or (told.whose == "我" and "name" in kept):
            kept.pop("reason", None)
    if told.titles:
        kept["topic"] = "、".join(told.titles)
    if deed.intent is Intent.LEAVE and (why := away.reason(told.said.words)):
        kept["reason"] = why.value
    return kept


_SO_MANY_PEOPLE = phrase(f"{NUMBER}个?[人位名]")


def problems_named(told: Fragment) -> list[int]:
    """4号, 问题4, a bare 4; nothing where it has any other value."""
    if told.lengths or told.people or told.titles or told.said.has(_SO_MANY_PEOPLE):
        return []
    marks = [*told.items, *(first for first, last in told.days if not last)]
    numbers = [numbered(as_items(told.said.part(one))) for one in marks]
    return [*(one for own in numbers for one in own), *map(int, told.figures)] if all(numbers) else []


def _days(told: Fragment, deed: Reading) -> list[Values]:
    said = told.said
    marks = [*told.days, *((as_days(said.part(one)).text, "") for one in told.items)]
    ends: list[tuple[Any, Day | None]] = [
        (said.part(first).first(DAY), said.part(last).first(DAY)) for first, last in marks
    ]
    if told.figures and deed.intent not in _HAVE_A_LENGTH:
        if ends or any(one != int(one) or not 0 < one <= LAST_OF_A_MONTH for one in told.figures):
            raise DoesNotFit
        ends = [(Day(day=int(one)), None) for one in told.figures]
    if any(first is None or (last and deed.intent is not Intent.LEAVE) for first, last in ends):
        raise DoesNotFit
    if deed.intent is Intent.LEAVE:
        return [_of_a_leave(told, deed, first, last) for first, last in ends]
    days = [first.on(said.today, Tense.PAST, said.calendar) for first, _ in ends]
    if any(one is None or one > said.today for one in days):
        raise DoesNotFit
    before = date.fromisoformat(deed.slots["date"]) if "date" in deed.slots else None
    is_this_week = before is not None and before >= monday(said.today)
    if is_this_week and any(
        first.is_bare and (first.weekday or 0) > said.today.isoweekday() for first, _ in ends
    ):
        raise DoesNotFit  # 周五 may be the one to come
    return [{"date": str(near(said, one, before) if before else one)} for one in days]


def _of_a_leave(told: Fragment, deed: Reading, first: Day, last: Day | None) -> Values:
    """One day in place of a stretch may be either of its ends."""
    said = told.said
    before = date.fromisoformat(deed.slots.get("date") or deed.slots["from"])
    begins = first.on(
        max(said.today, monday(before)) if first.is_bare and first.weekday else said.today,
        Tense.FUTURE,
        said.calendar,
    )
    ends = last.not_before(begins, said.today, said.calendar) if last and begins else begins
    is_one_end = last is None and "to" in deed.slots and told.how is How.INSTEAD
    if begins is None or ends is None or not said.today <= begins <= ends or is_one_end:
        raise DoesNotFit
    stretch = {"date": None, "from": str(begins), "to": str(ends), "event": None}
    is_of_its_kind = deed.slots.get("event") == "friday_study" and said.calendar.is_study_friday(begins)
    one_day = {"date": str(begins), "from": None, "to": None, "event": is_of_its_kind and "friday_study"}
    return one_day if begins == ends else stretch


def _lengths(told: Fragment, deed: Reading) -> list[Values]:
    """A bare 40 is of minutes, a bare 2 of hours."""
    lengths = [told.said.marks.value(one) for one in told.lengths]
    minutes = [0 if one.days or one.roughly else one.minutes or 0 for one in lengths]
    figures = told.figures if deed.intent in _HAVE_A_LENGTH else ()
    minutes += [int(one if one >= FEWEST_MINUTES else one * HOUR) for one in figures]
    may_be_a_day = told.how is How.INSTEAD and any(one <= LAST_OF_A_MONTH for one in figures)
    fit = deed.intent in _HAVE_A_LENGTH and all(0 < one <= A_DAYS_WORK for one in minutes)
    if minutes and (may_be_a_day or not fit):
        raise DoesNotFit
    return [{"minutes": one} for one in minutes]


def _people(told: Fragment, deed: Reading) -> list[Values]:
    said = told.said
    named, old = (
        _names(said, told.people),
        _names(said, [one for one in told.old if said.part(one).first(NAME)]),
    )
    if old and not named:
        raise DoesNotFit  # 刘洋改成1小时 is of him alone
    if deed.intent is Intent.LEAVE:
        if "name" in deed.slots and not named and not told.whose and told.how is not How.INSTEAD:
            raise DoesNotFit  # it may be his own as well
        if named and told.how is How.INSTEAD:
            raise DoesNotFit  # the leave of one is not changed into that of another
        mine = [None] * (told.whose == "我" and "name" in deed.slots and told.how is not How.INSTEAD)
        return [{"name": None if one == said.speaker.name else one} for one in (*mine, *named)]
    if deed.intent is Intent.LOG_ACTIVITY and told.whose == "我" and told.how is not How.INSTEAD:
        named = [said.speaker.name, *named]
    if not named:
        return []
    if told.whose == "他":
        raise DoesNotFit  # 李娜也和他谈了
    slot = {Intent.LOG_TALK: "names", Intent.LOG_ACTIVITY: PEOPLE}.get(deed.intent)
    before = deed.slots.get(slot or "", [])
    is_one_of_several = told.how is How.INSTEAD and not old and len(named) < len(before)
    if slot is None or is_one_of_several or not set(old) <= set(before):
        raise DoesNotFit
    stay = [one for one in before if one not in old] if old else []
    return [{"names": None, slot: [*stay, *named]}]


def _names(said: Said, marks: Sequence[str]) -> list[str]:
    people = [said.marks.value(one).person for one in marks]
    if None in people:
        raise DoesNotFit
    return [one.name for one in people]
