"""`fivestar remind --from --to`: what would be said, to whom and why; nothing is sent. `--report`: what became of it."""

from dataclasses import asdict
from datetime import datetime, time, timedelta
from pathlib import Path
from typing import Annotated

import typer

from bot.commands.acting import act
from bot.commands.common import (
    DEFAULT_CONFIG,
    ConfigOption,
    JsonOption,
    fail,
    print_json,
    read_settings,
)
from bot.commands.house import house_of
from bot.ground.clock import ZONE
from bot.store.reminded import ReminderCounts, total
from reminders import ALL
from reminders.planner import preview

MOMENT = ["%Y-%m-%d", "%Y-%m-%dT%H:%M"]


def remind(
    first: Annotated[datetime, typer.Option("--from", formats=MOMENT, help="从何时")],
    last: Annotated[datetime, typer.Option("--to", formats=MOMENT, help="到何时，日期算全天")],
    config: ConfigOption = DEFAULT_CONFIG,
    branch: Annotated[str, typer.Option("--branch", help="只看一个支部")] = "",
    report: Annotated[bool, typer.Option("--report", help="改为汇总：应提醒多少，已达多少")] = False,
    as_json: JsonOption = False,
) -> None:
    """预览一段时间里会发的提醒，不发送；--report 汇总已发的"""
    start, end = first.replace(tzinfo=ZONE), last.replace(tzinfo=ZONE)
    if end.time() == time(0):
        end += timedelta(days=1, microseconds=-1)
    if end < start:
        fail("--to 早于 --from。")
    if report:
        _report(config, start, end, as_json=as_json)
        return
    house = house_of(read_settings(config))
    planned = act(config, lambda work: preview(ALL, work, house, start, end, branch))
    if as_json:
        print_json(planned)
        return
    for item in planned:
        sent = f"，{item['sent_at']}已发" if "sent_at" in item else ""
        print(f"{item['at']} {'、'.join(item['to'])}：{item['text']}（{item['why']}{sent}）")


def _report(config: Path, start: datetime, end: datetime, *, as_json: bool) -> None:
    """本月应提醒 47 已达 47: what became of the reminders that fell due in a time."""
    tallies = act(config, lambda work: work.reminded.report(start, end))
    if as_json:
        print_json([asdict(tally) for tally in tallies])
        return
    for name, tallied in [*((tally.kind, tally) for tally in tallies), ("合计", total(tallies))]:
        print(f"{name}：应提醒{tallied.owed}，已达{tallied.reached}{_rest(tallied)}")


def _rest(tally: ReminderCounts) -> str:
    rest = (
        (tally.waiting, "待发"),
        (tally.expired, "过期未发"),
        (tally.dead, "无法送达"),
        (tally.dropped, "停机期间未发"),
    )
    return "".join(f"，{words}{count}" for count, words in rest if count)
