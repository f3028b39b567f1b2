"""A marked message as a row of pieces, so that it can be seen whether every word of it has a part to play."""

import re
from collections.abc import Iterable
from dataclasses import dataclass
from itertools import groupby

from bot.language.phrase import phrase

WORD = "word"
"""The kind of a character that is none of those looked for."""


@dataclass(frozen=True, slots=True)
class MessagePiece:
    kind: str
    found: re.Match[str]
    clause: int

    @property
    def text(self) -> str:
        return self.found[0]


def of_kinds(**kinds: str) -> re.Pattern[str]:
    """What each kind of piece looks like; the first that fits is taken. One of them is the `pause`."""
    return phrase("|".join(f"(?P<{kind}>{words})" for kind, words in {**kinds, WORD: "(?s:.)"}.items()))


def in_pieces(kinds: re.Pattern[str], text: str) -> list[MessagePiece]:
    """Without its pauses, which only begin another clause."""
    found, clause = [], 0
    for one in kinds.finditer(text):
        if one.lastgroup == "pause":
            clause += 1
        else:
            found.append(MessagePiece(str(one.lastgroup), one, clause))
    return found


def in_clauses(each: Iterable[MessagePiece]) -> list[list[MessagePiece]]:
    return [list(own) for _, own in groupby(each, key=lambda one: one.clause)]


def other_words(each: Iterable[MessagePiece]) -> list[str]:
    """Each unbroken stretch of what is of no kind."""
    runs = groupby(each, key=lambda one: (one.kind == WORD, one.clause))
    return ["".join(one.text for one in run) for (are_words, _), run in runs if are_words]
