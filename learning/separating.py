"""One kind of example told from all others: a linear support vector machine, by steps along one example at a time.

In plain Python, because a court's own machine learns, too, and has nothing else installed.
"""

from collections import Counter
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from functools import cache, cached_property
from math import log
from operator import itemgetter
from zlib import crc32

COST = 1.5
ROUNDS, SETTLED = 20, 8
"""From that round on the weights only sway; their mean is what is learnt, so that one more example changes little."""
ENOUGH = 0.1
"""The largest error of a round at which it is over."""
FAR = 0.4
"""An example so far on its own side is not looked at again."""


Picking = Callable[[list[float]], Sequence[float]]


@dataclass(frozen=True)
class Example:
    """Features by number: the words, which count `share` each, and the facts."""

    words: tuple[int, ...]
    share: float
    facts: tuple[int, ...]
    counts: float

    @cached_property
    def of_words(self) -> Picking:
        return _picking(self.words)

    @cached_property
    def of_facts(self) -> Picking:
        return _picking(self.facts)


def _picking(places: tuple[int, ...]) -> Picking:
    """All weights at these places in one call: most of the time of learning is spent here."""
    return itemgetter(*places) if len(places) > 1 else lambda weights: [weights[at] for at in places]


@cache
def _shuffled(number: int, many: int) -> list[int]:
    return [crc32(b"%d %d" % (number, at)) for at in range(many)]


def separated(
    examples: Sequence[Example], ours: Sequence[bool], ease: list[float], fact: float
) -> list[float]:
    """The weight of each feature, and last the bias: above zero for `ours`, below for the others.

    Args:
        ease: for each feature, how readily it is given weight as a word; 1 is as any other.
    """
    size = len(ease)
    weights, late = [0.0] * (size + 1), list[list[float]]()
    pull = [0.0] * len(examples)
    order = list(range(len(examples)))
    for number in range(ROUNDS):
        order.sort(key=_shuffled(number, len(examples)).__getitem__)
        worst, far = 0.0, set()
        for at in order:
            one, side = examples[at], 1 if ours[at] else -1
            says = one.share * sum(one.of_words(weights)) + fact * sum(one.of_facts(weights))
            slack = 1 / (2 * COST * one.counts)
            error = side * (weights[size] + says) - 1 + slack * pull[at]
            if error >= 0 and pull[at] == 0:
                if error > FAR and number > 1:
                    far.add(at)
                continue
            worst = max(worst, abs(error))
            length = 1 + sum(one.of_words(ease)) * one.share**2 + len(one.facts) * fact**2 + slack
            before, pull[at] = pull[at], max(pull[at] - error / length, 0.0)
            step = (pull[at] - before) * side
            by = step * one.share
            for word in one.words:
                weights[word] += by * ease[word]
            for one_fact in one.facts:
                weights[one_fact] += step * fact
            weights[size] += step
        if worst < ENOUGH:
            return weights
        late += [weights.copy()] if number >= SETTLED else []
        order = [at for at in order if at not in far]
    return [sum(each) / len(late) for each in zip(*late, strict=True)]


PLAIN, TELLING = 0.55, 0.4
FEW_OURS, OURS, FEW_OTHERS, OTHERS = 1, 200, 20, 4000
"""A word is taken to have been seen so often beforehand, in so many examples: one that is rare tells little."""


def by_how_they_tell(examples: Sequence[Example], ours: Sequence[bool], seen: Sequence[int]) -> list[float]:
    """The ease of each word: greater for one that is much more frequent on one side, as naive Bayes would have it."""
    among = Counter(
        word for one, is_ours in zip(examples, ours, strict=True) if is_ours for word in one.words
    )
    many = sum(ours)
    odds = (len(examples) - many + OTHERS) / (many + OURS)
    return [
        (PLAIN + TELLING * abs(log(odds * (among[word] + FEW_OURS) / (often - among[word] + FEW_OTHERS))))
        ** 2
        for word, often in enumerate(seen)
    ]
