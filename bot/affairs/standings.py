"""Points of a year, computed from the store: one branch's for whoever may read them, and the facts of all branches."""

from collections.abc import Iterator, Sequence
from datetime import date

from bot.affairs.house import House
from bot.affairs.standards import in_year
from bot.domain import permissions
from bot.domain.activity import COUNTED
from bot.domain.facts import BranchYear
from bot.domain.people import Branch, Person
from bot.domain.rating import in_scope
from bot.domain.refusal import NotAllowed
from bot.domain.scoring import Standing, standing
from bot.store.work import Work
from bot.store.year import branch_year, branch_years


def year_of(
    work: Work, house: House, by: Person, branch: str, year: int, today: date, *, as_of: date | None = None
) -> BranchYear:
    """The facts of a branch's year, from which its points follow; `as_of` an earlier day.

    Raises:
        NotAllowed: its total is not for this person to read.
        NotFoundedYet: there was no such branch on that day.
    """
    if not permissions.may_read_total(by, branch, today):
        raise NotAllowed("机关党委")
    standard = (house if year == today.year else in_year(work, house, year)).standard
    facts = branch_year(work, branch, year, as_of or today, standard, house.calendar)
    facts.require_founded()
    return facts


def as_read_by(by: Person, facts: BranchYear, today: date) -> Standing:
    """The standing as somebody may read it: with whom talks are still to be held is not for everybody [privacy 2]."""
    now = standing(facts)
    return now if permissions.may_read_talks(by, now.branch, today) else now.without_names()


def is_still_to_be_rated(work: Work, branches: Sequence[str], year: int, today: date) -> bool:
    """Of a year that is over, and whose last quarter was kept here: the roster's stars are of the one before."""
    if year >= today.year or work.ratings.being_rated(today) != year:
        return False
    return bool(list(work.records.to_score(branches, date(year, 10, 1), date(year, 12, 31), COUNTED)))


def years(
    work: Work, house: House, year: int, as_of: date, branches: Sequence[Branch] | None = None
) -> Iterator[BranchYear]:
    """The facts of all branches in scope, or of some of them, in roster order, one after the other."""
    asked = work.people.roster().branches if branches is None else branches
    scoped = [branch.name for branch in asked if in_scope(branch, year, as_of)]
    return branch_years(work, scoped, year, as_of, house.standard, house.calendar)
