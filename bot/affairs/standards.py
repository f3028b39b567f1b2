"""The life of a year's standard: registered as a draft, taken from step to step, amended, read by the secretaries."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime
from functools import lru_cache

from bot.affairs.house import House
from bot.affairs.notices import tell_secretaries
from bot.affairs.problems import reviewers
from bot.chat import Button, Card, Reply
from bot.domain import permissions
from bot.domain.measures.outcome import ZERO
from bot.domain.people import Person
from bot.domain.refused_work import (
    NoSuchStandard,
    NotCommenting,
    NothingToAmend,
    VersionTaken,
    WorsensThePast,
)
from bot.domain.scoring import standing
from bot.domain.standard import Standard
from bot.domain.standard.changes import changes
from bot.domain.standard.life import STEPS, StandardState, require_drafting
from bot.standards import parse_document, parse_standard, shipped_standard
from bot.store.standards import KeptStandard
from bot.store.work import Work
from bot.store.year import branch_years

TOLD = 5
"""So many changes stand in the message; the whole list is `fivestar standard diff`."""


@dataclass(frozen=True, slots=True)
class DraftStandard:
    """A standard with the TOML it was read from, which is what is kept."""

    standard: Standard
    text: str


def register(work: Work, by: Person, draft: DraftStandard, variant: str = "") -> None:
    """Keep a draft of a standard.

    Raises:
        NotThatStep, VersionTaken
    """
    require_drafting(by.roles)
    if not work.standards.add(draft.standard, draft.text, variant):
        raise VersionTaken(draft.standard.name, amends=False)


def take_step(work: Work, by: Person, name: str, step: str, reference: str, at: datetime) -> StandardState:
    """One step on in its life. What comes into force replaces the one before, and every secretary is asked to read it.

    Raises:
        NoSuchStandard, NotThatStep
    """
    kept = _kept(work, name)
    state = work.standards.step(kept, STEPS[step], by, reference)
    if state is StandardState.IN_FORCE:
        _ask_to_read(work, kept, at.date())
    return state


def amend(work: Work, house: House, by: Person, draft: DraftStandard, reference: str, at: datetime) -> None:
    """Put an amendment of the standard in force in its place at once, as the organ committee's minutes say.

    Raises:
        NothingToAmend, WorsensThePast, VersionTaken, NotThatStep
    """
    standard = draft.standard
    before = work.standards.in_force(standard.year)
    if before is None or before.name.partition("@")[0] != standard.id:
        raise NothingToAmend(standard.year, standard.id)
    worse = worsened(work, house, parse_standard(before.document), standard, at.date())
    if worse:
        raise WorsensThePast(worse)
    if not work.standards.add(standard, draft.text, before.variant):
        raise VersionTaken(standard.name, amends=True)
    for step in ("circulate", "table", "adopt", "enforce"):
        work.standards.step(_kept(work, standard.name), STEPS[step], by, reference, amends=True)
    changed = changes(parse_document(before.document), parse_document(draft.text))
    _ask_to_read(work, _kept(work, standard.name), at.date(), [change.text for change in changed])


def worsened(work: Work, house: House, before: Standard, after: Standard, today: date) -> tuple[str, ...]:
    """The branches that have lost more by now under one standard than under the other: nothing is taken back in time."""
    names = [branch.name for branch in work.people.roster().branches]
    old, new = (
        branch_years(work, names, after.year, today, standard, house.calendar) for standard in (before, after)
    )
    return tuple(
        name
        for name, was, would_be in zip(names, old, new, strict=True)
        if standing(would_be).lost - standing(was).lost > ZERO
    )


def in_year(work: Work, house: House, year: int) -> House:
    """The house with the standard that a year is measured by: in January last year's rating still goes by last year's."""
    return house if year == work.today.year else as_in_force(work, house, year)


def as_in_force(work: Work, house: House, year: int) -> House:
    """The very same house as long as it goes by what is in force. What was adopted for one year serves no other."""
    kept = work.standards.in_force(year)
    if kept is not None:
        standard = _parsed(kept.document)
    else:
        standard = shipped_standard() if work.standards.get(house.standard.name) else house.standard
    return house if standard == house.standard else replace(house, standard=standard)


_parsed = lru_cache(maxsize=4)(parse_standard)


def comment(work: Work, by: Person, name: str, text: str, at: datetime) -> None:
    """What a branch thinks of a draft goes to the committee's office at once.

    Raises:
        NotAllowed, NoSuchStandard, NotCommenting
    """
    branch = by.branch_on(at.date()) or ""
    permissions.require_answering(by, branch, at.date())
    kept = _kept(work, name)
    if kept.state is not StandardState.COMMENTING:
        raise NotCommenting(kept.year)
    reply = Reply(f"【征求意见】{branch}对{kept.year}年度评定标准（{kept.name}）的意见：{text}")
    for person in reviewers(work.people.roster(), work.today):
        key = f"standard:{kept.id}:comment:{by.account}:{at.isoformat()}:{person.account}"
        work.promises.add(key, work.people.reach(person), reply)
    work.audit.note("standard_commented", f"standard:{kept.name}", None, text)


def confirm_read(work: Work, house: House, by: Person) -> tuple[KeptStandard, bool] | None:
    """标准已阅: what counts now, and whether he says so for the first time. None where nothing was registered to be read."""
    kept = work.standards.get(house.standard.name)
    return None if kept is None else (kept, work.standards.mark_read(kept, by.account))


def readers(work: Work, kept: KeptStandard, today: date) -> tuple[int, int]:
    """How many of the branches' secretaries have read it, of how many."""
    roster, accounts = work.people.roster(), work.standards.readers(kept)
    secretaries = [roster.secretary(branch.name, today) for branch in roster.branches]
    there = [secretary.account for secretary in secretaries if secretary is not None]
    return sum(account in accounts for account in there), len(there)


def _kept(work: Work, name: str) -> KeptStandard:
    kept = work.standards.get(name)
    if kept is None:
        raise NoSuchStandard(name)
    return kept


def _ask_to_read(work: Work, kept: KeptStandard, today: date, changed: Sequence[str] = ()) -> None:
    """Every branch's secretary is asked to read what is in force, with what an amendment changed."""
    text = _in_force(kept, changed)

    def letter(_branch: str, secretary: Person) -> Reply:
        card = Card(
            f"read-{kept.id}-{secretary.account}",
            "评定标准已施行",
            subtitle=text,
            buttons=(Button("标准已阅", "say:标准已阅", says="标准已阅"),),
        )
        return Reply(text, card=card)

    branches = [branch.name for branch in work.people.roster().branches]
    tell_secretaries(work, branches, letter, f"standard:{kept.id}", today)


# ---------------------------------------------------------------------- the sentences


def _in_force(kept: KeptStandard, changed: Sequence[str]) -> str:
    head = f"【评定标准】{kept.year}年度评定标准（{kept.name}）已施行，请阅读并向支部党员说明，然后回复“标准已阅”。"
    more = [f"另有{len(changed) - TOLD}处。"] if len(changed) > TOLD else []
    return "\n".join([head, *changed[:TOLD], *more])
