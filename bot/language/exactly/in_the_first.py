"""…看了一个半小时，能算学时不; 催一下十九支部，台账赶快归档: what was read as a second matter, and is part of the first."""

from dataclasses import replace

from bot.language.intents import Intent, Understanding
from bot.language.phrase import phrase

_WHETHER_IT_COUNTS = phrase("算[^，。]{0,3}(?:学时|志愿)")
_TO_HURRY = phrase("^(?!.*(?:[导给发]我|导出|一份)).*(?:催|提醒).*(?:赶[快紧]|抓紧|尽快)")


def without_what_is_in_it(text: str, read: Understanding) -> Understanding:
    """The answer to a study or a service says what it counts as; and the papers that somebody is urged about are not sent."""
    if len(read.readings) != 2 or read.parts:
        return read
    first, second = read.readings
    is_told = first.intent in (Intent.LOG_STUDY, Intent.LOG_ACTIVITY) and second.intent is Intent.QUERY_RULE
    is_urged = first.intent is Intent.NOTIFY and second.intent is Intent.EXPORT
    if (is_told and _WHETHER_IT_COUNTS.search(str(second.slots.get("topic", "")))) or (
        is_urged and _TO_HURRY.match(text)
    ):
        return replace(read, readings=(first,))
    return read
