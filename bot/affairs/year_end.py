"""What branches still owe as a year is rated: its yearly meetings, their secretary's report, their application, points [decision 78]."""

from collections import Counter
from collections.abc import Collection, Sequence
from datetime import date

from bot import wording
from bot.affairs import duties
from bot.affairs.applications import year_applied_for
from bot.affairs.house import House
from bot.affairs.nudges import Nudge, reached_in
from bot.domain import permissions
from bot.domain.activity import COUNTED, EVENT_NAMES, Event
from bot.domain.application import closing_day, opening_day
from bot.domain.ledger import Application, Ballots, Grade
from bot.domain.people import Office, Person
from bot.store.work import Work


def without_meeting(work: Work, branches: Sequence[str], event: Event, first: date, last: date) -> list[str]:
    held = {
        one.branch for one in work.records.of_branches(branches, first, last, COUNTED) if one.event is event
    }
    return [name for name in branches if name not in held]


def without_application(work: Work, branches: Sequence[str], year: int) -> list[str]:
    applied = {one.branch for one in work.ledger.find(Application, year=year)}
    return [name for name in branches if name not in applied]


def unreviewed(work: Work, by: Person, year: int, today: date) -> dict[str, Person]:
    """By branch, the secretaries on whose report no votes are logged for that year.

    Raises:
        NotAllowed
    """
    permissions.require_overseeing(by)
    roster = work.people.roster()
    reviewed = {one.account for one in work.ledger.find(Ballots, year=year) if one.count}
    each = {one.name: roster.secretary(one.name, today) for one in roster.branches}
    return {name: one for name, one in each.items() if one is not None and one.account not in reviewed}


def unscored(work: Work, house: House, by: Person, year: int, today: date) -> dict[str, int]:
    """Of the branches that he looks after, how many parts inspectors have still to score.

    Raises:
        NotAllowed
    """
    parts = {(one.id, part.id) for one in house.standard.indicators for part in one.graded}
    grades = work.ledger.find(Grade, year=year)
    given = Counter(
        branch
        for branch, *part in {(one.branch, one.indicator, one.part) for one in grades}
        if tuple(part) in parts
    )
    return {one.name: len(parts) - given[one.name] for one in duties.looked_after(work, by, today)}


# ---------------------------------------------------------------------- reminders


def to_meet(
    work: Work, by: Person, event: Event, season: tuple[date, date], offices: Collection[Office], today: date
) -> list[Nudge]:
    """Of a meeting that is held once a year, within its season."""
    first, last = season
    still = f"，没开的请在{wording.day(last)}前召开" if today <= last else ""
    words = f"还没有登记：{EVENT_NAMES[event]}。开过的请补登记{still}。"
    branches = without_meeting(work, _all(work, by), event, first, last) if first <= today else []
    return _to_each(work, by, branches, words, offices, today)


def to_report(work: Work, by: Person, today: date) -> list[Nudge]:
    year = work.ratings.being_rated(today)
    words = f"{year}年度的书记述职测评还没有登记。还没有述职的，请与机关党委联系安排。"
    return _to_each(work, by, list(unreviewed(work, by, year, today)), words, (), today)


def to_apply(work: Work, house: House, by: Person, today: date) -> list[Nudge]:
    """Nobody while no application is taken."""
    year, branches = year_applied_for(work, today), _all(work, by)
    last = closing_day(house.standard, year)
    is_open = opening_day(house.standard, year) <= today <= last
    words = f"{year}年度的星级还没有申报，{wording.day(last)}截止。对我说一声就行，如“我们申报四星”。"
    return _to_each(work, by, without_application(work, branches, year) if is_open else [], words, (), today)


def _all(work: Work, by: Person) -> list[str]:
    permissions.require_overseeing(by)
    return [one.name for one in work.people.roster().branches]


def _to_each(
    work: Work, by: Person, branches: Sequence[str], words: str, offices: Collection[Office], today: date
) -> list[Nudge]:
    roster = work.people.roster()
    return [
        Nudge(one, f"【机关党委提醒】{name}{words}")
        for name in branches
        for one in reached_in(roster, name, offices, today)
        if one != by
    ]
