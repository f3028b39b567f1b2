"""党课跟主题党日一起搞，我来讲: what is said once of several plans, or of several reminders, and holds for each."""

from collections.abc import Callable, Sequence
from dataclasses import replace

from bot.domain.activity import Event
from bot.language.intents import Intent, Reading, Understanding
from bot.language.marking.marks import EVENT, NAME
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase
from bot.language.slots.apart import each

MOST = 4
_AS_ONE = phrase("一[起块并]|合并|合在")
_IN_A_ROW = phrase("接着|连着|随后")


def for_each(
    said: Said, several: Sequence[Reading], narrowed: Callable[[Said, Reading], Reading]
) -> tuple[Reading, ...]:
    """Of what each would have alone: who lectures is said of the lecture, a term of all who are reminded."""
    shared = _time_and_place(several) if _AS_ONE.search(said.words) else {}
    rooms = {one.slots["place"] for one in several if "place" in one.slots}
    if len(rooms) == 1 and _IN_A_ROW.search(said.words) and _time_and_place(several):
        shared.setdefault("place", rooms.pop())
    found = []
    for one in several:
        lecture = one.slots.get("event") == Event.PARTY_LECTURE
        kept = ("until",) if one.intent is Intent.NOTIFY else ("lecturer",) * lecture
        more = {name: value for name, value in narrowed(said, one).slots.items() if name in kept}
        found.append(Reading(one.intent, {**shared, **one.slots, **more}))
    return tuple(found)


_LECTURES = phrase(f"(?<![跟和听给是])(?:(?P<he>{NAME})|我)(?:自己|亲自|来)*主?讲(?P<it>{EVENT})")


def with_its_lecturer(said: Said, read: Understanding) -> Understanding:
    """今天支委会全到，下周一我讲党课: of the one lecture, which is planned."""
    lectures = [one for one in read.readings if one.slots.get("event") == Event.PARTY_LECTURE]
    found = _LECTURES.search(said.text) if [one.intent for one in lectures] == [Intent.PLAN_MEETING] else None
    if found is None or said.marks.value(found["it"]).event is not Event.PARTY_LECTURE:
        return read
    who = said.marks.value(found["he"]).person if found["he"] else said.speaker
    plan = reading(Intent.PLAN_MEETING, **{"lecturer": who and who.name, **lectures[0].slots})
    return replace(read, readings=tuple(plan if one is lectures[0] else one for one in read.readings))


def _time_and_place(plans: Sequence[Reading]) -> dict[str, str]:
    """Of meetings that are held as one."""
    one_day = len({one.slots.get("date") for one in plans} - {None}) == 1
    return {
        name: one.slots[name]
        for one in plans
        for name in ("date", "time", "place")
        if one_day and name in one.slots
    }


def of_each_named(said: Said, asked: Reading) -> tuple[Reading, ...]:
    """汪丽雷涛补了没, 党员大会和党课哪些支部没开: half an answer would pass for the whole."""
    slots = asked.slots
    if (
        slots.get("what") in ("owed", "held", "veto")
        and len(branches := slots.get("branches", ())[:MOST]) > 1
    ):
        return tuple(Reading(asked.intent, {**slots, "branch": one, "branches": [one]}) for one in branches)
    if (
        asked.intent is not Intent.QUERY_MISSING
        or "events" in slots
        or slots.get("what", "behind") != "behind"
    ):
        return (asked,)
    people = [one.name for part in each(said, NAME)[:MOST] for one in part.known()[:1]]
    events = [code for part in each(said, EVENT)[:MOST] if (code := part.event_code())]
    slot, named = ("name", people) if "name" in slots else ("event", events)
    if slots.get(slot) not in named:
        return (asked,)
    return tuple(Reading(asked.intent, {**slots, slot: one}) for one in dict.fromkeys(named))


_ONE_SITTING = phrase(f"{EVENT}[是都也]*(?:{_AS_ONE.pattern})|(?<![不没是])合并[开召上办搞举进]")


def were_held_as_one(said: Said) -> bool:
    """Not one after the other."""
    return said.has(_ONE_SITTING)
