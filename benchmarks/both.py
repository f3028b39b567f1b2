"""Whether a message that does one thing and has one person told something does both, and keeps them apart.

python -m benchmarks.both [--misses] [collection.tsv …]

A line is the speaker, his message, words of it that must go out and that must not (as in `benchmarks.notices`),
and its two plain sentences: the one thing, and the word. Its card gets a yes.
"""

import sys
from collections import Counter
from collections.abc import Iterator, Sequence
from enum import StrEnum

from benchmarks import notices, plainly
from benchmarks.plainly import Court, report
from benchmarks.reading import UNSEEN


class Mark(StrEnum):
    BOTH = "both"
    MIXED = "and an aside"
    NO_WORD = "the word is lost"
    OTHER = "other, or less"


def measured(court: Court, title: str, lines: Sequence[str], *, misses: bool) -> Iterator[str]:
    counted: Counter[Mark] = Counter()
    for line in lines:
        name, message, wanted, unwanted, *plain = line.split("\t")
        meant = court.outcome(name, plain)
        if meant.is_open:
            continue
        answer, sent = court.sent(name, message)
        words = notices.mark_of(sent, wanted, unwanted)
        if words not in (notices.Mark.WHOLE, notices.Mark.MORE):
            mark = Mark.NO_WORD
        elif court.outcome(name, [message]).against(meant) is not plainly.Mark.SAME:
            mark = Mark.OTHER
        else:
            mark = Mark.BOTH if words is notices.Mark.WHOLE else Mark.MIXED
        counted[mark] += 1
        if misses and mark is not Mark.BOTH:
            yield f"{mark.name} {name}：{message}\n    → {answer.partition('确认请回复')[0]!r}"
    yield f"{title:16}{counted.total():6}" + "".join(f"{counted[one]:19}" for one in Mark)


if __name__ == "__main__":
    report(sys.argv[1:], UNSEEN / "both", Mark, measured)
