"""Weights made from examples (learning/): what is noticed about a message speaks for or against each of several answers."""

import json
import zlib
from array import array
from bisect import bisect_left
from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import lru_cache
from importlib.resources import files
from itertools import accumulate
from math import sqrt
from operator import add
from string import ascii_lowercase, ascii_uppercase

from bot.language.marking.marks import MarkKind, codes_of
from bot.language.marking.said import Said
from bot.language.phrase import phrase

STEP = 0.05
"""A weight is a whole number of these."""
ZERO = 1 << 31
"""What stands for nothing in a sum, so that no answer borrows from its neighbour."""
REMEMBERED = 12_000
"""So many features of a table are at hand; the others are looked up."""
_LETTERS = dict(zip(MarkKind, "NBEDPQTLMI", strict=True))


_LETTERED = {
    **str.maketrans(f"{ascii_uppercase}\n", f"{ascii_lowercase}/"),
    **{code: ord(letter) for kind, letter in _LETTERS.items() for code in codes_of(kind)},
}
_SHELF = 15
"""Keys that differ in so many last bits only stand on one shelf."""

Noticed = tuple[list[str], list[str]]
"""Words and facts, as a table weighs them."""


class _AtHand(dict[str, int]):
    """What was looked up once, until there is too much of it."""

    __slots__ = ("_look_up",)

    def __init__(self, look_up: Callable[[str], int]) -> None:
        self._look_up = look_up

    def __missing__(self, feature: str) -> int:
        if len(self) >= REMEMBERED:
            self.clear()
        row = self[feature] = self._look_up(feature)
        return row


class Table:
    """As learning/tables.py writes it: features are known by their checksums, and have weights for some answers only."""

    def __init__(self, packed: bytes) -> None:
        head, _, body = zlib.decompress(packed).partition(b"\n")
        known = json.loads(head)
        self.fact: float = known["fact"]  # what a fact counts; all words together count one
        self.answers: tuple[str, ...] = tuple(known["answers"])
        self.bias: tuple[float, ...] = tuple(known["bias"])
        self._room: int = known["room"]
        many = known["features"]
        gaps = bytearray(4 * many)
        for place in range(4):
            gaps[place::4] = body[place * many : (place + 1) * many]
        self._keys = array("I", accumulate(memoryview(gaps).cast("I")))
        self._starts = array("I", accumulate(body[4 * many : 5 * many], initial=0))
        self._for = body[5 * many : 5 * many + self._starts[-1]]
        self._steps = array("b", body[5 * many + self._starts[-1] :])
        self._nothing = sum(ZERO << 32 * at for at in range(len(self.answers)))
        self._shelves = array(
            "I", (bisect_left(self._keys, at) for at in range(0, self._room + (1 << _SHELF), 1 << _SHELF))
        )
        self._word = _AtHand(self._looked_up).__getitem__
        self._fact = _AtHand(lambda fact: self._looked_up(f" {fact}")).__getitem__

    def weighed(self, words: Sequence[str], facts: Iterable[str]) -> dict[str, float]:
        """How much speaks for each answer; above zero more does than against it."""
        return dict(zip(self.answers, self.weights(words, facts), strict=True))

    def weights(self, words: Sequence[str], facts: Iterable[str]) -> list[float]:
        """The same, in the order of the answers."""
        share, each = STEP / sqrt(len(words) or 1), STEP * self.fact
        if len(self.bias) == 1:
            return [self.bias[0] + share * sum(map(self._word, words)) + each * sum(map(self._fact, facts))]
        of_words, of_facts = self._sum(map(self._word, words)), self._sum(map(self._fact, facts))
        return [
            bias + share * word + each * fact
            for bias, word, fact in zip(self.bias, of_words, of_facts, strict=True)
        ]

    def best(self, words: Sequence[str], facts: Iterable[str]) -> str:
        likely = self.weighed(words, facts)
        return max(likely, key=lambda answer: likely[answer])

    def knows(self, word: str) -> bool:
        return self._word(word) != 0

    def _sum(self, rows: Iterable[int]) -> list[int]:
        lanes = sum(filter(None, rows), self._nothing) ^ self._nothing
        return memoryview(lanes.to_bytes(4 * len(self.answers), "little")).cast("i").tolist()

    def _looked_up(self, feature: str) -> int:
        """The weights of all answers in one long number, so that one addition adds them all."""
        key, keys = key_of(feature, self._room), self._keys
        end = self._shelves[(key >> _SHELF) + 1]
        at = bisect_left(keys, key, self._shelves[key >> _SHELF], end)
        if at == end or keys[at] != key:
            return 0
        first, last = self._starts[at], self._starts[at + 1]
        row = 0
        for one in range(first, last):
            row += self._steps[one] << 32 * self._for[one]
        return row


def key_of(feature: str, room: int) -> int:
    """Its checksum, as a number below `room`."""
    return zlib.crc32(feature.encode("utf-8", "replace")) * room >> 32


class _Shipped(dict[str, Table]):
    def __missing__(self, name: str) -> Table:
        table = self[name] = Table((files("bot.language.weights") / f"{name}.bin").read_bytes())
        return table


IN_USE: dict[str, Table] = _Shipped()
"""By name; whoever learns puts his own here."""


def shipped(name: str) -> Table:
    return IN_USE[name]


YES, NO = "yes", "no"


def speaks_for(table: str, noticed: Noticed) -> float:
    """Of a table that tells only whether."""
    whether = shipped(table)
    return whether.weights(*noticed)[whether.answers.index(YES)]


def loadings() -> Iterator[Table]:
    """Each step loads one."""
    for file in files("bot.language.weights").iterdir():
        if file.name.endswith(".bin"):
            yield shipped(file.name.removesuffix(".bin"))


def load_all() -> None:
    """Now, so that no message waits for it."""
    list(loadings())


def shown(said: Said) -> str:
    """The sentence, character for character, with a letter for every mark; O is a meeting that is not the bot's."""
    text = lettered(said.text)
    if "E" not in text:
        return text
    return "".join(
        "O" if letter == "E" and said.marks.value(mark).event is None else letter
        for letter, mark in zip(text, said.text, strict=True)
    )


@lru_cache(64)
def lettered(text: str) -> str:
    """The same of a marked text alone. A new line is a stroke."""
    return text.translate(_LETTERED)


def pieces(text: str, longest: int) -> list[str]:
    """Every few characters that stand side by side, once each."""
    found, last = [*text], [*text]
    for size in range(1, longest):
        last = [*map(add, last, text[size:])]
        found += last
    return list(dict.fromkeys(found))


_CLAUSE = phrase("[^，。；！？~/ ]+")
_DENIED = phrase("[不没别莫甭勿未无冇]([^，。 ]{1,4})")


def bearings(text: str) -> list[str]:
    """What pieces do not show: with what each clause begins and ends, and what stands behind a no."""
    found = [edge for clause in _CLAUSE.findall(text) for edge in (f"|{clause[0]}", f"{clause[-1]}|")]
    found += [f"¬{one}" for one in "".join(_DENIED.findall(text))]
    return list(dict.fromkeys(found))
