"""Each platform's envelope around a conversation: what is said has to arrive as it was said, what is answered to be shown as it was answered.

For sentences that are too many to be spoken over the wire: on the way in and out every word goes through the formats of all platforms, under their limits.
"""

import json
from collections.abc import Mapping
from dataclasses import replace
from typing import Any, Protocol
from unicodedata import normalize
from xml.sax.saxutils import escape

from bot.chat import Address, Attachment, Incoming, Reply
from bot.ground.clock import wall_clock
from bot.lab.aibot.chats import TEXT_LIMIT as MARKDOWN_LIMIT
from bot.lab.dingtalk.messages import checked, seen
from bot.lab.dingtalk.platform import FakeDingTalk
from bot.lab.platform import World
from bot.lab.wecom_rules import TEXT_LIMIT, check_card
from bot.platforms.dingtalk.cards import markdown
from bot.platforms.dingtalk.client import DingTalkClient
from bot.platforms.dingtalk.letters import FILES, read_post
from bot.platforms.dingtalk.messenger import DingTalkMessenger
from bot.platforms.dingtalk.sessions import Webhooks
from bot.platforms.neutral import neutral
from bot.platforms.wecom.aibot.letters import read_message
from bot.platforms.wecom.aibot.saying import rendered
from bot.platforms.wecom.client import WeComClient
from bot.platforms.wecom.letters import read_letter, read_xml
from bot.platforms.wecom.messenger import WeComMessenger
from bot.platforms.wecom.settings import WeComSettings


class Carrier(Protocol):
    """One platform's way there and back."""

    def brings(self, incoming: Incoming) -> Incoming:
        """What the bot reads of it."""
        ...

    def shows(self, to: Address, reply: Reply) -> bool:
        """Whether a phone shows the reply's words. Raises whatever the platform would refuse."""
        ...


class OfWeCom:
    def __init__(self) -> None:
        self._messenger = WeComMessenger(WeComClient(WeComSettings("ww", 1, "", "", "")))

    def brings(self, incoming: Incoming) -> Incoming:
        sent = incoming.attachment
        said = (
            {"MsgType": "text", "Content": incoming.text}
            if sent is None
            else {"MsgType": "link", "Title": sent.name, "Url": sent.media_id}
            if sent.kind == "link"
            else {"MsgType": sent.kind, "MediaId": sent.media_id, "FileName": sent.name}
        )
        head = {"FromUserName": incoming.address.user, "CreateTime": "1", "MsgId": "1"}
        xml = "".join(f"<{name}>{escape(value)}</{name}>" for name, value in (head | said).items())
        return read_letter(read_xml(f"<xml>{xml}</xml>".encode()))

    def shows(self, to: Address, reply: Reply) -> bool:
        document = json.loads(self._messenger.render(to, reply, "k"))
        for message in document["messages"]:
            if message["msgtype"] == "template_card":
                check_card(message["template_card"])
        texts = [m["text"]["content"] for m in document["twin"] or document["messages"]]
        return all(len(text.encode()) <= TEXT_LIMIT for text in texts) and "".join(texts) == neutral(
            reply.text
        )


class OfDingTalk:
    def __init__(self) -> None:
        self._fake = FakeDingTalk(World(wall_clock, {}, ""))
        self._section = self._fake.section("http://127.0.0.1").model_copy(update={"card_template": ""})
        sessions = Webhooks("http://127.0.0.1", wall_clock)
        self._messenger = DingTalkMessenger(DingTalkClient(self._section), self._section, sessions)

    def brings(self, incoming: Incoming) -> Incoming:
        sent = incoming.attachment
        if sent is not None and sent.kind == "link":
            return incoming  # it has no messages of that kind
        kinds = {ours: theirs for theirs, ours in FILES.items()}
        said: Mapping[str, Any] = (
            {"msgtype": "text", "text": {"content": incoming.text}}
            if sent is None
            else {
                "msgtype": kinds[sent.kind],
                "content": {"downloadCode": sent.media_id, "fileName": sent.name},
            }
        )
        post = self._fake.post(incoming.address.user, incoming.address.chat, dict(said))
        (read,) = read_post(post, self._section, wall_clock())
        return read

    def shows(self, to: Address, reply: Reply) -> bool:
        texts = []
        for step in json.loads(self._messenger.render(to, reply, "k"))["steps"]:
            if "upload" not in step:
                text, _ = seen(step["kind"], checked(step["kind"], step["with"]))
                texts.append(text)
        as_card, _ = seen("sampleMarkdown", {"text": markdown(reply.text)})
        return "".join(texts) in (neutral(reply.text), as_card)


class OfAibot:
    """企业微信智能机器人: the same people, by its other door."""

    def brings(self, incoming: Incoming) -> Incoming:
        sent, chat = incoming.attachment, incoming.address.chat
        if not incoming.text and (sent is None or sent.kind == "link"):
            return incoming  # it has no messages of that kind
        said: Mapping[str, Any] = (
            {"msgtype": "text", "text": {"content": f"{'@支部助手 ' if chat else ''}{incoming.text}"}}
            if sent is None
            else {"msgtype": sent.kind, sent.kind: {"url": sent.media_id}}
        )
        where = {"chattype": "group", "chatid": chat} if chat else {"chattype": "single"}
        body = {"msgid": "1", "from": {"userid": incoming.address.user}, **where, **said}
        (read,) = read_message(body, incoming.at)
        if sent is None or read.attachment is None:
            return read
        return replace(
            read, attachment=Attachment(sent.kind, json.loads(read.attachment.way)["url"], sent.name)
        )

    def shows(self, to: Address, reply: Reply) -> bool:
        document = rendered(reply)
        for message in document["messages"]:
            if message["msgtype"] == "template_card":
                check_card(message["template_card"])
        texts = [m["markdown"]["content"] for m in document["twin"] or document["messages"]]
        short = all(len(text.encode()) <= MARKDOWN_LIMIT for text in texts)
        return short and _read("".join(texts)) == _read(neutral(reply.text))


def _read(text: str) -> str:
    """But for the width of signs and blanks."""
    return "".join(normalize("NFKC", text).split())


CARRIERS: Mapping[str, Carrier] = {"wecom": OfWeCom(), "dingtalk": OfDingTalk(), "aibot": OfAibot()}


def carried(incoming: Incoming) -> Incoming:
    """The same, after every platform has brought it unchanged."""
    for name, carrier in CARRIERS.items():
        if incoming.tap is None:
            read = carrier.brings(incoming)
            assert (read.text.strip(), _sent(read)) == (incoming.text.strip(), _sent(incoming)), name
    return incoming


def shown(to: Address, reply: Reply) -> Reply:
    """The same, after every platform has shown it unchanged."""
    for name, carrier in CARRIERS.items():
        assert not reply or carrier.shows(to, reply), (name, reply.text)
    return reply


def _sent(incoming: Incoming) -> Attachment | None:
    """WeCom's pictures have no names, DingTalk's neither."""
    sent = incoming.attachment
    return sent and Attachment(sent.kind, sent.media_id, sent.name if sent.kind in ("file", "link") else "")
