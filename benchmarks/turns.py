"""What a whole turn costs in the sample court alone, and in the same court among the branches of a province.

python -m benchmarks.turns [BRANCHES]      1,000 unless told: some minutes

The messages are those of benchmarks.plainly, each said here and there in turn. Beside the time stand the steps that SQLite
takes, which are the same on every machine. Who looks after the whole organ has more to be told of a larger one.
"""

import gc
import shutil
import sys
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, closing, contextmanager
from dataclasses import dataclass
from datetime import timedelta
from pathlib import Path
from statistics import median, quantiles
from tempfile import TemporaryDirectory
from time import thread_time
from typing import Any

from benchmarks import organ
from benchmarks.plainly import COURT, IN_SCENE, MORNING, THEN, Chat, Court
from bot.affairs import kept
from bot.language.phrase import compile_all
from bot.store import Store, Work
from bot.store.schema import upgrade

NOON = MORNING + timedelta(hours=3, minutes=10)
FIRST = 100
"""The ids of branches that are numbered from here on are none of the court's."""
EVERY = 25
"""Of so many lines one is said."""
STEPS = 100
"""So many are counted at once."""
_JUST_NOW = "2026-12-17 04:05:00.000000"


class BusyBranch(organ.BranchRows):
    """One with names of its own, in which something waits and people have just spoken."""

    def member_name(self, place: int) -> str:
        return f"佚{chr(0x3400 + self.number)}{chr(0x3400 + place)}"

    def rows(self) -> Iterator[tuple[str, organ.Row]]:
        yield from super().rows()
        yield "rectification_items", {
            "branch_id": self.id, "number": f"2026-{self.id}-9", "found_on": "2026-12-14", "severity": "minor",
            "problem": "台账装订不齐", "returns": 0, "due_on": "2026-12-29", "revision": 1, **organ.ORIGIN,
        }  # fmt: skip
        for place in range(10, 20):
            his = {"member_id": self.member_id(place), **organ.ORIGIN}
            state = "approved" if place % 5 else "pending"
            yield "leaves", {**his, "start_on": "2026-12-18", "end_on": "2026-12-18", "state": state}
            yield "study_entries", {**his, "on_day": "2026-12-15", "minutes": 60}
            address = f"{COURT.home}:m{self.number:05}{place}"
            yield "inbox", {"key": address, "address": address, "received_at": _JUST_NOW, "answer": "{}"}
        for place in range(100):
            yield "promises", {
                "key": f"study:{self.id}:{place}", "recipient": "", "reply": "{}", "urgent": False, "in_hours": True,
                "not_before": _JUST_NOW, "state": "sent", "attempts": 1, "promised_at": _JUST_NOW,
            }  # fmt: skip
            yield "audit", {
                "id": 1_000 * self.id + place, "at": _JUST_NOW, "action": "marked", "object": f"attendance:{place}",
                "previous": "", "hash": "",
            }  # fmt: skip


@dataclass(frozen=True, slots=True)
class Cost:
    """Of the messages of one line, for each."""

    seconds: float
    steps: float
    answers: list[str]


class Place:
    """Whatever is said here is unsaid again. Standings are kept, as a running program has them."""

    def __init__(self, store: Store) -> None:
        self.roster = store.read_now(lambda work: work.people.roster())
        self._store, self._chat = store, store.read_now(Chat)
        house, every_one = self._chat.house, len(self.roster.branches)
        store.run_now(lambda work: kept.keep(work, kept.renewed(work, house, work.today, every_one)))

    def cost(self, name: str, messages: Sequence[str]) -> Cost:
        who, counted = self.roster.named(name)[0], list[None]()

        def say(work: Work) -> Cost:
            driver: Any = work.connection.connection.dbapi_connection
            self._chat.work, work.transaction.apart = work, True
            with work.savepoint(keep=False):
                driver.set_progress_handler(lambda: counted.append(None), STEPS)
                began = thread_time()
                answers = [self._chat.says(who, one).text for one in messages]
                seconds = thread_time() - began
                driver.set_progress_handler(None, 0)
            return Cost(seconds / len(messages), STEPS * len(counted) / len(messages), answers)

        return self._store.run_now(say)


@contextmanager
def court_and_province(branches: int) -> Iterator[tuple[Place, Place]]:
    with TemporaryDirectory() as folder, ExitStack() as stores:
        files = Path(folder, "court.db"), Path(folder, "province.db")
        small, large = (f"sqlite:///{one}" for one in files)
        upgrade(small)
        with closing(Store.open(small, lambda: MORNING, COURT.home)) as store:
            store.run_now(Court)
        shutil.copy(*files)
        organ.add(large, [BusyBranch(FIRST + one, branches, FIRST) for one in range(branches)])
        court, province = (
            Place(stores.enter_context(closing(Store.open(url, lambda: NOON, COURT.home))))
            for url in (small, large)
        )
        yield court, province


def said(every: int) -> list[tuple[str, list[str]]]:
    """Who speaks, and his messages."""
    files = sorted(IN_SCENE.glob("*.tsv"))
    lines = [line.split("\t") for file in files for line in file.read_text(encoding="utf-8").splitlines()]
    return [(name, messages.split(THEN)) for name, messages, *_ in lines[::every]]


def _row(who: str, pairs: Sequence[tuple[Cost, Cost]]) -> str:
    times = [[1000 * one.seconds for one in each] for each in zip(*pairs, strict=True)]
    cells = [
        *(figure for each in times for figure in (median(each), quantiles(each, n=20)[-1])),
        median(there.seconds / here.seconds for here, there in pairs),
        sum(there.steps for _, there in pairs) / sum(here.steps for here, _ in pairs),
    ]
    return f"{who:12}{len(pairs):6}" + "".join(f"{one:13.1f}" for one in cells)


def main(branches: int) -> None:
    measured: dict[str, list[tuple[Cost, Cost]]] = {"members": [], "officers": [], "the organ": []}
    with court_and_province(branches) as (court, province):
        compile_all()
        gc.freeze()
        for at, line in enumerate(said(EVERY)):
            order = 1 if at % 2 else -1  # the second finds some of the words weighed
            here, there = [one.cost(*line) for one in (court, province)[::order]][::order]
            who = court.roster.named(line[0])[0]
            kind = "the organ" if who.roles else "officers" if who.offices else "members"
            measured[kind].append((here, there))
    heads = ("court ms", "p95", "province ms", "p95", "× time", "× steps")
    print(f"{'lines':>18}" + "".join(f"{one:>13}" for one in heads))
    print(*(_row(*one) for one in measured.items()), sep="\n")


if __name__ == "__main__":
    main(int(sys.argv[1]) if sys.argv[1:] else 1_000)
