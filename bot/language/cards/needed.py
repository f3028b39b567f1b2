"""What a matter cannot be dealt with without: asked for once more where it is still missing, even after a yes."""

from collections.abc import Mapping

from bot.language.intents import Intent, Reading
from bot.language.slots.leave import UNTIL_WHEN

ANYTHING = "needed"
"""What such a question lacks; the dialogue may know it, and then does not ask."""
_DAY, _MEETING = "请问是哪一天？", "请问是哪个会或哪项学习？"
_OF_A_MEETING = {"event": _MEETING, "date": _DAY}

NEEDED: Mapping[Intent, Mapping[str, str]] = {
    Intent.LEAVE: {"date from": "请问是哪一天、什么活动请假？"},
    Intent.LOG_STUDY: {"date": _DAY},
    Intent.LOG_MEETING: _OF_A_MEETING,
    Intent.PLAN_MEETING: _OF_A_MEETING,
    Intent.MOVE_MEETING: {
        "event": _MEETING,
        "date": "请问是原定哪一天的？",
        "to time place topic lecturer": "请问改到哪一天？",
    },
    Intent.CANCEL_MEETING: {"event": _MEETING, "date": "请问是原定哪一天的？"},
    Intent.LOG_ACTIVITY: {"date": _DAY},
    Intent.LOG_TALK: {"names by": "请问和哪几位同志谈的？", "date": _DAY},
    Intent.LOG_BALLOTS: {
        "name": "请问是哪位同志的述职测评？",
        "group": "请说明是哪一方的测评，例如“张华述职测评，机关党委好4票”。",
    },
    Intent.APPLY_STAR: {"star": "请问申报几星？"},
    Intent.ADD_FINDING: {"text": "请问是什么问题？"},
    Intent.REGRADE_ITEM: {"severity": "请问改成哪一级：一般、较重，还是严重？"},
    Intent.GRADE: {"branch": "请问是哪个支部？", "points": "请问打几分？"},
}
"""For each slot, or several of which one is enough, the question that asks for it."""


def lacking(reading: Reading) -> str | None:
    """The question for the first thing that is missing; None where nothing is."""
    for slots, asks in NEEDED.get(reading.intent, {}).items():
        if reading.slots.keys().isdisjoint(slots.split()):
            return asks
    has_no_end = reading.intent is Intent.LEAVE and "from" in reading.slots and "to" not in reading.slots
    return UNTIL_WHEN if has_no_end else None
