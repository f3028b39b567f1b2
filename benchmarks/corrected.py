"""Whether two corrections in one message give the card that they give one after the other, in any order [decision 189].

python -m benchmarks.corrected
"""

import tomllib
from collections.abc import Iterator, Mapping
from itertools import cycle, islice, permutations, product
from pathlib import Path
from typing import Any

from benchmarks.plainly import Court, in_a_court
from bot.store import Work

CARDS = tomllib.loads(Path(__file__).with_suffix(".toml").read_text(encoding="utf-8"))["cards"]
FRAMES = ("{}，{}", "不对，{}，{}", "{} {}", "{}，另外{}", "{}{}")


def pairs(card: Mapping[str, Any]) -> Iterator[tuple[str, str, str]]:
    """One correction, another, and both in one message."""
    frames = cycle(FRAMES)
    for one, other in permutations(card["changes"], 2):
        for first, second in product(one[1:], other[1:]):
            yield first, second, next(frames).format(first, second)


def missed(court: Court, card: Mapping[str, Any], one_of: int = 1) -> Iterator[str]:
    """Every correction that fails alone, and of `one_of` so many pairs those that end otherwise."""

    def after(*messages: str) -> str:
        answer = court.answers(card["who"], [card["said"], *messages])[-1]
        return answer.partition("【请确认】")[2] or f"no card: {answer}"

    for shown, *ways in card["changes"]:
        for one in ways:
            if shown not in (found := after(one)) or found == after() or found.startswith("no card"):
                yield f"alone: {one}\t{found[:130]!r}"
    for first, second, both in islice(pairs(card), 0, None, one_of):
        if not (found := after(both)) == after(first, second) == after(second, first):
            yield f"{both}\t{found[:130]!r}"


def _measure(work: Work) -> None:
    court = Court(work)
    for card in CARDS:
        found = list(missed(court, card))
        print(*found, f"# {card['said']}: {len(found)} of {len(list(pairs(card)))}", sep="\n", flush=True)


if __name__ == "__main__":
    in_a_court(_measure)
