"""Workbooks that are taken in: all of one or nothing, the same from a page and from `fivestar import`."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from pathlib import Path
from tempfile import NamedTemporaryFile

from bot import wording
from bot.affairs.house import House
from bot.affairs.ledger import TakenOver, take_over
from bot.affairs.people import RosterChanges, update_roster
from bot.affairs.problems import label
from bot.documents import examples
from bot.documents.blank import blank
from bot.documents.examples import Example
from bot.documents.faults import Fault, position
from bot.documents.findings import LAYOUT as FINDINGS
from bot.documents.findings import findings_in
from bot.documents.headings import Layout
from bot.documents.issuing import effects, issue_listed
from bot.documents.ledger import LedgerFile, parse_ledger
from bot.documents.ledger.branch import ITEMS
from bot.documents.ledger.reading import SHEETS
from bot.documents.roster import BRANCHES, PEOPLE, parse_roster
from bot.documents.workbook import Table, read_tables
from bot.domain import permissions
from bot.domain.people import Person
from bot.domain.rectification import Item
from bot.store.books import SaveCounts
from bot.store.work import Work

LISTED = 20
"""So many names are written out."""


@dataclass(frozen=True, slots=True)
class TakenIn:
    """What became of a workbook; with faults nothing did. `kept` is by sheet, `notes` are sentences."""

    faults: Sequence[Fault] = ()
    warnings: Sequence[Fault] = ()
    kept: Mapping[str, SaveCounts] | None = None
    notes: Sequence[str] = ()


Take = Callable[[Work, House, Person, Mapping[str, Table]], TakenIn]


@dataclass(frozen=True, slots=True)
class Import:
    """A kind of workbook: who may bring it, what is done with it, and an empty one."""

    title: str
    may: Callable[[Person], bool]
    take: Take
    layouts: Sequence[Layout]
    examples: Mapping[str, Example]

    def blank(self) -> bytes:
        return blank(self.layouts, self.examples)


def tables_in(data: bytes) -> dict[str, Table]:
    """The sheets of a workbook that was sent, which leaves nothing behind on the disk.

    Raises:
        BadWorkbook: the file as a whole cannot be taken.
    """
    with NamedTemporaryFile(suffix=".xlsx") as file:
        file.write(data)
        file.flush()
        return read_tables(Path(file.name))


def put_right(tables: Mapping[str, Table], cures: Mapping[tuple[str, str], str]) -> dict[str, Table]:
    """The same with another text in some cells, which are named by sheet and place."""
    changed = {name: [list(row) for row in table] for name, table in tables.items()}
    for (sheet, cell), said in cures.items():
        row, column = position(cell)
        table = changed.get(sheet, [])
        if 0 < row <= len(table) and 0 < column <= len(table[row - 1]):
            table[row - 1][column - 1] = said
    return dict(changed)


# ---------------------------------------------------------------------- roster


def _take_roster(work: Work, _house: House, by: Person, tables: Mapping[str, Table]) -> TakenIn:
    permissions.require_taking_over(by)
    book = parse_roster(tables, work.people.roster())
    if book.faults:
        return TakenIn(book.faults, book.warnings)
    changes = update_roster(work, book.roster)
    saved = changes.saved
    kept = {
        BRANCHES.name: SaveCounts(
            len(saved.branches_added), len(saved.branches_changed), changes.branches_unchanged
        ),
        PEOPLE.name: SaveCounts(len(saved.added), len(saved.changed), saved.unchanged),
    }
    branches = [f"更新支部：{_some(saved.branches_changed)}"] if saved.branches_changed else []
    return TakenIn((), book.warnings, kept, [*branches, *who_changes(changes), *not_listed(changes)])


def who_changes(changes: RosterChanges) -> list[str]:
    """Who is new and whose row is another now."""
    listed = (("新增", changes.saved.added), ("更新", changes.saved.changed))
    return [f"{what}：{_people(accounts, changes)}" for what, accounts in listed if accounts]


def not_listed(changes: RosterChanges) -> list[str]:
    """Whom the workbook leaves out: nobody is removed for that."""
    lines = []
    if changes.branches_missing:
        lines.append(f"名册里没有列出的支部，保持不变：{_some(changes.branches_missing)}")
    if changes.saved.missing:
        left = _people(changes.saved.missing, changes)
        lines.append(f"名册里没有列出的党员，保持不变（已调离的请填写“离开支部日期”）：{left}")
    return lines


def _people(accounts: Sequence[str], changes: RosterChanges) -> str:
    return _some([f"{changes.names[account.lower()]}（{account}）" for account in accounts])


def _some(words: Sequence[str]) -> str:
    shown = "、".join(words[:LISTED])
    return f"{shown}等{len(words)}个" if len(words) > LISTED else shown


# ---------------------------------------------------------------------- ledger


def _take_ledger(work: Work, house: House, by: Person, tables: Mapping[str, Table]) -> TakenIn:
    permissions.require_taking_over(by)
    book = parse_ledger(tables, work.people.roster(), house.standard)
    if book.faults:
        return TakenIn(book.faults, book.warnings)
    taken = take_over(work, book.records)
    return TakenIn((), [*book.warnings, *left_alone(taken)], taken.kept, still_open(book, work.today))


def still_open(book: LedgerFile, today: date) -> list[str]:
    """Problems whose branches will be reminded from now on, with their days."""
    items = [
        one for one in book.records.get(ITEMS.name, ()) if isinstance(one, Item) and one.closed_on is None
    ]
    told = [_open_problem(item, item.extended_to or item.due_on, today) for item in items]
    return [f"还没有销号、会继续提醒的问题：{_some(told)}"] if told else []


def _open_problem(item: Item, due_on: date, today: date) -> str:
    late = "，已逾期" if due_on < today else ""
    return f"{item.branch}{label(item)}（{wording.full_day(due_on)}到期{late}）"


def left_alone(taken: TakenOver) -> list[Fault]:
    """Problems that go their way here are not overwritten."""
    if not taken.left_alone:
        return []
    numbers = "、".join(taken.left_alone)
    return [Fault(ITEMS.name, "", f"编号{numbers}已在助手中办理，表中的内容没有覆盖")]


# ---------------------------------------------------------------------- findings


def _take_findings(work: Work, house: House, by: Person, tables: Mapping[str, Table]) -> TakenIn:
    book = findings_in(tables, work.people.roster(), house.standard, work.today)
    if book.faults:
        return TakenIn(book.faults, book.warnings)
    issued = issue_listed(work, house, by, book.findings)
    kept = {FINDINGS.name: SaveCounts(len(issued), 0, len(book.findings) - len(issued))}
    return TakenIn((), book.warnings, kept, list(effects(work, house, book.findings, issued)))


# ---------------------------------------------------------------------- which there are

IMPORTS: Mapping[str, Import] = {
    "roster": Import(
        "党员名册", permissions.may_take_over, _take_roster, (BRANCHES, PEOPLE), examples.ROSTER
    ),
    "ledger": Import(
        "组织生活台账",
        permissions.may_take_over,
        _take_ledger,
        [layout for layout, _ in SHEETS],
        examples.LEDGER,
    ),
    "findings": Import(
        "问题清单", permissions.may_bring_findings, _take_findings, (FINDINGS,), examples.FINDINGS
    ),
}
"""The same words as after `fivestar import`."""


def take_in(
    work: Work, house: House, by: Person, kind: str, tables: Mapping[str, Table], file: str
) -> TakenIn:
    """Everything in the workbook, or its faults.

    It can be undone for a day, by the name of its file.

    Raises:
        NotAllowed
    """
    wanted = IMPORTS[kind]
    work.acting(actor=by.account, source="import")
    with work.imports.remembered(kind, file):
        return wanted.take(work, house, by, tables)
