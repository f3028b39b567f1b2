"""两次各半小时; 两小时差十分; 40到50分钟: a length that is said as a sum is put as one [decision 199]."""

import re
from collections.abc import Callable

from bot.language.marking.marks import LENGTH, NUMBER, PERIOD, MarkKind
from bot.language.marking.said import Said
from bot.language.marking.times import Length
from bot.language.phrase import phrase

A_DAYS_STUDY, HOUR = 12 * 60, 60
_IS_SO_LONG = phrase("[学看读补]|志愿|培训")
_HOW_MANY = f"(?<![第头后这那])(?P<n>{NUMBER})"
_ROUGHLY = phrase(f"(?<={LENGTH})(?:左右|上下(?![午班])|多一?点儿?|多{NUMBER}点儿?|出头|不止|的样子)")
_SO_FAR = phrase(f"[，（ ]{PERIOD}(?:累计|[一总]共|已经?)+(?:自?学了?|有)?{LENGTH}了?）?")
"""本月累计4小时 is not how long this one was."""
_SUMS: tuple[tuple[re.Pattern[str], Callable[[float, int, int], float]], ...] = (
    (phrase(f"{_HOW_MANY}(?:[次回遍]，?各|个)(?P<it>{LENGTH})"), lambda n, it, _unit: n * it),
    (phrase(f"(?P<it>{LENGTH})[×xX*](?P<n>{NUMBER})"), lambda n, it, _unit: n * it),
    (phrase(f"{_HOW_MANY}[+加](?P<it>{LENGTH})"), lambda n, it, unit: it + n * unit),
    (phrase(f"(?P<it>{LENGTH})[差少](?P<n>{LENGTH}|{NUMBER}(?=分))分?"), lambda n, it, _unit: it - n),
    (phrase(f"(?<![还只就])差(?P<n>{LENGTH})[满到]?(?P<it>{LENGTH})"), lambda n, it, _unit: it - n),
    (
        phrase(f"(?P<it>{LENGTH})(?:还多|还要多|，?又多[干学做]了)(?P<n>{LENGTH})"),
        lambda n, it, _unit: it + n,
    ),
    (phrase(f"{_HOW_MANY}班，每班(?P<it>{LENGTH})"), lambda n, it, _unit: n * it),
    (phrase(f"{_HOW_MANY}[到至~-](?P<it>{LENGTH})"), lambda n, it, unit: min(n * unit, it)),
)
"""Each gives the minutes from the other figure, the length, and the minutes of that one's unit. Of a range the least counts."""


def with_one_length(said: Said) -> Said:
    if not said.marks.has(MarkKind.LENGTH) or not _IS_SO_LONG.search(said.words):
        return said
    text = _ROUGHLY.sub("", said.text)
    text = _SO_FAR.sub("", text) if len(re.findall(LENGTH, text)) > 1 else text
    for words, way in _SUMS:
        if (found := words.search(text)) and (minutes := _minutes(said, found, way)):
            text = text.replace(found[0], said.marks.put(MarkKind.LENGTH, Length(minutes), f"{minutes}分钟"))
    return said if text == said.text else said.part(text)


def _minutes(said: Said, found: re.Match[str], way: Callable[[float, int, int], float]) -> int:
    """None at all where it is of days, or cannot be of one."""
    it, other = said.marks.value(found["it"]), said.marks.value(found["n"])
    figure = other.minutes if isinstance(other, Length) else other
    is_stuttered = said.marks.plain(found["it"]).startswith(said.marks.plain(found["n"]) + "个")
    if it.days or not it.minutes or not figure or is_stuttered:
        return 0
    minutes = round(way(float(figure), it.minutes, 1 if "分" in said.marks.plain(found["it"]) else HOUR))
    return minutes if 0 < minutes <= A_DAYS_STUDY else 0
