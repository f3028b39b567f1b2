"""The door: GET verifies the address, POST brings a sealed letter [wecom 2].

Down the steps of the protocol, each refusing with 400 or 403 before the next costs anything; after a good
decryption always 200, unless the message could not be made durable, in which case the platform shall bring it again.
"""

import asyncio
import logging
from collections import Counter
from collections.abc import Callable

from aiohttp import web

from bot.chat import NOT_KEPT, Incoming, Reply, TemporaryTrouble
from bot.ground.clock import Clock
from bot.platforms import Conversation
from bot.platforms.wecom.envelope import BadCallback, Seal, encrypted_part
from bot.platforms.wecom.letters import Letter, opened
from bot.platforms.wecom.passive import fits, passive_xml
from bot.platforms.wecom.refusals import Refusals
from bot.platforms.wecom.settings import WeComSettings
from bot.platforms.wecom.standing import LastCalls

log = logging.getLogger(__name__)

DELIVERIES = 3
"""So often a message is brought in all."""
MAX_BODY = 64 * 1024
"""Bytes; real letters have less than 16 KiB [program 7]."""


class WeComDoor:
    """One application's callback address."""

    def __init__(
        self,
        settings: WeComSettings,
        conversation: Conversation,
        clock: Clock,
        settle_card: Callable[[str, str, str], None] = lambda code, account, label: None,
        standing: LastCalls | None = None,
    ) -> None:
        """`settle_card(response_code, account, label)` greys the buttons of a tapped card, some time later."""
        self._settle_card = settle_card
        self._settings = settings
        self._conversation = conversation
        self._clock = clock
        self._standing = standing or LastCalls()
        self._refusals = Refusals()
        self._brought: Counter[str] = Counter()  # how often what could not be kept has come
        self._seal = Seal(settings.token, settings.encoding_aes_key, settings.corp_id)

    def routes(self) -> list[web.RouteDef]:
        path = self._settings.callback_path
        return [web.get(path, self.verify, allow_head=False), web.post(path, self.receive)]

    async def verify(self, request: web.Request) -> web.Response:
        """The console's test of the address: the decrypted echo, bare [wecom 1]."""
        try:
            signature, timestamp, nonce = _signed(request)
            if "echostr" not in request.query:
                raise BadCallback("bad_query", 400)
            # base64 has no blanks: a literal plus arrives as one
            echo = request.query["echostr"].replace(" ", "+")
            self._seal.check(signature, timestamp, nonce, echo)
            if not echo:
                raise BadCallback("bad_block", 400)
            return web.Response(body=self._seal.open(echo), content_type="text/plain")
        except BadCallback as bad:
            return self._refused(bad)

    async def receive(self, request: web.Request) -> web.Response:
        """A message or event [wecom 2]."""
        try:
            signature, timestamp, nonce = _signed(request)
            encrypted = encrypted_part(await _read(request))
            self._seal.check(signature, timestamp, nonce, encrypted)
            incoming = self._for_us(opened(self._seal.open(encrypted)), timestamp)
        except BadCallback as bad:
            return self._refused(bad)
        if incoming is None:
            return web.Response()
        try:
            reply = await self._conversation.answer(incoming, self._settings.passive_wait_s, fits)
        except TemporaryTrouble as trouble:
            return self._not_kept(incoming, trouble)
        if self._brought:
            self._brought.pop(incoming.id, None)
        if incoming.tap is not None and reply and reply.done and reply.text:
            self._settle_card(incoming.tap.response_code, incoming.address.user, reply.done)
        return self._sealed(incoming, reply) if reply else web.Response()

    def _not_kept(self, incoming: Incoming, trouble: TemporaryTrouble) -> web.Response:
        """The platform brings it again; when it will not any more, who sent it is told [wecom 2]."""
        log.warning("message not yet durable: %s", trouble.code)
        self._brought[incoming.id] += 1
        if trouble.code != "database" or self._brought[incoming.id] < DELIVERIES:
            return web.Response(status=503)
        del self._brought[incoming.id]
        return self._sealed(incoming, NOT_KEPT)

    def _refused(self, bad: BadCallback) -> web.Response:
        self._refusals.say(bad.code)
        return web.Response(status=bad.status)

    def _for_us(self, letter: Letter, timestamp: str) -> Incoming | None:
        """The letter, unless it is stale or for another application: then 200, and nothing is done [program 8]."""
        incoming, corp, agent = letter
        now = self._clock().timestamp()
        skew = self._settings.max_skew_s
        self._standing.deaf = bool(skew) and (not timestamp.isdigit() or abs(int(timestamp) - now) > skew)
        if self._standing.deaf:
            self._refusals.say("stale")
            return None
        if corp != self._settings.corp_id or (agent and agent != str(self._settings.agent_id)):
            self._refusals.say("other_agent")
            return None
        return incoming if incoming.address.user != "sys" else None

    def _sealed(self, incoming: Incoming, reply: Reply) -> web.Response:
        now = int(self._clock().timestamp())
        message = passive_xml(incoming, reply, self._settings.corp_id, now)
        return web.Response(text=self._seal.envelope(message, str(now), str(now)), content_type="text/xml")


def _signed(request: web.Request) -> tuple[str, str, str]:
    query = request.query
    try:
        return query["msg_signature"], query["timestamp"], query["nonce"]
    except KeyError:
        raise BadCallback("bad_query", 400) from None


async def _read(request: web.Request) -> bytes:
    """The body, if it is small; in chunks of undeclared length it is cut off at the limit."""
    declared = request.content_length
    if declared is not None:
        if declared > MAX_BODY:
            raise BadCallback("too_large", 413)
        return await request.read()
    try:
        await request.content.readexactly(MAX_BODY + 1)
    except asyncio.IncompleteReadError as whole:
        return whole.partial
    raise BadCallback("too_large", 413)
