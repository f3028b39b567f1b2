"""谁还欠着补学，替我催催: who is asked for and urged in one breath is urged to do that."""

from dataclasses import replace

from bot.language.intents import Intent, PartSaid, Reading, Understanding

_URGED = frozenset({"make_up", "pledge", "dues"})
_OF_A_MEETING = frozenset({"event", "date", "everybody", "note"})


def of_those_listed(read: Understanding) -> Understanding:
    """As it was, unless a list of who owes is followed by a reminder that names no matter."""
    if len(read.readings) != 2:
        return read
    listed, urged = read.readings
    duty = listed.slots.get("duty") if listed.intent is Intent.QUERY_MISSING else None
    of_nothing = urged.intent is Intent.NOTIFY and urged.slots.get("what") == "event"
    if duty not in _URGED or not of_nothing or not _OF_A_MEETING.isdisjoint(urged.slots):
        return read
    of_that = Reading(Intent.NOTIFY, {**urged.slots, "what": duty})
    parts = tuple(
        PartSaid(one.text, Understanding((of_that,))) if one.understanding.readings == (urged,) else one
        for one in read.parts
    )
    return replace(read, readings=(listed, of_that), parts=parts)
