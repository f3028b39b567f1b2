"""Opening the socket, and saying who we are [wecom 18]."""

import asyncio
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager

import aiohttp

from bot.chat import TemporaryTrouble
from bot.ground.exchange import Json
from bot.platforms.wecom.aibot.line import BotLine
from bot.platforms.wecom.aibot.settings import TEMPO, AibotSettings, Tempo

Hear = Callable[[BotLine, Json], None]


@asynccontextmanager
async def connected(
    settings: AibotSettings, outside: aiohttp.ClientSession, hear: Hear, tempo: Tempo = TEMPO
) -> AsyncIterator[tuple[BotLine, "asyncio.Task[None]"]]:
    """A line, and its running, which ends with the connection; closed when it is left.

    Raises:
        TemporaryTrouble: nobody answers there.
    """
    try:
        async with asyncio.timeout(tempo.opening):
            socket = await outside.ws_connect(
                settings.socket_base, timeout=aiohttp.ClientWSTimeout(ws_close=1.0)
            )
    except (TimeoutError, OSError, aiohttp.ClientError) as error:
        raise TemporaryTrouble(type(error).__name__) from None
    line = BotLine(socket, lambda frame: hear(line, frame), tempo)
    running = asyncio.create_task(line.run())
    try:
        yield line, running
    finally:
        running.cancel()
        await asyncio.gather(running, return_exceptions=True)
        await socket.close()


async def subscribe(line: BotLine, settings: AibotSettings) -> None:
    """From now on messages come here, and nowhere else. Raises TemporaryTrouble or Undeliverable."""
    await line.ask("aibot_subscribe", {"bot_id": settings.bot_id, "secret": settings.secret})
