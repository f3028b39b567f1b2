"""What the bot asks of DingTalk, call by call."""

from datetime import timedelta
from io import BytesIO
from ipaddress import ip_address
from urllib.parse import urlsplit

import aiohttp

from bot.chat import Undeliverable
from bot.ground.exchange import Json
from bot.platforms.dingtalk.codes import trouble
from bot.platforms.dingtalk.signature import tap_secret
from bot.platforms.dingtalk.wire import (
    MEDIA_TIMEOUT,
    PLAIN,
    Wire,
    asked,
    document,
    json_body,
    refuse_numbered,
)

MAX_MEDIA = 20 * 1024 * 1024


class DingTalkClient(Wire):
    keeps = timedelta(hours=24)
    """How long a file can be fetched is not said; it is asked for at once, and for a day."""

    async def say(self, user: str, chat: str, kind: str, parameters: str) -> str:
        """A robot's message to one person or to a group [dingtalk 6]. Returns its id."""
        message = {"robotCode": self.section.robot, "msgKey": kind, "msgParam": parameters}
        if chat:
            sent = await self.api("robot/groupMessages/send", {**message, "openConversationId": chat})
        else:
            sent = await self.api("robot/oToMessages/batchSend", {**message, "userIds": [user]})
        if sent.get("invalidStaffIdList"):
            raise trouble("staffId.notExisted")
        if sent.get("flowControlledStaffIdList"):
            raise trouble("flow")
        return str(sent.get("processQueryKey", ""))

    async def deliver_card(self, card: Json) -> str:
        """A card from the unit's template; one that is there already was delivered by an earlier attempt."""
        try:
            answer = await self.api("card/instances/createAndDeliver", card)
        except Undeliverable as refused:
            if refused.code != "param.cardAlreadyExist":
                raise
            return str(card["outTrackId"])
        delivered = answer.get("result", {}).get("deliverResults", ())
        if not all(one.get("success") for one in delivered):
            raise trouble("systemBusy")
        return str(card["outTrackId"])

    async def register_taps(self, route: str) -> None:
        """Where taps on cards are to be posted, and what they are signed with."""
        secret = tap_secret(self.section.client_secret.get_secret_value())
        where = {"callbackRouteKey": route, "callbackUrl": self.section.card_callback}
        await self.api("card/callbacks/register", {**where, "apiSecret": secret, "forceUpdate": True})

    async def answer_session(self, address: str, message: Json) -> None:
        """Answer by the address that came with a message [dingtalk 7]; whether it is one, the caller has seen to."""
        async with asked(self.session.post(address, **json_body(message), **PLAIN)) as got:
            refuse_numbered(await document(got))

    async def upload(self, kind: str, name: str, data: bytes) -> str:
        """A picture or file to be sent, by its media id."""

        def form() -> Json:
            made = aiohttp.FormData(quote_fields=False)
            made.add_field("media", BytesIO(data), filename=name, content_type="application/octet-stream")
            return {"data": made}

        return str((await self.oapi("media/upload", form, type=kind))["media_id"])

    async def media(self, media_id: str) -> bytes:
        """What somebody sent, by its download code; at most 20 MiB."""
        wanted = {"downloadCode": media_id, "robotCode": self.section.robot}
        address = str((await self.api("robot/messageFiles/download", wanted)).get("downloadUrl", ""))
        if not self._is_outside(address):
            raise Undeliverable("media_address")
        async with asked(self.session.get(address, timeout=MEDIA_TIMEOUT, allow_redirects=False)) as got:
            if got.status != 200:
                raise trouble(f"http {got.status}")
            data = bytearray()
            async for piece in got.content.iter_chunked(64 * 1024):
                data += piece
                if len(data) > MAX_MEDIA:
                    raise Undeliverable("media_too_large")
            return bytes(data)

    async def visitor(self, code: str) -> str:
        """Whose code a browser brought; empty for somebody of another organisation [dingtalk 12]."""
        section = self.section
        credentials = {
            "clientId": section.client_id,
            "clientSecret": section.client_secret.get_secret_value(),
        }
        wanted = {**credentials, "code": code, "grantType": "authorization_code"}
        granted = await self.plain("POST", "oauth2/userAccessToken", wanted, "")
        if section.corp_id and granted.get("corpId", section.corp_id) != section.corp_id:
            return ""
        person = await self.plain("GET", "contact/users/me", None, str(granted["accessToken"]))
        try:
            known = await self.oapi("topapi/user/getbyunionid", {"unionid": person["unionId"]})
        except Undeliverable:
            return ""
        return str(known.get("result", {}).get("userid", ""))

    async def check_credentials(self) -> None:
        """Raises TemporaryTrouble when the platform does not take id and secret, or is not there."""
        await self._token.get()

    async def open_connection(self, wanted: Json) -> tuple[str, str]:
        """The address and the ticket of a connection of our own [dingtalk 1]."""
        section = self.section
        credentials = {
            "clientId": section.client_id,
            "clientSecret": section.client_secret.get_secret_value(),
        }
        opened = await self.plain("POST", "gateway/connections/open", {**credentials, **wanted}, "")
        return str(opened.get("endpoint", "")), str(opened.get("ticket", ""))

    async def user(self, account: str) -> Json:
        """topapi/v2/user/get: name, departments and what else the application may see. Not metered."""
        found = await self.oapi("topapi/v2/user/get", {"userid": account, "language": "zh_CN"})
        return dict(found.get("result", {}))

    def _is_outside(self, address: str) -> bool:
        """Files lie on the platform's servers, never on a machine of our own network, unless the platform does."""
        parts = urlsplit(address)
        host = parts.hostname or ""
        if parts.scheme not in ("http", "https") or not host:
            return False
        if host == urlsplit(self.section.api_base).hostname:
            return True
        try:
            return ip_address(host).is_global
        except ValueError:
            return "." in host
