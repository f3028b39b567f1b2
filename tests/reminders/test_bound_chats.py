"""绑定支部: what the whole branch hears is said once in its own group, and in private to who is not on that platform."""

from dataclasses import replace
from datetime import date, datetime, timedelta

import pytest

from bot.affairs import bound_chats
from bot.chat import Address, Limits
from bot.domain.refusal import NotAllowed
from bot.ground.clock import ZONE
from bot.store import Store
from bot.store.work import Work
from reminders import ALL
from reminders.planner import preview, run
from tests import make
from tests.conftest import StandingClock
from tests.delivery.test_courier import Platform, courier
from tests.reminders.test_november import THE_HOUSE

GROUP = Address("dingtalk", "m0", "cid1==")
THURSDAY = datetime(2026, 11, 26, 16, 0, tzinfo=ZONE)


def bind(work: Work) -> None:
    """The secretary's group; all but two members are on its platform."""
    work.acting(actor="m0", source="dingtalk")
    people = work.people.roster().people
    for person in people[:8]:
        work.people.meet(person, Address("dingtalk", person.account))
    bound_chats.bind(work, people[0], make.BRANCH, GROUP)


def test_the_notice_of_a_study_goes_to_the_group_once(store: Store, clock: StandingClock) -> None:
    clock.moment = THURSDAY
    store.run_now(bind)
    start, end = THURSDAY - timedelta(minutes=1), THURSDAY + timedelta(minutes=1)
    (planned,) = store.read_now(lambda work: preview(ALL, work, THE_HOUSE, start, end, make.BRANCH))

    store.run_now(lambda work: run(ALL, work, clock(), THE_HOUSE))

    promised = store.read_now(lambda work: work.promises.of(first=THURSDAY, last=end + timedelta(minutes=5)))
    assert sorted(str(one.to) for one in promised) == ["dingtalk:@cid1==", "wecom:m8", "wecom:m9"]
    assert planned["to"] == ["chat:cid1==", "member:m8", "member:m9"]
    (said, *_) = store.read_now(lambda work: preview(ALL, work, THE_HOUSE, start, end, ""))
    assert said["to"] == planned["to"]


def test_a_group_belongs_to_one_branch_and_only_its_secretary_says_so(store: Store) -> None:
    store.run_now(bind)
    member = store.read_now(lambda work: work.people.roster().people[9])
    with pytest.raises(NotAllowed):
        store.run_now(lambda work: bound_chats.bind(work, member, make.BRANCH, GROUP))
    secretary = store.read_now(lambda work: work.people.roster().people[0])
    assert store.run_now(lambda work: bound_chats.unbind(work, secretary, GROUP))
    assert store.read_now(lambda work: bound_chats.where(work, THE_HOUSE, secretary)) == Address(
        "dingtalk", "m0"
    )


def test_what_is_said_on_a_day_without_study_is_said_in_private(store: Store, clock: StandingClock) -> None:
    clock.moment = datetime.combine(date(2026, 11, 27), THURSDAY.time(), ZONE) + timedelta(minutes=30)
    store.run_now(bind)
    store.run_now(lambda work: run(ALL, work, clock(), THE_HOUSE))
    promised = store.read_now(lambda work: work.promises.of(first=clock(), last=clock() + timedelta(hours=1)))
    assert promised
    assert not any(one.to.chat for one in promised)


def bind_by_the_ai_bot(work: Work) -> None:
    group = Address("wecom", "m0", "wr1")
    work.acting(actor="m0", source="wecom")
    work.chats.open(group)
    bound_chats.bind(work, work.people.roster().people[0], make.BRANCH, group)


def test_a_group_that_was_bound_before_the_application_came_swallows_nothing(
    store: Store, clock: StandingClock
) -> None:
    clock.moment = THURSDAY
    store.run_now(bind_by_the_ai_bot)
    house = replace(THE_HOUSE, private_only=frozenset({"wecom"}))
    store.run_now(lambda work: run(ALL, work, clock(), house))
    promised = store.read_now(lambda work: work.promises.of())
    assert {str(one.to) for one in promised} == {f"wecom:m{number}" for number in range(10)}


async def test_an_ai_bot_alone_speaks_in_a_bound_group_whoever_wrote_there(
    store: Store, clock: StandingClock
) -> None:
    clock.moment = THURSDAY
    store.run_now(bind_by_the_ai_bot)
    store.run_now(lambda work: run(ALL, work, clock(), THE_HOUSE))
    clock.move(minutes=10)
    platform = Platform(Limits(known_only=True))
    await courier(store, platform, clock).round()
    (said,) = platform.got
    assert said.endswith("wecom:@wr1")
