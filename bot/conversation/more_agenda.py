"""A meeting is answered without its agenda, which is then put on its card word for word [decision 238].

So is what is told of it afterwards (还研究了…; 补个决议：…), also to the record that has just been made.
"""

from collections.abc import Callable
from contextlib import suppress
from dataclasses import replace
from functools import partial

from bot.chat import Reply
from bot.conversation import outcomes, waiting
from bot.conversation.handling import Unwanted, together
from bot.conversation.hearing import MustWrite
from bot.conversation.its_stages import STEPS
from bot.conversation.router import Message
from bot.conversation.second_try import SecondTry, Tried, or_another_card, or_rather, tried
from bot.domain.activity import Activity
from bot.language.context import how_it_went
from bot.language.intents import SAID, Intent, Reading
from bot.language.marking.days import Tense
from bot.language.marking.said import Said
from bot.language.pasted.agenda import Agenda
from bot.language.pasted.with_agenda import (
    added,
    has_the_words,
    is_as_good,
    is_its_meeting,
    is_one_meeting,
    onto,
    told_with_it,
)
from bot.store.work import Work

Alone = Callable[[str], Reply]


def on_its_card(
    message: Message, typed: str, usual: Callable[[], Reply], alone: Alone, work: Work, *, may_write: bool
) -> Reply:
    """Nothing is written by it. `alone` answers some words as if they were all that he has said.

    Raises:
        MustWrite: there is something to try, and only the writer can undo it.
    """
    if not (message.is_typed_in_private and message.sender.offices) or message.intent is Intent.REFUSE_SECRET:
        return usual()
    marked = partial(message.reader.marked, speaker=message.sender, at=message.at)
    agenda = added(typed, marked)
    more = agenda and _more(message, agenda, marked(agenda.frame), work)
    agenda = agenda if more else told_with_it(typed, marked)
    if agenda is None or message.reader.was_taught(message.text, message.sender, message.at):
        return usual()
    if not may_write:
        raise MustWrite
    if more is None:
        return _with_its_meeting(message, agenda, usual, alone, work)

    def instead() -> Reply:
        work.pending.drop(str(message.address))
        return together(replace(message, text=agenda.frame), [more], work)

    return or_another_card(
        message, usual, lambda first: None if _has_it(first, more, agenda) else instead, work
    )


def _with_its_meeting(
    message: Message, agenda: Agenda, usual: Callable[[], Reply], alone: Alone, work: Work
) -> Reply:
    before = waiting.current(message, work)
    with suppress(Unwanted), work.savepoint():
        frame, waits = tried(message, partial(alone, agenda.frame), work), waiting.current(message, work)
        raise Unwanted
    if (
        frame.wrote
        or frame.is_poor
        or waits is None
        or waits == before
        or not is_its_meeting(frame.waits, agenda)
    ):
        return usual()
    if waits.shown and not how_it_went.is_only_a_card(frame.reply.text):
        return usual()  # he has asked something, too
    (meeting,) = frame.waits
    slots = {name: one for name, one in meeting.slots.items() if name != STEPS} | {SAID: message.text}
    if agenda.may_be_its_topic and slots.get("topic", "") not in agenda.frame:
        slots = {**slots, "topic": "", "more_topics": []}  # it was the one that had been announced
    is_held = meeting.intent is Intent.LOG_MEETING
    whole = Reading(
        meeting.intent, {**slots, **onto(slots, agenda, message.roster.all_names, is_held=is_held)}
    )

    plans: list[Reading] = []

    def is_needed(first: Tried) -> bool:
        shown, its_own = first.reply.text, first.waits[:1]
        is_that_one = is_one_meeting(its_own) and its_own[0].intent is meeting.intent
        if how_it_went.misses_a_name(shown):
            return False
        if not waits.shown:  # the frame lacks something, and may be of anything
            is_asked_anyhow = is_that_one and not how_it_went.is_a_card(shown)
            return (
                agenda.is_announced
                and not first.wrote
                and (is_asked_anyhow or first.is_poor)
                and "date" in slots
            )
        if first.wrote or not how_it_went.is_a_card(shown):
            return agenda.is_announced or first.is_poor
        if len(first.waits) == 1 and not is_that_one:
            return agenda.is_announced and not has_the_words([shown], agenda)
        if is_that_one and agenda.has_decided and its_own[0].slots.get("event") == slots.get("event"):
            plans.extend(one for one in first.waits[1:] if one.intent is Intent.PLAN_MEETING and is_held)
        if first.waits[1:]:
            return agenda.is_announced
        return not is_as_good(its_own[0].slots, meeting.slots, shown, agenda)

    def card() -> Reply:
        """A meeting that it has decided on is offered as a plan, too."""
        return together(replace(message, text=agenda.frame), [whole, *plans], work)

    def asked_for_the_rest() -> Reply:
        asked = alone(agenda.frame)
        work.pending.put(
            replace(waits, readings=[{"intent": whole.intent.value, "slots": dict(whole.slots)}])
        )
        return asked

    second = SecondTry(is_needed, card if waits.shown else asked_for_the_rest)
    return or_rather(message, usual, [second], work)


def _more(message: Message, agenda: Agenda, said: Said, work: Work) -> Reading | None:
    card = waiting.current(message, work)
    if card is None or card.expires_at <= message.at:
        return _onto_the_record(message, agenda, said, work)
    return _onto_the_card(message, agenda, said, waiting.waits(card).readings if card.shown else ())


def _has_it(usual: Tried, more: Reading, agenda: Agenda) -> bool:
    is_that_card = not usual.wrote and [one.intent for one in usual.waits] == [more.intent]
    return is_that_card and has_the_words([usual.reply.text], agenda)


def _onto_the_card(
    message: Message, agenda: Agenda, said: Said, shown: tuple[Reading, ...]
) -> Reading | None:
    if not is_one_meeting(shown):
        return None
    slots, is_held = shown[0].slots, shown[0].intent is Intent.LOG_MEETING
    day = said.glance(Tense.PAST if is_held else Tense.FUTURE)
    if said.event_code() not in (None, slots.get("event")) or (
        day and str(day) not in (slots.get("date"), slots.get("to"))
    ):
        return None
    if slots.get("topic") and agenda.may_take_its_place:
        return None
    more = onto(slots, agenda, message.roster.all_names, is_held=is_held)
    words = {SAID: f"{slots.get(SAID, '')}。{message.text}"} if is_held else {}  # its stages are told by them
    return Reading(shown[0].intent, {**slots, **more, **words}) if more else None


def _onto_the_record(message: Message, agenda: Agenda, said: Said, work: Work) -> Reading | None:
    is_of_one = agenda.is_added or agenda.is_certain
    record = outcomes.record_meant(message, said, work) if is_of_one else None
    if record is None or said.glance(Tense.PAST) not in (None, record.held_on):
        return None
    if (record.topic and agenda.may_take_its_place) or (said.event() and not agenda.is_added):
        return None
    more = onto(_as_slots(record), agenda, message.roster.all_names, is_held=True)
    new = [one for one in more.get("more_topics", ()) if one not in record.more_topics]
    topic = "、".join([more["topic"], *new]) if "topic" in more else ""
    texts = {
        name: more[name] for name in ("points", "resolutions") if more[name] != list(getattr(record, name))
    }
    changed = {**texts, **({"topic": topic} if topic != record.topic else {})}
    return Reading(Intent.AMEND, {**changed, "record": record.id}) if changed else None


def _as_slots(record: Activity) -> dict[str, object]:
    names = ("event", "topic", "more_topics", "points", "resolutions")
    return {name: getattr(record, name) for name in names}
