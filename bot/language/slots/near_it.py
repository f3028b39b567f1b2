"""不对，是周二, of a day of last week: a weekday or a number alone may lean on the day that was spoken of [decision 138]."""

from contextlib import suppress
from datetime import date

from bot.language.intents import Slots, Values
from bot.language.marking.days import Day, Tense, in_the_week_of
from bot.language.marking.marks import DAY, PERIOD
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_NOT_THAT_TIME = phrase("不是[^，。]{0,2}(?:上|[0-9十]+月)")


def near(said: Said, day: date, before: date) -> date:
    """`day` is how it was read by itself. That of the week or month of `before`, if it is nearer to that and has been."""
    named = [one for one in said.values(DAY) if _is_bare(one) and _fits(one, day)]
    if not named or said.first(PERIOD) is not None or _NOT_THAT_TIME.search(said.source):
        return day
    there = day
    with suppress(ValueError):  # that month has no 31st
        there = before.replace(day=day.day) if named[0].day else in_the_week_of(before, day.isoweekday())
    return (
        there if there <= said.today and there != before and abs(there - before) < abs(day - before) else day
    )


def day_it_was(said: Said, slots: Slots) -> Values:
    """Of what is told of the past, beside the day that its card or record has."""
    day = said.session_day(said.event(), Tense.PAST)
    if day is not None and "date" in slots:
        day = near(said, day, date.fromisoformat(slots["date"]))
    return {} if day is None else {"date": day.isoformat()}


def _is_bare(one: Day) -> bool:
    return one in (Day(weekday=one.weekday), Day(day=one.day))


def _fits(one: Day, day: date) -> bool:
    return one.weekday == day.isoweekday() or one.day == day.day
