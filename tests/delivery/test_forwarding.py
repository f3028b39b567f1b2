"""One person, several platforms: what cannot reach him on one reaches him on the other."""

from dataclasses import replace

from bot.chat import Address, Reply, TemporaryTrouble
from bot.delivery.courier import Courier
from bot.domain.people import Roster
from bot.store import Store
from tests import make
from tests.conftest import StandingClock
from tests.delivery.test_courier import LIMITS, Platform, promise, states

BOT_ALONE = replace(LIMITS, known_only=True)


async def sent(store: Store, clock: StandingClock, **postmen: Platform) -> None:
    courier = Courier(store, postmen, clock, "a")
    while await courier.round():
        pass


async def test_what_waited_on_a_platform_that_is_switched_off_comes_on_the_other(
    store: Store, clock: StandingClock
) -> None:
    wecom, down = Platform(), Platform(moods=[TemporaryTrouble(-1)])
    store.run_now(lambda work: work.promises.add("own", Address("dingtalk", "m5"), Reply("明天开会")))
    await sent(store, clock, wecom=wecom, dingtalk=down)
    store.run_now(lambda work: work.promises.add("group", Address("dingtalk", "m5", "g"), Reply("到会9人")))
    clock.move(minutes=1)

    await sent(store, clock, wecom=wecom)

    assert wecom.got == ["m5|明天开会|own"]
    assert states(store) == {"sent": 1, "due": 1}


async def test_what_waited_for_his_first_word_follows_him_where_he_says_it(
    store: Store, clock: StandingClock
) -> None:
    wecom, dingtalk = Platform(BOT_ALONE), Platform()
    promise(store, 2)
    await sent(store, clock, wecom=wecom, dingtalk=dingtalk)
    assert dingtalk.got == []  # nothing says yet that this account is his there

    person = store.read_now(lambda work: work.people.roster().accounts("wecom")["m5"])
    store.run_now(lambda work: work.people.meet(person, Address("dingtalk", "m5")))
    await sent(store, clock, wecom=wecom, dingtalk=dingtalk)

    assert (wecom.got, dingtalk.got) == ([], ["m5|第0条|r0", "m5|第1条|r1"])


async def test_who_never_wrote_is_reached_by_the_other_account_that_the_roster_gives_him(
    store: Store, clock: StandingClock
) -> None:
    known = make.roster()
    person = replace(known.accounts("wecom")["m5"], elsewhere=(("dingtalk", "d-5"),))
    store.run_now(lambda work: work.people.save(Roster(known.branches, (person,))))
    dingtalk = Platform()
    promise(store)

    await sent(store, clock, wecom=Platform(BOT_ALONE), dingtalk=dingtalk)

    assert dingtalk.got == ["d-5|第0条|r0"]
