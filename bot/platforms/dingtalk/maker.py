"""One application with a robot, put together as its section of the configuration describes it."""

from collections.abc import Mapping

from bot.config import DingTalk
from bot.ground.clock import Clock
from bot.ground.diagnosis import Diagnosis
from bot.ground.exchange import Json
from bot.platforms import Conversation, Platform
from bot.platforms.dingtalk import PLATFORM
from bot.platforms.dingtalk.client import DingTalkClient
from bot.platforms.dingtalk.door import DingTalkDoor
from bot.platforms.dingtalk.frames import acknowledged
from bot.platforms.dingtalk.hearing import Hearing
from bot.platforms.dingtalk.login import DingTalkLogin
from bot.platforms.dingtalk.messenger import DingTalkMessenger
from bot.platforms.dingtalk.refusals import refused_step
from bot.platforms.dingtalk.sessions import Webhooks
from bot.platforms.dingtalk.stream import Stream


def make(section: DingTalk, conversation: Conversation, clock: Clock) -> Platform:
    client = DingTalkClient(section)
    sessions = Webhooks(section.oapi_base, clock)
    hearing = Hearing(section, conversation, sessions, clock)

    async def acknowledge(frame: Json) -> Json | None:
        return await acknowledged(frame, hearing, section)

    stream = Stream(client, section, acknowledge)

    async def look() -> Mapping[str, Diagnosis]:
        refused = client.refusal or stream.refusal
        return {PLATFORM: refused_step(refused, section)} if refused else {}

    by_http = section.mode == "http"
    return Platform(
        postman=DingTalkMessenger(client, section, sessions),
        source=client,
        routes=DingTalkDoor(section, hearing, clock).routes() if by_http else (),
        close=client.close,
        login=DingTalkLogin(client, section),
        hold=None if by_http else stream.hold,
        look=look,
    )
