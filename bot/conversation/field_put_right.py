"""A field of the card that waits, or of the deed just done, gets the value that he names, and none of his talk [decision 256]."""

from collections.abc import Callable, Sequence
from dataclasses import replace
from datetime import date
from functools import partial

from bot import wording
from bot.chat import Reply
from bot.conversation import completing, last_step, waiting
from bot.conversation.asked_along import AnswersAlone
from bot.conversation.handling import together
from bot.conversation.hearing import MustWrite
from bot.conversation.redrafting import is_a_matter
from bot.conversation.router import Message
from bot.conversation.second_try import SecondTry, Tried, or_rather
from bot.conversation.spoken_of import shown_last
from bot.language.cards.one_field.changes import (
    Change,
    OfItsFields,
    is_of_another_matter,
    is_only_talk,
    may_be_of_a_field,
    of_its_fields,
    tells_a_fact,
)
from bot.language.cards.one_field.fields import Field, fields_of, with_value
from bot.language.context import how_it_went
from bot.language.intents import SHOWN_FIRST, Intent, Reading
from bot.store.pendings import Pending
from bot.store.work import Work

_ANOTHER_REASON = "请假理由改成{}"
"""Of a leave's reason only the kind is kept, and that is read from a sentence."""


def answered(
    message: Message,
    typed: str,
    usual: Callable[[], Reply],
    alone: AnswersAlone,
    work: Work,
    *,
    may_write: bool,
) -> Reply:
    """The usual answer stays where it has done as much, or the message holds more than that.

    Raises:
        MustWrite: there is something to try, and only the writer can undo it.
    """
    if not may_be_of_a_field(typed):
        return usual()
    card = waiting.current(message, work)
    deeds = _on_it(card, message) if card is not None else _just_done(message, work)
    marked = partial(message.reader.marked, speaker=message.sender, at=message.at)
    each = [(one, of_its_fields(typed, fields_of(one), marked)) for one in deeds if fields_of(one)]
    meant = [(one, told) for one, told in each if told.changes or told.stay]
    if len(meant) != 1 or (meant[0][1].changes and _holds_more(message, *meant[0], work)):
        return usual()
    if not may_write:
        raise MustWrite
    deed, told = meant[0]
    if not told.changes:
        as_it_is = Reply(waiting.keeps_waiting(card) if card is not None else wording.LEFT_AS_IT_WAS)
        stays = SecondTry(partial(_has_changed, deed, told.stay), lambda: as_it_is, lambda _: True)
        return or_rather(message, usual, [stays], work)

    def anew() -> Reply:
        if deed.intent is Intent.LEAVE:
            return alone(_ANOTHER_REASON.format(told.changes[0].value))
        work.pending.drop(str(message.address))
        now = [_changed(one, told) if one is deed else one for one in deeds]
        return together(replace(message, text=""), now, work)

    is_needed = partial(_falls_short, deeds, deed, told.changes)
    return or_rather(message, usual, [SecondTry(is_needed, anew, partial(_is_good, deed))], work)


def _on_it(card: Pending, message: Message) -> Sequence[Reading]:
    is_fresh = card.shown and card.expires_at > message.at and message.at - card.asked_at <= waiting.JUST
    readings = waiting.waits(card).readings if is_fresh else ()
    return () if any(one.intent is Intent.LEAVE for one in readings) else readings


def _just_done(message: Message, work: Work) -> list[Reading]:
    if step := last_step.as_it_was_taken(message, work):
        return [step]
    since = message.at - waiting.JUST
    entry, answer = (
        work.own.last(message.sender.account, since),
        work.inbox.last_answer(str(message.address), since),
    )
    if entry is None or answer is None or answer[1] != entry.recorded_at:
        return []
    said = completing.as_said(entry, message) if entry.mark is None else None
    return [completing.shown_in_its_place(said, entry)] if said is not None else []


def _holds_more(message: Message, deed: Reading, told: OfItsFields, work: Work) -> bool:
    """Another fact, another matter, or another problem."""
    marked = partial(message.reader.marked, speaker=message.sender, at=message.at)
    rest = [marked(one) for one in told.rest]
    said = [one for one in rest if not is_only_talk(one.words, told.changes)]
    return (
        any(tells_a_fact(one, told.changes) for one in rest)
        or any(is_of_another_matter(one, shown_last(message, work)) for one in told.leads)
        or any(is_a_matter(message, one.words) for one in said)
        or any(last_step.is_of_another(message, one, deed, work) for one in (*rest, *map(marked, told.leads)))
    )


def _changed(deed: Reading, told: OfItsFields) -> Reading:
    for one in told.changes:
        deed = with_value(deed, one.field, one.value)
    return Reading(deed.intent, {**deed.slots, SHOWN_FIRST: True}) if "item" in deed.slots else deed


def _values(usual: Tried, intents: Sequence[Intent], field: Field) -> list[str]:
    """What the field has on the usual answer's card, where that is of the same deeds."""
    is_the_same = [one.intent for one in usual.waits] == list(intents) and how_it_went.is_a_card(
        usual.reply.text
    )
    fields = (each for one in usual.waits for each in fields_of(one) if is_the_same)
    return [one.now for one in fields if (one.slot, one.called) == (field.slot, field.called)]


def _falls_short(deeds: Sequence[Reading], deed: Reading, changes: Sequence[Change], usual: Tried) -> bool:
    intents = [one.intent for one in deeds]
    if intents == [Intent.LEAVE]:
        return not usual.wrote
    if intents == [Intent.LOG_STUDY] and usual.wrote:
        on = date.fromisoformat(deed.slots["date"])
        has_it = f"内容：{changes[0].value}。" in usual.reply.text
        return not has_it or not how_it_went.names_the_day(usual.reply.text, on)
    others = [one for one in fields_of(deed) if one.now and all(one != each.field for each in changes)]
    is_done = all(any(map(one.is_done_by, _values(usual, intents, one.field))) for one in changes)
    return not is_done or any({one.now, ""}.isdisjoint(_values(usual, intents, one)) for one in others)


def _has_changed(deed: Reading, stay: Sequence[Field], usual: Tried) -> bool:
    values = ((one.now, _values(usual, [deed.intent], one)) for one in stay)
    return any(now not in found for now, found in values if found) or (
        last_step.INSTEAD_OF in deed.slots and [one.intent for one in usual.waits] == [deed.intent]
    )


def _is_good(deed: Reading, second: Tried) -> bool:
    if deed.intent is Intent.LEAVE:
        return not second.is_poor and not how_it_went.has_missed_its_point(second.reply.text)
    return not second.wrote and how_it_went.is_a_card(second.reply.text)
