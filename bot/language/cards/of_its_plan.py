"""Said to the card of a plan: what those who come are to bring; that it is moved, and not called off [decision 160]."""

from collections.abc import Sequence
from datetime import date

from bot.language.intents import Intent, Reading
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY, PART, TIME
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase
from bot.language.slots.changes import in_that_week
from bot.language.slots.telling import to_be_said

_BIDS_THEM = phrase(
    "(?:另外|还有|对了|顺便|，)*(?:[请让叫]|提醒)(?:大家|他们|各位)([^，。室楼厅点]{2,20})。?"
)
_RATHER_MOVED = phrase(
    f"(?:那就?|还是|要不|[不别]取消了?|，)*(?:提前|推迟|顺延|改期|挪|推|延)[到至](?P<day>{DAY})(?:{PART}|{TIME}|同一时间|[开学吧。])*"
)


def as_it_is_now(said: Said, shown: Sequence[Reading]) -> Reading | None:
    """None where the words are neither."""
    if len(shown) != 1:
        return None
    (plan,) = shown
    bidden = _BIDS_THEM.fullmatch(said.words)
    if bidden and plan.intent in (Intent.PLAN_MEETING, Intent.MOVE_MEETING) and to_be_said(said.words):
        note = "，".join(dict.fromkeys(filter(None, (plan.slots.get("note"), bidden[1]))))
        return Reading(plan.intent, {**plan.slots, "notify": True, "note": note})
    moved = _RATHER_MOVED.fullmatch(said.text)
    if moved is None or plan.intent is not Intent.CANCEL_MEETING or "date" not in plan.slots:
        return None
    new, time = said.part(said.text[moved.start("day") :]).aside(), said.time()
    to = in_that_week(
        new, said.marks.value(new.text[0]), date.fromisoformat(plan.slots["date"]), new.day(Tense.FUTURE)
    )
    which = {name: plan.slots.get(name) for name in ("event", "date", "group")}
    return reading(Intent.MOVE_MEETING, **which, to=to, time=time and time.at) if to else None
