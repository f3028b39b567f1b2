"""Leave for some Fridays has just been shown or asked for, and he wants it for others: one card has the difference [decision 212]."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from functools import partial

from bot.affairs import leave
from bot.conversation import waiting
from bot.conversation.in_a_few_words import has_acted, on_a_card
from bot.conversation.last_exchange import last_exchange
from bot.conversation.leave_again import REPLACES
from bot.conversation.own_record import made_with
from bot.conversation.record_named import RECORDS
from bot.conversation.router import Message
from bot.conversation.second_try import SecondTry, Tried
from bot.domain.activity import Event, Leave
from bot.language.context import how_it_went
from bot.language.context.days_wanted import days_wanted, gives_it_up
from bot.language.intents import Intent, Reading
from bot.language.marking import away
from bot.language.marking.said import reading
from bot.store.pendings import Pending
from bot.store.work import Work


@dataclass(frozen=True, slots=True)
class DayOff:
    """It has a `number` once it is written."""

    on: date
    reason: str | None
    number: int | None = None


def second_try(message: Message, waits: Pending | None, work: Work) -> list[SecondTry]:
    """That he wants none is understood of any leave."""
    written = [] if waits else _just_asked_for(message, work)
    in_hand = sorted(_on_the_card(waits) if waits else _days_of(written), key=lambda one: one.on)
    if not in_hand and not written:
        return []
    said = message.reader.marked(message.text, message.sender, message.at)
    are_studies = in_hand and all(message.house.calendar.is_study_friday(one.on) for one in in_hand)
    wanted = days_wanted(said, [one.on for one in in_hand]) if are_studies else None
    if wanted is None:
        card = _withdrawn([one.id for one in written]) if gives_it_up(said) else []
    else:
        held = {one.on for one in in_hand}
        wanted = [day for day in wanted if day in held or not leave.standing(work, message.sender, day, day)]
        card = _difference(in_hand, wanted, away.reason(said.words))
    new = set(wanted or ()) - {one.on for one in in_hand}
    gone = {one.on for one in in_hand if waits} - set(wanted or ())
    stay = {one.on for one in in_hand if one.number} & set(wanted or ())
    falls_short = partial(_falls_short, new, gone, stay)
    return [SecondTry(falls_short, partial(on_a_card, message, card, work))] if card else []


def _on_the_card(waits: Pending) -> list[DayOff]:
    card = waiting.waits(waits).readings
    are_his = all(
        one.intent is Intent.LEAVE and {"name", REPLACES, "from"}.isdisjoint(one.slots) for one in card
    )
    if not (
        waits.shown
        and are_his
        and all("date" in one.slots and _is_of_study(one.slots.get("event")) for one in card)
    ):
        return []
    return [DayOff(date.fromisoformat(one.slots["date"]), one.slots.get("reason")) for one in card]


def _just_asked_for(message: Message, work: Work) -> list[Leave]:
    """For himself."""
    exchange, account = last_exchange(message, work), message.sender.account
    entry = exchange.own and exchange.entry if exchange is not None else None
    leaves = [one.leave for one in made_with(entry, account, work) if one.leave] if entry else []
    return leaves if all(one.account == account for one in leaves) else []


def _days_of(leaves: Sequence[Leave]) -> list[DayOff]:
    are_days = all(one.start == one.end and _is_of_study(one.event) for one in leaves)
    return [DayOff(one.start, one.reason, one.id) for one in leaves if are_days]


def _withdrawn(numbers: Sequence[int]) -> list[Reading]:
    records = [["leave", one] for one in numbers]
    return [reading(Intent.REVOKE, what=RECORDS, records=records)] if records else []


def _is_of_study(event: str | None) -> bool:
    return event in (None, Event.FRIDAY_STUDY)


def _difference(in_hand: Sequence[DayOff], wanted: Sequence[date], why: str | None) -> list[Reading]:
    """A new day takes the place of one that goes. What was only shown is shown again."""
    held = {one.on: one for one in in_hand}
    gone = [one.number for one in in_hand if one.number and one.on not in wanted]
    asked = [
        reading(
            Intent.LEAVE,
            date=day,
            event=Event.FRIDAY_STUDY.value,
            reason=held[day].reason if day in held else why or in_hand[0].reason,
            **{REPLACES: gone.pop() if gone else None},
        )
        for day in wanted
        if day not in held or not held[day].number
    ]
    return [*_withdrawn(gone), *asked]


def _falls_short(new: set[date], gone: set[date], stay: set[date], usual: Tried) -> bool:
    """It has not all the `new` days, still shows one that is `gone`, or withdraws one that is to `stay`."""
    named = {one for one in new | stay if how_it_went.names_the_day(usual.reply.text, one)}
    if named & stay and any(one.intent is Intent.REVOKE for one in usual.waits):
        return True
    shown = {one.slots.get("date") for one in usual.waits if one.intent is Intent.LEAVE}
    return not (has_acted(usual) and new <= named and shown.isdisjoint(map(str, gone)))
