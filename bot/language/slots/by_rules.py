"""The part that the rules alone give to somebody in a report, as evidence for the weights."""

from bot.domain.people import Person
from bot.language.intents import Values

NOTHING = "-"


def by_rules(slots: Values, person: Person | None) -> str:
    name = person.name if person is not None else ""
    for part, value in slots.items():
        if value == name or (
            isinstance(value, list)
            and any(name == (one["name"] if isinstance(one, dict) else one) for one in value)
        ):
            return part
    return NOTHING


def reason_by_rules(slots: Values, person: Person | None) -> str:
    named = slots.get("leave")
    entries = named if isinstance(named, list) and person is not None else []
    return next(
        (str(one.get("reason")) for one in entries if person is not None and one["name"] == person.name),
        NOTHING,
    )
