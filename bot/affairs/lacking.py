"""Who of a branch has not done what the standard asks of everybody: talks, service, pledges, training."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date

from bot.affairs import standings, study
from bot.affairs.house import House
from bot.domain import permissions
from bot.domain.facts import BranchYear
from bot.domain.ledger import PLEDGE_STEP_NAMES
from bot.domain.measures.cadre_training import CadreTraining, to_be_trained
from bot.domain.measures.coverage import assessed_members
from bot.domain.measures.pledge import Pledges, without_step
from bot.domain.measures.study_hours import StudyHours, short_of_hours
from bot.domain.measures.talk_coverage import TalkCoverage, without_talk
from bot.domain.measures.volunteer import Volunteering, seldom_out
from bot.domain.people import Person
from bot.store.work import Work


@dataclass(frozen=True, slots=True)
class Lacking:
    """So many `lack` what is asked for: those whom the reader may know by name, the `others` by number."""

    what: str
    lack: str
    named: tuple[Person, ...]
    others: int
    oneself: bool = False  # the reader is one of them
    done: tuple[Person, ...] = ()  # who has done it, of those whom the reader may know
    asked: tuple[Person, ...] = ()  # of whom the standard asks it at all

    @property
    def count(self) -> int:
        return len(self.named) + self.others


def in_a_word(lacks: Sequence[Lacking]) -> str:
    """还没有承诺、践诺登记，参加志愿服务不满2次"""
    unlogged = [one.what for one in lacks if one.lack == f"还没有{one.what}登记"]
    others = [one.lack for one in lacks if one.what not in unlogged]
    return "，".join([*([f"还没有{'、'.join(unlogged)}登记"] if unlogged else []), *others])


def of_branch(
    work: Work, house: House, by: Person, duty: str, branch: str, year: int, today: date
) -> list[Lacking]:
    """One entry for each thing that is asked for; none where the standard does not ask for it.

    Raises:
        NotAllowed: not even the numbers are for this reader.
    """
    return within(work, house, by, duty, standings.year_of(work, house, by, branch, year, today), today)


def within(work: Work, house: House, by: Person, duty: str, facts: BranchYear, today: date) -> list[Lacking]:
    """The same of facts that this reader was given."""
    may_know = _may_know_talks if duty == "talk" else permissions.may_read_records

    def told(what: str, lack: str, people: list[Person], asked: list[Person]) -> Lacking:
        done = tuple(person for person in asked if person not in people and may_know(by, person, today))
        named = tuple(person for person in people if may_know(by, person, today))
        if named == (by,) and len(people) > 1:  # who may read nobody else's record reads the numbers alone
            named = ()
        return Lacking(what, lack, named, len(people) - len(named), by in people, done, tuple(asked))

    if duty == "make_up":
        members = work.people.roster().due(facts.branch.name, today)
        owing = [person for person in members if study.owed(work, house, person, today)]
        return [told("已登记的学习，补学", "还有学习要补", owing, [])]
    return [told(*one) for one in _LISTS[duty](facts)]


def _may_know_talks(reader: Person, person: Person, today: date) -> bool:
    return permissions.may_read_talks(reader, person.branch, today)


# ---------------------------------------------------------------------- by the standard's own measures

_Lists = list[tuple[str, str, list[Person], list[Person]]]
"""What is asked for, what those lack who have not done it, who they are, and of whom it is asked."""


@dataclass(frozen=True, slots=True)
class Talks:
    """谈心谈话 is asked for with so many members; with `open` it is still to be held."""

    asked: int
    open: tuple[Person, ...]


def talks(facts: BranchYear) -> Talks | None:
    """None where the standard asks for none."""
    given = facts.standard.measure_of(TalkCoverage)
    return Talks(len(assessed_members(facts, given)), tuple(without_talk(facts, given))) if given else None


def _talks(facts: BranchYear) -> _Lists:
    given = facts.standard.measure_of(TalkCoverage)
    if given is None:
        return []
    return [("谈心谈话", "还没有谈心谈话登记", without_talk(facts, given), assessed_members(facts, given))]


def _services(facts: BranchYear) -> _Lists:
    given = facts.standard.measure_of(Volunteering)
    if given is None:
        return []
    lack = f"参加志愿服务不满{given.member_per_year}次"
    return [("志愿服务", lack, seldom_out(facts, given), assessed_members(facts, given))]


def _pledges(facts: BranchYear) -> _Lists:
    given = facts.standard.measure_of(Pledges)
    if given is None:
        return []
    return [
        (name, f"还没有{name}登记", without_step(facts, given, step), assessed_members(facts, given))
        for step, name in PLEDGE_STEP_NAMES.items()
    ]


def _trainings(facts: BranchYear) -> _Lists:
    given = facts.standard.measure_of(CadreTraining)
    if given is None:
        return []
    people = [person for person, _ in to_be_trained(facts, given)]
    return [("党务干部培训", "还没有参加党务干部培训", people, [])]


def _hours(facts: BranchYear) -> _Lists:
    given = facts.standard.measure_of(StudyHours)
    if given is None:
        return []
    return [("学时", "学时还不够", short_of_hours(facts, given), assessed_members(facts, given))]


_LISTS: Mapping[str, Callable[[BranchYear], _Lists]] = {
    "hours": _hours,
    "talk": _talks,
    "volunteering": _services,
    "pledge": _pledges,
    "training": _trainings,
}
