"""Where a topic, a place, a fault or a note begins and ends: the words that go on record as they were said [decision 40].

Each character is weighed as the first, a middle or the last one of each, by what stands around it and what the rules make of it; the best way through
the whole message is taken. The weights are made by learning/free_words.py.
"""

from bisect import bisect
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from enum import StrEnum

from bot.language.marking.marks import ANY_MARK
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.weighed.dictation import between
from bot.language.weighed.weighing import shipped, shown

TABLE, LONGEST = "words", 140
AS_PROPOSED = 1.5
"""So much more must speak for another beginning, or another end, than that of the rules."""


class Free(StrEnum):
    TOPIC = "t"
    PLACE = "p"
    FAULT = "f"
    NOTE = "n"


class Told(StrEnum):
    """What a message is known to be about, or said to."""

    MEETING = "meeting"
    STUDY = "study"
    SERVICE = "service"
    FINDING = "finding"
    ITEM = "item"
    REMINDER = "reminder"
    RELAY = "relay"
    TO_A_MEETING = "meeting-card"
    TO_A_FINDING = "finding-card"
    TO_A_NOTE = "note-card"


HOLDS: Mapping[Told, tuple[Free, ...]] = {
    **dict.fromkeys((Told.MEETING, Told.TO_A_MEETING), (Free.TOPIC, Free.PLACE, Free.NOTE)),
    **dict.fromkeys((Told.STUDY, Told.SERVICE), (Free.TOPIC,)),
    **dict.fromkeys((Told.FINDING, Told.TO_A_FINDING), (Free.FAULT,)),
    **dict.fromkeys((Told.ITEM, Told.REMINDER, Told.RELAY, Told.TO_A_NOTE), (Free.NOTE,)),
}
FIRST, MIDDLE, LAST = range(3)
ANSWERS = tuple(f"{what}{part}" for what in Free for part in (FIRST, MIDDLE, LAST))
COLUMN = {what: 3 * at for at, what in enumerate(Free)}


@dataclass(frozen=True, slots=True)
class Span:
    """From `start` up to `end` of the marked text; `weight` is how much more speaks for it than for nothing there."""

    what: Free
    start: int
    end: int
    weight: float = 0.0

    def has(self, at: int) -> bool:
        return self.start <= at < self.end


def is_weighed(said: Said) -> bool:
    """A document, or a form, has labels and lines to go by."""
    return len(said.text) <= LONGEST and "\n" not in said.text


def spans(said: Said, told: Told, proposed: Sequence[Span]) -> list[Span]:
    """`proposed`: by the rules."""
    table = shipped(TABLE)
    weights = [table.weights((), facts) for facts in noticed(said, told, proposed)]
    for one in proposed:
        weights[one.start][COLUMN[one.what] + FIRST] += AS_PROPOSED
        weights[one.end - 1][COLUMN[one.what] + LAST] += AS_PROPOSED
    found = best_way(weights, HOLDS[told])
    # 民主评议, 306: of one mark alone only the rules know
    alone = (
        one
        for one in proposed
        if one.end - one.start == 1 and all(other.what is not one.what for other in found)
    )
    return sorted(
        [*found, *(replace(one, weight=2 * AS_PROPOSED) for one in alone)], key=lambda one: one.start
    )


def best_way(weights: Sequence[Sequence[float]], wanted: Sequence[Free]) -> list[Span]:
    """The spans, of two characters at least, for which most speaks in all."""
    outside, found = 0.0, list[Span]()
    within: dict[Free, tuple[float, int, float, list[Span]]] = {}
    for at, row in enumerate(weights):
        before, so_far = outside, found
        for what in wanted:
            column, open_one = COLUMN[what], within.get(what)
            within[what] = (before + row[column + FIRST], at, before, so_far)
            if open_one is None:
                continue
            total, start, base, earlier = open_one
            if (ended := total + row[column + LAST]) > outside:
                outside, found = ended, [*earlier, Span(what, start, at + 1, ended - base)]
            if total + row[column + MIDDLE] > within[what][0]:
                within[what] = (total + row[column + MIDDLE], start, base, earlier)
    return found


_CLAUSE = phrase("[^，。；：！？~…/ ]+|.")
_WINDOWS = ((-2, -1), (-1, 0), (0, 1), (1, 2), (2, 3), (-2, 0), (-1, 1), (0, 2), (1, 3), (-3, 0), (1, 4))
_TAKEN_BACK = phrase("不对|不是|[说记打搞写]错|算了|还是|哦不|改[成到为]|换[成到]")
_SPEECH = phrase("[我你他她]|[吧啊哈呀哦嘛呢吗]|[没不缺未]|[到来]了|假|N|D|T|L|B|E")


def noticed(said: Said, told: Told, proposed: Sequence[Span]) -> Iterator[list[str]]:
    """Of each character: its neighbours, its clause, and what the message is about."""
    text = shown(said)
    padded = f"^^^{text}$$$"
    last_slip = max((found.start() for found in _TAKEN_BACK.finditer(text)), default=-1)
    for clause in _CLAUSE.finditer(text):
        words = clause[0]
        of_clause = [
            f"[{words[:2]}",
            f"{words[-2:]}]",
            f"{told} {min(len(words) // 4, 5)} {len(words) == len(text)}",
        ]
        of_clause += (
            [f"has {one}" for one in dict.fromkeys(_SPEECH.findall(words))] if len(words) < 16 else []
        )
        gaps = _gaps(words)
        for at in range(clause.start(), clause.end()):
            before, behind = gaps[at - clause.start()], gaps[at + 1 - clause.start()]
            edges = f"{before >= A_PAUSE} {behind >= A_PAUSE}"
            yield [
                *(f"{left} {padded[at + 3 + left : at + 3 + right]}" for left, right in _WINDOWS),
                *(f"<{one}" for one in dict.fromkeys(text[max(0, at - 6) : at])),
                *(f">{one}" for one in dict.fromkeys(text[at + 1 : at + 6])),
                *of_clause,
                *_of_marks(said, at),
                *_by_the_rules(text, at, told, edges, proposed),
                *(f"before {level}" for level in range(before + 1)),
                *(f"behind {level}" for level in range(behind + 1)),
                f"{told} {edges}",
                f"{told} {text[at]}",
                f"slip {at < last_slip}",
            ]


_LEVELS = (-1.6, -1.2, -0.8, -0.4, 0.0, 0.4)
A_PAUSE, UNKNOWN = len(_LEVELS), 3


def _gaps(clause: str) -> list[int]:
    """How readily it comes apart before each character, and behind the last."""
    gaps = [A_PAUSE + 1, *[UNKNOWN] * (len(clause) - 1), A_PAUSE + 1]
    for weight, at in between(clause):
        gaps[at] = bisect(_LEVELS, weight)
    return gaps


def _by_the_rules(text: str, at: int, told: Told, edges: str, proposed: Sequence[Span]) -> Iterator[str]:
    for one in (one for one in proposed if one.has(at)):
        part = f"rules {one.what} {at == one.start} {at == one.end - 1}"
        yield from (f"{part} {told}", f"{part} {edges}", f"{part} {min((one.end - one.start) // 5, 5)}")
        yield f"{part} {text[max(0, one.start - 2) : one.start]}"
    yield f"rules {told} {sorted({one.what.value for one in proposed})} {any(one.has(at) for one in proposed)}"


def _of_marks(said: Said, at: int) -> Iterator[str]:
    """学习 and 党课 are both meetings, and are not followed by the same."""
    for side in (-1, 0):
        if at + side >= 0 and ANY_MARK.match(said.text, at + side):
            yield f"mark {side} {said.marks.plain(said.text[at + side])[-2:]}"
