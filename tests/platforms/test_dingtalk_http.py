"""The whole program with DingTalk calling in: what is said is answered with the response, and costs no call."""

import json
from collections.abc import AsyncIterator
from pathlib import Path
from typing import Any

import pytest
from aiohttp.test_utils import TestClient, TestServer
from aiohttp.web import Application, Request

from bot.app import build
from bot.chat import Reply
from bot.config.sections import Settings
from bot.lab.dingtalk.api import FakeDingTalkApi
from bot.lab.dingtalk.errors import Refused
from bot.platforms.dingtalk.signature import TAP_SIGNED, TAPPED_AT, sign, sign_tap, tap_refusal
from bot.standards import shipped_standard
from bot.store import Store
from bot.store.facts import facts
from tests import make
from tests.conftest import StandingClock
from tests.platforms.dingtalk import Met, met, until
from tests.platforms.test_dingtalk_messenger import CARD

CALLBACK = "https://bot.example.gov.cn/dingtalk/card"


class Caller:
    """The platform's side of a post."""

    def __init__(self, one: Met, client: TestClient[Request, Application], clock: StandingClock) -> None:
        self.fake, self._secret = one.fake, one.section.client_secret.get_secret_value()
        self._client, self._clock = client, clock
        one.fake.world.clock = clock

    def post(self, account: str, text: str) -> dict[str, Any]:
        return self.fake.post(account, "", {"msgtype": "text", "text": {"content": text}})

    async def brings(self, post: dict[str, Any]) -> str:
        """What the response says."""
        stamp = str(round(self._clock().timestamp() * 1000))
        signed = {"timestamp": stamp, "sign": sign(stamp, self._secret)}
        async with self._client.post("/dingtalk/robot", data=json.dumps(post), headers=signed) as answer:
            assert answer.status == 200
            return json.dumps(await answer.json(), ensure_ascii=False)

    async def taps(self, post: dict[str, Any], secret: str) -> tuple[int, str]:
        stamp = str(round(self._clock().timestamp() * 1000))
        signed = {TAPPED_AT: stamp, TAP_SIGNED: sign_tap(stamp, secret)}
        async with self._client.post("/dingtalk/card", json=post, headers=signed) as answer:
            return answer.status, str(await answer.json()) if answer.ok else ""

    async def hears(self, account: str, text: str, words: str) -> None:
        """With the response, or on a busy machine a moment later."""
        if words not in await self.brings(self.post(account, text)):
            await until(lambda: any(words in str(bubble) for bubble in self.fake.phones.bubbles))


@pytest.fixture
async def caller(store: Store, clock: StandingClock, request: pytest.FixtureRequest) -> AsyncIterator[Caller]:
    async with met(mode="http", card_callback=getattr(request, "param", "")) as one:
        one.fake.world.people = {person.account: person.name for person in make.roster().people}
        settings = Settings().model_copy(update={"dingtalk": one.section})
        program = build(settings, shipped_standard(), store, clock)
        async with TestClient(TestServer(program.web_app)) as client:
            yield Caller(one, client, clock)


async def test_a_check_in_is_answered_and_stored_once(caller: Caller, store: Store) -> None:
    await caller.hears("m9", "签到 党课", "签到成功")
    again = caller.post("m8", "签到 党课")
    await caller.brings(again)
    await caller.brings(again)

    found = store.read_now(lambda work: facts(work, kind="party_lecture"))
    signed = sorted((fact["member"], fact["source"]) for fact in found if "member" in fact)
    assert signed == [("m8", "dingtalk"), ("m9", "dingtalk")]


async def test_a_card_comes_with_buttons_that_say_their_sentence(caller: Caller) -> None:
    yes = "dtmd://dingtalkclient/sendMessage?content=%E7%A1%AE%E8%AE%A4"
    await caller.hears("m0", "今天党课 应到10 实到9 党员8请假", yes)
    await caller.hears("m0", "确认", "已登记")


@pytest.mark.parametrize("caller", [CALLBACK], indirect=True)
async def test_a_card_of_the_units_template_changes_in_place(
    caller: Caller, store: Store, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("bot.platforms.dingtalk.hearing.PATIENCE_S", 30)
    await caller.hears("m0", "今天党课 应到10 实到9 党员8请假", "请确认")
    card = next(one for one in caller.fake.api.accepted if "cardData" in one)
    route = caller.fake.api.callbacks[card["callbackRouteKey"]]
    assert (card["callbackType"], route["callbackUrl"]) == ("HTTP", CALLBACK)
    bubble = next(one for one in caller.fake.phones.bubbles if one.task_id == card["outTrackId"])
    yes = {"cardPrivateData": {"params": {"key": card["cardData"]["cardParamMap"]["key1"]}}}
    tap = caller.fake.card_call(bubble, yes)

    assert await caller.taps(tap, "guessed") == (403, "")
    assert not store.read_now(lambda work: facts(work, kind="party_lecture"))
    assert "'done': '已登记'" in (await caller.taps(tap, route["apiSecret"]))[1]
    once = store.read_now(lambda work: facts(work, kind="party_lecture"))
    assert (await caller.taps(tap, route["apiSecret"]))[0] == 200
    assert store.read_now(lambda work: facts(work, kind="party_lecture")) == once != []


async def test_where_our_address_is_refused_a_card_has_plain_buttons(monkeypatch: pytest.MonkeyPatch) -> None:
    async def refuse(*_: object) -> None:
        raise Refused("param.invalid")

    monkeypatch.setattr(FakeDingTalkApi, "register_callback", refuse)
    async with met(mode="http", card_callback=CALLBACK) as one:
        await one.send(Reply("请确认", card=CARD))

    assert [sent["msgKey"] for sent in one.fake.api.accepted] == ["sampleActionCard2"]


def test_taps_are_signed_as_the_vectors_are() -> None:
    vectors = json.loads(Path(__file__).with_name("dingtalk_vectors.json").read_text(encoding="utf-8"))
    for one in vectors["card_http_callback_signature"]:
        assert sign_tap(one["timestamp"], one["api_secret"]) == one["signature"]
    call = vectors["card_http_callback"]
    then = int(call["headers"][TAPPED_AT])
    assert tap_refusal(call["headers"], call["api_secret"], then) == ""
    assert tap_refusal(call["headers"], call["api_secret"], then + 3_600_001) == "timestamp"
    assert tap_refusal({}, call["api_secret"], then) == "missing"
