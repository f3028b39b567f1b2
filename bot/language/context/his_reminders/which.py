"""下午那个, 交材料那条, 后一个: which of the reminders that stand."""

import re
from collections.abc import Sequence
from datetime import date, timedelta

from bot.language.context.his_reminders.in_one_message import OwnReminder
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY, PERIOD
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.text.likeness import likest_of

_ALL = phrase("[两俩三几][个条]?(?:提醒)?[都全]|全[部都]|所有")
_SET_LAST = phrase("刚[才刚]?|最新|后来")
_BY_PLACE = {
    0: phrase("^(?:第一|头一?|前一|前[面边]|先|最?早[一点些]*)(?![上晨])"),
    1: phrase("^第二"),
    2: phrase("^第三"),
    -1: phrase("^(?:最?后[一面边]|最后|最?晚[一点些]*(?![上间]))"),
}
_HOURS = {
    "[早晨]|上午": range(12),
    "中午": range(11, 14),
    "下午": range(12, 19),
    "晚|夜": range(17, 24),
}
_ONLY_POINTS = phrase("[那这该就把个条件一的了啦，]|事儿?|提醒|闹钟|[设定]的|那么|对了|还有")
SATURDAY = 5


def called(words: Said, story: str, standing: Sequence[OwnReminder]) -> list[int] | None:
    """Their places among those, in the order in which they were set. None where the words only point; no place where none fits.

    Args:
        story: what else he says: 票买到啦 tells which one 那个 is.
    """
    places = range(len(standing))
    if _ALL.search(words.words):
        return list(places)
    if _SET_LAST.match(words.words):
        return [places[-1]]
    by_time = sorted(places, key=lambda one: standing[one].at)
    for place, way in _BY_PLACE.items():
        if way.match(words.words):
            return [by_time[place]] if place < len(standing) else []
    told = _ONLY_POINTS.sub("", words.words)
    if not told:
        return _by_its_words(_ONLY_POINTS.sub("", story), standing) or None
    then = _by_its_moment(words, standing)
    if then is None or len(then) > 1:
        return [one for one in _by_its_words(told, standing) if then is None or one in then] or then or []
    return then


def _by_its_moment(words: Said, standing: Sequence[OwnReminder]) -> list[int] | None:
    days = words.aside().span(Tense.FUTURE) if re.search(f"{DAY}|{PERIOD}", words.text) else None
    first, last = (date.fromisoformat(days[end]) for end in ("from", "to")) if days else (date.min, date.max)
    if "月底" in words.words:
        first -= timedelta(weeks=1)
    hour = words.time()
    hours = next((those for part, those in _HOURS.items() if re.search(part, words.words)), None)
    is_weekend = "周末" in words.words
    if not (days or hour or hours or is_weekend):
        return None
    return [
        place
        for place, (at, _) in enumerate(standing)
        if first <= at.date() <= last and (hours is None or at.hour in hours)
        if hour is None or (at.hour % 12, at.minute) == (int(hour.at[:2]) % 12, int(hour.at[3:]))
        if not is_weekend or at.weekday() >= SATURDAY
    ]


def _by_its_words(told: str, standing: Sequence[OwnReminder]) -> list[int]:
    """By two characters in a row; else by one that a single note has: 接孩子 of 接孙子."""
    fits = likest_of(told, [one.note for one in standing])
    if not any(fits):
        shared = [len(set(told) & set(one.note) - set("我你他她给去把不是")) for one in standing]
        fits = [many > 0 and many == sum(shared) for many in shared]
    return [place for place, is_it in enumerate(fits) if is_it]
