"""What a change has done to the reading of all labelled messages: the working copy beside an earlier revision.

python -m benchmarks.since [REVISION [collection …]]      HEAD and all of them unless told: some minutes

Every message of the corpora that is now read worse is printed. Of those that are never learnt from only the numbers are,
so that they stay unseen. It ends with 1 if any is read worse.
"""

import argparse
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

from benchmarks import grammar
from benchmarks.reading import collections, is_exact, never_learnt, written_wrongly
from bot.language.intents import Reading, Understanding
from learning.examples import CORPORA, ROSTER, Line, lines

HEAD = f"{'':8}{'messages':>9}{'exact':>17}{'written wrongly':>17}{'better':>8}{'worse':>7}"


@dataclass(frozen=True, slots=True)
class Compared:
    """One message, as it was read then and is now."""

    line: Line
    then: Understanding
    now: Understanding

    @property
    def exact(self) -> tuple[bool, bool]:
        return is_exact(self.line, self.then.readings), is_exact(self.line, self.now.readings)

    @property
    def wrong(self) -> tuple[bool, bool]:
        return any(written_wrongly(self.line, self.then)), any(written_wrongly(self.line, self.now))

    @property
    def is_worse(self) -> bool:
        return self.exact == (True, False) or self.wrong == (False, True)

    @property
    def is_better(self) -> bool:
        return not self.is_worse and (self.exact == (False, True) or self.wrong == (True, False))


def compared(program: Path, said: Sequence[Line]) -> list[Compared]:
    """Both read at the same time, each in its process."""
    spoken = [(line.text, line.speaker.account, line.at) for line in said]
    with ThreadPoolExecutor(1) as beside:
        then = beside.submit(grammar.by_the_program, program, ROSTER, spoken)
        now, _ = grammar.timed(ROSTER, spoken)
    return [Compared(*one) for one in zip(said, then.result()[0], now, strict=True)]


def report(corpora: Sequence[Compared], unseen: Sequence[Compared]) -> Iterator[str]:
    for one in corpora:
        if one.is_worse:
            yield f"{one.line.id} {one.line.text}"
            yield f"    then {_told(one.then.readings)}\n    now  {_told(one.now.readings)}"
    yield HEAD
    for name, each in (("corpora", corpora), ("unseen", unseen)):
        exact, wrong = _sums([one.exact for one in each]), _sums([one.wrong for one in each])
        better, worse = sum(one.is_better for one in each), sum(one.is_worse for one in each)
        yield f"{name:8}{len(each):9}{exact:>17}{wrong:>17}{better:8}{worse:7}"


def _sums(pairs: Sequence[tuple[bool, bool]]) -> str:
    return f"{sum(then for then, _ in pairs)} → {sum(now for _, now in pairs)}"


def _told(readings: Sequence[Reading]) -> str:
    return " + ".join(f"{one.intent} {dict(one.slots)}" for one in readings)


def main() -> int:
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("revision", nargs="?", default="HEAD")
    parser.add_argument("names", nargs="*")
    arguments = parser.parse_args()
    unseen, corpora = collections()
    wanted = arguments.names or [*unseen, *corpora]
    if unknown := set(wanted) - {*unseen, *corpora}:
        parser.error(f"no such collection: {', '.join(sorted(unknown))}")
    learnt = [line for name in corpora if name in wanted for line in lines(name, CORPORA)]
    never = [line for name in unseen if name in wanted for line in never_learnt(name)]
    with grammar.unpacked(arguments.revision) as program:
        if program is None:
            parser.error(f"no such revision: {arguments.revision}")
        found = compared(program, [*learnt, *never])
    print(*report(found[: len(learnt)], found[len(learnt) :]), sep="\n")
    return int(any(one.is_worse for one in found))


if __name__ == "__main__":
    raise SystemExit(main())
