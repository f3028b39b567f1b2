"""One kind of example told from all others: a linear support vector machine, learnt to its end [decision 191].

There is only one best set of weights, so the order of the examples does not matter, and one more changes little.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from itertools import accumulate, chain
from math import sqrt

import numpy as np
from numpy.typing import NDArray
from scipy.sparse import csr_matrix
from sklearn.svm import LinearSVC

COST = 1.5
ENOUGH, MOST_ROUNDS = 1e-3, 5_000
"""The largest error of a round at which it is over."""
PLAIN, TELLING = 0.55, 0.4
FEW_OURS, OURS, FEW_OTHERS, OTHERS = 1, 200, 20, 4000
"""A word is taken to have been seen so often beforehand, in so many examples: one that is rare tells little."""

Numbers = NDArray[np.float64]


@dataclass(frozen=True)
class Example:
    """Features by number. Of its words only some have one, and all together count as much as one fact would."""

    words: Sequence[int]
    all_words: int
    facts: Sequence[int]
    counts: float


class Examples:
    def __init__(self, each: Sequence[Example], features: int, fact: float) -> None:
        """`fact`: what one counts."""
        ends = np.array([0, *accumulate(len(one.words) + len(one.facts) for one in each)], np.int32)
        places = np.fromiter(chain.from_iterable((*one.words, *one.facts) for one in each), np.int32)
        shares = [share for one in each for share in (1 / sqrt(one.all_words or 1), fact)]
        lengths = [length for one in each for length in (len(one.words), len(one.facts))]
        self._rows = csr_matrix((np.repeat(shares, lengths), places, ends), (len(each), features))
        self._rows.sum_duplicates()
        self._are_words = np.zeros(features, bool)
        self._are_words[list({word for one in each for word in one.words})] = True
        self._counts = np.array([one.counts for one in each], float)

    def separated(self, ours: Sequence[bool], *, telling: bool) -> tuple[Numbers, float]:
        """The weight of each feature, and the bias: above zero for `ours`, below for the others."""
        rows = self._rows.copy()
        scale = self._by_how_they_tell(np.array(ours)) if telling else np.ones(rows.shape[1])
        rows.data *= scale[rows.indices]
        machine = LinearSVC(C=COST, dual=True, tol=ENOUGH, max_iter=MOST_ROUNDS, random_state=0)
        machine.fit(rows, ours, sample_weight=self._counts)
        return machine.coef_[0] * scale, float(machine.intercept_[0])

    def _by_how_they_tell(self, ours: NDArray[np.bool_]) -> Numbers:
        """Greater for a word that is much more frequent on one side, as naive Bayes would have it."""
        among, others = (self._rows[side].getnnz(axis=0) for side in (ours, ~ours))
        odds = ((~ours).sum() + OTHERS) / (ours.sum() + OURS)
        tells = PLAIN + TELLING * np.abs(np.log(odds * (among + FEW_OURS) / (others + FEW_OTHERS)))
        return np.where(self._are_words, tells, 1.0)
