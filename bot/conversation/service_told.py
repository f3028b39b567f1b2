"""A service as it is to stand in the books, without what was only told around it."""

from collections.abc import Sequence

from bot.conversation.router import Message
from bot.language.marking.cues import Cue
from bot.language.slots.service_words import ends_with_his_company, is_only_of_them, what_it_was_for


def its_topic(message: Message) -> str:
    """What has had its yes stays."""
    topic = str(message.slots.get("topic", ""))
    return topic if message.confirmed else what_it_was_for(topic, message.said)


def went_without_him(message: Message, names: Sequence[str]) -> bool:
    return not message.alone and is_only_of_them(names, message.said)


def went_with_them(message: Message, names: Sequence[str]) -> bool:
    return message.says(Cue.TOGETHER) or ends_with_his_company(names, message.said)
