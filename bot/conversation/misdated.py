"""Of two days the one that has such a meeting is the record's, and not the latest meeting of that kind [decision 255]."""

from collections.abc import Iterator
from datetime import date

from bot.chat import Reply
from bot.conversation import waiting
from bot.conversation.completing import LATELY
from bot.conversation.handling import together
from bot.conversation.router import Message
from bot.conversation.second_try import SecondTry, Tried
from bot.domain import permissions
from bot.domain.activity import Activity, Event
from bot.language.context.misdated import MAY_BE_SO, Misdated, misdated
from bot.language.intents import Intent, Reading
from bot.language.marking.said import reading
from bot.store.pendings import Pending
from bot.store.work import Work


def second_try(message: Message, card: Pending | None, work: Work) -> Iterator[SecondTry]:
    if not message.sender.offices or message.tap or not MAY_BE_SO.search(message.text):
        return
    said = message.reader.marked(message.text, message.sender, message.at)
    told = misdated(said)
    shown = next((one for one in waiting.waits(card).readings if _moves_one(one)), None) if card else None
    on_it = work.records.get(shown.slots["record"]) if shown and "record" in shown.slots else None
    code = said.event_code() or (on_it.event.value if on_it else None)
    if told is None or code is None:
        return
    group = said.group() or (on_it.group if on_it and not said.event() else None)
    record = _meant(message, told, Event(code), group, work)
    if record is None:
        return
    others = [one for one in told.days if one != record.held_on]
    to = others[0] if others else date.fromisoformat(shown.slots["to"]) if shown else None
    if to is None or others[1:] or to == record.held_on:
        return
    moved = reading(Intent.AMEND, record=record.id, to=to)

    def is_needed(usual: Tried) -> bool:
        cards = [one.slots for one in usual.waits if _moves_one(one)]
        is_right = any((one.get("record"), one["to"]) == (record.id, str(to)) for one in cards)
        return not usual.wrote and not is_right and (usual.is_poor or bool(cards) or shown is not None)

    def answer() -> Reply:
        if card is not None and shown is not None:
            work.pending.drop(card.address)
        return together(message, [moved], work)

    yield SecondTry(is_needed, answer)


def _moves_one(one: Reading) -> bool:
    return one.intent is Intent.AMEND and "to" in one.slots


def _meant(message: Message, told: Misdated, event: Event, group: int | None, work: Work) -> Activity | None:
    by = message.sender
    held = [one for day in told.days for one in work.records.on_day(by.branch, day, event)]
    if told.is_his_last and not told.days[1:]:
        own = work.own.lately(by.account, message.at - LATELY)
        held = [one.activity for one in own if one.kind == "activity" and one.activity]
    fitting = [
        one
        for one in held
        if one.due is not None and one.event is event and group in (None, one.group)
        if permissions.may_log(by, one, message.today)
    ]
    return fitting[0] if len(fitting) == 1 else None
