"""From slots to facts: what several handlers read alike."""

from datetime import date

from bot.conversation.router import Message
from bot.domain.activity import Event, Reason
from bot.domain.duties import running
from bot.domain.measures import yearly_meeting
from bot.domain.minutes import Away
from bot.domain.people import Branch, Person
from bot.domain.refusal import OneBranchOnly
from bot.language.context.referring import month_of_a_meeting
from bot.language.marking.branches import ALL
from bot.language.marking.cues import Cue
from bot.language.marking.marks import BRANCH


def event_of(message: Message) -> Event | None:
    """The kind of meeting that was named."""
    return Event(message.slots["event"]) if "event" in message.slots else None


def branch_of(message: Message) -> Branch:
    """The one that was named, else the sender's."""
    return message.roster.branch(str(message.slots.get("branch", ""))) or message.branch


def branch_in_words(message: Message) -> Branch:
    """The same, where it is no slot.

    Raises:
        OneBranchOnly
    """
    said = message.reader.marked(message.said, message.sender, message.at)
    if ALL in said.values(BRANCH):
        raise OneBranchOnly
    return message.roster.branch(said.branch_name(default=False) or "") or message.branch


def month_without_its_day(message: Message) -> int | None:
    """12月主题党日 全到, said in January, is not of today."""
    if message.confirmed or message.answers or day_of(message) != message.today:
        return None
    month = month_of_a_meeting(message.reader.marked(message.said, message.sender, message.at))
    return month if month != message.today.month else None


def next_day_of_that_name(message: Message, past: date) -> date | None:
    """22号, 周二: the one to come, where it was taken for one that has been."""
    return message.reader.marked(message.text, message.sender, message.at).other_day_of_that_name(past)


def day_of(message: Message, slot: str = "date") -> date | None:
    """The day that was said."""
    return date.fromisoformat(message.slots[slot]) if slot in message.slots else None


def period_of(message: Message, slot: str = "period") -> tuple[date, date] | None:
    """The first and the last day of the time that was said."""
    period = message.slots.get(slot)
    return (date.fromisoformat(period["from"]), date.fromisoformat(period["to"])) if period else None


def time_due(message: Message) -> tuple[date, date]:
    """The time said, else the one in which such a meeting is due."""
    return (
        its_season(message)
        or period_of(message)
        or running(message.house.standard, event_of(message), message.today)
    )


def its_season(message: Message) -> tuple[date, date] | None:
    """A year's 组织生活会 is the one of its window, which ends in the next: January's was for the year before."""
    period, today = period_of(message), message.today
    rule = yearly_meeting.rule_of(message.house.standard, event_of(message))
    if rule is None or (
        period is not None and period != (date(period[0].year, 1, 1), date(period[0].year, 12, 31))
    ):
        return None
    last_years = yearly_meeting.window(rule, today.year - 1)
    if message.says(Cue.EARLY_THIS_YEAR) or (
        period is None and message.particulars.names_the_year_before(today.year)
    ):
        return last_years
    if period is None or period[0].year == today.year:
        return last_years if today <= last_years[1] else yearly_meeting.window(rule, today.year)
    return yearly_meeting.window(rule, period[0].year)


def year_meant(message: Message) -> int:
    """This one, unless the last is named."""
    year = message.today.year
    return int(message.slots.get("year", year - message.particulars.names_the_year_before(year)))


def not_expected(message: Message, branch: str, on: date) -> list[Person]:
    """Said to have been away, though exempt or living elsewhere: the roster's number does not count them."""
    slots = message.slots
    if "due" in slots:
        return []
    leave, absent = (one if isinstance(one := slots.get(name), list) else [] for name in ("leave", "absent"))
    named = (
        message.roster.member_named(branch, name, on) for name in (*absent, *(one["name"] for one in leave))
    )
    return [one for one in named if one is not None and one not in message.roster.due(branch, on)]


def away_of(message: Message, branch: str, on: date) -> Away:
    """Who is said to have been away from a branch's meeting; a bare number names nobody."""
    slots = message.slots
    leave, absent = slots.get("leave"), slots.get("absent")
    entries = leave if isinstance(leave, list) else []

    def people(names: object) -> tuple[Person, ...]:
        wanted = names if isinstance(names, list) else []
        named = (message.roster.member_named(branch, name, on) for name in wanted)
        return tuple(person for person in named if person is not None and person not in spared)

    spared = not_expected(message, branch, on)

    return Away(
        leave=tuple(
            (person, Reason(entry["reason"]) if "reason" in entry else None)
            for entry in entries
            for person in people([entry["name"]])
        ),
        absent=people(absent),
        late=people(slots.get("late")),
        came=people(slots.get("names")),
        more_on_leave=leave if isinstance(leave, int) else 0,
        more_absent=absent if isinstance(absent, int) else 0,
    )


def as_one_that_has_been(message: Message, day: date) -> date:
    """16号, said on the 30th and read as a day to come: that of this month."""
    is_bare = not message.says(Cue.NAMES_A_MONTH)
    return (
        message.today.replace(day=day.day)
        if is_bare and day > message.today and day.day < message.today.day
        else day
    )


def months_asked(message: Message) -> list[date]:
    """The months that were asked about and have begun, by their first days; twelve at most, as they go by their names."""
    since = date(message.today.year, 1, 1) if message.says(Cue.WHICH_MONTH) else message.today
    first, last = period_of(message) or (since, message.today)
    months = [date(year, month, 1) for year in range(first.year, last.year + 1) for month in range(1, 13)]
    months = months[first.month - 1 :]
    return [month for month in months if month <= min(last, message.today)][-12:] or months[:1]
