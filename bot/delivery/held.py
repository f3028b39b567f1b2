"""A platform that is heard over a connection of ours: one process among all holds it, another one when that one is gone."""

import asyncio
import logging
from collections.abc import Awaitable, Callable
from contextlib import suppress

from bot.delivery.rounds import Rounds
from bot.ground.processes import has_died
from bot.store import Store, Work

log = logging.getLogger(__name__)

LEASE_S, LOOK_EVERY_S = 20.0, 5.0
"""Whoever dies is replaced after both together, at the latest."""


class Leaseholder:
    """Keeps `hold` running as long as this process has the lease; `hold` comes back only when nothing is left to hold."""

    def __init__(
        self,
        name: str,
        hold: Callable[[], Awaitable[None]],
        store: Store,
        owner: str,
        look_every_s: float | None = None,
    ) -> None:
        self._lease, self._owner = f"connection:{name}", owner
        self._hold, self._store = hold, store
        self._rounds = Rounds(self._lease, self._look, look_every_s or LOOK_EVERY_S)
        self._holding: asyncio.Task[None] | None = None
        self._sure_until = 0.0

    def start(self) -> None:
        self._rounds.start()

    async def stop(self) -> None:
        """Let go, so that another process need not wait for the lease to end."""
        await self._rounds.stop()
        await self._let_go()
        await self._store.run(lambda work: work.leases.leave(self._lease, self._owner))

    async def _look(self) -> int:
        """Renew the lease and see to it that exactly its owner holds the connection.

        While the data base cannot be asked, the connection stays until the lease would be over.
        """
        now = asyncio.get_running_loop().time
        asked_at = now()
        try:
            mine = await self._store.run(self._take)
        except Exception:
            if now() > self._sure_until:
                await self._let_go()
            raise
        if not mine:
            await self._let_go()
            return 0
        self._sure_until = asked_at + LEASE_S - LOOK_EVERY_S
        if self._holding is None or self._holding.done():
            self._holding = asyncio.create_task(self._held(), name=self._lease)
        return 0

    def _take(self, work: Work) -> bool:
        """Renew it, or take it over; from a process of this machine that is gone, at once."""
        if work.leases.take(self._lease, self._owner, LEASE_S):
            return True
        holder = work.leases.owner(self._lease)
        if not has_died(holder):
            return False
        work.leases.leave(self._lease, holder)
        return work.leases.take(self._lease, self._owner, LEASE_S)

    async def _held(self) -> None:
        try:
            await self._hold()
        except Exception:
            log.exception("%s broke and is taken up again", self._lease)

    async def _let_go(self) -> None:
        if self._holding is not None:
            self._holding.cancel()
            with suppress(asyncio.CancelledError):
                await self._holding
            self._holding = None
