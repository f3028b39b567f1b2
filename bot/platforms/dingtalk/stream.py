"""Our own connection to DingTalk, kept for as long as it is held [dingtalk 1, 2].

A connection can be dead in three ways: closed, open with nobody at the other end (the heartbeat notices), or alive and
saying nothing (silence is noticed). The next one is opened before the last one is left, and nobody ever gives up.
"""

import asyncio
import json
import logging
from collections.abc import Awaitable, Callable
from contextlib import suppress
from dataclasses import dataclass
from urllib.parse import quote, urlsplit

import aiohttp

from bot.chat import PlatformTrouble, TemporaryTrouble
from bot.config import DingTalk
from bot.ground.chance import fresh_nonce
from bot.ground.exchange import Json
from bot.platforms.dingtalk.client import DingTalkClient
from bot.platforms.dingtalk.frames import SUBSCRIPTIONS, asks_to_leave, read_frame

log = logging.getLogger(__name__)

MAX_FRAME = 4 * 1024 * 1024
Acknowledge = Callable[[Json], Awaitable[Json | None]]


@dataclass(frozen=True, slots=True)
class StreamTimes:
    """In seconds. Silence is suspicious after five minutes, and twice as long after every time that a new connection is as silent."""

    heartbeat: float = 20.0
    silence: float = 300.0
    longest_silence: float = 3600.0
    renewal: float = 7 * 3600.0
    farewell: float = 10.0
    steady: float = 60.0
    first_wait: float = 1.0
    longest_wait: float = 60.0


class Stream:
    """`hold` is connected until it is cancelled."""

    def __init__(
        self,
        client: DingTalkClient,
        section: DingTalk,
        acknowledge: Acknowledge,
        habits: StreamTimes | None = None,
    ) -> None:
        self._client, self._section, self._acknowledge = client, section, acknowledge
        self._habits = habits or StreamTimes()
        self._silence = self._habits.silence
        self.refusal: PlatformTrouble | None = None  # why there is no connection
        self._listening: set[asyncio.Task[None]] = set()
        self._answering: set[asyncio.Task[None]] = set()

    async def hold(self) -> None:
        now, wait = asyncio.get_running_loop().time, self._habits.first_wait
        try:
            while True:
                began, pause = now(), 0.0
                try:
                    await self._one(await self._connect())
                except PlatformTrouble as trouble:
                    log.warning("no connection to dingtalk: %s %s", trouble.code, trouble.hint)
                    self.refusal = trouble
                    pause = (
                        trouble.pause if isinstance(trouble, TemporaryTrouble) else self._habits.longest_wait
                    )
                if now() - began >= self._habits.steady:
                    wait = self._habits.first_wait
                    continue
                await asyncio.sleep(max(pause, wait) * _spread())
                wait = min(2 * wait, self._habits.longest_wait)
        finally:
            await self._leave()

    async def _connect(self) -> aiohttp.ClientWebSocketResponse:
        wanted = {"subscriptions": SUBSCRIPTIONS, "ua": "fivestar", "localIp": ""}
        endpoint, ticket = await self._client.open_connection(wanted)
        secure = urlsplit(endpoint).scheme == "wss"
        if not secure and urlsplit(self._section.api_base).scheme != "http":
            raise TemporaryTrouble("endpoint", "not encrypted")
        try:
            async with asyncio.timeout(10):
                return await self._client.session.ws_connect(
                    f"{endpoint}?ticket={quote(ticket, safe='')}",
                    heartbeat=self._habits.heartbeat,
                    max_msg_size=MAX_FRAME,
                )
        except (aiohttp.ClientError, TimeoutError, OSError) as error:
            raise TemporaryTrouble(type(error).__name__) from None

    async def _one(self, socket: aiohttp.ClientWebSocketResponse) -> None:
        """Listen there until it is time for another connection; this one still hears what comes until that one is there."""
        log.info("connected to dingtalk")
        self.refusal = None
        leaving = asyncio.Event()
        listening = asyncio.create_task(self._listen(socket, leaving))
        self._listening.add(listening)
        listening.add_done_callback(self._listening.discard)
        with suppress(TimeoutError):
            await asyncio.wait_for(leaving.wait(), self._habits.renewal)
        asyncio.get_running_loop().call_later(self._habits.farewell, listening.cancel)

    async def _listen(self, socket: aiohttp.ClientWebSocketResponse, leaving: asyncio.Event) -> None:
        try:
            while True:
                message = await socket.receive(timeout=self._silence)
                if message.type is not aiohttp.WSMsgType.TEXT:
                    break
                self._silence = self._habits.silence
                frame = read_frame(message.data)
                if frame and asks_to_leave(frame):
                    leaving.set()
                elif frame:
                    self._answer(socket, frame)
        except TimeoutError:
            log.warning("nothing heard from dingtalk for %d s: connecting anew", self._silence)
            self._silence = min(2 * self._silence, self._habits.longest_silence)
        finally:
            leaving.set()
            await socket.close()

    def _answer(self, socket: aiohttp.ClientWebSocketResponse, frame: Json) -> None:
        """Beside the others: nobody's message waits for another's."""

        async def answer() -> None:
            acknowledgement = await self._acknowledge(frame)
            if acknowledgement is not None:
                with suppress(ConnectionError, aiohttp.ClientError):
                    await socket.send_str(json.dumps(acknowledgement, ensure_ascii=False))

        task = asyncio.create_task(answer())
        self._answering.add(task)
        task.add_done_callback(self._answered)

    def _answered(self, task: asyncio.Task[None]) -> None:
        self._answering.discard(task)
        if not task.cancelled() and task.exception() is not None:
            log.error("a message was not acknowledged", exc_info=task.exception())

    async def _leave(self) -> None:
        """What is in hand is still acknowledged."""
        if self._answering:
            await asyncio.wait(self._answering, timeout=3)
        for task in self._listening:
            task.cancel()
        await asyncio.gather(*self._listening, return_exceptions=True)


def _spread() -> float:
    """Not everybody at the same moment: between four and six fifths."""
    return 0.8 + 0.4 * int(fresh_nonce()[:4], 16) / 0xFFFF
