"""Which of the days, hours and rooms in a message a planned meeting is now to have [decision 113].

The others are turned down, stay, or belong to the reason. The weights are made by learning/cast.py.
"""

import re

from bot.language.marking.marks import DAY, LENGTH, NUMBER, TIME
from bot.language.marking.rooms import ROOM
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.weighed.cast import around
from bot.language.weighed.weighing import Noticed, lettered, pieces, speaks_for

TABLE = "replanned"
_VALUE = phrase(f"(?P<R>{ROOM}|{NUMBER}楼|{NUMBER}室?)|(?P<T>{TIME})|(?P<D>{DAY})|(?P<L>{LENGTH})")
A_ROOM = range(101, 2000)


def values(said: Said) -> list[re.Match[str]]:
    """Each under a letter: a room, a time, a day, a length. A bare number is a room where it may be one."""
    return [
        one
        for one in _VALUE.finditer(said.text)
        if len(one[0]) > 1 or not one["R"] or said.marks.value(one[0]) in A_ROOM
    ]


def of_a_value(said: Said, found: re.Match[str]) -> Noticed:
    kind, each = str(found.lastgroup), values(said)

    def spelt(start: int, end: int) -> str:
        text = list(lettered(said.text))
        for one in each:
            text[one.start() : one.end()] = [str(one.lastgroup), *[""] * (len(one[0]) - 1)]
        return "".join(text[start:end])

    before, behind = spelt(0, found.start()), spelt(found.end(), len(said.text))
    lead = before.rstrip("DQT") if kind != "D" else before  # 改到周三上午九点: the verb is of the hour, too
    words = [
        *around(lead, behind, kind),
        *(f"{kind}{one}" for one in (f"{lead[-1:]}_", f"_{behind[:1]}", f"{before[len(lead) :]}_")),
        *pieces(before + behind, 1),
    ]
    return list(dict.fromkeys(words)), [f"{kind} {kind in before} {kind in behind}"]


def wanted(said: Said) -> list[tuple[re.Match[str], float]]:
    """Every value, and how much speaks for it that it is the new one."""
    return [(one, speaks_for(TABLE, of_a_value(said, one))) for one in values(said)]
