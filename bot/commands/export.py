"""`fivestar export DOCUMENT`: the office's forms as files."""

from datetime import datetime
from pathlib import Path
from typing import Annotated

import typer

from bot.affairs.exports import WantedDocument
from bot.chat import Document
from bot.commands.acting import act, person_of
from bot.commands.common import (
    DEFAULT_CONFIG,
    BranchOption,
    ConfigOption,
    JsonOption,
    fail,
    print_json,
    read_settings,
)
from bot.commands.house import house_of
from bot.documents.exports import export as make
from bot.documents.exports import named
from bot.documents.forms import FORMS
from bot.documents.papers.templates import template_of
from bot.domain.activity import EVENT_NAMES, Event
from bot.domain.people import Person, Role
from bot.ground.clock import wall_clock
from bot.store.work import Work

OFFICE = Person("机关党委办公室", "", "", roles=frozenset({Role.ORGAN_OFFICE}))
"""Who asks at the server itself, unless somebody is named."""


def export(
    document: Annotated[str, typer.Argument(help="名称，如 组织生活台账；不认识的名称会列出全部")],
    out: Annotated[Path, typer.Option("--out", help="放到哪个文件夹")],
    config: ConfigOption = DEFAULT_CONFIG,
    branch: BranchOption = "",
    year: Annotated[int | None, typer.Option("--year", min=1921, max=9998, help="年度，默认今年")] = None,
    quarter: Annotated[int | None, typer.Option("--quarter", min=1, max=4, help="只要一个季度")] = None,
    on: Annotated[
        datetime | None, typer.Option("--date", formats=["%Y-%m-%d"], help="签到表：哪一天的活动")
    ] = None,
    event: Annotated[str, typer.Option("--event", help="签到表：哪项活动，如 党课")] = "",
    account: Annotated[str, typer.Option("--as", help="以谁的名义，默认机关党委办公室")] = "",
    template: Annotated[
        bool, typer.Option("--template", help="只要空白的 Word 模板，改好后放进 [templates] folder")
    ] = False,
    as_json: JsonOption = False,
) -> None:
    """导出表格和文书，打印出来就能用"""
    name = named(document)
    if name is None:
        fail(f"没有“{document}”。可以导出：{_known()}")
    if template:
        shipped = template_of(name) or fail(f"{FORMS[name].title}不是用 Word 模板做的，没有模板可以改。")
        _tell(_written([shipped], out), as_json=as_json)
        return
    if name == "sign_in" and on is None:
        fail(
            "签到表是某一天的：请加 --date，如 --date 2026-11-27。还没有登记的活动再加 --event，如 --event 党课。"
        )
    settings, today = read_settings(config), wall_clock().date()
    house = house_of(settings, on.year if on is not None else year)
    day, kind = on.date() if on is not None else None, _event(event)

    def work_out(work: Work) -> list[Document]:
        by = person_of(work, account) if account else OFFICE
        wanted = WantedDocument.of(
            house, by, today, branch=branch, year=year, quarter=quarter, on=day, event=kind
        )
        return make(work, house, name, wanted)

    _tell(_written(act(config, work_out), out), as_json=as_json)


def _tell(files: list[Path], *, as_json: bool) -> None:
    print_json([str(file) for file in files]) if as_json else print(
        "\n".join(f"已导出 {file}" for file in files)
    )


def _event(name: str) -> Event | None:
    if not name:
        return None
    found = next((event for event, called in EVENT_NAMES.items() if name in (event.value, called)), None)
    return found or fail(f"没有“{name}”这项活动。可以写：{'、'.join(EVENT_NAMES.values())}")


def _known() -> str:
    return "、".join(f"{form.title}（{name}）" for name, form in FORMS.items())


def _written(documents: list[Document], out: Path) -> list[Path]:
    try:
        out.mkdir(parents=True, exist_ok=True)
        for document in documents:
            (out / document.name).write_bytes(document.data)
    except OSError as error:
        fail(f"写不了 {out}：{error.strerror or error}")
    return [out / document.name for document in documents]
