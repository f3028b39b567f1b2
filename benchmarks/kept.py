"""Whether the words that go on record are those that were meant for it: a reminder, measures, what was done or studied.

python -m benchmarks.kept [--misses] [collection.tsv …]

Lines and marks are those of `benchmarks.notices`.
"""

import sys
from functools import partial

from benchmarks.notices import Mark, measured
from benchmarks.plainly import Court, report
from benchmarks.reading import UNSEEN

if __name__ == "__main__":
    report(sys.argv[1:], UNSEEN / "kept", Mark, partial(measured, words=Court.kept))
