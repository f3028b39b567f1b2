"""The AI bot put together, alone or beside an application."""

from collections.abc import Mapping
from dataclasses import replace
from functools import partial

from bot.config import WeCom
from bot.ground.clock import Clock
from bot.ground.diagnosis import Diagnosis
from bot.platforms import Owing, Platform
from bot.platforms.wecom.aibot.door import AibotDoor
from bot.platforms.wecom.aibot.holding import Holder
from bot.platforms.wecom.aibot.media import EitherSource, Media
from bot.platforms.wecom.aibot.messenger import AibotMessenger
from bot.platforms.wecom.aibot.mouth import Speech
from bot.platforms.wecom.aibot.settings import aibot_settings_of


def with_bot(application: Platform | None, section: WeCom, conversation: Owing, clock: Clock) -> Platform:
    speech = Speech(Media(section.proxy.get_secret_value()))
    door = AibotDoor(conversation, speech, clock)
    holder = Holder(aibot_settings_of(section), door.take)
    if application is not None:
        return _beside(application, holder, speech.media)
    return Platform(
        AibotMessenger(speech, lambda: holder.line),
        speech.media,
        routes=(),
        close=speech.media.close,
        login=None,
        hold=holder.hold,
        here=lambda: holder.line is not None,
        look=partial(_look, holder),
    )


async def _look(holder: Holder) -> Mapping[str, Diagnosis]:
    return {"aibot": holder.wrong} if holder.wrong is not None else {}


def _beside(application: Platform, holder: Holder, media: Media) -> Platform:
    async def close() -> None:
        await media.close()
        await application.close()

    async def look() -> Mapping[str, Diagnosis]:
        known = await application.look() if application.look is not None else {}
        return {**known, **await _look(holder)}

    source = EitherSource(application.source, media)
    return replace(application, source=source, close=close, hold=holder.hold, look=look)
