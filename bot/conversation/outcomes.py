"""Topics, points and resolutions that are told with a meeting, or of one that has been recorded: 还决定下周慰问老党员."""

from collections.abc import Sequence
from datetime import timedelta

from bot.affairs.records import REVOCABLE
from bot.conversation.own_record import last_meeting
from bot.conversation.router import Message
from bot.domain.activity import Activity, Event
from bot.language.intents import Intent, Reading, Slots, Understanding
from bot.language.marking.cues import Cue
from bot.language.marking.said import Said
from bot.language.slots.resolving import Proceedings, outcome, without_outcome
from bot.store.work import Work

OF_CRITICISM = frozenset({Event.ORG_LIFE_MEETING, Event.MEMBER_APPRAISAL})
"""What is said there is of persons, and no point of it is kept [privacy 3]."""
JUST, LATELY = timedelta(minutes=30), timedelta(days=31)


def outcome_of(message: Message) -> Proceedings:
    """What the words tell beside the numbers."""
    return outcome(message.said, message.roster.all_names)


def told(message: Message) -> Slots:
    """As slots, which a card keeps until it is confirmed; those of an earlier version of the card stay.

    Of several meetings in one message it is not known which of them decided.
    """
    if message.confirmed or not message.alone:
        return {}
    found, topic = outcome_of(message), str(message.slots.get("topic", ""))
    points = () if message.slots.get("event") in OF_CRITICISM else found.points
    first = _first_of_an_agenda(topic, found.topics)
    more = [one for one in found.topics if one not in first and first not in one]
    if message.answers and topic not in message.said:
        more = more[1:] if more[:1] == [*found.topics[:1]] else more  # the first has been put right
    slots = {"more_topics": more, "points": list(points), "resolutions": list(found.resolutions)}
    new: dict[str, object] = {
        name: texts for name, texts in slots.items() if texts and name not in message.slots
    }
    if topic and topic in found.resolutions:
        return {**new, "topic": ""}
    return {**new, "topic": first} if first != topic and "more_topics" not in message.slots else new


def _first_of_an_agenda(topic: str, agenda: Sequence[str]) -> str:
    """In the order in which it was told, where the reader has taken none of it or a later one."""
    is_a_later_one = any(one.endswith(topic) for one in agenda[1:]) and not (topic and topic in agenda[0])
    return agenda[0] if is_a_later_one else topic


def onto_card(
    message: Message, understanding: Understanding, said: Said, waits: Sequence[Reading]
) -> tuple[Reading, ...]:
    """The one meeting that waits for its yes, with what is told of it now; nothing where the message is about something else."""
    unclear = understanding.asked is not None or understanding.readings in ((), (Reading(Intent.OTHER),))
    tells_nothing_else = not without_outcome(message.text, message.roster.all_names)
    if not (unclear or tells_nothing_else) or [one.intent for one in waits] != [Intent.LOG_MEETING]:
        return ()
    slots, found, named = waits[0].slots, outcome_of(message), said.event()
    if named is not None and (named.event is None or named.event.value != slots["event"]):
        return ()
    points = () if slots["event"] in OF_CRITICISM else found.points
    more = _added(message, slots.get("points", ()), points, slots.get("resolutions", ()), found.resolutions)
    if len(found.topics) > 1 and not more and not message.says(Cue.INSTEAD):
        known = [one for one in (slots.get("topic"), *slots.get("more_topics", ())) if one]
        topic, *others = dict.fromkeys([*known, *found.topics])
        more = {"topic": topic, "more_topics": others}
    return (Reading(Intent.LOG_MEETING, {**slots, **more}),) if more else ()


def of_a_record(message: Message, said: Said, work: Work) -> Reading | None:
    """A resolution or a point by itself, as what is added to the meeting it was made in."""
    found = outcome_of(message)
    record = record_meant(message, said, work) if found.resolutions or found.points else None
    if record is None:
        return None
    points = () if record.event in OF_CRITICISM else found.points
    slots = _added(message, record.points, points, record.resolutions, found.resolutions)
    return Reading(Intent.AMEND, {**slots, "record": record.id}) if slots else None


def _added(
    message: Message,
    points: Sequence[str],
    new_points: Sequence[str],
    resolutions: Sequence[str],
    new_resolutions: Sequence[str],
) -> Slots:
    """What is new behind what was known; alone, where it was said to be right instead."""
    instead = message.says(Cue.INSTEAD)
    return {
        name: [*(() if instead else (one for one in before if one not in new)), *new]
        for name, before, new in (
            ("points", points, new_points),
            ("resolutions", resolutions, new_resolutions),
        )
        if new
    }


def record_meant(message: Message, said: Said, work: Work) -> Activity | None:
    """The last of the kind that was named; without a name the one that was logged last, if it was just now or a meeting is spoken of."""
    named = said.event()
    if named is None or named.event is None:
        of_a_meeting = message.says(Cue.DECIDED_THERE)
        return last_meeting(message, work, REVOCABLE if of_a_meeting else JUST)
    since, today = message.today - LATELY, message.today
    held = work.records.find(message.sender.branch, since, today, event=named.event)
    return next((one for one in reversed(held) if one.due is not None), None)
