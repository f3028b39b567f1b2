"""One figure of one stretch of time, row by row [decision 155]."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, timedelta
from fractions import Fraction
from itertools import groupby
from typing import NamedTuple

from bot import wording
from bot.affairs import kept, lacking, problems
from bot.affairs.house import House
from bot.affairs.standings import years
from bot.domain import figures, permissions
from bot.domain.activity import COUNTED, EVENT_NAMES, Activity, Event
from bot.domain.case import Stage
from bot.domain.facts import Session, existed
from bot.domain.figures import Across, Quantity, Summed
from bot.domain.ledger import Dues, Service, ServiceKind
from bot.domain.measures.outcome import periods
from bot.domain.measures.study_hours import hours_of_each
from bot.domain.people import Person, Status
from bot.store.work import Work
from bot.store.year import held_sessions, trainings_of

A_MONTH, A_MONTH_AT_LEAST = timedelta(days=31), timedelta(days=27)


class Contribution(NamedTuple):
    branch: str
    tally: Summed
    person: Person | None = None
    meeting: Activity | None = None


def may_compare(by: Person, figure: Quantity) -> bool:
    """Branches with one another."""
    return permissions.may_rank(by) or (
        figure in figures.OF_PROBLEMS and bool(by.roles & problems.LOOKS_EVERYWHERE)
    )


@dataclass(frozen=True, slots=True)
class Counting:
    """Of `branches` that the reader may know it of; of their people only those count whose records he may read."""

    work: Work
    house: House
    by: Person
    figure: Quantity
    across: Across
    branches: Sequence[str]
    first: date
    last: date
    events: Sequence[Event] = ()
    per_head: bool = False
    read: dict[object, dict[str, list[Session]]] = field(default_factory=dict, compare=False)
    """The sessions, which those that are made from it with `replace` need not read again."""

    @property
    def by_name(self) -> bool:
        """Counted from the records of today's members, as in 每个人的到会情况."""
        if self.figure not in figures.KEPT[Across.PERSON] or self.across is Across.MEETING:
            return False
        is_of_people = self.across in (Across.PERSON, Across.GROUP) or self.per_head
        return is_of_people or not permissions.may_rank(self.by)

    @property
    def with_made_up(self) -> bool:
        return self.figure is Quantity.STUDY_RATE or (self.figure is Quantity.TURNOUT and self.by_name)

    @property
    def was_kept(self) -> bool:
        """Not so before the books were begun here: then nothing is no zero."""
        around = self.first - A_MONTH, min(self.first + A_MONTH, self.last)
        return bool(self.work.records.of_branches(self.branches, *around, COUNTED))

    def rows(self) -> dict[str, Summed]:
        """In the order of the roster, or of time. Of what nothing is known there is no row."""
        if self.first > self._until:
            return {}
        if self.across in (Across.MONTH, Across.QUARTER):
            return dict(self._one_after_another())
        rows, heads = defaultdict[str, Summed](Summed), defaultdict[str, set[str]](set)
        for one in self._entries():
            if (label := self._label(one)) is not None:
                rows[label] += one.tally
                heads[label].add(one.person.account if one.person else "")
        return {
            name: Summed(one.part, len(heads[name])) if self.per_head else one for name, one in rows.items()
        }

    @property
    def _until(self) -> date:
        return min(self.last, self.work.today)

    def _one_after_another(self) -> Iterator[tuple[str, Summed]]:
        has_begun = False
        for year in range(self.first.year, self._until.year + 1):
            for one in periods(year, self.across):
                first, last = max(one.first, self.first), min(one.last, self.last)
                name = one.name if first == one.first else wording.days(first, last)
                part = replace(self, across=Across.NOTHING, first=first, last=last)
                for tally in part.rows().values():
                    has_begun = has_begun or bool(tally.part) or part.was_kept
                    if not has_begun:
                        continue
                    yield f"{year}年" * (self.first.year != self._until.year) + name, tally

    def _label(self, entry: Contribution) -> str | None:
        person, meeting = entry.person, entry.meeting
        whose = entry.branch * (len(self.branches) > 1)
        if self.across is Across.PERSON and person is not None:
            has_a_namesake = [one.branch for one in self.work.people.roster().named(person.name)].count(
                person.branch
            ) > 1
            return f"{whose}{person.name}{f'（{person.account}）' * has_a_namesake}"
        if self.across is Across.GROUP:
            group = person.group if person else meeting.group if meeting else None
            return whose + wording.group_name(group) if group else None
        if self.across is Across.MEETING:
            return whose + wording.what_and_when(meeting) if meeting else None
        if self.across is Across.KIND:
            return EVENT_NAMES[meeting.event] if meeting else None
        return entry.branch if self.across is Across.BRANCH else ""

    def _entries(self) -> Iterator[Contribution]:
        roster = self.work.people.roster()
        branches = [one for one in self.branches if existed(roster.branch(one), self._until)]
        sources = (
            (figures.OF_MEETINGS, self._of_meetings),
            ({Quantity.HOURS}, self._of_hours),
            (figures.OF_SERVICES, self._of_services),
            (figures.OF_PROBLEMS, self._of_problems),
            (figures.OF_THE_ROSTER, self._of_the_roster),
            (figures.OF_POINTS, self._of_points),
            ({Quantity.TALKS}, self._of_talks_held),
            ({Quantity.TALKED}, self._of_talks),
            ({Quantity.DUES}, self._of_dues),
        )
        return next(source(branches) for such, source in sources if self.figure in such)

    def _people(self, branch: str) -> list[Person]:
        today = self.work.today
        members = self.work.people.roster().members(branch, today)
        members = sorted(members, key=lambda one: one.group or 0)
        return [one for one in members if permissions.may_read_records(self.by, one, today)]

    def _assessed(self, branch: str) -> list[Person]:
        """Who is exempt, or came later, brings no mean down."""
        return [
            one
            for one in self._people(branch)
            if one.branch_on(self._until) and not one.is_exempt(self._until)
        ]

    def _sessions(self, branches: Sequence[str]) -> dict[str, list[Session]]:
        key = (frozenset(branches), self.first, self._until)
        if key not in self.read:
            self.read[key] = held_sessions(self.work, branches, self.first, self._until, self.house.standard)
        return {one: self.read[key][one] for one in branches if one in self.read[key]}

    def _of_meetings(self, branches: Sequence[str]) -> Iterator[Contribution]:
        events = self.events or (
            (Event.FRIDAY_STUDY,) if self.figure is Quantity.STUDY_RATE else tuple(Event)
        )
        for branch, sessions in self._sessions(branches).items():
            held = [one for one in sessions if one.event in events]
            if self.figure is Quantity.HELD:
                yield from [Contribution(branch, Summed())] * self._holds_such(branch)
                yield from (Contribution(branch, Summed(1), meeting=one.activity) for one in held)
            elif self.by_name:
                for person in self._people(branch):
                    yield from self._of_his_meetings(branch, person, held)
            else:
                yield from (
                    Contribution(branch, self._tally(one), meeting=one.activity) for one in held if one.due
                )

    def _holds_such(self, name: str) -> bool:
        """One without a committee is not the one with the fewest of its meetings."""
        branch = self.work.people.roster().branch(name)
        has = {
            Event.COMMITTEE_MEETING: branch and branch.has_committee,
            Event.GROUP_MEETING: branch and branch.groups,
        }
        return not self.events or any(has.get(one, True) for one in self.events)

    def _of_his_meetings(
        self, branch: str, person: Person, held: Sequence[Session]
    ) -> Iterator[Contribution]:
        he = frozenset({person.account})
        his = [one for one in held if he <= one.expected and one.names_everybody_away]
        if self.figure is Quantity.IN_A_ROW:
            away = {one.sitting: he <= one.away for one in his}.values()
            yield Contribution(branch, Summed(max((sum(run) for _, run in groupby(away)), default=0)), person)
            return
        for one in his:
            marks = one.leave & he, one.absent & he, one.made_up & he
            alone = Session(one.activity, 1, len(he - one.away), he, *marks, one.enough)
            yield Contribution(branch, self._tally(alone), person, one.activity)

    def _tally(self, one: Session) -> Summed:
        away = one.due - one.present
        if self.figure in (Quantity.LEAVE, Quantity.LEAVE_RATE):
            part = len(one.leave)
        elif self.figure in figures.NOT_THERE:
            part = len(one.absent) if self.figure is Quantity.ABSENT else away
        else:
            part = one.present + min(len(one.made_up), away) * self.with_made_up
        return Summed(part, one.due * (self.figure in figures.RATES))

    def _of_hours(self, branches: Sequence[str]) -> Iterator[Contribution]:
        people = {person: branch for branch in branches for person in self._assessed(branch)}
        held = self._sessions(sorted({home for one in people for home in one.homes}))
        trainings = trainings_of(self.work, [one.account for one in people], self.first, self._until)
        sessions = [one for its in held.values() for one in its]
        for person, hours in hours_of_each(people, sessions, trainings, self.house.standard, self.work.today):
            yield Contribution(people[person], Summed(hours, 1), person)

    def _of_services(self, branches: Sequence[str]) -> Iterator[Contribution]:
        roster, tallies = self.work.people.roster(), defaultdict[str | Person | None, Summed](Summed)
        for one in self.work.ledger.find(Service):
            if one.kind is ServiceKind.VOLUNTEERING and self.first <= one.on <= self._until:
                each = Fraction(one.hours or 0) if self.figure is Quantity.SERVICE_HOURS else 1
                tallies[one.branch] += Summed(
                    1 if self.figure is Quantity.SERVICES else each * len(one.participants)
                )
                for name in one.participants:
                    tallies[roster.who(one.branch, name)] += Summed(each)
        for branch in branches:
            if self.by_name:
                yield from (
                    Contribution(branch, tallies[person], person) for person in self._assessed(branch)
                )
            else:
                yield Contribution(branch, tallies[branch])

    def _of_problems(self, branches: Sequence[str]) -> Iterator[Contribution]:
        """By the day on which they were found."""
        is_a_rate, rules = self.figure is Quantity.CLOSED_RATE, self.house.standard.rectifying
        yield from (Contribution(branch, Summed()) for branch in branches if not is_a_rate)
        for case in self.work.cases.found(self.first, self._until):
            if case.item.branch in branches and case.stage is not Stage.CANCELLED:
                counts = {
                    Quantity.FOUND: True,
                    Quantity.OPEN: case.open,
                    Quantity.OVERDUE: case.open
                    and case.overdue(rules, self.house.calendar, self.work.today) > 0,
                }.get(self.figure, case.stage is Stage.CLOSED)
                yield Contribution(case.item.branch, Summed(int(counts), int(is_a_rate)))

    def _of_the_roster(self, branches: Sequence[str]) -> Iterator[Contribution]:
        for branch in branches:
            members = self.work.people.roster().members(branch, self._until)
            such = [
                one for one in members if self.figure is Quantity.MEMBERS or one.status is not Status.FULL
            ]
            yield Contribution(branch, Summed(len(such)))

    def _of_points(self, branches: Sequence[str]) -> Iterator[Contribution]:
        for now in kept.standings(self.work, self.house, self.first.year, self.work.today):
            if now.branch in branches:
                points = now.lost if self.figure is Quantity.LOST else now.final_attainable
                yield Contribution(now.branch, Summed(Fraction(points)))

    def _of_talks(self, branches: Sequence[str]) -> Iterator[Contribution]:
        """How many have had one: no more is for the committee to know [privacy 2]."""
        such = [one for one in self.work.people.roster().branches if one.name in branches]
        for facts in years(self.work, self.house, self.first.year, self.work.today, such):
            if (talks := lacking.talks(facts)) is not None and talks.asked:
                yield Contribution(facts.branch.name, Summed(talks.asked - len(talks.open), talks.asked))

    def _of_talks_held(self, branches: Sequence[str]) -> Iterator[Contribution]:
        for branch in branches:
            yield Contribution(branch, Summed(len(self.work.studies.talks(branch, self.first, self._until))))

    def _of_dues(self, branches: Sequence[str]) -> Iterator[Contribution]:
        first = self.first.replace(day=1)
        complete = {
            (one.branch, one.month)
            for one in self.work.ledger.find(Dues)
            if one.complete and first <= one.month <= self._until
        }
        roster = self.work.people.roster()
        for branch in branches:
            its = [month for whose, month in complete if whose == branch]
            yield Contribution(
                branch, Summed(sum(existed(roster.branch(branch), one + A_MONTH_AT_LEAST) for one in its))
            )
