"""绑定支部: which group conversation is a branch's own. What concerns all its members is said there once."""

from typing import TYPE_CHECKING

from sqlalchemy import bindparam, delete, select

from bot.chat import Address
from bot.store.chat_tables import bound_chats
from bot.store.dialects import put
from bot.store.prepared import Prepared
from bot.store.tables import branches

if TYPE_CHECKING:
    from bot.store.work import Work

_c = bound_chats.c
_put = put(bound_chats, ("branch_id", "platform"), ("chat", "bound_by", "bound_at"))
_find = Prepared(select(_c.chat).where(_c.branch_id == bindparam("b"), _c.platform == bindparam("p")))
_whose = Prepared(
    select(branches.c.name)
    .join(bound_chats, _c.branch_id == branches.c.id)
    .where(_c.platform == bindparam("p"), _c.chat == bindparam("chat"))
)
_leave = Prepared(delete(bound_chats).where(_c.platform == bindparam("p"), _c.chat == bindparam("chat")))


class BoundChats:
    """One conversation for each branch and platform."""

    def __init__(self, work: "Work") -> None:
        self._work = work

    def bind(self, conversation: Address, branch: str) -> None:
        """From now on it is this branch's, and no other one's."""
        self.leave(conversation)
        _put(
            self._work.connection,
            branch_id=self._work.people.branch_id(branch),
            platform=conversation.platform,
            chat=conversation.chat,
            bound_by=self._work.origin.actor,
            bound_at=self._work.at,
        )
        self._work.audit.note("chat_bound", f"branch:{branch}", None, conversation.chat)

    def leave(self, conversation: Address) -> bool:
        """It is nobody's any more. False where it was not."""
        return _leave.changed(self._work.connection, p=conversation.platform, chat=conversation.chat) > 0

    def of(self, branch: str, platform: str) -> Address | None:
        """The branch's conversation on that platform."""
        rows = _find(self._work.connection, b=self._work.people.branch_id(branch), p=platform)
        return Address(platform, "", rows[0][0]) if rows else None

    def whose(self, conversation: Address) -> str | None:
        """The branch that it is bound to."""
        rows = _whose(self._work.connection, p=conversation.platform, chat=conversation.chat)
        return rows[0][0] if rows else None
