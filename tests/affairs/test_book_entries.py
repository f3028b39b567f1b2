"""What stands in the books is put right or struck out, as deeds: who may, and what is left."""

from dataclasses import replace
from datetime import timedelta
from decimal import Decimal

import pytest

from bot.affairs import activities, book_entries
from bot.affairs.house import House
from bot.domain.activity import Training
from bot.domain.book_entry import BookEntry, WhichBook
from bot.domain.ledger import PledgeStep, Service, ServiceKind
from bot.domain.people import Office, Person
from bot.domain.refusal import DayAhead, NotAllowed
from bot.ground.almanac import load_calendar
from bot.standards import shipped_standard
from bot.store import Store, Work
from tests import make

PEOPLE = make.roster().people
SECRETARY, MEMBER, OTHER = PEOPLE[0], PEOPLE[7], PEOPLE[8]
ORGANISER = next(one for one in PEOPLE if Office.ORGANISATION_MEMBER in one.offices)
TODAY, BOTH = make.NOON.date(), (MEMBER.name, OTHER.name)
DAY, HOUSE = TODAY - timedelta(days=9), House(shipped_standard(), load_calendar())

SERVICE = BookEntry(WhichBook.VOLUNTEERING, DAY, BOTH, Decimal(2), "社区")
CLASS = BookEntry(WhichBook.TRAINING, DAY, BOTH, Decimal(8), "党校")
TALK = BookEntry(WhichBook.TALK, DAY, (MEMBER.name,), speakers=(ORGANISER.name,))
PLEDGES = BookEntry(WhichBook.PROGRESS, DAY, BOTH)


@pytest.fixture
def books(store: Store) -> Store:
    def enter(work: Work) -> None:
        work.ledger.save([Service(make.BRANCH, DAY, ServiceKind.VOLUNTEERING, BOTH, Decimal(2), "社区")])
        activities.log_training(
            work, ORGANISER, [MEMBER, OTHER], Training("", DAY, "党校", Decimal(8)), make.NOON
        )
        activities.log_talks(work, ORGANISER, [MEMBER.name], DAY, make.NOON)
        activities.log_pledges(work, ORGANISER, [MEMBER, OTHER], PledgeStep.PROGRESS, DAY, make.NOON)

    store.run_now(enter)
    return store


def seen_by(store: Store, by: Person = SECRETARY) -> set[BookEntry]:
    return {one.entry for one in store.read_now(lambda work: book_entries.within_reach(work, by, TODAY))}


def change(store: Store, by: Person, was: BookEntry, now: BookEntry | None) -> None:
    def deed(work: Work) -> None:
        found = book_entries.as_shown(book_entries.within_reach(work, SECRETARY, TODAY), was)
        assert found is not None
        if now is None:
            book_entries.strike_out(work, HOUSE, by, found, make.NOON)
        else:
            book_entries.put_right(work, HOUSE, by, found, now, make.NOON)

    store.run_now(deed)


def test_a_member_sees_no_talk_class_or_pledge_of_a_colleague(books: Store) -> None:
    assert seen_by(books) == {SERVICE, CLASS, TALK, PLEDGES}
    assert seen_by(books, OTHER) == {SERVICE, replace(CLASS, people=(OTHER.name,))}


@pytest.mark.parametrize("was", [SERVICE, CLASS, TALK], ids=lambda one: one.book.value)
def test_the_entry_is_moved_and_not_doubled(books: Store, was: BookEntry) -> None:
    now = replace(was, on=DAY - timedelta(days=1), people=(OTHER.name,))
    change(books, ORGANISER, was, now)

    assert seen_by(books) == {SERVICE, CLASS, TALK, PLEDGES} - {was} | {now}


def test_of_a_class_and_of_pledges_the_others_stay(books: Store) -> None:
    his = replace(CLASS, people=(MEMBER.name,))
    change(books, ORGANISER, his, replace(his, hours=Decimal(4)))
    change(books, SECRETARY, replace(PLEDGES, people=(MEMBER.name,)), None)

    theirs = {replace(one, people=(OTHER.name,)) for one in (CLASS, PLEDGES)}
    assert seen_by(books) == {SERVICE, TALK, replace(his, hours=Decimal(4)), *theirs}


@pytest.mark.parametrize(
    ("by", "was", "now", "why"),
    [
        (ORGANISER, SERVICE, None, NotAllowed),
        (MEMBER, SERVICE, replace(SERVICE, hours=Decimal(9)), NotAllowed),
        (SECRETARY, TALK, replace(TALK, people=(OTHER.name,)), NotAllowed),
        (SECRETARY, CLASS, replace(CLASS, on=TODAY + timedelta(days=1)), DayAhead),
    ],
)
def test_what_is_refused_changes_nothing(
    books: Store, by: Person, was: BookEntry, now: BookEntry | None, why: type[Exception]
) -> None:
    with pytest.raises(why):
        change(books, by, was, now)

    assert seen_by(books) == {SERVICE, CLASS, TALK, PLEDGES}


def test_no_service_is_moved_onto_another(books: Store) -> None:
    def in_its_way(work: Work) -> BookEntry | None:
        work.ledger.save(
            [Service(make.BRANCH, TODAY, ServiceKind.VOLUNTEERING, (SECRETARY.name,), topic="社区")]
        )
        standing = book_entries.within_reach(work, SECRETARY, TODAY)
        was = book_entries.as_shown(standing, SERVICE)
        assert was is not None
        assert book_entries.in_its_way(standing, was, replace(SERVICE, hours=Decimal(3))) is None
        return book_entries.in_its_way(standing, was, replace(SERVICE, on=TODAY))

    assert books.run_now(in_its_way) == BookEntry(
        WhichBook.VOLUNTEERING, TODAY, (SECRETARY.name,), topic="社区"
    )
