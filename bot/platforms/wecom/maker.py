"""The platform's doors, put together as its section of the configuration describes them.

An application reaches everybody and tells who sits before a browser, but has to be reached from outside. An AI bot needs
only a connection of ours, and may speak only where somebody has written to it. With both, an answer goes back the way its
question came, and everything else goes out by the application.
"""

import asyncio
from collections.abc import Callable, Mapping
from contextlib import suppress

from bot.chat import PlatformTrouble
from bot.config import WeCom
from bot.ground.clock import Clock
from bot.ground.diagnosis import Diagnosis
from bot.platforms import Conversation, Owing, Platform
from bot.platforms.wecom.callback import WeComDoor
from bot.platforms.wecom.client import WeComClient
from bot.platforms.wecom.login import WeComLogin
from bot.platforms.wecom.messenger import WeComMessenger
from bot.platforms.wecom.settings import WeComSettings


def make(section: WeCom, conversation: Owing, clock: Clock) -> Platform:
    if not section.has_bot:
        return _application(section, conversation, clock)
    from bot.platforms.wecom.aibot.maker import with_bot  # here: a unit without one does not load it

    application = _application(section, conversation, clock) if section.has_app else None
    return with_bot(application, section, conversation, clock)


def _application(section: WeCom, conversation: Conversation, clock: Clock) -> Platform:
    settings = settings_of(section)
    client = WeComClient(settings)
    messenger = WeComMessenger(
        client, plain_text_only=section.plain_text_only, per_day=section.daily_messages
    )
    door = WeComDoor(settings, conversation, clock, _card_settler(client), client.standing)

    async def look() -> Mapping[str, Diagnosis]:
        return await client.standing.look(client.application, section.api_base, section.max_skew_s)

    return Platform(messenger, client, door.routes(), client.close, WeComLogin(client, settings), look=look)


def settings_of(section: WeCom) -> WeComSettings:
    return WeComSettings(
        corp_id=section.corp_id,
        agent_id=section.agent_id,
        secret=section.secret.get_secret_value(),
        token=section.token.get_secret_value(),
        encoding_aes_key=section.encoding_aes_key.get_secret_value(),
        api_base=section.api_base,
        proxy=section.proxy.get_secret_value(),
        callback_path=section.callback_path,
        passive_wait_s=section.passive_wait_s,
        max_skew_s=section.max_skew_s,
    )


def _card_settler(client: WeComClient) -> Callable[[str, str, str], None]:
    """Grey a tapped card beside the answer; when that fails the card is merely still tappable, and says so."""
    under_way: set[asyncio.Task[None]] = set()

    async def update(code: str, account: str, label: str) -> None:
        with suppress(PlatformTrouble):
            await client.update_card(code, [account], label)

    def settle(code: str, account: str, label: str) -> None:
        task = asyncio.create_task(update(code, account, label))
        under_way.add(task)
        task.add_done_callback(under_way.discard)

    return settle
