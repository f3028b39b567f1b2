"""The AI bot's socket as the bot sees it [wecom 18, 19, 20, 21, 22]: one connection for each bot, a receipt for every frame, and the limits."""

import asyncio
import json
import secrets
from collections.abc import Awaitable, Callable, Mapping
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import datetime, timedelta

import aiohttp
from aiohttp import web

from bot.ground.clock import Clock
from bot.ground.exchange import Json
from bot.lab.aibot.chats import FakeChats
from bot.lab.aibot.files import FakeFiles
from bot.lab.faults import Faults
from bot.lab.phones import Bubble, Phones
from bot.lab.wecom_rules import ApiError, check_card

SOON = timedelta(seconds=5)
ANSWERABLE = timedelta(hours=24)

Command = Callable[[web.WebSocketResponse, str, Json], Awaitable[Json]]


@dataclass
class Brought:
    """What was brought to the bot: it may be answered, each kind in its own way and time."""

    kind: str
    chat: str
    account: str
    at: datetime
    bubble: Bubble | None = None


@dataclass
class FakeSocket:
    """One AI bot. Chats are an account, or a group's id; `silent` swallows everything, as a half-open connection does."""

    bot_id: str
    secret: str
    phones: Phones
    clock: Clock
    faults: Faults
    silent: bool = False
    groups: Mapping[str, str] = field(default_factory=dict)
    frames: list[Json] = field(default_factory=list)
    wrote: set[str] = field(default_factory=set)
    subscribed: int = 0
    _line: web.WebSocketResponse | None = None
    _wire: asyncio.BaseTransport | None = None
    _requests: dict[str, Brought] = field(default_factory=dict)
    traffic: list[dict[str, str]] = field(default_factory=list)
    files: FakeFiles = field(init=False)
    chats: FakeChats = field(init=False)
    _commands: Mapping[str, Command] = field(init=False, repr=False)

    def __post_init__(self) -> None:
        self.files = FakeFiles(self.clock)
        self.chats = FakeChats(self.phones, self.clock, self.faults, self.files, self.groups)
        self._commands = {
            "aibot_subscribe": self._subscribe,
            "ping": self._ping,
            "aibot_respond_msg": self._respond,
            "aibot_respond_welcome_msg": self._welcome,
            "aibot_respond_update_msg": self._update,
            "aibot_send_msg": self._send,
            "aibot_upload_media_init": self._upload(self.files.begin),
            "aibot_upload_media_chunk": self._upload(self.files.chunk),
            "aibot_upload_media_finish": self._upload(self.files.finish),
        }

    def routes(self) -> list[web.RouteDef]:
        return [web.get("/aibot", self.socket), web.get("/aibot/media/{id}", self.files.fetch)]

    @property
    def connected(self) -> bool:
        return self._line is not None and not self._line.closed

    def cut(self) -> None:
        """The connection breaks, without a word."""
        if isinstance(self._wire, asyncio.Transport):
            self._wire.abort()

    # ------------------------------------------------------------------ the connection

    async def socket(self, request: web.Request) -> web.WebSocketResponse:
        socket = web.WebSocketResponse(max_msg_size=2 * 1024 * 1024)
        await socket.prepare(request)
        self._wire = request.transport
        self.files.origin = str(request.url.origin())
        with suppress(ConnectionError):
            async for message in socket:
                if message.type is aiohttp.WSMsgType.TEXT and not self.silent:
                    await self._take(socket, json.loads(message.data))
        if self._line is socket:
            self._line = None
        return socket

    async def _take(self, socket: web.WebSocketResponse, frame: Json) -> None:
        command, request = frame["cmd"], frame["headers"]["req_id"]
        self.frames.append(frame)
        self.traffic.append({"direction": "out", "xml": json.dumps(frame, ensure_ascii=False)[:2000]})
        self.faults.counts[command] += 1
        await asyncio.sleep(self.faults.latency_ms / 1000)
        receipt: Json = {"headers": {"req_id": request}, "errcode": 0, "errmsg": "ok"}
        try:
            if command != "aibot_subscribe" and socket is not self._line:
                raise ApiError(40014, "not subscribed")
            body = await self._commands[command](socket, request, frame.get("body") or {})
            receipt |= {"body": body} if body else {}
        except KeyError:
            receipt |= {"errcode": 40058, "errmsg": "invalid request"}
        except ApiError as error:
            self.faults.counts[f"errcode {error.code}"] += 1
            receipt |= {"errcode": error.code, "errmsg": error.words}
        if not self.faults.take("lose_answer"):
            await socket.send_str(json.dumps(receipt, ensure_ascii=False))

    async def _subscribe(self, socket: web.WebSocketResponse, _request: str, body: Json) -> Json:
        if self.faults.take("over_limit"):
            raise ApiError(45009, "api freq out of limit")
        if (body["bot_id"], body["secret"]) != (self.bot_id, self.secret):
            raise ApiError(40001, "invalid bot_id or secret")
        before, self._line = self._line, socket
        self.subscribed += 1
        if before is not None and not before.closed:
            gone = {"msgtype": "event", "event": {"eventtype": "disconnected_event"}}
            with suppress(ConnectionError):
                await before.send_str(json.dumps(self._brought("aibot_event_callback", gone)[1]))
                await before.close()
        return {}

    async def _ping(self, _socket: web.WebSocketResponse, _request: str, _body: Json) -> Json:
        return {}

    def _upload(self, step: Callable[[Json], Json]) -> Command:
        async def command(_socket: web.WebSocketResponse, _request: str, body: Json) -> Json:
            return step(body)

        return command

    # ------------------------------------------------------------------ what the bot says

    async def _respond(self, _socket: web.WebSocketResponse, request: str, body: Json) -> Json:
        asked = self._asked(request, "message", ANSWERABLE)
        if body["msgtype"] == "stream":
            self.chats.stream(asked.chat, asked.account, body["stream"])
        else:
            self.chats.show(asked.chat, asked.account, body)
        return {}

    async def _welcome(self, _socket: web.WebSocketResponse, request: str, body: Json) -> Json:
        asked = self._asked(request, "enter_chat", SOON)
        del self._requests[request]
        if body["msgtype"] == "text":
            self.phones.show(asked.account, "text", str(body["text"]["content"]))
        else:
            self.chats.show(asked.chat, asked.account, body)
        return {}

    async def _update(self, _socket: web.WebSocketResponse, request: str, body: Json) -> Json:
        asked = self._asked(request, "template_card_event", SOON)
        card = body["template_card"]
        if (
            asked.bubble is None
            or card["task_id"] != asked.bubble.task_id
            or body["response_type"] != "update_template_card"
        ):
            raise ApiError(40058, "another card")
        check_card(card)
        asked.bubble.card, asked.bubble.done = card, card["button_list"][0]["text"]
        self.phones.changed(asked.bubble)
        return {}

    async def _send(self, _socket: web.WebSocketResponse, _request: str, body: Json) -> Json:
        chat, group = str(body["chatid"]), body.get("chat_type") == 2
        if chat not in self.wrote or group != (chat in self.groups):
            raise ApiError(93006, "invalid chatid")
        self.chats.show(chat, chat, body)
        return {}

    def _asked(self, request: str, kind: str, within: timedelta) -> Brought:
        asked = self._requests.get(request)
        if asked is None or asked.kind != kind:
            raise ApiError(40058, "invalid req_id")
        if self.clock() - asked.at > within:
            raise ApiError(40058, "too late")
        return asked

    # ------------------------------------------------------------------ what members do

    async def message(self, account: str, body: Json, chat: str = "") -> bool:
        """Bring a message to the bot; False when it is not connected, and then it is lost."""
        self.wrote.add(chat or account)
        where = {"chatid": chat, "chattype": "group"} if chat else {"chattype": "single"}
        return await self._bring("aibot_msg_callback", account, where | body, Brought("message", chat or account, account, self.clock()))  # fmt: skip

    async def enter(self, account: str) -> bool:
        return await self._event(account, "enter_chat", {})

    async def tap(self, bubble: Bubble, key: str, chosen: Mapping[str, list[str]]) -> bool:
        items = [{"question_key": q, "option_ids": {"option_id": ids}} for q, ids in chosen.items()]
        details = {"event_key": key, "task_id": bubble.task_id, "selected_items": {"selected_item": items}}
        return await self._event(bubble.account, "template_card_event", details, bubble)

    async def _event(self, account: str, kind: str, details: Json, bubble: Bubble | None = None) -> bool:
        event = {"eventtype": kind} | ({kind: details} if details else {})
        chat = bubble.room if bubble is not None else ""
        where = {"chatid": chat, "chattype": "group"} if chat else {"chattype": "single"}
        body = {"create_time": int(self.clock().timestamp()), "msgtype": "event", "event": event, **where}
        asked = Brought(kind, chat or account, account, self.clock(), bubble)
        return await self._bring("aibot_event_callback", account, body, asked)

    async def _bring(self, command: str, account: str, body: Json, asked: Brought) -> bool:
        request, frame = self._brought(command, {"from": {"userid": account}, **body})
        self.traffic.append({"direction": "in", "xml": json.dumps(frame, ensure_ascii=False)[:2000]})
        if self._line is None or self._line.closed:
            return False
        self._requests[request] = asked
        if self.silent:
            return False
        try:
            await self._line.send_str(json.dumps(frame, ensure_ascii=False))
        except ConnectionError:
            return False
        return True

    def _brought(self, command: str, body: Json) -> tuple[str, Json]:
        request = secrets.token_urlsafe(12)
        known = {"msgid": secrets.token_urlsafe(18), "aibotid": self.bot_id}
        return request, {"cmd": command, "headers": {"req_id": request}, "body": {**known, **body}}
