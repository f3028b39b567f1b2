"""我去了的呀，给我补个签: of the day on which he has just been told that he has no check-in [decision 280]."""

from datetime import date
from functools import partial

from bot.conversation.for_others import shown_first
from bot.conversation.handling import together
from bot.conversation.router import Message
from bot.conversation.second_try import Instead, Rather, Tried
from bot.conversation.spoken_of import shown_last
from bot.language.context import how_it_went
from bot.language.intents import Intent, Reading
from bot.language.marking.days import Tense
from bot.store.work import Work


def rather(message: Message, typed: str, work: Work) -> Rather | None:
    if message.intent is not Intent.CHECK_IN or not message.slots.keys().isdisjoint(("date", "names")):
        return None
    head = how_it_went.day_without_his_mark(shown_last(message, work))
    day = message.reader.marked(head, message.sender, message.at).glance(Tense.PAST) if head else None
    is_over = day is not None and day < message.today and message.house.calendar.is_study_friday(day)
    names_none = not message.reader.marked(typed, message.sender, message.at).names_a_day()
    return partial(_instead, message, day, work) if day and is_over and names_none else None


def _instead(message: Message, day: date, work: Work, usual: Tried) -> Instead | None:
    """Where nothing is on today."""
    meant = Reading(Intent.CHECK_IN, {"event": "friday_study", **message.slots, "date": str(day)})
    return None if usual.wrote or usual.waits else partial(together, message, [shown_first(meant)], work)
