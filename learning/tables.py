"""A table of weights from lessons: what was noticed, and the right answer."""

from collections import Counter
from collections.abc import Sequence
from concurrent.futures import ProcessPoolExecutor
from dataclasses import dataclass
from functools import partial
from math import sqrt

from bot.language.weighing import STEP, ZERO
from learning.separating import Example, separated

SELDOM = 1
"""A feature seen no more often than this teaches nothing."""
HIGHEST = 126 - ZERO


@dataclass(frozen=True)
class Lesson:
    corpus: str
    words: tuple[str, ...]
    facts: tuple[str, ...]
    answer: str


def learnt(lessons: Sequence[Lesson], fact: float, made_from: str, most: int | None = None) -> str:
    """The text of the table, as bot/language/weighing.py reads it; of `most` features where that is said."""
    seen = Counter(feature for one in lessons for feature in _features(one))
    features = {feature: at for at, feature in enumerate(sorted(f for f, n in seen.items() if n > SELDOM))}
    examples = [_numbered(one, features) for one in lessons]
    answers = sorted({one.answer for one in lessons})
    right = [one.answer for one in lessons]
    with ProcessPoolExecutor() as both:
        columns = list(both.map(partial(_column, examples, right, len(features), fact), answers))
    loudest = sorted(features.values(), key=lambda at: -max(abs(column[at]) for column in columns))
    kept = set(loudest[:most])
    rows = [
        "".join(_written(column[at]) for column in columns) + feature
        for feature, at in features.items()
        if at in kept
    ]
    bias = " ".join(f"{column[-1]:.3f}" for column in columns)
    return "\n".join([made_from, str(fact), " ".join(answers), bias, *rows])


def _column(
    examples: Sequence[Example], right: Sequence[str], size: int, fact: float, answer: str
) -> list[float]:
    return separated(examples, [one == answer for one in right], size, fact)


def _features(one: Lesson) -> list[str]:
    return [*one.words, *(f" {fact}" for fact in one.facts)]


def _numbered(one: Lesson, features: dict[str, int]) -> Example:
    words = tuple(features[word] for word in one.words if word in features)
    facts = tuple(features[f" {fact}"] for fact in one.facts if f" {fact}" in features)
    return Example(words, 1 / sqrt(len(one.words) or 1), facts)


def _written(weight: float) -> str:
    return chr(ZERO + max(-HIGHEST, min(HIGHEST, round(weight / STEP))))
