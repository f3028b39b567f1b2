"""还研究了…; 补个决议：…: more of the agenda goes onto the card that waits, or the record just made [decision 238]."""

from collections.abc import Callable
from dataclasses import replace
from functools import partial

from bot.chat import Reply
from bot.conversation import outcomes, waiting
from bot.conversation.handling import together
from bot.conversation.hearing import MustWrite
from bot.conversation.router import Message
from bot.conversation.second_try import Tried, or_another_card
from bot.domain.activity import Activity
from bot.language.intents import SAID, Intent, Reading
from bot.language.marking.days import Tense
from bot.language.marking.said import Said
from bot.language.pasted.agenda import Agenda
from bot.language.pasted.with_agenda import (
    added,
    has_the_words,
    is_one_meeting,
    onto,
)
from bot.store.work import Work


def on_its_card(
    message: Message, typed: str, usual: Callable[[], Reply], work: Work, *, may_write: bool
) -> Reply:
    """Nothing is written by it.

    Raises:
        MustWrite: there is something to try, and only the writer can undo it.
    """
    marked = partial(message.reader.marked, speaker=message.sender, at=message.at)
    agenda = added(typed, marked) if message.sender.offices else None
    more = _more(message, agenda, marked(agenda.frame), work) if agenda else None
    if agenda is None or more is None:
        return usual()
    if not may_write:
        raise MustWrite

    def instead() -> Reply:
        work.pending.drop(str(message.address))
        return together(replace(message, text=agenda.frame), [more], work)

    return or_another_card(
        message, usual, lambda first: None if _has_it(first, more, agenda) else instead, work
    )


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
    if (slots.get("topic") and agenda.may_take_its_place) or (agenda.has_decided and not is_held):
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
