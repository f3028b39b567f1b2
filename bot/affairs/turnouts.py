"""How often each member of a branch came, of the meetings he was expected at."""

from dataclasses import dataclass
from datetime import date

from bot.affairs.house import House
from bot.affairs.standings import year_of
from bot.domain import permissions
from bot.domain.people import Person
from bot.domain.refusal import NotAllowed
from bot.store.work import Work


@dataclass(frozen=True, slots=True)
class OfPerson:
    """`came` counts who made up for what was missed as well, as his hours do."""

    person: Person
    due: int
    came: int
    leave: int
    absent: int
    made_up: int


def of_branch(
    work: Work, house: House, by: Person, branch: str, first: date, last: date, today: date
) -> list[OfPerson]:
    """Of whom the reader may know it, who missed most first. Meetings of which not everybody away has a name tell of nobody.

    Raises:
        NotAllowed: he may read nobody's record but his own.
    """
    facts = year_of(work, house, by, branch, first.year, today)
    held = [one for one in facts.sessions if first <= one.on <= min(last, today) and one.names_everybody_away]
    members = work.people.roster().members(branch, today)
    readable = [one for one in members if permissions.may_read_records(by, one, today)]
    if readable == [by] or not readable:
        raise NotAllowed("支部书记、支委或本组党小组长")
    found = []
    for person in readable:
        mine = [one for one in held if person.account in one.expected]
        found.append(
            OfPerson(
                person,
                len(mine),
                sum(person.account in one.took_part for one in mine),
                sum(person.account in one.leave for one in mine),
                sum(person.account in one.absent for one in mine),
                sum(
                    person.account in one.took_part and person.account in (*one.leave, *one.absent)
                    for one in mine
                ),
            )
        )
    return sorted(found, key=lambda one: (one.came - one.due, -one.absent))
