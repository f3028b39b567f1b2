"""`fivestar sync`: the roster beside the platform's own list of people; what differs is listed, and nothing is changed."""

import asyncio
from datetime import date
from pathlib import Path
from typing import Annotated

import typer

from bot import wording
from bot.affairs.comparing import Difference, KindToCompare, compare, of_all
from bot.chat import PlatformTrouble
from bot.commands.common import (
    DEFAULT_CONFIG,
    FINDINGS,
    ConfigOption,
    JsonOption,
    fail,
    open_store,
    print_json,
    read_settings,
)
from bot.documents.roster_changes import roster_changes
from bot.domain.people import Roster
from bot.ground.clock import wall_clock
from bot.platforms.setup import directory_of, enabled_sections, why_no_directory

NAMED = 10


def sync(
    config: ConfigOption = DEFAULT_CONFIG,
    out: Annotated[
        Path | None, typer.Option("--out", help="把建议的改动写成名册工作簿（.xlsx），核对后再导入")
    ] = None,
    as_json: JsonOption = False,
) -> None:
    """对照名册和平台通讯录：改名、调动、离开的列出来，什么也不改"""
    settings, store = read_settings(config), open_store(config)
    try:
        roster = store.read_now(lambda work: work.people.roster())
    finally:
        store.close()
    today = wall_clock().date()
    found = asyncio.run(_differences(enabled_sections(settings), roster, today))
    if out is not None:
        out.write_bytes(roster_changes(roster, found, settings.organ.name, today))
    if as_json:
        print_json([_document(one) for one in found])
    else:
        print("\n".join(_lines(found, out)))
    if found:
        raise typer.Exit(FINDINGS)


async def _differences(sections: dict[str, object], roster: Roster, today: date) -> list[Difference]:
    """Of all platforms that show us their people."""
    found: list[list[Difference]] = []
    for name, section in sections.items():
        look_up = directory_of(name, section)
        if look_up is None:
            continue
        try:
            there = await look_up([person.account_on(name).lower() for person in roster.people])
        except PlatformTrouble as trouble:
            why = why_no_directory(name, section, trouble) or "请执行 fivestar doctor 查看原因。"
            fail(f"平台没有给出通讯录（错误码{trouble.code}）。{why}")
        found.append(compare(roster, there, name, today))
    if not found:
        fail("现在接通的平台看不到通讯录，没法对照。企业微信要接通自建应用：fivestar init。")
    return of_all(found)


def _document(one: Difference) -> dict[str, object]:
    person, becomes, member = one.person, one.becomes, one.member
    return {
        "kind": one.kind,
        "account": person.account if person else member.account if member else "",
        "name": person.name if person else member.name if member else "",
        "branch": person.branch if person else "",
        "departments": list(member.departments) if member else [],
        "proposed": {
            "name": becomes.name,
            "branch": becomes.branch,
            "left": str(becomes.left_branch_on or ""),
        }
        if becomes
        else None,
    }


# ---------------------------------------------------------------------- the sentences


def _lines(found: list[Difference], out: Path | None) -> list[str]:
    changes = [line for one in found if (line := _line(one))]
    new = [f"{one.member.name}（{one.member.account}）" for one in found if one.member and not one.person]
    lines = changes or ["名册里的人在平台上都对得上。"]
    if any(one.kind is KindToCompare.LEFT for one in found):
        lines.append("列为离开而人还在单位的，是名册里的账号写错了：请照平台通讯录改正后重新导入。")
    if new:
        more = f"等{len(new)}人" if len(new) > NAMED else ""
        lines.append(f"平台上有、名册里没有：{'、'.join(new[:NAMED])}{more}。其中有党员的，请补进名册。")
    if changes and out is None:
        lines.append("以上只是建议，什么也没有改。要改，请加 --out 名册更新.xlsx，核对后再导入。")
    elif out is not None and changes:
        lines.append(f"已写入 {out}。请核对，不对的行删掉，再导入：fivestar import roster {out}")
    return lines


def _line(one: Difference) -> str:
    person, becomes = one.person, one.becomes
    if person is None or becomes is None:
        return ""
    who = f"{person.name}（{person.account}，{person.branch}）"
    if one.kind is KindToCompare.RENAMED:
        return f"改名：{who} → {becomes.name}"
    if one.kind is KindToCompare.MOVED:
        departments = wording.listed(one.member.departments if one.member else ())
        return f"调动：{who} → {becomes.branch}，现在{departments}。党内职务和党小组请重新填写"
    return f"离开：{who}，平台上已没有这个账号"
