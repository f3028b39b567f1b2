"""A meeting that is told by who came: none of them is away, and the others are shown as such [decision 81]."""

from dataclasses import replace
from datetime import date

from bot.affairs import leave
from bot.conversation.router import Message
from bot.domain.activity import Event, due_people
from bot.language.cards import roll
from bot.language.cards.roll_words import with_their_leave
from bot.language.intents import (
    Asked,
    Intent,
    Reading,
    Settled,
    Settles,
    Slots,
    Understanding,
    Waiting,
)
from bot.language.marking.away import reason
from bot.language.marking.cues import Cue
from bot.language.marking.marks import NUMBER
from bot.language.marking.said import Said
from bot.language.slots.reports import what_lacks
from bot.language.slots.those_there import ThoseThere, before_a_bracket, is_of_lateness, those_there
from bot.store.work import Work

UNNAMED = "unnamed"
"""The slot of those who are down as absent only because they were not listed."""
_ATTENDANCE = ("present", "leave", "absent")
_PARTS = ("chair", "recorder", "lecturer")


def as_reported(message: Message, found: Understanding) -> Understanding:
    """Of a report, or a correction, that stands by itself."""
    readings, asked = _as_they_came(message, found.readings, found.asked, is_open=True)
    return replace(found, readings=readings, asked=asked)


def with_their_own_reasons(message: Message, found: Understanding, work: Work) -> Understanding:
    """李婧、孙涛（开庭）: the bracket may be of the last alone, and is where she has given another reason herself.

    Her own reason also holds against one that is only guessed.
    """
    (told, *others) = found.readings or (Reading(Intent.OTHER),)
    away = told.slots.get("leave")
    if (
        others
        or told.intent is not Intent.LOG_MEETING
        or not isinstance(away, list)
        or "date" not in told.slots
    ):
        return found
    on, by = date.fromisoformat(told.slots["date"]), message.sender
    own: dict[str, str] = {}
    said = message.reader.marked(message.text, by, message.at)
    guessed = [one["name"] for one in away if "reason" in one] if reason(said.words) is None else []
    for name in (*before_a_bracket(said), *guessed):
        person = message.roster.member_named(by.branch, name, on)
        filed = leave.standing(work, person, on, on) if person else []
        if why := next((one.reason for one in filed if one.reason), None):
            own[name] = why.value
    each = [{**one, "reason": own[one["name"]]} if one["name"] in own else one for one in away]
    return replace(found, readings=(Reading(told.intent, {**told.slots, "leave": each}),))


def as_answered(message: Message, settled: Settled, waiting: Waiting) -> Settled:
    """Of what is said to a card, or to the question who came."""
    if settled.how not in (Settles.AMEND, Settles.ANSWER) or message.tap is not None:
        return settled
    if settled.readings and _is_of_another_meeting(settled.readings[0].slots, waiting.readings[0].slots):
        (now, *_) = settled.readings
        rest = Reading(
            now.intent, {name: one for name, one in now.slots.items() if name not in (*_ATTENDANCE, UNNAMED)}
        )
        return Settled(settled.how, (rest,), what_lacks(rest, message.branch))
    if (
        not waiting.question
        and message.says(Cue.ONLY_THE_REST_CAME)
        and roll.how_many_away(waiting.readings[0].slots)
    ):
        return Settled(settled.how, waiting.readings)  # but for those on the card
    is_open = bool(waiting.question) and waiting.readings[0].slots.keys().isdisjoint(_ATTENDANCE)
    return Settled(settled.how, *_as_they_came(message, settled.readings, settled.asked, is_open=is_open))


def _is_of_another_meeting(now: Slots, before: Slots) -> bool:
    """Who was not listed at one kind of meeting says nothing of another, to which others were due."""
    return UNNAMED in before and any(now.get(name) != before.get(name) for name in ("event", "group"))


def _as_they_came(
    message: Message, readings: tuple[Reading, ...], asked: Asked | None, *, is_open: bool
) -> tuple[tuple[Reading, ...], Asked | None]:
    """`is_open`: nothing was known of who came before these words."""
    if len(readings) != 1 or readings[0].intent not in (Intent.LOG_MEETING, Intent.AMEND):
        return readings, asked
    (told,), said = readings, message.reader.whole(message.text, message.sender, message.at)
    if "absent" in told.slots and not said.asks:
        readings = (told := with_their_leave(said, told),)
    there = those_there(said)
    if there.people and "late" in told.slots and not is_of_lateness(said):
        readings = (told := Reading(told.intent, {k: one for k, one in told.slots.items() if k != "late"}),)
    if asked is not None and _tells_only_who_was_late(told, asked, message):
        return (Reading(told.intent, {**told.slots, "present": "all"}),), None
    if not there.people:
        return readings, asked
    asks_no_more = asked is None or asked.text == getattr(what_lacks(told, message.branch), "text", "")
    if told.intent is Intent.LOG_MEETING and is_open and there.is_a_roll and asks_no_more:
        whole = _with_the_others(message, told.slots, there)
        if whole is not None:
            return (Reading(told.intent, whole),), None
    return (_none_of_them_away(told, there, said),), asked


def _tells_only_who_was_late(told: Reading, asked: Asked, message: Message) -> bool:
    """Who names the one that was late would have named one that stayed away; the card shows it."""
    if told.intent is not Intent.LOG_MEETING or "late" not in told.slots or "due" in told.slots:
        return False
    all_came = Reading(told.intent, {**told.slots, "present": "all"})
    asks_who_came = asked.text == getattr(what_lacks(told, message.branch), "text", "")
    is_open = told.slots.keys().isdisjoint(_ATTENDANCE) and not message.says(Cue.SOMEBODY_WAS_AWAY)
    return asks_who_came and is_open and what_lacks(all_came, message.branch) is None


def _none_of_them_away(told: Reading, there: ThoseThere, said: Said) -> Reading:
    wrong = [one.name for one in there.people if roll.part_of(told.slots, one.name) in roll.AWAY]
    if not wrong:
        return told
    slots, present = told.slots, told.slots.get("present")
    for name in wrong:
        slots = roll.put(slots, name, "names" if told.intent is Intent.AMEND else roll.THERE)
    if isinstance(present, int) and present not in said.values(NUMBER):
        slots = {**slots, "present": present + len(wrong)}
    if told.intent is Intent.LOG_MEETING and slots.keys().isdisjoint(_ATTENDANCE):
        slots = {**slots, "present": "all"}
    return Reading(told.intent, slots)


def _with_the_others(message: Message, told: Slots, there: ThoseThere) -> Slots | None:
    """None where it is not known who was due, or too few are named to be all who came."""
    slots = {name: one for name, one in told.items() if name not in _ATTENDANCE}
    if "event" not in slots or "date" not in slots or "due" in slots:
        return None
    event, on, branch = Event(slots["event"]), date.fromisoformat(slots["date"]), message.sender.branch
    groups = {one.group for one in there.people}
    if event is Event.GROUP_MEETING and "group" not in slots and len(groups) == 1 and None not in groups:
        slots["group"] = groups.pop()
    if slots.get("branch", branch) != branch or (
        event is Event.GROUP_MEETING and "group" not in slots and message.branch.groups > 1
    ):
        return None
    due = [one.name for one in due_people(message.roster, event, branch, on, slots.get("group"))]
    came = {*(one.name for one in there.people), *map(slots.get, _PARTS), *slots.get("late", ())}
    if any(one.name in due and one.name not in came for one in there.beside):
        return None  # something else is said of him, which may be that he came, or why not
    others = [name for name in due if name not in came and (there.is_complete or name != message.sender.name)]
    if not due or (2 * len(others) > len(due) and not there.are_all):
        return None
    return {**slots, "absent": others, UNNAMED: others} if others else {**slots, "present": "all"}
