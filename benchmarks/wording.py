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
from pathlib import Path

from benchmarks.plainly import Court, in_a_court
from benchmarks.reading import UNSEEN
from bot.store import Work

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


def measured(court: Court, collection: Path, *, misses: bool) -> Iterator[str]:
    """Lines whose first message gives no card with words tell nothing, and are left out."""
    counted: Counter[Mark] = Counter()
    for line in collection.read_text(encoding="utf-8").splitlines():
        name, notice, change, wanted, unwanted = line.split("\t")
        card, answer = court.answers(name, [notice, change])
        if before := _words_on(card):
            counted[mark := _mark(before, _words_on(answer), wanted, unwanted)] += 1
            if misses and mark is not Mark.RIGHT:
                yield f"{mark.name} {before} ‖ {change} → {_words_on(answer) or answer[:30]!r}"
    yield f"{collection.stem:16}{counted.total():6}" + "".join(f"{counted[one]:19}" for one in Mark)


def main(arguments: Sequence[str]) -> None:
    named = [Path(one) for one in arguments if one != "--misses"]

    def run(work: Work) -> None:
        court = Court(work)
        print(f"{'lines':>22}" + "".join(f"{one:>19}" for one in Mark))
        for one in named or sorted((UNSEEN / "wording").glob("*.tsv")):
            print("\n".join(measured(court, one, misses="--misses" in arguments)), flush=True)

    in_a_court(run)


if __name__ == "__main__":
    main(sys.argv[1:])
