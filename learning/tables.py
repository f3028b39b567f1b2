"""A table of weights from lessons: what was noticed, and the right answer."""

import json
import zlib
from array import array
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from itertools import pairwise, product

import numpy as np

from bot.language.weighed.weighing import NO, STEP, YES, Noticed, key_of
from learning.separating import Example, Examples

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


Made = Iterator[tuple[str, bytes]]
"""Tables by their names. Whoever takes one reads by it from then on."""


def yes_or_no(noticed: Noticed, is_so: bool, counts: float = 1) -> Lesson:
    return Lesson("", tuple(noticed[0]), tuple(noticed[1]), YES if is_so else NO, counts)


def learnt(
    lessons: Sequence[Lesson],
    fact: float,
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
    examples = Examples([_numbered(one, features) for one in lessons], len(features), fact)
    answers = [only] if only else sorted({one.answer for one in lessons})
    each = [examples.separated([one.answer == ours for one in lessons], telling=telling) for ours in answers]
    weights = np.column_stack([column for column, _ in each])
    strong = np.sort(np.abs(weights), axis=None)[::-1]
    faint = max(faint, strong[most]) if 0 < most < len(strong) else faint
    kept = {
        feature: weights[at].tolist() for feature, at in features.items() if np.abs(weights[at]).max() > faint
    }
    return packed_weights(kept, answers, [round(bias, 2) for _, bias in each], fact=fact, faint=faint)


def packed_weights(
    weights: Mapping[str, Sequence[float]],
    answers: Sequence[str],
    bias: Sequence[float],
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
    head = {"fact": fact, "answers": answers, "bias": bias, "room": room}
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


def _features(one: Lesson) -> list[str]:
    return [*one.words, *(f" {fact}" for fact in one.facts)]


def _numbered(one: Lesson, features: dict[str, int]) -> Example:
    words = tuple(features[word] for word in one.words if word in features)
    facts = tuple(features[f" {fact}"] for fact in one.facts if f" {fact}" in features)
    return Example(words, len(one.words), facts, one.counts)


def _steps(weight: float) -> int:
    return max(-HIGHEST, min(HIGHEST, round(weight / STEP)))
