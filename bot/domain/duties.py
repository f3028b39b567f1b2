"""Which meetings a branch owes in a time, by the standard's rhythm, and which of them nobody has logged [meetings 1]."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, timedelta
from fractions import Fraction

from bot.domain.activity import Activity, Event, State, due_people
from bot.domain.calendar import WorkCalendar, days
from bot.domain.measures.meeting_count import MeetingCount
from bot.domain.measures.outcome import Period, periods
from bot.domain.people import Branch, Roster
from bot.domain.standard import Standard


@dataclass(frozen=True, slots=True)
class Duty:
    """One meeting owed: of which kind, in which month, quarter or week, of which group where groups meet."""

    event: Event
    period: Period
    group: int | None = None
    studying: frozenset[int] = field(default=frozenset(), compare=False)
    """The groups that each owe a week's study, where they study apart."""
    left_to: int | None = field(default=None, compare=False)
    """The one of them that has not logged it."""
    least: Fraction = field(default=Fraction(0), compare=False)
    """The share of those expected who must have been there for it to count."""
    once_more: bool = field(default=False, compare=False)
    """It has been held with fewer."""

    @property
    def whose(self) -> int | None:
        return self.group or self.left_to

    @property
    def due_on(self) -> date:
        """The last day of its period; a week's study is held on its Friday."""
        return self.period.last - timedelta(days=2) if self.event is Event.FRIDAY_STUDY else self.period.last

    def is_over(self, today: date) -> bool:
        """It should have been held by now: the one answer for chat, pages and forms."""
        return self.due_on < today

    def has_begun(self, today: date) -> bool:
        """Its period runs; a week's study is not due before its Friday."""
        return (self.due_on if self.event is Event.FRIDAY_STUDY else self.period.first) <= today


def rhythm(standard: Standard) -> dict[Event, str]:
    """How often each kind of meeting is due: the period of the indicator that counts it."""
    return {
        event: indicator.measure.period
        for indicator in standard.indicators
        if isinstance(indicator.measure, MeetingCount) and indicator.measure.topic_tag is None
        for event in indicator.measure.events
    }


def kinds(standard: Standard) -> tuple[Event, ...]:
    """Every kind of meeting that is due again and again, in the standard's order; study comes last."""
    return (*rhythm(standard), Event.FRIDAY_STUDY)


def running(standard: Standard, event: Event | None, today: date) -> tuple[date, date]:
    """The time in which such a meeting is due today: this week, this quarter, else this month."""
    if event is Event.FRIDAY_STUDY:
        monday = today - timedelta(days=today.weekday())
        return monday, monday + timedelta(days=6)
    quarterly = event is not None and rhythm(standard).get(event) == "quarter"
    period = next(p for p in periods(today.year, "quarter" if quarterly else "month") if today <= p.last)
    return period.first, period.last


def duties(
    standard: Standard, calendar: WorkCalendar, branch: Branch, roster: Roster, first: date, last: date
) -> Iterator[Duty]:
    """Everything owed in periods that touch the time, by kind and period."""
    least = standard.meetings.min_attendance
    for event, kind in rhythm(standard).items():
        for year in range(first.year, last.year + 1):
            for period in periods(year, kind):
                if period.last >= first and period.first <= last and _founded(branch, period.first):
                    yield from (replace(one, least=least) for one in _of(event, period, branch, roster))
    groups = range(1, branch.groups + 1)
    studying = frozenset(
        one for one in groups if due_people(roster, Event.FRIDAY_STUDY, branch.name, last, one)
    )
    for day in days(first, last):
        if calendar.is_study_friday(day) and _founded(branch, day):
            monday = date.fromordinal(day.toordinal() - 4)
            week = Period(f"{day.month}月{day.day}日", monday, date.fromordinal(day.toordinal() + 2))
            yield Duty(Event.FRIDAY_STUDY, week, studying=studying)


def unlogged(owed: Iterable[Duty], held: Iterable[Activity]) -> list[Duty]:
    """The duties without a record; what is merely planned is none."""
    logged = defaultdict[Event, list[Activity]](list)
    for activity in held:
        if activity.state not in (State.PLANNED, State.REVOKED):
            logged[activity.event].append(activity)
    return [left for duty in owed if (left := _what_is_left(duty, logged[duty.event])) is not None]


def still_owed(owed: Sequence[Duty], held: Sequence[Activity], today: date) -> list[Duty]:
    """The same, and those that have been held with too few, as long as they can be held once more."""
    without_any = {duty: duty for duty in unlogged(owed, held)}
    return [
        without_any.get(duty) or replace(duty, once_more=True)
        for duty in owed
        if duty in without_any or (not duty.is_over(today) and _were_too_few(duty, held))
    ]


def _were_too_few(duty: Duty, held: Iterable[Activity]) -> bool:
    return all(
        one.due is not None and one.present is not None and one.present < one.due * duty.least
        for one in held
        if _fulfils(one, duty) and one.state not in (State.PLANNED, State.REVOKED)
    )


def _what_is_left(duty: Duty, logged: Iterable[Activity]) -> Duty | None:
    """A week's study that only some groups have logged is owed still, as the points have it; of the one that lacks it by name."""
    groups = {one.group for one in logged if _fulfils(one, duty)}
    if not groups:
        return duty
    lacking = () if None in groups else duty.studying - groups
    return replace(duty, left_to=min(lacking) if len(lacking) == 1 else None) if lacking else None


def _of(event: Event, period: Period, branch: Branch, roster: Roster) -> Iterator[Duty]:
    if event is Event.COMMITTEE_MEETING and not branch.has_committee:
        return
    if event is not Event.GROUP_MEETING:
        yield Duty(event, period)
        return
    for group in range(1, branch.groups + 1):
        if due_people(roster, event, branch.name, period.last, group):
            yield Duty(event, period, group)


def _fulfils(activity: Activity, duty: Duty) -> bool:
    return (
        activity.event is duty.event
        and duty.period.first <= activity.held_on <= duty.period.last
        and (duty.group is None or activity.group in (None, duty.group))
    )


def _founded(branch: Branch, day: date) -> bool:
    return branch.founded_on is None or day >= branch.founded_on
