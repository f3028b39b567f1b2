"""What those share who read a message piece by piece, beside its usual reading."""

from collections.abc import Callable, Sequence

from bot.conversation.router import Message
from bot.language.intents import Intent, Reading, Sure, Understanding
from bot.language.marking.mood import forwarded

AsUsual = Callable[[], Sequence[Understanding]]


def is_his_own(message: Message) -> bool:
    """Nothing of what must not enter, or is only passed on, is read piece by piece."""
    return message.tap is None and message.intent is not Intent.REFUSE_SECRET and not forwarded(message.text)


def plainly_read(as_usual: AsUsual) -> list[Reading]:
    return [
        one for read in as_usual() if read.asked is None and read.sure is Sure.QUITE for one in read.readings
    ]
