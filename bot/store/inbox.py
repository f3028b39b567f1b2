"""What was heard, each once; and what was answered, so that a repeated delivery gets the same answer."""

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import date, datetime, time
from typing import TYPE_CHECKING

from sqlalchemy import bindparam, delete, func, null, select, update

from bot.chat import COURTESIES, Incoming, Reply
from bot.ground.clock import ZONE
from bot.store.coding import incoming_from_json, incoming_to_json, reply_from_json, reply_to_json
from bot.store.dialects import insert_once
from bot.store.prepared import Prepared
from bot.store.tables import inbox

if TYPE_CHECKING:
    from bot.store.work import Work

IN_PASSING = 4
"""So many courtesies are looked past."""

_hear = insert_once(inbox, ("key", "address", "received_at", "answer"))
_accept = insert_once(inbox, ("key", "address", "received_at", "incoming"))
_settle = Prepared(
    update(inbox)
    .where(inbox.c.key == bindparam("k"))
    .values(answer=bindparam("a", type_=inbox.c.answer.type), incoming=null())
)
_answer = Prepared(select(inbox.c.answer).where(inbox.c.key == bindparam("k")))
_last_answer = Prepared(
    select(inbox.c.answer, inbox.c.received_at)
    .where(
        inbox.c.address == bindparam("to"),
        inbox.c.received_at >= bindparam("since", type_=inbox.c.received_at.type),
        inbox.c.answer.is_not(None),
    )
    .order_by(inbox.c.received_at.desc())
    .limit(bindparam("most"))
)
_unsettled = Prepared(
    select(inbox.c.key, inbox.c.incoming, inbox.c.received_at)
    .where(
        inbox.c.answer.is_(None),
        inbox.c.incoming.is_not(None),
        inbox.c.received_at <= bindparam("before", type_=inbox.c.received_at.type),
    )
    .order_by(inbox.c.received_at)
)
_forget = Prepared(
    delete(inbox).where(inbox.c.received_at < bindparam("before", type_=inbox.c.received_at.type))
)


@dataclass(frozen=True, slots=True)
class Accepted:
    """Accepted, and not yet answered."""

    key: str
    incoming: Incoming
    received_at: datetime


class Inbox:
    """`key` is the platform's de-duplication key, `Incoming.id`."""

    def __init__(self, work: "Work") -> None:
        self._work = work
        self._overlooked = 0
        self._supposed: list[tuple[Reply, datetime]] = []

    def first_time(self, key: str, reply: Reply, to: str | None = None) -> bool:
        """Write down that this was heard, and what is answered to whom; False when it had been heard before."""
        work = self._work
        answer = reply_to_json(reply)
        return _hear.changed(work.connection, key=key, address=to, received_at=work.at, answer=answer) == 1

    def accept(self, key: str, incoming: Incoming) -> bool:
        """As `first_time`, with the message kept until it is answered: for what is answered after the commit."""
        work, document, to = self._work, incoming_to_json(incoming), str(incoming.address)
        return (
            _accept.changed(work.connection, key=key, address=to, received_at=work.at, incoming=document) == 1
        )

    def settle(self, key: str, reply: Reply) -> None:
        """Keep the answer; the message itself is no longer needed."""
        _settle(self._work.connection, k=key, a=reply_to_json(reply))

    def answer(self, key: str) -> Reply | None:
        rows = _answer(self._work.connection, k=key)
        return reply_from_json(rows[0][0]) if rows and rows[0][0] is not None else None

    def last_answer(self, to: str, since: datetime) -> tuple[Reply, datetime] | None:
        """What was answered last in this chat since then, and when."""
        return next(iter(self.answers(to, since, 1)), None)

    def answers(self, to: str, since: datetime, most: int) -> list[tuple[Reply, datetime]]:
        """The same of several, newest first. A courtesy is no answer."""
        most += self._overlooked
        found = self._answers(to, since, most)
        if any(one in COURTESIES for one, _ in found):
            found = [one for one in self._answers(to, since, most + IN_PASSING) if one[0] not in COURTESIES]
        return found[self._overlooked : most]

    def _answers(self, to: str, since: datetime, most: int) -> list[tuple[Reply, datetime]]:
        rows = _last_answer(self._work.connection, to=to, since=since, most=most)
        return [*self._supposed, *((reply_from_json(answer), at) for answer, at in rows)][:most]

    @contextmanager
    def supposing(self, reply: Reply) -> Iterator[None]:
        """As if that had just been answered, in the chat of this turn."""
        self._supposed.insert(0, (reply, self._work.at))
        try:
            yield
        finally:
            self._supposed.pop(0)

    @contextmanager
    def overlooking(self, newest: int) -> Iterator[None]:
        """As if so many answers had not been given."""
        self._overlooked = newest
        try:
            yield
        finally:
            self._overlooked = 0

    def unsettled(self, before: datetime) -> list[Accepted]:
        """What was accepted before that moment and has no answer yet."""
        rows = _unsettled(self._work.connection, before=before)
        return [Accepted(key, incoming_from_json(document), at) for key, document, at in rows]

    def heard(self, platform: str, since: date) -> int:
        """How many messages came from a platform since that day, as far as they are remembered."""
        began = datetime.combine(since, time(0), ZONE)
        found = select(func.count()).where(
            inbox.c.address.startswith(f"{platform}:"), inbox.c.received_at >= began
        )
        return int(self._work.connection.execute(found).scalar_one())

    def forget(self, before: datetime) -> int:
        """Drop what is older than anybody will deliver again. Returns how many rows."""
        return _forget.changed(self._work.connection, before=before)
