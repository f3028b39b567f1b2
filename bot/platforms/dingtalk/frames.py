"""What comes over the connection, and how each of it is acknowledged [dingtalk 2]."""

import json
import logging
from typing import Any

from bot.chat import TemporaryTrouble
from bot.config import DingTalk
from bot.ground.exchange import Json
from bot.platforms.dingtalk.hearing import Hearing

log = logging.getLogger(__name__)

ROBOT, CARD = "/v1.0/im/bot/messages/get", "/v1.0/card/instances/callback"
SUBSCRIPTIONS = [{"type": "CALLBACK", "topic": ROBOT}, {"type": "CALLBACK", "topic": CARD}]
"""Only what is acted upon: everything else would be counted as well."""


def read_frame(text: str) -> Json:
    """Empty where it is none."""
    frame = _parsed(text)
    return frame if isinstance(frame, dict) and isinstance(frame.get("headers"), dict) else {}


def asks_to_leave(frame: Json) -> bool:
    """The platform is about to close this connection."""
    return frame.get("type") == "SYSTEM" and frame["headers"].get("topic") == "disconnect"


async def acknowledged(frame: Json, hearing: Hearing, section: DingTalk) -> Json | None:
    """The frame to send back. None where none is expected, or nothing is durable: then it shall come again."""
    kind, headers, data = frame.get("type"), frame.get("headers", {}), _parsed(frame.get("data"))
    if kind == "SYSTEM":
        return _ack(headers, data) if headers.get("topic") == "ping" else None
    if kind == "EVENT":  # not asked for, so nothing waits for it
        ours = headers.get("eventCorpId", section.corp_id) == section.corp_id or not section.corp_id
        return _ack(headers, {"status": "SUCCESS", "message": "ok" if ours else "ignored"})
    if kind != "CALLBACK":
        return None
    try:
        return await _called_back(headers, data, hearing)
    except TemporaryTrouble as trouble:
        log.warning("message not yet durable: %s", trouble.code)
        return None


async def _called_back(headers: Json, data: object, hearing: Hearing) -> Json:
    if headers.get("topic") == ROBOT:
        await hearing.all_of(data)
        return _ack(headers, {"response": None})
    if headers.get("topic") == CARD:
        return _ack(headers, {"response": await hearing.tap(data, str(headers.get("messageId", "")))})
    return _ack(headers, {"response": None}, 404, "topic not found")


def _ack(headers: Json, data: object, code: int = 200, words: str = "OK") -> Json:
    return {
        "code": code,
        "headers": {"contentType": "application/json", "messageId": headers.get("messageId", "")},
        "message": words,
        "data": json.dumps(data, ensure_ascii=False),
    }


def _parsed(text: object) -> Any:
    try:
        return json.loads(text) if isinstance(text, str) else None
    except ValueError:
        return None
