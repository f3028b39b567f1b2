"""One kind of example told from all others: a linear support vector machine, by steps along one example at a time.

In plain Python, because a court's own machine learns, too, and has nothing else installed.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from zlib import crc32

COST = 1.5
ROUNDS = 15
ENOUGH = 0.1
"""The largest error of a round at which it is over."""
FAR = 0.4
"""An example so far on its own side is not looked at again."""


@dataclass(frozen=True, slots=True)
class Example:
    """Features by number: the words, which count `share` each, and the facts."""

    words: tuple[int, ...]
    share: float
    facts: tuple[int, ...]
    counts: float


def separated(examples: Sequence[Example], ours: Sequence[bool], size: int, fact: float) -> list[float]:
    """The weight of each feature, and last the bias: above zero for `ours`, below for the others."""
    weights = [0.0] * (size + 1)
    weight_of = weights.__getitem__
    pull = [0.0] * len(examples)
    slack = [1 / (2 * COST * one.counts) for one in examples]
    lengths = [1 + len(one.words) * one.share**2 + len(one.facts) * fact**2 for one in examples]
    order = list(range(len(examples)))
    for number in range(ROUNDS):
        order.sort(key=lambda at: crc32(b"%d %d" % (number, at)))
        worst, far = 0.0, set()
        for at in order:
            one, side = examples[at], 1 if ours[at] else -1
            says = one.share * sum(map(weight_of, one.words)) + fact * sum(map(weight_of, one.facts))
            error = side * (weights[size] + says) - 1 + slack[at] * pull[at]
            if error >= 0 and pull[at] == 0:
                if error > FAR and number > 1:
                    far.add(at)
                continue
            worst = max(worst, abs(error))
            before, pull[at] = pull[at], max(pull[at] - error / (lengths[at] + slack[at]), 0.0)
            step = (pull[at] - before) * side
            for feature in one.words:
                weights[feature] += step * one.share
            for feature in one.facts:
                weights[feature] += step * fact
            weights[size] += step
        if worst < ENOUGH:
            break
        order = [at for at in order if at not in far]
    return weights
