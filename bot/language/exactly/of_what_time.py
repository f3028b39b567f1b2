"""下午学习谁没到, 哪几个月没开支委会: a time that is told without a day or a month."""

from calendar import FRIDAY
from datetime import date

from bot.domain.activity import Event
from bot.language.intents import Intent, Reading, Understanding
from bot.language.marking.cues import Cue
from bot.language.marking.marks import DAY, PART, PERIOD
from bot.language.marking.said import Said, reading


def of_what_time(said: Said, understanding: Understanding) -> Understanding | None:
    """Without it the last one that was logged would be answered."""
    (first,) = understanding.readings
    if (
        first.intent is not Intent.QUERY_MISSING
        or "event" not in first.slots
        or {"period", "what"} & set(first.slots)
    ):
        return None
    if said.says(Cue.WHICH_MONTH) and first.slots.get("branch") != "all":
        return Understanding(
            (
                reading(
                    first.intent,
                    **first.slots,
                    what="owed",
                    period=_since(said.today.replace(month=1, day=1), said),
                ),
            )
        )
    may_be_today = first.slots["event"] != Event.FRIDAY_STUDY or said.today.weekday() == FRIDAY
    if not may_be_today or said.first(PART) is None or said.first(DAY) or said.first(PERIOD):
        return None
    return Understanding((Reading(first.intent, {**first.slots, "period": _since(said.today, said)}),))


def _since(first: date, said: Said) -> dict[str, str]:
    return {"from": str(first), "to": str(said.today)}
