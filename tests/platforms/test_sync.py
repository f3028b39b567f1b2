"""`fivestar sync`: what the platform knows better than the roster is proposed, in a workbook that the roster is imported from."""

import asyncio
import json
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import replace
from pathlib import Path
from threading import Thread

import pytest
from aiohttp import web
from typer.testing import CliRunner

from bot.__main__ import build
from bot.documents.roster import read_roster
from bot.domain.people import Branch, Roster
from bot.ground.clock import wall_clock
from bot.lab.dingtalk.platform import FakeDingTalk
from bot.lab.faults import Faults
from bot.lab.phones import Phones
from bot.lab.platform import World
from bot.lab.wecom_api import FakeApi
from bot.platforms.dingtalk.directory import directory
from bot.store import Store
from tests import make
from tests.platforms.dingtalk import met
from tests.platforms.test_dingtalk_killed import configuration

THIRD = Branch("第三党支部", "三支部", "民三庭")
FOURTH = Branch("第四党支部", "四支部", "民四庭")


def seeded(url: str) -> None:
    names = {"lihua": "李华", "wangfang": "王芳", "zhangming": "张明", "sunli": "孙丽"}
    people = [make.person(name, account, group=None) for account, name in names.items()]
    people.append(replace(make.person("赵磊", "zhaolei", group=None), aliases=("赵雷",)))
    store = Store.open(url, wall_clock)
    store.run_now(lambda work: work.people.save(Roster((THIRD, FOURTH), tuple(people))))
    store.close()


def platform() -> FakeApi:
    """李华 is called 李骅 there, 王芳 works elsewhere, 张明 has left; 孙丽 is in no department that we see."""
    people = {"lihua": "李骅", "wangfang": "王芳", "sunli": "孙丽", "zhaolei": "赵雷", "newone": "钱新"}
    api = FakeApi("wwcorp", 1000002, "s3cret", people, Phones(wall_clock), wall_clock, Faults())
    api.units = {3: "民三庭", 4: "民四庭"}
    api.belongs = {"lihua": (3,), "wangfang": (4,), "sunli": (9,), "zhaolei": (3,), "newone": (4,)}
    return api


@contextmanager
def served(api: FakeApi | FakeDingTalk) -> Iterator[str]:
    """In a thread of its own: the command has its own loop."""
    loop = asyncio.new_event_loop()
    runner = web.AppRunner(api.application())

    async def start() -> int:
        await runner.setup()
        await web.TCPSite(runner, "127.0.0.1", 0).start()
        return int(runner.addresses[0][1])

    thread = Thread(target=loop.run_forever)
    thread.start()
    try:
        yield f"http://127.0.0.1:{asyncio.run_coroutine_threadsafe(start(), loop).result()}"
    finally:
        asyncio.run_coroutine_threadsafe(runner.cleanup(), loop).result()
        loop.call_soon_threadsafe(loop.stop)
        thread.join()
        loop.close()


def configured(folder: Path, url: str, door: str) -> Path:
    config = folder / "config.toml"
    config.write_text(f'[database]\nurl = "{url}"\n[wecom]\nenabled = true\n{door}\n', encoding="utf-8")
    config.chmod(0o600)
    return config


@pytest.mark.parametrize("url", ["sqlite"], indirect=True)
def test_differences_are_proposed_and_nothing_is_changed(url: str, tmp_path: Path) -> None:
    seeded(url)
    out = tmp_path / "名册更新.xlsx"
    with served(platform()) as base:
        door = (
            f'corp_id = "wwcorp"\nagent_id = 1000002\nsecret = "s3cret"\ntoken = "t"\n'
            f'encoding_aes_key = "{"k" * 42}A"\napi_base = "{base}"'
        )
        config = configured(tmp_path, url, door)
        said = CliRunner().invoke(build(["sync"]), ["sync", "--config", str(config), "--out", str(out)])
        listed = CliRunner().invoke(build(["sync"]), ["sync", "--config", str(config), "--json"])

    assert said.exit_code == 1
    assert said.stdout.splitlines() == [
        "改名：李华（lihua，第三党支部） → 李骅",
        "调动：王芳（wangfang，第三党支部） → 第四党支部，现在民四庭。党内职务和党小组请重新填写",
        "离开：张明（zhangming，第三党支部），平台上已没有这个账号",
        "列为离开而人还在单位的，是名册里的账号写错了：请照平台通讯录改正后重新导入。",
        "平台上有、名册里没有：钱新（newone）。其中有党员的，请补进名册。",
        f"已写入 {out}。请核对，不对的行删掉，再导入：fivestar import roster {out}",
    ]
    assert [one["kind"] for one in json.loads(listed.stdout)] == ["renamed", "moved", "left", "new"]

    store = Store.open(url, wall_clock)
    before = store.read_now(lambda work: work.people.roster())
    store.close()
    assert [person.name for person in before.people] == ["李华", "王芳", "张明", "孙丽", "赵磊"]
    proposed = read_roster(out, before)
    assert proposed.faults == []
    today = wall_clock().date()
    assert [(one.name, one.branch, one.left_branch_on) for one in proposed.roster.people] == [
        ("李骅", "第三党支部", None),
        ("王芳", "第四党支部", None),
        ("张明", "第三党支部", today),
    ]


@pytest.mark.parametrize("url", ["sqlite"], indirect=True)
def test_who_sees_nobody_says_so(url: str, tmp_path: Path) -> None:
    seeded(url)
    config = configured(tmp_path, url, 'bot_id = "aib1"\nbot_secret = "s"')
    said = CliRunner().invoke(build(["sync"]), ["sync", "--config", str(config)])
    assert said.exit_code == 2
    assert "看不到通讯录" in said.stderr


async def test_dingtalk_tells_its_people_page_by_page() -> None:
    async with met() as there:
        contacts = there.fake.api.contacts
        contacts.people = {"a1": "甲", "b2": "乙", "c3": "丙", "d4": "丁"}
        contacts.units = {7: "民三庭", 8: "民四庭"}
        contacts.belongs = {"a1": (7,), "b2": (7, 8), "c3": (7,)}
        found = await directory(there.section)(["a1", "d4", "left1"])

    assert sorted((one.account, one.name, one.departments) for one in found.members) == [
        ("a1", "甲", ("民三庭",)),
        ("b2", "乙", ("民三庭", "民四庭")),
        ("c3", "丙", ("民三庭",)),
        ("d4", "丁", ()),
    ]
    assert found.gone == {"left1"}


@pytest.mark.parametrize("url", ["sqlite"], indirect=True)
@pytest.mark.parametrize(
    ("lacks", "cure"), [("", "请照平台通讯录改正"), ("qyapi_get_member", "通讯录部门成员读权限")]
)
def test_what_dingtalk_refuses_is_said_in_a_sentence_with_its_cure(
    url: str, tmp_path: Path, lacks: str, cure: str
) -> None:
    """In a process of its own, where what is logged reaches the terminal."""
    seeded(url)
    fake = FakeDingTalk(World(wall_clock, {"lihua": "李华"}, ""))
    fake.api.lacks = lacks
    with served(fake) as base:
        command = [
            sys.executable,
            "-m",
            "bot",
            "sync",
            "--config",
            str(configuration(tmp_path, url, fake, base)),
        ]
        done = subprocess.run(command, capture_output=True, text=True, check=False)
    assert "errcode" not in done.stderr
    assert cure in done.stdout + done.stderr
