"""绑定支部: a branch's own group conversation, and where what concerns the whole branch is said."""

from bot.affairs.house import House
from bot.chat import Address
from bot.domain.people import Person
from bot.domain.permissions import require_binding
from bot.store.work import Work


def bind(work: Work, by: Person, branch: str, conversation: Address) -> None:
    """Raises NotAllowed: neither its secretary nor the office; or it is another branch's already."""
    require_binding(by, branch, work.today)
    require_binding(by, work.bound_chats.whose(conversation) or branch, work.today)
    work.bound_chats.bind(conversation, branch)


def unbind(work: Work, by: Person, conversation: Address) -> bool:
    """False where it was bound to nothing."""
    require_binding(by, work.bound_chats.whose(conversation) or by.branch, work.today)
    return work.bound_chats.leave(conversation)


def where(work: Work, house: House, person: Person) -> Address:
    """Where this person hears what everybody in his branch hears: in its conversation on his platform, else in private."""
    private = work.people.reach(person)
    if private.platform in house.private_only:  # whatever was bound while notices still reached groups
        return private
    return work.bound_chats.of(person.branch, private.platform) or private
