"""Standings kept beside the facts, and which of them a fact that was written since has made old.

Every branch counts how often something was written that its standing follows from; a standing remembers the count it was
computed from. What is recorded of a branch has a part in the standings of those its people came from or went to as well.
"""

from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import asdict, dataclass
from datetime import date
from typing import TYPE_CHECKING, Any

from sqlalchemy import BindParameter, Select, bindparam, case, delete, func, insert, select, update

from bot.domain.people import Branch
from bot.store.dialects import put
from bot.store.prepared import Prepared
from bot.store.registers import REGISTERS, fact_name
from bot.store.standing_tables import entrants, figures, standings, touches
from bot.store.tables import activities, attendance, branches, talks, trainings
from bot.store.types import BigId

if TYPE_CHECKING:
    from bot.store.work import Work

_ROW: BindParameter[int] = bindparam("row", type_=BigId)
_OF_BRANCH = {"activity": activities, "talk": talks} | {
    fact_name(register): register.table for register in REGISTERS if not register.of_person
}
_OF_PERSON = {"training": trainings} | {
    fact_name(register): register.table for register in REGISTERS if register.of_person
}
_marked: Select[Any] = (
    select(activities.c.branch_id)
    .join(attendance, attendance.c.activity_id == activities.c.id)
    .where(attendance.c.id == _ROW)
)
_BRANCH_OF = {"attendance": Prepared(_marked)} | {
    kind: Prepared(select(table.c.branch_id).where(table.c.id == _ROW)) for kind, table in _OF_BRANCH.items()
}
_MEMBER_OF = {
    kind: Prepared(select(table.c.member_id).where(table.c.id == _ROW)) for kind, table in _OF_PERSON.items()
}

_t, _s, _f, _e = touches.c, standings.c, figures.c, entrants.c
_touch = Prepared(update(touches).where(_t.branch_id == bindparam("branch")).values(times=_t.times + 1))
_first_touch = Prepared(insert(touches).values(branch_id=bindparam("branch"), times=1))
_fresh = Prepared(
    select(_s.branch_id)
    .outerjoin(touches, _t.branch_id == _s.branch_id)
    .where(_s.year == bindparam("year"), _s.as_of == bindparam("as_of"), _s.rules == bindparam("rules"))
    .where(_s.roster == bindparam("roster"), _s.times == func.coalesce(_t.times, 0))
)
_keep = put(standings, ("branch_id", "year"), ("as_of", "rules", "roster", "times", "told"))
_enter = put(entrants, ("year", "branch_id"), ("entrant", "noticed_on", "outcome"))
_entrants = Prepared(select(_e.branch_id, _e.entrant).where(_e.year == bindparam("year")))
_outcomes = Prepared(
    select(_e.branch_id, _e.outcome).where(_e.year == bindparam("year"), _e.noticed_on == bindparam("on"))
)
_MANY = 1_000
"""So many branches in one statement."""


@dataclass(frozen=True, slots=True)
class Basis:
    """What a standing follows from beside roster and facts: the year, the day, and a hash of the rules."""

    year: int
    as_of: date
    rules: str


@dataclass(frozen=True, slots=True)
class Figure:
    """One branch's part in a sum of all: so much was required, done, and is missing."""

    name: str
    required: int = 0
    done: int = 0
    missing: int = 0


@dataclass(frozen=True, slots=True)
class Computed:
    """One branch's standing, to be kept. While a notice is up, `outcome` is what the records give for its day."""

    branch: Branch
    times: int
    figures: tuple[Figure, ...]
    told: bytes
    entrant: str
    noticed_on: date | None
    outcome: str | None


@dataclass(frozen=True, slots=True)
class Sum:
    """Of all branches together. `lacking` of them miss something; of these the `first` in roster order, each with how much."""

    required: int = 0
    done: int = 0
    missing: int = 0
    lacking: int = 0
    first: tuple[tuple[Branch, int], ...] = ()


class Standings:
    def __init__(self, work: "Work") -> None:
        self._work = work
        self._changing: set[int] = set()
        self._known_fresh: dict[Basis, set[int]] = {}  # a page asks more than once

    # ------------------------------------------------------------------ what was touched

    def changes(self, branch: int) -> None:
        """A fact of this branch is about to change: afterwards it may be another one's."""
        self._changing.add(branch)

    def drop(self, branches: Collection[int]) -> None:
        """These branches are about to be gone."""
        for table in (entrants, figures, standings, touches):
            self._work.connection.execute(delete(table).where(table.c.branch_id.in_(branches)))

    def touch(self, noted: Iterable[str]) -> None:
        """Facts were written, named as in the audit: some branches stand differently now."""
        people = self._work.people
        found = {id_ for one in dict.fromkeys(noted) for id_ in self._branches(one)} | self._changing
        own = map(people.branch_name, found)
        for id_ in sorted({near.id for name in own for near in people.roster().ever_in(name).branches}):
            if not _touch.changed(self._work.connection, branch=id_):
                _first_touch(self._work.connection, branch=id_)

    def _branches(self, noted: str) -> Iterator[int]:
        """Whose fact it is; nobody's, where no points follow from it."""
        kind, _, id_ = noted.partition(":")
        if kind in _BRANCH_OF:
            yield from (row[0] for row in _BRANCH_OF[kind](self._work.connection, row=int(id_)))
        elif kind in _MEMBER_OF:
            people = self._work.people
            for (member_id,) in _MEMBER_OF[kind](self._work.connection, row=int(id_)):
                person = people.roster().person(people.member(member_id)[0])
                yield from map(people.branch_id, person.homes if person is not None else ())

    def times(self, asked: Collection[Branch]) -> dict[int, int]:
        """How often each of these branches was touched until now, by id."""
        counted = select(_t.branch_id, _t.times).where(_t.branch_id.in_([branch.id for branch in asked]))
        known = {row[0]: row[1] for row in self._work.connection.execute(counted)}
        return {branch.id: known.get(branch.id, 0) for branch in asked}

    # ------------------------------------------------------------------ what is kept

    def fresh(self, basis: Basis) -> set[int]:
        """The branches of which nothing has changed since, by id."""
        if self._work.audit.objects:  # what this transaction has written is not counted yet
            return set()
        if basis not in self._known_fresh:
            rows = _fresh(self._work.connection, **asdict(basis), roster=self._work.people.version)
            self._known_fresh[basis] = {row[0] for row in rows}
        return self._known_fresh[basis]

    def told(self, year: int, asked: Sequence[Branch]) -> Iterator[tuple[int, bytes]]:
        """All there is to tell of these branches, by id."""
        for start in range(0, len(asked), _MANY):
            some = [branch.id for branch in asked[start : start + _MANY]]
            wanted = select(_s.branch_id, _s.told).where(_s.year == year, _s.branch_id.in_(some))
            yield from ((row[0], row[1]) for row in self._work.connection.execute(wanted))

    def entrants(self, year: int) -> dict[int, str]:
        """By id, of old standings too."""
        return dict(_entrants(self._work.connection, year=year))

    def outcomes(self, year: int, noticed_on: date) -> dict[int, str]:
        """Likewise; of those that were computed while this notice was up."""
        return dict(_outcomes(self._work.connection, year=year, on=noticed_on))

    def sums(self, year: int, without: Collection[int], first: int) -> dict[str, Sum]:
        """The figures of all other branches added up, by name; with so many of those that miss something."""
        lacking = func.sum(case((_f.missing > 0, 1), else_=0))
        whole = select(
            _f.name, func.sum(_f.required), func.sum(_f.done), func.sum(_f.missing), lacking
        ).where(_f.year == year, _f.branch_id.not_in(without))
        return {
            name: Sum(
                required, done, missing, count, self._first(year, name, without, first) if count else ()
            )
            for name, required, done, missing, count in self._work.connection.execute(whole.group_by(_f.name))
        }

    def _first(
        self, year: int, name: str, without: Collection[int], most: int
    ) -> tuple[tuple[Branch, int], ...]:
        wanted = (
            select(branches.c.name, _f.missing)
            .join(branches, branches.c.id == _f.branch_id)
            .where(_f.year == year, _f.name == name, _f.missing > 0, _f.branch_id.not_in(without))
            .order_by(branches.c.position, branches.c.id)
            .limit(most)
        )
        found = (
            (self._work.people.roster().branch(name), missing)
            for name, missing in self._work.connection.execute(wanted)
        )
        return tuple((branch, missing) for branch, missing in found if branch is not None)

    # ------------------------------------------------------------------ writing

    def keep(self, basis: Basis, roster: int, computed: Sequence[Computed]) -> None:
        """In place of what was kept before. `roster` is the version it was computed with."""
        connection, year = self._work.connection, basis.year
        self._known_fresh.clear()
        for one in computed:
            _keep(
                connection,
                branch_id=one.branch.id,
                year=year,
                as_of=basis.as_of,
                rules=basis.rules,
                roster=roster,
                times=one.times,
                told=one.told,
            )
            _enter(
                connection,
                year=year,
                branch_id=one.branch.id,
                entrant=one.entrant,
                noticed_on=one.noticed_on,
                outcome=one.outcome,
            )
        ids = [one.branch.id for one in computed]
        connection.execute(delete(figures).where(_f.branch_id.in_(ids), _f.year == year))
        connection.execute(
            insert(figures),
            [
                {
                    "year": year, "name": figure.name, "branch_id": one.branch.id, "required": figure.required,
                    "done": figure.done, "missing": figure.missing,
                }
                for one in computed
                for figure in one.figures
            ],
        )  # fmt: skip

    def forget(self, before: int) -> None:
        """Of years that nobody rates any more."""
        for table in (standings, entrants, figures):
            self._work.connection.execute(delete(table).where(table.c.year < before))
