"""The fake DingTalk's older API refuses what the real one is documented to refuse."""

import json
from collections.abc import AsyncIterator

import pytest

from bot.chat import PlatformTrouble
from bot.lab.dingtalk.api import FakeDingTalkApi
from bot.platforms.dingtalk.client import DingTalkClient
from tests.platforms.dingtalk import met

Both = tuple[FakeDingTalkApi, DingTalkClient]
MB = 1024 * 1024


@pytest.fixture
async def both() -> AsyncIterator[Both]:
    async with met() as one:
        assert isinstance(one.ours.source, DingTalkClient)
        yield one.fake.api, one.ours.source


async def test_uploads_count_towards_the_month_and_contacts_are_free(both: Both) -> None:
    api, client = both
    api.allowance = 1
    await client.user("zhangming")
    await client.upload("file", "台账.xlsx", b"PK")
    with pytest.raises(PlatformTrouble, match="90020"):
        await client.upload("file", "台账.xlsx", b"PK")
    assert await client.user("zhangming")


async def test_twenty_calls_of_a_kind_are_taken_in_a_second(both: Both) -> None:
    api, client = both
    api.seconds = lambda: 0.0
    for _ in range(20):
        await client.user("zhangming")
    with pytest.raises(PlatformTrouble, match="90018"):
        await client.user("zhangming")
    api.seconds = lambda: 1.0
    assert await client.user("zhangming")


@pytest.mark.parametrize(
    ("fault", "code"), [("untrusted_ip", "60020"), ("busy", "-1"), ("server_error", "15")]
)
async def test_faults_come_as_numbers(both: Both, fault: str, code: str) -> None:
    api, client = both
    setattr(api.world.faults, fault, True)
    with pytest.raises(PlatformTrouble, match=code):
        await client.user("zhangming")


@pytest.mark.parametrize(
    ("kind", "name", "size", "code"),
    [
        ("sheet", "a.xlsx", 1, "40004"),
        ("file", "a.txt", 1, "40005"),
        ("file", "a.pdf", 20 * MB + 1, "40006"),
        ("voice", "a.amr", 2 * MB + 1, "40006"),
    ],
)
async def test_only_some_files_are_taken(both: Both, kind: str, name: str, size: int, code: str) -> None:
    with pytest.raises(PlatformTrouble, match=code):
        await both[1].upload(kind, name, bytes(size))


@pytest.mark.parametrize(
    ("other", "kind", "code"),
    [
        ({"size": 101}, "application/json", "40069"),
        ({"cursor": -1}, "application/json", "40068"),
        ({"dept_id": 99}, "application/json", "60003"),
        ({"language": "中文"}, "application/json", "40033"),
        ({}, "text/plain", "43004"),
    ],
)
async def test_a_page_of_people_has_to_be_asked_for_rightly(
    both: Both, other: dict[str, object], kind: str, code: str
) -> None:
    body = json.dumps({"dept_id": 1, "cursor": 0, "size": 100, **other})
    with pytest.raises(PlatformTrouble, match=code):
        await both[1].oapi(
            "topapi/user/listsimple", lambda: {"data": body, "headers": {"Content-Type": kind}}
        )
