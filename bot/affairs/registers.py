"""What a branch, or an inspector of it, writes into a register: dues, the 八有 of its room, ballots on a duty report, grades."""

from collections.abc import Collection, Mapping, Sequence
from datetime import date, datetime
from decimal import Decimal

from bot import wording
from bot.affairs.house import House
from bot.domain import permissions
from bot.domain.ledger import Ballots, Dues, Grade, RoomItem
from bot.domain.measures.checklist import Checklist
from bot.domain.measures.grading import highest, unit
from bot.domain.measures.outcome import periods
from bot.domain.people import Office, Person, Roster
from bot.domain.refusal import MonthAhead, NotGraded, ScoreBetweenSteps, ScoreTooHigh
from bot.domain.standard import Indicator, Part
from bot.store.work import Work


def log_dues(
    work: Work, by: Person, branch: str, first: date, last: date, *, complete: bool, at: datetime
) -> Sequence[Dues]:
    """Whether the dues of the months that a time touches are in; never who owes, never how much [privacy 3].

    Months that have not begun are left out.

    Raises:
        NotAllowed; MonthAhead: none of them has begun.
    """
    permissions.require_bookkeeping(by, branch, at.date())
    months = _months(first, last)
    dues = [Dues(branch, month, complete) for month in months if month <= at.date()]
    if not dues:
        raise MonthAhead(months[0])
    work.ledger.save(dues)
    return dues


def _months(first: date, last: date) -> list[date]:
    """The first days of the months that a time touches."""
    return [
        month.first
        for year in range(first.year, last.year + 1)
        for month in periods(year, "month")
        if month.first <= last and first <= month.last
    ]


def log_room(
    work: Work, house: House, by: Person, branch: str, missing: Collection[Part], at: datetime
) -> int:
    """The 八有 of an activity room: all there but those that are missing [scoring 22]. Returns the year it is for.

    Raises:
        NotAllowed
    """
    permissions.require_grading(by, branch, at.date())
    year = work.ratings.being_rated(at.date())
    items = house.standard.room
    work.ledger.save(RoomItem(branch, year, item.id, item not in missing) for item in items)
    return year


def log_ballots(
    work: Work, by: Person, reporter: Person, level: str, group: str, votes: Mapping[str, int], at: datetime
) -> Ballots:
    """One group's votes on a duty report, as tallies: never a single ballot [members 9].

    Raises:
        NotAllowed
    """
    permissions.require_proposing(by)
    ballots = Ballots(reporter.account, work.ratings.being_rated(at.date()), level, group, **votes)
    work.ledger.save([ballots])
    return ballots


def clear_ballots(work: Work, by: Person, reporter: Person, level: str, group: str, at: datetime) -> None:
    """The group was not asked after all.

    Raises:
        NotAllowed
    """
    permissions.require_proposing(by)
    year = work.ratings.being_rated(at.date())
    for one in work.ledger.of_people(Ballots, [reporter.account]):
        if (one.year, one.level, one.group) == (year, level, group):
            work.ledger.revoke(one)


# ---------------------------------------------------------------------- grades


def grade(
    work: Work,
    by: Person,
    branch: str,
    indicator: Indicator,
    scores: Mapping[Part, Decimal],
    note: str,
    at: datetime,
) -> int:
    """An inspector's points for what no record can show, part by part [scoring 23]. Returns the year they are for.

    Raises:
        NotAllowed, NotGraded, ScoreTooHigh, ScoreBetweenSteps
    """
    permissions.require_grading(by, branch, at.date())
    if not indicator.graded:
        listed = isinstance(indicator.measure, Checklist) and indicator.measure.items_from is not None
        source = "room" if listed else "records"
        raise NotGraded(f"{indicator.id}{indicator.name}", source)
    for part, score in scores.items():
        _require_fitting(part, score)
    year = work.ratings.being_rated(at.date())
    work.ledger.save(
        Grade(branch, year, indicator.id, part.id, score, note, by.name) for part, score in scores.items()
    )
    return year


def scored(work: Work, by: Person, branch: str, today: date) -> dict[tuple[str, str], Grade]:
    """By indicator and part, the points that were given for the year that is being rated.

    Raises:
        NotAllowed
    """
    permissions.require_grading(by, branch, today)
    year = work.ratings.being_rated(today)
    return {
        (one.indicator, one.part): one for one in work.ledger.of_branch(Grade, branch) if one.year == year
    }


def clear_grade(work: Work, by: Person, branch: str, indicator: Indicator, part: Part, at: datetime) -> None:
    """The part is to be scored again, which is not the same as no points.

    Raises:
        NotAllowed
    """
    permissions.require_grading(by, branch, at.date())
    year = work.ratings.being_rated(at.date())
    for one in work.ledger.of_branch(Grade, branch):
        if (one.year, one.indicator, one.part) == (year, indicator.id, part.id):
            work.ledger.revoke(one)


def _require_fitting(part: Part, score: Decimal) -> None:
    if not 0 <= score <= highest(part):
        raise ScoreTooHigh(part.name, f"{wording.number(highest(part))}{unit(part)}")
    if part.step is not None and part.target is None and score % part.step:
        raise ScoreBetweenSteps(part.name, wording.points(part.step))


def dues_keeper(roster: Roster, branch: str, day: date) -> Person | None:
    """Who collects a branch's dues: the organisation member, else the secretary."""
    members = roster.members(branch, day)
    keeper = next((p for p in members if Office.ORGANISATION_MEMBER in p.offices_on(day)), None)
    return keeper or roster.secretary(branch, day)


def dues_complete(work: Work, branch: str, month: date) -> bool:
    """Whether all dues of a month, given by its first day, are written down as in."""
    return any(dues.complete and dues.month == month for dues in work.ledger.of_branch(Dues, branch))
