"""Messages that are taken apart whole, by rule: a list of deeds, and the few words that add to one [decision 208]."""

from collections.abc import Callable

from bot.language.intents import Understanding
from bot.language.lists.entries import each_entry
from bot.language.lists.leaves import each_time
from bot.language.lists.meetings import each_meeting
from bot.language.marking.said import Said


def as_a_list(
    said: Said, as_read: Understanding, read: Callable[[str], Understanding]
) -> Understanding | None:
    return each_time(said, as_read) or each_entry(said, as_read, read) or each_meeting(said, as_read, read)
