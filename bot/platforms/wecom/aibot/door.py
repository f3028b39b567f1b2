"""The AI bot's door: a frame comes, its answer goes back over the same line [wecom 19, 20].

Nothing is delivered twice there. So a message that cannot be stored yet is tried again here, and an answer counts as
given when its receipt has come; until then it is owed, by whichever process is alive.
"""

import asyncio
import logging
from collections.abc import Awaitable, Callable, Coroutine
from typing import Any

from bot.chat import NOTHING, Incoming, PlatformTrouble, Reply, TemporaryTrouble
from bot.ground.clock import Clock
from bot.ground.exchange import Json
from bot.platforms import Owing
from bot.platforms.wecom.aibot.letters import read_event, read_message
from bot.platforms.wecom.aibot.line import BotLine
from bot.platforms.wecom.aibot.mouth import Mouth, Speech

log = logging.getLogger(__name__)

PATIENCE_S = 8.0
"""So long an answer may take before it comes as a message of its own."""
WITHIN_S = 3.0
"""A greeting, or a new face for a tapped card, is taken within five seconds, and never after."""
SIGN_S = 2.0
"""Who waits longer than that sees that he was heard."""
AGAIN_S = (1.0, 2.0, 4.0, 8.0, 15.0, 30.0)
"""While nothing can be stored the message is kept here and tried again."""


class AibotDoor:
    def __init__(self, conversation: Owing, speech: Speech, clock: Clock) -> None:
        self._conversation, self._speech, self._clock = conversation, speech, clock
        self._under_way: set[asyncio.Task[None]] = set()

    def take(self, line: BotLine, frame: Json) -> None:
        """Somebody wrote, tapped, or opened the chat. The line is not kept waiting."""
        ways: dict[str, Callable[[BotLine, Json], Coroutine[Any, Any, None]]] = {
            "aibot_msg_callback": self._message,
            "aibot_event_callback": self._event,
        }
        way = ways.get(str(frame["cmd"]))
        if way is not None:
            task = asyncio.create_task(self._safely(way(line, frame)))
            self._under_way.add(task)
            task.add_done_callback(self._under_way.discard)

    async def _safely(self, taken: Awaitable[None]) -> None:
        try:
            await taken
        except (KeyError, TypeError, ValueError, AttributeError):
            log.warning("the AI bot's socket brought something that cannot be read")
        except Exception:
            log.exception("a message to the AI bot failed")

    async def _message(self, line: BotLine, frame: Json) -> None:
        for incoming in await self._speech.media.named(read_message(frame["body"], self._clock())):
            mouth = Mouth(self._speech, line, incoming.address, about=frame["headers"]["req_id"])
            sign = asyncio.create_task(mouth.sign_of_life(SIGN_S))
            try:
                reply = await self._answer(incoming, PATIENCE_S)
            finally:
                if (
                    not mouth.begun
                ):  # once it is on its way its receipt is waited for: it must not count for the answer's
                    sign.cancel()
            await asyncio.gather(sign, return_exceptions=True)
            await self._say(mouth, incoming, reply)

    async def _event(self, line: BotLine, frame: Json) -> None:
        incoming = read_event(frame["body"])
        request = frame["headers"]["req_id"]
        reply = await self._answer(incoming, WITHIN_S)
        mouth = Mouth(self._speech, line, incoming.address)
        if incoming.tap is None:
            await mouth.greet(reply or NOTHING, request)
            return
        if reply is not None and reply.done:
            await mouth.settle(incoming.tap.task_id, reply.done, request)
        await self._say(mouth, incoming, reply)

    async def _say(self, mouth: Mouth, incoming: Incoming, reply: Reply | None) -> None:
        """Give the answer; where that fails it goes out like any other message."""
        if reply is None:  # it comes by itself
            await mouth.later()
            return
        try:
            await mouth.say(reply)
        except PlatformTrouble as trouble:
            log.warning("an answer of the AI bot goes out later: %s", trouble.code)
            await self._conversation.push(incoming, reply)
        else:
            if reply:
                await self._conversation.told(incoming, reply)

    async def _answer(self, incoming: Incoming, patience: float) -> Reply | None:
        """The reply, committed; None when it will be pushed."""
        for wait in AGAIN_S:
            try:
                return await self._conversation.answer(incoming, patience, lambda _reply: True)
            except TemporaryTrouble as trouble:
                log.warning("message not yet durable: %s", trouble.code)
            if not incoming.once:
                return None
            await asyncio.sleep(wait)
        return Reply(_not_stored())


def _not_stored() -> str:
    return "现在登记不了，这条还没有记下来。过一会儿没有收到回复的话，请再说一遍。"
