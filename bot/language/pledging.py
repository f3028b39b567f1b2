"""支委会开完了，顺手把评诺也都评了: what is told beside a meeting is logged beside it, on the same card."""

from bot.language.intents import SAID, Intent, Understanding
from bot.language.phrase import phrase
from bot.language.said import Said, reading

_REVIEWED = phrase(
    "评诺[^，。]{0,14}(?:评[了完过]|[做搞]了|完成)|(?<![究论量署排])(?:[做搞]了|进行了|完成了)评诺|都评诺了"
)


def with_its_pledges(said: Said, read: Understanding) -> Understanding | None:
    """None where they were only talked about."""
    report, *others = read.readings
    if others or said.asks or not _REVIEWED.search(said.words):
        return None
    pledges = reading(
        Intent.LOG_ACTIVITY,
        activity="pioneer_pledge",
        date=report.slots.get("date", said.today),
        **{SAID: said.source},
    )
    of_them_alone = said.words.startswith("评诺")  # the meeting only says where
    if report.intent is Intent.LOG_MEETING and not of_them_alone:
        return Understanding((report, pledges), read.asked)
    in_doubt = report.intent is Intent.LOG_ACTIVITY and read.asked is not None and not read.asked.lacks
    return Understanding((pledges,)) if in_doubt or report.intent is Intent.LOG_MEETING else None
