"""One transaction: the only way to the store."""

from collections.abc import Callable
from contextlib import suppress
from datetime import date, datetime
from typing import Any, Generic, TypeVar

from bot.store.audit import Audit
from bot.store.books import Ledger
from bot.store.bound_chats import BoundChats
from bot.store.cases import Cases
from bot.store.chats import Chats
from bot.store.evidence import Evidence
from bot.store.imports import Imports
from bot.store.inbox import Inbox
from bot.store.inspections import Inspections
from bot.store.jobs import wake
from bot.store.leases import Leases
from bot.store.materials import Materials
from bot.store.origin import NOBODY, Origin
from bot.store.own import Own
from bot.store.pendings import Pendings
from bot.store.people import People, RosterCache
from bot.store.promises import Promises
from bot.store.ratings import Ratings
from bot.store.records import Records
from bot.store.reminded import Reminded
from bot.store.sayings import Sayings
from bot.store.sessions import Sessions
from bot.store.standards import Standards
from bot.store.standings import Standings
from bot.store.studies import Studies
from bot.store.throttle import Throttle
from bot.store.transaction import Transaction, Undone
from bot.store.writings import Writings

R = TypeVar("R")


class _Room(Generic[R]):
    """Opened when somebody first goes in. A `cached_property` would take a lock for it, until Python 3.12."""

    def __init__(self, opened: Callable[["Work"], R]) -> None:
        self._opened = opened

    def __set_name__(self, _owner: type["Work"], name: str) -> None:
        self._name = name

    def __get__(self, work: "Work", _owner: type["Work"]) -> R:
        room = work.__dict__[self._name] = self._opened(work)
        return room


class Work:
    """What a handler may do with the store, all of it or nothing.

    `at` is now; `transaction` and `connection` are for the rooms of the store alone.
    """

    audit = _Room(Audit)
    records = _Room(Records)
    studies = _Room(Studies)
    own = _Room(Own)
    ledger = _Room(Ledger)
    cases = _Room(Cases)
    evidence = _Room(Evidence)
    ratings = _Room(Ratings)
    inspections = _Room(Inspections)
    standards = _Room(Standards)
    standings = _Room(Standings)
    imports = _Room(Imports)
    inbox = _Room(Inbox)
    chats = _Room(Chats)
    bound_chats = _Room(BoundChats)
    pending = _Room(Pendings)
    promises = _Room(Promises)
    reminded = _Room(Reminded)
    throttle = _Room(Throttle)
    leases = _Room(Leases)
    sayings = _Room(Sayings)
    sessions = _Room(Sessions)
    materials = _Room(Materials)
    writings = _Room(Writings)

    def __init__(self, transaction: Transaction, at: datetime, rosters: RosterCache) -> None:
        self.transaction = transaction
        self.connection = transaction.connection
        self.at = at
        self.origin = NOBODY
        self.people = People(self, rosters)
        self.promised = False
        """Something was promised that may go out at once: whoever sends is to be told after the commit."""

    @property
    def today(self) -> date:
        return self.at.date()

    def acting(
        self,
        *,
        actor: str = "",
        role: str = "",
        source: str = "",
        message_id: str = "",
        on_behalf_of: str = "",
    ) -> None:
        """From here on this is who acts, and through which door: it is written beside every fact and audit row."""
        self.origin = Origin(actor, role, source, message_id, on_behalf_of)

    def savepoint(self, *, keep: bool = True) -> "Savepoint":
        """What happens inside is undone alone when it raises; the exception goes on.

        Without `keep` it is undone in any case: a deed is done to see what would come of it.
        """
        return Savepoint(self, keep=keep)

    def finish(self) -> None:
        """The last thing before the commit: workers are woken, the audit rows are chained.

        Every fact that is written is noted, so that here is seen which branches stand differently now.
        """
        if self.promised:
            wake(self.connection)
        noted = self.audit.objects
        self.audit.write()  # first: from here on PostgreSQL lets one after the other through
        if noted:
            self.standings.touch(noted)

    def close(self) -> None:
        """It and its rooms hold each other: let go, their memory serves the next message and no collector has to find them."""
        self.__dict__.clear()


class Savepoint:
    """`with work.savepoint():`, written out, because every message goes through it.

    For a savepoint SQLite copies each page that is changed after it. Where it will hardly be needed none is set, and
    who has to undo something after all has everybody begin anew (`Transaction.apart`).
    """

    __slots__ = ("_changes", "_connection", "_cursor", "_keep", "_noted", "_promised", "_work")

    def __init__(self, work: Work, *, keep: bool) -> None:
        self._work = work
        self._keep = keep
        self._noted, self._promised = work.audit.mark(), work.promised
        connection: Any = work.connection.connection.dbapi_connection
        self._connection = connection
        self._cursor = connection.cursor() if work.transaction.apart or not keep else None

    def __enter__(self) -> None:
        if self._cursor is not None:
            self._cursor.execute("SAVEPOINT turn")
        else:
            self._changes = self._connection.total_changes

    def __exit__(self, kind: type[BaseException] | None, *_: object) -> None:
        if kind is not None or not self._keep:
            self._undo()
        elif self._cursor is not None:
            self._cursor.execute("RELEASE turn")

    def _undo(self) -> None:
        if self._cursor is not None:
            with suppress(Exception):  # a data base in trouble has undone all of it already
                self._cursor.execute("ROLLBACK TO turn")
                self._cursor.execute("RELEASE turn")
        elif self._connection.total_changes != self._changes:
            raise Undone
        self._work.transaction.days.clear()
        self._work.pending.undone()
        self._work.audit.forget(self._noted)
        self._work.promised = self._promised
