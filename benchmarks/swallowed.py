"""Whether a question that got no answer swallows the next whole sentence [decision 187].

python -m benchmarks.swallowed

In `swallowed.toml` nothing that is told answers any of the questions: each has to do what it does where nothing waits.
"""

import tomllib
from collections.abc import Iterator
from pathlib import Path

from benchmarks.plainly import Court, in_a_court
from bot.store import Work

SPEAKERS = tomllib.loads(Path(__file__).with_suffix(".toml").read_text(encoding="utf-8"))


def swallowed(court: Court, name: str, one_of: int = 1) -> Iterator[str]:
    """The pairs after which something else is written, once every card has had its yes; of `one_of` so many."""
    for number, told in enumerate(SPEAKERS[name]["told"]):
        alone = court.outcome(name, [told])
        if not alone.written:
            yield f"{name}：{told} writes nothing\t{alone.text[:90]!r}"
            continue
        for begun in SPEAKERS[name]["begun"][number % one_of :: one_of]:
            after = court.outcome(name, [told], [begun])
            if after.written != alone.written:
                yield f"{name}：{begun} ‖ {told}\t{after.text[:70]!r}"


def _measure(work: Work) -> None:
    court = Court(work)
    found = [one for name in SPEAKERS for one in swallowed(court, name)]
    pairs = sum(len(one["begun"]) * len(one["told"]) for one in SPEAKERS.values())
    print(*found, f"{len(found)} of {pairs}", sep="\n")


if __name__ == "__main__":
    in_a_court(_measure)
