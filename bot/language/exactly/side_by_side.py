"""党课跟主题党日一起搞，我来讲: what is said once of several plans, or of several reminders, and holds for each."""

from collections.abc import Callable, Sequence

from bot.domain.activity import Event
from bot.language.intents import Intent, Reading
from bot.language.marking.marks import EVENT, NAME
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.apart import each

MOST = 4
_AS_ONE = phrase("一[起块并]|合并|合在")


def for_each(
    said: Said, several: Sequence[Reading], narrowed: Callable[[Said, Reading], Reading]
) -> tuple[Reading, ...]:
    """Of what each would have alone: who lectures is said of the lecture, a term of all who are reminded."""
    shared = _time_and_place(several) if _AS_ONE.search(said.words) else {}
    found = []
    for one in several:
        lecture = one.slots.get("event") == Event.PARTY_LECTURE
        kept = ("until",) if one.intent is Intent.NOTIFY else ("lecturer",) * lecture
        more = {name: value for name, value in narrowed(said, one).slots.items() if name in kept}
        found.append(Reading(one.intent, {**shared, **one.slots, **more}))
    return tuple(found)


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
