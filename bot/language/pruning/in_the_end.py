"""What a whole message comes to, once its parts have been read."""

from dataclasses import replace

from bot.language.choice.carried_over import in_the_same_week
from bot.language.intents import Understanding
from bot.language.marking.marks import DAY
from bot.language.marking.said import Said
from bot.language.pruning.day_by_day import day_by_day
from bot.language.pruning.standing import Read, what_stands
from bot.language.pruning.two_meetings import of_one_day_and_room, with_the_next_one
from bot.language.slots.fault_sheet import as_a_sheet
from bot.language.slots.occasions import each_occasion


def in_the_end(whole: Said, as_said: Understanding, read: Read) -> Understanding:
    """Without what does not stand; and day by day, where it tells of several."""
    found = as_a_sheet(whole, each_occasion(whole, as_said) or what_stands(whole, as_said, read))
    if whole.first(DAY) is None:
        return found
    several = day_by_day(whole, found, read) or with_the_next_one(whole, found, read)
    found = several or of_one_day_and_room(whole, found) or found
    return replace(found, readings=in_the_same_week(whole, found.readings))
