"""`fivestar init`: asks what cannot be guessed, writes the configuration, says what to enter in the platform's console."""

import asyncio
import os
from collections.abc import Mapping
from pathlib import Path
from typing import Annotated, Any

import typer

from bot.commands.asking import ask_all, yes
from bot.commands.common import DEFAULT_CONFIG, ConfigOption, fail
from bot.commands.doctor import examine, put_right
from bot.config import ConfigFault, ConfigFaults, Settings, document_of, settings_of
from bot.config.writing import toml_of
from bot.ground.clock import wall_clock
from bot.ground.exchange import Json
from bot.ground.files import write_private
from bot.ground.logs import set_up_logging
from bot.platforms.setup import Guide, Wrong, answered, enabled_sections, guides
from bot.store import SchemaOutOfDate, Store, schema
from bot.store.trouble import trouble_of

HEAD = """五星支部配置，由 fivestar init 写成。里面有密钥，文件权限应为 600。
这里没有的项用默认值；全部的项和说明见 config.example.toml。"""


def init(
    config: ConfigOption = DEFAULT_CONFIG,
    answers: Annotated[
        Path | None, typer.Option("--answers", help="回答写在这个文件里（与配置同样写法），不再提问")
    ] = None,
    force: Annotated[
        bool, typer.Option("--force", help="补充进已有的配置：已填的保留，原来的文件另存")
    ] = False,
) -> None:
    """安装向导：写好配置，说明在平台后台填什么，再检查一遍"""
    set_up_logging("CRITICAL", "text")  # what goes wrong is said in the answers
    known, before = guides(), _said_before(config)
    if before and not force:
        _may_change(config, asking=answers is None)
    try:
        if answers:
            asked = _read(answers, before, known)
        else:
            asked = ask_all(known, before, lambda given, name: _refused(_over(before, given), name))
        document = _completed(_over(before, asked), known)
        settings = settings_of(answers or config, document, os.environ)
    except ConfigFaults as faults:
        fail(str(faults))
    if config.exists():
        print(f"原来的配置另存为 {_set_aside(config)}")
    write_private(config, toml_of(document, HEAD))
    print(f"已写入 {config}，只有当前账号能读。")
    _prepare(settings)
    asyncio.run(_say_what_to_enter(settings, answered(asked, known)))
    print("现在检查一遍：")
    raise typer.Exit(asyncio.run(_checked(settings, config)))


async def _checked(settings: Settings, config: Path) -> int:
    await put_right(settings)
    return await examine(config)


def _said_before(config: Path) -> Json:
    """What a configuration in use says beyond the defaults; nothing where it is as the installation left it."""
    try:
        document = document_of(config)
    except ConfigFaults:  # not there, or no configuration: it is kept beside the new one
        return {}
    said = {name: _beyond_defaults(name, values) for name, values in document.items()}
    return said if any(values for name, values in said.items() if name != "organ") else {}


def _beyond_defaults(section: str, values: Any) -> Json:
    kind = Settings.sections().get(section)
    fields = kind.model_fields if kind is not None else {}
    defaults = {key: field.default for key, field in fields.items()}
    return {key: value for key, value in values.items() if value not in ("", [], defaults.get(key))}


def _over(before: Json, asked: Json) -> Json:
    return before | {name: before.get(name, {}) | values for name, values in asked.items()}


def _may_change(config: Path, *, asking: bool) -> None:
    if not asking:
        fail(f"{config} 已经存在，没有改动。要补充进去，请加 --force：已填的保留，原来的文件另存。")
    if not yes(f"{config} 已经存在。要补充或改动吗？已填的保留，原来的文件另存"):
        fail("没有改动。", 0)


def _set_aside(config: Path) -> Path:
    return config.replace(config.with_name(f"{config.stem}-{wall_clock():%Y%m%d-%H%M%S}{config.suffix}"))


# ---------------------------------------------------------------------- the answers


def _read(answers: Path, before: Json, known: Mapping[str, Guide]) -> Json:
    """From a file: everything that would have been asked has to be there, and right."""
    document = document_of(answers)
    ways = answered(document, known)
    faults = [
        ConfigFault(str(answers), f"{guide.section}.{question.key}", "", question.wrong.rstrip("。"))
        for guide in ways.values()
        for question in guide.questions
        if f"{question.key}_file" not in document[guide.section]
        and not document[guide.section].get(question.key)
    ]
    if faults:
        raise ConfigFaults(faults)
    for name, guide in ways.items():
        if wrong := _refused(_over(before, document), name):
            raise ConfigFaults(
                [ConfigFault(str(answers), f"{guide.section}.{wrong.key}", "", wrong.sentence)]
            )
    return document


def _completed(document: Json, known: Mapping[str, Guide]) -> Json:
    """With what we choose ourselves; a platform that was answered for is switched on."""
    completed = dict(document)
    for guide in answered(document, known).values():
        given = completed[guide.section]
        completed[guide.section] = {"enabled": True} | given | _made_up(guide, given)
    return completed


def _made_up(guide: Guide, given: Json) -> Json:
    """What is not given already, as such or as a file."""
    made = guide.make_up()
    return {key: value for key, value in made.items() if not given.keys() & {key, f"{key}_file"}}


def _refused(document: Json, name: str) -> Wrong | None:
    known = guides()
    settings = settings_of(Path("config.toml"), _completed(document, known), os.environ)
    print(f"正在向{known[name].name}核对……", flush=True)
    return asyncio.run(_asked(known[name], getattr(settings, known[name].section)))


async def _asked(guide: Guide, section: object) -> Wrong | None:
    return await guide.refused(section)


# ---------------------------------------------------------------------- afterwards


def _prepare(settings: Settings) -> None:
    """A new data base is made at once; one that has been used, or cannot be reached, is for the doctor to speak of."""
    try:
        Store.open(settings.database.url, wall_clock).close()
    except SchemaOutOfDate as other:
        if other.found is None:
            schema.upgrade(settings.database.url)
            print("已建立数据库。")
    except Exception as error:
        if trouble_of(error) is None:
            raise


async def _say_what_to_enter(settings: Settings, chosen: Mapping[str, Guide]) -> None:
    for guide in chosen.values():
        section = getattr(settings, guide.section)
        print(f"\n请先启动助手（fivestar serve），再在{guide.name}的管理后台依次填写：")
        for number, page in enumerate(await guide.pages(section, settings.server.public_url), 1):
            print(f"{number}. {page.where}{f'（{page.note}）' if page.note else ''}")
            for label, value in page.entries:
                print(f"     {label}：{value}")
    if not enabled_sections(settings):
        print("\n没有接通平台。想先看看：fivestar demo；以后要接通，再执行 fivestar init。")
    print("\n名册还没有导入时：fivestar import roster 名册.xlsx\n")
