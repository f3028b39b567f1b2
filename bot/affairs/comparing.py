"""The roster beside a platform's own list of people: what does not agree is proposed, and nothing is done."""

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date
from enum import StrEnum

from bot.chat import FoundPeople, Member
from bot.domain.people import Branch, Person, Roster


class KindToCompare(StrEnum):
    RENAMED = "renamed"
    LEFT = "left"
    MOVED = "moved"
    NEW = "new"


@dataclass(frozen=True, slots=True)
class Difference:
    """`person` as the roster has him, `becomes` as he would stand there; of somebody new only the platform knows."""

    kind: KindToCompare
    person: Person | None = None
    becomes: Person | None = None
    member: Member | None = None


def compare(roster: Roster, found: FoundPeople, platform: str, today: date) -> list[Difference]:
    """In the order of the roster, those who are new last."""
    members = {member.account.lower(): member for member in found.members}
    people = {person.account_on(platform).lower(): person for person in roster.people}
    known = [
        one
        for account, person in people.items()
        if person.branch_on(today) is not None
        for one in _of(person, members.get(account), account in found.gone, roster, today)
    ]
    new = [
        Difference(KindToCompare.NEW, member=one) for account, one in members.items() if account not in people
    ]
    return known + new


def of_all(platforms: Sequence[Sequence[Difference]]) -> list[Difference]:
    """What several platforms tell, each thing once. Only who is on none of them has left."""
    every = [one for found in platforms for one in found]
    gone = Counter(one.person for one in every if one.kind is KindToCompare.LEFT)
    once = {(one.kind, one.becomes or one.member): one for one in every}
    return [
        one
        for one in once.values()
        if one.kind is not KindToCompare.LEFT or gone[one.person] == len(platforms)
    ]


def _of(
    person: Person, member: Member | None, gone: bool, roster: Roster, today: date
) -> Iterator[Difference]:
    if gone:
        yield Difference(KindToCompare.LEFT, person, replace(person, left_branch_on=today))
    if member is None:
        return
    if member.name != person.name and member.name not in person.aliases:
        person, before = replace(person, name=member.name), person
        yield Difference(KindToCompare.RENAMED, before, person, member)
    home = _home(person, member, roster)
    if home is not None:
        moved = replace(
            person,
            branch=home.name,
            former_branch=person.branch,
            joined_branch_on=today,
            group=None,
            offices=frozenset(),
        )
        yield Difference(KindToCompare.MOVED, person, moved, member)


def _home(person: Person, member: Member, roster: Roster) -> Branch | None:
    """The one other branch whose department he belongs to now; None where he still belongs to his own, or it is not plain."""
    own = roster.branch(person.branch)
    if own is None or not own.department or own.department in member.departments:
        return None
    homes = [branch for branch in roster.branches if branch.department in member.departments]
    return homes[0] if len(homes) == 1 else None
