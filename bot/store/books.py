"""What branches keep books of beside meetings: each record found by its key, a later one replacing the earlier.

Nothing is overwritten: the earlier version goes to the revisions, a revoked record stays.
"""

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from itertools import groupby, islice
from operator import itemgetter
from typing import TYPE_CHECKING, Any

from sqlalchemy import Select, bindparam, insert, select, update

from bot.domain.activity import State
from bot.domain.ledger import Books, Entry, Pledge, Service
from bot.domain.rectification import Item
from bot.store.book_rows import E, reader, restored, value_of, values_of
from bot.store.entry import OwnRecord
from bot.store.origin import recorded_values
from bot.store.prepared import Prepared
from bot.store.registers import BY_RECORD, COLUMNS, REGISTERS, Key, Register, fact_name, key_of
from bot.store.revising import keep
from bot.store.tables import revisions
from bot.store.types import Columns

if TYPE_CHECKING:
    from bot.store.work import Work

STANDS, REVOKED = State.CONFIRMED.value, State.REVOKED.value
CHUNK = 5_000
"""So many ids in one statement at the most."""


def _of_owners(register: Register) -> Select[Any]:
    """Everything of some branches or members that stands, each record after its owner's id."""
    owner = register.table.c["member_id" if register.of_person else "branch_id"]
    return (
        select(owner, *register.columns)
        .where(owner.in_(bindparam("owners", expanding=True)), register.table.c.state != REVOKED)
        .order_by(register.table.c.id)
    )


def _recorded_by(register: Register) -> Prepared:
    c = register.table.c
    return Prepared(
        select(c.recorded_at, *register.columns)
        .where(c.recorded_by == bindparam("account"), c.recorded_at >= bindparam("since"), c.state != REVOKED)
        .order_by(c.recorded_at.desc(), c.id)
    )


_OF_OWNERS = {register.name: _of_owners(register) for register in REGISTERS}
_RECORDED_BY = {register.name: _recorded_by(register) for register in REGISTERS}


@dataclass(frozen=True, slots=True)
class SaveCounts:
    """How many records a save added, changed, and found as they were."""

    added: int = 0
    changed: int = 0
    unchanged: int = 0

    def __add__(self, other: "SaveCounts") -> "SaveCounts":
        return SaveCounts(
            self.added + other.added, self.changed + other.changed, self.unchanged + other.unchanged
        )


class Ledger:
    def __init__(self, work: "Work") -> None:
        self._work = work

    # ------------------------------------------------------------------ reading

    def books(
        self, branches: Collection[str], accounts: Collection[str], others: Collection[str] = ()
    ) -> "Shelf":
        """Everything of these branches and people, and the services of the other branches."""
        people = self._work.people
        mine = [people.branch_id(name) for name in branches]
        theirs = [people.branch_id(name) for name in others]
        members = [people.member_id(account) for account in accounts]
        return Shelf(
            {
                register.name: self._owned(register.record, register.owners(mine, theirs, members))
                for register in REGISTERS
            }
        )

    def of_branch(self, kind: type[E], branch: str) -> list[E]:
        """All standing records of one kind of a branch, oldest first."""
        return [record for _, record in self._owned(kind, [self._work.people.branch_id(branch)])]

    def of_people(self, kind: type[E], accounts: Collection[str]) -> list[E]:
        ids = sorted(self._work.people.member_id(account) for account in accounts)
        return [record for _, record in self._owned(kind, ids)]

    def find(self, kind: type[E], **values: object) -> list[E]:
        """Standing records of one kind with these values in their columns, of whatever branch."""
        register = BY_RECORD[kind]
        statement = select(*register.columns).where(register.table.c.state != REVOKED)
        for name, value in values.items():
            statement = statement.where(register.table.c[COLUMNS.get(name, name)] == value)
        rows = self._work.connection.execute(statement.order_by(register.table.c.id))
        return list(map(reader(self._work.people, kind), rows))

    def _owned(self, kind: type[E], owners: Sequence[int]) -> list[tuple[int, E]]:
        """(owner's id, record) of everything that stands."""
        statement = _OF_OWNERS[BY_RECORD[kind].name]
        read, execute = reader(self._work.people, kind), self._work.connection.execute
        return [
            (row[0], read(row[1:]))
            for start in range(0, len(owners), CHUNK)
            for row in execute(statement, {"owners": owners[start : start + CHUNK]})
        ]

    # ------------------------------------------------------------------ writing

    def save(self, records: Iterable[Entry]) -> SaveCounts:
        """Bring the books up to date by key; of two records with one key the later counts."""
        by_kind = defaultdict[type[Entry], dict[Key, Entry]](dict)
        for record in records:
            by_kind[type(record)][key_of(record)] = record
        return sum((self._save(BY_RECORD[kind], wanted) for kind, wanted in by_kind.items()), SaveCounts())

    def rename(self, before: Entry, record: Entry) -> None:
        """A change of its key, to be taken back like any other; unless a record that was revoked has that key."""
        register = BY_RECORD[type(record)]
        if key_of(record) in self._known(register, [record]):
            self.revoke(before)
            self.save([record])
        else:
            self._change(register, before.id, before, record)

    def unite(self, pledges: Collection[Pledge]) -> SaveCounts:
        """Add days to people's pledges: all that is known of one person is one record [workbooks 4]."""
        known = self.of_people(Pledge, {pledge.account for pledge in pledges})
        united: dict[str, Pledge] = {}
        for pledge in [*known, *pledges]:
            before = united.get(pledge.account, Pledge(pledge.account))
            united[pledge.account] = Pledge(
                pledge.account,
                before.pledged | pledge.pledged,
                before.progress | pledge.progress,
                before.reviewed | pledge.reviewed,
            )
        return self.save(united.values())

    def _save(self, register: Register, wanted: Mapping[Key, Entry]) -> SaveCounts:
        known, people = self._known(register, wanted.values()), self._work.people
        added, changed = [], 0
        for key, record in wanted.items():
            if key not in known:
                added.append(record)
                continue
            id_, before = known[key]
            if before is None or values_of(people, before) != values_of(people, record):
                self._change(register, id_, before, record)
                changed += 1
        self._add(register, added)
        return SaveCounts(len(added), changed, len(wanted) - len(added) - changed)

    def _known(self, register: Register, records: Iterable[Entry]) -> dict[Key, tuple[int, Entry | None]]:
        """What is in the table under the keys of these records: id and record, which is None when revoked."""
        table, people, first = register.table, self._work.people, register.key[0]
        values = list(dict.fromkeys(value_of(people, record, first) for record in records))
        statement = (
            select(table.c.state, *register.columns)
            .where(table.c[COLUMNS.get(first, first)].in_(bindparam("some", expanding=True)))
            .order_by(table.c.id)
        )
        known: dict[Key, tuple[int, Entry | None]] = {}
        read = reader(people, register.record)
        for start in range(0, len(values), CHUNK):
            for row in self._work.connection.execute(statement, {"some": values[start : start + CHUNK]}):
                record = read(row[1:])
                known[key_of(record)] = record.id, None if row.state == REVOKED else record
        return known

    def _add(self, register: Register, records: Sequence[Entry]) -> None:
        if not records:
            return
        work, kind = self._work, fact_name(register)
        origin = {**recorded_values(work, STANDS), "revision": 1}
        rows = [{**values_of(work.people, record), **origin} for record in records]
        statement = insert(register.table).returning(register.table.c.id, sort_by_parameter_order=True)
        ids = work.connection.execute(statement, rows).scalars().all()
        for id_, record in zip(ids, records, strict=True):
            work.audit.note(f"{kind}_added", f"{kind}:{id_}", None, record)

    def _change(self, register: Register, id_: int, before: Entry | None, record: Entry) -> None:
        work, kind = self._work, fact_name(register)
        revision = keep(work, register.table, kind, id_)
        values = {**values_of(work.people, record), **recorded_values(work, STANDS), "revision": revision + 1}
        self._update(register, id_, values)
        work.audit.note(f"{kind}_changed", f"{kind}:{id_}", before, record)

    def _update(self, register: Register, id_: int, values: Mapping[str, object]) -> None:
        self._work.connection.execute(
            update(register.table).where(register.table.c.id == id_).values(**values)
        )

    # ------------------------------------------------------------------ taking back

    def own(self, account: str, since: datetime) -> list[OwnRecord]:
        """What this account recorded last in each register since then: all records of that one moment."""
        # a problem goes its way by steps, and back by a step (bot.domain.case)
        each = (self._own(one, account, since) for one in REGISTERS if one.record is not Item)
        return [last for moments in each for last in islice(moments, 1)]

    def earlier_services(self, account: str, since: datetime) -> list[OwnRecord]:
        """Those before the last. Each is a record of its own, where other registers have versions of one."""
        return list(self._own(BY_RECORD[Service], account, since))[1:]

    def _own(self, register: Register, account: str, since: datetime) -> Iterator[OwnRecord]:
        rows = _RECORDED_BY[register.name](self._work.connection, account=account, since=since)
        for moment, together in groupby(rows, key=itemgetter(0)):
            books = tuple(map(reader(self._work.people, register.record), (row[1:] for row in together)))
            yield OwnRecord("book", books[0].id, moment, books=books)

    def take_back(self, record: Entry) -> None:
        """Undo the last change of a record: its earlier version stands again, a new one is revoked."""
        register = BY_RECORD[type(record)]
        kind, table = fact_name(register), register.table
        revision = self._work.connection.execute(
            select(table.c.revision).where(table.c.id == record.id)
        ).scalar_one()
        standing = self._standing(kind, record.id)
        if len(standing) < 2:
            self.revoke(record)
            return
        before = self._before(register, record.id, standing[-2])
        keep(self._work, table, kind, record.id, "撤销")
        self._update(register, record.id, {**before, "revision": revision + 1})
        self._work.audit.note(f"{kind}_taken_back", f"{kind}:{record.id}", record)

    def earlier(self, record: E) -> E | None:
        """What would stand if its last change were taken back."""
        register = BY_RECORD[type(record)]
        standing = self._standing(fact_name(register), record.id)
        if len(standing) < 2:
            return None
        before = {**self._before(register, record.id, standing[-2]), "id": record.id}
        return reader(self._work.people, type(record))([before[column.name] for column in register.columns])

    def _standing(self, kind: str, id_: int) -> list[int]:
        """The revisions that have not been taken back, the first one first."""
        statement = (
            select(revisions.c.revision, revisions.c.reason)
            .where(revisions.c.kind == kind, revisions.c.fact_id == id_)
            .order_by(revisions.c.revision)
        )
        standing = [1]
        for revision, reason in self._work.connection.execute(statement):
            standing = standing[:-1] if reason == "撤销" else [*standing, revision + 1]
        return standing

    def _before(self, register: Register, id_: int, revision: int) -> dict[str, object]:
        """The columns of a record as they were at a revision."""
        statement = select(revisions.c.before).where(
            revisions.c.kind == fact_name(register),
            revisions.c.fact_id == id_,
            revisions.c.revision == revision,
        )
        before = self._work.connection.execute(statement).scalar_one()
        return {
            column.name: restored(column, before[column.name])
            for column in register.table.columns
            if column.name not in ("id", "revision")
        }

    def revoke(self, record: Entry) -> None:
        """Taken back: kept, no longer counted."""
        register = BY_RECORD[type(record)]
        kind = fact_name(register)
        revision = keep(self._work, register.table, kind, record.id, "撤销")
        self._update(register, record.id, {"state": REVOKED, "revision": revision + 1})
        self._work.audit.note(f"{kind}_revoked", f"{kind}:{record.id}", record)


class Shelf:
    """The books of several branches, read together, given out branch by branch."""

    def __init__(self, rows: Mapping[str, Iterable[tuple[int, Entry]]]) -> None:
        self._by_owner: dict[str, dict[int, list[Entry]]] = {}
        for name, owned in rows.items():
            by_owner = self._by_owner[name] = defaultdict(list)
            for owner, record in owned:
                by_owner[owner].append(record)

    def of(self, branch: int, others: Iterable[int], members: Iterable[int]) -> Books:
        """Of one branch, with its people's own records and the services of their other branches."""
        people, elsewhere = list(members), list(others)
        taken: Columns = {
            register.name: tuple(
                record
                for owner in register.owners([branch], elsewhere, people)
                for record in self._by_owner[register.name].get(owner, ())
            )
            for register in REGISTERS
        }
        return Books(**taken)
