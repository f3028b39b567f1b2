"""Speaking in one chat over one line, in answer to a message or without one [wecom 20]."""

import asyncio
import base64
from collections import OrderedDict
from contextlib import suppress
from dataclasses import dataclass, field

from bot.chat import Address, PlatformTrouble, Reply, Undeliverable
from bot.ground.exchange import Json
from bot.platforms.wecom.aibot.line import BotLine
from bot.platforms.wecom.aibot.media import Media
from bot.platforms.wecom.aibot.saying import markdowns, rendered, settled, stream, to
from bot.platforms.wecom.codes import CARD_REFUSED, CARD_THERE

KEPT = 500


@dataclass
class Speech:
    """What speaking takes besides a line: files to be brought up, and the last cards, which are rewritten when tapped."""

    media: Media
    cards: OrderedDict[str, Json] = field(default_factory=OrderedDict)

    def keep(self, card: Json) -> None:
        self.cards[card["task_id"]] = card
        while len(self.cards) > KEPT:
            self.cards.popitem(last=False)


class Mouth:
    """`about` is the message that is answered; without one we speak by ourselves."""

    def __init__(self, speech: Speech, line: BotLine, address: Address, about: str = "") -> None:
        self._speech, self._line, self._address, self._about = speech, line, address, about
        self.begun = False

    async def sign_of_life(self, after: float) -> None:
        """Whoever has to wait sees that he was heard; the answer takes this text's place."""
        await asyncio.sleep(after)
        self.begun = True
        with suppress(PlatformTrouble):
            await self._speak(stream(self._about, "正在办，请稍候……", finish=False))

    async def later(self) -> None:
        """The answer comes as a message of its own: what was begun is ended."""
        if self.begun:
            with suppress(PlatformTrouble):
                await self._speak(stream(self._about, "要多等一会儿，办好了马上告诉您。"))

    async def say(self, reply: Reply) -> None:
        """The whole reply. Raises TemporaryTrouble or Undeliverable."""
        document = rendered(reply)
        if self.begun or (self._about and reply.card is None and reply.text):
            first, *more = markdowns(reply.text) or ["好了。"]
            await self._speak(stream(self._about, first))
            rest = [{"msgtype": "markdown", "markdown": {"content": text}} for text in more]
            document["messages"] = rest if reply.card is None else document["messages"]
        await self.utter(document)

    async def utter(self, document: Json) -> None:
        """What `rendered` made, in order. Raises TemporaryTrouble or Undeliverable."""
        try:
            for message in document["messages"]:
                await self._speak(message)
        except Undeliverable as refused:
            if refused.code == CARD_THERE:  # it had got through; only its receipt had not
                return
            if refused.code not in CARD_REFUSED or not document["twin"]:
                raise
            for message in document["twin"]:
                await self._speak(message)
        if "media" in document:
            kind, name, data = (document["media"][part] for part in ("kind", "name", "data"))
            media_id = await self._speech.media.upload(self._line, kind, name, base64.b64decode(data))
            await self._speak({"msgtype": kind, kind: {"media_id": media_id}})

    async def greet(self, reply: Reply, request: str) -> None:
        """In answer to somebody who opened the chat; what comes too late is not said at all."""
        if reply:
            said = {"msgtype": "text", "text": {"content": reply.text}}
            body = rendered(reply)["messages"][0] if reply.card is not None else said
            with suppress(PlatformTrouble):
                await self._line.ask("aibot_respond_welcome_msg", body, about=request)
                self._remember(body)

    async def settle(self, task_id: str, label: str, request: str) -> None:
        """The tapped card says what became of it; if that fails it can merely still be tapped."""
        card = self._speech.cards.get(task_id, {})
        with suppress(PlatformTrouble):
            await self._line.ask("aibot_respond_update_msg", settled(card, task_id, label), about=request)

    async def _speak(self, message: Json) -> None:
        if self._about:
            await self._line.ask("aibot_respond_msg", message, about=self._about)
        else:
            await self._line.ask("aibot_send_msg", {**to(self._address), **message})
        self._remember(message)

    def _remember(self, message: Json) -> None:
        if "template_card" in message:
            self._speech.keep(message["template_card"])
