"""Whether sentences that are put together of plain parts do what their parts say, however they are combined.

python -m benchmarks.composed [--each 20] [--seed 1] [--misses] [kind …]

People who write test messages go for what is rare; this goes through what is common. `composed.toml` has the values and
the kinds of sentence; they are judged as in `benchmarks.plainly`. Another seed draws other sentences of the same kinds.
"""

import argparse
import re
import tomllib
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from random import Random
from typing import Any

from benchmarks.plainly import HEADING, Court, in_a_court, measured
from bot.store import Work

PARTS = tomllib.loads(Path(__file__).with_suffix(".toml").read_text(encoding="utf-8"))
_ONE_OF = re.compile(r"\(([^()]*)\)")


def drawn(kind: Mapping[str, Any], chance: Random) -> str:
    """A line as `benchmarks.plainly` reads it."""
    ways = dict(_values(chance))
    said = chance.choice(kind["said"]).format_map({name: chance.choice(one) for name, one in ways.items()})
    while "(" in said:
        said = _ONE_OF.sub(lambda found: chance.choice(found[1].split("|")), said)
    plain = (one.format_map({name: each[0] for name, each in ways.items()}) for one in kind["plain"])
    return "\t".join([kind["by"], said, *plain])


def _values(chance: Random) -> Iterator[tuple[str, Sequence[str]]]:
    """`{day2}` is another one than `{day}`, and stands behind it in the list."""
    for name, values in PARTS["values"].items():
        places = sorted(chance.sample(range(len(values)), 2))
        yield from zip((name, f"{name}2"), (values[at].split("|") for at in places), strict=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--each", type=int, default=20)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--misses", action="store_true")
    parser.add_argument("kinds", nargs="*", default=list(PARTS["kinds"]))
    wanted = parser.parse_args()

    def run(work: Work) -> None:
        court = Court(work)
        print(HEADING)
        for name in wanted.kinds:
            chance = Random(f"{name} {wanted.seed}")
            lines = [drawn(PARTS["kinds"][name], chance) for _ in range(wanted.each)]
            print("\n".join(measured(court, name, lines, misses=wanted.misses)), flush=True)

    in_a_court(run)


if __name__ == "__main__":
    main()
