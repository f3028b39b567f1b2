"""党员花名册: names and offices, nothing that a list on a wall may not say. Behind it the roster as it is imported."""

from dataclasses import replace

from bot import wording
from bot.affairs.exports import WantedDocument
from bot.affairs.house import House
from bot.config.platforms import ACCOUNT_COLUMNS
from bot.documents.forms.scope import members
from bot.documents.listing import Cell, Column, Listing, carried, workbook
from bot.documents.roster import BRANCHES, PEOPLE
from bot.documents.roster_printed import PRINTED, printed
from bot.domain.people import OFFICE_NAMES, ROLE_NAMES, STATUS_NAMES, Branch, Person, Spell
from bot.store.work import Work

COLUMNS = (
    Column("序号", 6), Column("姓名", 12), Column("支部/小组", 30), Column("正式/预备", 10), Column("职务", 24),
    Column("流动/免除标注", 14), Column("备注", 30),
)  # fmt: skip

OF_A_BRANCH = replace(PEOPLE, columns=[column for column in PEOPLE.columns if column != "角色"])
"""Roles are the organ's to give: a branch's file says nothing of them, and they stay [workbooks 10]."""


def make(work: Work, _house: House, wanted: WantedDocument) -> bytes:
    rows = [_row(number, wanted, person) for number, person in enumerate(members(work, wanted), 1)]
    whole = work.people.roster()
    branches = [one for one in whole.branches if wanted.branch in ("", one.name)]
    people = [one for one in whole.people if wanted.branch in ("", one.branch)]
    return workbook(
        Listing(PRINTED.name, COLUMNS, rows, wanted),
        carried(BRANCHES, map(branch_cells, branches), wanted),
        carried(OF_A_BRANCH if wanted.branch else PEOPLE, map(person_cells, people), wanted),
    )


def _row(number: int, wanted: WantedDocument, person: Person) -> list[Cell]:
    return [number, *printed(person, wanted.as_of).values(), ""]


# ---------------------------------------------------------------------- as it is imported [workbooks 7]


def branch_cells(branch: Branch) -> dict[str, Cell]:
    return {
        "支部名称": branch.name, "简称": branch.short_name, "部门": branch.department, "设支委会": _yes(branch.has_committee),
        "党小组数": branch.groups or None, "成立日期": branch.founded_on, "届期起": branch.term_from, "任期": branch.term_years,
        "上年星级": branch.previous_star, "最高星级": branch.peak_star, "持牌": _yes(branch.holds_plaque),
    }  # fmt: skip


def person_cells(person: Person) -> dict[str, Cell]:
    return {
        "姓名": person.name, "账号": person.account, **_elsewhere(person), "支部": person.branch, "党小组": person.group,
        "党内职务": wording.listed(name for office, name in OFFICE_NAMES.items() if office in person.offices),
        "党员身份": STATUS_NAMES[person.status], "入党日期": person.joined_party_on, "加入支部日期": person.joined_branch_on,
        "离开支部日期": person.left_branch_on, "原支部": person.former_branch, "任职日期": person.office_from,
        "卸任日期": person.office_until, **_span("免除", person.exempt), **_span("流动", person.mobile),
        "角色": wording.listed(name for role, name in ROLE_NAMES.items() if role in person.roles),
        "别名": wording.listed(person.aliases),
    }  # fmt: skip


def _elsewhere(person: Person) -> dict[str, Cell]:
    known = dict(person.elsewhere)
    return {column: known.get(platform, "") for platform, column in ACCOUNT_COLUMNS.items()}


def _span(name: str, span: Spell | None) -> dict[str, Cell]:
    return {name: "是", f"{name}起": span.start, f"{name}止": span.end} if span is not None else {}


def _yes(value: bool) -> str:
    return "是" if value else "否"
