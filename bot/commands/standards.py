"""The life of a year's standard: draft, comments, conference, in force [stars 1]."""

from pathlib import Path
from typing import Annotated

import typer

from bot import wording
from bot.affairs import standards
from bot.affairs.standards import DraftStandard
from bot.commands.acting import act, person_of
from bot.commands.common import (
    DEFAULT_CONFIG,
    AsOption,
    ConfigOption,
    JsonOption,
    fail,
    print_json,
    read_settings,
)
from bot.commands.house import house_of, standard_of
from bot.domain.standard import StandardFaults
from bot.domain.standard.life import STATE_NAMES, STEPS, StandardState
from bot.standards import read_standard
from bot.store import Work
from bot.store.standards import KeptStandard

NameOption = Annotated[str, typer.Argument(help="标准编号，如 2027-default 或 2027-default@1.0.0")]
ReferenceOption = Annotated[str, typer.Option("--reference", help="通过标准的会议，或会议纪要文号")]


def add(
    file: Annotated[Path, typer.Argument(help="标准文件（TOML）")],
    account: AsOption,
    config: ConfigOption = DEFAULT_CONFIG,
    variant: Annotated[str, typer.Option("--variant", help="适用范围，如“离退休”；一般不写")] = "",
) -> None:
    """登记一份标准草案"""
    draft = _read(file)
    act(config, lambda work: standards.register(work, person_of(work, account), draft, variant), account)
    standard = draft.standard
    print(
        f"已登记草案：{standard.title} {standard.name}（{standard.year}年度）。下一步：fivestar standard step {standard.name} circulate"
    )


def step(
    name: NameOption,
    what: Annotated[
        str,
        typer.Argument(help="circulate 征求意见、table 提交审议、adopt 通过、enforce 施行、withdraw 撤回"),
    ],
    account: AsOption,
    config: ConfigOption = DEFAULT_CONFIG,
    reference: ReferenceOption = "",
) -> None:
    """标准走下一步；施行的同时替代同年度原来的标准，并请各支部书记阅读"""
    if what not in STEPS:
        fail(f"没有“{what}”这一步，应为 {'、'.join(STEPS)} 之一。")

    def write(work: Work) -> StandardState:
        return standards.take_step(work, person_of(work, account), name, what, reference, work.at)

    print(f"{name}：{STATE_NAMES[act(config, write, account)]}。")


def amend(
    file: Annotated[Path, typer.Argument(help="修订后的标准文件，编号不变，版本号增加")],
    account: AsOption,
    config: ConfigOption = DEFAULT_CONFIG,
    reference: ReferenceOption = "",
) -> None:
    """年中修订：须有机关党委会议纪要，且不得使任何支部已经发生的得分变差"""
    draft, house = _read(file), house_of(read_settings(config))

    def write(work: Work) -> None:
        standards.amend(work, house, person_of(work, account), draft, reference, work.at)

    act(config, write, account)
    print(f"{draft.standard.name} 已施行，替代原版本。")


def listing(config: ConfigOption = DEFAULT_CONFIG, as_json: JsonOption = False) -> None:
    """登记过的标准，和各支部书记已阅的情况"""

    def read(work: Work) -> list[tuple[KeptStandard, int, int]]:
        return [(kept, *standards.readers(work, kept, work.today)) for kept in work.standards.all()]

    registered = act(config, read)
    if as_json:
        print_json(
            [
                {"name": kept.name, "year": kept.year, "variant": kept.variant, "state": kept.state.value,
                 "reference": kept.reference, "changed_on": kept.changed_on.isoformat(), "read": have_read, "branches": secretaries}
                for kept, have_read, secretaries in registered
            ]
        )  # fmt: skip
        return
    for kept, have_read, secretaries in registered:
        print(
            f"{kept.name} {kept.year}年度 {STATE_NAMES[kept.state]}（{wording.full_day(kept.changed_on)}）{kept.reference} 书记已阅{have_read}/{secretaries}"
        )
    if not registered:
        print(f"还没有登记标准，现在用的是 {standard_of(read_settings(config)).name}。")


def _read(file: Path) -> DraftStandard:
    try:
        return DraftStandard(read_standard(file), file.read_text(encoding="utf-8"))
    except (OSError, UnicodeDecodeError):
        fail(f"读不了 {file}，请检查路径、权限和编码（UTF-8）。")
    except StandardFaults as faults:
        fail(f"{file}\n{faults}")
    except ValueError as error:
        fail(f"{file} 不是正确的 TOML：{error}")
