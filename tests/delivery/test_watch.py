"""Trouble that lasts is told once, to who can cure it, by the way that still works."""

from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager
from dataclasses import dataclass, replace
from typing import Any

import pytest
from aiohttp.test_utils import TestServer

from bot.chat import Address, Incoming, PlatformTrouble, Reply
from bot.delivery.watch import Watch
from bot.domain.people import Role, Roster
from bot.ground.diagnosis import Condition, Diagnosis
from bot.lab.faults import Faults
from bot.lab.phones import Phones
from bot.lab.wecom_api import FakeApi
from bot.platforms.wecom.client import WeComClient
from bot.platforms.wecom.messenger import WeComMessenger
from bot.platforms.wecom.settings import WeComSettings
from bot.store import Store
from bot.store.trouble import NoFile
from tests import make
from tests.conftest import StandingClock
from tests.house.test_dispatch import dispatcher, everything_fits

ADMIN = Address("wecom", "m5")
IN_ORDER = Diagnosis("磁盘")
FULL = Diagnosis("磁盘", Condition.FAIL, "磁盘满了", "请清理磁盘")


class Interrupted(Store):
    """The same store, whose data base can be taken away."""

    away = False

    def __init__(self, store: Store) -> None:
        self.__dict__.update(store.__dict__)

    async def run(self, fn: Callable[..., Any]) -> Any:
        if self.away:
            raise NoFile("/srv/fivestar.db", "Permission denied")
        return await super().run(fn)


@dataclass
class World:
    api: FakeApi
    watch: Watch
    client: WeComClient
    store: Interrupted
    disk: list[Diagnosis]

    async def minutes(self, count: int) -> None:
        for _ in range(count):
            await self.watch.round()

    def shown(self) -> list[str]:
        return [bubble.text for bubble in self.api.phones.of("m5")]


@asynccontextmanager
async def world(store: Store, clock: StandingClock) -> AsyncIterator[World]:
    """m5 is the administrator."""
    store.run_now(lambda work: work.people.save(with_admin(work.people.roster())))
    api = FakeApi("wwcorp", 1000002, "s3cret", {"m5": "党员5"}, Phones(clock), clock, Faults())
    async with TestServer(api.application()) as server:
        base = f"http://127.0.0.1:{server.port}"
        async with WeComClient(WeComSettings("wwcorp", 1000002, "s3cret", "t", "A" * 43, base)) as client:
            disk, interrupted = [IN_ORDER], Interrupted(store)
            looks = [lambda: client.standing.look(client.application, base, 600)]
            watch = Watch(interrupted, lambda: disk, looks, {"wecom": WeComMessenger(client)})
            yield World(api, watch, client, interrupted, disk)


def with_admin(roster: Roster) -> Roster:
    people = [replace(p, roles=frozenset({Role.SYSADMIN})) if p.account == "m5" else p for p in roster.people]
    return replace(roster, people=tuple(people))


async def test_a_full_disk_is_told_once_and_its_end_is_noted(
    store: Store, clock: StandingClock, caplog: pytest.LogCaptureFixture
) -> None:
    async with world(store, clock) as it:
        it.disk[:] = [FULL]
        await it.minutes(5)
        assert (list(it.watch.found), it.watch.deaf) == (["disk"], "disk")
        assert it.shown() == ["【系统提醒】磁盘：磁盘满了。请清理磁盘。"]
        it.disk[:] = [IN_ORDER]
        await it.minutes(2)

    assert it.watch.deaf == ""
    assert [record.getMessage() for record in caplog.records] == [
        "磁盘：磁盘满了。请清理磁盘。",
        "磁盘：已恢复",
    ]


async def test_that_the_data_base_is_lost_is_told_without_it(store: Store, clock: StandingClock) -> None:
    async with world(store, clock) as it:
        await it.minutes(1)
        it.store.away = True
        await it.minutes(3)
        assert it.shown() == [
            "【系统提醒】数据库：建立不了数据库文件 /srv/fivestar.db（Permission denied）。"
            "请核对 [database] url，并检查文件夹的权限。"
        ]


async def test_who_cannot_be_written_to_hears_it_below_an_answer(
    store: Store, clock: StandingClock, caplog: pytest.LogCaptureFixture
) -> None:
    async with world(store, clock) as it:
        it.api.faults.untrusted_ip = True
        await it.minutes(3)
        assert it.shown() == []
        assert it.watch.deaf == ""  # what comes in is dealt with all the same
        bot = dispatcher(store, news=it.watch.news)
        to_admin = await bot.answer(Incoming("1", ADMIN, make.NOON, "我是谁"), 3, everything_fits)
        to_member = await bot.answer(
            Incoming("2", Address("wecom", "m6"), make.NOON, "我是谁"), 3, everything_fits
        )
        sentence = (
            "企业可信IP：本机的出口IP 127.0.0.1 不在企业可信IP里（错误码 60020）。"
            "请在管理后台 → 应用管理 → 本应用 → 企业可信IP 中加入，约1分钟后生效。"
        )
        assert to_admin is not None
        assert to_admin.text.endswith(f"\n\n【系统提醒】{sentence}")
        assert to_member is not None
        assert "系统提醒" not in to_member.text
        assert [record.getMessage() for record in caplog.records] == [sentence]

        it.api.faults.untrusted_ip = False  # the next message that is sent finds out
        await WeComMessenger(it.client).send(ADMIN, Reply("提醒"))
        await it.minutes(1)
        assert it.watch.news(ADMIN) == ""


async def test_a_wrong_clock_matters_once_somebody_was_refused_for_it(
    store: Store, clock: StandingClock
) -> None:
    async with world(store, clock) as it:
        it.api.faults.clock_ahead_s = 1200
        await it.minutes(2)
        assert (it.watch.found["clock"].state, it.watch.deaf) == ("warn", "")
        it.client.standing.deaf = True
        await it.minutes(2)
        assert it.watch.deaf == "clock"
        assert it.shown()[0].startswith("【系统提醒】本机时钟：本机时钟慢了20分钟，党员发来的消息都不会办理")


async def test_a_refusal_of_one_message_is_no_trouble_of_the_platform(
    store: Store, clock: StandingClock
) -> None:
    async with world(store, clock) as it:
        with pytest.raises(PlatformTrouble):
            await WeComMessenger(it.client).send(Address("wecom", "nobody"), Reply("提醒"))
        await it.minutes(1)
        assert it.watch.found == {}
