"""Bringing the roster up to date."""

from dataclasses import dataclass, replace

from bot.domain.people import Roster
from bot.store.people import Saved
from bot.store.work import Work


@dataclass(frozen=True, slots=True)
class RosterChanges:
    """What became of branches and people. People by account; `names` tells how the accounts are called."""

    saved: Saved
    branches_unchanged: int
    branches_missing: tuple[str, ...]  # not listed any more, and left as they were
    names: dict[str, str]


def update_roster(work: Work, listed: Roster) -> RosterChanges:
    """Branches by name and people by account as they are listed. Nobody is removed."""
    before = work.people.roster()
    names = {branch.name for branch in listed.branches}
    others = tuple(branch.name for branch in before.branches if branch.name not in names)
    saved = _save_part(work, before, listed) if others else work.people.save(listed)
    return RosterChanges(
        saved,
        len(listed.branches) - len(saved.branches_added) - len(saved.branches_changed),
        others,
        {person.account.lower(): person.name for person in (*before.people, *listed.people)},
    )


def _save_part(work: Work, before: Roster, listed: Roster) -> Saved:
    """The file of some branches says nothing of the order of all: everybody keeps his place, who is new comes last."""
    branches = {branch.name: branch for branch in (*before.branches, *listed.branches)}
    people = {person.account.lower(): person for person in (*before.people, *listed.people)}
    saved = work.people.save(Roster(tuple(branches.values()), tuple(people.values())))
    named = {person.account.lower() for person in listed.people}
    unnamed = [account for account in people if account not in named]
    own = {branch.name for branch in listed.branches}
    missing = tuple(account for account in unnamed if people[account].branch in own)
    return replace(saved, unchanged=saved.unchanged - len(unnamed), missing=missing)
