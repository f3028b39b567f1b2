"""A platform that is heard over our own connection is heard by one process, whatever happens to it."""

import asyncio
import os
from datetime import timedelta

from bot.delivery.held import LEASE_S, LOOK_EVERY_S, Leaseholder
from bot.store import Store
from tests.conftest import StandingClock


class Line:
    """Who is connected, in order; connected until cancelled."""

    def __init__(self) -> None:
        self.now: list[str] = []
        self.ever: list[str] = []
        self.breaks = False
        self._changes: asyncio.Queue[None] = asyncio.Queue()

    def of(self, store: Store, owner: str) -> Leaseholder:
        async def hold() -> None:
            self.now.append(owner)
            self.ever.append(owner)
            self._changes.put_nowait(None)
            try:
                if self.breaks:
                    self.breaks = False
                    raise ConnectionError
                await asyncio.Event().wait()
            finally:
                self.now.remove(owner)
                self._changes.put_nowait(None)

        return Leaseholder("dingtalk", hold, store, owner, look_every_s=0.01)

    async def held_by(self, *owners: str, times: int = 1) -> None:
        async with asyncio.timeout(20):
            while self.now != list(owners) or len(self.ever) < times:
                await self._changes.get()


async def test_another_process_takes_over_when_the_first_one_ends(store: Store) -> None:
    line = Line()
    first, second = line.of(store, "one"), line.of(store, "two")
    first.start()
    await line.held_by("one")
    second.start()
    await asyncio.sleep(0.1)
    assert line.now == ["one"]
    await first.stop()
    await line.held_by("two")
    await second.stop()
    assert line.ever == ["one", "two"]


async def test_who_dies_is_replaced_within_half_a_minute(store: Store, clock: StandingClock) -> None:
    line = Line()
    store.run_now(lambda work: work.leases.take("connection:dingtalk", "dead", LEASE_S))
    heir = line.of(store, "heir")
    heir.start()
    await asyncio.sleep(0.1)
    assert not line.now
    clock.moment += timedelta(seconds=LEASE_S)
    await line.held_by("heir")
    await heir.stop()
    assert LEASE_S + LOOK_EVERY_S < 30


async def test_a_process_of_this_machine_that_was_killed_is_replaced_at_once(store: Store) -> None:
    killed = await asyncio.create_subprocess_exec("sleep", "60")
    name = f"{os.uname().nodename}:{killed.pid}"
    store.run_now(lambda work: work.leases.take("connection:dingtalk", name, LEASE_S))
    line = Line()
    heir = line.of(store, "heir")
    heir.start()
    await asyncio.sleep(0.1)
    assert not line.now
    killed.kill()
    await killed.wait()
    await line.held_by("heir")
    await heir.stop()


async def test_a_broken_connection_is_taken_up_again(store: Store) -> None:
    line = Line()
    line.breaks = True
    held = line.of(store, "one")
    held.start()
    await line.held_by("one", times=2)
    await held.stop()
    assert not line.now
