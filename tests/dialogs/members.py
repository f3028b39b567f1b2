"""What a member does on his phone, as each fake platform brings it to the bot in the real protocol."""

from collections.abc import Awaitable, Callable, Mapping
from typing import Any

from bot.chat import Attachment, Incoming
from bot.lab.aibot.platform import CALLED, FakeAibot
from bot.lab.dingtalk.platform import FakeDingTalk
from bot.lab.wecom import FakeWeCom

END = b"%%EOF"


def content(sent: Attachment) -> bytes:
    """As large as a photo: it does not come in one piece."""
    return b"%PDF-1.7 " + sent.media_id.encode() + bytes(600_000) + END


async def on_wecom(fake: FakeWeCom, said: Incoming) -> bool:
    account, sent = said.address.user, said.attachment
    if sent is None:
        return await fake.says(account, said.text, "") == 200
    if sent.kind == "link":
        return await fake.brings(account, "link", {"Title": sent.name, "Url": sent.media_id}) == 200
    kept = fake.keep(sent.name, content(sent))
    if sent.kind == "image":
        return await fake.shows(account, kept, "") == 200
    return await fake.brings(account, "file", {"MediaId": kept, "FileName": sent.name}) == 200


async def on_aibot(fake: FakeAibot, said: Incoming) -> bool:
    account, room, sent = said.address.user, said.address.chat, said.attachment
    if said.event:
        return await fake.socket.enter(account)
    if sent is not None:
        offered = fake.socket.files.offered(fake.keep(sent.name, content(sent)))
        return await fake.socket.message(account, {"msgtype": sent.kind, sent.kind: offered}, room)
    quote = {"quote": _text(said.quoted)} if said.quoted else {}
    return await fake.socket.message(
        account, _text(f"{CALLED} {said.text}" if room else said.text) | quote, room
    )


async def on_dingtalk(fake: FakeDingTalk, said: Incoming) -> bool:
    account, room, sent = said.address.user, said.address.chat, said.attachment
    if said.quoted:
        quote = {"msgType": "text", "senderId": "$:LWCP_v1:$robot", "content": {"text": said.quoted}}
        return await fake.brings(account, room, _text(said.text, isReplyMsg=True, repliedMsg=quote)) == 200
    if sent is None:
        return await fake.says(account, said.text, room) == 200
    kept = fake.keep(sent.name, content(sent))
    if sent.kind == "image":
        return await fake.shows(account, kept, room) == 200
    file = {"msgtype": "file", "content": {"downloadCode": kept, "fileName": sent.name}}
    return await fake.brings(account, room, file) == 200


def _text(words: str, **more: object) -> dict[str, Any]:
    return {"msgtype": "text", "text": {"content": words, **more}}


BRINGS: Mapping[str, Callable[[Any, Incoming], Awaitable[bool]]] = {
    "wecom": on_wecom,
    "aibot": on_aibot,
    "dingtalk": on_dingtalk,
}
"""By the fake's name; True where the bot took it."""


def exists(door: str, said: Incoming) -> bool:
    """Only an application is passed articles, only an AI bot greets; an application has neither groups nor quotations."""
    if said.attachment is not None and said.attachment.kind == "link":
        return door == "wecom"
    if said.event:
        return door == "aibot"
    return door != "wecom" or not (said.address.chat or said.quoted)
