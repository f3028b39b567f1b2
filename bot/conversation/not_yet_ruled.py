"""要是孙涛有传票我就批: of the requests that one message names, the one on which it does not rule [decision 205]."""

from bot.conversation.router import Message
from bot.language.context.verdicts import leaves_it_open
from bot.language.intents import Intent


def left_waiting(message: Message) -> str:
    """What he is told of it; empty where it is ruled on."""
    name = message.slots.get("name") if message.intent in (Intent.APPROVE, Intent.REFUSE) else None
    if not name or message.confirmed or message.tap is not None:
        return ""
    is_open = leaves_it_open(message.reader.marked(message.said, message.sender, message.at), str(name))
    return f"{name}的先不办，还在待办里。定下来再告诉我。" if is_open else ""
