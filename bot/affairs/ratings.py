"""A year's result: proposed by the rules, noticed, objected to, answered, published.

The program proposes, the organ committee decides: notice and publication carry the references of its minutes.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from datetime import date, datetime

from bot import wording
from bot.affairs.branches import branch_called
from bot.affairs.fingerprint import fingerprint, outcomes
from bot.affairs.house import House
from bot.affairs.kept import AsNoticed, standings
from bot.affairs.notices import opening, tell_secretaries
from bot.chat import Reply
from bot.domain import permissions, publication
from bot.domain.people import Person
from bot.domain.publication import FollowUp, Result, ResultStage, decide, notice_until
from bot.domain.rating import Rating, rate
from bot.domain.refused_work import NoMinutes, NothingObjected, NoticeIsOver, NotPublishable
from bot.store.ratings import YearResult
from bot.store.work import Work


def propose(work: Work, house: House, year: int, as_of: date) -> Rating:
    """What the rules propose for the branches that existed on the reference day."""
    branches = work.ratings.with_last_year(work.people.roster().branches, year)
    return rate(list(standings(work, house, year, as_of)), branches, house.standard, year, as_of)


def notice(
    work: Work,
    house: House,
    by: Person,
    year: int,
    minutes: str,
    at: datetime,
    *,
    chosen: Sequence[str] = (),
    accept_incomplete: bool = False,
) -> YearResult:
    """Put up what the committee decided, and tell every branch's secretary. `chosen` are the tied branches it let in.

    Raises:
        NotAllowed, NoMinutes, NoSuchBranch, NotPublishable
    """
    permissions.require_proposing(by)
    reference, today = _reference(minutes), at.date()
    rating, roster = propose(work, house, year, today), work.people.roster()
    branches = {branch.name: branch for branch in work.ratings.with_last_year(roster.branches, year)}
    named = [branch_called(roster, name) for name in chosen]
    work.ratings.notice(
        year,
        decide(rating, branches, named, accept_incomplete=accept_incomplete),
        as_of=today,
        standard=house.standard.name,
        facts_hash=AsNoticed(work, house, year, today, today).fingerprint(),
        minutes=reference,
        until=notice_until(house.standard, today, house.calendar),
    )
    noticed = _noticed(work, year)
    _tell(work, house, f"notice:{noticed.id}", lambda _branch: _on_notice(noticed, house), at)
    return noticed


def raise_objection(work: Work, by: Person, year: int, branch: str, text: str, at: datetime) -> str:
    """Object for a branch while the notice is up; its full name.

    Raises:
        NotPublishable, NoSuchBranch, NotAllowed, NoticeIsOver
    """
    noticed, name = _noticed(work, year), branch_called(work.people.roster(), branch)
    permissions.require_objecting(by, name, at.date())
    if at.date() > noticed.notice_until:
        raise NoticeIsOver(noticed.notice_until)
    work.ratings.object(noticed, name, text)
    return name


def settle(work: Work, by: Person, year: int, branch: str, answer: str, *, upheld: bool) -> None:
    """Answer what a branch has objected to. What is upheld asks for a new notice.

    Raises:
        NotAllowed, NotPublishable, NoSuchBranch, NothingObjected
    """
    permissions.require_proposing(by)
    noticed, name = _noticed(work, year), branch_called(work.people.roster(), branch)
    waiting = [one for one in work.ratings.objections(noticed) if one.branch == name and one.upheld is None]
    if not waiting:
        raise NothingObjected
    for objection in waiting:
        work.ratings.settle(objection, answer, upheld=upheld)


def publish(work: Work, house: House, by: Person, year: int, minutes: str, at: datetime) -> YearResult:
    """The notice becomes the result, which nothing changes any more; every branch's secretary is told his.

    Raises:
        NotAllowed, NoMinutes, NotPublishable
    """
    permissions.require_publishing(by)
    reference, noticed = _reference(minutes), _noticed(work, year)
    if AsNoticed(work, house, year, noticed.as_of, at.date()).fingerprint() != noticed.facts_hash:
        raise NotPublishable("facts_changed")
    published = work.ratings.publish(year, reference)
    _tell(work, house, f"published:{published.id}", lambda b: _on_publication(published, b, house), at)
    return published


@dataclass(frozen=True, slots=True)
class Verification:
    """Whether the records, and the standard in force, are still those of the notice."""

    result: YearResult
    facts: bool
    standard: bool

    @property
    def ok(self) -> bool:
        return self.facts and self.standard


def verify(work: Work, house: House, year: int) -> Verification | None:
    """Compute the year again from the records; None before anything was noticed."""
    result = work.ratings.current(year)
    if result is None:
        return None
    anew = (outcome for _, outcome in outcomes(work, house, year, result.as_of))
    same = fingerprint(house.standard, anew) == result.facts_hash
    return Verification(result, same, result.standard == house.standard.name)


def follow_ups(house: House, result: Result, published_on: date | None) -> list[FollowUp]:
    """What follows from a branch's result, and by when; nothing before it is published."""
    if published_on is None:
        return []
    return publication.follow_ups(house.standard, result.sanctions, published_on, house.calendar)


def _reference(minutes: str) -> str:
    if not minutes.strip():
        raise NoMinutes
    return minutes.strip()


def _noticed(work: Work, year: int) -> YearResult:
    current = work.ratings.current(year)
    if current is None or current.stage is not ResultStage.NOTICED:
        raise NotPublishable("no_notice" if current is None else "published")
    return current


def _tell(work: Work, house: House, key: str, text_for: Callable[[str], str], at: datetime) -> None:
    """To every branch's secretary his text, at the next moment at which messages may go out."""

    def letter(branch: str, _secretary: Person) -> Reply | None:
        text = text_for(branch)
        return Reply(text) if text else None

    branches = [branch.name for branch in work.people.roster().branches]
    tell_secretaries(work, branches, letter, f"rating:{key}", at.date(), not_before=opening(house, at))


# ---------------------------------------------------------------------- the sentences


def labels(house: House, result: Result) -> str:
    """升星授牌"""
    return "".join(house.standard.labels[code] for code in (result.transition, result.plaque) if code)


def follow_up(one: FollowUp) -> str:
    """约谈党支部书记：2027年5月11日前约谈"""
    what = {"talk": "约谈", "rectified": "整改完成", "follow_up": "回访"}[one.what]
    return f"{one.sanction.label}：{wording.full_day(one.by)}前{what}"


def _on_notice(noticed: YearResult, house: House) -> str:
    return (
        f"【公示】{noticed.year}年度党支部星级评定结果公示，公示期{wording.full_day(noticed.noticed_on)}至"
        f"{wording.full_day(noticed.notice_until)}。如有异议，请向{house.standard.publishing.objection_channel}反映。\n"
        f"公示的结果在这里看：{house.address}/rating"
    )


def _on_publication(published: YearResult, branch: str, house: House) -> str:
    """Nothing for a branch that was not rated."""
    result = published.of(branch)
    if result is None:
        return ""
    follows = "；".join(follow_up(one) for one in follow_ups(house, result, published.published_on))
    return (
        f"【评定结果】{branch}{published.year}年度评定为{wording.star(result.star)}（{labels(house, result)}）。"
        f"{follows}{'。' if follows else ''}"
    )
