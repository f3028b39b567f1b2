"""Who stands where on a card: among those on leave, the absent or the late; on the list of a talk, a service, a reminder, of dues."""

from typing import Any

from bot.language.intents import Intent, Reading, Slots, Values

THERE = "there"
"""On none of its lists."""
AWAY = ("leave", "absent")
_LISTS = {
    Intent.LOG_MEETING: (*AWAY, "late"),
    Intent.LOG_DUES: ("unpaid",),
    **dict.fromkeys((Intent.LOG_TALK, Intent.LOG_ACTIVITY, Intent.NOTIFY), ("names",)),
}
_ALL_LISTS = tuple(dict.fromkeys(name for lists in _LISTS.values() for name in lists))


def parts_of(card: Reading) -> tuple[str, ...]:
    """Where somebody may stand on it; nowhere if it has no list, or only counts people."""
    lists = _LISTS.get(card.intent, ())
    counts = any(isinstance(card.slots.get(name), int) for name in lists)
    return (THERE, *lists) if lists and not counts else ()


def _listed(slots: Slots, name: str) -> list[Any]:
    listed = slots.get(name)
    return listed if isinstance(listed, list) else []


def name_of(one: object) -> str:
    return str(one["name"] if isinstance(one, dict) else one)


def names_on(slots: Slots) -> list[str]:
    return [name_of(one) for name in _ALL_LISTS for one in _listed(slots, name)]


def part_of(slots: Slots, who: str) -> str:
    return next((name for name in _ALL_LISTS if who in map(name_of, _listed(slots, name))), THERE)


def reason_of(slots: Slots, who: str) -> str | None:
    return next((one.get("reason") for one in _listed(slots, "leave") if one["name"] == who), None)


def put(slots: Slots, who: str, part: str, reason: str | None = None) -> Values:
    """The slots with him on that list and on no other; who is on it already keeps his place."""
    entry = who if part != "leave" else {"name": who, **({"reason": reason} if reason else {})}
    now = dict(slots)
    for name in _ALL_LISTS:
        listed = [
            entry if name_of(one) == who else one
            for one in _listed(slots, name)
            if name == part or name_of(one) != who
        ]
        listed += [entry] if name == part and entry not in listed else []
        if listed:
            now[name] = listed
        elif isinstance(now.get(name), list):
            del now[name]
    return now


def how_many_away(slots: Slots) -> int:
    return sum(one if isinstance(one, int) else len(one) for one in (slots.get(name, 0) for name in AWAY))
