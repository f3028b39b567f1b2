"""How long pages take with two dozen branches, a thousand, ten thousand: found out in the store, and written as HTML.

    python -m benchmarks.pages [--branches 24 1000] [--database sqlite|postgresql] [--rounds 5] [--days …] [--kept FOLDER]

First every standing is renewed, as the running program does at night and after whatever is recorded; what that costs a
branch is shown. Seconds are of this process' CPU, which others on the machine hardly disturb; beside them what passed by
the clock. A ratio is a page's CPU over that of one branch's sums in plain SQL (`benchmarks.sums`), taken in turns. The
roster is read before, as in a running server. `--kept` leaves the data bases (SQLite) there for the next time, with the notice
that was put up.
"""

import argparse
import json
import statistics
import time
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from pathlib import Path
from typing import NamedTuple

from multidict import MultiDict

from benchmarks.organ import YEAR, load
from benchmarks.scoring import server
from benchmarks.sums import add_up
from bot.affairs import kept, rating_year, ratings
from bot.affairs.house import House
from bot.domain.people import Person, Role
from bot.ground.almanac import load_calendar
from bot.ground.clock import ZONE
from bot.standards import shipped_standard
from bot.store import Store, Work
from bot.tasks import at_a_time
from bot.web import board, branch, inspection, materials, me, menu, papers, problem, rating, results, standard
from bot.web.assets import Assets
from bot.web.rendering import Renderer
from bot.web.visit import Page, Shown, Visit

Pages = Mapping[str, Callable[[Visit], Shown]]
IN_NOVEMBER: Pages = {
    "/board": board.show,
    "/board/leader": board.leader,
    "/board/inspection": inspection.show,
    "/board/problems": problem.waiting,
    "/board/rating": rating.show,
    "/board/forms": papers.of_all,
    "/board/materials": materials.show_all,
    "/branch/7": branch.show,
    "/standard": standard.show,
    "/me": me.show,
}
OF_THE_RATING: Pages = {"/board": board.show, "/board/rating": rating.show, "/rating": results.show}
DAYS = {
    "November": (datetime(YEAR, 11, 23, 10, tzinfo=ZONE), IN_NOVEMBER),
    "proposal": (datetime(YEAR + 1, 1, 8, 10, tzinfo=ZONE), OF_THE_RATING),
    "noticed": (datetime(YEAR + 1, 1, 20, 10, tzinfo=ZONE), OF_THE_RATING),
}
"""In this order: on the second day the notice is put up, on the third it is over."""


class Turn(NamedTuple):
    """Seconds of CPU, and by the clock."""

    cpu: float
    clock: float


def main() -> None:
    arguments = _arguments()
    print(f"{'':12}{'branches':>9}  {'page':20}{'CPU ms':>20}{'clock ms':>10}{'÷ SQL of one':>14}{'KiB':>7}")
    found = []
    with server(arguments.database) as new_url:
        for branches in arguments.branches:
            url = _kept(arguments.kept, branches) if arguments.kept else new_url(branches)
            if not (arguments.kept and Path(url.removeprefix("sqlite:///")).exists()):
                load(url, branches)
            for day in arguments.days:
                found += measure(url, branches, arguments.rounds, day)
    print(json.dumps({"benchmark": "pages", "pages": found}))


def _kept(folder: Path, branches: int) -> str:
    return f"sqlite:///{folder.absolute() / f'{branches}.db'}"


def _arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("--branches", type=int, nargs="+", default=[24, 1000])
    parser.add_argument("--database", choices=("sqlite", "postgresql"), default="sqlite")
    parser.add_argument("--rounds", type=int, default=5)
    parser.add_argument("--days", nargs="+", choices=DAYS, default=list(DAYS))
    parser.add_argument("--kept", type=Path, help="a folder of data bases that are made once")
    return parser.parse_args()


def measure(url: str, branches: int, rounds: int, day: str) -> list[dict[str, object]]:
    """Each page in turn with the sums of one branch."""
    at, shown = DAYS[day]
    store, house = Store.open(url, lambda: at), House(shipped_standard(), load_calendar(), "示例法院")
    reader = Reader(store, house)
    found = []
    try:
        renewing = _timed(lambda: renew(store, house))
        print(f"{day:21}  renewing {renewing.cpu / branches * 1000:.1f} ms of CPU a branch")
        for path, show in shown.items():
            size = reader.read(path, show)  # what is read once is read now
            pages, sums = [], []
            for _ in range(rounds):
                pages.append(_timed(lambda show=show, path=path: reader.read(path, show)))  # type: ignore[misc]
                sums.append(_timed(lambda: store.read_now(lambda work: add_up(work.connection, YEAR, 7))))
            found.append(_told(url.partition(":")[0], branches, path, pages, sums, size) | {"day": day})
        if day == "proposal":
            noticing = _timed(lambda: store.run_now(lambda work: _put_up(work, house, reader.person)))
            print(f"{'':21}  the notice is put up in {noticing.clock:.1f} s")
    finally:
        store.close()
    return found


def _put_up(work: Work, house: House, by: Person) -> None:
    """Of a tie the first are let in."""
    tie = rating_year.look(work, house, by, YEAR, work.today).decision("quota_tie")
    chosen = tie.branches[: tie.places] if tie is not None else ()
    ratings.notice(work, house, by, YEAR, "纪要1号", work.at, chosen=chosen, accept_incomplete=True)


def renew(store: Store, house: House) -> None:
    """Everything that is not kept as it stands now."""
    while (
        lot := store.read_now(lambda work: kept.renewed(work, house, work.today, at_a_time(work)))
    ).computed:
        store.run_now(lambda work, lot=lot: kept.keep(work, lot))  # type: ignore[misc]


class Reader:
    """Somebody of the organ committee, who reads pages of the program without a browser between."""

    def __init__(self, store: Store, house: House) -> None:
        self._store, self._house = store, house
        self._renderer = Renderer(Assets())
        somebody = store.read_now(lambda work: work.people.roster().people[1])
        self.person: Person = replace(somebody, roles=frozenset({Role.FULL_TIME_DEPUTY}))

    def read(self, path: str, show: Callable[[Visit], Shown]) -> int:
        """How many bytes the page has."""

        def within(work: Work) -> int:
            place = {"id": path.rpartition("/")[2]}
            visit = Visit(self.person, work, self._house, path, place, MultiDict[str]())
            shown = show(visit)
            assert isinstance(shown, Page)
            return len(self._renderer.render(shown, organ="示例法院", **self._ground(visit)).encode())

        return self._store.read_now(within)

    def _ground(self, visit: Visit) -> dict[str, object]:
        entries = menu.entries(visit.work.people.roster(), visit.person, visit.today)
        return {
            "entries": entries,
            "here": visit.here,
            "me": visit.person,
            "today": visit.today,
            "token": "",
        }


def _timed(job: Callable[[], object]) -> Turn:
    cpu, clock = time.process_time(), time.perf_counter()
    job()
    return Turn(time.process_time() - cpu, time.perf_counter() - clock)


def _told(
    database: str, branches: int, path: str, pages: Sequence[Turn], sums: Sequence[Turn], size: int
) -> dict[str, object]:
    cpu = [turn.cpu * 1000 for turn in pages]
    clock = statistics.median(turn.clock for turn in pages) * 1000
    ratio = statistics.median(page.cpu / one.cpu for page, one in zip(pages, sums, strict=True))
    spread = f"{statistics.median(cpu):.0f} ({min(cpu):.0f}-{max(cpu):.0f})"
    print(f"{database:12}{branches:9}  {path:20}{spread:>20}{clock:10.0f}{ratio:14.1f}{size / 1024:7.0f}", flush=True)  # fmt: skip
    figures = {"cpu_ms": statistics.median(cpu), "clock_ms": clock, "ratio": ratio}
    return {"database": database, "branches": branches, "page": path} | {
        name: round(value, 1) for name, value in figures.items()
    }


if __name__ == "__main__":
    main()
