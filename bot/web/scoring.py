"""/branch/{id}/scores: what no record can show is scored by people: parts of indicators, the 八有, the duty report's ballots."""

from dataclasses import dataclass
from datetime import date
from decimal import Decimal, InvalidOperation

from bot import wording
from bot.affairs import registers, standards
from bot.affairs.house import House
from bot.affairs.on_site import written
from bot.domain import permissions
from bot.domain.ledger import Ballots, Grade, RoomItem
from bot.domain.measures.checklist import Checklist
from bot.domain.measures.duty_review import DutyReview
from bot.domain.measures.grading import highest, unit
from bot.domain.people import Branch, Person
from bot.domain.refused_work import FilledWrong
from bot.domain.standard import Indicator, Part
from bot.domain.standard.values import GRADES, REVIEW_GROUPS
from bot.web.branch import branch_of
from bot.web.visit import GoTo, Look, NotHere, Page, Press, Visit

MOST_VOTES = 9999


@dataclass(frozen=True, slots=True)
class Scored:
    """A part with the scores one may choose from; without any it is a percentage."""

    field: str
    name: str
    most: str
    choices: tuple[str, ...]
    given: str


@dataclass(frozen=True, slots=True)
class BallotGroup:
    """Whose ballots they are, with the votes that are written down for each grade."""

    code: str
    name: str
    votes: tuple[tuple[str, str, int], ...]


def show(visit: Visit) -> Page:
    branch, year, house = _branch(visit)
    grades = _given(visit, branch, year)
    rooms = visit.work.ledger.of_branch(RoomItem, branch.name)
    secretary = _secretary(visit, branch, year)
    return Page(
        "scoring.html",
        {
            "branch": branch,
            "year": year,
            "indicators": [
                (one, [_scored(one, part, grades.get((one.id, part.id))) for part in one.graded])
                for one in house.standard.indicators
                if one.graded
            ],
            "left": sum(
                (one.id, part.id) not in grades for one in house.standard.indicators for part in one.graded
            ),
            "room": house.standard.room if house.standard.measure_of(Checklist) is not None else (),
            "seen": {one.item: one.met for one in rooms if one.year == year},
            "secretary": secretary,
            "groups": _groups(visit, house, secretary, year) if secretary is not None else [],
            "grades": GRADES,
            "may_export": permissions.may_export(visit.person, branch.name, visit.today),
        },
    )


def _branch(visit: Visit) -> tuple[Branch, int, House]:
    """The branch of the address, the year that is being rated, and its standard."""
    branch = branch_of(visit)
    permissions.require_grading(visit.person, branch.name, visit.today)
    year = visit.work.ratings.being_rated(visit.today)
    return branch, year, standards.in_year(visit.work, visit.house, year)


def _given(visit: Visit, branch: Branch, year: int) -> dict[tuple[str, str], Decimal]:
    """By indicator and part."""
    return {
        (one.indicator, one.part): one.score
        for one in visit.work.ledger.of_branch(Grade, branch.name)
        if one.year == year
    }


def _scored(indicator: Indicator, part: Part, given: Decimal | None) -> Scored:
    most = highest(part)
    choices: tuple[str, ...] = ()
    if part.step is not None and part.target is None:
        steps = int(most / part.step)
        choices = tuple(wording.number(part.step * step) for step in range(steps, -1, -1))
    return Scored(
        f"{indicator.id}.{part.id}",
        part.name,
        f"{wording.number(most)}{unit(part)}",
        choices,
        "" if given is None else wording.number(given),
    )


def _secretary(visit: Visit, branch: Branch, year: int) -> Person | None:
    """Who reported on the year; his ballots are the office's to write down."""
    if not permissions.allows(permissions.require_proposing, visit.person):
        return None
    return visit.work.people.roster().secretary(branch.name, min(visit.today, date(year, 12, 31)))


def _groups(visit: Visit, house: House, secretary: Person, year: int) -> list[BallotGroup]:
    review = house.standard.measure_of(DutyReview)
    if review is None:
        return []
    known = {
        one.group: one
        for one in visit.work.ledger.of_people(Ballots, [secretary.account])
        if (one.year, one.level) == (year, review.level)
    }
    return [
        BallotGroup(
            group,
            REVIEW_GROUPS[group],
            tuple((grade, name, getattr(known.get(group), grade, 0)) for grade, name in GRADES.items()),
        )
        for group in house.standard.reviewing.weights.get(review.level, {})
    ]


# ---------------------------------------------------------------------- what a press does


def grade(visit: Visit) -> GoTo:
    """What was filled in anew: the others keep their inspector's name, what was emptied is to be scored again."""
    branch, year, house = _branch(visit)
    note, given = written(visit.fields.get("note", "")), _given(visit, branch, year)
    for indicator in house.standard.indicators:
        fields = {part: f"{indicator.id}.{part.id}" for part in indicator.graded}
        texts = {part: visit.fields[name].strip() for part, name in fields.items() if _edited(visit, name)}
        for part in (part for part, text in texts.items() if not text):
            registers.clear_grade(visit.work, visit.person, branch.name, indicator, part, visit.at)
        said = {part: _number(part, text) for part, text in texts.items() if text}
        scores = {part: score for part, score in said.items() if given.get((indicator.id, part.id)) != score}
        if scores:
            registers.grade(visit.work, visit.person, branch.name, indicator, scores, note, visit.at)
    return GoTo(f"/branch/{branch.id}/scores")


def _edited(visit: Visit, field: str) -> bool:
    """Not as the page showed it: a page that has been open for a while must not wipe out what others entered since."""
    return field in visit.fields and visit.fields[field].strip() != visit.fields.get(f"was.{field}")


def _number(part: Part, said: str) -> Decimal:
    """Raises FilledWrong for what is no number."""
    try:
        score = Decimal(said)
    except InvalidOperation:
        score = Decimal("NaN")
    if not score.is_finite():
        raise FilledWrong(part.name, wording.number(highest(part)))
    return score


def look_at_room(visit: Visit) -> GoTo:
    """What is not ticked is missing."""
    branch, _, house = _branch(visit)
    there = set(visit.fields.getall("there", []))
    missing = [item for item in house.standard.room if item.id not in there]
    registers.log_room(visit.work, house, visit.person, branch.name, missing, visit.at)
    return GoTo(f"/branch/{branch.id}/scores")


def count_ballots(visit: Visit) -> GoTo:
    """Each group's tally; one without a vote was not asked."""
    branch, year, house = _branch(visit)
    permissions.require_proposing(visit.person)
    secretary, review = _secretary(visit, branch, year), house.standard.measure_of(DutyReview)
    if secretary is None or review is None:
        raise NotHere
    for group in house.standard.reviewing.weights.get(review.level, {}):
        if not any(_edited(visit, f"{group}.{name}") for name in GRADES):
            continue
        votes = {name: _votes(visit.fields.get(f"{group}.{name}", "")) for name in GRADES}
        if any(votes.values()):
            registers.log_ballots(visit.work, visit.person, secretary, review.level, group, votes, visit.at)
        else:
            registers.clear_ballots(visit.work, visit.person, secretary, review.level, group, visit.at)
    return GoTo(f"/branch/{branch.id}/scores")


def _votes(said: str) -> int:
    """Raises FilledWrong for what is no number of votes."""
    if not said.strip():
        return 0
    if not (said.strip().isascii() and said.strip().isdecimal() and int(said) <= MOST_VOTES):
        raise FilledWrong("票数", "12")
    return int(said)


PAGES = (
    Look("/branch/{id}/scores", show),
    Press("/branch/{id}/scores", grade),
    Press("/branch/{id}/room", look_at_room),
    Press("/branch/{id}/ballots", count_ballots),
)
