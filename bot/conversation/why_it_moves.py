"""A planned meeting gets the day, hour and room that are said for it, and none from the reason [decision 274]."""

from functools import partial

from bot.affairs.plans import COMING
from bot.conversation import waiting
from bot.conversation.handling import together
from bot.conversation.router import Message
from bot.conversation.second_try import Instead, Rather, Tried
from bot.domain.activity import Event, State
from bot.language.context import how_it_went, why_it_moves
from bot.language.context.why_it_moves import MoveAndReason
from bot.language.intents import Intent, PartSaid, Reading, Slots, Understanding
from bot.store.work import Work


def rather(message: Message, typed: str, work: Work) -> Rather | None:
    if not message.sender.offices or not why_it_moves.MAY_MOVE_IT.search(typed):
        return None
    said = message.reader.marked(typed, message.sender, message.at)
    told = why_it_moves.apart(said) if said.event_code() not in (None, Event.FRIDAY_STUDY) else None
    return partial(_instead, message, told, work) if told and not waiting.on_its_card(message, work) else None


def _instead(message: Message, told: MoveAndReason, work: Work, usual: Tried) -> Instead | None:
    """Only where all that he has got is a card for one meeting, and the rest of his words move it."""
    is_one_card = len(usual.waits) == 1 and not usual.wrote and how_it_went.is_only_a_card(usual.reply.text)
    read, *more = message.reader.closely(told.move.words, message.sender, message.at).readings
    if not is_one_card or more or read.intent is not Intent.MOVE_MEETING:
        return None
    (shown,) = usual.waits
    if shown.intent is Intent.MOVE_MEETING:
        slots = why_it_moves.put_right(shown.slots, read.slots, told)
    else:
        slots = _of_the_planned_one(message, read, work) if shown.intent is Intent.PLAN_MEETING else {}
    if not slots or slots == shown.slots or slots.keys().isdisjoint(why_it_moves.WHAT_IS_NEW):
        return None
    meant = Reading(Intent.MOVE_MEETING, slots)
    return partial(together, message.about(PartSaid(told.move.words, Understanding((meant,)))), [meant], work)


def _of_the_planned_one(message: Message, read: Reading, work: Work) -> Slots:
    """The reason's day has been taken for the meeting's, at which none is planned. 当天 would be taken for today."""
    coming = work.records.find(message.sender.branch, message.today, message.today + COMING)
    days = [
        str(one.held_on)
        for one in coming
        if one.state is State.PLANNED and one.event == read.slots.get("event")
    ]
    is_it = (
        len(days) == 1
        and read.slots.get("date") in (None, *days)
        and read.slots.get("to") != str(message.today)
    )
    return {**read.slots, "date": days[0]} if is_it else {}
