"""谁还欠着补学，替我催催: who is asked for and urged in one breath is urged to do that."""

from dataclasses import replace

from bot.language.exactly.whose_problem import branches_named
from bot.language.intents import WRITES, Intent, PartSaid, Reading, Understanding
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase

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


_HIS_LEAVE_HURRIED = phrase(
    "^[^催]*我[^，。？ 们]{0,6}假[^催]*[没未不]批[^催不别]*催[催一下他她呗吧啊。 ]*$|(?<![不别没用])催[^，。]{0,6}批我的假[啊吧。]*$"
)


_THEIR_SECRETARIES = phrase("整改[^。？]*[，。 ]催(?:催|一下)?[他她]们")


def _is_a_deed(one: Reading) -> bool:
    return one.intent in WRITES and one.intent is not Intent.NOTIFY


def urged_at_last(said: Said, understanding: Understanding) -> Understanding | None:
    """我的假还没批，催一下: what goes before only says why."""
    if _HIS_LEAVE_HURRIED.search(said.words) and not any(map(_is_a_deed, understanding.readings)):
        return Understanding((reading(Intent.NOTIFY, what="leave"),))
    if said.speaker.roles and said.has(_THEIR_SECRETARIES) and (named := branches_named(said)):
        until = next((one.slots["until"] for one in understanding.readings if "until" in one.slots), None)
        return Understanding(
            tuple(reading(Intent.NOTIFY, what="item", branch=one, until=until) for one in named)
        )
    return None
