"""Who changes several things in one breath gets all of them, each on its own meeting [decision 87]."""

from collections.abc import Sequence
from dataclasses import replace

from bot.conversation.router import Message
from bot.language.cards import labelled, roll
from bot.language.intents import Intent, Reading, Settled, Settles, Understanding, Waiting
from bot.language.marking.said import Said

_PLANS = frozenset({Intent.PLAN_MEETING, Intent.MOVE_MEETING})
_MEETINGS = _PLANS | {Intent.LOG_MEETING}


def onto_its_card(message: Message, said: Said, shown: Sequence[Reading], settled: Settled) -> Settled:
    """With what its clauses say in so many words, where the message as a whole has changed less."""
    if (
        len(shown) != 1
        or shown[0].intent not in _MEETINGS
        or settled.how not in (Settles.AMEND, Settles.ASIDE)
    ):
        return settled
    changes = settled.how is Settles.AMEND
    if changes and [one.intent for one in settled.readings] != [shown[0].intent]:
        return settled
    before = now = settled.readings[0] if changes else shown[0]
    untouched = {
        name for name in ("lecturer", "topic", "place") if now.slots.get(name) == shown[0].slots.get(name)
    }
    told = {name: value for name, value in labelled.labelled(said).items() if name in untouched}
    now = Reading(now.intent, {**now.slots, **told})
    for clause in labelled.those_on_leave(said) if now.intent is Intent.LOG_MEETING else ():
        named = message.reader.marked(clause, message.sender, message.at).known() or [message.sender]
        if any(roll.part_of(now.slots, one.name) == roll.THERE for one in named):
            now = _settled(message, clause, now) or now
    return settled if now == before else Settled(Settles.AMEND, (now,))


def _settled(message: Message, words: str, one: Reading) -> Reading | None:
    told = message.reader.settle(words, message.sender, message.at, Waiting((one,)))
    return told.readings[0] if told.how is Settles.AMEND and len(told.readings) == 1 else None


def of_each_on_the_card(message: Message, said: Said, shown: Sequence[Reading]) -> tuple[Reading, ...]:
    """Nothing unless every meeting that is named is on the card once, and is changed."""
    is_such = len(shown) > 1 and all(one.intent in _MEETINGS for one in shown) and not said.asks
    now: list[Reading | None] = [*shown]
    parts = labelled.each_meeting(said) if is_such else []
    for part in parts:
        its = [at for at, one in enumerate(shown) if one.slots.get("event") == part.event_code()]
        if len(its) != 1:
            return ()
        was = shown[its[0]]
        told = _settled(message, part.words, was) or was
        told = Reading(was.intent, {**told.slots, **labelled.labelled(part)})
        if told == was and not labelled.is_called_off(part):
            return ()
        now[its[0]] = None if labelled.is_called_off(part) else told
    return tuple(filter(None, now)) if parts else ()


def onto_the_plan(message: Message, found: Understanding) -> Understanding:
    """Of a meeting that is planned, and moved."""
    if [one.intent for one in found.readings] != [Intent.MOVE_MEETING] or message.tap is not None:
        return found
    told = labelled.labelled(message.reader.marked(message.text, message.sender, message.at))
    return replace(found, readings=(Reading(Intent.MOVE_MEETING, {**told, **found.readings[0].slots}),))


def with_one_more_leave(message: Message, said: Said, shown: Sequence[Reading]) -> tuple[Reading, ...]:
    """He comes to those on the card, for the same session unless another is named."""
    is_such = all(one.intent is Intent.LEAVE for one in shown)
    more = labelled.one_more_on_leave(said) if is_such else None
    if more is None or any(one.slots.get("name") == more[0] for one in shown):
        return ()
    told = message.reader.read(f"{more[0]}{more[1]}请假", message.sender, message.at).readings[0]
    own = told.slots if told.intent is Intent.LEAVE else {}
    has_days = not own.keys().isdisjoint(("date", "from"))
    when = {name: one for name, one in shown[-1].slots.items() if name in ("date", "from", "to", "event")}
    return (*shown, Reading(Intent.LEAVE, {**({} if has_days else when), **own, "name": more[0]}))
