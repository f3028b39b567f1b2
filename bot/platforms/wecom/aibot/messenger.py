"""What is said unasked goes over the connection that this process holds, if it does [wecom 20, 21]."""

import hashlib
import json
from collections.abc import Callable

from bot.chat import Address, Limits, Pace, Receipt, Reply, TemporaryTrouble
from bot.platforms.wecom.aibot.codes import cure
from bot.platforms.wecom.aibot.line import BotLine
from bot.platforms.wecom.aibot.mouth import Mouth, Speech
from bot.platforms.wecom.aibot.saying import rendered

PER_CHAT = (Pace("minute", 4_000, 5), Pace("hour", 5_000, 100))
"""30 messages a minute and 1,000 an hour, answers included: a third is left for those [wecom 21]."""


class AibotMessenger:
    """`line` gives the connection, or None where another process holds it, or nobody."""

    limits = Limits(PER_CHAT, known_only=True)

    def __init__(self, speech: Speech, line: Callable[[], BotLine | None]) -> None:
        self._speech, self._line = speech, line

    def render(self, to: Address, reply: Reply, key: str) -> str:
        """The messages as one JSON document."""
        return json.dumps({"to": str(to), "key": key, **rendered(reply)}, ensure_ascii=False, sort_keys=True)

    async def deliver(self, request: str) -> Receipt:
        """Send what was rendered. Raises TemporaryTrouble or Undeliverable."""
        line = self._line()
        if line is None:
            raise TemporaryTrouble("not connected")
        document = json.loads(request)
        await Mouth(self._speech, line, Address.parse(document["to"])).utter(document)
        return Receipt(hashlib.sha256(request.encode()).hexdigest()[:16])

    def cure(self, code: str) -> str:
        return cure(code)
