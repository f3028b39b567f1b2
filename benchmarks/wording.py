"""Whether the free words on a card are changed as their author asks.

python -m benchmarks.wording [--misses] [collection.tsv …]

A line is the speaker, what gives the card, his next message, and what the card must then have and not have, parted by |.
Where it must have =, the message is of something else and the words are to stay.
"""

import re
import sys
from collections import Counter
from collections.abc import Iterator, Sequence
from enum import StrEnum

from benchmarks.plainly import Court, report
from benchmarks.reading import UNSEEN

STAYS = "="
_WORDS = re.compile("【请确认】.*?[，：\n](?:内容|附言|主题|问题)：([^\n]*)", re.DOTALL)


class Mark(StrEnum):
    RIGHT = "right"
    UNCHANGED = "not changed"
    OTHERWISE = "changed otherwise"


def _words_on(card: str) -> str:
    found = _WORDS.search(card)
    return found[1] if found else ""


def _mark(before: str, after: str, wanted: str, unwanted: str) -> Mark:
    if after in ("", before):
        return Mark.RIGHT if wanted == STAYS else Mark.UNCHANGED
    is_right = all(one in after for one in wanted.split("|")) and not any(
        one in after for one in unwanted.split("|")
    )
    return Mark.RIGHT if is_right else Mark.OTHERWISE


def measured(court: Court, title: str, lines: Sequence[str], *, misses: bool) -> Iterator[str]:
    """Lines whose first message gives no card with words tell nothing, and are left out."""
    counted: Counter[Mark] = Counter()
    for line in lines:
        name, notice, change, wanted, unwanted = line.split("\t")
        card, answer = court.answers(name, [notice, change])
        if before := _words_on(card):
            counted[mark := _mark(before, _words_on(answer), wanted, unwanted)] += 1
            if misses and mark is not Mark.RIGHT:
                yield f"{mark.name} {before} ‖ {change} → {_words_on(answer) or answer[:30]!r}"
    yield f"{title:16}{counted.total():6}" + "".join(f"{counted[one]:19}" for one in Mark)


if __name__ == "__main__":
    report(sys.argv[1:], UNSEEN / "wording", Mark, measured)
