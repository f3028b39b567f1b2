"""迎检材料: what an inspector asks a branch to show, in numbered folders, with a list of contents that says what is missing."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace

from bot import wording
from bot.affairs.exports import WantedDocument
from bot.affairs.house import House
from bot.chat import Document
from bot.documents.exports import export
from bot.documents.forms import FORMS
from bot.documents.papers.filling import filled
from bot.documents.papers.missing import missing
from bot.domain.refusal import Refusal
from bot.domain.standard import Standard
from bot.ground.archive import archived
from bot.refusals import sentence
from bot.store.work import Work

CONTENTS = "00_目录.docx"
OF_A_BRANCH: Mapping[str, Sequence[str]] = {
    "01_组织生活": ("minutes", "ledger", "duties"),
    "02_学习教育": ("friday_study", "hours", "cadres"),
    "03_谈心谈话": ("talks",),
    "04_党员和党费": ("roster", "dues"),
    "05_作用发挥": ("services",),
    "06_工作保障": ("room", "terms"),
    "07_问题整改": ("findings", "rectification"),
    "08_年度考评": ("score_sheet", "application", "duty_report"),
}
OF_THE_ORGAN: Mapping[str, Sequence[str]] = {
    "01_检查部署": ("inspection_notice",),
    "02_组织生活": ("duties", "summary"),
    "03_问题整改": ("findings", "rectification", "bulletin"),
    "04_队伍和换届": ("roster", "cadres", "terms"),
    "05_星级评定": ("stars",),
}
"""Folders in the order in which they are looked at → documents of FORMS."""
BY_HAND = "请自备"


@dataclass(frozen=True, slots=True)
class PackEntry:
    """One thing to show, where it lies, and how it is about it."""

    title: str
    folder: str
    state: str


def make(work: Work, house: House, wanted: WantedDocument) -> bytes:
    folders = OF_A_BRANCH if wanted.branch else OF_THE_ORGAN
    files: list[tuple[str, bytes]] = []
    lines: list[PackEntry] = []
    for folder, names in folders.items():
        for name in names:
            line, documents = prepared(work, house, wanted, folder, name)
            lines.append(line)
            files += [(f"{folder}/{document.name}", document.data) for document in documents]
    lines += _on_paper(house.standard) if wanted.branch else _branches(work, house, wanted)
    return archived([(CONTENTS, contents(house, wanted, lines)), *files])


def prepared(
    work: Work, house: House, wanted: WantedDocument, folder: str, name: str
) -> tuple[PackEntry, Sequence[Document]]:
    """The document, or why there is none: one that cannot be made does not keep the others from the inspector."""
    title = FORMS[name].title
    try:
        documents = export(work, house, name, wanted)
    except Refusal as refused:
        return PackEntry(title, folder, f"未附：{sentence(refused)}"), ()
    lacks = missing(work, house, wanted, name) if wanted.branch else []
    return PackEntry(title, folder, f"已附；{'；'.join(lacks)}" if lacks else "已附"), documents


def _on_paper(standard: Standard) -> Iterator[PackEntry]:
    """What the standard asks to see and no register holds."""
    for aspect in standard.aspects:
        asked = [
            text
            for one in standard.indicators
            if one.aspect == aspect.id and one.measure.mode != "auto"
            for text in one.evidence
        ]
        if asked:
            yield PackEntry(
                wording.listed(dict.fromkeys(map(wording.short, asked))),
                BY_HAND,
                f"{aspect.name}方面，原件或照片",
            )
    yield PackEntry("会议记录签字件、签到表原件", BY_HAND, "会议记录打印后请主持人、记录人签字")


def _branches(work: Work, house: House, wanted: WantedDocument) -> Iterator[PackEntry]:
    """Who still lacks what: each branch has its own folder made."""
    for branch in work.people.roster().branches:
        own = replace(wanted, branch=branch.name)
        lacks = [text for name in ("ledger", "rectification") for text in missing(work, house, own, name)]
        if lacks:
            yield PackEntry(branch.name, "支部另备", "；".join(lacks))


def contents(house: House, wanted: WantedDocument, lines: Sequence[PackEntry]) -> bytes:
    rows = [
        {"序号": place, "名称": line.title, "位置": line.folder, "情况": line.state}
        for place, line in enumerate(lines, 1)
    ]
    return filled(
        house,
        "pack",
        {
            "时间": wanted.time,
            "单位": wanted.branch or wanted.organ,
            "日期": wording.full_day(wanted.as_of),
            "材料": rows,
        },
    )
