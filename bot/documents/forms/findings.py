"""问题清单: what inspections found; `import findings` reads the same sheet."""

from bot.affairs.exports import OnlyProblems, WantedDocument
from bot.affairs.house import House
from bot.documents.findings import LAYOUT
from bot.documents.listing import Cell, Column, Listing, workbook
from bot.domain.case import Case, Stage
from bot.domain.people import Roster
from bot.domain.rectification import MANNER_NAMES, SEVERITY_NAMES
from bot.store.work import Work

COLUMNS = (
    Column("序号", 13), Column("检查时间", 16), Column("检查方式", 9), Column("被检查支部", 15), Column("对应指标", 9),
    Column("存在问题", 34, left=True), Column("程度", 7), Column("检查人", 10), Column("扣分", 7), Column("整改期限", 16),
)  # fmt: skip


def make(work: Work, house: House, wanted: WantedDocument) -> bytes:
    roster = work.people.roster()
    found = [
        case for case in cases(work, wanted) if case.item.found_on in wanted and is_such(house, case, wanted)
    ]
    rows = [_row(house, roster, case) for case in found]
    return workbook(
        Listing(
            LAYOUT.name, COLUMNS, rows, wanted, title=wanted.titled(LAYOUT.name), foot=("检查人", "支部书记")
        )
    )


def cases(work: Work, wanted: WantedDocument) -> list[Case]:
    """Of the branch asked for, else of all."""
    return work.cases.of_branch(wanted.branch) if wanted.branch else work.cases.all()


def is_such(house: House, case: Case, wanted: WantedDocument) -> bool:
    """Where only some are wanted."""
    if wanted.only is OnlyProblems.OVERDUE:
        return case.overdue(house.standard.rectifying, house.calendar, wanted.today) > 0
    return {OnlyProblems.OPEN: case.open, OnlyProblems.CLOSED: case.stage is Stage.CLOSED}.get(
        wanted.only, True
    )


def _row(house: House, roster: Roster, case: Case) -> list[Cell]:
    item, inspector = case.item, roster.person(case.inspector)
    return [
        item.number, item.found_on, MANNER_NAMES[item.manner] if item.manner else "", item.branch, item.indicator, item.problem,
        SEVERITY_NAMES[item.severity], inspector.name if inspector else "", house.standard.daily.deduction[item.severity],
        item.due_on,
    ]  # fmt: skip
