"""Where we may speak: some platforms let a bot say something only in a chat in which somebody has written to it."""

from typing import TYPE_CHECKING

from sqlalchemy import bindparam, select

from bot.chat import Address
from bot.store.chat_tables import chats
from bot.store.dialects import insert_once
from bot.store.prepared import Prepared

if TYPE_CHECKING:
    from bot.store.work import Work

_open = insert_once(chats, ("address", "since"))
_find = Prepared(select(chats.c.since).where(chats.c.address == bindparam("a")))


class Chats:
    def __init__(self, work: "Work") -> None:
        self._work = work

    def open(self, address: Address) -> None:
        """Somebody wrote here; the first time, what waited for that goes out. One member opens a group for all."""
        for chat in dict.fromkeys((address.conversation, address)):
            if _open.changed(self._work.connection, address=str(chat), since=self._work.at):
                self._work.promises.release(chat)

    def is_open(self, address: Address) -> bool:
        return bool(_find(self._work.connection, a=str(address)))

    def all_open(self) -> frozenset[str]:
        """The addresses, as they are written."""
        return frozenset(self._work.connection.execute(select(chats.c.address)).scalars())
