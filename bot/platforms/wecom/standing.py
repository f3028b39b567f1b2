"""How the platform and this process get on, as the last calls and callbacks have shown."""

import asyncio
from collections.abc import Awaitable, Callable, Mapping
from contextlib import suppress
from types import TracebackType
from urllib.parse import urlsplit

from bot.chat import PlatformTrouble, TemporaryTrouble
from bot.ground.diagnosis import Condition, Diagnosis
from bot.platforms.skew import STEP as CLOCK
from bot.platforms.skew import clock_step
from bot.platforms.unreachable import unreachable
from bot.platforms.wecom.codes import EVERYBODYS, meaning

CONNECTION, CREDENTIALS, TRUSTED, APPLICATION = "连接企业微信", "企业ID和Secret", "企业可信IP", "AgentId"
_REFUSED_AT = {"40001": CREDENTIALS, "40013": CREDENTIALS, "40091": CREDENTIALS, "60020": TRUSTED}

ASK_AFTER_S = 300.0
"""After so long without any call the platform is asked whether it would take one."""


def refused_step(trouble: PlatformTrouble, api_base: str) -> Diagnosis:
    """Where and why the platform refused a call."""
    code = str(trouble.code)
    if not code.lstrip("-").isdigit():
        return Diagnosis(CONNECTION, Condition.FAIL, *unreachable(code, urlsplit(api_base).netloc), code)
    step = _REFUSED_AT.get(code, APPLICATION)
    return Diagnosis(step, Condition.FAIL, *meaning(code, seen=trouble.hint), code)


class LastCalls:
    """Kept by who calls, as a context of each call; read by who watches."""

    refusal: PlatformTrouble | None = None
    """What the platform holds against this process, not against one message."""
    ahead_s: float | None = None
    """By how much this machine's clock was ahead of the platform's when it last answered."""
    deaf = False
    """Whether the last member's message was refused for its time."""
    _called_at = float("-inf")

    def __enter__(self) -> None:
        self._called_at = asyncio.get_running_loop().time()

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        if error is None:
            self.refusal = None
        elif isinstance(error, PlatformTrouble):
            lasting = isinstance(error, TemporaryTrouble) and error.pause > 0
            self.refusal = error if lasting or error.code in EVERYBODYS else self.refusal

    async def look(
        self, ask: Callable[[], Awaitable[object]], api_base: str, skew_s: int
    ) -> Mapping[str, Diagnosis]:
        """What is wrong, by the name under which probes know it; asks where nothing was called for a while."""
        if asyncio.get_running_loop().time() - self._called_at > ASK_AFTER_S:
            with suppress(PlatformTrouble):
                await ask()
        found = {"wecom": refused_step(self.refusal, api_base)} if self.refusal else {}
        clock = clock_step(self.ahead_s or 0.0, skew_s)
        if clock.state is Condition.FAIL and not self.deaf:  # so far nobody was refused for it
            clock = Diagnosis(CLOCK, Condition.WARN, clock.reason, clock.cure)
        return found if clock.state is Condition.OK else found | {"clock": clock}
