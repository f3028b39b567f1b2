"""通报: how an inspection went. Branches are named for what is good; what is wrong is told by kind, and never of a person."""

from collections.abc import Collection, Iterator, Sequence

from bot import wording
from bot.affairs import problems
from bot.affairs.duties import kept
from bot.affairs.exports import WantedDocument
from bot.affairs.house import House
from bot.documents.forms.scope import branches
from bot.documents.papers.filling import filled
from bot.documents.papers.year import cases_found
from bot.domain.activity import EVENT_NAMES
from bot.domain.case import Case, Stage
from bot.domain.inspection import VisitProgress
from bot.domain.people import Roster
from bot.domain.rectification import SEVERITY_NAMES
from bot.store.work import Work

BY_HAND = "（由机关党委办公室补充）"
SEEN = frozenset({VisitProgress.SCORED, VisitProgress.SIGNED, VisitProgress.ISSUED})


def make(work: Work, house: House, wanted: WantedDocument) -> bytes:
    found, inspected = cases_found(work, wanted), _inspected(work, wanted)
    # lists that were only imported are all that is known of their inspection
    cases = [case for case in found if not inspected or case.item.branch in inspected]
    known = bool(inspected or cases)  # of an inspection that nobody recorded nothing can be told
    return filled(
        house,
        "bulletin",
        {
            "时间": wanted.time,
            "总体情况": [
                _as_a_whole(house, wanted, inspected, cases) if known else BY_HAND,
                *_left_out(len(found) - len(cases)),
            ],
            "好的方面": list(_praised(work, house, wanted, inspected, cases)) or [BY_HAND],
            "存在问题": list(_by_kind(house, work.people.roster(), cases))
            or ["本次检查没有发现问题。" if known else BY_HAND],
            "整改要求": list(_required(house, cases)),
            "附件": f"{wanted.time}问题清单",
            "落款": house.organ,
            "日期": wording.full_day(wanted.today),
        },
    )


def _inspected(work: Work, wanted: WantedDocument) -> list[str]:
    """The branches whose inspection in that time is through."""
    found = [
        duty.branch
        for one in work.inspections.of_year(wanted.year)
        if one.first <= wanted.last and one.last >= wanted.first
        for duty in one.duties
        if duty.progress in SEEN and wanted.branch in ("", duty.branch)
    ]
    return list(dict.fromkeys(found))


def _as_a_whole(
    house: House, wanted: WantedDocument, inspected: Collection[str], cases: Sequence[Case]
) -> str:
    seen = f"机关党委检查了{len(inspected)}个党支部" if inspected else "机关党委开展了党建工作检查"
    if not cases:
        return f"{wanted.time}，{seen}，没有发现问题。"
    grades = wording.listed(
        f"{name}{count}项"
        for severity, name in SEVERITY_NAMES.items()
        if (count := sum(case.item.severity is severity for case in cases))
    )
    closed = sum(case.stage is Stage.CLOSED for case in cases)
    late = sum(case.overdue(house.standard.rectifying, house.calendar, wanted.today) > 0 for case in cases)
    left = len(cases) - closed
    state = (
        f"已销号{closed}项，正在整改{left}项{f'，其中逾期{late}项' if late else ''}" if left else "已全部销号"
    )
    return (
        f"{wanted.time}，{seen}，发现问题{len(cases)}项（{grades}），涉及{len({case.item.branch for case in cases})}个党支部。"
        f"截至{wording.day(wanted.today)}，{state}。"
    )


def _left_out(count: int) -> list[str]:
    """The list that is attached has them, so the difference is explained."""
    return [f"问题清单中另有{count}项属于未检查或尚未查完的党支部，没有计入。"] if count else []


def _praised(
    work: Work, house: House, wanted: WantedDocument, inspected: Sequence[str], cases: Sequence[Case]
) -> Iterator[str]:
    """Who kept every duty that has fallen due, and where nothing was found."""
    faultless: dict[str, list[str]] = {}
    for branch in branches(work, wanted):
        owed = kept(work, house, wanted.by, branch, wanted.first, wanted.last, wanted.as_of)
        due = [(duty.event, done) for duty, done in owed if duty.is_over(wanted.today)]
        if due and all(done for _, done in due):
            kinds = wording.listed(name for event, name in EVENT_NAMES.items() if (event, True) in due)
            faultless.setdefault(kinds, []).append(branch.name)
    for kinds, names in faultless.items():
        yield f"截至{wording.day(wanted.as_of)}，{wording.listed(names)}已到期的{kinds}均已开展并登记。"
    troubled = {case.item.branch for case in cases}
    clean = [name for name in inspected if name not in troubled]
    if clean:
        yield f"{wording.listed(clean)}在检查中没有发现问题。"


def _by_kind(house: House, roster: Roster, cases: Sequence[Case]) -> Iterator[str]:
    kinds: dict[str, list[Case]] = {}
    for case in cases:
        indicator = house.standard.indicator(case.item.indicator)
        kinds.setdefault(wording.short(indicator.name) if indicator is not None else "其他", []).append(case)
    names = [person.name for person in roster.people]
    for place, (kind, found) in enumerate(sorted(kinds.items(), key=lambda one: -len(one[1])), 1):
        texts = dict.fromkeys(case.item.problem for case in found)
        told = [text for text in texts if not any(name in text for name in names)][:3]
        said = f"，主要是{'；'.join(told)}" if told else ""
        yield f"{place}. {kind}方面{len(found)}项，涉及{len({case.item.branch for case in found})}个党支部{said}。"


def _required(house: House, cases: Sequence[Case]) -> Iterator[str]:
    open_ = [case for case in cases if case.stage is not Stage.CLOSED]
    if open_:
        last = max(problems.due(house, case) for case in open_)
        yield f"有关党支部要按问题清单逐项整改，最迟于{wording.full_day(last)}前完成并提交佐证材料，由检查员验收销号。"
    yield "各党支部要对照以上问题举一反三，开展自查自纠。"
