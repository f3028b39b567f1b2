"""One live connection to the AI bot's socket: frames go out and wait for their receipt, frames come in [wecom 18]."""

import asyncio
import json
import logging
from collections.abc import Callable
from contextlib import suppress
from typing import Any

import aiohttp

from bot.chat import TemporaryTrouble
from bot.ground.chance import Chance, fresh_nonce
from bot.ground.exchange import Json
from bot.platforms.wecom.aibot.codes import BUSY, trouble
from bot.platforms.wecom.aibot.settings import TEMPO, Tempo

log = logging.getLogger(__name__)

PINGS_MISSED = 2


class BotLine:
    """`hear` gets every frame that is no receipt. `run` returns when the connection has ended, or answers no more."""

    def __init__(
        self,
        socket: aiohttp.ClientWebSocketResponse,
        hear: Callable[[Json], None],
        tempo: Tempo = TEMPO,
        chance: Chance = fresh_nonce,
    ) -> None:
        self._socket, self._hear = socket, hear
        self._tempo, self._chance = tempo, chance
        self._waiting: dict[str, asyncio.Future[Json]] = {}

    async def ask(self, command: str, body: Json | None = None, about: str = "") -> Json:
        """Send a frame; the body of its receipt. `about` is the request it answers: to one request one frame after the other.

        Raises:
            TemporaryTrouble: no receipt, or later again.
            Undeliverable: refused for what it says, or to whom.
        """
        request = about or f"{command}_{self._chance()[:24]}"
        while (before := self._waiting.get(request)) is not None:
            await asyncio.wait({before})
        receipt = self._waiting[request] = asyncio.get_running_loop().create_future()
        frame = {"cmd": command, "headers": {"req_id": request}} | ({"body": body} if body else {})
        try:
            async with asyncio.timeout(self._tempo.answer):
                await self._socket.send_str(json.dumps(frame, ensure_ascii=False))
                answer = await receipt
        except (TimeoutError, OSError, aiohttp.ClientError) as error:
            raise TemporaryTrouble(type(error).__name__) from None
        finally:
            receipt.cancel()
            del self._waiting[request]
        if answer.get("errcode"):
            raise trouble(int(answer["errcode"]))
        return answer.get("body") or {}

    async def run(self) -> None:
        reading = asyncio.create_task(self._read())
        trying = asyncio.create_task(self._ping())
        try:
            await asyncio.wait({reading, trying}, return_when=asyncio.FIRST_COMPLETED)
        finally:
            for task in (reading, trying):
                task.cancel()
            await asyncio.gather(reading, trying, return_exceptions=True)
            for receipt in self._waiting.values():
                if not receipt.done():
                    receipt.set_result({"errcode": BUSY})

    async def _read(self) -> None:
        async for message in self._socket:
            if message.type is aiohttp.WSMsgType.TEXT:
                self._take(message.data)

    def _take(self, text: str) -> None:
        try:
            frame: Any = json.loads(text)
            request = frame["headers"]["req_id"]
        except (ValueError, TypeError, KeyError):
            log.warning("the AI bot's socket sent something that is no frame")
            return
        if frame.get("cmd"):
            self._hear(frame)
        elif (receipt := self._waiting.get(request)) is not None and not receipt.done():
            receipt.set_result(frame)

    async def _ping(self) -> None:
        """Ends when nobody answers: a connection may look open long after the other side has gone."""
        missed = 0
        while missed < PINGS_MISSED:
            if not missed:
                await asyncio.sleep(self._tempo.ping)
            missed += 1
            with suppress(TemporaryTrouble):
                await self.ask("ping")
                missed = 0
        log.warning("the AI bot's socket answers no more and is opened anew")
