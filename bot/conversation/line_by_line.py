"""第一个通过，第二个退回: verdicts on the lines of a list of problems."""

from bot.conversation.router import Message
from bot.conversation.which_problem import FRESH
from bot.language.context import pointing
from bot.language.intents import Intent, Reading, Understanding
from bot.language.marking.said import Said
from bot.store.work import Work

_VERDICTS = frozenset({Intent.VERIFY_ITEM, Intent.RETURN_ITEM})


def by_their_lines(message: Message, alone: Understanding, said: Said, work: Work) -> Understanding | None:
    """Of the list that he has just been shown; each verdict is of its own line."""
    text = pointing.as_lines(said.words)
    if text == said.words or message.intent not in _VERDICTS or alone.readings[1:]:
        return None
    found = message.reader.closely(text, message.sender, message.at)
    shown = dict(enumerate(work.cases.shown(str(message.address), message.at - FRESH), 1))
    each = [
        Reading(one.intent, {**one.slots, "item": {"number": shown[line], "guessed": True}})
        for one in found.readings
        if one.intent in _VERDICTS and isinstance(line := one.slots.get("item"), int) and line in shown
    ]
    are_all = found.asked is None and len(each) == len(found.readings) > 1
    return Understanding(tuple(each)) if are_all else None
