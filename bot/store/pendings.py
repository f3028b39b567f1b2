"""What waits for an answer: one confirmation or question per person and chat."""

from dataclasses import asdict, dataclass, field, fields
from datetime import datetime
from enum import StrEnum, unique
from typing import TYPE_CHECKING, Any

from sqlalchemy import bindparam, delete, select

from bot.store.dialects import put
from bot.store.prepared import Prepared
from bot.store.tables import pendings

if TYPE_CHECKING:
    from bot.store.work import Work


@unique
class Beside(StrEnum):
    """What else is kept of a chat, each in a row of its own: no two may share one, or they overwrite each other."""

    LAST_QUESTION = "?"
    SUBJECT = "="
    LAST_EXCHANGE = "<"
    LAST_DEED = "+"
    WAY_BACK = "^"
    PIECES = "&"
    SET_ASIDE = "!"

    def of(self, address: object, place: int = 0) -> str:
        """The key of that row; `place` where there is a pile of them."""
        return f"{address}{self.value}{place or ''}"


@dataclass(frozen=True, slots=True)
class Pending:
    """`shown` is the title of a card that waits for a yes, `question` what was asked; one of them is empty.

    `readings` are `{"intent": …, "slots": {…}}`; `choices` are [label, slots, sentence, readings]; `fills` is the slot that free
    words go into, `name_into` a sentence with a blank for a name; `token` marks the card's buttons.
    """

    address: str
    shown: str
    question: str
    readings: list[dict[str, Any]]
    token: str
    asked_at: datetime
    expires_at: datetime
    choices: list[list[Any]] = field(default_factory=list)
    fills: str = ""
    name_into: str = ""


_NAMES = tuple(one.name for one in fields(Pending))
_get = Prepared(select(*(pendings.c[name] for name in _NAMES)).where(pendings.c.address == bindparam("a")))
_put = put(pendings, "address", _NAMES[1:])
_forget = Prepared(
    delete(pendings).where(pendings.c.expires_at < bindparam("before", type_=pendings.c.expires_at.type))
)
_drop = Prepared(delete(pendings).where(pendings.c.address == bindparam("a")))


class Pendings:
    """By the text form of an address."""

    def __init__(self, work: "Work") -> None:
        self._work = work
        self._nothing_at = ""  # nearly always nothing waits, and in a private chat that is asked twice

    def get(self, address: str) -> Pending | None:
        if address == self._nothing_at:
            return None
        rows = _get(self._work.connection, a=address)
        if not rows:
            self._nothing_at = address
            return None
        kept: dict[str, Any] = dict(zip(_NAMES, rows[0], strict=True))
        kept |= {name: kept[name] or "" for name in ("shown", "question", "name_into", "fills")}
        return Pending(**kept)

    def put(self, pending: Pending) -> Pending | None:
        """Keep it; returns the one it replaces."""
        replaced = self.get(pending.address)
        self._nothing_at = ""
        _put(self._work.connection, **asdict(pending))
        return replaced

    def undone(self) -> None:
        """What was dropped may be back."""
        self._nothing_at = ""

    def forget(self, before: datetime) -> int:
        """Drop what lapsed before that moment: its words are not kept longer than they may be."""
        return _forget.changed(self._work.connection, before=before)

    def drop(self, address: str) -> None:
        _drop(self._work.connection, a=address)
