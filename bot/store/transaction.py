"""What all share who are committed together: one message on PostgreSQL, everybody who waits on SQLite."""

from dataclasses import dataclass, field
from datetime import date

from sqlalchemy.engine import Connection

from bot.domain.activity import Activity
from bot.store.types import Columns


@dataclass(slots=True)
class Transaction:
    """A connection with BEGIN said, and what has been learned on it: nobody else changes that before the commit."""

    connection: Connection
    apart: bool = True
    """Whatever is undone is undone alone. Otherwise all who are together begin anew, apart, once something has to be (`Undone`)."""
    roster_version: int | None = None  # None: not asked yet
    chain_end: tuple[int, str] | None = None
    """Number and hash of the last audit row of this transaction."""
    chained: list[Columns] = field(default_factory=list)
    """The audit rows themselves, and with them the chain's head, are written once for all, before the commit."""
    days: dict[tuple[object, ...], list[Activity]] = field(default_factory=dict)
    """What stands for a branch on some days: thirty who sign in to one meeting read it once. Any change to a meeting clears it."""
    asked_off: dict[tuple[str, date], set[int]] = field(default_factory=dict)
    """Likewise who of a branch has ever asked for leave of just that day. Any new leave clears it."""

    def known(self) -> "Known":
        """What stands so far, to come `back_to` when a message fails."""
        return self.roster_version, self.chain_end, len(self.chained)

    def back_to(self, known: "Known") -> None:
        self.roster_version, self.chain_end, chained = known
        del self.chained[chained:]
        self.days.clear()


class Undone(BaseException):
    """Something has to be undone where no savepoint was set. Nobody on the way catches it."""


Known = tuple[int | None, tuple[int, str] | None, int]
