"""11号的学习补了，昨天学的，两小时: the second half tells when and how long, and of no study besides."""

from collections.abc import Sequence

from bot.language.intents import Intent, Reading
from bot.language.phrase import phrase

_TELLS_WHEN = phrase(
    "^(?!.*(?:自学|另外|[还又也]学)).*补.*[，。 ](?:是|我是?)?[^，。 ]{2,7}[学看]的(?:[，。 ]|$)"
)


def one_make_up(readings: Sequence[Reading], words: str) -> Sequence[Reading]:
    if [one.intent for one in readings] != [Intent.MAKE_UP, Intent.LOG_STUDY] or not _TELLS_WHEN.search(
        words
    ):
        return readings
    made_up, studied = readings
    told = {name: studied.slots[name] for name in ("minutes", "topic") if name in studied.slots}
    return [Reading(made_up.intent, {**told, **made_up.slots})]
