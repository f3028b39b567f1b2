"""`fivestar doctor`: every step of the set-up, how it stands, and what to do about it."""

import asyncio
import os
import sys
from collections.abc import AsyncIterator
from dataclasses import asdict
from pathlib import Path
from typing import Annotated

import typer

from bot.affairs.checkup import check_house
from bot.commands.common import (
    DEFAULT_CONFIG,
    DONE,
    FINDINGS,
    WRONG,
    ConfigOption,
    JsonOption,
    print_json,
    read_settings,
)
from bot.commands.running import running
from bot.config import ConfigFaults, Settings, load
from bot.config.platforms import ACCOUNT_COLUMNS, TITLES
from bot.domain.people import Roster
from bot.ground.clock import wall_clock
from bot.ground.diagnosis import Condition, Diagnosis
from bot.ground.logs import set_up_logging
from bot.platforms.setup import Surroundings, check_of, enabled_sections, mend

NAMED = 5
MARKS = {Condition.OK: "通过", Condition.WARN: "警告", Condition.FAIL: "失败"}


def doctor(
    config: ConfigOption = DEFAULT_CONFIG,
    offline: Annotated[bool, typer.Option("--offline", help="不连接企业微信等平台")] = False,
    fix: Annotated[bool, typer.Option("--fix", help="能办的先办好，如建好应用的菜单")] = False,
    as_json: JsonOption = False,
) -> None:
    """逐项检查安装和接通情况，说明原因和办法"""
    set_up_logging("CRITICAL", "text")  # every trouble is a step of its own
    raise typer.Exit(asyncio.run(_doctored(config, offline=offline, fix=fix, as_json=as_json)))


async def _doctored(config: Path, *, offline: bool, fix: bool, as_json: bool) -> int:
    if fix and not offline:
        await put_right(read_settings(config))
    return await examine(config, offline=offline, as_json=as_json)


async def put_right(settings: Settings) -> None:
    """Said on stderr: what is found afterwards may be JSON."""
    async for done in mend(settings):
        print(f"{done}。", file=sys.stderr, flush=True)


async def examine(config: Path, *, offline: bool = False, as_json: bool = False) -> int:
    """Print each step as soon as it is known, as JSON all of them at the end. Returns the exit code."""
    found, code = [], DONE
    try:
        settings = load(config, os.environ)
        steps = _steps(settings, config, offline=offline)
    except ConfigFaults as faults:
        steps, code = _faulty(faults), WRONG
    async for one in steps:
        found.append(one)
        if not as_json:
            _show(one)
    if as_json:
        print_json([_plain(one) for one in found])
    else:
        print(_sum(found))
    return code or (FINDINGS if any(one.state is not Condition.OK for one in found) else DONE)


async def _faulty(faults: ConfigFaults) -> AsyncIterator[Diagnosis]:
    for fault in faults.faults:
        place = f"{fault.file}{f' 的 {fault.key}' if fault.key else ''}"
        read = f"，读到 {fault.read}" if fault.read else ""
        yield Diagnosis("配置文件", Condition.FAIL, f"{place} 写得不对{read}", fault.cure)


async def _steps(settings: Settings, config: Path, *, offline: bool) -> AsyncIterator[Diagnosis]:
    """The house first: a platform is of no use to one that cannot work."""
    yield Diagnosis("配置文件", Condition.OK, str(config))
    found, roster = await asyncio.to_thread(check_house, settings, wall_clock)
    for one in found:
        yield one
    yield await running(settings)
    sections = enabled_sections(settings)
    if not sections:
        yield Diagnosis("平台", Condition.WARN, "还没有接通企业微信等平台", "请执行 fivestar init")
    for name, section in sections.items():
        people = {account: person.name for account, person in roster.accounts(name).items()}
        if len(people) < len(roster.people):
            yield _left_out(roster, name)
        if not offline and (check := check_of(name)):
            async for one in check(section, Surroundings(settings.server.public_url, people, wall_clock)):
                yield one


def _left_out(roster: Roster, platform: str) -> Diagnosis:
    """Who is not recognised there: in order on a second platform, which not everybody uses."""
    known = {person.account for person in roster.accounts(platform).values()}
    others = [person.name for person in roster.people if person.account not in known]
    who = "、".join(others[:NAMED]) + (f"等{len(others)}人" if len(others) > NAMED else "")
    title, column = TITLES[platform], ACCOUNT_COLUMNS[platform]
    return Diagnosis(
        f"谁能用{title}",
        Condition.WARN if platform == roster.home else Condition.OK,
        f"{len(known)}人能用；{who}没有自己的{column}，在{title}里认不出",
        f"他们也要用{title}的话，请在名册的“{column}”一列填好后重新导入",
    )


def _plain(one: Diagnosis) -> dict[str, str]:
    """The code only where the platform gave one."""
    return {key: value for key, value in asdict(one).items() if value or key != "code"}


def _show(one: Diagnosis) -> None:
    code = f"（错误码 {one.code}）" if one.code else ""
    print(f"{MARKS[one.state]}  {one.step}{'：' if one.reason else ''}{one.reason}{code}", flush=True)
    if one.cure:
        print(f"      → {one.cure}", flush=True)


def _sum(found: list[Diagnosis]) -> str:
    counts = {mark: sum(one.state is state for one in found) for state, mark in MARKS.items()}
    return (
        f"共{len(found)}项："
        + "，".join(f"{count}项{mark}" for mark, count in counts.items() if count)
        + "。"
    )
