"""Whether somebody who has overlooked a card learns of it when he comes back to its matter the next morning [decision 251].

python -m benchmarks.unconfirmed [--misses] [collection.tsv …]

A line is the speaker, what gives the card, a message about something else, his message of the next morning, and its kind:
he `asks` after the matter, `wants` it done, or means some `other` thing.
"""

import sys
from collections import Counter
from collections.abc import Iterator, Sequence
from datetime import timedelta
from enum import StrEnum

from benchmarks.plainly import THEN, Court, report
from benchmarks.reading import UNSEEN

OVERNIGHT = timedelta(hours=21)
_A_CARD, _STILL_WAITS = "【请确认】", "等您确认"


class Mark(StrEnum):
    RIGHT = "right"
    LOST = "does not learn"
    NEEDLESS = "shown needlessly"


def _mark(kind: str, card: str, answer: str, *, is_done: bool) -> Mark:
    is_shown = card.partition("\n")[0] in answer
    if kind == "other":
        return Mark.NEEDLESS if is_shown or is_done else Mark.RIGHT
    is_told = _STILL_WAITS in answer.partition("\n")[0]
    return Mark.RIGHT if is_shown or is_told or (kind == "wants" and is_done) else Mark.LOST


def measured(court: Court, title: str, lines: Sequence[str], *, misses: bool) -> Iterator[str]:
    """Lines whose first message gives no card tell nothing, and are left out."""
    counted: Counter[Mark] = Counter()
    for line in lines:
        name, first, between, later, kind = line.split("\t")
        card, _, answer = court.answers(name, [first, between, later], before_the_last=OVERNIGHT)
        if not card.startswith(_A_CARD):
            continue
        *_, receipt = court.answers(name, [first, "确认"])
        counted[mark := _mark(kind, card, answer, is_done=receipt.partition("\n")[0] in answer)] += 1
        if misses and mark is not Mark.RIGHT:
            yield f"{mark.name} {first}{THEN}{later} → {answer[:60]!r}"
    yield f"{title:18}{counted.total():4}" + "".join(f"{counted[one]:19}" for one in Mark)


if __name__ == "__main__":
    report(sys.argv[1:], UNSEEN / "unconfirmed", Mark, measured)
