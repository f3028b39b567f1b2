"""Said to the card of a plan: what those who come are to bring; that it is moved, and not called off [decision 160]."""

from collections.abc import Sequence
from datetime import date

from bot.language.intents import Intent, Reading
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase
from bot.language.slots.changes import in_that_week
from bot.language.slots.telling import to_be_said

_BIDS_THEM = phrase("(?:另外|还有|对了|顺便|，)*(?:[请让叫]|提醒)(?:大家|他们|各位)([^，。]{2,20})。?")
_RATHER_MOVED = phrase(f"(?:提前|推迟|顺延|改期|挪|推|延)[到至]{DAY}|(?:不取消|别取消|不停).*改[到在]{DAY}")


def as_it_is_now(said: Said, shown: Sequence[Reading]) -> Reading | None:
    """None where the words are neither."""
    if len(shown) != 1:
        return None
    (plan,) = shown
    bidden = _BIDS_THEM.fullmatch(said.words)
    if bidden and plan.intent in (Intent.PLAN_MEETING, Intent.MOVE_MEETING) and to_be_said(said.words):
        note = "，".join(dict.fromkeys(filter(None, (plan.slots.get("note"), bidden[1]))))
        return Reading(plan.intent, {**plan.slots, "notify": True, "note": note})
    moved = _RATHER_MOVED.search(said.text)
    is_of_it = said.event_code() in (None, plan.slots.get("event")) and "date" in plan.slots
    if moved is None or plan.intent is not Intent.CANCEL_MEETING or not is_of_it:
        return None
    new, time = said.part(said.text[moved.end() - 1 :]).aside(), said.time()
    to = in_that_week(
        new, said.marks.value(new.text[0]), date.fromisoformat(plan.slots["date"]), new.day(Tense.FUTURE)
    )
    which = {name: plan.slots.get(name) for name in ("event", "date", "group")}
    return reading(Intent.MOVE_MEETING, **which, to=to, time=time and time.at) if to else None
