"""11号那个弄完了, where there is no 11号: the number is a day [decision 222]."""

from datetime import timedelta

from bot.affairs import leave, study
from bot.conversation.for_others import shown_first
from bot.conversation.router import Message
from bot.language.intents import Intent, Reading, Understanding
from bot.language.marking.said import Said, reading
from bot.store.work import Work

LATELY = timedelta(days=21)


def without_unknown_problems(
    message: Message, alone: Understanding, _said: Said, work: Work
) -> Understanding | None:
    """The make-up for the study of that day, where he owes one."""
    asked, first = alone.asked, next(iter(alone.readings), Reading(Intent.OTHER))
    number = first.slots.get("item")
    if (
        asked is None
        or first.intent is not Intent.SUBMIT_ITEM
        or not isinstance(number, int)
        or message.sender.roles
    ):
        return None
    if any(one.item.number == str(number) for one in work.cases.of_branch(message.sender.branch)):
        return None
    missed = {one.held_on for one in study.owed(work, message.house, message.sender, message.today)}
    missed |= {
        one.start for one in leave.standing(work, message.sender, message.today - LATELY, message.today)
    }
    day = next((one for one in missed if one.day == number and one <= message.today), None)
    return Understanding((shown_first(reading(Intent.MAKE_UP, date=day)),)) if day else None
