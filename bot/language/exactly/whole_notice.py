"""通知大家明天学习改到四点，带笔记本; …在五楼: all that is said to those who are told of a meeting reaches them [decision 141]."""

import re
from dataclasses import replace

from bot.language.exactly.detours import Read
from bot.language.intents import Intent, Reading, Understanding
from bot.language.marking.marks import EVENT, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase

MAY_TELL_ALL = phrase("通知")
_TO_ALL = "(?:请|麻烦|帮我)*通知(?:一?下)?(?:大家|全体党员)"
_TOLD = phrase(
    f"{_TO_ALL}[， ]?(?P<first>[^：]*{EVENT}[^：]*?)。?|(?P<last>[^：]*{EVENT}[^：]*?)，{_TO_ALL}(?:一[下声])?。?"
)
_A_ROOM = phrase(
    "(?:[改还]在|在|改到)(?P<room>[一二三四五六七八九十0-9]{1,2}楼|[1-9][0-9]{2,3}|[大小]法庭)(?:开|上)?(?:学习)?(?=$|[，。 ])"
)
_INSTEAD = phrase("[，。 ]((?:改[为成]|自己|大家)?(?:在家)?自?学[^：]*|改[为成]自学[^：]*)$")
_IS_MOVED = phrase(f"^{EVENT}(?:改|提前|推迟)[到在]{TIME}$")
_IS_NEW = (Intent.PLAN_MEETING, Intent.MOVE_MEETING)


def with_all_that_is_told(said: Said, read: Understanding, anew: Read) -> Understanding:
    """An hour is put on record with it; a room that is none by its name, and what takes its place, go as a note."""
    found = _TOLD.fullmatch(said.text)
    if found is None or read.asked is not None or len(read.readings) != 1 or said.asks:
        return read
    (one,), told = read.readings, said.part(found["first"] or found["last"])
    if (
        one.intent is Intent.CANCEL_MEETING
        and "note" not in one.slots
        and (instead := _INSTEAD.search(told.words))
    ):
        return replace(read, readings=(Reading(one.intent, {**one.slots, "note": instead[1]}),))
    first = told.text.partition("，")[0]
    is_of_it = one.slots.get("what") == "event"
    if one.intent is not Intent.NOTIFY or not (is_of_it or _IS_MOVED.search(first)):
        return read
    if found["first"] and re.search(TIME, first):
        plan = anew(f"{told.words}，通知大家").readings
        if len(plan) == 1 and plan[0].intent in _IS_NEW and {"notify", "time"} <= set(plan[0].slots):
            return Understanding(plan)
    if not is_of_it:
        return read
    room, note = _A_ROOM.search(told.words), one.slots.get("note", "")
    if room is None or room["room"] in note:
        return read
    note = "，".join(filter(None, [f"地点在{room['room']}", note]))
    return replace(read, readings=(Reading(one.intent, {**one.slots, "note": note}),))
