"""What was not understood goes to the administrator's list, in the words it was said with."""

from bot.affairs.misses import not_understood
from bot.conversation.router import Message
from bot.store.work import Work


def keep_as_missed(message: Message, work: Work) -> None:
    not_understood(work, message.house, message.sender, message.said, message.at)
