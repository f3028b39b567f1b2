"""The outbox: what is owed to whom, written in the transaction of its reason, sent afterwards.

due → sending (claimed with a lease) → sent | due again | dead; due → expired. A row whose lease has ended is
due again: its process died, and whether its message went out is unknown, so the same bytes are sent once more.
"""

import sys
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from functools import cache
from typing import TYPE_CHECKING, Any

from sqlalchemy import and_, bindparam, delete, func, null, or_, select, update
from sqlalchemy.sql.dml import ReturningUpdate

from bot.chat import NOTHING, Address, Receipt, Reply
from bot.store.coding import payload_of, reply_from_json, reply_to_json
from bot.store.dialects import insert_once
from bot.store.prepared import Prepared, Row
from bot.store.tables import promises

if TYPE_CHECKING:
    from bot.store.work import Work

_c = promises.c
_add = insert_once(
    promises,
    (
        "key",
        "recipient",
        "reply",
        "payload",
        "urgent",
        "in_hours",
        "not_before",
        "expires",
        "state",
        "attempts",
        "promised_at",
    ),
)
FARTHEST = timedelta(days=1, hours=1)
UNMET = "unmet"
"""Why something does not go out: its recipient has never written to us where he alone may begin."""
ANSWER = "answer:"
"""How the key of a promise begins that brings the reply to a message, as every reply does on DingTalk."""
FORGOTTEN = ""
"""The recipient of a message that nobody can read any more."""
_claimable = or_(
    and_(_c.state == "due", _c.not_before <= bindparam("now", type_=_c.not_before.type)),
    and_(_c.state == "sending", _c.lease_until <= bindparam("now", type_=_c.not_before.type)),
    # what was put off by more than a day was put off by a clock that was ahead
    and_(
        _c.attempts >= 1,
        _c.state == "due",
        _c.not_before > bindparam("absurd", type_=_c.not_before.type),
    ),
    and_(_c.state == "sending", _c.lease_until > bindparam("absurd", type_=_c.not_before.type)),
)
_READ = (
    _c.id,
    _c.key,
    _c.recipient,
    _c.reply,
    _c.payload,
    _c.not_before,
    _c.expires,
    _c.attempts,
    _c.request,
    _c.in_hours,
)
_READ_MORE = (*_READ, _c.state, _c.settled_at)


def _claim_on(dialect: str, away: Sequence[str]) -> ReturningUpdate[Any]:
    """One statement: of two claimants one gets a row, and on PostgreSQL neither waits for the other."""
    elsewhere = [~_c.recipient.startswith(f"{platform}:") for platform in away]
    due = (
        select(_c.id).where(_claimable, *elsewhere).order_by(_c.urgent.desc(), _c.id).limit(bindparam("many"))
    )
    if dialect == "postgresql":
        due = due.with_for_update(skip_locked=True)
    return (
        update(promises)
        .where(_c.id.in_(due.scalar_subquery()))
        .values(
            state="sending",
            attempts=_c.attempts + 1,
            lease_owner=bindparam("owner"),
            lease_until=bindparam("until", type_=_c.lease_until.type),
        )
        .returning(*_READ_MORE, _c.urgent)
    )


@cache
def _claim(away: tuple[str, ...]) -> Prepared:
    return Prepared(lambda dialect: _claim_on(dialect, away))


_freeze = Prepared(update(promises).where(_c.id == bindparam("row")).values(request=bindparam("text")))
_still_mine = and_(_c.id == bindparam("row"), _c.attempts == bindparam("seen"), _c.state == "sending")
_done = Prepared(
    update(promises)
    .where(_still_mine)
    .values(
        state="sent",
        receipt=bindparam("receipt_"),
        settled_at=bindparam("now", type_=_c.settled_at.type),
        payload=null(),
        error=null(),
    )
)
_kept = Prepared(delete(promises).where(_c.key == bindparam("k"), _c.state == "due", _c.attempts == 0))
_known = Prepared(select(_c.id).where(_c.key == bindparam("k")))
_begins_so = and_(_c.key >= bindparam("first"), _c.key < bindparam("beyond"))
_keys_under = Prepared(select(_c.key).where(_begins_so, _c.state != "expired"))
_under = Prepared(select(*_READ_MORE).where(_begins_so, _c.promised_at >= bindparam("since")).order_by(_c.id))
_unasked = select(_c.reply, _c.not_before).where(
    _c.recipient == bindparam("to"),
    _c.not_before.between(bindparam("since"), bindparam("now")),
    or_(_c.state == "due", _c.state == "sending", _c.state == "sent"),
    ~_c.key.startswith(ANSWER),
)
_all_unasked = Prepared(_unasked.order_by(_c.not_before, _c.id))
_last_unasked = Prepared(_unasked.order_by(_c.not_before.desc(), _c.id.desc()).limit(1))


@dataclass(frozen=True, slots=True)
class Promise:
    """One message owed. `attempts` counts the claim that gave it out; `request` is frozen after the first rendering."""

    id: int
    key: str
    to: Address
    reply: Reply
    not_before: datetime
    expires: datetime | None
    attempts: int
    request: str
    in_hours: bool
    state: str
    settled_at: datetime | None


class Promises:
    """`key` says what is owed to whom for which day; the same promise twice is one row."""

    def __init__(self, work: "Work") -> None:
        self._work = work

    def add(
        self,
        key: str,
        to: Address,
        reply: Reply,
        *,
        not_before: datetime | None = None,
        expires: datetime | None = None,
        urgent: bool = False,
        in_hours: bool = False,
    ) -> bool:
        """Promise; False when it was promised already. `in_hours`: said unasked, and not in the night or on a free day."""
        added = _add.changed(
            self._work.connection,
            key=key,
            recipient=str(to),
            reply=reply_to_json(reply),
            payload=payload_of(reply),
            urgent=urgent,
            in_hours=in_hours,
            not_before=not_before or self._work.at,
            expires=expires,
            state="due",
            attempts=0,
            promised_at=self._work.at,
        )
        if added and (not_before is None or not_before <= self._work.at):
            self._work.promised = True
        return added == 1

    def has(self, key: str) -> bool:
        """Whether this was promised, whatever became of it."""
        return bool(_known(self._work.connection, k=key))

    def keys(self, beginning: str) -> list[str]:
        """Those that begin so, of what has not lapsed."""
        return [key for (key,) in _keys_under(self._work.connection, **_keys_from(beginning))]

    def under(self, beginning: str, since: datetime) -> list[Promise]:
        """What was promised under keys that begin so, in the order in which it was promised."""
        return list(map(_promise, _under(self._work.connection, since=since, **_keys_from(beginning))))

    def rewrite(
        self,
        key: str,
        to: Address,
        reply: Reply,
        *,
        urgent: bool = False,
        not_before: datetime | None = None,
    ) -> None:
        """Promise, or say it anew where nobody has taken it up yet: more has come to the same matter."""
        changed = self._work.connection.execute(
            update(promises)
            .where(_c.key == key, _c.state == "due", _c.attempts == 0)
            .values(reply=reply_to_json(reply), payload=payload_of(reply))
        ).rowcount
        if not changed:
            self.add(key, to, reply, urgent=urgent, not_before=not_before)

    def hasten(self, key: str) -> None:
        """What was promised for later goes out now."""
        hastened = self._work.connection.execute(
            update(promises)
            .where(_c.key == key, _c.state == "due", _c.attempts == 0)
            .values(not_before=self._work.at)
        )
        self._work.promised = self._work.promised or hastened.rowcount > 0

    def kept(self, key: str) -> bool:
        """It was said on another way before its time came: as if it had never been promised."""
        return _kept.changed(self._work.connection, k=key) == 1

    def wait_for(self, promise: Promise) -> None:
        """Nobody has written in that chat yet, and the platform lets nobody else begin: looked at again twice a day."""
        again = self._work.at + timedelta(hours=12)
        self._set(promise, state="due", not_before=again, attempts=0, error=UNMET, lease_owner=None)

    def forward(self, promise: Promise, to: Address) -> None:
        """To the same person on another platform, for which it is rendered anew."""
        anew = {"request": None, "attempts": 0, "error": None, "lease_owner": None, "lease_until": None}
        self._set(promise, state="due", recipient=str(to), **anew)
        self._work.promised = True

    def release(self, to: Address) -> None:
        """Somebody has written there: what waited for it goes out."""
        freed = self._work.connection.execute(
            update(promises)
            .where(_c.recipient == str(to), _c.state == "due", _c.error == UNMET)
            .values(not_before=self._work.at, error=None)
        )
        self._work.promised = self._work.promised or freed.rowcount > 0

    def unsay(self, key: str) -> bool:
        """Its reason is gone before it was sent: nobody hears of it. False where it has been sent."""
        changed = self._work.connection.execute(
            update(promises)
            .where(_c.key == key, _c.state == "due", _c.attempts == 0)
            .values(state="expired", settled_at=self._work.at)
        )
        return changed.rowcount > 0

    def claim(self, owner: str, lease_seconds: float, limit: int, away: Sequence[str] = ()) -> list[Promise]:
        """Take what is due, by compare and set, in the order in which it is to be said.

        What goes to a platform that is `away` from this process is left to another one.
        """
        now = self._work.at
        until = now + timedelta(seconds=lease_seconds)
        rows = _claim(tuple(away))(
            self._work.connection, now=now, absurd=now + FARTHEST, many=limit, owner=owner, until=until
        )
        return [_promise(row[:-1]) for row in sorted(rows, key=lambda row: (not row[-1], row[0]))]

    def freeze(self, rendered: Sequence[tuple[Promise, str]]) -> list[Promise]:
        """Keep the rendered requests: every later attempt sends these very bytes."""
        if rendered:
            _freeze.many(self._work.connection, [{"row": one.id, "text": text} for one, text in rendered])
        return [replace(one, request=text) for one, text in rendered]

    def sent(self, done: Sequence[tuple[Promise, Receipt]]) -> None:
        """Done, each unless its lease was lost to another process meanwhile."""
        rows = [
            {
                "row": one.id,
                "seen": one.attempts,
                "receipt_": receipt.message_id or None,
                "now": self._work.at,
            }
            for one, receipt in done
        ]
        _done.many(self._work.connection, rows)

    def again(self, promise: Promise, not_before: datetime, error: str) -> bool:
        """Later, after an attempt that failed."""
        return self._set(
            promise, state="due", not_before=not_before, error=error, lease_owner=None, lease_until=None
        )

    def held_back(self, promise: Promise, not_before: datetime) -> bool:
        """Later, without an attempt: it was nobody's turn yet."""
        return self._set(
            promise,
            state="due",
            not_before=not_before,
            attempts=promise.attempts - 1,
            lease_owner=None,
            lease_until=None,
        )

    def dead(self, promise: Promise, error: str) -> bool:
        return self._set(promise, state="dead", error=error, settled_at=self._work.at)

    def expire(self) -> int:
        """Record what may no longer be sent. Returns how many."""
        statement = (
            update(promises)
            .where(
                or_(_c.state == "due", and_(_c.state == "sending", _c.lease_until <= self._work.at)),
                _c.expires.is_not(None),
                _c.expires <= self._work.at,
            )
            .values(state="expired", settled_at=self._work.at)
        )
        return self._work.connection.execute(statement).rowcount

    def forget(self, before: datetime) -> int:
        """What was settled before that moment keeps its key, so that it is not said again, and loses its words.

        Messages quote people: who asked for leave, what a branch answered. Returns how many.
        """
        statement = (
            update(promises)
            .where(_c.settled_at < before, _c.recipient != FORGOTTEN)
            .values(recipient=FORGOTTEN, reply=reply_to_json(NOTHING), request=null(), payload=null())
        )
        return self._work.connection.execute(statement).rowcount

    def of(
        self, to: Address | None = None, first: datetime | None = None, last: datetime | None = None
    ) -> list[Promise]:
        """What was promised, in order: to one address, within a time."""
        statement = select(*_READ_MORE).order_by(_c.not_before, _c.id)
        if to is not None:
            statement = statement.where(_c.recipient == str(to))
        if first is not None:
            statement = statement.where(_c.not_before >= first)
        if last is not None:
            statement = statement.where(_c.not_before <= last)
        return [_promise(tuple(row)) for row in self._work.connection.execute(statement)]

    def last_to(self, to: Address, since: datetime) -> tuple[Reply, datetime] | None:
        """What was said unasked to somebody last since then, and when."""
        rows = _last_unasked(self._work.connection, to=str(to), since=since, now=self._work.at)
        return (reply_from_json(rows[0][0]), rows[0][1]) if rows else None

    def told_since(self, to: Address, since: datetime) -> list[Reply]:
        """All that was said unasked to somebody since then, the newest last."""
        rows = _all_unasked(self._work.connection, to=str(to), since=since, now=self._work.at)
        return [reply_from_json(row[0]) for row in rows]

    def counts(self) -> dict[str, int]:
        """How many are in which state."""
        rows = self._work.connection.execute(select(_c.state, func.count()).group_by(_c.state))
        return {str(row[0]): int(row[1]) for row in rows}

    def _set(self, promise: Promise, **values: object) -> bool:
        """Change a claimed row, unless its lease went to somebody else."""
        statement = update(promises).where(
            _c.id == promise.id, _c.attempts == promise.attempts, _c.state == "sending"
        )
        return self._work.connection.execute(statement.values(values)).rowcount == 1


def _keys_from(beginning: str) -> dict[str, str]:
    """As a range: keys are kept for ever, and LIKE would go through them all."""
    return {"first": beginning, "beyond": beginning + chr(sys.maxunicode)}


def _promise(row: Row) -> Promise:
    (
        id_,
        key,
        recipient,
        reply,
        payload,
        not_before,
        expires,
        attempts,
        request,
        in_hours,
        state,
        settled_at,
    ) = row
    return Promise(
        id_, key, Address.parse(recipient), reply_from_json(reply, payload), not_before, expires, attempts, request or "",
        in_hours, state, settled_at,
    )  # fmt: skip
