"""What a robot's post says, as `Incoming`; the same body comes by HTTP and over the connection [dingtalk 5]."""

import json
import logging
import re
from collections.abc import Iterator, Mapping, Sequence
from datetime import datetime, timedelta
from typing import Any

from bot.chat import Address, Attachment, Incoming, Tap
from bot.config import DingTalk
from bot.ground.clock import from_stamp
from bot.ground.exchange import Json
from bot.platforms.dingtalk import PLATFORM

log = logging.getLogger(__name__)

GROUP = "2"
OVER_QUOTA = "20001"
LATEST = timedelta(hours=1)
"""The body is not signed: a time further off than this is nobody's."""
FILES = {"picture": "image", "file": "file", "video": "video"}
GREETING = "你好"
"""Who only calls the robot by its name wants to know what it can do."""

_EDGES = re.compile(r"^[\s\u200b-\u200f\u2060\ufeff]+|[\s\u200b-\u200f\u2060\ufeff]+$")
_CALLED = re.compile(r"^@\S+\s*")


def read_post(post: object, section: DingTalk, now: datetime) -> Sequence[Incoming]:
    """A text with pictures is several messages. None where it is not for us, or from somebody without an account here."""
    if not isinstance(post, dict) or not post.get("msgId"):
        log.warning("a post that is no message")
        return ()
    if str(post.get("errorCode", "")) == OVER_QUOTA:
        log.error("dingtalk delivers no messages until the month ends: the allowance is used up")
        return ()
    if not _is_ours(post, section) or not post.get("senderStaffId"):
        return ()
    chat = str(post.get("conversationId", "")) if str(post.get("conversationType")) == GROUP else ""
    address, at = Address(PLATFORM, str(post["senderStaffId"]), chat), _moment(post.get("createAt"), now)
    key = f"{PLATFORM}:{post['msgId']}"
    return [
        Incoming(f"{key}:{number}" if number else key, address, at, **said)
        for number, said in enumerate(_said(post, called=bool(chat)))
    ]


def read_tap(post: Any, message_id: str, section: DingTalk, now: datetime) -> Incoming | None:
    """A pressed button of a card from our template. What comes with it was on the phone: rights are asked anew."""
    try:
        pressed = json.loads(post["content"])["cardPrivateData"]["params"]["key"]
        account, card = str(post["userId"]), str(post["outTrackId"])
    except (KeyError, TypeError, ValueError):
        return None
    if section.corp_id and post.get("corpId") != section.corp_id:
        return None
    group = str(post.get("spaceId", "")) if post.get("spaceType") == "IM_GROUP" else ""
    address = Address(PLATFORM, account, group)
    return Incoming(f"{PLATFORM}:tap:{message_id}", address, now, tap=Tap(str(pressed), card))


def _is_ours(post: Mapping[str, object], section: DingTalk) -> bool:
    """Another organisation's, or another robot's, is none of our business [program 8]."""
    corporations = {post.get("chatbotCorpId"), post.get("senderCorpId")} - {None, ""}
    ours = corporations <= {section.corp_id} if section.corp_id else len(corporations) <= 1
    return ours and post.get("robotCode", section.robot) == section.robot


def _moment(stamp: object, now: datetime) -> datetime:
    written = str(stamp)
    at = from_stamp(int(written) / 1000) if re.fullmatch(r"[0-9]{12,14}", written) else now
    return at if abs(at - now) <= LATEST else now


def _said(post: Mapping[str, object], *, called: bool) -> Iterator[Json]:
    """What each message of the post consists of."""
    kind, content = post.get("msgtype"), post.get("content")
    parts = content if isinstance(content, dict) else {}
    if kind == "text":
        words = _words(post.get("text") if "text" in post else content)
        yield {"text": words or GREETING if called else words, "quoted": _quoted(post)}
    elif kind == "richText":
        yield from _mixed(parts.get("richText") or (), called=called)
    elif kind == "audio" and parts.get("recognition"):
        yield {"text": _words(parts["recognition"])}
    elif kind in FILES and parts.get("downloadCode"):
        name = str(parts.get("fileName") or "")
        yield {"attachment": Attachment(FILES[kind], str(parts["downloadCode"]), name)}
    else:  # answered all the same: nobody waits for nothing
        yield {"attachment": Attachment("voice" if kind == "audio" else "other", "")}


def _mixed(parts: Sequence[Mapping[str, object]], *, called: bool) -> Iterator[Json]:
    """First what was written, then each picture. In a group the robot's name stands before it."""
    words = _words("".join(str(part.get("text", "")) for part in parts))
    words = _CALLED.sub("", words) if called else words
    if words:
        yield {"text": words}
    for part in parts:
        if part.get("downloadCode"):
            yield {"attachment": Attachment("image", str(part["downloadCode"]))}


def _quoted(post: Mapping[str, object]) -> str:
    """The words of ours that were answered to. Nothing promises that they come along."""
    text = post.get("text")
    answered = text.get("repliedMsg") if isinstance(text, dict) else None
    if not isinstance(answered, dict) or answered.get("senderId") != post.get("chatbotUserId"):
        return ""
    return _words(answered["content"].get("text")) if isinstance(answered.get("content"), dict) else ""


def _words(text: object) -> str:
    """Without the blanks around it, of which there are many kinds."""
    written = text.get("content") if isinstance(text, dict) else text
    return _EDGES.sub("", written) if isinstance(written, str) else ""
