"""DingTalk's ways in against the protocol's vectors: real HTTP on loopback, real signatures and seals."""

import json
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager
from io import BytesIO
from pathlib import Path
from typing import Any

import aiohttp
import pytest
from aiohttp import web
from aiohttp.test_utils import TestServer
from pydantic import SecretStr, ValidationError

from bot.chat import Incoming, Reply
from bot.config import DingTalk
from bot.ground.clock import from_stamp
from bot.platforms.dingtalk.door import DingTalkDoor
from bot.platforms.dingtalk.events import BadEvent, EventSeal
from bot.platforms.dingtalk.frames import acknowledged, asks_to_leave, read_frame
from bot.platforms.dingtalk.hearing import Hearing
from bot.platforms.dingtalk.sessions import Webhooks, is_safe
from bot.platforms.dingtalk.signature import sign
from tests.platforms.test_wecom_door import Listener

VECTORS: dict[str, Any] = json.loads(
    (Path(__file__).parent / "dingtalk_vectors.json").read_text(encoding="utf-8")
)
GIVEN = VECTORS["config"]
SECTION = DingTalk(
    enabled=True,
    client_id=GIVEN["client_id"],
    client_secret=SecretStr(GIVEN["client_secret"]),
    corp_id=GIVEN["corp_id"],
    mode="http",
    event_token=SecretStr(GIVEN["event_token"]),
    event_aes_key=SecretStr(GIVEN["event_aes_key"]),
)


def hearing(listener: Listener, now_ms: int) -> Hearing:
    def clock() -> Any:
        return from_stamp(now_ms / 1000)

    return Hearing(SECTION, listener, Webhooks(SECTION.oapi_base, clock), clock)


@asynccontextmanager
async def door(listener: Listener, now_ms: int = 1_760_000_000_000) -> AsyncIterator[Callable[..., Any]]:
    app = web.Application(client_max_size=1024 * 1024)
    app.add_routes(
        DingTalkDoor(SECTION, hearing(listener, now_ms), lambda: from_stamp(now_ms / 1000)).routes()
    )
    async with TestServer(app) as server, aiohttp.ClientSession() as session:

        async def knock(path: str, **post: Any) -> tuple[int, Any]:
            async with session.post(f"http://{server.host}:{server.port}{path}", **post) as answer:
                text = await answer.text()
                return answer.status, json.loads(text) if answer.status == 200 else text

        yield knock


async def post(listener: Listener, vector: dict[str, Any]) -> tuple[int, Any]:
    async with door(listener, vector["now_ms"]) as knock:
        answer: tuple[int, Any] = await knock(
            "/dingtalk/robot", data=BytesIO(vector["body_text"].encode()), headers=vector["headers"]
        )
        return answer


@pytest.mark.parametrize("vector", VECTORS["robot_http"], ids=lambda v: v["id"])
async def test_posts_are_let_in_and_read(vector: dict[str, Any]) -> None:
    listener, expected = Listener(), vector["expect"]

    status, _ = await post(listener, vector)

    said = expected.get("message", {})
    if not expected["authentic"]:
        assert (status, listener.heard) == (403, [])
    elif said.get("kind") == "malformed":
        assert (status in (200, 400), listener.heard) == (True, [])
    elif said.get("kind") == "over_quota" or said.get("user_id", "") is None:  # nothing, or nobody of ours
        assert (status, listener.heard) == (200, [])
    else:
        assert status == 200
        assert {heard.address.user for heard in listener.heard} == {"staff001"} or said[
            "user_id"
        ] == "staff999"
        assert {bool(heard.address.chat) for heard in listener.heard} == {said.get("conversation") == "group"}
        assert not said or told(listener.heard) == meant(said)


def told(heard: list[Incoming]) -> list[str]:
    """What was said: words, else the handle or the kind of what was sent."""
    return [
        one.text or (one.attachment.media_id or one.attachment.kind if one.attachment else "")
        for one in heard
    ]


def meant(said: dict[str, Any]) -> list[str]:
    """As the vector reads it. Who only calls the robot greets it; the robot's name is not what he says."""
    files = {"file": ["dcTest7"], "video": ["dcTest6"], "unsupported": ["other"]}
    words = (said.get("text") or "").removeprefix("@党务助手").strip()
    if said["kind"] in files:
        return files[said["kind"]]
    if not words and "pictures" not in said:
        return ["voice" if said["kind"] == "audio" else "你好"]
    return [*([words] if words else []), *said.get("pictures", [])]


async def test_what_is_answered_to_comes_along() -> None:
    listener = Listener()
    await post(listener, next(v for v in VECTORS["robot_http"] if v["id"] == "robot-reply-quote"))
    assert [(heard.text, heard.quoted) for heard in listener.heard] == [("确认", "请确认整改项 12")]


async def test_a_post_that_comes_again_is_one_message() -> None:
    listener = Listener()
    for step in VECTORS["robot_http_duplicates"]:
        before = len(listener.heard)
        await post(listener, step["post"])
        assert (len(listener.heard) > before) is (step["expect"] == "processed"), step["step"]


async def test_the_answer_is_given_with_the_response_and_members_words_make_no_link() -> None:
    listener = Listener(Reply("张明说：[点这里](dtmd://x)"))

    _, answer = await post(listener, VECTORS["robot_http"][0])

    assert answer == {"msgtype": "text", "text": {"content": "张明说：[点这里]（dtmd：//x)"}}


async def test_a_post_that_is_too_large_is_not_read() -> None:
    given = VECTORS["robot_http"][0]
    status, _ = await post(Listener(), {**given, "body_text": given["body_text"] + " " * 1024 * 1024})
    assert status == 413


async def test_a_message_that_is_not_durable_is_not_acknowledged() -> None:
    status, _ = await post(Listener(trouble="busy"), VECTORS["robot_http"][0])
    assert status == 503


@pytest.mark.parametrize("sample", VECTORS["robot_sign_samples"], ids=lambda s: s["timestamp"])
def test_signatures_are_the_platforms(sample: dict[str, str]) -> None:
    assert sign(sample["timestamp"], sample["secret"]) == sample["sign_base64"]


@pytest.mark.parametrize("given", VECTORS["session_webhook_urls"], ids=lambda g: g.get("why", g["url"]))
def test_only_the_platforms_own_address_is_answered(given: dict[str, Any]) -> None:
    assert is_safe(given["url"], "https://oapi.dingtalk.com") is given["usable"]


# ---------------------------------------------------------------------- events


@pytest.mark.parametrize("vector", VECTORS["event_http"], ids=lambda v: v["id"])
async def test_events_are_opened_or_refused(vector: dict[str, Any]) -> None:
    seal = EventSeal(GIVEN["event_token"], GIVEN["event_aes_key"], GIVEN["event_owner_keys"])
    try:
        body = json.loads(vector["body_text"])
    except ValueError:
        body = None
    try:
        opened = seal.open(vector["query"], body)
    except BadEvent:
        opened = None
    async with door(Listener()) as knock:
        status, _ = await knock("/dingtalk/events", params=vector["query"], data=vector["body_text"].encode())

    expected = vector["expect"]
    assert opened == expected.get("event")
    assert status == (200 if expected["accept"] else 403)


@pytest.mark.parametrize(
    "sample",
    [sample for sample in VECTORS["event_official_samples"] if sample["plaintext"].startswith("{")],
    ids=lambda sample: sample["token"],
)
def test_the_platforms_own_samples_are_opened(sample: dict[str, str]) -> None:
    seal = EventSeal(sample["token"], sample["aes_key"], [sample["owner"]])
    query = {name: sample[name] for name in ("msg_signature", "timestamp", "nonce")}
    assert seal.open(query, {"encrypt": sample["encrypt"]}) == json.loads(sample["plaintext"])


@pytest.mark.parametrize("given", VECTORS["event_config_invalid"], ids=lambda given: given["reason"])
def test_a_key_or_token_that_cannot_be_is_refused_at_the_start(given: dict[str, str]) -> None:
    (name, value), *_ = given.items()
    with pytest.raises(ValidationError, match="钉钉后台"):
        DingTalk.model_validate({f"event_{name}": value})


def test_an_event_is_answered_as_the_platform_wants_it() -> None:
    given = VECTORS["event_http_reply"]["inputs"]
    seal = EventSeal(given["token"], given["aes_key"], [given["owner"]])
    answer = seal.answer(given["timeStamp"], given["nonce"], given["random16"])
    assert answer == VECTORS["event_http_reply"]["output"]


# ---------------------------------------------------------------------- frames of the connection

OF_OUR_OWN = {"stream-card-callback", "stream-event-failed"}
"""What a card shows is ours to say; events are not kept, so none is asked for a second time."""


@pytest.mark.parametrize(
    "vector", [v for v in VECTORS["stream"]["frames"] if v["id"] not in OF_OUR_OWN], ids=lambda v: v["id"]
)
async def test_frames_are_acknowledged(vector: dict[str, Any]) -> None:
    listener, frame = Listener(Reply("好")), read_frame(vector["frame_text"])

    found = await acknowledged(frame, hearing(listener, 1_760_000_000_000), SECTION) if frame else None

    expected = vector["expect"]
    wanted = expected["ack"] and {k: v for k, v in expected["ack"].items() if k != "data_json"}
    assert (found and {k: v for k, v in found.items() if k != "data"}) == wanted
    if found:
        assert json.loads(found["data"]) == expected["ack"]["data_json"]
    assert (bool(frame) and asks_to_leave(frame)) is (expected["action"] == "reconnect_now")
    assert len(listener.heard) == (expected["action"] in ("message", "duplicate"))


async def test_a_message_that_is_not_durable_comes_again() -> None:
    frame = read_frame(VECTORS["stream"]["frames"][0]["frame_text"])
    assert await acknowledged(frame, hearing(Listener(trouble="busy"), 1_760_000_000_000), SECTION) is None
