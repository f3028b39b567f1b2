"""The fake 钉钉, whole: one organisation with one robot, in a chat with everybody and in one group."""

import json
import secrets
from collections.abc import Mapping
from urllib.parse import unquote

from aiohttp import web
from pydantic import SecretStr

from bot.config.sections import DingTalk
from bot.ground.exchange import Json
from bot.lab.dingtalk.answers import Answers
from bot.lab.dingtalk.api import FakeDingTalkApi
from bot.lab.dingtalk.gateway import CARD, ROBOT, Gateway
from bot.lab.dingtalk.visitors import Visitors
from bot.lab.phones import Bubble
from bot.lab.platform import Place, World

CORP, CLIENT, GROUP = "dingdemo0000000000000000000000000001", "dingdemoclient000001", "cidDemoGroup0001=="
SAYS = "dtmd://dingtalkclient/sendMessage?content="


class FakeDingTalk:
    """With credentials made up for this run."""

    name = "dingtalk"
    places = (Place(name, "钉钉"), Place(name, "钉钉群", GROUP))

    def __init__(self, world: World) -> None:
        secret = secrets.token_urlsafe(48)
        self.world, self.phones = world, world.phones.on(self.name)
        self.api = FakeDingTalkApi(CLIENT, secret, world, self.phones, frozenset({GROUP}))
        self.answers = Answers(self.phones, world.clock)
        self.visitors = Visitors(CORP, secret, world.people)
        self.gateway = Gateway(CLIENT, secret, world.clock, world.faults, again_s=5.0)
        self._address = ""

    def application(self) -> web.Application:
        app = web.Application(client_max_size=25 * 1024 * 1024)
        app.add_routes(
            [*self.api.routes(), *self.answers.routes(), *self.visitors.routes(), *self.gateway.routes()]
        )
        return app

    def section(self, address: str) -> DingTalk:
        self._address = address
        return DingTalk(
            enabled=True,
            client_id=CLIENT,
            client_secret=SecretStr(self.api.secret),
            corp_id=CORP,
            card_template="demo.schema",
            api_base=address,
            oapi_base=address,
        )

    async def opens(self, account: str, room: str) -> int:
        """Nobody is told of it."""
        return 200

    async def says(self, account: str, text: str, room: str) -> int:
        words = f" {text}" if room else text  # what stands before it is the robot's name, which is left out
        return await self.brings(account, room, {"msgtype": "text", "text": {"content": words}})

    async def shows(self, account: str, picture: str, room: str) -> int:
        return await self.brings(account, room, {"msgtype": "picture", "content": {"downloadCode": picture}})

    async def taps(self, bubble: Bubble, key: str, chosen: Mapping[str, list[str]]) -> int:
        """A button says something for its owner, or calls the robot, which may change the card."""
        if key.startswith(SAYS):
            text = unquote(key.removeprefix(SAYS))
            self.phones.show(bubble.account, "text", text, mine=True, room=bubble.room)
            return await self.says(bubble.account, text, bubble.room)
        pressed = {"cardPrivateData": {"actionIds": ["1"], "params": {"key": key}}}
        answer = await self.gateway.deliver(CARD, self.card_call(bubble, pressed))
        if answer is None:
            return 504
        values = (answer.get("response") or {}).get("cardData", {}).get("cardParamMap", {})
        if values.get("done"):
            bubble.done = values["done"]
            self.phones.changed(bubble)
        return 200

    def card_call(self, bubble: Bubble, pressed: Json) -> Json:
        return {
            "type": "actionCallback",
            "outTrackId": bubble.task_id,
            "corpId": CORP,
            "userId": bubble.account,
            "userIdType": 1,
            "spaceType": "IM_GROUP" if bubble.room else "IM_ROBOT",
            "spaceId": bubble.room or bubble.account,
            "content": dumped(pressed),
        }

    async def brings(self, account: str, room: str, said: Json) -> int:
        """A robot's post, as it comes over its connection. Who is not heard by anybody is lost."""
        post = self.post(account, room, said)
        self.world.traffic.append({"direction": "in", "xml": dumped(post)})
        return 200 if await self.gateway.deliver(ROBOT, post) is not None else 504

    def post(self, account: str, room: str, said: Json) -> Json:
        session, until = self.answers.open(account, room)
        now = round(self.world.clock().timestamp() * 1000)
        return {
            "conversationId": room or f"cid{account}==",
            "conversationType": "2" if room else "1",
            "chatbotCorpId": CORP,
            "senderCorpId": CORP,
            "chatbotUserId": "$:LWCP_v1:$robot",
            "msgId": f"msg{secrets.token_hex(12)}==",
            "senderNick": self.world.people.get(account, ""),
            "senderStaffId": account,
            "senderId": f"$:LWCP_v1:${account}",
            "robotCode": CLIENT,
            "createAt": now,
            "sessionWebhook": f"{self._address}/robot/sendBySession?session={session}",
            "sessionWebhookExpiredTime": round(until.timestamp() * 1000),
            **said,
        }

    def keep(self, name: str, data: bytes) -> str:
        return self.api.keep(name, data)

    def kept(self, id_: str) -> bytes | None:
        found = self.api.media.get(id_)
        return found[1] if found is not None else None

    def expire_tokens(self) -> None:
        self.api.expire_tokens()

    async def close(self) -> None:
        """Nothing of its own stays open."""


def dumped(document: Json) -> str:
    return json.dumps(document, ensure_ascii=False)
