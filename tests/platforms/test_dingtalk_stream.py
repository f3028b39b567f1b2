"""Our own connection to DingTalk: whatever breaks it, it is there again, and nobody is heard twice."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Any

import pytest

from bot.chat import TemporaryTrouble
from bot.ground.clock import wall_clock
from bot.platforms.dingtalk.client import DingTalkClient
from bot.platforms.dingtalk.frames import acknowledged
from bot.platforms.dingtalk.hearing import Hearing
from bot.platforms.dingtalk.sessions import Webhooks
from bot.platforms.dingtalk.stream import Stream, StreamTimes
from tests.platforms.dingtalk import Met, heard, met, until

QUICK: dict[str, float] = {"farewell": 0.05, "steady": 0.0, "first_wait": 0.01, "longest_wait": 0.05}


@asynccontextmanager
async def connected(**habits: float) -> AsyncIterator[Met]:
    """A bot in a hurry, which listens."""
    async with met() as one:
        client, section = DingTalkClient(one.section), one.section
        hearing = Hearing(section, one.listener, Webhooks(section.oapi_base, wall_clock), wall_clock)
        stream = Stream(
            client,
            section,
            lambda frame: acknowledged(frame, hearing, section),
            StreamTimes(**{**QUICK, **habits}),
        )
        one.fake.gateway.patience_s, one.fake.gateway.again_s = 0.3, 0.05
        one.fake.gateway.deliveries = 100
        async with heard(one, stream.hold):
            yield one
        await client.close()


async def says(one: Met, text: str = "签到") -> int:
    return await one.fake.says("zhangming", text, "")


async def test_what_is_said_is_heard_and_acknowledged() -> None:
    async with connected() as one:
        assert await says(one) == 200
        assert [said.text for said in one.listener.heard] == ["签到"]


async def test_a_message_waits_while_the_line_is_broken() -> None:
    async with connected() as one:
        one.fake.world.faults.break_line = 2
        assert await says(one) == 200
        assert len(one.listener.heard) == 1
        assert one.fake.gateway.opened == 3


async def test_nobody_at_the_other_end_is_noticed() -> None:
    """The connection stays open and answers nothing, not even a heartbeat."""
    async with connected(heartbeat=0.1) as one:
        one.fake.gateway.frozen = True
        await one.fake.gateway.connections[0].close()
        await until(lambda: one.fake.gateway.opened >= 3)
        one.fake.gateway.frozen = False
        assert await says(one) == 200


async def test_a_connection_that_is_alive_and_hears_nothing_is_replaced() -> None:
    async with connected(silence=0.1) as one:
        one.fake.gateway.deaf = True
        await until(lambda: one.fake.gateway.opened >= 3)
        one.fake.gateway.deaf = False
        assert await says(one) == 200


async def test_when_told_to_leave_the_next_connection_is_there_first() -> None:
    async with connected(farewell=0.5) as one:
        await one.fake.gateway.say("disconnect", {"reason": "connection is expired"})
        await until(lambda: len(one.fake.gateway.connections) == 2)
        assert await says(one) == 200
        await until(lambda: len(one.fake.gateway.connections) == 1)
        assert await says(one, "我是谁") == 200
        assert len(one.listener.heard) == 2


async def test_the_platform_may_be_busy_for_a_while() -> None:
    async with connected() as one:
        one.fake.world.faults.busy = 3
        await one.fake.gateway.connections[0].close()
        await until(lambda: one.fake.gateway.opened == 2)
        assert one.fake.world.faults.busy == 0


async def test_what_could_not_be_stored_is_not_acknowledged_and_comes_again() -> None:
    async with connected() as one:
        one.listener.trouble = "busy"
        bringing = says(one)
        one.listener.trouble = ""
        assert await bringing == 200
        assert len(one.listener.heard) == 1


async def test_delivered_twice_it_is_one_message() -> None:
    async with connected() as one:
        one.fake.world.faults.deliver_twice = True
        assert await says(one) == 200
        assert len(one.listener.heard) == 1


@pytest.mark.parametrize(("secret", "code"), [("another", "authFailed")])
async def test_a_wrong_secret_is_asked_about_once_a_minute(secret: str, code: str) -> None:
    async with met() as one:
        one.fake.gateway.secret = secret
        client: Any = DingTalkClient(one.section)
        with pytest.raises(TemporaryTrouble) as refused:
            await client.open_connection({})
        await client.close()
        assert (refused.value.code, refused.value.pause) == (code, 60.0)
