"""Where branches stand, from what is kept where nothing has changed since, computed where something has.

A standing follows from the standard, the calendar, the roster, the facts and the day. What is kept remembers them all
(`bot/store/standings.py`), so that an old one is never taken for a new one.
"""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date

from bot.affairs import overview, shorthand
from bot.affairs.fingerprint import fingerprint, outcomes
from bot.affairs.glance import Glance, figures, glance
from bot.affairs.house import House
from bot.affairs.standards import in_year
from bot.affairs.standings import years
from bot.domain import permissions
from bot.domain.people import Branch, Person
from bot.domain.publication import ResultStage
from bot.domain.rating import Entrant, entrant, in_scope
from bot.domain.refusal import NotAllowed
from bot.domain.scoring import Standing, standing
from bot.store.standings import Basis, Computed, Figure, Sum
from bot.store.work import Work

AT_ONCE = 20
"""So many branches are computed while somebody waits for the sums of all; of the others counts what is kept."""
WORTH_WAITING = 50
"""So many are computed for a rating, which is of little use with some left out."""
TOGETHER = 100
"""So many standings are taken out at a time: a whole province's would fill the memory."""
NAMED = 12
"""So many of the branches that lack something are named in a sum."""


def standings(
    work: Work, house: House, year: int, as_of: date, some: Sequence[Branch] | None = None
) -> Iterator[Standing]:
    """Of all branches in scope, in roster order; or of some of them."""
    branches = _in_scope(work, year, as_of) if some is None else some
    fresh = work.standings.fresh(Basis(year, as_of, house.rules))
    computed = map(
        standing, years(work, house, year, as_of, [one for one in branches if one.id not in fresh])
    )
    for start in range(0, len(branches), TOGETHER):
        lot = branches[start : start + TOGETHER]
        told = dict(work.standings.told(year, [branch for branch in lot if branch.id in fresh]))
        for branch in lot:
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


# ---------------------------------------------------------------------- for the rating


def entrants(work: Work, house: House, year: int, today: date) -> tuple[list[Entrant], int]:
    """Of all branches, in roster order; and of how many of them something new is not in it yet."""
    branches, fresh = _in_scope(work, year, today), work.standings.fresh(Basis(year, today, house.rules))
    known = work.standings.entrants(year)
    old = [one for one in branches if one.id not in fresh]
    behind = len(old) if _left_to_renewing(work, year, today, old) else 0
    for facts in () if behind else years(work, house, year, today, old):
        known[facts.branch.id] = shorthand.written_entrant(entrant(house.standard, standing(facts)))
    there = [one for one in branches if one.id in known]
    return shorthand.read_entrants((known[one.id] for one in there), there), behind


class AsNoticed:
    """What the records give by now for the day of a notice."""

    def __init__(self, work: Work, house: House, year: int, noticed_on: date, today: date) -> None:
        self._branches, self._standard = _in_scope(work, year, noticed_on), house.standard
        self._known = work.standings.outcomes(year, noticed_on)
        fresh = work.standings.fresh(Basis(year, today, house.rules))
        old = [one for one in self._branches if one.id not in fresh or one.id not in self._known]
        self._computed = outcomes(work, house, year, noticed_on, old)
        self.at_hand = not _left_to_renewing(work, year, today, old)
        """Whether a page can wait for it."""

    def fingerprint(self) -> str:
        self._known.update(self._computed)
        return fingerprint(self._standard, (self._known[one.id] for one in self._branches))


def _left_to_renewing(work: Work, year: int, today: date, old: Sequence[Branch]) -> bool:
    return len(old) > WORTH_WAITING and year in _looked_after(work, today)


# ---------------------------------------------------------------------- renewing


@dataclass(frozen=True, slots=True)
class Lot:
    """Some branches' standings, computed and not yet written down."""

    basis: Basis
    roster: int
    computed: tuple[Computed, ...]


def renewed(work: Work, house: House, today: date, most: int) -> Lot:
    """Compute what has become old, at most so many branches; nothing is written, so nobody has to wait for it."""
    lot = renewed_of(work, house, today.year, today, most)
    last = today.year - 1
    if lot.computed or last not in _looked_after(work, today):
        return lot
    return renewed_of(work, in_year(work, house, last), last, today, most)


def _looked_after(work: Work, today: date) -> set[int]:
    """This year, whose pages are read every day; and last year, as long as it is being rated."""
    last = today.year - 1
    return {today.year, last if _noticed_on(work, last) else work.ratings.being_rated(today)}


def _noticed_on(work: Work, year: int) -> date | None:
    """The day that a notice goes by, until it is published."""
    result = work.ratings.current(year)
    return result.as_of if result is not None and result.stage is ResultStage.NOTICED else None


def renewed_of(work: Work, house: House, year: int, today: date, most: int) -> Lot:
    """The same of one year."""
    basis = Basis(year, today, house.rules)
    fresh = work.standings.fresh(basis)
    old = [branch for branch in _in_scope(work, year, today) if branch.id not in fresh][:most]
    times = work.standings.times(old)  # first: what comes while the facts are read is not known to be in them
    noticed_on = _noticed_on(work, year) or (today if year < today.year else None)  # or may be put up today
    then = dict(outcomes(work, house, year, noticed_on, old)) if noticed_on else {}
    computed = (
        Computed(
            one.branch,
            times[one.branch.id],
            figures(one),
            shorthand.written(one),
            shorthand.written_entrant(entrant(house.standard, one.standing)),
            noticed_on if one.branch.id in then else None,
            then.get(one.branch.id),
        )
        for one in map(glance, overview.of_all(work, house, year, today, old))
    )
    return Lot(basis, work.people.version, tuple(computed))


def keep(work: Work, lot: Lot) -> None:
    if lot.computed:
        work.standings.keep(lot.basis, lot.roster, lot.computed)
