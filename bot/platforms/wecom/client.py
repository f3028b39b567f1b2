"""WeCom's API on aiohttp: one refresh and one retry for a stale token, typed trouble, nothing secret in a log.

Every call raises `TemporaryTrouble` or `Undeliverable` and nothing else for what the platform or the network do.
"""

import asyncio
import json
from collections.abc import Callable, Mapping
from contextlib import AbstractAsyncContextManager
from datetime import timedelta
from types import TracebackType
from typing import Any, Self

import aiohttp

from bot.chat import TemporaryTrouble, Undeliverable
from bot.ground.clock import ahead_of
from bot.ground.exchange import Json
from bot.ground.outgoing import at_most, session
from bot.platforms.token import Token
from bot.platforms.wecom.codes import OK, STALE_TOKEN, trouble
from bot.platforms.wecom.settings import WeComSettings
from bot.platforms.wecom.standing import LastCalls

TIMEOUT = aiohttp.ClientTimeout(total=10, connect=5)
MEDIA_TIMEOUT = aiohttp.ClientTimeout(total=60, connect=5)
UNREACHABLE_PAUSE_S = 5.0
"""When nothing answers at all, everybody waits a little: each attempt costs more than a message."""
MAX_MEDIA = 20 * 1024 * 1024


class WeComClient:
    """One application. Use as an asynchronous context manager, or call `close`."""

    keeps = timedelta(days=3)
    """So long what was uploaded can be fetched [wecom 13]."""

    def __init__(self, settings: WeComSettings) -> None:
        self._settings = settings
        self._session: aiohttp.ClientSession | None = None
        self._token = Token(self._fetch_token, lambda: asyncio.get_running_loop().time())
        self.standing = LastCalls()

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        await self.close()

    async def close(self) -> None:
        if self._session is not None:
            await self._session.close()
            self._session = None

    # ------------------------------------------------------------------ calls

    async def send(self, message: Json) -> Json:
        """message/send [wecom 9]: the answer with msgid, response_code, invaliduser."""
        return await self._call(
            "POST", "message/send", json_body={**message, "agentid": self._settings.agent_id}
        )

    async def update_card(self, response_code: str, users: list[str], replace_name: str) -> None:
        """update_template_card [wecom 11]: the button of a card shows this text for these users. A code serves once."""
        await self._call(
            "POST",
            "message/update_template_card",
            json_body={
                "userids": users,
                "agentid": self._settings.agent_id,
                "response_code": response_code,
                "button": {"replace_name": replace_name},
            },
        )

    async def recall(self, message_id: str) -> None:
        """message/recall [wecom 12], within 24 hours."""
        await self._call("POST", "message/recall", json_body={"msgid": message_id})

    async def create_menu(self, menu: Json) -> None:
        await self._call(
            "POST", "menu/create", json_body=menu, params={"agentid": str(self._settings.agent_id)}
        )

    async def menu(self) -> Json:
        return await self._call("GET", "menu/get", params={"agentid": str(self._settings.agent_id)})

    async def user(self, account: str) -> Json:
        """user/get: userid, name, department and what else this application may see."""
        return await self._call("GET", "user/get", params={"userid": account})

    async def applications(self) -> list[Json]:
        """agent/list: agentid and name of those that the secret belongs to, which is one."""
        return list((await self._call("GET", "agent/list"))["agentlist"])

    async def application(self) -> Json:
        """agent/get: name, visible range, trusted domain, and whether it is closed."""
        return await self._call("GET", "agent/get", params={"agentid": str(self._settings.agent_id)})

    async def departments(self) -> list[Json]:
        """department/list: those within the application's range."""
        return list((await self._call("GET", "department/list")).get("department", ()))

    async def users(self, department: int) -> list[Json]:
        """user/simplelist: userid, name and departments of who belongs to one."""
        answer = await self._call("GET", "user/simplelist", params={"department_id": str(department)})
        return list(answer.get("userlist", ()))

    async def visitor(self, code: str) -> Json:
        """auth/getuserinfo [wecom 17]: `userid` of a member, `openid` of anybody else. A code serves once."""
        return await self._call("GET", "auth/getuserinfo", params={"code": code})

    async def upload(self, kind: str, name: str, data: bytes) -> str:
        """media/upload [wecom 13]: the media id, good for three days. `kind` is image, voice, video or file."""

        def form() -> aiohttp.FormData:
            # RFC 2231 file names are not understood: the name goes as raw UTF-8
            made = aiohttp.FormData(quote_fields=False)
            made.add_field("media", data, filename=name, content_type="application/octet-stream")
            return made

        answer = await self._call("POST", "media/upload", params={"type": kind}, form=form)
        return str(answer["media_id"])

    async def media(self, media_id: str) -> bytes:
        """media/get: the bytes of what somebody sent; at most 20 MiB."""
        token = await self._token.get()
        async with self._request(
            "GET", "media/get", {"media_id": media_id, "access_token": token}, MEDIA_TIMEOUT
        ) as got:
            if "json" in got.content_type or got.content_type == "text/plain":
                answer = await got.json(content_type=None)
                raise trouble(int(answer.get("errcode", -1)), answer)
            data = await at_most(got.content, MAX_MEDIA + 1)
            if len(data) > MAX_MEDIA:
                raise Undeliverable("media_too_large")
            return data

    # ------------------------------------------------------------------ the way there

    async def _call(
        self,
        method: str,
        path: str,
        *,
        json_body: Json | None = None,
        params: Mapping[str, str] | None = None,
        form: object = None,
    ) -> Json:
        with self.standing:
            token = await self._token.get()
            answer = await self._once(method, path, token, json_body, params, form)
            if answer["errcode"] in STALE_TOKEN:
                token = await self._token.refresh(token)
                answer = await self._once(method, path, token, json_body, params, form)
            if answer["errcode"] != OK:
                raise trouble(answer["errcode"], answer)
            return answer

    async def _once(
        self,
        method: str,
        path: str,
        token: str,
        json_body: Json | None,
        params: Mapping[str, str] | None,
        form: Any,
    ) -> Json:
        query = {**(params or {}), "access_token": token}
        data = (
            json.dumps(json_body, ensure_ascii=False).encode()
            if json_body is not None
            else form()
            if form
            else None
        )
        headers = {"Content-Type": "application/json; charset=utf-8"} if json_body is not None else None
        timeout = MEDIA_TIMEOUT if form else TIMEOUT
        async with self._request(method, path, query, timeout, data=data, headers=headers) as got:
            return await _document(got)

    async def _fetch_token(self) -> tuple[str, float]:
        query = {"corpid": self._settings.corp_id, "corpsecret": self._settings.secret}
        async with self._request("GET", "gettoken", query, TIMEOUT) as got:
            answer = await _document(got)
        if answer["errcode"] != OK:
            raise trouble(answer["errcode"], answer)
        return str(answer["access_token"]), float(answer.get("expires_in", 7200))

    def _request(
        self,
        method: str,
        path: str,
        query: Mapping[str, str],
        timeout: aiohttp.ClientTimeout,
        **more: Any,
    ) -> "_Call":
        if self._session is None:
            self._session = session(self._settings.proxy)
        url = f"{self._settings.api_base}/cgi-bin/{path}"
        request = self._session.request(
            method, url, params=query, timeout=timeout, allow_redirects=False, **more
        )
        return _Call(request, self._compare_clocks)

    def _compare_clocks(self, response: aiohttp.ClientResponse) -> None:
        self.standing.ahead_s = ahead_of(response.headers.get("Date", ""))


class _Call:
    """One request; what the network does becomes trouble without its address, for that carries the token."""

    def __init__(
        self,
        request: AbstractAsyncContextManager[aiohttp.ClientResponse],
        answered: Callable[[aiohttp.ClientResponse], None],
    ) -> None:
        self._request, self._answered = request, answered

    async def __aenter__(self) -> aiohttp.ClientResponse:
        try:
            response: aiohttp.ClientResponse = await self._request.__aenter__()
        except (aiohttp.ClientError, TimeoutError, OSError) as error:
            raise TemporaryTrouble(type(error).__name__, pause=UNREACHABLE_PAUSE_S) from None
        self._answered(response)
        if response.status != 200:
            await self._request.__aexit__(None, None, None)
            raise TemporaryTrouble(f"http {response.status}")
        return response

    async def __aexit__(self, *failure: Any) -> None:
        await self._request.__aexit__(*failure)
        if isinstance(failure[1], (aiohttp.ClientError, TimeoutError)):
            raise TemporaryTrouble(type(failure[1]).__name__) from None


async def _document(response: aiohttp.ClientResponse) -> Json:
    try:
        answer = await response.json(content_type=None)
        return {**answer, "errcode": int(answer.get("errcode", 0))}
    except (ValueError, TypeError, AttributeError):
        raise TemporaryTrouble("not json") from None
