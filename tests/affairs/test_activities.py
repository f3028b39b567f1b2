"""What is done beside meetings, as deeds: no sentence is spoken here."""

from collections.abc import Callable
from dataclasses import replace
from datetime import date, timedelta
from decimal import Decimal

import pytest

from bot.affairs import activities
from bot.domain.activity import Training
from bot.domain.ledger import Pledge, PledgeStep, Service, ServiceKind
from bot.domain.people import Branch, Person, Roster
from bot.domain.refusal import DayAhead, NotAllowed
from bot.store import Store, Work
from tests import make

SECRETARY, MEMBER = make.roster().people[0], make.roster().people[7]
STRANGER = make.person("孟庆山", "mengqingshan", at="第六党支部")
TODAY = make.NOON.date()
CLEANING = Service(make.BRANCH, TODAY, ServiceKind.VOLUNTEERING, hours=Decimal(2))


def log(store: Store, by: Person, told: Service) -> activities.LoggedService:
    return store.run_now(lambda work: activities.log_service(work, by, told, make.NOON))


def services(store: Store) -> list[Service]:
    kept: list[Service] = store.read_now(lambda work: work.ledger.of_branch(Service, make.BRANCH))
    return kept


def test_one_service_told_by_two_people_is_one_entry(store: Store) -> None:
    first = log(store, MEMBER, replace(CLEANING, topic="社区"))
    second = log(store, SECRETARY, replace(CLEANING, participants=(SECRETARY.name, MEMBER.name)))

    assert (first.joined, second.joined) == (False, True)
    (kept,) = services(store)
    assert (set(kept.participants), kept.topic) == ({SECRETARY.name, MEMBER.name}, "社区")


def test_a_member_speaks_for_himself_alone(store: Store) -> None:
    entry = log(store, MEMBER, replace(CLEANING, participants=(MEMBER.name, SECRETARY.name)))

    assert (entry.himself, entry.service.participants) == (True, (MEMBER.name,))


def test_what_he_tells_of_another_is_not_written_of_him(store: Store) -> None:
    with pytest.raises(NotAllowed):
        log(store, MEMBER, replace(CLEANING, participants=(SECRETARY.name,)))


def test_nothing_is_left_of_a_deed_that_was_only_tried(store: Store) -> None:
    def tried(work: Work) -> activities.LoggedService:
        with work.savepoint(keep=False):
            return activities.log_service(work, MEMBER, CLEANING, make.NOON)

    before = store.read_now(lambda work: work.audit.verify())
    assert store.run_now(tried).service.participants == (MEMBER.name,)
    assert services(store) == []
    assert store.read_now(lambda work: work.audit.verify()) == before


def test_an_officer_tells_of_his_own_branch_alone(store: Store) -> None:
    store.run_now(lambda work: work.people.save(Roster((Branch(STRANGER.branch),), (STRANGER,))))
    class_ = Training("", TODAY, "党务班", Decimal(8))
    deeds: list[Callable[[Work], object]] = [
        lambda work: activities.log_training(work, SECRETARY, [STRANGER], class_, make.NOON),
        lambda work: activities.log_pledges(
            work, SECRETARY, [STRANGER], PledgeStep.PLEDGED, TODAY, make.NOON
        ),
        lambda work: activities.log_service(work, STRANGER, CLEANING, make.NOON),
    ]
    for deed in deeds:
        with pytest.raises(NotAllowed):
            store.run_now(deed)
    assert store.read_now(lambda work: work.ledger.find(Pledge)) == []


def test_what_has_not_happened_is_not_written_down(store: Store) -> None:
    tomorrow: date = TODAY + timedelta(days=1)
    with pytest.raises(DayAhead):
        log(store, MEMBER, replace(CLEANING, on=tomorrow))
