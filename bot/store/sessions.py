"""Who is logged in to the pages, by the digest of a secret that only the browser has."""

import hashlib
from datetime import datetime
from typing import TYPE_CHECKING

from sqlalchemy import bindparam, delete, insert, select

from bot.domain.people import Person
from bot.store.prepared import Prepared
from bot.store.session_tables import sessions

if TYPE_CHECKING:
    from bot.store.work import Work

_c = sessions.c
_begin = Prepared(insert(sessions).values({name: bindparam(name) for name in ("digest", "account", "until")}))
_find = Prepared(select(_c.account, _c.until).where(_c.digest == bindparam("d")))
_end = Prepared(delete(sessions).where(_c.digest == bindparam("d")))
_forget = Prepared(delete(sessions).where(_c.until < bindparam("before", type_=_c.until.type)))


class Sessions:
    def __init__(self, work: "Work") -> None:
        self._work = work

    def begin(self, secret: str, person: Person, until: datetime) -> None:
        _begin(self._work.connection, digest=_digest(secret), account=person.account, until=until)

    def person(self, secret: str) -> Person | None:
        """Whose it is, as long as it lasts and he is on the roster."""
        rows = _find(self._work.connection, d=_digest(secret)) if secret else []
        if not rows or rows[0][1] <= self._work.at:
            return None
        person = self._work.people.roster().person(rows[0][0])
        return person and person.acting_on(self._work.today)

    def end(self, secret: str) -> None:
        _end(self._work.connection, d=_digest(secret))

    def forget(self, before: datetime) -> int:
        """Drop those that ended before that moment."""
        return _forget.changed(self._work.connection, before=before)


def _digest(secret: str) -> str:
    return hashlib.sha256(secret.encode(errors="replace")).hexdigest()
