"""What both ways in share: a post is read, heard by the conversation, and acknowledged once it is durable."""

from collections.abc import Callable, Sequence
from dataclasses import replace
from typing import Any

from bot.chat import Incoming, Reply
from bot.config import DingTalk
from bot.ground.clock import Clock
from bot.ground.exchange import Json
from bot.platforms import Conversation
from bot.platforms.dingtalk import cards
from bot.platforms.dingtalk.letters import read_post, read_tap
from bot.platforms.dingtalk.sessions import Webhooks

PATIENCE_S = 1.2
"""Three seconds are allowed in all, and a write may take somewhat longer than its answer is waited for [dingtalk 2]."""


class Hearing:
    def __init__(
        self, section: DingTalk, conversation: Conversation, sessions: Webhooks, clock: Clock
    ) -> None:
        self._section, self._conversation = section, conversation
        self._sessions, self._clock = sessions, clock

    async def post(self, post: object, fits: Callable[[Reply], bool]) -> Reply | None:
        """The answer that is to be given directly, to a post that was one message. Raises TemporaryTrouble: nothing is durable."""
        heard = self._read(post)
        if len(heard) == 1:
            return await self._conversation.answer(heard[0], PATIENCE_S, fits)
        for one in heard:
            await self.heard(one)
        return None

    async def heard(self, incoming: Incoming) -> Reply | None:
        """Over a connection nothing can be answered: whatever there is to say is sent, and owed from the first moment."""
        return await self._conversation.answer(replace(incoming, once=True), PATIENCE_S, lambda _reply: False)

    async def all_of(self, post: object) -> None:
        for one in self._read(post):
            await self.heard(one)

    async def tap(self, post: object, message_id: str) -> Json:
        """What the tapped card shows from now on; empty where it stays as it is."""
        incoming = read_tap(post, message_id, self._section, self._clock())
        reply = await self.heard(incoming) if incoming is not None else None
        return cards.settled(reply.done) if reply is not None and reply.done else {}

    def _read(self, post: Any) -> Sequence[Incoming]:
        heard = read_post(post, self._section, self._clock())
        for one in heard[:1]:
            self._sessions.remember(one.address, post)
        return heard
