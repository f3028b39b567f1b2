"""When a reported meeting was held: which of several days and times that are named is its own."""

import re
from collections.abc import Iterator
from datetime import date

from bot.language.marking.days import Day, Tense
from bot.language.marking.events import EventSaid
from bot.language.marking.marks import DAY, PART, TIME
from bot.language.marking.said import Said
from bot.language.marking.times import Time
from bot.language.phrase import phrase

_LIMIT = phrase("之?前|以前")
_HELD = phrase(
    rf"(?:{PART}|{TIME}|才|又|补|[ 的])*(?:(?<=才)[把开]|开的|开了|补开|召开|搞的|搞了|上的|上了(?!班)|学的|办的)"
)
_IS_THE_END = phrase("(?:多|左右|才|就|时|准时|[ ，])*(?:散|结束|完|收场|下课)")
_UNTIL = phrase("(?:到|至)[了 ]?$")
LONGEST = 480
"""Minutes: what lasts longer was not one meeting."""


def held_on(said: Said, event: EventSaid | None) -> date | None:
    """Its own day: 明天放假，学习挪到今天学了 was today. A day that is a limit (4月10日前报名) is none.

    Without a day it was today; an impossible one is asked about.
    """
    days = [found for found in re.finditer(DAY, said.text) if not _LIMIT.match(said.text, found.end())]
    days = [found for found in days if said.marks.plain(found[0]) not in ("年底", "年末")]
    if len(days) > 1:
        past = [found for found in days if not _to_come(said, said.marks.value(found[0]))] or days
        told = [found for found in past if _HELD.match(said.text, found.end())]
        days = (told or past)[:1]
    kept = {found.start() for found in days}
    text = re.sub(DAY, lambda found: found[0] if found.start() in kept else "", said.text)
    day = said.part(text).session_day(event, Tense.PAST)
    return day if day is not None or kept else said.today


def _to_come(said: Said, day: Day) -> bool:
    on = day.on(said.today, Tense.PAST, said.calendar)
    return on is not None and on > said.today


def began(said: Said) -> Time | None:
    """The first time of day that is not the end of it."""
    return next((time for time, is_end in _times(said) if not is_end), None)


def lasted(said: Said) -> int | None:
    """The length said, or from the first time of day to the one at which it was over."""
    minutes, start = said.minutes(), began(said)
    if minutes is not None or start is None:
        return minutes
    ends = [_minute(time) - _minute(start) for time, is_end in _times(said) if is_end]
    return next((length for length in ends if 0 < length <= LONGEST), None)


def _times(said: Said) -> Iterator[tuple[Time, bool]]:
    for found in re.finditer(TIME, said.text):
        is_end = _IS_THE_END.match(said.text, found.end()) or _UNTIL.search(said.text[: found.start()])
        yield said.marks.value(found[0]), is_end is not None


def _minute(time: Time) -> int:
    hour, minute = time.at.split(":")
    return int(hour) * 60 + int(minute)
