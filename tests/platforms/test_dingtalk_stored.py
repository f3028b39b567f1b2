"""Broken and half-open connections to DingTalk, with the real store behind them: what is acknowledged is stored, once."""

import asyncio
from collections import Counter
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager

import pytest

from bot.conversation.dispatch import Dispatcher
from bot.conversation.turn import Dialogue
from bot.ground.exchange import Json
from bot.lab.dingtalk.gateway import Gateway
from bot.lab.dingtalk.platform import FakeDingTalk
from bot.platforms.dingtalk.client import DingTalkClient
from bot.platforms.dingtalk.frames import acknowledged
from bot.platforms.dingtalk.hearing import Hearing
from bot.platforms.dingtalk.sessions import Webhooks
from bot.platforms.dingtalk.stream import Stream, StreamTimes
from bot.store import Store
from bot.store.facts import facts
from handlers import all_routes
from tests.conftest import StandingClock
from tests.platforms.dingtalk import heard, met
from tests.platforms.test_dingtalk_stream import QUICK
from tests.reminders.test_november import THE_HOUSE

MEMBERS = [f"m{number}" for number in range(6)]
Mishap = Callable[[Gateway], Awaitable[None]]


async def broken(gateway: Gateway) -> None:
    gateway.cut()


async def half_open(gateway: Gateway) -> None:
    """Nothing arrives any more: no acknowledgement, no heartbeat, and no message that would pass for one."""
    gateway.unheard.extend(gateway.connections)


async def dismissed(gateway: Gateway) -> None:
    for socket in list(gateway.connections):
        await socket.close()


@asynccontextmanager
async def unlucky(store: Store, clock: StandingClock, mishap: Mishap) -> AsyncIterator[FakeDingTalk]:
    """It happens at the worst moment: the first message is stored and not yet acknowledged."""
    dispatcher, to_come = Dispatcher(store, Dialogue(all_routes(), THE_HOUSE), lambda: None), [mishap]
    async with met() as one:
        section, gateway, client = one.section, one.fake.gateway, one.ours.source
        gateway.patience_s, gateway.again_s, gateway.deliveries = 0.5, 0.05, 200
        hearing = Hearing(section, dispatcher, Webhooks(section.oapi_base, clock), clock)

        async def acknowledge(frame: Json) -> Json | None:
            acknowledgement = await acknowledged(frame, hearing, section)
            if acknowledgement is not None and to_come:
                await to_come.pop()(gateway)
            return acknowledgement

        assert isinstance(client, DingTalkClient)
        async with heard(one, Stream(client, section, acknowledge, StreamTimes(**QUICK, heartbeat=0.3)).hold):
            yield one.fake
    await dispatcher.finish()
    assert dispatcher.heard > len(MEMBERS)  # some came again


@pytest.mark.parametrize("mishap", [broken, half_open, dismissed])
async def test_what_is_acknowledged_is_stored_once_and_answered_once(
    store: Store, clock: StandingClock, mishap: Mishap
) -> None:
    def stored() -> Counter[str]:
        found = store.read_now(lambda work: facts(work, kind="party_lecture"))
        return Counter(fact["member"] for fact in found if "member" in fact)

    async def checks_in(account: str) -> None:
        assert await fake.says(account, "签到 党课", "") == 200
        assert stored()[account] == 1

    async with unlucky(store, clock, mishap) as fake:
        await asyncio.gather(*map(checks_in, MEMBERS))
        assert fake.gateway.opened > 1

    answers = [
        one for one in store.read_now(lambda work: work.promises.of()) if one.key.startswith("answer:")
    ]
    assert stored() == Counter(one.to.user for one in answers) == Counter(MEMBERS)
    assert all("签到成功" in one.reply.text for one in answers)
