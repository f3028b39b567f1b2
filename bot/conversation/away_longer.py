"""Who asks leave for one session and is away for longer is not marked absent from the next [decision 204]."""

from collections.abc import Sequence
from datetime import date, timedelta

from bot import wording
from bot.affairs import leave, plans
from bot.affairs.today import is_for
from bot.conversation.for_others import shown_first
from bot.conversation.router import Message
from bot.language.context.away_longer import also_asked_for, away_until
from bot.language.intents import Intent, Reading, Understanding
from bot.language.marking.said import reading
from bot.store.work import Work


def for_all_that_time(message: Message, found: Understanding) -> Understanding:
    """The whole stretch on a card, where he has said so."""
    first = _of_one_day(message, found.readings)
    if first is None or (found.asked is not None and found.asked.lacks):
        return found
    last = also_asked_for(message.reader.marked(message.said, message.sender, message.at), first)
    if last is None:
        return found
    slots = {**found.readings[0].slots, "date": None, "from": first, "to": last}
    return Understanding((shown_first(reading(Intent.LEAVE, **slots)),))


def still_expected(message: Message, readings: Sequence[Reading], work: Work) -> str:
    """The sessions that he will miss by his own words, and has no leave of; empty where there is none."""
    first, by = _of_one_day(message, readings), message.sender
    last = first and away_until(message.reader.marked(message.said, by, message.at), first)
    if first is None or last is None or by.is_exempt(last):
        return ""
    his = leave.standing(work, by, first, last)
    missed = [
        one
        for one in plans.agenda(work, message.house, by.branch, first + timedelta(days=1), last)
        if is_for(work, one, by)
        if not any(own.start <= one.held_on <= own.end and own.event in (None, one.event) for own in his)
    ]
    if not missed:
        return ""
    days = "至".join(dict.fromkeys(wording.day(one.held_on) for one in (missed[0], missed[-1])))
    sessions = wording.listed(dict.fromkeys(wording.session(one.event, one.held_on) for one in missed))
    return f"{sessions}还没有请假。也不能参加的话，请说“{days}请假”。"


def _of_one_day(message: Message, readings: Sequence[Reading]) -> date | None:
    """That of his own leave, where it is all that the message does and is still to come."""
    if len(readings) != 1 or readings[0].intent is not Intent.LEAVE or message.tap or message.answers:
        return None
    slots = readings[0].slots
    day = date.fromisoformat(slots["date"]) if "date" in slots and "name" not in slots else None
    return day if day is not None and day >= message.today else None
