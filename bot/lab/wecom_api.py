"""The platform's API as the bot sees it [wecom 8, 9, 15]: always HTTP 200 and JSON, errors by code."""

import asyncio
import json
import secrets
from collections import deque
from collections.abc import Awaitable, Callable, Mapping
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from email.utils import format_datetime

from aiohttp import BodyPartReader, web
from yarl import URL

from bot.ground.clock import Clock, wall_clock
from bot.ground.exchange import Json
from bot.lab.faults import Faults
from bot.lab.phones import Bubble, Phones
from bot.lab.wecom_rules import INTERACTIVE, ApiError, check_card, cut

TOKEN_LIFE = timedelta(seconds=7200)
MEDIA_LIFE = timedelta(days=3)
RECALL_LIFE = timedelta(hours=24)
CODE_LIFE = timedelta(hours=72)
PER_MINUTE, PER_HOUR = 30, 1000
KINDS = frozenset(
    {"text", "markdown", "image", "voice", "video", "file", "textcard", "news", "mpnews", "template_card"}
)

Answer = Json


@dataclass
class Uploaded:
    name: str
    data: bytes
    until: datetime


@dataclass
class FakeApi:
    """One corporation with one application. People are account → name, all within the application's range."""

    corp_id: str
    agent_id: int
    secret: str
    people: Mapping[str, str]
    phones: Phones
    clock: Clock
    faults: Faults
    media: dict[str, Uploaded] = field(default_factory=dict)
    codes: dict[str, tuple[Bubble, datetime]] = field(default_factory=dict)
    menu: Json = field(default_factory=dict)
    units: dict[int, str] = field(default_factory=lambda: {1: "机关党委"})
    belongs: dict[str, tuple[int, ...]] = field(default_factory=dict)
    """Account → departments; the first one unless it says."""
    accepted: list[Json] = field(default_factory=list)
    trusted_domain: str = ""  # 可信域名 of the pages
    before_browser: str = ""  # the account of who logs in to the pages next
    _visits: dict[str, str] = field(default_factory=dict)
    _tokens: dict[str, datetime] = field(default_factory=dict)
    _seen: dict[str, tuple[datetime, str]] = field(default_factory=dict)
    _sent: dict[str, deque[datetime]] = field(default_factory=dict)
    _task_ids: set[str] = field(default_factory=set)

    def application(self) -> web.Application:
        """To be served at the bot's `api_base`."""
        app = web.Application(client_max_size=25 * 1024 * 1024)
        app.router.add_get("/cgi-bin/gettoken", self._json(self.gettoken, token=False))
        app.router.add_get("/cgi-bin/media/get", self.media_get)
        for method, path, answer in (
            ("POST", "message/send", self.send),
            ("POST", "message/update_template_card", self.update_card),
            ("POST", "message/recall", self.recall),
            ("POST", "media/upload", self.upload),
            ("POST", "menu/create", self.create_menu),
            ("GET", "menu/get", self.get_menu),
            ("GET", "auth/getuserinfo", self.visitor),
            ("GET", "agent/list", self.applications),
            ("GET", "agent/get", self.an_application),
            ("GET", "user/get", self.user),
            ("GET", "user/simplelist", self.users),
            ("GET", "department/list", self.departments),
        ):
            app.router.add_route(method, f"/cgi-bin/{path}", self._json(answer))
        for path in ("/connect/oauth2/authorize", "/wwlogin/sso/login"):
            app.router.add_get(path, self.authorize)
        return app

    def expire_tokens(self) -> None:
        """As if two hours had passed: 42001 for every token given out."""
        self._tokens = dict.fromkeys(self._tokens, self.clock())

    # ------------------------------------------------------------------ around every call

    def _json(
        self, answer: Callable[[web.Request], Awaitable[Answer]], *, token: bool = True
    ) -> Callable[[web.Request], Awaitable[web.StreamResponse]]:
        async def handle(request: web.Request) -> web.StreamResponse:
            self.faults.counts[request.path.removeprefix("/cgi-bin/")] += 1
            await asyncio.sleep(self.faults.latency_ms / 1000)
            if self.faults.take("server_error"):
                return web.Response(status=502)
            try:
                self._faulty(anybody=not token)
                if token:
                    self._check_token(request.query.get("access_token"))
                document = {"errcode": 0, "errmsg": "ok", **await answer(request)}
            except ApiError as error:
                self.faults.counts[f"errcode {error.code}"] += 1
                document = {"errcode": error.code, "errmsg": f"{error.words}, hint: [0], from ip: 127.0.0.1"}
            if token and self.faults.take("lose_answer") and request.transport is not None:
                request.transport.abort()
            return web.json_response(
                document, dumps=lambda d: json.dumps(d, ensure_ascii=False), headers=self._date()
            )

        return handle

    def _date(self) -> dict[str, str]:
        now = wall_clock().astimezone(UTC) + timedelta(seconds=self.faults.clock_ahead_s)
        return {"Date": format_datetime(now, usegmt=True)}

    def _faulty(self, *, anybody: bool = False) -> None:
        """A token is given to any address, whoever knows the secret; all else only to a trusted one."""
        if self.faults.untrusted_ip and not anybody:
            raise ApiError(60020, "not allow to access from your ip")
        if self.faults.take("busy"):
            raise ApiError(-1, "system busy")
        if self.faults.take("over_limit"):
            raise ApiError(45009, "api freq out of limit")

    def _check_token(self, token: str | None) -> None:
        if not token:
            raise ApiError(41001, "access_token missing")
        if token not in self._tokens:
            raise ApiError(40014, "invalid access_token")
        if self._tokens[token] <= self.clock():
            raise ApiError(42001, "access_token expired")

    # ------------------------------------------------------------------ calls

    async def gettoken(self, request: web.Request) -> Answer:
        if request.query.get("corpid") != self.corp_id:
            raise ApiError(40013, "invalid corpid")
        if request.query.get("corpsecret") != self.secret:
            raise ApiError(40001, "invalid credential")
        good = [token for token, until in self._tokens.items() if until > self.clock()]
        token = good[-1] if good else secrets.token_urlsafe(48)
        self._tokens.setdefault(token, self.clock() + TOKEN_LIFE)
        return {
            "access_token": token,
            "expires_in": int((self._tokens[token] - self.clock()).total_seconds()),
        }

    async def send(self, request: web.Request) -> Answer:
        message = await _document(request)
        if message.get("agentid") != self.agent_id:
            raise ApiError(301002, "agentid not match")
        recipients, invalid = self._recipients(message)
        kind = message.get("msgtype")
        if kind not in KINDS or not isinstance(message.get(str(kind)), dict):
            raise ApiError(40058, "invalid message type or body")
        key = json.dumps([recipients, kind, message[kind]], sort_keys=True)
        now = self.clock()
        if self.faults.limits and message.get("enable_duplicate_check") == 1 and key in self._seen:
            until, message_id = self._seen[key]
            if now < until:
                self.faults.counts["duplicate swallowed"] += 1
                return {"msgid": message_id}
        message_id = secrets.token_urlsafe(12)
        self._seen[key] = (
            now + timedelta(seconds=int(message.get("duplicate_check_interval", 1800))),
            message_id,
        )
        self.accepted.append(message)
        answer: Answer = {"msgid": message_id}
        if invalid:
            answer["invaliduser"] = "|".join(invalid)
        for account in recipients:
            code = self._show(account, str(kind), message[kind], message_id)
            if code:
                answer["response_code"] = code
        return answer

    async def update_card(self, request: web.Request) -> Answer:
        body = await _document(request)
        bubble, until = self.codes.pop(str(body.get("response_code")), (None, self.clock()))
        if bubble is None or until <= self.clock():
            raise ApiError(60140, "invalid response_code")
        bubble.done = body.get("button", {}).get("replace_name") or body.get("template_card", {}).get(
            "replace_text", "已更新"
        )
        self.phones.changed(bubble)
        return {"invaliduser": []}

    async def recall(self, request: web.Request) -> Answer:
        body = await _document(request)
        for bubble in self.phones.bubbles:
            if bubble.message_id == body.get("msgid"):
                if datetime.fromisoformat(bubble.at) < self.clock() - RECALL_LIFE:
                    raise ApiError(42052, "recall too late")
                bubble.recalled = True
                self.phones.changed(bubble)
                return {}
        raise ApiError(40058, "invalid msgid")

    async def upload(self, request: web.Request) -> Answer:
        field_ = await (await request.multipart()).next()
        if not isinstance(field_, BodyPartReader):
            raise ApiError(44001, "empty media data")
        data = bytes(await field_.read())
        if len(data) <= 5:
            raise ApiError(40006, "invalid file size")
        return {
            "type": request.query.get("type"),
            "media_id": self.keep(field_.filename or "file", data),
            "created_at": "0",
        }

    def keep(self, name: str, data: bytes) -> str:
        """Store a file for three days. Returns its media id."""
        media_id = secrets.token_urlsafe(24)
        self.media[media_id] = Uploaded(name, data, self.clock() + MEDIA_LIFE)
        return media_id

    async def media_get(self, request: web.Request) -> web.StreamResponse:
        try:
            self._faulty()
            self._check_token(request.query.get("access_token"))
        except ApiError as error:
            return web.json_response({"errcode": error.code, "errmsg": error.words})
        found = self.media.get(request.query.get("media_id", ""))
        if found is None or found.until <= self.clock():
            return web.json_response({"errcode": 40007, "errmsg": "invalid media_id"})
        return web.Response(body=found.data, content_type="application/octet-stream")

    async def create_menu(self, request: web.Request) -> Answer:
        """At most three by five; names of 16 and 40 bytes, keys of 128."""
        menu = await _document(request)
        entries = [entry for top in menu["button"] for entry in top.get("sub_button", ())]
        sizes = [len(menu["button"]) <= 3, *(len(top.get("sub_button", ())) <= 5 for top in menu["button"])]
        if not all(sizes):
            raise ApiError(40017, "invalid button size")
        if any(len(top["name"].encode()) > 16 for top in menu["button"]):
            raise ApiError(40018, "invalid button name size")
        if any(len(one["name"].encode()) > 40 or len(one["key"].encode()) > 128 for one in entries):
            raise ApiError(40024, "invalid sub button")
        self.menu = menu
        return {}

    async def get_menu(self, _request: web.Request) -> Answer:
        if not self.menu:
            raise ApiError(46003, "menu no exist")
        return self.menu

    # ------------------------------------------------------------------ pages

    async def authorize(self, request: web.Request) -> web.Response:
        """Send the browser back as whoever `before_browser` is; on the real platform he is asked, or known."""
        code = secrets.token_urlsafe(32)
        self._visits[code] = self.before_browser
        back = URL(request.query["redirect_uri"]).update_query(code=code, state=request.query["state"])
        raise web.HTTPFound(back)

    async def visitor(self, request: web.Request) -> Answer:
        account = self._visits.pop(request.query.get("code", ""), None)
        if account is None:
            raise ApiError(40029, "invalid code")
        return {"userid": account} if account in self.people else {"openid": "o-stranger"}

    async def applications(self, _request: web.Request) -> Answer:
        return {"agentlist": [{"agentid": self.agent_id, "name": "五星支部"}]}

    async def an_application(self, request: web.Request) -> Answer:
        if request.query.get("agentid") != str(self.agent_id):
            raise ApiError(301002, "agentid not match")
        return {
            "agentid": self.agent_id,
            "name": "五星支部",
            "allow_userinfos": {"user": [{"userid": account} for account in self.people]},
            "allow_partys": {"partyid": []},
            "allow_tags": {"tagid": []},
            "close": 0,
            "redirect_domain": self.trusted_domain,
        }

    async def user(self, request: web.Request) -> Answer:
        account = request.query.get("userid", "").lower()
        if account not in self.people:
            raise ApiError(60111, "userid not found")
        return self._member(account)

    def _member(self, account: str) -> Answer:
        return {
            "userid": account,
            "name": self.people[account],
            "department": list(self.belongs.get(account, (1,))),
        }

    async def users(self, request: web.Request) -> Answer:
        department = int(request.query["department_id"])
        everybody = map(self._member, self.people)
        return {"userlist": [one for one in everybody if department in one["department"]]}

    async def departments(self, _request: web.Request) -> Answer:
        known = {"parentid": 0, "order": 1, "department_leader": []}
        return {"department": [{"id": id_, "name": name, **known} for id_, name in self.units.items()]}

    # ------------------------------------------------------------------ showing

    def _recipients(self, message: Mapping[str, object]) -> tuple[list[str], list[str]]:
        wanted = [part.lower() for part in str(message.get("touser") or "").split("|") if part]
        if not wanted and not message.get("toparty") and not message.get("totag"):
            raise ApiError(82001, "no recipient")
        if len(wanted) > 1000:
            raise ApiError(40032, "too many users")
        if wanted == ["@all"] or not wanted:
            return sorted(self.people), []
        known = [account for account in wanted if account in self.people]
        if not known:
            raise ApiError(81013, "all recipients invalid")
        return known, [account for account in wanted if account not in self.people]

    def _show(self, account: str, kind: str, body: Json, message_id: str) -> str:
        """On one phone, unless the member's limit drops it silently. Returns an interactive card's code."""
        if not self._within_limits(account):
            self.faults.counts["dropped silently"] += 1
            return ""
        if kind == "template_card":
            return self._show_card(account, body, message_id)
        if kind in ("text", "markdown"):
            content = body.get("content")
            if not content:
                raise ApiError(44004, "empty content")
            self.phones.show(account, "text", cut(str(content)), message_id=message_id)
        elif kind in ("image", "file", "voice", "video"):
            media = self.media.get(str(body.get("media_id")))
            if media is None or media.until <= self.clock():
                raise ApiError(40007, "invalid media_id")
            self.phones.show(account, kind, media.name, media_id=str(body["media_id"]), message_id=message_id)
        else:
            title = str(body.get("title") or (body.get("articles") or [{}])[0].get("title", ""))
            self.phones.show(account, "text", title, message_id=message_id)
        return ""

    def _show_card(self, account: str, card: Json, message_id: str) -> str:
        check_card(card)
        interactive = card["card_type"] in INTERACTIVE
        task_id = str(card.get("task_id", ""))
        if interactive and task_id in self._task_ids:
            raise ApiError(42014, "task_id used")
        self._task_ids.add(task_id)
        title = card.get("main_title", {}).get("title", "")
        bubble = self.phones.show(
            account, "card", title, card=dict(card), task_id=task_id, message_id=message_id
        )
        return self.new_code(bubble) if interactive else ""

    def new_code(self, bubble: Bubble) -> str:
        """A code with which the bot may update this card once."""
        code = secrets.token_urlsafe(16)
        self.codes[code] = (bubble, self.clock() + CODE_LIFE)
        return code

    def _within_limits(self, account: str) -> bool:
        if not self.faults.limits:
            return True
        now, sent = self.clock(), self._sent.setdefault(account, deque())
        while sent and sent[0] <= now - timedelta(hours=1):
            sent.popleft()
        last_minute = sum(moment > now - timedelta(minutes=1) for moment in sent)
        if last_minute >= PER_MINUTE or len(sent) >= PER_HOUR:
            return False
        sent.append(now)
        return True


async def _document(request: web.Request) -> Json:
    try:
        document = await request.json()
    except ValueError:
        raise ApiError(40058, "invalid json") from None
    if not isinstance(document, dict):
        raise ApiError(40058, "invalid json")
    return document
