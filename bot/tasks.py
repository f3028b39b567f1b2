"""What runs beside the answers: the courier, the collector, the alarm clock. A process is all of it, the web side, or a worker."""

import asyncio
import logging
from collections.abc import Awaitable, Callable, Iterator, Sequence
from dataclasses import dataclass
from datetime import timedelta
from enum import StrEnum
from itertools import islice

from apscheduler.schedulers.asyncio import AsyncIOScheduler
from apscheduler.triggers.cron import CronTrigger
from apscheduler.triggers.interval import IntervalTrigger

from bot.affairs import kept
from bot.affairs.house import House
from bot.conversation.dispatch import Dispatcher
from bot.delivery.engine import Engine
from bot.delivery.held import Leaseholder
from bot.delivery.rounds import Rounds, report
from bot.ground.clock import ZONE, Clock
from bot.store import Store
from bot.store.work import Work

log = logging.getLogger(__name__)

CLEAN_STOP_S = 9.0
"""Work in hand is finished within ten seconds of SIGTERM."""
HEARD_FIRST_S = 1.0
ORPHANED = timedelta(seconds=15)
"""An accepted question that nobody has answered for so long belongs to a process that died."""


LEASE_S = 60.0
GIVE_WAY_S, LONGEST_REST_S = 0.1, 10.0
"""For each message that came while they were computed the next ones wait so much longer, and so long at the most."""


def at_a_time(work: Work) -> int:
    """So many standings are computed together: more of many branches, where it costs to find out which are old."""
    return max(5, len(work.people.roster().branches) // 200)


@dataclass(frozen=True)
class Renewer:
    """Computes where those branches stand whose facts, rules or day have changed, for the pages that show them all."""

    store: Store
    house: Callable[[], House]
    clock: Clock
    owner: str
    heard: Callable[[], int] = lambda: 0
    """How many messages have come so far."""

    async def round(self) -> int:
        """A few at a time, found out on a reader and with as long a rest afterwards: who checks in comes first."""
        if not await self.store.run(lambda work: work.leases.take("standings", self.owner, LEASE_S)):
            return 0
        begun, today = asyncio.get_running_loop().time(), self.clock().date()
        heard = self.heard()
        lot = await self.store.read(lambda work: kept.renewed(work, self.house(), today, at_a_time(work)))
        if lot.computed:
            await self.store.run(lambda work: kept.keep(work, lot))
            for_others = min(GIVE_WAY_S * (self.heard() - heard), LONGEST_REST_S)
            await asyncio.sleep(asyncio.get_running_loop().time() - begun + for_others)
        return len(lot.computed)


STEPS_AT_A_TIME, BETWEEN_STEPS_S = 10, 0.002


@dataclass
class Warmer:
    """Prepares, while nobody writes, what the first message of each kind would wait for [decision 258]."""

    steps: Iterator[object]
    heard: Callable[[], int]
    """How many messages have come so far."""
    _had_heard: int = 0

    async def round(self) -> int:
        """Some milliseconds of it; nothing where a message has come since the last round."""
        had_heard, self._had_heard = self._had_heard, self.heard()
        if had_heard != self._had_heard:
            return 0
        await asyncio.sleep(BETWEEN_STEPS_S)
        return len(list(islice(self.steps, STEPS_AT_A_TIME)))


class ProcessRole(StrEnum):
    """Which part of the program a process is."""

    ALL = "all"
    WEB = "web"
    WORKER = "worker"


@dataclass
class Tasks:
    """Started with the process and stopped with it, in this order and back."""

    part: ProcessRole
    watches: Sequence[Rounds]  # what every process looks after
    dispatcher: Dispatcher
    courier: Rounds
    collector: Rounds
    renewer: Rounds
    connections: Sequence[Leaseholder]
    engine: Engine | None
    remind: Callable[[], Awaitable[int]]
    tidy: Callable[[], Awaitable[None]]
    alone: bool  # no other process answers on this data base

    @property
    def alive(self) -> bool:
        """Whether what this process has to do is being done."""
        return self.part is ProcessRole.WEB or self.courier.alive

    async def start(self) -> None:
        for watch in self.watches:
            watch.start()
        if self.part is ProcessRole.WEB:
            return
        await self.dispatcher.resume(timedelta(0) if self.alone else ORPHANED)
        self.courier.start()
        self.collector.start()
        self.renewer.start()
        for connection in self.connections:
            connection.start()
        if self.engine is not None:
            self.engine.start()
        self._scheduler = self._alarm_clock()
        self._scheduler.start()
        self._catching_up = asyncio.create_task(self._catch_up())

    async def _catch_up(self) -> None:
        """What fell due while nobody was there. Whoever has been waiting to be heard comes first."""
        await asyncio.sleep(HEARD_FIRST_S)
        await _reported(self.remind)()

    async def stop(self) -> None:
        for watch in self.watches:
            await watch.drop()
        if self.part is not ProcessRole.WEB:
            self._scheduler.shutdown(wait=False)
            self._catching_up.cancel()
            await self.renewer.drop()
        try:
            async with asyncio.timeout(CLEAN_STOP_S):
                for connection in self.connections if self.part is not ProcessRole.WEB else ():
                    await connection.stop()
                await self.dispatcher.finish()
                await self.courier.stop()
                if self.engine is not None:
                    await self.engine.stop()
                await self.collector.stop()
        except TimeoutError:
            log.warning("stopped with work in hand; it is in the store and goes on after the next start")

    def _alarm_clock(self) -> AsyncIOScheduler:
        """Without memory: what it rings for finds out by itself what is owed. Never on the full minute, when all others ring."""
        scheduler = AsyncIOScheduler(timezone=ZONE)
        rings = {"misfire_grace_time": None, "coalesce": True, "max_instances": 1}
        scheduler.add_job(_reported(self.remind), CronTrigger(second=17, timezone=ZONE), **rings)
        scheduler.add_job(_reported(self.tidy), CronTrigger(hour=3, minute=20, timezone=ZONE), **rings)
        every = IntervalTrigger(seconds=int(ORPHANED.total_seconds()), timezone=ZONE)
        scheduler.add_job(_reported(self.dispatcher.resume), every, [ORPHANED], **rings)
        return scheduler


def _reported(job: Callable[..., Awaitable[object]]) -> Callable[..., Awaitable[None]]:
    """What fails is found again at the next ring."""

    async def ring(*given: object) -> None:
        try:
            await job(*given)
        except Exception as error:  # noqa: BLE001 - said in the log, and the clock goes on ringing
            report(getattr(job, "__name__", "alarm clock"), error)

    return ring
