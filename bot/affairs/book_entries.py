"""Services, trainings, talks, pledges and make-ups that stand in the books are put right or struck out, whoever logged them and when.

Who keeps the books corrects; a talk is corrected by who held it. The secretary and his deputy strike out, as they do a
meeting. Nothing is erased: the earlier version stays in the revisions [decision 252].
"""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime
from typing import Any

from bot import wording
from bot.affairs import activities, nudges
from bot.affairs.house import House
from bot.affairs.nudges import Nudge
from bot.domain import permissions
from bot.domain.activity import Presence, Talk, Training
from bot.domain.book_entry import BOOK_NAMES, OF_EACH, PLEDGES, BookEntry, WhichBook
from bot.domain.ledger import Pledge, Service
from bot.domain.people import Person
from bot.domain.refusal import DayAhead, NotAllowed
from bot.store.entry import OwnRecord
from bot.store.history import save_trainings
from bot.store.work import Work

Fact = Service | Training | Talk | Pledge | OwnRecord
"""The last is a make-up: a mark, and what was said to be studied."""


@dataclass(frozen=True, slots=True)
class Booked:
    """An entry, and the records that it is made of: a training has one for each person."""

    entry: BookEntry
    facts: tuple[Fact, ...]


def within_reach(work: Work, by: Person, today: date, made_up_by: Sequence[str] = ()) -> list[Booked]:
    """What he may see of this year and the last, the newest first; of make-ups only those of some people."""
    first, branch = date(today.year - 1, 1, 1), by.branch_on(today)
    if branch is None:
        return []
    reads_talks = permissions.may_read_talks(by, branch, today)
    found = [
        Booked(BookEntry(WhichBook.TALK, one.on, one.partners, speakers=one.speakers), (one,))
        for one in work.studies.talks(branch, first, today)
        if reads_talks or by.name in one.speakers
    ]
    found += [
        Booked(BookEntry(WhichBook(one.kind), one.on, one.participants, one.hours, one.topic), (one,))
        for one in work.ledger.of_branch(Service, branch)
        if one.on >= first
    ]
    if permissions.may_keep_books(by, branch, today):
        found += _classes(work.studies.trainings_of_branch(branch, first, today), work)
        found += _pledges(work, branch, first, today)
    else:
        found += _classes(work.studies.trainings(by.account, first, today), work)
    for name in made_up_by:
        person = work.people.roster().member_named(branch, name, today)
        if person is not None and permissions.may_read_records(by, person, today):
            found += _make_ups(work, person, first, today)
    return sorted(found, key=lambda one: one.entry.on)[::-1]


def _classes(trainings: Sequence[Training], work: Work) -> list[Booked]:
    classes = defaultdict[BookEntry, dict[str, Training]](dict)
    for one in trainings:
        if (person := work.people.roster().person(one.account)) is not None:
            classes[BookEntry(WhichBook.TRAINING, one.on, (), one.hours, one.title)][person.name] = one
    return [Booked(replace(it, people=tuple(each)), tuple(each.values())) for it, each in classes.items()]


def _pledges(work: Work, branch: str, first: date, today: date) -> list[Booked]:
    names = {one.account: one.name for one in work.people.roster().members(branch, today)}
    days = defaultdict[BookEntry, dict[str, Pledge]](dict)
    for one in work.ledger.of_people(Pledge, names):
        for book in sorted(PLEDGES):
            for on in (day for day in getattr(one, book.value) if day >= first):
                days[BookEntry(book, on, ())][names[one.account]] = one
    return [Booked(replace(it, people=tuple(each)), tuple(each.values())) for it, each in days.items()]


def _make_ups(work: Work, person: Person, first: date, today: date) -> list[Booked]:
    told = {one.make_up_for: one for one in work.studies.entries(person.account, first, today)}
    return [
        Booked(
            BookEntry(WhichBook.MAKE_UP, session.held_on, (person.name,)),
            (OwnRecord("attendance", mark.id, work.at, session, mark, study=told.get(session.held_on)),),
        )
        for session, mark in work.records.attended(person.account, first, today)
        if mark.presence is Presence.MADE_UP
    ]


def as_shown(standing: Sequence[Booked], shown: BookEntry) -> Booked | None:
    """Of a class or a day of pledges also some of its people. None where it has been changed since."""
    for one in standing:
        if one.entry == shown:
            return one
        is_of_that_class = shown.book in OF_EACH and replace(one.entry, people=shown.people) == shown
        if is_of_that_class and set(shown.people) < set(one.entry.people):
            theirs = dict(zip(one.entry.people, one.facts, strict=True))
            return Booked(shown, tuple(theirs[name] for name in shown.people))
    return None


def strike_out(work: Work, house: House, by: Person, was: Booked, at: datetime) -> None:
    """Raises NotAllowed."""
    if not permissions.may_strike_out(by, by.branch, at.date()):
        raise NotAllowed("支部书记或副书记")
    _revoke(work, was.entry, was.facts)
    _tell(work, house, by, was.entry, was.entry.speakers or was.entry.people, at)


def put_right(work: Work, house: House, by: Person, was: Booked, now: BookEntry, at: datetime) -> None:
    """Raises DayAhead, NotAllowed."""
    if now.on > at.date():
        raise DayAhead(now.on)
    if not now.speakers:
        permissions.require_bookkeeping(by, by.branch, at.date())
    match was.facts[0]:
        case Talk() as talk:
            if by.name not in talk.speakers:
                raise NotAllowed("谈话人本人")
            work.studies.revoke_talk(talk)
            activities.log_talks(work, by, now.people, now.on, at)
            return
        case Service() as service:
            changed = replace(service, on=now.on, participants=now.people, hours=now.hours, topic=now.topic)
            if (changed.on, changed.topic) == (service.on, service.topic):
                work.ledger.save([changed])
            else:
                work.ledger.rename(service, changed)
        case Training() as training:
            _with_other_trainings(work, by, was, training, now)
        case Pledge() | OwnRecord():
            raise ValueError("it is struck out, and logged again")
    _tell(work, house, by, was.entry, [one for one in was.entry.people if one not in now.people], at)


def _with_other_trainings(work: Work, by: Person, was: Booked, one: Training, now: BookEntry) -> None:
    """Whose record stays as it is keeps it."""
    theirs = dict(zip(was.entry.people, was.facts, strict=True))
    is_the_same_class = (now.on, now.topic) == (was.entry.on, was.entry.topic)
    _revoke(
        work,
        was.entry,
        [fact for name, fact in theirs.items() if name not in now.people or not is_the_same_class],
    )
    wanted = []
    for name in now.people:
        person, his = work.people.roster().member_named(by.branch, name, work.today), theirs.get(name)
        if person is not None:
            online = his.online if isinstance(his, Training) else one.online
            wanted.append(Training(person.account, now.on, now.topic, now.hours or one.hours, online))
    save_trainings(work, wanted)


def in_its_way(standing: Sequence[Booked], was: Booked, now: BookEntry) -> BookEntry | None:
    """The other entry that this one would overwrite, as it has its book, day and topic."""
    alike = (
        one.entry
        for one in standing
        if was.facts[0] not in one.facts
        and (one.entry.book, one.entry.on, one.entry.topic) == (now.book, now.on, now.topic)
    )
    is_of_each = now.book in (WhichBook.TRAINING, WhichBook.TALK)
    return next(
        (
            one
            for one in alike
            if not is_of_each or (one.speakers == now.speakers and not set(one.people).isdisjoint(now.people))
        ),
        None,
    )


def _revoke(work: Work, entry: BookEntry, facts: Sequence[Fact]) -> None:
    for fact in facts:
        match fact:
            case Talk():
                work.studies.revoke_talk(fact)
            case Training():
                work.studies.revoke_training(fact)
            case Service():
                work.ledger.revoke(fact)
            case Pledge():
                days: dict[str, Any] = {entry.book.value: getattr(fact, entry.book.value) - {entry.on}}
                work.ledger.save([replace(fact, **days)])
            case OwnRecord():
                work.own.take_back(fact)


def _tell(work: Work, house: House, by: Person, was: BookEntry, names: Sequence[str], at: datetime) -> None:
    """Those to whom it no longer counts."""
    what = f"{wording.day(was.on)}{BOOK_NAMES[was.book]}"
    text = f"【更正】{wording.comrade(by)}核对了台账，{what}不再记在您名下。有出入的话，请告诉{by.name}同志。"
    people = (work.people.roster().member_named(by.branch, name, at.date()) for name in names)
    told = [Nudge(one, text) for one in people if one is not None and one.account != by.account]
    nudges.send(work, house, told, f"book:{was.book}:{was.on}", at)
