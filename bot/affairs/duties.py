"""What branches owe in a time and have not logged, for those who may know it."""

from collections import Counter
from collections.abc import Sequence
from datetime import date

from bot import wording
from bot.affairs.house import House
from bot.domain import duties, permissions
from bot.domain.activity import EVENT_NAMES, Event
from bot.domain.duties import Duty
from bot.domain.people import Branch, Person, Role
from bot.domain.refusal import NotAllowed
from bot.store.work import Work

DAYS_TO_LOG_LATE = 3
"""Until this working day of a month what the last one lacks is logged, later it is only corrected [reminders 2]."""


def unlogged(
    work: Work,
    house: House,
    by: Person,
    branch: Branch,
    first: date,
    last: date,
    today: date,
    event: Event | None = None,
) -> list[Duty]:
    """Of periods that have begun by today, of one kind of meeting where asked.

    Raises:
        NotAllowed
    """
    permissions.require_reading_total(by, branch.name, today)
    owed = [
        duty
        for duty in duties.duties(house.standard, house.calendar, branch, work.people.roster(), first, last)
        if event in (None, duty.event) and duty.has_begun(today)
    ]
    if not owed:
        return []
    begin, end = min(duty.period.first for duty in owed), max(duty.period.last for duty in owed)
    return duties.still_owed(owed, work.records.find(branch.name, begin, end), today)


def kept(
    work: Work, house: House, by: Person, branch: Branch, first: date, last: date, today: date
) -> list[tuple[Duty, bool]]:
    """Everything owed in periods that have begun by today, and whether it is logged.

    Raises:
        NotAllowed
    """
    missed = set(unlogged(work, house, by, branch, first, last, today))
    owed = duties.duties(house.standard, house.calendar, branch, work.people.roster(), first, last)
    return [(duty, duty not in missed) for duty in owed if duty.has_begun(today)]


MOST_NAMED = 5


def label(duty: Duty) -> str:
    """9月支委会, 四季度党课, 11月27日周五学习."""
    return f"{duty.period.name}{name(duty)}"


def name(duty: Duty) -> str:
    again = "（上次到会人数不足，需再开一次）" * duty.once_more
    return f"{wording.event_name(duty.event, duty.whose)}{again}"


def listed(owed: Sequence[Duty], *, when: bool = False) -> str:
    """Each by name; of many only how often each kind, or also `when`."""
    if len(owed) <= MOST_NAMED:
        return wording.listed(map(label, owed))
    kinds = Counter(one.event for one in owed)
    return wording.listed(
        f"{EVENT_NAMES[kind]}{many}次{_when(owed, kind) * when}" for kind, many in kinds.most_common()
    )


def _when(owed: Sequence[Duty], kind: Event) -> str:
    periods = list(dict.fromkeys(one.period.name for one in owed if one.event is kind))
    return f"（{wording.listed(periods)}）" if len(periods) <= MOST_NAMED else ""


def to_come(work: Work, house: House, branch: Branch, first: date, last: date) -> list[Duty]:
    """Of a time that has not begun: the meetings whose periods touch it, but for those that have been held already."""
    due = duties.duties(house.standard, house.calendar, branch, work.people.roster(), first, last)
    meetings = [one for one in due if one.event is not Event.FRIDAY_STUDY]
    begin = min((one.period.first for one in meetings), default=first)
    return duties.unlogged(meetings, work.records.find(branch.name, begin, last))


def looked_after(work: Work, by: Person, today: date) -> list[Branch]:
    """All for who oversees them; for an inspector those that he is to inspect, between inspections all but his own.

    Raises:
        NotAllowed: everybody else.
    """
    branches = work.people.roster().branches
    if permissions.may_rank(by):
        return list(branches)
    if Role.INSPECTOR not in by.roles:
        raise NotAllowed("机关党委")
    running = work.inspections.of_inspector(by.account, today)
    his = {duty.branch for one in running for duty in one.of_inspector(by.account)}
    return [one for one in branches if (one.name in his if his else one.name != by.branch)]


def branches_behind(
    work: Work, house: House, by: Person, first: date, last: date, today: date, event: Event | None = None
) -> dict[str, list[Duty]]:
    """The same of every branch that this person looks after and that owes something.

    Raises:
        NotAllowed
    """
    owed = {
        branch.name: unlogged(work, house, by, branch, first, last, today, event)
        for branch in looked_after(work, by, today)
    }
    return {name: missed for name, missed in owed.items() if missed}
