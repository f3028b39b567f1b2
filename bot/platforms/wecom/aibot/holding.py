"""Holding the connection: opened anew whenever it ends, with patience; never fought over [wecom 18].

There is one connection for each bot, and who comes last has it. Whom another program has replaced stays away for a while:
two that come back at once would throw each other out without end, and nobody would be heard.
"""

import asyncio
import logging

import aiohttp

from bot.chat import PlatformTrouble, TemporaryTrouble, Undeliverable
from bot.ground.diagnosis import Diagnosis
from bot.ground.exchange import Json
from bot.ground.outgoing import session
from bot.platforms.wecom.aibot import findings
from bot.platforms.wecom.aibot.codes import TOO_OFTEN
from bot.platforms.wecom.aibot.connecting import Hear, connected, subscribe
from bot.platforms.wecom.aibot.line import BotLine
from bot.platforms.wecom.aibot.settings import TEMPO, AibotSettings, Tempo

log = logging.getLogger(__name__)

REFUSALS = 5
"""After so many the secret is wrong, and is tried only now and then."""
FAILURES = 6
"""So many in a row, a minute's worth, are no passing trouble."""
HOUR = 3600.0


class Holder:
    """`line` is the connection while it stands, `wrong` why it does not. `hear` gets each frame with the line it came over."""

    def __init__(self, settings: AibotSettings, hear: Hear, tempo: Tempo = TEMPO) -> None:
        self.line: BotLine | None = None
        self.wrong: Diagnosis | None = None
        self._settings, self._hear, self._tempo = settings, hear, tempo
        self._failures = self._refusals = self._replacements = 0

    async def hold(self) -> None:
        """Until cancelled."""
        try:
            async with session(self._settings.proxy) as outside:
                while True:
                    self._replaced = False
                    await asyncio.sleep(await self._once(outside))
        finally:
            self.wrong = None  # it is another process's matter now

    async def _once(self, outside: aiohttp.ClientSession) -> float:
        """One connection from its opening to its end. How long to wait before the next."""
        begun = asyncio.get_running_loop().time()
        try:
            async with connected(self._settings, outside, self._take, self._tempo) as (line, running):
                await subscribe(line, self._settings)
                self._refusals, self.wrong, self.line = 0, None, line
                log.info("the AI bot is connected")
                await running
        except PlatformTrouble as trouble:
            return self._after_trouble(trouble)
        finally:
            self.line = None
        if self._replaced:
            return self._after_replacement()
        if asyncio.get_running_loop().time() - begun > self._tempo.longest:
            self._failures = 0  # one that is closed at once, again and again, is a failure
        return self._after_trouble(TemporaryTrouble("closed"))

    def _take(self, line: BotLine, frame: Json) -> None:
        event = (frame.get("body") or {}).get("event") or {}
        if event.get("eventtype") == "disconnected_event":
            self._replaced = True
        else:
            self._hear(line, frame)

    # ------------------------------------------------------------------ how long to stay away

    def _after_trouble(self, trouble: PlatformTrouble) -> float:
        if isinstance(trouble, Undeliverable):
            self._refusals += 1
        if self._refusals >= REFUSALS:
            self._tell(findings.refused(trouble))
            return self._tempo.refused
        log.warning("the AI bot's socket: %s", trouble.code)
        self._failures += 1
        if self._failures >= FAILURES:
            self._tell(findings.away(trouble, self._settings.socket_base))
        if trouble.code == TOO_OFTEN:
            return self._tempo.crowded
        return float(min(self._tempo.first * 2 ** (self._failures - 1), self._tempo.longest))

    def _after_replacement(self) -> float:
        wait = float(min(self._tempo.replaced * 2**self._replacements, HOUR))
        self._replacements += 1
        self._tell(findings.replaced())
        return wait

    def _tell(self, wrong: Diagnosis) -> None:
        """Once in the log, and for as long as it lasts to whoever looks."""
        if self.wrong != wrong:
            log.error("%s。%s。", wrong.reason, wrong.cure)
        self.wrong = wrong
