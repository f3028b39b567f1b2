"""Where branches stand, from what is kept where nothing has changed since, computed where something has.

A standing follows from the standard, the calendar, the roster, the facts and the day. What is kept remembers them all
(`bot/store/standings.py`), so that an old one is never taken for a new one.
"""

from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass
from datetime import date

from bot.affairs import overview, shorthand
from bot.affairs.glance import Glance, figures, glance
from bot.affairs.house import House
from bot.affairs.standards import in_year
from bot.affairs.standings import years
from bot.domain import permissions
from bot.domain.people import Branch, Person
from bot.domain.rating import in_scope
from bot.domain.refusal import NotAllowed
from bot.domain.scoring import Standing, standing
from bot.store.standings import Basis, Computed, Figure, Sum
from bot.store.work import Work

AT_ONCE = 20
"""So many branches are computed while somebody waits for the sums of all; of the others counts what is kept."""
TOGETHER = 100
"""So many standings are taken out at a time: a whole province's would fill the memory."""
NAMED = 12
"""So many of the branches that lack something are named in a sum."""


def standings(work: Work, house: House, year: int, as_of: date) -> Iterator[Standing]:
    """Of all branches in scope, in roster order."""
    branches = _in_scope(work, year, as_of)
    fresh = work.standings.fresh(Basis(year, as_of, house.rules))
    computed = map(
        standing, years(work, house, year, as_of, [one for one in branches if one.id not in fresh])
    )
    for start in range(0, len(branches), TOGETHER):
        some = branches[start : start + TOGETHER]
        told = dict(work.standings.told(year, [branch for branch in some if branch.id in fresh]))
        for branch in some:
            if branch.id in told:
                yield shorthand.read_standing(told[branch.id], branch, house.standard)
            else:
                yield next(computed).without_names()


@dataclass(frozen=True, slots=True)
class Whole:
    """What all branches add up to, by the names of `glance.figures`. Something new of `behind` of them is not in it yet."""

    sums: Mapping[str, Sum]
    behind: int

    def __getitem__(self, name: str) -> Sum:
        return self.sums.get(name, Sum())


class ThisYear:
    """How the year goes in all branches, for those who oversee them.

    Raises:
        NotAllowed: everybody else.
    """

    def __init__(self, work: Work, house: House, by: Person, today: date) -> None:
        if not permissions.may_rank(by):
            raise NotAllowed("机关党委")
        self._work, self._house, self._today = work, house, today
        self._branches = _in_scope(work, today.year, today)
        self._fresh = work.standings.fresh(Basis(today.year, today, house.rules))
        self._computed: dict[int, Glance] = {}

    def of(self, branches: Collection[Branch]) -> list[Glance]:
        """Of these branches those that exist today."""
        self._compute(branch for branch in branches if branch.id not in self._fresh)
        kept = {branch.id: branch for branch in branches if branch.id in self._fresh}
        found = self._computed | {
            id_: shorthand.read(told, kept[id_], self._house.standard)
            for id_, told in self._work.standings.told(self._today.year, list(kept.values()))
        }
        return [found[branch.id] for branch in branches if branch.id in found]

    def whole(self) -> Whole:
        """What is kept, with what has changed since of a few branches."""
        old = [one for one in self._branches if one.id not in self._fresh and one.id not in self._computed]
        self._compute(old[:AT_ONCE])
        there = {branch.id for branch in self._branches}
        elsewhere = {branch.id for branch in self._work.people.roster().branches} - there
        sums = self._work.standings.sums(self._today.year, elsewhere | set(self._computed), NAMED)
        order = {branch.id: place for place, branch in enumerate(self._branches)}
        for now in self._computed.values():
            for one in figures(now):
                sums[one.name] = _with(sums.get(one.name, Sum()), now.branch, one, order)
        return Whole(sums, len(old[AT_ONCE:]))

    def _compute(self, branches: Iterable[Branch]) -> None:
        """What is not kept as it is now; once for a page."""
        missing = [branch for branch in branches if branch.id not in self._computed]
        for now in overview.of_all(self._work, self._house, self._today.year, self._today, missing):
            self._computed[now.branch.id] = glance(now)


def _with(whole: Sum, branch: Branch, one: Figure, order: Mapping[int, int]) -> Sum:
    """One branch more."""
    first = whole.first
    if one.missing:
        first = tuple(sorted([*first, (branch, one.missing)], key=lambda pair: order[pair[0].id])[:NAMED])
    return Sum(
        whole.required + one.required,
        whole.done + one.done,
        whole.missing + one.missing,
        whole.lacking + bool(one.missing),
        first,
    )


def _in_scope(work: Work, year: int, as_of: date) -> list[Branch]:
    return [branch for branch in work.people.roster().branches if in_scope(branch, year, as_of)]


# ---------------------------------------------------------------------- renewing


@dataclass(frozen=True, slots=True)
class Lot:
    """Some branches' standings, computed and not yet written down."""

    basis: Basis
    roster: int
    computed: tuple[Computed, ...]


def renewed(work: Work, house: House, today: date, most: int) -> Lot:
    """Compute what has become old, at most so many branches; nothing is written, so nobody has to wait for it.

    This year, whose pages are read every day, comes before last year, as long as that is being rated.
    """
    lot = renewed_of(work, house, today.year, today, most)
    last = work.ratings.being_rated(today)
    if lot.computed or last == today.year:
        return lot
    return renewed_of(work, in_year(work, house, last), last, today, most)


def renewed_of(work: Work, house: House, year: int, today: date, most: int) -> Lot:
    """The same of one year."""
    basis = Basis(year, today, house.rules)
    fresh = work.standings.fresh(basis)
    old = [branch for branch in _in_scope(work, year, today) if branch.id not in fresh][:most]
    times = work.standings.times(old)  # first: what comes while the facts are read is not known to be in them
    now = map(glance, overview.of_all(work, house, year, today, old))
    computed = (
        Computed(one.branch, times[one.branch.id], figures(one), shorthand.written(one)) for one in now
    )
    return Lot(basis, work.people.version, tuple(computed))


def keep(work: Work, lot: Lot) -> None:
    if lot.computed:
        work.standings.keep(lot.basis, lot.roster, lot.computed)
