"""The door for units that let DingTalk call in: POST /dingtalk/robot, /dingtalk/card and /dingtalk/events [dingtalk 4, 13]."""

import logging
from collections.abc import Awaitable, Callable
from hashlib import sha256
from typing import Any

from aiohttp import web

from bot.chat import Reply, TemporaryTrouble
from bot.config import DingTalk
from bot.ground.chance import fresh_nonce
from bot.ground.clock import Clock
from bot.ground.exchange import Json
from bot.platforms.dingtalk import cards
from bot.platforms.dingtalk.events import BadEvent, EventSeal
from bot.platforms.dingtalk.hearing import Hearing
from bot.platforms.dingtalk.signature import TAPPED_AT, refusal, tap_refusal, tap_secret

log = logging.getLogger(__name__)

MOST_OF_AN_ANSWER = 15_000


class DingTalkDoor:
    """Refuses what is not signed; what is, is answered 200 once it is durable."""

    def __init__(self, section: DingTalk, hearing: Hearing, clock: Clock) -> None:
        self._hearing, self._clock, self._own_cards = hearing, clock, section.has_own_cards
        self._secret = section.client_secret.get_secret_value()
        token, key = section.event_token.get_secret_value(), section.event_aes_key.get_secret_value()
        owners = [owner for owner in (section.client_id, section.corp_id) if owner]
        self._seal = EventSeal(token, key, owners) if token and key else None

    def routes(self) -> list[web.RouteDef]:
        doors = {"robot": self.robot, "card": self.card, "events": self.events}
        return [web.post(f"/dingtalk/{name}", door) for name, door in doors.items()]

    async def robot(self, request: web.Request) -> web.Response:
        """Somebody's message; the answer is its answer where it can be, which costs nothing."""

        async def answer(post: object) -> Json:
            reply = await self._hearing.post(post, self._goes_back)
            return cards.answer(reply) if reply and reply.text else {"msgtype": "empty"}

        return await _taken(request, refusal(request.headers, self._secret, self._now_ms()), answer)

    async def card(self, request: web.Request) -> web.Response:
        """A tap on a card of the unit's template. It has no id: the same words at the same instant are the same tap."""

        async def answer(post: object) -> Json:
            told = request.headers[TAPPED_AT].encode() + await request.read()
            return await self._hearing.tap(post, sha256(told).hexdigest()[:32])

        refused = tap_refusal(request.headers, tap_secret(self._secret), self._now_ms())
        return await _taken(request, refused, answer)

    async def events(self, request: web.Request) -> web.Response:
        try:
            if self._seal is None:
                raise BadEvent("no key")
            self._seal.open(request.query, await request.json())
        except (BadEvent, ValueError) as bad:
            log.warning("event refused: %s", bad if isinstance(bad, BadEvent) else "not json")
            return web.Response(status=403)
        now, chance = str(self._now_ms()), fresh_nonce()
        return web.json_response(self._seal.answer(now, chance[:16], chance[16:32]))

    def _now_ms(self) -> int:
        return round(self._clock().timestamp() * 1000)

    def _goes_back(self, reply: Reply) -> bool:
        """A card that is to change in place has to be sent."""
        return _fits(reply) and not (self._own_cards and reply.card is not None)


async def _taken(
    request: web.Request, refused: str, answer: Callable[[Any], Awaitable[Json]]
) -> web.Response:
    if refused:
        log.warning("post refused: %s", refused)
        return web.Response(status=403)
    try:
        post = await request.json()
    except ValueError:
        return web.Response(status=400)
    try:
        return web.json_response(await answer(post))
    except TemporaryTrouble as trouble:
        log.warning("message not yet durable: %s", trouble.code)
        return web.Response(status=503)


def _fits(reply: Reply) -> bool:
    """No picture or file, and not so long that it would be refused."""
    return (
        reply.picture is None and reply.document is None and len(reply.text.encode()) * 2 <= MOST_OF_AN_ANSWER
    )
