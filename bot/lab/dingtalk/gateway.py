"""The connections that a robot opens to hear its messages: what the platform does with them, and what goes wrong."""

import asyncio
import json
import secrets
from collections.abc import Iterable
from dataclasses import dataclass, field
from typing import Any

from aiohttp import WSMsgType, web

from bot.ground.clock import Clock
from bot.ground.exchange import Json
from bot.lab.dingtalk.errors import Refused, shown
from bot.lab.faults import Faults

TICKET_S = 90
ROBOT, CARD = "/v1.0/im/bot/messages/get", "/v1.0/card/instances/callback"


@dataclass
class Gateway:
    """Every message goes to one of the connections; one that is not acknowledged comes again."""

    client_id: str
    secret: str
    clock: Clock
    faults: Faults
    patience_s: float = 3.0
    again_s: float = 60.0
    deliveries: int = 3
    deaf: bool = False  # connections are alive and hear nothing
    frozen: bool = False  # connections are open with nobody at this end
    connections: list[web.WebSocketResponse] = field(default_factory=list)
    unheard: list[web.WebSocketResponse] = field(default_factory=list)  # half-open: these carry nothing
    opened: int = 0
    _wire: asyncio.Transport | None = None
    _tickets: dict[str, float] = field(default_factory=dict)
    _waiting: dict[str, "asyncio.Future[Any]"] = field(default_factory=dict)

    def routes(self) -> Iterable[web.AbstractRouteDef]:
        return [web.post("/v1.0/gateway/connections/open", self.open), web.get("/connect", self.connect)]

    async def open(self, request: web.Request) -> web.Response:
        wanted = await request.json()
        if (wanted.get("clientId"), wanted.get("clientSecret")) != (self.client_id, self.secret):
            return Refused("authFailed", 401).answered()
        if self.faults.take("busy"):
            return Refused("systemBusy", 503).answered()
        ticket = secrets.token_urlsafe(24)
        self._tickets[ticket] = asyncio.get_running_loop().time() + TICKET_S
        return shown({"endpoint": f"ws://{request.host}/connect", "ticket": ticket})

    async def connect(self, request: web.Request) -> web.StreamResponse:
        """One connection for each ticket."""
        until = self._tickets.pop(request.query.get("ticket", ""), 0.0)
        if until < asyncio.get_running_loop().time():
            return web.Response(status=401)
        socket, frozen = web.WebSocketResponse(autoping=False), self.frozen
        await socket.prepare(request)
        self.connections.append(socket)
        self.opened += 1
        self._wire = request.transport
        try:
            async for message in socket:
                if socket in self.unheard:
                    continue
                if message.type is WSMsgType.PING and not frozen:
                    await socket.pong(message.data)
                elif message.type is WSMsgType.TEXT:
                    self._take(json.loads(message.data))
        finally:
            self.connections.remove(socket)
        return socket

    def cut(self) -> None:
        """The newest connection breaks, without a word."""
        if self._wire is not None:
            self._wire.abort()

    async def deliver(self, topic: str, data: Json) -> Any:
        """Bring something to the bot. Returns what it was acknowledged with, None where nobody did."""
        for attempt in range(self.deliveries):
            if attempt:
                await asyncio.sleep(self.again_s)
            answer = await self._push(topic, data)
            if answer is not None:
                if self.faults.deliver_twice:
                    await self._push(topic, data)
                return answer
        return None

    async def say(self, topic: str, data: Json | None = None) -> None:
        """A word of the platform's own to every connection: ping, disconnect."""
        for socket in list(self.connections):
            await socket.send_str(json.dumps(_frame("SYSTEM", topic, data or {}, self.clock)))

    async def _push(self, topic: str, data: Json) -> Any:
        if not self.connections or self.deaf:
            return None
        socket = secrets.choice(self.connections)
        if self.faults.take("break_line"):
            await socket.close()
            return None
        frame = _frame("CALLBACK", topic, data, self.clock)
        number = frame["headers"]["messageId"]
        self._waiting[number] = asyncio.get_running_loop().create_future()
        try:
            if socket not in self.unheard:
                await socket.send_str(json.dumps(frame, ensure_ascii=False))
            return await asyncio.wait_for(self._waiting[number], self.patience_s)
        except (TimeoutError, ConnectionError):
            return None
        finally:
            del self._waiting[number]

    def _take(self, acknowledgement: Json) -> None:
        waiting = self._waiting.get(acknowledgement["headers"]["messageId"])
        if waiting is not None and not waiting.done() and acknowledgement["code"] == 200:
            waiting.set_result(json.loads(acknowledgement["data"]))


def _frame(kind: str, topic: str, data: Json, clock: Clock) -> Json:
    headers = {
        "topic": topic,
        "messageId": secrets.token_hex(16),
        "contentType": "application/json",
        "time": str(round(clock().timestamp() * 1000)),
    }
    return {
        "specVersion": "1.0",
        "type": kind,
        "headers": headers,
        "data": json.dumps(data, ensure_ascii=False),
    }
