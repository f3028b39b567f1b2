"""What an import wrote, remembered for a day, so that all of it can be undone.

Facts go back to what their revisions say. The roster has no revisions: its rows are remembered here as they were.
"""

from collections.abc import Collection, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import TYPE_CHECKING, Any

from sqlalchemy import Table, delete, func, insert, select, update
from sqlalchemy.exc import IntegrityError

from bot.domain.activity import State
from bot.domain.refusal import ChangedSince, NotUndoable
from bot.store.audit import digest
from bot.store.book_rows import restored
from bot.store.case_tables import item_steps
from bot.store.import_tables import imports
from bot.store.marks import portions
from bot.store.registers import REGISTERS, fact_name
from bot.store.revising import UNDONE, keep, plain
from bot.store.tables import (
    activities,
    attendance,
    branches,
    members,
    memberships,
    posts,
    revisions,
    talks,
    trainings,
)  # fmt: skip
from bot.store.types import Columns

if TYPE_CHECKING:
    from bot.store.work import Work

LASTS = timedelta(days=1)
"""So long can an import be undone."""
FACTS: Mapping[str, Table] = {
    "activity": activities,
    "attendance": attendance,
    "talk": talks,
    "training": trainings,
    **{fact_name(register): register.table for register in REGISTERS},
}
ROSTER = {table.name: table for table in (branches, members, memberships, posts)}
"""Each refers only to those before it."""

Rows = dict[int, Columns]
"""By their ids, as JSON can hold them."""


@dataclass(frozen=True, slots=True)
class Taken:
    """An import that can be undone: of which kind, from which file, by whom (empty: at the server's own desk)."""

    id: int
    kind: str
    file: str
    by: str
    at: datetime


class Imports:
    def __init__(self, work: "Work") -> None:
        self._work = work

    # ------------------------------------------------------------------ remembering

    @contextmanager
    def remembered(self, kind: str, file: str) -> Iterator[None]:
        """What is written inside can be undone."""
        work = self._work
        noted, people = work.audit.mark(), self._roster() if kind == "roster" else {}
        yield
        wrote = {
            "facts": self._facts(work.audit.touched(noted)),
            "roster": _differences(people, self._roster()) if people else {},
        }
        if any(wrote.values()):
            by = work.origin.actor or None
            row = {"kind": kind, "file": file, "brought_by": by, "at": work.at, "wrote": wrote}
            id_ = work.connection.execute(insert(imports).values(row).returning(imports.c.id)).scalar_one()
            work.audit.note("import_written", f"import:{id_}")

    def recent(self) -> list[Taken]:
        """Those that can be undone, the last one first."""
        of = imports.c
        statement = (
            select(of.id, of.kind, of.file, of.brought_by, of.at)
            .where(of.at > self._work.at - LASTS, of.wrote.is_not(None))
            .order_by(of.id.desc())
        )
        rows = self._work.connection.execute(statement)
        return [Taken(id_, kind, file, by or "", at) for id_, kind, file, by, at in rows]

    def forget(self, now: datetime) -> int:
        """Drop those that cannot be undone any more."""
        return self._work.connection.execute(delete(imports).where(imports.c.at <= now - LASTS)).rowcount

    # ------------------------------------------------------------------ undoing

    def items(self, taken: Taken) -> list[int]:
        """The problems it wrote, by their ids."""
        return [int(id_) for id_ in self._wrote(taken)["facts"].get("item", ())]

    def require_untouched(self, taken: Taken) -> None:
        """Raises ChangedSince when anything it wrote is not as it left it, or something was built upon it."""
        wrote = self._wrote(taken)
        changed = sum(
            _mark(now.get(int(id_))) != mark
            for kind, marks in wrote["facts"].items()
            for now in [self._rows(FACTS[kind], marks)]
            for id_, mark in marks.items()
        )
        changed += sum(
            _mark(now.get(int(id_))) != mark
            for name, rows in wrote["roster"].items()
            for now in [self._rows(ROSTER[name], rows)]
            for id_, (_, mark) in rows.items()
        )
        changed += self._later(
            attendance, "activity_id", "recorded_at", wrote["facts"].get("activity", ()), taken
        )
        changed += self._later(item_steps, "item_id", "at", wrote["facts"].get("item", ()), taken)
        if changed:
            raise ChangedSince(taken.file, changed)

    def undo(self, taken: Taken) -> None:
        """Everything is again what it was before.

        Raises:
            ChangedSince: something else happened to it, and nothing is undone.
            NotUndoable: somebody else just did.
        """
        self.require_untouched(taken)
        wrote = self._wrote(taken)
        for kind, marks in wrote["facts"].items():
            self._take_back(kind, [int(id_) for id_ in marks], taken.at)
        if wrote["roster"]:
            try:
                with self._work.savepoint():
                    self._put_back(wrote["roster"])
            except IntegrityError:  # somebody new has records by now
                raise ChangedSince(taken.file, 1) from None
            self._work.people.read_anew()
        self.settle(taken)

    def settle(self, taken: Taken) -> None:
        """It was undone: not again."""
        self._work.connection.execute(update(imports).where(imports.c.id == taken.id).values(wrote=None))
        self._work.audit.note("import_undone", f"import:{taken.id}")

    def _wrote(self, taken: Taken) -> dict[str, Any]:
        """Nobody else undoes it until this transaction ends."""
        statement = select(imports.c.wrote).where(imports.c.id == taken.id).with_for_update()
        found: dict[str, Any] | None = self._work.connection.execute(statement).scalar_one_or_none()
        if found is None:
            raise NotUndoable
        return found

    def _later(self, table: Table, of: str, at: str, ids: Collection[str], taken: Taken) -> int:
        """How many rows were added since to these."""
        count = select(func.count()).select_from(table).where(table.c[at] > taken.at)
        return sum(
            self._work.connection.execute(count.where(table.c[of].in_(some))).scalar_one()
            for some in portions([int(id_) for id_ in ids])
        )

    # ------------------------------------------------------------------ facts

    def _facts(self, touched: Collection[str]) -> dict[str, dict[int, str]]:
        """How the import left each fact, by kind and id."""
        ids: dict[str, list[int]] = {}
        for kind, _, id_ in (one.partition(":") for one in touched):
            if kind in FACTS:
                ids.setdefault(kind, []).append(int(id_))
        return {
            kind: {id_: _mark(row) for id_, row in self._rows(FACTS[kind], some).items()}
            for kind, some in ids.items()
        }

    def _take_back(self, kind: str, ids: Collection[int], at: datetime) -> None:
        """The version before the import stands again; what is new is revoked, what was revoked stands."""
        work, table, earlier = self._work, FACTS[kind], self._earlier(kind, ids, at)
        for id_, row in self._rows(table, ids).items():
            state = State.REVOKED if row["recorded_at"] == plain(at) else State.CONFIRMED
            values: Columns = _values(table, earlier[id_]) if id_ in earlier else {"state": state.value}
            if "revision" in table.c:
                values["revision"] = keep(work, table, kind, id_, UNDONE) + 1
            work.connection.execute(update(table).where(table.c.id == id_).values(values))
            work.audit.note(f"{kind}_taken_back", f"{kind}:{id_}")
        work.transaction.days.clear()

    def _earlier(self, kind: str, ids: Collection[int], at: datetime) -> Rows:
        """How those stood that the import changed. Versions that lived only during the import are marked as undone."""
        of, earlier, passing = revisions.c, Rows(), list[int]()
        for some in portions(list(ids)):
            statement = select(of.id, of.fact_id, of.before).where(
                of.kind == kind, of.fact_id.in_(some), of.replaced_at == at
            )
            for revision, id_, before in self._work.connection.execute(statement):
                if before["recorded_at"] == plain(at):
                    passing.append(revision)
                else:
                    earlier[id_] = before
        for some in portions(passing):
            self._work.connection.execute(update(revisions).where(of.id.in_(some)).values(reason=UNDONE))
        return earlier

    # ------------------------------------------------------------------ roster

    def _roster(self) -> dict[str, Rows]:
        return {
            name: _by_id(self._work.connection.execute(select(table)).mappings())
            for name, table in ROSTER.items()
        }

    def _put_back(self, wrote: Mapping[str, Mapping[str, tuple[Columns | None, str]]]) -> None:
        execute = self._work.connection.execute
        for name, table in reversed(ROSTER.items()):
            new = [int(id_) for id_, (before, _) in wrote.get(name, {}).items() if before is None]
            for some in portions(new):
                if name == "branches":
                    self._work.standings.drop(some)
                execute(delete(table).where(table.c.id.in_(some)))
        for name, table in ROSTER.items():
            for id_, (before, mark) in wrote.get(name, {}).items():
                if before is not None:
                    values = _values(table, before)
                    changed = update(table).where(table.c.id == int(id_)).values(values)
                    execute(changed if mark else insert(table).values(id=int(id_), **values))

    # ------------------------------------------------------------------ rows

    def _rows(self, table: Table, ids: Collection[Any]) -> Rows:
        found = Rows()
        for some in portions([int(id_) for id_ in ids]):
            found |= _by_id(
                self._work.connection.execute(select(table).where(table.c.id.in_(some))).mappings()
            )
        return found


def _by_id(rows: Any) -> Rows:
    return {row["id"]: {name: plain(value) for name, value in row.items()} for row in rows}


def _differences(
    before: Mapping[str, Rows], after: Mapping[str, Rows]
) -> dict[str, dict[int, tuple[Columns | None, str]]]:
    """Of every row that is another now: how it was, and the mark of how it is."""
    return {
        name: {
            id_: (rows.get(id_), _mark(after[name].get(id_)))
            for id_ in rows.keys() | after[name].keys()
            if rows.get(id_) != after[name].get(id_)
        }
        for name, rows in before.items()
        if rows != after[name]
    }


def _mark(row: Columns | None) -> str:
    """Tells one version from another; a version that comes back has its mark again. Empty where there is no row."""
    said = {name: value for name, value in row.items() if name != "revision"} if row else None
    return (digest(said) or "")[:16]


def _values(table: Table, before: Columns) -> Columns:
    """A row's columns as they were."""
    return {
        column.name: restored(column, before[column.name])
        for column in table.columns
        if column.name not in ("id", "revision")
    }
