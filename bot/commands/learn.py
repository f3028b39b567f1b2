"""`fivestar learn`: what was not understood is looked at, gets its meaning, and is understood from then on."""

import re
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Annotated

import typer

from bot import wording
from bot.affairs.learning import Trial, tried, use
from bot.affairs.misses import alike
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
from bot.commands.house import house_of
from bot.documents.misses import read_answers, write_misses
from bot.language.intents import Intent
from bot.language.slots.fills import FILLS
from bot.store import Store, Work
from bot.store.sayings import KeptSaying
from handlers import all_routes
from learning.shipped import examples

SPEAKERS = {"member": "党员", "branch": "支部干部", "organ": "机关党委"}
NOT_OURS, FORGET = "与本支部无关", "忘掉"
_NO_MATTER = frozenset({Intent.CONFIRM, Intent.CANCEL, Intent.REFUSE_SECRET})


def learn(
    answers: Annotated[
        list[str] | None,
        typer.Argument(
            metavar="[编号=意思 … | 表格.xlsx]", help="说明哪句话是什么意思；或填好的表格", show_default=False
        ),
    ] = None,
    misses: Annotated[
        bool, typer.Option("--misses", help="列出没听懂的话；后面写文件名（.xlsx）则生成表格")
    ] = False,
    force: Annotated[bool, typer.Option("--force", help="有原来听得懂的话会读错，也照样启用")] = False,
    config: ConfigOption = DEFAULT_CONFIG,
    as_json: JsonOption = False,
) -> None:
    """教助手听懂本单位的说法

    一、生成表格：fivestar learn --misses 没听懂.xlsx

    二、在“意思”一列里点选，不清楚的空着

    三、学习：fivestar learn 没听懂.xlsx

    只有几句时直接说：fivestar learn 12=请假 15=与本支部无关

    不写编号就把教过的再检查一遍。正在运行的助手从下一条消息起就听得懂，不用重启。
    """
    store = open_store(config)
    try:
        if misses:
            _show(store, answers or [], as_json=as_json)
        else:
            _teach(store, answers or [])
            _try_out(store, config, force=force, as_json=as_json)
    finally:
        store.close()


def meanings() -> dict[str, str]:
    """What somebody may have meant, in the words of the help, everybody's matters first."""
    routes = [
        route for route in all_routes() if not route.about and route.intent in FILLS.keys() - _NO_MATTER
    ]
    routes.sort(key=lambda route: route.audience.value != "everyone")
    titles = {route.title.partition("、")[0]: route.intent.value for route in routes}
    return titles | {NOT_OURS: Intent.OTHER.value}


# ---------------------------------------------------------------------- looking


def _show(store: Store, files: Sequence[str], *, as_json: bool) -> None:
    groups = alike([one for one in store.read_now(lambda work: work.sayings.all()) if not one.meant])
    listed = [one for group in groups for one in group]
    if files:
        _write(Path(files[0]), listed)
    elif as_json:
        print_json([_document(one, group[0]) for group in groups for one in group])
    else:
        print("\n".join(_lines(groups)) if groups else "没有听不懂的话。")


def _write(file: Path, listed: Sequence[KeptSaying]) -> None:
    if file.suffix != ".xlsx":
        fail(f"文件名应以 .xlsx 结尾，读到“{file}”。")
    if file.exists():
        fail(f"{file} 已经存在，没有覆盖，请换一个文件名。")
    if not listed:
        print("没有听不懂的话，不用生成表格。")
        return
    try:
        write_misses(file, listed, SPEAKERS, [*meanings(), FORGET])
    except OSError as error:
        fail(f"写不了 {file}：{error.strerror}。")
    print(f"已生成 {file}，{len(listed)}句。在“意思”一列里选好，不清楚的空着，再执行：fivestar learn {file}")


# ---------------------------------------------------------------------- teaching


def _teach(store: Store, answers: Sequence[str]) -> None:
    """Write down what was meant, all of it or nothing."""
    filled_in = len(answers) == 1 and answers[0].endswith(".xlsx")
    meant = _from_file(Path(answers[0])) if filled_in else _typed(answers)
    known = {one.id for one in store.read_now(lambda work: work.sayings.all())}
    if unknown := sorted(meant.keys() - known):
        numbers = "、".join(map(str, unknown))
        fail(f"没有编号为{numbers}的话，可能已经过期删除。没有更改，请用 fivestar learn --misses 再看一遍。")
    codes = meanings()
    dropped = [number for number, meaning in meant.items() if meaning == FORGET]
    told = {number: codes[meaning] for number, meaning in meant.items() if meaning != FORGET}

    def tell(work: Work) -> None:
        work.sayings.drop(dropped)
        work.sayings.tell(told)

    if meant:
        store.run_now(tell)


def _from_file(file: Path) -> dict[int, str]:
    answers, faults = read_answers(file, [*meanings(), FORGET])
    if faults:
        fail("\n".join([f"{file} 有{len(faults)}处问题，没有学习：", *(f"  {fault}" for fault in faults)]))
    return {answer.number: answer.meaning for answer in answers}


def _typed(answers: Sequence[str]) -> dict[int, str]:
    known, meant = [*meanings(), FORGET], {}
    for answer in answers:
        found = re.fullmatch(r"(\d{1,9})[=＝](.+)", answer)
        if found is None:
            fail(
                f"读到“{answer}”，应写成 编号=意思，例如 12=请假；或写填好的表格，例如 没听懂.xlsx。没有更改。"
            )
        if found[2] not in known:
            fail(f"{found[1]}号的意思读到“{found[2]}”，没有这一项，没有更改。可以写：{'、'.join(known)}。")
        meant[int(found[1])] = found[2]
    return meant


# ---------------------------------------------------------------------- learning


def _try_out(store: Store, config: Path, *, force: bool, as_json: bool) -> None:
    house = house_of(read_settings(config))
    kept, roster = store.read_now(lambda work: (work.sayings.all(), work.people.roster()))
    trial = tried(house, roster, kept, examples() if any(one.meant for one in kept) else [])
    in_use = force or not trial.worse
    if in_use:
        store.run_now(lambda work: use(work, trial))
    names = {code: name for name, code in meanings().items()}
    if as_json:
        print_json(_learnt(trial, names, in_use=in_use))
    else:
        print("\n".join(_told(trial, names, in_use=in_use)))
    if trial.worse:
        raise typer.Exit(FINDINGS)


# ---------------------------------------------------------------------- the sentences


def _document(one: KeptSaying, first: KeptSaying) -> dict[str, object]:
    return {
        "number": one.id, "text": one.text, "speaker": SPEAKERS[one.speaker], "times": one.times,
        "last_on": one.last_on.isoformat(), "like": first.id if first is not one else None,
    }  # fmt: skip


def _lines(groups: Sequence[Sequence[KeptSaying]]) -> list[str]:
    shown = []
    for group in groups:
        for one in group:
            like = "" if one is group[0] else "  差不多："
            times = f"{one.times}次，" if one.times > 1 else ""
            shown.append(
                f"{one.id:>5}  {like}“{one.text}”（{SPEAKERS[one.speaker]}，{times}{wording.day(one.last_on)}）"
            )
    return [
        "没听懂的话，最近的在前，姓名已去掉：",
        *shown,
        f"告诉助手是什么意思：fivestar learn {groups[0][0].id}=请假",
        "句子多时生成表格来选：fivestar learn --misses 没听懂.xlsx",
        f"可以写的意思：{'、'.join([*meanings(), FORGET])}。",
    ]


def _told(trial: Trial, names: Mapping[str, str], *, in_use: bool) -> list[str]:
    if not trial.lessons:
        return ["还没有教过什么。先看没听懂的话：fivestar learn --misses"]
    lines = [f"本单位教了{len(trial.lessons)}句："]
    for one, understood in trial.lessons:
        meaning = names.get(one.meant, one.meant)
        state = "听懂了" if understood else "仍听不懂，请换一句更完整的话来教，或写“忘掉”"
        lines.append(f"{one.id:>5}  “{one.text}” → {meaning}：{state}")
    if not trial.worse:
        lines.append(f"自带的{trial.examples}句例子读法都和原来一样。")
    else:
        lines.append(f"自带的{trial.examples}句例子里，有{len(trial.worse)}句会读错：")
        lines += [
            f"  “{one.text}”是{_name(names, one.right)}，会读成{_name(names, one.now)}" for one in trial.worse
        ]
    if in_use:
        return [*lines, "已启用。正在运行的助手从下一条消息起就这样听，不用重启。"]
    return [
        *lines,
        "没有启用，助手还和原来一样。请改正上面教错的那句（编号=意思，或 编号=忘掉）；确实要这样，请加 --force。",
    ]


def _name(names: Mapping[str, str], code: str) -> str:
    return f"“{names.get(code, '别的事')}”"


def _learnt(trial: Trial, names: Mapping[str, str], *, in_use: bool) -> dict[str, object]:
    return {
        "in_use": in_use,
        "lessons": [
            {"number": one.id, "text": one.text, "meaning": names.get(one.meant, one.meant), "understood": understood}
            for one, understood in trial.lessons
        ],
        "examples": trial.examples,
        "worse": [{"text": one.text, "right": names.get(one.right, ""), "now": names.get(one.now, "")} for one in trial.worse],
    }  # fmt: skip
