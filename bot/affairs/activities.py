"""What is done beside meetings: services, pledges, trainings, talks; one entry for what was one thing [members 8] [meetings 11]."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime

from bot.domain import permissions
from bot.domain.activity import Talk, Training
from bot.domain.ledger import Pledge, PledgeStep, Service, ServiceKind
from bot.domain.people import Person
from bot.domain.refusal import DayAhead, NotAllowed
from bot.store.history import save_trainings
from bot.store.work import Work

# ---------------------------------------------------------------------- services


@dataclass(frozen=True, slots=True)
class LoggedService:
    """What the register says of a service. `joined`: it had it already; `himself`: who told it speaks for himself alone."""

    service: Service
    joined: bool
    himself: bool


def log_service(
    work: Work, by: Person, told: Service, at: datetime, *, is_another: bool = False
) -> LoggedService:
    """A member tells it of himself, an officer of whomever he names; who tells of the same thing later adds to it.

    Args:
        is_another: he says so; then only the very same topic makes it the same thing.

    Raises:
        DayAhead, NotAllowed
    """
    _require_past(told.on, at)
    himself = not permissions.may_keep_books(by, told.branch, at.date())
    if himself:
        told = _of_himself(by, told)
    known = work.ledger.of_branch(Service, told.branch)
    known = [one for one in known if not (is_another and told.topic) or one.topic == told.topic]
    before = _same_thing(known, told, roughly=himself)
    if before is not None and told.participants and not set(before.participants) <= set(told.participants):
        told = replace(told, hours=before.hours or told.hours)  # what is told of some is not so of the others
    service = told if before is None else _together(before, told)
    if before is not None and before.topic != service.topic:
        work.ledger.rename(before, service)  # the topic is part of what a record is found by
    else:
        work.ledger.save([service])
    return LoggedService(service, before is not None, himself)


def _of_himself(by: Person, told: Service) -> Service:
    if told.branch != by.branch or (told.participants and by.name not in told.participants):
        raise NotAllowed("支部书记、支委或党务干部")
    return replace(told, participants=(by.name,))


def _same_thing(known: Iterable[Service], told: Service, *, roughly: bool) -> Service | None:
    """What was recorded of the same kind and day; `roughly`: also under a topic that only has a word in common."""
    same = [one for one in known if (one.on, one.kind) == (told.on, told.kind)]
    exact = [one for one in same if one.topic == told.topic or not one.topic or not told.topic]
    if (
        told.kind is ServiceKind.PAIRED_BUILDING
        and told.for_public
        and told.hours is None
        and len(told.participants) < 2
    ):
        exact = exact or same  # it only says what was done there
    pairs = [told.topic[at : at + 2] for at in range(len(told.topic) - 1)]
    same = [one for one in same if not _is_one_more(one, told)]
    if not roughly:  # but some of its people may have told of it before, in fewer words
        same = [
            one for one in same if one.topic in told.topic and set(one.participants) <= set(told.participants)
        ]
    return next(iter(exact or [one for one in same if any(pair in one.topic for pair in pairs)]), None)


def _is_one_more(known: Service, told: Service) -> bool:
    """Of the same people: under another topic, and it took another time."""
    differ = known.topic != told.topic
    return (
        differ
        and known.participants == told.participants
        and None not in (known.hours, told.hours)
        and known.hours != told.hours
    )


def _together(known: Service, told: Service) -> Service:
    """Names are added, what was not known is filled in."""
    return replace(
        known,
        participants=tuple(dict.fromkeys([*known.participants, *told.participants])),
        hours=known.hours if told.hours is None else told.hours,
        topic=known.topic or told.topic,
        for_public=known.for_public or told.for_public,
    )


# ---------------------------------------------------------------------- pledges, trainings, talks


def log_pledges(
    work: Work, by: Person, people: Sequence[Person], step: PledgeStep, on: date, at: datetime
) -> Sequence[Person]:
    """A day of 先锋创绩: everybody of himself, an officer of those he names. Returns of whom it was written down.

    Raises:
        DayAhead, NotAllowed
    """
    _require_past(on, at)
    if permissions.may_keep_books(by, by.branch, at.date()):
        _require_books_of(by, people, at)
    elif by not in people:
        raise NotAllowed("支部书记、支委或党务干部")
    else:
        people = [by]
    work.ledger.unite([_pledge(person.account, step, frozenset({on})) for person in people])
    return people


def _pledge(account: str, step: PledgeStep, days: frozenset[date]) -> Pledge:
    match step:
        case PledgeStep.PLEDGED:
            return Pledge(account, pledged=days)
        case PledgeStep.PROGRESS:
            return Pledge(account, progress=days)
        case PledgeStep.REVIEWED:
            return Pledge(account, reviewed=days)


def log_training(work: Work, by: Person, people: Sequence[Person], told: Training, at: datetime) -> None:
    """The same class for each of these people; the register is kept by their branch's officers [privacy 1].

    Raises:
        DayAhead, NotAllowed
    """
    _require_past(told.on, at)
    _require_books_of(by, people, at)
    save_trainings(work, [replace(told, account=person.account) for person in people])


def log_talks(
    work: Work, by: Person, partners: Sequence[str], on: date, at: datetime, instead_of: date | None = None
) -> list[str]:
    """谈心谈话 with each of them: with whom and when, never what about [privacy 3]. Returns those who were not on record for that day.

    Args:
        instead_of: the day that his talks with them were logged for by mistake.

    Raises:
        DayAhead
    """
    _require_past(on, at)
    for talk in _talks(work, by, instead_of) if instead_of else ():
        if set(talk.partners) <= set(partners):
            work.studies.revoke_talk(talk)
    known = {name for talk in _talks(work, by, on) for name in talk.partners}
    by_the_other = (talk for talk in work.studies.talks(by.branch, on, on) if by.name in talk.partners)
    known |= {name for talk in by_the_other for name in talk.speakers}
    new = [name for name in partners if name not in known]
    for partner in new:
        work.studies.add_talk(Talk(by.branch, on, (by.name,), (partner,)))
    return new


def _talks(work: Work, by: Person, on: date) -> list[Talk]:
    return [talk for talk in work.studies.talks(by.branch, on, on) if by.name in talk.speakers]


# ---------------------------------------------------------------------- what holds for all of them


def _require_past(on: date, at: datetime) -> None:
    if on > at.date():
        raise DayAhead(on)


def _require_books_of(by: Person, people: Iterable[Person], at: datetime) -> None:
    for person in people:
        permissions.require_bookkeeping(by, person.branch, at.date())
