"""What waits for one person's word among the problems: to be signed, granted, reviewed, verified."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date
from enum import StrEnum

from bot.affairs import extensions, problems
from bot.domain import permissions
from bot.domain.case import Case, Stage
from bot.domain.people import Person, Roster
from bot.store.work import Work


class Matter(StrEnum):
    SIGNATURE = "signature"
    EXTENSION = "extension"
    OBJECTION = "objection"
    VERIFICATION = "verification"


@dataclass(frozen=True, slots=True)
class ToDecide:
    """A problem, and what is to be decided about it."""

    matter: Matter
    case: Case


def of(work: Work, person: Person, today: date) -> list[ToDecide]:
    """All that waits for this person, by problem."""
    roster = work.people.roster()
    cases = work.cases.open() if person.roles else work.cases.of_branch(person.branch)
    return [ToDecide(matter, case) for case in cases for matter in _matters(roster, case, person, today)]


def _matters(roster: Roster, case: Case, person: Person, today: date) -> Iterator[Matter]:
    if case.stage is Stage.ISSUED and permissions.may_answer(person, case.item.branch, today):
        yield Matter.SIGNATURE
    asked = roster.person(case.request.by) if case.request is not None else None
    if asked is not None and person in extensions.deciders(roster, asked, today):
        yield Matter.EXTENSION
    if case.objection is not None and permissions.allows(permissions.require_proposing, person):
        yield Matter.OBJECTION
    if case.stage is Stage.SUBMITTED and person in problems.verifiers(roster, case, today):
        yield Matter.VERIFICATION
