"""还研究了发展党员的事: it is added to the meeting that has just been logged, on a card."""

from bot.conversation.just_said import JUST
from bot.conversation.own_record import last_meeting
from bot.conversation.router import Message
from bot.language.context.one_topic_more import one_topic_more
from bot.language.intents import Intent, Understanding
from bot.language.marking.said import Said, reading
from bot.store.work import Work


def with_one_topic_more(message: Message, said: Said, work: Work) -> Understanding | None:
    """None where he has logged none."""
    more = one_topic_more(said) if message.sender.offices else ""
    last = last_meeting(message, work, JUST) if more else None
    if last is None:
        return None
    topic = "、".join(filter(None, (last.topic, more)))
    return Understanding((reading(Intent.AMEND, record=last.id, topic=topic),))
