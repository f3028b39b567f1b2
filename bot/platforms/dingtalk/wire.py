"""DingTalk's two APIs on aiohttp: one refresh and one retry for a stale token, typed trouble, nothing secret in a log.

`api` is the newer one, with HTTP errors and named codes; `oapi` the older one, with numbered codes in an answer of 200.
Every call raises `TemporaryTrouble` or `Undeliverable` and nothing else for what the platform or the network do.
"""

import asyncio
import json
import logging
from collections.abc import Callable, Mapping
from contextlib import AbstractAsyncContextManager
from typing import Any

import aiohttp

from bot.chat import PlatformTrouble, TemporaryTrouble
from bot.config import DingTalk
from bot.ground import outgoing
from bot.ground.clock import ahead_of
from bot.ground.exchange import Json
from bot.platforms.dingtalk.codes import MONTH_USED_UP, STALE_TOKEN, Unsure, trouble
from bot.platforms.token import Token

log = logging.getLogger(__name__)

TIMEOUT = aiohttp.ClientTimeout(total=10, connect=5)
MEDIA_TIMEOUT = aiohttp.ClientTimeout(total=60, connect=5)
UNREACHABLE_PAUSE_S = 5.0
"""When nothing answers at all, everybody waits a little."""
INTERVAL_S = 1 / 18
"""Of one kind no more than twenty calls a second are taken [dingtalk 10]."""
SHUT_OUT_S = 30.0
LASTING_S = 2.0
"""Who is asked to wait longer than this is refused for a reason that somebody has to see to."""
TOKEN_HEADER = "x-acs-dingtalk-access-token"  # noqa: S105 - its name


class Wire:
    """One application's way there. `api` and `oapi` know about tokens; `plain` is given what it needs."""

    def __init__(self, section: DingTalk) -> None:
        self.section = section
        self._session: aiohttp.ClientSession | None = None
        self._token = Token(self._fetch_token, lambda: asyncio.get_running_loop().time())
        self._free_at: dict[str, float] = {}  # by kind of call
        self.ahead_s: float | None = None
        self.refusal: PlatformTrouble | None = None  # what the platform holds against all of us

    @property
    def session(self) -> aiohttp.ClientSession:
        if self._session is None:
            self._session = outgoing.session(self.section.proxy.get_secret_value())
        return self._session

    async def close(self) -> None:
        if self._session is not None:
            await self._session.close()
            self._session = None

    async def api(self, path: str, body: Json) -> Json:
        """A POST to the newer API."""
        await self._turn(path)
        return await self._with_token(lambda token: self.plain("POST", path, body, token))

    async def oapi(self, path: str, body: Json | Callable[[], Json], **query: str) -> Json:
        """A POST to the older API; `body` may make a form."""
        await self._turn(path)

        async def call(token: str) -> Json:
            sent = body() if callable(body) else json_body(body)
            limit = MEDIA_TIMEOUT if callable(body) else TIMEOUT
            query["access_token"] = token
            address = f"{self.section.oapi_base}/{path}"
            request = self.session.post(address, params=query, timeout=limit, allow_redirects=False, **sent)
            async with asked(request) as got:
                return refuse_numbered(await document(got))

        return await self._with_token(call)

    async def _with_token(self, call: Callable[[str], Any]) -> Json:
        try:
            token = await self._token.get()
            try:
                answer: Json = await call(token)
            except PlatformTrouble as stale:
                if stale.code not in STALE_TOKEN:
                    raise
                answer = await call(await self._token.refresh(token))
        except PlatformTrouble as refused:
            lasting = isinstance(refused, TemporaryTrouble) and refused.pause > LASTING_S
            self.refusal = refused if lasting or refused.code in MONTH_USED_UP else self.refusal
            raise
        self.refusal = None
        return answer

    async def plain(self, method: str, path: str, body: Json | None, token: str) -> Json:
        """One call of the newer API, as it is."""
        headers = {"Accept": "application/json", **({TOKEN_HEADER: token} if token else {})}
        sent = json_body(body, headers) if body is not None else {"headers": headers}
        address = f"{self.section.api_base}/v1.0/{path}"
        async with asked(self.session.request(method, address, **sent, **PLAIN)) as got:
            self.ahead_s = ahead_of(got.headers.get("Date", ""))
            answer = await document(got)
            if got.status == 200:
                return answer
        found = _named(got.status, answer)
        if found.code not in STALE_TOKEN:
            log.info("dingtalk %s: %s %s", path, found.code, found.hint)
        raise found

    async def _fetch_token(self) -> tuple[str, float]:
        section = self.section
        wanted = {"appKey": section.client_id, "appSecret": section.client_secret.get_secret_value()}
        answer = await self.plain("POST", "oauth2/accessToken", wanted, "")
        return str(answer["accessToken"]), float(answer.get("expireIn", 7200))

    async def _turn(self, kind: str) -> None:
        """Wait for one's turn: calls of one kind go out evenly."""
        now = asyncio.get_running_loop().time()
        at = max(now, self._free_at.get(kind, now))
        self._free_at[kind] = at + INTERVAL_S
        if at > now:
            await asyncio.sleep(at - now)


PLAIN: Json = {"timeout": TIMEOUT, "allow_redirects": False}


def json_body(body: Json, headers: Mapping[str, str] | None = None) -> Json:
    """UTF-8 as it is: escapes are refused by some calls, and double the length."""
    kind = {"Content-Type": "application/json; charset=utf-8"}
    return {"data": json.dumps(body, ensure_ascii=False).encode(), "headers": {**kind, **(headers or {})}}


class asked:  # noqa: N801 - used like a function
    """One request; what the network does becomes trouble without its address, for that may carry a secret."""

    def __init__(self, request: AbstractAsyncContextManager[aiohttp.ClientResponse]) -> None:
        self._request = request

    async def __aenter__(self) -> aiohttp.ClientResponse:
        try:
            response: aiohttp.ClientResponse = await self._request.__aenter__()
        except (aiohttp.ClientConnectorError, aiohttp.ConnectionTimeoutError) as error:
            raise TemporaryTrouble(type(error).__name__, pause=UNREACHABLE_PAUSE_S) from None
        except (aiohttp.ClientError, TimeoutError, OSError) as error:
            raise Unsure(type(error).__name__) from None
        return response

    async def __aexit__(self, *failure: Any) -> None:
        await self._request.__aexit__(*failure)
        if isinstance(failure[1], (aiohttp.ClientError, TimeoutError)):
            raise Unsure(type(failure[1]).__name__) from None


async def document(response: aiohttp.ClientResponse) -> Json:
    """The answer; a page instead of JSON comes from something on the way, or from who shuts us out for a while."""
    try:
        answer = await response.json(content_type=None)
    except ValueError:
        answer = None
    if isinstance(answer, dict):
        return answer
    if response.status >= 500:
        raise trouble(f"http {response.status}")
    if response.status >= 400:
        raise TemporaryTrouble(f"http {response.status}", pause=SHUT_OUT_S)
    raise Unsure("not json")


def _named(status: int, answer: Json) -> PlatformTrouble:
    """An error of the newer API."""
    code = str(answer.get("code") or answer.get("status") or f"http {status}")
    denied = answer.get("accessdenieddetail") or answer.get("accessDeniedDetail") or {}
    return trouble(code, "、".join(map(str, denied.get("requiredScopes", ()))))


def refuse_numbered(answer: Json) -> Json:
    """An answer of the older API, unless it is an error; 88 is only the envelope of one."""
    code = str(answer.get("errcode", 0))
    if code == "88":
        code = str(answer.get("sub_code") or "-1")
    if code == "0":
        return answer
    log.info(
        "dingtalk: errcode %s", code
    )  # whether it is worth a warning, and in which words, the caller knows
    raise trouble(code)
