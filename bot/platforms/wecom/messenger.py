"""Sending by message/send: a reply is rendered once into frozen requests, and those are sent, again if need be.

Identical bytes within the interval are shown once by WeCom (`enable_duplicate_check`) [wecom 9], so a repetition after a
lost answer does no harm.
"""

import asyncio
import base64
import json

from bot.chat import TEXT_BYTES, Address, Limits, Pace, Receipt, Reply, Undeliverable, split_bytes
from bot.ground.exchange import Json
from bot.platforms.neutral import neutral
from bot.platforms.wecom.cards import template_card, words_before
from bot.platforms.wecom.client import WeComClient
from bot.platforms.wecom.codes import CARD_REFUSED, CARD_THERE, cure
from bot.platforms.wecom.letters import PLATFORM
from bot.platforms.wecom.repeats import Repeats

BETWEEN_PARTS_S = 0.5
"""WeCom does not keep the order of messages sent at once [wecom 16]."""
DUPLICATE_WINDOW_S = 14_400
PER_MEMBER = (Pace("minute", 2_500, 6), Pace("hour", 4_000, 100))
"""WeCom drops silently what one member gets beyond 30 messages a minute or 1,000 an hour [wecom 14].

At these paces no sliding minute holds more than 30, no sliding hour more than 1,000.
"""


class WeComMessenger:
    """The WeCom side of delivery: `render` once, `deliver` the rendered request as often as needed."""

    def __init__(self, client: WeComClient, *, plain_text_only: bool = False, per_day: int = 0) -> None:
        self.limits = Limits(PER_MEMBER, per_day)
        self._client = client
        self._plain = plain_text_only
        self._repeats = Repeats(DUPLICATE_WINDOW_S)

    def render(self, to: Address, reply: Reply, key: str) -> str:
        """The requests as one JSON document: messages in order, and the bytes of a picture or file."""
        messages: list[Json] = []
        twin = self._texts(to, reply.text, key)
        if reply.card is not None and not self._plain:
            messages += self._texts(to, words_before(reply.card, reply.text), key)
            messages.append(self._message(to, "template_card", template_card(reply.card)))
        else:
            messages = twin
        document: Json = {
            "key": key,
            "messages": messages,
            "twin": twin if reply.card is not None else [],
        }
        carried = reply.picture or reply.document
        if carried is not None:
            kind = "image" if reply.picture is not None else "file"
            document["media"] = {
                "kind": kind,
                "name": carried.name,
                "data": base64.b64encode(carried.data).decode(),
            }
            document["to"] = to.user
        return json.dumps(document, ensure_ascii=False, sort_keys=True)

    async def deliver(self, request: str) -> Receipt:
        """Send what was rendered.

        Raises:
            TemporaryTrouble: later again, with the same bytes.
            Undeliverable: never for this recipient.
        """
        document = json.loads(request)
        try:
            answer = await self._send_all(document["messages"])
        except Undeliverable as refused:
            # a repetition is swallowed, so a number that is taken is another card's
            if refused.code not in {*CARD_REFUSED, CARD_THERE} or not document["twin"]:
                raise
            answer = await self._send_all(document["twin"])
        if "media" in document:
            media = document["media"]
            media_id = await self._client.upload(
                media["kind"], media["name"], base64.b64decode(media["data"])
            )
            answer = await self._send(
                self._message(Address(PLATFORM, document["to"]), media["kind"], {"media_id": media_id})
            )
        return Receipt(str(answer.get("msgid", "")), str(answer.get("response_code", "")))

    def cure(self, code: str) -> str:
        """What the administrator can do about an error code."""
        return cure(code)

    async def send(self, to: Address, reply: Reply, *, key: str = "") -> Receipt:
        """Render and deliver at once."""
        return await self.deliver(self.render(to, reply, key))

    async def _send_all(self, messages: list[Json]) -> Json:
        answer: Json = {}
        for number, message in enumerate(messages):
            if number:
                await asyncio.sleep(BETWEEN_PARTS_S)
            answer = await self._send(message)
        return answer

    async def _send(self, message: Json) -> Json:
        answer = await self._client.send(message)
        if answer.get("invaliduser"):
            # one recipient, and it is not in the application's range
            raise Undeliverable(81013)
        return answer

    def _texts(self, to: Address, text: str, key: str) -> list[Json]:
        return [self._text(to, part, key) for part in split_bytes(neutral(text), TEXT_BYTES) if part]

    def _text(self, to: Address, words: str, key: str) -> Json:
        """What is meant to be said again differs by blanks at its end; an attempt that is repeated does not."""
        blanks = min(self._repeats.before(to.user, words, key), TEXT_BYTES - len(words.encode()))
        return self._message(to, "text", {"content": words + " " * blanks})

    @staticmethod
    def _message(to: Address, kind: str, body: Json) -> Json:
        return {
            "touser": to.user,
            "msgtype": kind,
            kind: body,
            "enable_duplicate_check": 1,
            "duplicate_check_interval": DUPLICATE_WINDOW_S,
        }
