"""Several meetings on one card: words that name the day of one are of that one; a room that they share changes for all."""

from collections.abc import Sequence

from bot.conversation.router import Message
from bot.language.cards.card_changes import as_weighed, with_changes
from bot.language.context.referring import all_came, for_the_notice, points_at_one
from bot.language.intents import Intent, Reading, Settles, Waiting
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY
from bot.language.marking.said import Said


def changed(message: Message, said: Said, waits: Waiting) -> tuple[Reading, ...]:
    """Nothing where it is no such card, or the words change nothing."""
    each, intents = waits.readings, {one.intent for one in waits.readings}
    if said.asks or waits.question or message.intent is Intent.REFUSE_SECRET:
        return ()
    if intents == {Intent.PLAN_MEETING} and (words := for_the_notice(said.source)):
        last = Reading(Intent.PLAN_MEETING, {**each[-1].slots, "note": words})
        return tuple(Reading(one.intent, {**one.slots, "notify": True}) for one in (*each[:-1], last))
    if len(each) > 1 and intents == {Intent.LOG_MEETING}:
        return _of_its_day(message, said, each)
    return (
        _in_another_room(message, said, waits) if len(each) > 1 and intents == {Intent.PLAN_MEETING} else ()
    )


def _of_its_day(message: Message, said: Said, each: Sequence[Reading]) -> tuple[Reading, ...]:
    days = {str(one.on(said.today, Tense.PAST, said.calendar)) for one in said.values(DAY)}
    meant = [one for one in each if one.slots.get("date") in days]
    if len(days) != 1 or len(meant) != 1:
        return ()
    if (
        message.reader.settle(message.text, message.sender, message.at, Waiting(tuple(each))).how
        is not Settles.AMEND
    ):
        return ()
    alone = Waiting((meant[0],))
    now = as_weighed(with_changes(Settles.AMEND, said.aside(), alone), said, alone)
    if now.asked is not None or len(now.readings) != 1 or now.readings == alone.readings:
        return ()
    slots = now.readings[0].slots
    if all_came(said):
        slots = {
            **{name: one for name, one in slots.items() if name not in ("leave", "absent")},
            "present": "all",
        }
    return tuple(Reading(one.intent, slots) if one is meant[0] else one for one in each)


def _in_another_room(message: Message, said: Said, waits: Waiting) -> tuple[Reading, ...]:
    shared = {(one.slots.get("place"), one.slots.get("date")) for one in waits.readings}
    if len(shared) != 1 or said.event() is not None or "place" not in waits.readings[0].slots:
        return ()
    now = message.reader.settle(message.text, message.sender, message.at, waits)
    new = {str(one.slots.get("place", "")) for one in now.readings} - {waits.readings[0].slots["place"], ""}
    if now.how is not Settles.AMEND or now.asked is not None or len(new) != 1 or points_at_one(said.words):
        return ()
    return tuple(Reading(one.intent, {**one.slots, "place": min(new)}) for one in now.readings)
