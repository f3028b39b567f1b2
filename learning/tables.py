"""A table of weights from lessons: what was noticed, and the right answer."""

import json
import zlib
from array import array
from collections import Counter
from collections.abc import Mapping, Sequence
from concurrent.futures import ProcessPoolExecutor
from dataclasses import dataclass
from functools import partial
from itertools import pairwise, product
from math import sqrt

from bot.language.weighed.weighing import STEP, key_of
from learning.separating import Example, by_how_they_tell, separated

SELDOM = 1
"""A feature seen no more often than this teaches nothing."""
HIGHEST = 127
SPARSE = 1000
"""One unknown feature in so many is taken for a known one, and counts as little as any one does: small tables need shorter keys."""


@dataclass(frozen=True)
class Lesson:
    corpus: str
    words: tuple[str, ...]
    facts: tuple[str, ...]
    answer: str
    counts: float = 1.0
    """How much it matters that this one comes out right."""


def learnt(
    lessons: Sequence[Lesson],
    fact: float,
    made_from: str,
    faint: float = STEP / 2,
    *,
    telling: bool = False,
    only: str = "",
    most: int = 0,
) -> bytes:
    """The table, as bot/language/weighed/weighing.py reads it, without the weights that are no more than `faint`.

    Args:
        telling: words that tell one answer from the others get weight more readily [decision 35].
        only: of two answers the one that gets weights; the other is its opposite.
        most: so many weights at most, the strongest: a table need not grow with the corpora.
    """
    seen = Counter(feature for one in lessons for feature in _features(one))
    features = {feature: at for at, feature in enumerate(sorted(f for f, n in seen.items() if n > SELDOM))}
    examples = [_numbered(one, features) for one in lessons]
    answers = [only] if only else sorted({one.answer for one in lessons})
    right = [one.answer for one in lessons]
    with ProcessPoolExecutor(initializer=_hand_over, initargs=(examples,)) as both:
        columns = list(
            both.map(partial(_column, right, [seen[one] for one in features], fact, telling), answers)
        )
    weights = {feature: [one[at] for one in columns] for feature, at in features.items()}
    bias = [round(column[-1], 3) for column in columns]
    strong = sorted((abs(one) for each in weights.values() for one in each if abs(one) > faint), reverse=True)
    faint = strong[most] if 0 < most < len(strong) else faint
    return packed_weights(weights, answers, bias, made_from, fact=fact, faint=faint)


def packed_weights(
    weights: Mapping[str, Sequence[float]],
    answers: Sequence[str],
    bias: Sequence[float],
    made_from: str,
    *,
    fact: float,
    faint: float,
) -> bytes:
    """Of each feature, one weight for each answer. Of two with the same key the stronger stays."""
    rows = {
        feature: row
        for feature, each in weights.items()
        if (row := {answer: _steps(one) for answer, one in enumerate(each) if abs(one) > faint})
    }
    room = SPARSE * max(len(rows), SPARSE)
    strongest_last = sorted(rows, key=lambda feature: sum(map(abs, rows[feature].values())))
    head = {"made_from": made_from, "fact": fact, "answers": answers, "bias": bias, "room": room}
    return _packed(head, {key_of(feature, room): rows[feature] for feature in strongest_last})


def _packed(head: dict[str, object], rows: dict[int, dict[int, int]]) -> bytes:
    """A line of JSON; the features in order; how many weights each has; for which answers; the weights.

    Of each feature only the gap to the one before is told, and of all gaps byte by byte: so they pack well,
    each part by a code of its own.
    """
    keys = sorted(rows)
    gaps = array("I", (key - before for before, key in pairwise([0, *keys]))).tobytes()
    parts = (
        json.dumps({**head, "features": len(keys)}).encode() + b"\n",
        *(gaps[place::4] for place in range(4)),
        bytes(len(rows[key]) for key in keys),
        bytes(answer for key in keys for answer in rows[key]),
        array("b", (steps for key in keys for steps in rows[key].values())).tobytes(),
    )
    return deflated(parts)


_HEAD, _LAST_BLOCK = b"\x78\xda", b"\x03\x00"
_WAYS = tuple(
    product(range(6, 10), (zlib.Z_DEFAULT_STRATEGY, zlib.Z_FILTERED, zlib.Z_HUFFMAN_ONLY, zlib.Z_RLE))
)


def deflated(parts: Sequence[bytes]) -> bytes:
    """One zlib stream, in which each part is packed in the way that suits it best."""

    def packed(part: bytes, memory: int, strategy: int) -> bytes:
        packer = zlib.compressobj(9, wbits=-zlib.MAX_WBITS, memLevel=memory, strategy=strategy)
        return packer.compress(part) + packer.flush(zlib.Z_FULL_FLUSH)

    blocks = (min((packed(part, *way) for way in _WAYS), key=len) for part in parts)
    return b"".join([_HEAD, *blocks, _LAST_BLOCK, zlib.adler32(b"".join(parts)).to_bytes(4, "big")])


_examples: list[Example] = []
"""In each process that helps: handed over once, not for every answer."""


def _hand_over(examples: Sequence[Example]) -> None:
    _examples[:] = examples


def _column(
    right: Sequence[str], seen: Sequence[int], fact: float, telling: bool, answer: str
) -> Sequence[float]:
    ours = [one == answer for one in right]
    ease = by_how_they_tell(_examples, ours, seen) if telling else [1.0] * len(seen)
    return array("d", separated(_examples, ours, ease, fact))


def _features(one: Lesson) -> list[str]:
    return [*one.words, *(f" {fact}" for fact in one.facts)]


def _numbered(one: Lesson, features: dict[str, int]) -> Example:
    words = tuple(features[word] for word in one.words if word in features)
    facts = tuple(features[f" {fact}"] for fact in one.facts if f" {fact}" in features)
    return Example(words, 1 / sqrt(len(one.words) or 1), facts, one.counts)


def _steps(weight: float) -> int:
    return max(-HIGHEST, min(HIGHEST, round(weight / STEP)))
