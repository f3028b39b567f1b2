"""Fetching what people sent: platforms keep a picture or file for a few days only, here it stays.

The row that says what is wanted was written with the message; this brings the bytes, keeps them under their hash and
records it. A process that dies in between leaves a row that is still wanted, and the same file fetched twice is one.
"""

import asyncio
import logging
from collections.abc import Mapping
from datetime import timedelta

from bot.affairs.entering import is_secret
from bot.chat import Address, PlatformTrouble, Postman, Reply, Source, Undeliverable
from bot.delivery import allowance
from bot.delivery.courier import back_off
from bot.ground.clock import Clock
from bot.ground.files import Files
from bot.store import Store
from bot.store.evidence import Piece
from bot.store.work import Work

log = logging.getLogger(__name__)

BATCH = 20


class Collector:
    """Brings in what is wanted; `round` is called again and again by the loop."""

    def __init__(
        self,
        store: Store,
        sources: Mapping[str, Source],
        files: Files,
        clock: Clock,
        postmen: Mapping[str, Postman] | None = None,
    ) -> None:
        """`postmen` know what their platforms allow in a month."""
        self._postmen = postmen or {}
        self._store = store
        self._sources = sources
        self._files = files
        self._clock = clock

    async def round(self) -> int:
        """Fetch what may be tried now. Returns how many were brought in."""
        wanted = await self._store.read(lambda work: work.evidence.wanted(BATCH))
        brought = 0
        for piece in wanted:
            brought += await self._fetch(piece)
        return brought

    async def _fetch(self, piece: Piece) -> bool:
        source = self._sources.get(piece.platform)
        if source is None:
            await self._store.run(lambda work: _lose(work, piece))
            return False
        try:
            data = await source.media(piece.way or piece.media_id)
            await self._count(piece.platform)
            if await asyncio.to_thread(is_secret, piece.name, data):
                await self._store.run(lambda work: _refuse(work, piece))
                return False
            digest = await asyncio.to_thread(self._files.keep, data)
        except Undeliverable as never:
            log.warning("evidence %d cannot be fetched: %s", piece.id, never.code)
            await self._store.run(lambda work: _lose(work, piece))
            return False
        except (PlatformTrouble, OSError) as trouble:
            log.warning("evidence %d later: %s", piece.id, type(trouble).__name__)
            await self._store.run(lambda work: _later(work, piece, source.keeps))
            return False
        await self._store.run(lambda work: work.evidence.kept(piece, digest, len(data)))
        return True

    async def _count(self, platform: str) -> None:
        """To ask for a file is one of the month's calls."""
        postman = self._postmen.get(platform)
        if postman is not None and postman.limits.per_month:
            await self._store.run(lambda work: allowance.count(work, platform, postman, 1))


def _later(work: Work, piece: Piece, keeps: timedelta) -> None:
    """Again after a while, as long as the platform still has it."""
    if work.at - piece.received_at > keeps:
        _lose(work, piece)
    else:
        work.evidence.again(piece, timedelta(seconds=back_off(f"evidence:{piece.id}", piece.attempts + 1)))


def _lose(work: Work, piece: Piece) -> None:
    """It must be sent again, and whoever sent it is told."""
    work.evidence.lost(piece)
    work.promises.add(f"evidence:{piece.id}:lost", _sender(work, piece), Reply(_lost(piece)))


def _refuse(work: Work, piece: Piece) -> None:
    """Its first lines say what its name did not."""
    work.evidence.lost(piece)
    work.promises.add(f"evidence:{piece.id}:secret", _sender(work, piece), Reply(_secret(piece)))


def _sender(work: Work, piece: Piece) -> Address:
    person = work.people.roster().person(piece.sender)
    return work.people.reach(person) if person is not None else Address(piece.platform, piece.sender)


def _secret(piece: Piece) -> str:
    return f"您发来的“{piece.name}”带有密级或文号，没有保存。请通过单位内网办理。"


def _lost(piece: Piece) -> str:
    return f"您{piece.received_at.month}月{piece.received_at.day}日发来的材料没有取到，没有保存，请重新发送一次。"
