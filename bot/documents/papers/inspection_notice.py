"""季度检查通知: when, whom, by whom, what about, what to have ready; number and contact are completed by the office."""

from collections.abc import Iterable, Iterator

from bot import wording
from bot.affairs.branches import all_branches
from bot.affairs.exports import WantedDocument
from bot.affairs.house import House
from bot.affairs.inspection_plans import coming_quarter
from bot.affairs.inspections import names
from bot.documents.papers.filling import filled
from bot.domain.inspection import Inspection
from bot.domain.people import Role, Roster
from bot.domain.rectification import Manner
from bot.domain.standard import Standard
from bot.domain.standard.values import QUARTERS
from bot.store.work import Work


def make(work: Work, house: House, wanted: WantedDocument) -> bytes:
    """Of the quarter asked for, else of the one that comes next; as it was opened, else as the standard plans it."""
    roster, standard = work.people.roster(), house.standard
    quarter = _quarter(standard, wanted)
    opened = next((one for one in _quarterly(work, wanted.year) if one.quarter == quarter), None)
    first, last = (
        (opened.first, opened.last)
        if opened is not None
        else standard.inspecting.window(wanted.year, quarter)
    )
    every = all_branches(roster, wanted.today)
    inspected = [duty.branch for duty in opened.duties] if opened is not None else every
    office = wording.listed(person.name for person in roster.holders(Role.ORGAN_OFFICE, work.today)[:2])
    return filled(
        house,
        "inspection_notice",
        {
            "文号": f"　　　　〔{wanted.today.year}〕　　号",
            "名称": f"{wanted.year}年{QUARTERS[quarter]}党建工作检查",
            "时间": f"{wording.full_day(first)}至{wording.day(last)}",
            "对象": f"全体{len(every)}个党支部。"
            if set(inspected) == set(every)
            else f"{wording.listed(inspected)}。",
            "分工": list(_teams(roster, opened)) if opened is not None else [],
            "内容": list(_contents(standard)),
            "材料": list(_papers(standard)),
            "联系人": office or "　　　　　　",
            "落款": house.organ,
            "日期": wording.full_day(wanted.today),
        },
    )


def _quarter(standard: Standard, wanted: WantedDocument) -> int:
    """A whole year names none."""
    if (wanted.last - wanted.first).days > 100:
        return coming_quarter(standard, wanted.today)
    return (wanted.last.month + 2) // 3


def _quarterly(work: Work, year: int) -> Iterable[Inspection]:
    return (one for one in work.inspections.of_year(year) if one.kind is Manner.QUARTERLY_INSPECTION)


def _teams(roster: Roster, opened: Inspection) -> Iterator[dict[str, object]]:
    """Who inspects together, with their branches."""
    teams: dict[str, list[str]] = {}
    for duty in opened.duties:
        teams.setdefault(names(duty, roster), []).append(duty.branch)
    for place, (inspectors, branches) in enumerate(teams.items(), 1):
        yield {"序号": place, "检查员": inspectors, "支部": wording.listed(branches)}


def _contents(standard: Standard) -> Iterator[str]:
    for place, aspect in enumerate(standard.aspects, 1):
        own = (one.name for one in standard.indicators if one.aspect == aspect.id)
        yield f"{place}. {aspect.name}：{wording.listed(map(wording.short, own))}。"


def _papers(standard: Standard) -> Iterator[str]:
    """What the standard names as evidence, each thing once."""
    seen: set[str] = set()
    for place, aspect in enumerate(standard.aspects, 1):
        asked = (
            wording.short(text)
            for one in standard.indicators
            if one.aspect == aspect.id
            for text in one.evidence
        )
        new = [text for text in dict.fromkeys(asked) if text not in seen]
        seen.update(new)
        yield f"{place}. {aspect.name}：{wording.listed(new)}。"
