"""Marked text: every word already understood is replaced by one character of Unicode's private use area.

    支委会应到5，李强出差   →   ▢应到▢，▢出差

A mark stands for a value (an event, a number, a person) and remembers the words it replaced. Grammar rules are
ordinary regular expressions over marked text: `rf"应到{NUMBER}"` finds a number however it was written, and a
member whose name is 明天宇 can never be taken for tomorrow, because he is a mark before days are looked for.
"""

import re
from enum import IntEnum
from itertools import accumulate
from typing import Any

from bot.language.phrase import phrase


class MarkKind(IntEnum):
    NAME = 0
    BRANCH = 1
    EVENT = 2
    DAY = 3
    PERIOD = 4
    PART = 5  # of a day: morning, afternoon, evening
    TIME = 6
    LENGTH = 7
    NUMBER = 8
    ITEM = 9


_KINDS = tuple(MarkKind)
_BASE = 0xE000
_FEW = 24
_ROOM = 0x200  # marks of one kind in one message; more are left as plain words


def codes_of(kind: MarkKind) -> range:
    return range(_BASE + kind * _ROOM, _BASE + (kind + 1) * _ROOM)


def _class(kind: MarkKind) -> str:
    first, *_, last = codes_of(kind)
    return f"[{chr(first)}-{chr(last)}]"


def kind_of(mark: str) -> MarkKind:
    return _KINDS[(ord(mark) - _BASE) // _ROOM]


NAME = _class(MarkKind.NAME)
BRANCH = _class(MarkKind.BRANCH)
EVENT = _class(MarkKind.EVENT)
DAY = _class(MarkKind.DAY)
PERIOD = _class(MarkKind.PERIOD)
PART = _class(MarkKind.PART)
TIME = _class(MarkKind.TIME)
LENGTH = _class(MarkKind.LENGTH)
NUMBER = _class(MarkKind.NUMBER)
ITEM = _class(MarkKind.ITEM)

ANY_MARK = phrase("[\ue000-\uf8ff]")


class Marks:
    """The marks of one message."""

    __slots__ = ("_count", "_surfaces", "_values")

    def __init__(self) -> None:
        self._count = [0] * len(_KINDS)
        self._values: dict[str, Any] = {}
        self._surfaces: dict[str, str] = {}

    def put(self, kind: MarkKind, value: object, words: str) -> str:
        """The mark that replaces `words`; the words themselves when there are too many marks."""
        count = self._count[kind]
        if count == _ROOM:
            return words
        self._count[kind] = count + 1
        mark = chr(_BASE + kind * _ROOM + count)
        self._values[mark] = value
        self._surfaces[mark] = self.plain(words)
        return mark

    def put_over(self, text: str, found: re.Match[str], kind: MarkKind, value: object) -> str:
        """One mark for what was found in the plain words of a marked text, other marks among them; not for half a mark."""
        starts = [0, *accumulate(len(self._surfaces.get(one, one)) for one in text)]
        if found.start() not in starts or found.end() not in starts:
            return text
        first, last = starts.index(found.start()), starts.index(found.end())
        return text[:first] + self.put(kind, value, found[0]) + text[last:]

    def copy(self) -> "Marks":
        other = Marks()
        other._count, other._values, other._surfaces = (
            self._count[:],
            dict(self._values),
            dict(self._surfaces),
        )
        return other

    def has(self, kind: MarkKind) -> bool:
        return self._count[kind] > 0

    def value(self, mark: str) -> Any:
        return self._values[mark]

    def plain(self, text: str) -> str:
        """The text with the words that were said in place of their marks."""
        if len(text) == 1 and text in self._surfaces:
            return self._surfaces[text]
        marks = ANY_MARK.findall(text)
        if len(marks) > _FEW:  # each replacement would go through all of it
            return ANY_MARK.sub(lambda mark: self._surfaces.get(mark[0], ""), text)
        for mark in marks:
            text = text.replace(mark, self._surfaces.get(mark, ""))
        return text
