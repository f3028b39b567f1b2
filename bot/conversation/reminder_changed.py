"""只催第二小组的; 加一句：…: the card of a reminder in our own words keeps its matter [decision 80]."""

from collections.abc import Sequence

from bot.conversation.router import Message
from bot.conversation.who_owes import BY_THEIR_OFFICE, WHO_OWES
from bot.domain.people import Person
from bot.language.context.readdressing import another_note, narrowed_to, one_more_sentence
from bot.language.exactly.addressing import TO
from bot.language.exactly.signing import MAY_SIGN, is_for_the_one_named, signed_in
from bot.language.intents import Intent, Reading, Slots
from bot.language.marking.said import Said, reading
from bot.language.slots.nudging import ONLY, WORDS


def is_a_reminder(card: Reading) -> bool:
    return card.intent is Intent.NOTIFY and card.slots.get("what") in WHO_OWES and WORDS not in card.slots


def changed(message: Message, said: Said, cards: Sequence[Reading]) -> tuple[Reading, ...]:
    """Nothing where anything else is said, or nobody would be left."""
    if not all(map(is_a_reminder, cards)):
        return ()
    if there := _to_be_signed_in(said, cards[0]):
        return (Reading(Intent.CHECK_IN, {"names": there}),)
    if more := one_more_sentence(said.words):
        note = "，".join(filter(None, [cards[0].slots.get("note"), more]))
        return tuple(Reading(one.intent, {**one.slots, "note": note}) for one in cards)
    if (other := another_note(said.words)) is not None:
        return tuple(reading(one.intent, **{**one.slots, "note": other}) for one in cards)
    only, off = narrowed_to(said) or ([], [])

    def stays(name: str) -> bool:
        people = message.roster.named(name)
        return any(_is_in(one, circle) for one in people for circle in only or off) == bool(only)

    left = ((one, list(filter(stays, one.slots.get("names", ())))) for one in cards if only or off)
    return tuple(Reading(one.intent, {**one.slots, "names": names}) for one, names in left if names)


def _to_be_signed_in(said: Said, card: Reading) -> list[str]:
    """党建国到了，给他签上 wants nobody reminded."""
    names = card.slots.get("names", [])
    only_one = names if len(names) == 1 and is_for_the_one_named(said) else []
    return (signed_in(said) or only_one) if card.slots["what"] == "check_in" and said.has(MAY_SIGN) else []


def _is_in(person: Person, circle: Slots) -> bool:
    return (
        person.name in circle.get("names", ())
        or person.branch in circle.get(ONLY, ())
        or person.group == circle.get("group", 0)
        or not person.offices.isdisjoint(BY_THEIR_OFFICE.get(circle.get(TO, ""), ()))
    )
