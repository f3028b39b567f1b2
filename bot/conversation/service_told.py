"""Whether he who tells of a service has taken part in it."""

from collections.abc import Sequence

from bot.conversation.router import Message
from bot.language.marking.cues import Cue
from bot.language.slots.service_words import ends_with_his_company, is_only_of_them


def went_without_him(message: Message, names: Sequence[str]) -> bool:
    return not message.alone and is_only_of_them(names, message.said)


def went_with_them(message: Message, names: Sequence[str]) -> bool:
    return message.says(Cue.TOGETHER) or ends_with_his_company(names, message.said)
