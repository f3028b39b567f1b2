"""How far the rating of a year is: applied for, scored, decided on, noticed, published; what comes next, and until when."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date, timedelta
from enum import StrEnum

from bot.affairs import kept
from bot.affairs.house import House
from bot.domain import permissions
from bot.domain.application import closing_day, opening_day
from bot.domain.people import Person
from bot.domain.publication import ResultStage
from bot.domain.rating import Decision, Order, in_order
from bot.store.ratings import LATEST_MONTH, Objection, YearResult
from bot.store.work import Work

A_DAY = timedelta(days=1)


class RatingStep(StrEnum):
    """In their order."""

    APPLYING = "applying"
    SCORING = "scoring"
    DECIDING = "deciding"
    NOTICE = "notice"
    PUBLISHING = "publishing"


@dataclass(frozen=True, slots=True)
class Milestone:
    """One step with its days, where it has any."""

    step: RatingStep
    done: bool
    opens: date | None = None
    closes: date | None = None


@dataclass(frozen=True, slots=True)
class RatingYear:
    """`proposal` is there while the committee has to decide, `result` once it has; both when it has to decide again."""

    year: int
    today: date
    proposal: Order | None
    behind: int  # of so many branches something new is not in the proposal yet
    result: YearResult | None
    objections: tuple[Objection, ...]
    changed: bool  # the records, since the notice
    milestones: tuple[Milestone, ...]

    @property
    def next(self) -> Milestone | None:
        """None once the result is published."""
        return next((one for one in self.milestones if not one.done), None)

    @property
    def published(self) -> bool:
        return self.result is not None and self.result.stage is ResultStage.PUBLISHED

    @property
    def year_over(self) -> bool:
        return self.today.year > self.year

    @property
    def open_objections(self) -> tuple[Objection, ...]:
        return tuple(one for one in self.objections if one.upheld is None)

    def decision(self, kind: str) -> Decision | None:
        """What the proposal leaves to the committee."""
        open_ = self.proposal.needs_decision if self.proposal is not None else ()
        return next((one for one in open_ if one.kind == kind), None)


def being_rated(work: Work, house: House, today: date) -> int:
    """The year whose rating matters now: until branches apply again that is last year's, where there is one."""
    last = today.year - 1
    known = work.ratings.current(last) is not None or work.ratings.being_rated(today) == last
    return last if known and today < opening_day(house.standard, today.year) else today.year


def look(work: Work, house: House, by: Person, year: int, today: date) -> RatingYear:
    """Where the rating of a year is.

    Raises:
        NotAllowed: for those alone who read every branch.
    """
    permissions.require_overseeing(by)
    result = work.ratings.current(year)
    objections = tuple(work.ratings.objections(result)) if result is not None else ()
    changed = changed_since_notice(work, house, result, today)
    again = changed or any(one.upheld for one in objections)
    proposal, behind = None, 0
    if result is None or again:
        entrants, behind = kept.entrants(work, house, year, today)
        proposal = in_order(entrants, house.standard)
    disputed = any(one.upheld is None for one in objections)
    steps = tuple(_milestones(house, year, today, proposal, result, disputed=disputed))
    return RatingYear(year, today, proposal, behind, result, objections, changed, steps)


def changed_since_notice(work: Work, house: House, result: YearResult | None, today: date) -> bool:
    """As far as is known without waiting. It matters once the notice has been up, and before it is published."""
    if result is None or result.stage is not ResultStage.NOTICED or today <= result.notice_until:
        return False
    now = kept.AsNoticed(work, house, result.year, result.as_of, today)
    return now.at_hand and now.fingerprint() != result.facts_hash


def _milestones(
    house: House,
    year: int,
    today: date,
    proposal: Order | None,
    result: YearResult | None,
    *,
    disputed: bool,
) -> Iterator[Milestone]:
    """What is decided anew is noticed and published anew; a notice is not over before every objection is answered."""
    opens, closes = opening_day(house.standard, year), closing_day(house.standard, year)
    latest = date(year + 1, LATEST_MONTH + 1, 1) - A_DAY
    decided = result is not None and proposal is None
    incomplete = proposal is not None and any(one.kind == "incomplete" for one in proposal.needs_decision)
    yield Milestone(RatingStep.APPLYING, decided or today > closes, opens, closes)
    scored = date(year, 12, 31) if today.year == year else latest
    yield Milestone(RatingStep.SCORING, decided or not incomplete, None, scored)
    yield Milestone(RatingStep.DECIDING, decided, date(year + 1, 1, 1), latest)
    if result is None or not decided:
        yield Milestone(RatingStep.NOTICE, done=False)
        yield Milestone(RatingStep.PUBLISHING, done=False)
        return
    until = result.notice_until
    yield Milestone(RatingStep.NOTICE, today > until and not disputed, result.noticed_on, until)
    published = result.published_on
    yield Milestone(RatingStep.PUBLISHING, published is not None, published or until + A_DAY, published)
