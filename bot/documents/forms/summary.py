"""领导一页汇总: how far the duties are done, by whom not, how the problems stand, and what has to be decided."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from fractions import Fraction

from bot import wording
from bot.affairs import problems
from bot.affairs.duties import kept
from bot.affairs.exports import WantedDocument
from bot.affairs.house import House
from bot.affairs.terms import terms_of
from bot.documents.forms.findings import cases as all_cases
from bot.documents.forms.scope import branches
from bot.documents.listing import Cell, Column, Listing, workbook
from bot.domain.activity import EVENT_NAMES, Event
from bot.domain.case import Case, Stage
from bot.domain.duties import Duty, rhythm
from bot.domain.term import ends_on
from bot.store.work import Work

COLUMNS = (
    Column("事项", 16), Column("应完成", 9), Column("已完成", 9), Column("完成率", 9), Column("未完成的支部", 46, left=True),
    Column("说明", 46, left=True),
)  # fmt: skip
FEW = 6
"""So many branches are named; of more the first few and their number."""


def make(work: Work, house: House, wanted: WantedDocument) -> bytes:
    owed = {
        branch.name: kept(work, house, wanted.by, branch, wanted.first, wanted.last, wanted.as_of)
        for branch in branches(work, wanted)
    }
    cases = [case for case in all_cases(work, wanted) if case.item.found_on in wanted or case.open]
    rows = [_duty(wanted, event, owed) for event in (*rhythm(house.standard), Event.FRIDAY_STUDY)]
    rows += [_rectified(house, wanted, cases), *_to_decide(work, house, wanted, cases)]
    when = f"{wanted.time}（截至{wording.day(wanted.as_of)}）"
    listing = Listing(
        "领导一页汇总",
        COLUMNS,
        rows,
        wanted,
        title="党支部组织生活和整改情况汇总",
        when=when,
        foot=("填报", "批示"),
        least=36,
    )
    return workbook(listing)


def _duty(wanted: WantedDocument, event: Event, owed: dict[str, list[tuple[Duty, bool]]]) -> list[Cell]:
    """Of periods that are over: what may still be held is no arrear."""
    due = held = 0
    behind = defaultdict[str, int](int)
    for branch, duties in owed.items():
        for duty, done in duties:
            if duty.event is event and (done or duty.is_over(wanted.today)):
                due, held = due + 1, held + done
                behind[branch] += not done
    late = {name: missing for name, missing in behind.items() if missing}
    said = f"共缺{sum(late.values())}次" if late else ""
    return [EVENT_NAMES[event], due, held, _share(held, due), _named(list(late)), said]


def _rectified(house: House, wanted: WantedDocument, cases: Sequence[Case]) -> list[Cell]:
    closed = sum(case.stage is Stage.CLOSED for case in cases)
    rules = house.standard.rectifying
    late = [case for case in cases if case.overdue(rules, house.calendar, wanted.today)]
    said = f"逾期{len(late)}项" if late else "没有逾期" if cases else ""
    behind = list(dict.fromkeys(case.item.branch for case in cases if case.stage is not Stage.CLOSED))
    return ["问题整改", len(cases), closed, _share(closed, len(cases)), _named(behind), said]


def _to_decide(
    work: Work, house: House, wanted: WantedDocument, cases: Sequence[Case]
) -> Iterator[list[Cell]]:
    """What waits for the committee or its deputy."""
    waiting = [
        f"{case.item.branch}{problems.label(case.item)}{'申请延期' if case.request else '提出异议'}"
        for case in cases
        if case.request or case.objection
    ]
    longest = house.standard.terms.extension_max_days
    for branch in branches(work, wanted):
        terms = terms_of(work, house, branch, wanted.as_of)
        if terms and ends_on(terms[-1], longest) < wanted.as_of:
            waiting.append(
                f"{branch.name}届期已于{wording.full_day(ends_on(terms[-1], longest))}届满，尚未换届"
            )
    for text in waiting:
        yield ["需研究", None, None, None, "", text]


def _share(done: int, due: int) -> Fraction | None:
    return Fraction(done, due) if due else None


def _named(names: Sequence[str]) -> str:
    more = f"等{len(names)}个支部" if len(names) > FEW else ""
    return wording.listed(names[:FEW]) + more
