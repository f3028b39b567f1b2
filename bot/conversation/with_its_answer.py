"""An answer may tell more than was asked. It is read once more behind the message that it completes [decision 89]."""

from dataclasses import replace
from datetime import date

from bot.conversation import last_exchange
from bot.conversation.for_others import shown_first
from bot.conversation.router import Message
from bot.language.cards.answering import beside_its_number
from bot.language.cards.card_changes import with_changes
from bot.language.cards.filling import filled
from bot.language.cards.labelled import doubts, only_tells_who_was_away
from bot.language.context.of_last_week import TENSES, day_within
from bot.language.intents import Intent, Reading, Settled, Settles, Sure, Waiting
from bot.language.marking.marks import DAY
from bot.language.marking.said import Said
from bot.store.pendings import Pending
from bot.store.work import Work

SHORT = 5
_TOLD_BESIDE = ("topic", "more_topics", "points", "resolutions", "party_work", "minutes", "lecturer", "place")
_MEETINGS = frozenset({Intent.LOG_MEETING, Intent.PLAN_MEETING})


def as_one_message(
    message: Message, said: Said, question: Pending, waits: Waiting, settled: Settled, work: Work
) -> Settled:
    """With what the two say together and the answer alone has lost; as it was where they say no more."""
    asked = waits.readings[0]
    if settled.how is Settles.ANSWER and (more := beside_its_number(said)) is not None:
        return replace(
            settled, readings=tuple(_with(one, filled(more.aside(), one)) for one in settled.readings)
        )
    if asked.intent is Intent.GRADE and (other := _of_another_part(message, asked)):
        return Settled(Settles.ANSWER, (other,))
    is_taken = settled.how in (Settles.ANSWER, Settles.AMEND)
    if is_taken and (day := _in_its_stretch(message, said, question, asked.intent, work)):
        return replace(settled, readings=tuple(_on(day, one, asked) for one in settled.readings))
    if asked.intent is Intent.LOG_MEETING and not is_taken and only_tells_who_was_away(said):
        return with_changes(Settles.ANSWER, said.aside(), waits)
    if (
        asked.intent not in last_exchange.COMPLETED
        or len(said.words) <= SHORT
        or said.asks
        or doubts(said)
        or waits.name_into
    ):
        return settled
    whole = _together(message, question, asked, work)
    if is_taken and not whole[1:] and _leaves_a_day_out(said, settled.readings):
        return replace(settled, readings=tuple(map(shown_first, settled.readings)))
    if not whole:
        return settled
    if not is_taken:
        is_all_of_it = len(whole) > 1 or (asked.intent is Intent.LOG_MEETING and not said.names_a_day())
        answers = is_all_of_it and "event" in asked.slots and settled.how is not Settles.CANCEL
        return Settled(Settles.ANSWER, whole) if answers else settled
    if len(whole) > len(settled.readings) or len(_days(whole)) > len(_days(settled.readings)) > 0:
        return Settled(Settles.ANSWER, tuple(map(shown_first, whole)))
    if len(whole) == len(settled.readings) == 1 and asked.intent in _MEETINGS:
        kept = (*_TOLD_BESIDE, "present") if settled.asked else _TOLD_BESIDE
        told = {name: one for name, one in whole[0].slots.items() if name in kept}
        event = {"event": whole[0].slots["event"]} if "event" in asked.slots else {}
        now = Reading(asked.intent, {**told, **settled.readings[0].slots, **event})
        return Settled(settled.how, (now,), None if now.slots.get("present") == "all" else settled.asked)
    return settled


def _in_its_stretch(message: Message, said: Said, question: Pending, deed: Intent, work: Work) -> date | None:
    first = last_exchange.words_at(message, question.asked_at, work) if deed in TENSES else ""
    if not first and deed is Intent.LEAVE:
        first = question.question
    if not first:
        return None
    return day_within(message.reader.marked(first, message.sender, message.at), said.words, deed)


def _on(day: date, answered: Reading, asked: Reading) -> Reading:
    """In the place of the day that the answer gave. A leave that is so moved is shown first."""
    slot = "to" if answered.slots.get("to") != asked.slots.get("to") else "date"
    if "from" in answered.slots or answered.slots.get(slot) == str(day):
        return answered
    moved = Reading(answered.intent, {**answered.slots, slot: str(day)})
    if moved.intent is not Intent.LEAVE:
        return moved
    of_that_day = {name: one for name, one in moved.slots.items() if name != "event" or name in asked.slots}
    return shown_first(Reading(Intent.LEAVE, of_that_day))


def _of_another_part(message: Message, asked: Reading) -> Reading | None:
    """请问打几分 — 应知应会0.5分"""
    told = message.reader.closely(message.text, message.sender, message.at).readings
    is_whole = [one.intent for one in told] == [Intent.GRADE] and {"part", "points"} <= set(told[0].slots)
    if (
        not is_whole
        or asked.slots.get("part") in (None, told[0].slots["part"])
        or "branch" not in asked.slots
    ):
        return None
    return Reading(Intent.GRADE, {"branch": asked.slots["branch"], **told[0].slots})


def _together(message: Message, question: Pending, asked: Reading, work: Work) -> tuple[Reading, ...]:
    """Nothing unless the two are plainly of the matter that was asked about."""
    first = last_exchange.words_at(message, question.asked_at, work)
    whole = message.reader.closely(f"{first}，{message.text}", message.sender, message.at) if first else None
    is_plain = whole is not None and whole.asked is None and whole.sure is Sure.QUITE
    return whole.readings if whole and is_plain and _is_that_matter(asked, whole.readings) else ()


def _leaves_a_day_out(said: Said, readings: tuple[Reading, ...]) -> bool:
    held = [one for each in readings for one in ("date", "from", "to") if one in each.slots]
    return all(one.intent is Intent.LEAVE for one in readings) and len([*said.values(DAY)]) > len(held) > 0


def _days(readings: tuple[Reading, ...]) -> set[str]:
    return {day for one in readings if (day := one.slots.get("date") or one.slots.get("from"))}


def _with(chosen: Reading, more: Reading) -> Reading:
    """The day has been chosen."""
    told = {name: one for name, one in more.slots.items() if name not in ("date", "from", "to")}
    return Reading(chosen.intent, {**told, **chosen.slots})


def _is_that_matter(asked: Reading, told: tuple[Reading, ...]) -> bool:
    is_of_its_kind = all(one.intent is asked.intent for one in told)
    return is_of_its_kind and asked.slots.get("event") in (None, told[0].slots.get("event"))
