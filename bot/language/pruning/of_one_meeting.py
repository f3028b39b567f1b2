"""A report or a plan is read once more without what is said of other meetings and other days [decision 79, 133]."""

from dataclasses import replace

from bot.language.intents import Intent, Understanding
from bot.language.marking.said import Said
from bot.language.pruning.one_by_one import Read
from bot.language.pruning.other_meetings import (
    before_next_week,
    without_other_meetings,
    without_the_term_for_leave,
)

_OF_MEETINGS = frozenset({Intent.LOG_MEETING, Intent.PLAN_MEETING})
_RESEMBLE_THEM = frozenset({Intent.OTHER, Intent.QUERY_MISSING, Intent.QUERY_CALENDAR})
_OF_A_PLAN = frozenset({Intent.PLAN_MEETING, Intent.MOVE_MEETING, Intent.CANCEL_MEETING})


def of_one_meeting(said: Said, as_said: Understanding, read: Read) -> Understanding | None:
    """What is left is plainly a report or a plan."""
    term = without_the_term_for_leave(said)
    words = term or (
        without_other_meetings(said) if _intents(as_said) <= _OF_MEETINGS | _RESEMBLE_THEM else None
    )
    anew = read(words) if words else None
    if (
        words
        and anew
        and anew.asked is None
        and _intents(anew) <= _OF_MEETINGS | ({Intent.NOTIFY} if term else set())
    ):
        return replace(anew, stands=anew.stands or words)
    return _without_next_week(said, as_said, read)


def _without_next_week(said: Said, as_said: Understanding, read: Read) -> Understanding | None:
    """Nothing of it gets into today's record; a plan that was read in its place stays beside it."""
    one_matter = (
        _intents(as_said) in ({Intent.LOG_MEETING}, {Intent.MOVE_MEETING}) and not as_said.readings[1:]
    )
    halves = before_next_week(said) if one_matter and not said.in_its_mood().asks else None
    report = read(halves[0]) if halves else None
    if (
        halves is None
        or report is None
        or report.asked is not None
        or _intents(report) != {Intent.LOG_MEETING}
    ):
        return None
    if _intents(as_said) <= _OF_A_PLAN:
        plan = read(halves[1])
        is_plain = plan.asked is None and _intents(plan) <= _OF_A_PLAN
        return Understanding((*report.readings, *plan.readings)) if is_plain else None
    return replace(report, stands=report.stands or halves[0], left_out=halves[1].rstrip("。"))


def _intents(read: Understanding) -> set[Intent]:
    return {one.intent for one in read.readings}
