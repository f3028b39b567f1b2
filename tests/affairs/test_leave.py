"""A leave is asked for, decided and taken back without any chat."""

from datetime import timedelta

import pytest

from bot.affairs import attendance, leave, leave_requests, leave_verdicts
from bot.affairs.house import House
from bot.chat import Address
from bot.domain.activity import Event, Leave, Presence, Reason
from bot.domain.people import Person
from bot.domain.refusal import NoLeaveWaits, NotFound
from bot.ground.almanac import load_calendar
from bot.standards import shipped_standard
from bot.store import Store, Work
from tests import make
from tests.conftest import StandingClock

HOUSE = House(shipped_standard(), load_calendar())
NEXT_FRIDAY = make.FRIDAY + timedelta(days=7)
STUDY = Leave("m8", NEXT_FRIDAY, NEXT_FRIDAY, Event.FRIDAY_STUDY, Reason.OFFICIAL_DUTY)


def someone(work: Work, account: str) -> Person:
    person = work.people.roster().person(account)
    assert person is not None
    return person


def ask(work: Work) -> leave_requests.Request:
    return leave.ask(work, HOUSE, someone(work, "m8"), STUDY, work.at)


def told(work: Work, account: str) -> list[str]:
    return [promise.reply.text for promise in work.promises.of(Address("wecom", account))]


def test_a_leave_that_was_granted_stands_beside_its_session(store: Store) -> None:
    request = store.run_now(ask)

    assert request.approver is not None
    assert request.approver.account == "m6"  # who leads the member's group
    [question] = store.read_now(lambda work: told(work, "m6"))
    assert "党员8同志：12月4日周五学习请假（公务）" in question

    def approve(work: Work) -> None:
        leader = someone(work, "m6")
        [waiting] = leave_requests.waiting(work, leader, work.today)
        leave.approve(work, HOUSE, leader, waiting.leave, work.at)

    store.run_now(approve)

    def beside_the_session(work: Work) -> attendance.Missing:
        session = attendance.latest_session(work, HOUSE, make.BRANCH, work.today, on=NEXT_FRIDAY)
        assert session is not None
        [mark] = work.records.attendance(session.id)
        assert (mark.account, mark.presence, mark.reason) == ("m8", Presence.ON_LEAVE, Reason.OFFICIAL_DUTY)
        return attendance.who_is_missing(work, someone(work, "m0"), session, work.today)

    missing = store.read_now(beside_the_session)
    assert [person.account for person in missing.turnout.on_leave] == ["m8"]
    assert "m8" not in [person.account for person in missing.named]
    assert "已批准，请于" in store.read_now(lambda work: told(work, "m8"))[0]


@pytest.mark.parametrize("account", ["m5", "m8"])
def test_nobody_decides_whose_turn_it_is_not(store: Store, account: str) -> None:
    """Neither the leader of another group, nor the member himself."""
    asked = store.run_now(ask).leave

    with pytest.raises(NotFound):
        store.run_now(lambda work: leave.approve(work, HOUSE, someone(work, account), asked, work.at))


def test_what_was_refused_or_withdrawn_waits_for_nobody(store: Store) -> None:
    refused = store.run_now(ask).leave
    store.run_now(lambda work: leave.refuse(work, someone(work, "m0"), refused, work.at))
    withdrawn = store.run_now(ask).leave
    store.run_now(lambda work: leave.withdraw(work, someone(work, "m8"), withdrawn))

    assert store.read_now(lambda work: leave_requests.waiting(work, someone(work, "m6"), work.today)) == []
    with pytest.raises(NotFound):
        store.run_now(lambda work: leave.approve(work, HOUSE, someone(work, "m6"), refused, work.at))


def test_a_verdict_is_taken_back_by_who_gave_it_and_for_a_day(store: Store, clock: StandingClock) -> None:
    asked = store.run_now(ask).leave

    def approve(work: Work) -> None:
        work.acting(actor="m6", source="wecom")
        leave.approve(work, HOUSE, someone(work, "m6"), asked, work.at)

    def take_back(account: str) -> None:
        store.run_now(lambda work: leave_verdicts.take_back(work, someone(work, account), asked.id, work.at))

    store.run_now(approve)
    with pytest.raises(NoLeaveWaits):
        take_back("m0")
    take_back("m6")
    assert store.read_now(lambda work: work.records.attended("m8", NEXT_FRIDAY, NEXT_FRIDAY)) == []
    assert "还在等批准" in "".join(store.read_now(lambda work: told(work, "m8")))

    store.run_now(approve)
    assert sum("已批准" in one for one in store.read_now(lambda work: told(work, "m8"))) == 2
    clock.move(hours=25)
    with pytest.raises(NoLeaveWaits):
        take_back("m6")
