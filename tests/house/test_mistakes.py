"""Mistakes that are made when a bot is set up and run: each is answered by one sentence that names the cure."""

import errno
import json
import socket
import sqlite3
import sys
from collections.abc import AsyncIterator, Callable
from contextlib import closing
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

import pytest
from aiohttp.test_utils import TestServer
from psycopg import OperationalError

from benchmarks.cluster import Cluster
from bot.__main__ import build
from bot.commands.chinese import run
from bot.commands.doctor import examine
from bot.config.writing import toml_of
from bot.ground.clock import wall_clock
from bot.lab.faults import Faults
from bot.lab.phones import Phones
from bot.lab.wecom_api import FakeApi
from bot.store import Store
from bot.store.schema import upgrade
from bot.store.trouble import in_words
from tests import make

MEMBERS = make.roster()


@dataclass
class Installation:
    """Everything in order until a test makes a mistake."""

    folder: Path
    api: FakeApi
    document: dict[str, dict[str, Any]]

    @property
    def config(self) -> Path:
        return self.folder / "config.toml"

    def write(self, mode: int = 0o600) -> None:
        self.config.write_text(toml_of(self.document, ""), encoding="utf-8")
        self.config.chmod(mode)

    @property
    def data_base(self) -> str:
        return f"sqlite:///{self.folder / 'data/fivestar.db'}"


@pytest.fixture
async def installation(tmp_path: Path) -> AsyncIterator[Installation]:
    people = {person.account: person.name for person in MEMBERS.people}
    api = FakeApi("ww0123456789", 1000002, "s" * 43, people, Phones(wall_clock), wall_clock, Faults())
    async with TestServer(api.application()) as server:
        wecom = {"enabled": True, "corp_id": "ww0123456789", "agent_id": 1000002, "secret": "s" * 43}
        wecom |= {"token": "t0ken", "encoding_aes_key": "k" * 42 + "A"}
        document: dict[str, dict[str, Any]] = {
            "wecom": wecom | {"api_base": f"http://127.0.0.1:{server.port}"},
            "server": {"port": 9},  # nobody answers there
            "pictures": {},
            "files": {},
            "database": {},
        }
        made = Installation(tmp_path, api, document)
        upgrade(made.data_base)
        with closing(Store.open(made.data_base, wall_clock)) as store:
            store.run_now(lambda work: work.people.save(MEMBERS))
        yield made


def wecom(key: str, value: Any) -> Callable[[Installation], None]:
    return lambda it: it.document["wecom"].update({key: value})


def fault(name: str, value: Any) -> Callable[[Installation], None]:
    return lambda it: setattr(it.api.faults, name, value)


def revision(number: str) -> Callable[[Installation], None]:
    def change(it: Installation) -> None:
        with closing(sqlite3.connect(it.folder / "data/fivestar.db")) as base, base:
            base.execute("UPDATE alembic_version SET version_num = ?", [number])

    return change


def unknown_member(it: Installation) -> None:
    it.api.people = {account: name for account, name in it.api.people.items() if account != "m7"}


def readable_by_all(it: Installation) -> None:
    (it.folder / "data/fivestar.db").chmod(0o644)


def a_file_in_the_way(it: Installation) -> None:
    (it.folder / "taken").touch()
    it.document["files"]["folder"] = "taken/files"


def no_data_base_at_all(it: Installation) -> None:
    (it.folder / "notes.txt").write_text("会议记录\n" * 1000)
    it.document["database"]["url"] = "sqlite:///notes.txt"


MISTAKES: dict[str, tuple[Callable[[Installation], None], str]] = {
    "key of 42 characters": (
        wecom("encoding_aes_key", "k" * 42),
        "应为43位字母和数字，读到42位，请从企业微信后台整段复制",
    ),
    "misspelt key": (wecom("corpid", "ww1"), "没有这一项，是否应为 wecom.corp_id"),
    "wrong corporation": (wecom("corp_id", "ww99"), "请核对 [wecom] corp_id：管理后台 → 我的企业 → 企业信息"),
    "wrong secret": (wecom("secret", "x" * 43), "请核对 [wecom] secret：管理后台 → 应用管理 → 本应用 → Secret"),
    "wrong AgentId": (wecom("agent_id", 1000009), "请把 [wecom] agent_id 改为 1000002"),
    "no network": (wecom("api_base", "http://127.0.0.1:9"), "请确认本机能上外网；内网服务器请网管放行到 127.0.0.1:9"),
    "wrong proxy": (wecom("proxy", "http://127.0.0.1:9"), "请核对配置里代理的地址和端口"),
    "address not trusted": (fault("untrusted_ip", True), "企业可信IP 中加入，约1分钟后生效"),
    "clock": (fault("clock_ahead_s", 1200), "请打开自动对时（timedatectl set-ntp true）"),
    "no address from outside": (lambda it: None, "请在 [server] public_url 填写企业微信能访问的地址"),
    "wrong account": (unknown_member, "请改正名册里的账号后重新导入"),
    "font missing": (lambda it: it.document["pictures"].update(font="gone.ttf"), "请改正 [pictures] font，或删去这一项"),
    "folder that cannot be written": (a_file_in_the_way, "请检查路径，并把它交给运行助手的账号"),
    "data base that everybody reads": (readable_by_all, "请执行 chmod 600 "),
    "older data base": (revision("0003"), "请先执行：fivestar db upgrade"),
    "newer data base": (revision("9999"), "请换用更新的程序；要退回这一版，请恢复升级前的备份"),
    "another file": (no_data_base_at_all, "请核对 [database] url"),
    "server stopped": (
        lambda it: it.document["database"].update(url="postgresql://bot@127.0.0.1:9/fivestar"),
        "请确认 PostgreSQL 已启动，并核对 [database] url 里的主机和端口",
    ),
}  # fmt: skip


@pytest.mark.parametrize("mistake", MISTAKES)
async def test_the_doctor_names_the_cure(
    installation: Installation, capsys: pytest.CaptureFixture[str], mistake: str
) -> None:
    make_it, cure = MISTAKES[mistake]
    make_it(installation)
    installation.write()

    assert await examine(installation.config) in (1, 2)
    lines = capsys.readouterr().out.splitlines()
    assert [line for line in lines if line.strip().startswith("→") and cure in line], lines
    assert "s" * 43 not in "".join(lines)


async def test_the_doctor_says_who_is_not_recognised_on_the_second_platform(
    installation: Installation, capsys: pytest.CaptureFixture[str]
) -> None:
    first = replace(MEMBERS.people[0], elsewhere=(("dingtalk", "d-1"),))
    with closing(Store.open(installation.data_base, wall_clock)) as store:
        store.run_now(lambda work: work.people.save(replace(MEMBERS, people=(first,))))
    installation.document["dingtalk"] = {
        "enabled": True,
        "client_id": "ding0123456789abcdef",
        "client_secret": "s" * 64,
    }
    installation.write()

    await examine(installation.config, offline=True)

    assert f"谁能用钉钉：1人能用；{MEMBERS.people[1].name}、" in capsys.readouterr().out


async def test_a_full_disk(
    installation: Installation, capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    def full(**_where: object) -> None:
        raise OSError(errno.ENOSPC, "No space left on device")

    monkeypatch.setattr("bot.ground.machine.TemporaryFile", full)
    installation.write()
    assert await examine(installation.config, offline=True) == 1
    assert "data 所在的磁盘满了\n      → 请清理磁盘\n" in capsys.readouterr().out


def said(capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch, *words: str) -> str:
    """What a command that cannot do its work says, in this process."""
    monkeypatch.setattr(sys, "argv", ["fivestar", *words])
    assert run(build([words[0]])) == 2
    return capsys.readouterr().err


def test_a_configuration_that_everybody_reads(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    config = tmp_path / "config.toml"
    config.write_text('[wecom]\nsecret = "hush"', encoding="utf-8")
    config.chmod(0o644)
    sentence = said(capsys, monkeypatch, "serve", "--config", str(config))
    assert sentence.strip().endswith(f"里面有密钥，而本机任何用户都能读，请执行 chmod 600 {config}")


def test_a_port_that_is_taken(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    with socket.create_server(("127.0.0.1", 0)) as other:
        config = tmp_path / "config.toml"
        config.write_text(f"[server]\nport = {other.getsockname()[1]}", encoding="utf-8")
        upgrade(f"sqlite:///{tmp_path / 'data/fivestar.db'}")
        sentence = said(capsys, monkeypatch, "serve", "--config", str(config))
    assert "端口已被别的程序占用。请换一个端口，或停掉占用它的程序。" in sentence


def test_a_data_base_that_is_not_there(
    postgres: Cluster, tmp_path: Path, capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    url = postgres.create("here").replace("/here?", "/elsewhere?")
    config = tmp_path / "config.toml"
    config.write_text(f'[database]\nurl = "{url}"', encoding="utf-8")
    for command in (["serve"], ["db", "upgrade"], ["standing", "--all"], ["backup", str(tmp_path / "b")]):
        assert said(capsys, monkeypatch, *command, "--config", str(config)) == (
            "没有名为 elsewhere 的数据库。请核对 [database] url，或先建立：createdb elsewhere。\n"
        )


@pytest.mark.parametrize(
    ("words", "cure"),
    [
        (
            'connection to server at "10.0.0.5", port 5432 failed: FATAL:  password authentication failed for user "bot"',
            "数据库不认这个用户名或密码。请核对 [database] url 里的用户名和密码。",
        ),
        (
            'connection to server at "db", port 5432 failed: 致命错误:  用户 "bot" Password 认证失败',
            "数据库不认这个用户名或密码。请核对 [database] url 里的用户名和密码。",
        ),
        (
            'connection to server at "db", port 5432 failed: FATAL:  role "bot" does not exist',
            "数据库没有用户 bot。请核对 [database] url，或先建立：createuser bot。",
        ),
        (
            "failed to resolve host 'dbb': [Errno -2] Name or service not known",
            "找不到数据库服务器 dbb。请核对 [database] url 里的主机。",
        ),
        (
            'connection to server at "db" (10.0.0.5), port 5433 failed: Connection refused',
            "连不上数据库服务器 db，端口 5433。请确认 PostgreSQL 已启动，并核对 [database] url 里的主机和端口。",
        ),
        (
            "server closed the connection unexpectedly",
            "连不上数据库服务器。请确认 PostgreSQL 已启动，并核对 [database] url。",
        ),
    ],
)
def test_what_postgresql_says_is_put_into_words(words: str, cure: str) -> None:
    assert in_words(OperationalError(words)) == cure


def test_a_fault_of_ours_is_not_blamed_on_the_data_base() -> None:
    assert in_words(ZeroDivisionError()) == ""


async def test_for_programs_every_step_has_the_same_form(
    installation: Installation, capsys: pytest.CaptureFixture[str]
) -> None:
    installation.api.faults.untrusted_ip = True
    installation.write()
    assert await examine(installation.config, as_json=True) == 1
    steps = json.loads(capsys.readouterr().out)
    assert all(step.keys() - {"code"} == {"step", "state", "reason", "cure"} for step in steps)
    assert [(step["step"], step["code"]) for step in steps if "code" in step] == [("企业可信IP", "60020")]


def test_a_fault_of_ours_is_one_line_for_the_developer(capsys: pytest.CaptureFixture[str]) -> None:
    def broken(**_how: object) -> None:
        raise ZeroDivisionError("张华的心里话")

    assert run(broken) == 1
    sentence, place = capsys.readouterr().err.splitlines()
    assert sentence == "程序出错，没有办完。请把下面这一行告诉开发者："
    assert place.startswith("ZeroDivisionError at ")
    assert "心里话" not in place
