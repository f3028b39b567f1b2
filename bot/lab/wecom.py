"""The fake 企业微信, whole: its servers, its callbacks, and what its members do."""

import secrets
from collections.abc import Mapping

from aiohttp import web
from pydantic import SecretStr

from bot.config.sections import WeCom
from bot.lab.deliverer import Deliverer, selected
from bot.lab.phones import Bubble
from bot.lab.platform import Place, World
from bot.lab.sealing import Sealing
from bot.lab.wecom_api import FakeApi

CORP, AGENT = "wwdemo00000000001", 1000001


class FakeWeCom:
    """One application, with credentials made up for this run."""

    name = "wecom"
    places = (Place(name, "企业微信"),)

    def __init__(self, world: World) -> None:
        self._token, self._aes_key = secrets.token_hex(12), secrets.token_hex(21) + "a"
        self._phones = world.phones.on(self.name)
        self._api = FakeApi(
            CORP, AGENT, secrets.token_hex(16), world.people, self._phones, world.clock, world.faults
        )
        self._deliverer = Deliverer(
            f"{world.bot}/wecom/callback",
            CORP,
            AGENT,
            Sealing(self._token, self._aes_key, CORP),
            self._phones,
            world.clock,
            world.faults,
            world.traffic,
        )

    def application(self) -> web.Application:
        return self._api.application()

    def section(self, address: str) -> WeCom:
        return WeCom(
            enabled=True,
            corp_id=CORP,
            agent_id=AGENT,
            secret=SecretStr(self._api.secret),
            token=SecretStr(self._token),
            encoding_aes_key=SecretStr(self._aes_key),
            api_base=address,
        )

    async def opens(self, account: str, _room: str) -> int:
        return await self._deliverer.event(account, "enter_agent", {"EventKey": ""})

    async def says(self, account: str, text: str, _room: str) -> int:
        return await self.brings(account, "text", {"Content": text})

    async def taps(self, bubble: Bubble, key: str, chosen: Mapping[str, list[str]]) -> int:
        """A tap on a card: a fresh response code each time."""
        card = bubble.card or {}
        fields = {
            "EventKey": key,
            "TaskId": bubble.task_id,
            "CardType": str(card.get("card_type", "")),
            "ResponseCode": self._api.new_code(bubble),
        }
        label = next((b["text"] for b in card.get("button_list", []) if b["key"] == key), "提交")
        self._phones.show(bubble.account, "note", f"按下“{label}”", mine=True)
        status = await self._deliverer.event(bubble.account, "template_card_event", fields, selected(chosen))
        if not bubble.done:
            bubble.done = label
            self._phones.changed(bubble)
        return status

    async def shows(self, account: str, picture: str, _room: str) -> int:
        fields = {"PicUrl": f"https://wework.example/pic/{picture}", "MediaId": picture}
        return await self.brings(account, "image", fields)

    async def brings(self, account: str, kind: str, fields: Mapping[str, str]) -> int:
        """A member's message of any kind."""
        return await self._deliverer.message(account, kind, fields)

    def keep(self, name: str, data: bytes) -> str:
        return self._api.keep(name, data)

    def kept(self, id_: str) -> bytes | None:
        found = self._api.media.get(id_)
        return found.data if found is not None else None

    def expire_tokens(self) -> None:
        self._api.expire_tokens()

    async def close(self) -> None:
        await self._deliverer.close()
