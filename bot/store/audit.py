"""The audit: rows that are only ever added, each carrying the hash of the one before [privacy 5].

Rows carry hashes of what changed, never the words themselves. The head keeps count and last hash, so that a
missing tail is noticed as well as a changed or missing row in the middle.
"""

import hashlib
import json
from dataclasses import asdict, dataclass, is_dataclass
from typing import TYPE_CHECKING

from sqlalchemy import bindparam, insert, select, update

from bot.store.prepared import Prepared, Row
from bot.store.tables import audit, audit_head
from bot.store.transaction import Transaction
from bot.store.types import Columns, in_utc

if TYPE_CHECKING:
    from bot.store.work import Work

GENESIS = "0" * 64
_FIELDS = (
    "actor",
    "role",
    "action",
    "object",
    "before_hash",
    "after_hash",
    "source",
    "message_id",
    "on_behalf_of",
)

# the lock on the head keeps two processes from chaining to the same row; SQLite has one writer anyway
_head = Prepared(select(audit_head.c.count, audit_head.c.hash).with_for_update())
_tail = Prepared(select(audit_head.c.count, audit_head.c.hash))
_first = Prepared(insert(audit_head).values(id=1, count=bindparam("count"), hash=bindparam("hash")))
_move = Prepared(update(audit_head).values(count=bindparam("n"), hash=bindparam("h")))
_add = Prepared(
    insert(audit).values({name: bindparam(name) for name in ("id", "at", *_FIELDS, "previous", "hash")})
)


@dataclass(frozen=True, slots=True)
class ChainCheck:
    """What a check of the chain found; `first_broken` is a record's number."""

    ok: bool
    records: int
    first_broken: int | None = None
    why: str = ""


class Audit:
    """Collects notes during the transaction and chains them at its end."""

    def __init__(self, work: "Work") -> None:
        self._work = work
        self._notes: list[Columns] = []

    def note(
        self,
        action: str,
        object_: str,
        before: object = None,
        after: object = None,
        *,
        weighty: bool = True,
    ) -> None:
        """Somebody did something to something; `before` and `after` are kept as hashes only.

        `weighty` is what points may follow from: nearly everything, but not that one more came to a session.
        """
        origin = self._work.origin
        self._notes.append(
            {
                "actor": origin.actor or None,
                "role": origin.role or None,
                "action": action,
                "object": object_,
                "before_hash": digest(before),
                "after_hash": digest(after),
                "source": origin.source or None,
                "message_id": origin.message_id or None,
                "on_behalf_of": origin.on_behalf_of or None,
                "weighty": weighty,
            }
        )

    @property
    def noted(self) -> int:
        """How much was done so far and not written yet."""
        return len(self._notes)

    @property
    def objects(self) -> list[str]:
        """What points may follow from, of what was noted so far and not written yet, as `kind:id`."""
        return [note["object"] for note in self._notes if note["weighty"]]

    def mark(self) -> int:
        return len(self._notes)

    def touched(self, mark: int) -> list[str]:
        """What something was done to since the mark, each once."""
        return list(dict.fromkeys(note["object"] for note in self._notes[mark:]))

    def forget(self, mark: int) -> None:
        """Drop what was noted since the mark: its savepoint was undone."""
        del self._notes[mark:]

    def write(self) -> None:
        """Chain the notes to the last row; `write_chain` does the rest before the commit."""
        if not self._notes:
            return
        transaction = self._work.transaction
        count, previous = transaction.chain_end or _told(_head(transaction.connection))
        moment = in_utc(self._work.at)
        for note in self._notes:
            count += 1
            hash_ = _chained(count, moment, note, previous)
            note.update(id=count, at=self._work.at, previous=previous, hash=hash_)
            previous = hash_
        transaction.chained += self._notes
        transaction.chain_end = count, previous
        self._notes.clear()

    def verify(self) -> ChainCheck:
        """Walk the chain; name the first record that does not fit."""
        transaction = self._work.transaction
        write_chain(transaction)
        previous, number = GENESIS, 0
        rows = self._work.connection.execute(select(audit).order_by(audit.c.id)).mappings()
        for row in rows:
            number += 1
            if row["id"] != number:
                return ChainCheck(False, number - 1, number, "这条记录不见了")
            if row["previous"] != previous:
                return ChainCheck(False, number, number, "与上一条记录接不上")
            if row["hash"] != _chained(
                number, in_utc(row["at"]), {name: row[name] for name in _FIELDS}, previous
            ):
                return ChainCheck(False, number, number, "内容与登记时不一致")
            previous = row["hash"]
        if _told(_tail(transaction.connection)) != (number, previous):
            return ChainCheck(False, number, number + 1, "末尾的记录不见了")
        return ChainCheck(True, number)


def write_chain(transaction: Transaction) -> None:
    """The last thing before a commit: the rows of everybody in it, and the head, which says where the chain ends."""
    if transaction.chained and transaction.chain_end is not None:
        _add.many(transaction.connection, transaction.chained)
        transaction.chained.clear()
        count, last = transaction.chain_end
        if not _move.changed(transaction.connection, n=count, h=last):
            _first(transaction.connection, count=count, hash=last)


def _told(head: list[Row]) -> tuple[int, str]:
    return (head[0][0], head[0][1]) if head else (0, GENESIS)


def digest(value: object) -> str | None:
    """SHA-256 of a value's canonical JSON; None for None."""
    if value is None:
        return None
    plain = asdict(value) if is_dataclass(value) and not isinstance(value, type) else value
    return hashlib.sha256(_canonical.encode(plain).encode()).hexdigest()


_canonical = json.JSONEncoder(ensure_ascii=False, sort_keys=True, separators=(",", ":"), default=str)


def _chained(number: int, moment: str, note: Columns, previous: str) -> str:
    text = "\x1f".join([str(number), moment, *[note[name] or "" for name in _FIELDS], previous])
    return hashlib.sha256(text.encode()).hexdigest()
