"""Whether all that an officer wants told reaches somebody, and nothing that he says only to the bot.

python -m benchmarks.notices [--misses] [collection.tsv …]

A line is the speaker, his message, and some of its words that must go out and that must not, parted by |.
Its card gets a yes. Who is told is not judged, and a point that goes out in other words counts as lost.
"""

import sys
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from enum import StrEnum

from benchmarks.plainly import Court, report
from benchmarks.reading import UNSEEN
from bot.language.text.normalise import clean

Words = Callable[[Court, str, str], tuple[str, list[str]]]


class Mark(StrEnum):
    WHOLE = "all of it"
    MORE = "and an aside"
    PART = "a point is lost"
    NOTHING = "nothing at all"


def mark_of(sent: Sequence[str], wanted: str, unwanted: str) -> Mark:
    told = clean(" ".join(sent))
    if not sent:
        return Mark.NOTHING
    if not all(clean(one) in told for one in wanted.split("|")):
        return Mark.PART
    return Mark.MORE if any(one and clean(one) in told for one in unwanted.split("|")) else Mark.WHOLE


def measured(
    court: Court, title: str, lines: Sequence[str], *, misses: bool, words: Words = Court.sent
) -> Iterator[str]:
    counted: Counter[Mark] = Counter()
    for line in lines:
        name, message, wanted, unwanted = f"{line}\t".split("\t")[:4]
        answer, sent = words(court, name, message)
        counted[mark := mark_of(sent, wanted, unwanted)] += 1
        if misses and mark is not Mark.WHOLE:
            yield f"{mark.name} {name}：{message}\n    → {answer.partition('确认请回复')[0]!r} {sent[:1]}"
    yield f"{title:16}{counted.total():6}" + "".join(f"{counted[one]:19}" for one in Mark)


if __name__ == "__main__":
    report(sys.argv[1:], UNSEEN / "notices", Mark, measured)
