"""Sending by the robot: a reply is rendered once into frozen steps, and those are done, again if need be.

DingTalk does not know a message that comes twice. So what got through is not sent again by this process, and what may
have got through waits for a minute before it is repeated [dingtalk 6].
"""

import asyncio
import base64
import json
import logging
from pathlib import PurePath

from bot.chat import (
    Address,
    Card,
    Document,
    Limits,
    Pace,
    Picture,
    Receipt,
    Reply,
    TemporaryTrouble,
    Undeliverable,
    split_bytes,
)
from bot.config import DingTalk
from bot.ground.archive import archived
from bot.ground.exchange import Json
from bot.platforms.dingtalk import PLATFORM, cards
from bot.platforms.dingtalk.client import DingTalkClient
from bot.platforms.dingtalk.codes import CARD_REFUSED, MONTH_USED_UP, Unsure, cure
from bot.platforms.dingtalk.sessions import Webhooks

log = logging.getLogger(__name__)

TEXT_BYTES = 6_000
"""The platform takes 15,000 with everything around it; a phone shows two thousand characters well."""
PER_CONVERSATION = (Pace("minute", 4_000, 5),)
"""No sliding minute of a conversation holds more than twenty [dingtalk 10]."""
FILES = frozenset({"xlsx", "pdf", "zip", "rar", "doc", "docx"})
"""A robot may send no others [dingtalk 6]."""
DOUBT_S = 60.0
USED_UP_S = 600.0
"""So often it is tried whether the month's calls are still used up."""


class DingTalkMessenger:
    """The DingTalk side of delivery: `render` once, `deliver` the rendered steps as often as needed."""

    def __init__(self, client: DingTalkClient, section: DingTalk, sessions: Webhooks) -> None:
        self.limits = Limits(
            PER_CONVERSATION,
            per_month=section.monthly_calls,
            heard_per_month=section.monthly_messages,
            calls=_calls,
        )
        self._client, self._section, self._sessions = client, section, sessions
        self._through: dict[str, int] = {}  # by key: how many steps of a message got through
        self._doubted: dict[str, float] = {}  # by key: since when it may have got through
        self._used_up_until = float("-inf")
        self._registered: bool | None = True if section.mode == "stream" else None  # None: not asked yet

    def render(self, to: Address, reply: Reply, key: str) -> str:
        """The steps as one JSON document: texts in order, the card last, and the bytes of a picture or file."""
        *before, last = split_bytes(reply.text, TEXT_BYTES)
        steps = [_words(part, None) for part in before]
        if last or reply.card is not None:
            own = self._own_card(reply, last, to)
            steps.append(_words(last, reply.card) | ({"card": own} if own else {}))
        if carried := reply.picture or reply.document:
            steps.append(_upload(carried))
        document: Json = {"key": key, "user": to.user, "chat": to.chat, "steps": steps}
        return json.dumps(document, ensure_ascii=False, sort_keys=True)

    async def deliver(self, request: str) -> Receipt:
        """Do what was rendered.

        Raises:
            TemporaryTrouble: later again, with the same document.
            Undeliverable: never for this recipient.
        """
        document = json.loads(request)
        key, receipt = document["key"], ""
        for number, step in enumerate(document["steps"]):
            if number < self._through.get(key, 0):
                continue
            receipt = await self._surely(f"{key}:{number}", document, step)
            self._through[key] = number + 1
        self._through.pop(key, None)
        return Receipt(receipt)

    def cure(self, code: str) -> str:
        """What the administrator can do about an error code."""
        return cure(code)

    def _own_card(self, reply: Reply, text: str, to: Address) -> Json | None:
        if reply.card is None or not self._section.has_own_cards:
            return None
        return cards.from_template(reply.card, text, to, self._section)

    async def _surely(self, step_key: str, document: Json, step: Json) -> str:
        """What may have got through is not repeated at once; a rare double is better than a lost deadline."""
        now = asyncio.get_running_loop().time()
        if now - self._doubted.get(step_key, float("-inf")) < DOUBT_S:
            raise Unsure("doubted")
        try:
            receipt = await self._do(document, step)
        except Unsure:
            self._doubted[step_key] = now
            raise
        self._doubted.pop(step_key, None)
        return receipt

    async def _do(self, document: Json, step: Json) -> str:
        """By the API, and when the month's calls are used up as an answer to what was said last."""
        now = asyncio.get_running_loop().time()
        if now >= self._used_up_until:
            try:
                return await self._send(document["user"], document["chat"], step)
            except TemporaryTrouble as trouble:
                if trouble.code not in MONTH_USED_UP:
                    raise
                self._used_up_until = now + USED_UP_S
        session = self._sessions.of(Address(PLATFORM, document["user"], document["chat"]))
        answer = step.get("answer") or document.get("answer")  # what an earlier version froze has one for all
        if not session or not answer:
            raise TemporaryTrouble("90020")
        await self._client.answer_session(session, answer)
        return ""

    async def _send(self, user: str, chat: str, step: Json) -> str:
        if "upload" in step:
            media_id = await self._client.upload(step["upload"], step["name"], base64.b64decode(step["data"]))
            step = _shown(step["upload"], step["name"], media_id)
        if "card" in step and await self._taps_arrive():
            try:
                return await self._client.deliver_card(step["card"])
            except Undeliverable as refused:
                if refused.code not in CARD_REFUSED:
                    raise
        return await self._client.say(user, chat, step["kind"], step["with"])

    async def _taps_arrive(self) -> bool:
        """Over HTTP the platform is told our address before the first card; where it will not have it, plain buttons do."""
        if self._registered is None:
            try:
                await self._client.register_taps(cards.ROUTE)
            except Undeliverable as refused:
                log.warning("card_callback was refused (%s): cards have plain buttons", refused.code)
                self._registered = False
            else:
                self._registered = True
        return self._registered


def _calls(reply: Reply) -> int:
    """One for each part of the text; a picture or file is brought up, and then shown [dingtalk 10]."""
    parts = len(split_bytes(reply.text, TEXT_BYTES)) if reply.text or reply.card else 0
    return parts + (2 if reply.picture or reply.document else 0)


def _words(text: str, card: Card | None) -> Json:
    """Every step has an `answer`: what is said in its place when the month's calls are used up."""
    return _say(*cards.message(text, card)) | {"answer": cards.answer(Reply(text, card))}


def _upload(carried: Picture | Document) -> Json:
    """Slides, and whatever else a robot may not send, go in an archive."""
    kind, name, data = "image" if isinstance(carried, Picture) else "file", carried.name, carried.data
    if kind == "file" and _ending(name) not in FILES:
        name, data = f"{name}.zip", archived([(name, data)])
    instead = cards.answer(Reply(_not_sent(carried.name)))
    return {"upload": kind, "name": name, "data": base64.b64encode(data).decode(), "answer": instead}


def _ending(name: str) -> str:
    return PurePath(name).suffix.removeprefix(".").lower()


def _say(kind: str, parameters: dict[str, str]) -> Json:
    return {"kind": kind, "with": cards.as_text(parameters)}


def _shown(kind: str, name: str, media_id: str) -> Json:
    """The message that shows an uploaded picture or file."""
    if kind == "image":
        return _say("sampleImageMsg", {"photoURL": media_id})
    return _say("sampleFile", {"mediaId": media_id, "fileName": name, "fileType": _ending(name)})


def _not_sent(name: str) -> str:
    return (
        f"“{name}”没有发出：本单位这个月的钉钉用量已经用完，图片和文件发不了，下月1日恢复后请再要一次。"
        "急用请说“登录网页”到网页上找，或请系统管理员增加用量。"
    )
