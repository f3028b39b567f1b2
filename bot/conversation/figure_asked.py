"""The figure that a message asks for, of its time and of the branches that its sender may know it of."""

from datetime import date

from bot.affairs.figures import Counting, may_compare
from bot.conversation import last_year
from bot.conversation.router import Message
from bot.conversation.slots import period_of
from bot.domain import figures
from bot.domain.figures import Across, Quantity, Tallied
from bot.store.work import Work


def as_asked(message: Message, what: Tallied, work: Work) -> Counting:
    """Of this year, where no time is said; in January of the one that is being rated."""
    slots, by, today = message.slots, message.sender, message.today
    figure, across = what.figure, Across(slots["across"])
    year = today.year - (
        today.month == 1 and figure not in figures.OF_THE_ROSTER and last_year.is_open(message, work)
    )
    first, last = period_of(message) or (date(year, 1, 1), date(year, 12, 31))
    if (
        "period" not in slots
        and figure in (Quantity.OPEN, Quantity.OVERDUE)
        and across in (Across.BRANCH, Across.NOTHING)
    ):
        first, last = date.min, today
    everybody = [one.name for one in message.roster.branches] if may_compare(by, figure) else [by.branch]
    branches = everybody if across is Across.BRANCH else slots.get("branches", everybody)
    return Counting(
        work, message.house, by, figure, across, branches, first, last, what.events, what.per_head
    )
