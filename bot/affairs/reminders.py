"""Being left alone: no reminders for a while. Deadlines and answers still come."""

from datetime import date, datetime, timedelta

from bot.domain.people import Person
from bot.store.work import Work

LONGEST = timedelta(days=31)


def mute(work: Work, by: Person, until: date, at: datetime) -> date:
    """No reminders up to a day; the last of them, as nobody is left alone for longer than a month."""
    last = min(until, at.date() + LONGEST)
    work.reminded.mute(by.account, last)
    return last


def mute_later(work: Work, by: Person, since: date, until: date) -> date:
    """The same, from a day that is to come."""
    last = min(until, since + LONGEST)
    work.reminded.mute_later(by.account, since, last)
    return last


def unmute(work: Work, by: Person) -> bool:
    """Whether there was anything to take back."""
    return work.reminded.unmute(by.account)
