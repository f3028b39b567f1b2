"""整改台账: every problem with what was done about it; behind it the same as `import ledger` reads it."""

from collections.abc import Collection

from bot import wording
from bot.affairs import problems
from bot.affairs.exports import WantedDocument
from bot.affairs.house import House
from bot.documents.forms.findings import cases, is_such
from bot.documents.ledger.branch import ITEMS
from bot.documents.listing import Cell, Column, Listing, carried, workbook
from bot.domain.case import Action, Case, Stage, Step
from bot.domain.people import Roster
from bot.domain.rectification import MANNER_NAMES, SEVERITY_NAMES
from bot.store.work import Work

COLUMNS = (
    Column("序号", 12), Column("问题", 30, left=True), Column("整改措施", 20, left=True), Column("责任人", 8), Column("整改时限", 15.5),
    Column("整改情况", 22, left=True), Column("佐证材料", 12, left=True), Column("验收意见", 13, left=True), Column("验收人", 8),
    Column("销号时间", 15.5), Column("是否销号", 8),
)  # fmt: skip


def make(work: Work, house: House, wanted: WantedDocument) -> bytes:
    """What was found in the time, and what was still open when it began."""
    roster = work.people.roster()
    found = [case for case in cases(work, wanted) if _concerns(case, wanted) and is_such(house, case, wanted)]
    rows = [_row(work, house, wanted, roster, case) for case in found]
    again = carried(ITEMS, map(_to_import, found), wanted)
    title = wanted.titled("整改台账")
    return workbook(
        Listing("整改台账", COLUMNS, rows, wanted, title, foot=("支部书记", "填表人"), size=10), again
    )


def _concerns(case: Case, wanted: WantedDocument) -> bool:
    item = case.item
    open_before = item.closed_on is None or item.closed_on >= wanted.first
    return item.found_on in wanted or (item.found_on < wanted.first and open_before)


def _row(work: Work, house: House, wanted: WantedDocument, roster: Roster, case: Case) -> list[Cell]:
    item, judged = case.item, _last(case, {Action.CLOSE, Action.RETURN})
    answers = roster.person(case.responsible) or roster.secretary(item.branch, wanted.today)
    pieces = [piece.name or "照片" for piece in work.evidence.of_item(item.id) if piece.state != "lost"]
    verifier = roster.person(judged.by) if judged else None
    return [
        item.number, item.problem if wanted.branch else f"{item.branch}：{item.problem}", _note(case, {Action.PLAN}),
        answers.name if answers else "", problems.due(house, case), _how_far(case),
        wording.listed(dict.fromkeys(pieces)), _verdict(judged), verifier.name if verifier else "",
        item.closed_on if case.stage is Stage.CLOSED else None, _closed(case),
    ]  # fmt: skip


def _last(case: Case, actions: Collection[Action]) -> Step | None:
    return next((step for step in reversed(case.steps) if step.action in actions), None)


def _note(case: Case, actions: Collection[Action]) -> str:
    """The last words said with such a step."""
    return next((step.note for step in reversed(case.upheld) if step.action in actions and step.note), "")


def _how_far(case: Case) -> str:
    """What was handed in; while the branch works at it, its last word of it, with its day."""
    if (last := problems.last_word(case)) and last.action is Action.PROGRESS:
        return f"{wording.day(last.at.date())}进展：{last.note}"
    return _note(case, {Action.SUBMIT, Action.REPORT})


def _verdict(judged: Step | None) -> str:
    if judged is None:
        return ""
    return judged.note or ("通过" if judged.action is Action.CLOSE else "退回")


def _closed(case: Case) -> str:
    if case.stage is Stage.CLOSED:
        return "是"
    return "延期" if case.extensions else "否"


def _to_import(case: Case) -> dict[str, Cell]:
    """A row of the sheet 问题整改 [workbooks 4]."""
    item = case.item
    return {
        "编号": item.number, "支部": item.branch, "检查日期": item.found_on, "问题": item.problem,
        "程度": SEVERITY_NAMES[item.severity], "期限": item.due_on, "检查方式": MANNER_NAMES[item.manner] if item.manner else "",
        "指标": item.indicator, "提交日期": item.handed_in_on, "退回次数": item.returns or None, "销号日期": item.closed_on,
        "延期至": item.extended_to, "反弹日期": item.relapsed_on,
    }  # fmt: skip
