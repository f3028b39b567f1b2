"""The platform's two APIs as the bot sees them, with the limits that are documented."""

import asyncio
import secrets
import time
from collections import defaultdict, deque
from collections.abc import Awaitable, Callable
from dataclasses import dataclass, field
from datetime import datetime, timedelta

from aiohttp import BodyPartReader, web

from bot.ground.exchange import Json
from bot.lab.dingtalk.contacts import FakeContacts
from bot.lab.dingtalk.errors import Refused, numbered, shown
from bot.lab.dingtalk.messages import checked, drawn, own_card, seen
from bot.lab.dingtalk.older import UPLOAD, as_number, check_body, check_upload
from bot.lab.dingtalk.visitors import HEADER
from bot.lab.phones import Phones
from bot.lab.platform import World

TOKEN_LIFE = timedelta(seconds=7200)
A_SECOND, MOST_PEOPLE = 20, 20
Answer = Callable[[web.Request], Awaitable[Json]]
Handler = Callable[[web.Request], Awaitable[web.Response]]


@dataclass
class FakeDingTalkApi:
    """One organisation with one application, whose robot everybody can see."""

    client_id: str
    secret: str
    world: World
    phones: Phones
    rooms: frozenset[str] = frozenset()
    allowance: int = 1_000_000
    """Calls that may still be made this month."""
    lacks: str = ""
    """A permission that the application was not given."""
    full: int = 0
    """So many uploads are refused."""
    seconds: Callable[[], float] = time.monotonic
    """What the calls of a second are counted by: the world's clock may stand still."""
    media: dict[str, tuple[str, bytes]] = field(default_factory=dict)
    accepted: list[Json] = field(default_factory=list)
    callbacks: dict[str, Json] = field(default_factory=dict)
    contacts: FakeContacts = field(init=False)
    _tokens: dict[str, datetime] = field(default_factory=dict)
    _cards: set[str] = field(default_factory=set)
    _calls: dict[str, deque[float]] = field(default_factory=lambda: defaultdict(deque))

    def __post_init__(self) -> None:
        self.contacts = FakeContacts(self.world.people)

    def routes(self) -> list[web.AbstractRouteDef]:
        new: list[tuple[str, Answer]] = [
            ("robot/oToMessages/batchSend", self.send_to_people),
            ("robot/groupMessages/send", self.send_to_group),
            ("robot/messageFiles/download", self.where_a_file_is),
            ("card/instances/createAndDeliver", self.deliver_card),
            ("card/callbacks/register", self.register_callback),
        ]
        return [
            web.post("/v1.0/oauth2/accessToken", self.token),
            web.get("/files/{id}", self.file),
            web.post(UPLOAD, self._old(self.upload)),
            web.post("/topapi/v2/user/get", self._old(self.contacts.user)),
            web.post("/topapi/v2/department/listsub", self._old(self.contacts.departments)),
            web.post("/topapi/user/listsimple", self._old(self.contacts.members)),
            web.post("/topapi/user/getbyunionid", self._old(self.user_of_union)),
            *(web.post(f"/v1.0/{path}", self._new(answer)) for path, answer in new),
        ]

    def expire_tokens(self) -> None:
        self._tokens.clear()

    # ------------------------------------------------------------------ around every call

    def _new(self, answer: Answer) -> Handler:
        async def call(request: web.Request) -> web.Response:
            await self._gate(request.path, request.headers.get(HEADER, ""))
            return shown(await answer(request))

        return self._handled(call, Refused.answered)

    def _old(self, answer: Answer) -> Handler:
        """Behind the same gate, whose refusals are numbers here."""

        async def call(request: web.Request) -> web.Response:
            await self._gate(request.path, request.query.get("access_token", ""))
            await check_body(request)
            return numbered(0, **await answer(request))

        return self._handled(call, as_number)

    def _handled(self, call: Handler, refusal: Callable[[Refused], web.Response]) -> Handler:
        async def handle(request: web.Request) -> web.Response:
            try:
                response = await call(request)
            except Refused as refused:
                self.world.faults.counts[refused.code] += 1
                return refusal(refused)
            if self.world.faults.take("lose_answer") and request.transport is not None:
                request.transport.abort()
            return response

        return handle

    async def _gate(self, path: str, token: str) -> None:
        faults = self.world.faults
        faults.counts[path.removeprefix("/v1.0/")] += 1
        await asyncio.sleep(faults.latency_ms / 1000)
        if faults.take("server_error"):
            raise Refused("system.error", 500)
        if self._tokens.get(token, self.world.clock()) <= self.world.clock():
            raise Refused("InvalidAuthentication")
        if self.lacks:
            scopes = {"requiredScopes": [self.lacks]}
            raise Refused(
                "Forbidden.AccessDenied.AccessTokenPermissionDenied", 403, accessdenieddetail=scopes
            )
        if faults.untrusted_ip:
            raise Refused("Forbidden.AccessDenied.IpNotInWhiteList", 403)
        if faults.take("busy"):
            raise Refused("systemBusy")
        self._count(path)

    def _count(self, path: str) -> None:
        """Towards the second, and but for contacts towards the month [dingtalk 10]."""
        faults, now, calls = self.world.faults, self.seconds(), self._calls[path]
        while calls and calls[0] <= now - 1:
            calls.popleft()
        if faults.take("over_limit") or (faults.limits and len(calls) >= A_SECOND):
            raise Refused("Forbidden.AccessDenied.QpsLimitForAppkeyAndApi", 403)
        calls.append(now)
        if path.startswith("/topapi/"):
            return
        if self.allowance <= 0:
            raise Refused("Forbidden.AccessDenied.ApiCountLimitForOrg", 403)
        self.allowance -= 1

    async def token(self, request: web.Request) -> web.Response:
        self.world.faults.counts["oauth2/accessToken"] += 1
        given = await request.json()
        if (given.get("appKey"), given.get("appSecret")) != (self.client_id, self.secret):
            return Refused("invalidClientIdOrSecret").answered()
        good = [token for token, until in self._tokens.items() if until > self.world.clock()]
        token = good[-1] if good else secrets.token_hex(16)
        until = self._tokens.setdefault(token, self.world.clock() + TOKEN_LIFE)
        return shown({"accessToken": token, "expireIn": int((until - self.world.clock()).total_seconds())})

    # ------------------------------------------------------------------ messages

    async def send_to_people(self, request: web.Request) -> Json:
        message = await self._message(request)
        people = message.get("userIds") or []
        if len(people) > MOST_PEOPLE:
            raise Refused("invalidParameter.userIds.overMax")
        known = [account for account in people if account in self.world.people]
        for account in known:
            self._show(message, account, "")
        unknown = [account for account in people if account not in known]
        return {**self._taken(message), "invalidStaffIdList": unknown, "flowControlledStaffIdList": []}

    async def send_to_group(self, request: web.Request) -> Json:
        message = await self._message(request)
        if message.get("openConversationId") not in self.rooms:
            raise Refused("invalid.openConversationId")
        self._show(message, "", message["openConversationId"])
        return self._taken(message)

    async def register_callback(self, request: web.Request) -> Json:
        wanted = await request.json()
        self.callbacks[wanted["callbackRouteKey"]] = wanted
        return {"success": True}

    async def deliver_card(self, request: web.Request) -> Json:
        card = await request.json()
        number, (_, space) = card["outTrackId"], card["openSpaceId"].split("//")
        kind, _, whom = space.partition(".")
        if number in self._cards:
            raise Refused("param.cardAlreadyExist")
        if len(number) > 64 or not card.get("cardTemplateId"):
            raise Refused("param.templateNotExist")
        fine = whom in (self.rooms if kind == "IM_GROUP" else self.world.people)
        if fine:
            self._cards.add(number)
            account, room = ("", whom) if kind == "IM_GROUP" else (whom, "")
            look = own_card(card)
            self.phones.show(
                account, "card", look["main_title"]["title"], card=look, task_id=number, room=room
            )
        self.accepted.append(card)
        return {"success": True, "result": {"outTrackId": number, "deliverResults": [{"success": fine}]}}

    async def _message(self, request: web.Request) -> Json:
        message: Json = await request.json()
        if message.get("robotCode") != self.client_id:
            raise Refused("invalidParameter.robotCode.invalid")
        message["fields"] = checked(message.get("msgKey"), message.get("msgParam"))
        return message

    def _taken(self, message: Json) -> Json:
        self.accepted.append(message)
        return {"processQueryKey": secrets.token_urlsafe(16)}

    def _show(self, message: Json, account: str, room: str) -> None:
        kind, fields = message["msgKey"], message["fields"]
        if kind == "sampleImageMsg":
            self.phones.show(account, "image", "图片", media_id=fields["photoURL"], room=room)
        elif kind == "sampleFile":
            self.phones.show(account, "file", fields["fileName"], media_id=fields["mediaId"], room=room)
        else:
            text, buttons = seen(kind, fields)
            card = drawn(fields["title"], text, buttons) if buttons else None
            shape = "card" if card else "text"
            self.phones.show(account, shape, fields["title"] if card else text, card=card, room=room)

    # ------------------------------------------------------------------ files and people

    def keep(self, name: str, data: bytes) -> str:
        id_ = f"@{secrets.token_hex(60)}"
        self.media[id_] = (name, data)
        return id_

    async def upload(self, request: web.Request) -> Json:
        if self.full:
            self.full -= 1
            raise Refused("-1")
        part = await (await request.multipart()).next()
        if not isinstance(part, BodyPartReader) or part.name != "media" or not part.filename:
            raise Refused("40035")
        data = bytes(await part.read())
        check_upload(request.query.get("type", ""), part.filename, len(data))
        return {"media_id": self.keep(part.filename, data)}

    async def where_a_file_is(self, request: web.Request) -> Json:
        wanted = await request.json()
        code = wanted.get("downloadCode")
        if wanted.get("robotCode") != self.client_id:
            raise Refused("invalidParameter.robotCode.auth")
        if code not in self.media:
            raise Refused("invalidParameter.downloadCode")
        return {"downloadUrl": str(request.url.origin() / "files" / code)}

    async def file(self, request: web.Request) -> web.Response:
        return web.Response(body=self.media[request.match_info["id"]][1])

    async def user_of_union(self, request: web.Request) -> Json:
        account = str((await request.json()).get("unionid")).removeprefix("union-")
        if account not in self.world.people:
            raise Refused("60121")
        return {"result": {"userid": account, "contact_type": 0}}
