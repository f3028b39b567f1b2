"""二组, 支委: a list for some of a branch, where whoever asks may know each of them by name [decision 63]."""

from dataclasses import dataclass

from bot import wording
from bot.conversation.router import Message
from bot.domain import permissions
from bot.domain.people import Person


@dataclass(frozen=True, slots=True)
class Some:
    """What they are `called` in an answer."""

    called: str
    people: frozenset[Person]


def some_of(message: Message, branch: str) -> Some | None:
    """None where all are meant; also where a number of so few would tell him who they are."""
    circle, today = message.circle, message.today
    if circle.is_everybody:
        return None
    people = frozenset(one for one in message.roster.members(branch, today) if circle.holds(one, today))
    if not people or not all(permissions.may_read_records(message.sender, one, today) for one in people):
        return None
    whose = "" if branch == message.sender.branch else branch
    return Some(
        whose + (wording.group_name(circle.group) if circle.group else "") + "支委中" * circle.committee,
        people,
    )
