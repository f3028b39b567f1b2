"""Who knows more: named by the roster, where the bot does not know."""

from bot import refusals
from bot.chat import Reply
from bot.conversation.router import Message
from bot.domain import permissions
from bot.domain.people import ROLE_NAMES, Office, Person, Role
from bot.domain.refusal import LeaveKnown, LoggedAbsent, NoLeaveToPassOn, NotAllowed, Refusal
from bot.language.intents import Intent

NOT_DONE = "没有办，原因已私信您。"
_WORTH_PASSING_ON = frozenset(
    {Intent.LOG_ACTIVITY, Intent.LOG_MEETING, Intent.EXTEND_ITEM, Intent.OBJECT_ITEM}
)
"""What he knows, and another has to enter."""


def secretary(message: Message) -> str:
    """The name of the secretary of the sender's branch, or of the one named; empty when it is the sender, or nobody."""
    branch = str(message.slots.get("branch", message.sender.branch_on(message.today)))
    return next((one.name for one in _secretaries(message, branch) if one != message.sender), "")


def secretary_of(message: Message, branch: str) -> str:
    return next((one.name for one in _secretaries(message, branch)), "")


def _secretaries(message: Message, branch: str) -> list[Person]:
    today = message.today
    its_people = message.roster.members(branch, today)
    return [one for one in its_people if Office.SECRETARY in one.offices_on(today)]


def to_ask(message: Message) -> str:
    """支部书记张华，或机关党委办公室吴敏: by the roster; the office is there also where nobody is named for it."""
    of_the_organ = message.sender.roles & permissions.OVERSEEING and "branch" not in message.slots
    known, above = "" if of_the_organ else secretary(message), office(message)
    return f"{message.slots.get('branch', '支部')}书记{known}，或{above}" if known else above


def refusal(message: Message, reason: Refusal) -> Reply:
    """Who may not do a thing hears the name of somebody who may; a group is told no names."""
    if message.address.chat and _tells_of_records(message, reason):
        return Reply(refusals.sentence(reason), aside=NOT_DONE)
    if type(reason) is not NotAllowed or message.address.chat:
        return Reply(refusals.sentence(reason))
    own = message.slots.get("branch", message.sender.branch) == message.sender.branch
    if own and reason.who == "其他支部的检查员":
        return Reply(f"{refusals.sentence(reason)}那是您所在的支部，按规定回避。")
    names = [secretary(message)] if own and reason.who.startswith("支部书记") else []
    for role in (Role.ORGAN_OFFICE, Role.FULL_TIME_DEPUTY, Role.ORGAN_SECRETARY):
        if ROLE_NAMES[role] in reason.who or reason.who.endswith("机关党委"):
            names += [
                one.name for one in message.roster.holders(role, message.today) if one != message.sender
            ]
    name = next(filter(None, names), "")
    offer = "要我转告，请回复“转告”。" * (message.intent in _WORTH_PASSING_ON)
    return Reply(
        f"这件事由{reason.who}办理，可以找{name}同志。{offer}" if name else refusals.sentence(reason)
    )


def _tells_of_records(message: Message, reason: Refusal) -> bool:
    """Where the answer is not for a group, neither is why there is none."""
    route = message.routes.get(message.reading)
    is_private = route is not None and bool(route.in_group) and not isinstance(reason, NotAllowed)
    return is_private or isinstance(reason, LoggedAbsent | LeaveKnown | NoLeaveToPassOn)


def office(message: Message) -> str:
    """机关党委办公室吴敏"""
    roles = (Role.ORGAN_OFFICE, Role.FULL_TIME_DEPUTY)
    held = [
        (ROLE_NAMES[role], person.name)
        for role in roles
        for person in message.roster.holders(role, message.today)
    ]
    where, who = next(
        (one for one in held if one[1] != message.sender.name), (ROLE_NAMES[Role.ORGAN_OFFICE], "")
    )
    return f"{'' if where.startswith('机关党委') else '机关党委'}{where}{who}"
