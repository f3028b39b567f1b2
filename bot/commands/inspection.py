"""`fivestar inspection`: quarterly inspections and campaigns at the office's desk [inspection 1, 9]."""

from datetime import datetime
from pathlib import Path
from typing import Annotated

import typer

from bot import wording
from bot.affairs import inspection_plans, inspections
from bot.affairs.notices import opening
from bot.commands.acting import act, person_of
from bot.commands.common import (
    DEFAULT_CONFIG,
    AsOption,
    BranchOption,
    ConfigOption,
    JsonOption,
    fail,
    print_json,
    read_settings,
)
from bot.commands.house import house_of
from bot.domain.inspection import PHASE_NAMES, PROGRESS_NAMES, Inspection, VisitProgress
from bot.domain.people import Roster
from bot.ground.clock import wall_clock
from bot.ground.exchange import Json
from bot.store import Work

app = typer.Typer(help="季度检查和专项检查：启动、分工、评分、签发、下达", no_args_is_help=True)

IdArgument = Annotated[int, typer.Argument(metavar="编号", help="检查编号，见 fivestar inspection list")]


@app.command("list")
def list_(
    year: Annotated[int | None, typer.Option("--year", min=1921, max=9998, help="年度")] = None,
    config: ConfigOption = DEFAULT_CONFIG,
    as_json: JsonOption = False,
) -> None:
    """列出季度检查和专项检查、各支部的检查员和进度（抽查见 fivestar draw list）"""
    of_year = year or wall_clock().year

    def read(work: Work) -> tuple[list[Inspection], Roster]:
        return work.inspections.of_year(of_year), work.people.roster()

    opened, roster = act(config, read)
    if as_json:
        print_json([_document(inspection) for inspection in opened])
        return
    if not opened:
        print(f"{of_year}年还没有启动检查。")
    for inspection in opened:
        phase = f"，{_phase(inspection)}" if inspection.phase is not None else ""
        print(f"{inspection.id}. {inspection.title}，{inspection_plans.window(inspection)}{phase}")
        for duty in inspection.duties:
            print(f"   {duty.branch}：{inspections.names(duty, roster)}（{PROGRESS_NAMES[duty.progress]}）")


@app.command("open")
def open_(
    account: AsOption,
    quarter: Annotated[int | None, typer.Option("--quarter", min=1, max=4, help="季度检查的季度")] = None,
    topic: Annotated[str, typer.Option("--topic", help="专项检查的名称，如 灯下黑")] = "",
    year: Annotated[int | None, typer.Option("--year", min=1921, max=9998, help="年度，默认本年")] = None,
    first: Annotated[datetime | None, typer.Option("--from", formats=["%Y-%m-%d"], help="从哪一天")] = None,
    last: Annotated[datetime | None, typer.Option("--to", formats=["%Y-%m-%d"], help="到哪一天")] = None,
    branch: Annotated[
        list[str] | None, typer.Option("--branch", help="只查这些支部，可多次；默认全部")
    ] = None,
    config: ConfigOption = DEFAULT_CONFIG,
) -> None:
    """启动季度检查（--quarter）或专项检查（--topic），并通知检查员和支部书记"""
    topic = topic.strip()
    if (quarter is None) == (not topic):
        fail("请用 --quarter 写明季度，或用 --topic 写明专项检查的名称，两者选一。")
    if len(topic) > 80:
        fail("专项检查的名称最多80个字。")
    house = house_of(read_settings(config), year)
    begins, ends = first.date() if first else None, last.date() if last else None
    wanted = inspection_plans.Wanted(quarter, topic, year, tuple(branch or ()), begins, ends)

    def write(work: Work) -> tuple[Inspection, Roster]:
        by, not_before = person_of(work, account), opening(house, work.at)
        opened = inspections.open_inspection(work, house, by, wanted, work.at, not_before)
        return opened, work.people.roster()

    opened, roster = act(config, write, account)
    print(
        f"已启动{opened.title}（编号{opened.id}），{inspection_plans.window(opened)}，已通知检查员和支部书记。"
    )
    print(inspections.by_branch(opened, roster))


@app.command("assign")
def assign(
    number: IdArgument,
    branch: BranchOption,
    inspector: Annotated[list[str], typer.Option("--inspector", help="检查员账号，可多次")],
    account: AsOption,
    config: ConfigOption = DEFAULT_CONFIG,
) -> None:
    """改派一个支部的检查员；检查员不得检查本支部"""
    house = house_of(read_settings(config))

    def write(work: Work) -> tuple[str, str]:
        by, not_before = person_of(work, account), opening(house, work.at)
        duty = inspections.reassign(work, house, by, number, branch, inspector, work.at, not_before)
        return duty.branch, inspections.names(duty, work.people.roster())

    name, inspectors = act(config, write, account)
    print(f"{name}的检查员改为{inspectors}，已通知。")


@app.command("score")
def score(
    number: IdArgument, branch: BranchOption, account: AsOption, config: ConfigOption = DEFAULT_CONFIG
) -> None:
    """一个支部的评分已完成，由承担任务的检查员提交"""
    _move(number, branch, account, config, VisitProgress.SCORED)


@app.command("sign")
def sign(
    number: IdArgument, branch: BranchOption, account: AsOption, config: ConfigOption = DEFAULT_CONFIG
) -> None:
    """专职副书记签发一个支部的检查结果"""
    _move(number, branch, account, config, VisitProgress.SIGNED)


@app.command("issue")
def issue(
    number: IdArgument, branch: BranchOption, account: AsOption, config: ConfigOption = DEFAULT_CONFIG
) -> None:
    """问题清单已下达给支部"""
    _move(number, branch, account, config, VisitProgress.ISSUED)


@app.command("advance")
def advance(number: IdArgument, account: AsOption, config: ConfigOption = DEFAULT_CONFIG) -> None:
    """专项检查进入下一阶段：自查、现场检查、整改、总结、结束"""
    campaign = act(
        config, lambda work: inspections.advance(work, person_of(work, account), number, work.at), account
    )
    print(f"{campaign.title}进入“{_phase(campaign)}”。")


def _move(number: int, branch: str, account: str, config: Path, wanted: VisitProgress) -> None:
    house = house_of(read_settings(config))

    def write(work: Work) -> inspections.Moved:
        return inspections.move(work, house, person_of(work, account), number, branch, wanted, work.at)

    moved = act(config, write, account)
    until = f"问题清单请于{wording.day(moved.issue_by)}前下达。" if moved.issue_by is not None else ""
    print(f"{moved.branch}：{PROGRESS_NAMES[wanted]}。{until}")


def _phase(inspection: Inspection) -> str:
    return PHASE_NAMES[inspection.phase] if inspection.phase is not None else ""


def _document(inspection: Inspection) -> Json:
    return {
        "id": inspection.id,
        "kind": inspection.kind.value,
        "title": inspection.title,
        "year": inspection.year,
        "quarter": inspection.quarter,
        "from": inspection.first.isoformat(),
        "to": inspection.last.isoformat(),
        "phase": inspection.phase.value if inspection.phase is not None else None,
        "branches": [
            {"branch": duty.branch, "inspectors": list(duty.inspectors), "progress": duty.progress.value}
            for duty in inspection.duties
        ],
    }
