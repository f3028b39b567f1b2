"""What was not understood, without names; and what it meant, where somebody told. Only the latter is kept for good."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass, fields
from datetime import date
from typing import TYPE_CHECKING

from sqlalchemy import bindparam, delete, select, update

from bot.domain.people import Saying
from bot.store.dialects import insert_once
from bot.store.prepared import Prepared
from bot.store.saying_tables import sayings

if TYPE_CHECKING:
    from bot.store.work import Work


@dataclass(frozen=True, slots=True)
class KeptSaying:
    """`speaker`: member, branch or organ. `meant`: the code of an intent, empty until somebody tells."""

    id: int
    text: str
    speaker: str
    times: int
    last_on: date
    meant: str
    in_use: bool


_NAMES = tuple(one.name for one in fields(KeptSaying))
_keep = insert_once(sayings, ("text", "speaker", "times", "last_on", "in_use"))
_again = Prepared(
    update(sayings)
    .where(sayings.c.text == bindparam("t"))
    .values(times=sayings.c.times + 1, last_on=bindparam("on", type_=sayings.c.last_on.type))
)


class Sayings:
    def __init__(self, work: "Work") -> None:
        self._work = work

    def keep(self, text: str, speaker: str) -> None:
        """Once more what was said before is one row."""
        connection, today = self._work.connection, self._work.today
        new = _keep.changed(connection, text=text, speaker=speaker, times=1, last_on=today, in_use=False)
        if not new:
            _again(connection, t=text, on=today)

    def all(self) -> list[KeptSaying]:
        """The newest first."""
        statement = select(*(sayings.c[name] for name in _NAMES)).order_by(
            sayings.c.last_on.desc(), sayings.c.id.desc()
        )
        rows = self._work.connection.execute(statement).mappings()
        return [KeptSaying(**{**row, "meant": row["meant"] or ""}) for row in rows]

    def in_use(self) -> tuple[Saying, ...]:
        """What the unit's people are read by."""
        return tuple(Saying(one.text, one.meant) for one in reversed(self.all()) if one.in_use)

    def tell(self, meant: Mapping[int, str]) -> None:
        """What was meant, by number. It counts only once it was tried (`use`)."""
        for number, intent in meant.items():
            self._work.connection.execute(update(sayings).where(sayings.c.id == number).values(meant=intent))

    def use(self, numbers: Collection[int]) -> None:
        """From now on, in every process, people are read by these and no others."""
        connection = self._work.connection
        connection.execute(update(sayings).values(in_use=sayings.c.id.in_(numbers)))
        self._work.people.read_anew()

    def drop(self, numbers: Collection[int]) -> None:
        if numbers:
            self._work.connection.execute(delete(sayings).where(sayings.c.id.in_(numbers)))
            self._work.people.read_anew()

    def forget(self, before: date) -> int:
        """Drop what nobody said again since that day, unless people are read by it. Returns how many."""
        old = delete(sayings).where(sayings.c.last_on < before, sayings.c.in_use.is_(False))
        return self._work.connection.execute(old).rowcount
