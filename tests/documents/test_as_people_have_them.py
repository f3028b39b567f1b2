"""Workbooks as offices keep them: other words for the same thing, columns that only look like ours, the same mistake in every row."""

from collections.abc import Mapping
from dataclasses import replace
from datetime import date
from io import BytesIO

import pytest
from python_calamine import CalamineWorkbook

from bot.documents.cells import Cell
from bot.documents.faults import Fault, told
from bot.documents.findings import parse_findings
from bot.documents.imports import IMPORTS, tables_in
from bot.documents.ledger import parse_ledger
from bot.documents.roster import parse_roster
from bot.documents.workbook import Table
from bot.domain.activity import Event, Presence
from bot.domain.people import Branch, Office, Person, Role, Roster, Spell, Status
from bot.domain.rectification import Manner, Severity
from tests.documents.ledger_reading import STANDARD, faults, parse, record, table, warnings
from tests.documents.ledger_rows import ROSTER, THIRD

TODAY = date(2026, 12, 11)


def test_a_ledger_in_official_words() -> None:
    head = (
        "党支部",
        "会议类型",
        "召开时间",
        "主持人",
        "应到人数",
        "实到人数",
        "请假人员",
        "缺席人员",
        "会议主题",
    )
    row = (THIRD, "支部委员会", "2026-11-20", "张华", 5.0, 3.0, "张明", "李娜", "四季度工作")
    found = parse(组织生活=[("第三党支部组织生活台账",), head, row])
    meeting = record(found)
    assert (faults(found), warnings(found)) == ([], [])
    kept = meeting.activity
    assert (kept.event, kept.held_on, kept.chair) == (Event.COMMITTEE_MEETING, date(2026, 11, 20), "张华")
    assert (kept.due, kept.present, kept.topic) == (5, 3, "四季度工作")
    assert [(m.name, m.presence) for m in meeting.marks] == [
        ("张明", Presence.ON_LEAVE),
        ("李娜", Presence.ABSENT),
    ]


def test_a_day_and_a_time_of_day_may_have_one_word() -> None:
    with_day = record(
        parse(组织生活=[("支部", "类型", "时间", "日期"), (THIRD, "党课", "15:00", "2026-11-20")])
    )
    assert (with_day.activity.held_on, with_day.activity.starts_at) == (date(2026, 11, 20), "15:00")
    alone = record(parse(组织生活=[("支部", "类型", "时间"), (THIRD, "党课", "2026-11-20")]))
    assert (alone.activity.held_on, alone.activity.starts_at) == (date(2026, 11, 20), None)


def test_a_roster_in_official_words() -> None:
    people = [
        ("党员姓名", "帐号", "所在党支部", "政治面貌", "支部职务", "入党时间"),
        ("张华", "zhanghua", THIRD, "中共党员", "党支部书记", "2006-07-01"),
        ("李娜", "lina", THIRD, "中共预备党员", "", "2026-03-01"),
    ]
    found = parse_roster({"支部": [["党支部名称"], [THIRD]], "党员": people})
    assert (found.faults, found.warnings) == ([], [])
    assert [(p.account, p.status, p.offices) for p in found.roster.people] == [
        ("zhanghua", Status.FULL, {Office.SECRETARY}),
        ("lina", Status.PROBATIONARY, frozenset()),
    ]


def test_a_list_of_problems_keeps_the_deadline_that_was_written() -> None:
    """整改时限 was once ignored without a word, and the branches got other days."""
    head = ("受检支部", "检查时间", "检查类型", "存在的问题", "问题程度", "整改时限")
    rows = [head, (THIRD, "2026-12-08", "季度检查", "党课没有讲稿", "较重", "2026-12-31")]
    (found,) = parse_findings(rows, ROSTER, STANDARD, TODAY).findings
    assert (found.due_on, found.severity, found.manner) == (
        date(2026, 12, 31), Severity.SERIOUS, Manner.QUARTERLY_INSPECTION,
    )  # fmt: skip


@pytest.mark.parametrize(
    ("heading", "column"),
    [("整改其限", "期限"), ("整改期限日", "期限"), ("检察人", "检查人"), ("对应指标号", "指标")],
)
def test_a_column_that_looks_like_one_of_ours_is_asked_about(heading: str, column: str) -> None:
    rows = [
        ("支部", "检查日期", "问题", "程度", heading),
        (THIRD, "2026-12-08", "党课没有讲稿", "一般", "2026-12-31"),
    ]
    found = parse_findings(rows, ROSTER, STANDARD, TODAY)
    assert found.findings == []
    assert [str(fault) for fault in found.faults] == [
        f"问题清单!E1：“{heading}”是不是“{column}”？是就把表头改成“{column}”，不是就删去这一列"
    ]


def test_a_missing_column_is_not_told_twice() -> None:
    assert faults(parse(党费=[("支部", "缴费月份数", "收齐"), (THIRD, "2026-11", "是")])) == [
        "党费!B1：“缴费月份数”是不是“月份”？是就把表头改成“月份”，不是就删去这一列"
    ]


def test_what_is_known_to_be_something_else_hinders_nobody() -> None:
    row: dict[str, Cell] = {
        "支部": THIRD,
        "类型": "党课",
        "日期": "2026-11-20",
        "请假": "张明",
        "请假人数": 1.0,
        "到会率": "90%",
        "备注": "",
    }
    found = parse(组织生活=table(row))
    assert faults(found) == []
    assert [one.partition("：")[0] for one in warnings(found)] == [
        "组织生活!E1",
        "组织生活!F1",
        "组织生活!G1",
    ]


def test_two_words_for_one_thing_are_a_question_of_which() -> None:
    head = ("支部", "类型", "日期", "实到", "参会人数")
    assert faults(parse(组织生活=[head, (THIRD, "党课", "2026-11-20", 3.0, 4.0)])) == [
        "组织生活!E1：“实到”和“参会人数”是一回事，请删去一列"
    ]


def test_what_is_wrong_in_every_row_is_told_once() -> None:
    rows = [(THIRD, "团课", "2026-11-20") for _ in range(457)]
    found = parse(组织生活=[("支部", "类型", "日期"), *rows[:8], (THIRD, "党课", "2026-11-20"), *rows[8:]])
    assert len(found.faults) == 457
    (line,) = told(found.faults)
    assert line.startswith("组织生活!B列第2—9、11—459行，共457处：读到“团课”，应为")


def test_faults_without_a_cell_stay_apart() -> None:
    assert list(told([Fault("", "", "一"), Fault("党费", "", "二"), Fault("党费", "C3", "三")])) == [
        "一", "党费：二", "党费!C3：三",
    ]  # fmt: skip


def test_a_sheet_of_nearly_our_name_is_asked_about() -> None:
    rows = table({"支部": THIRD, "月份": "2026-11", "收齐": "是"})
    assert faults(parse(党费收缴=rows)) == ["党费收缴：这张工作表是不是“党费”？是就改成这个名字，不是就删去"]
    assert warnings(parse(党费收缴=rows, 党费=rows)) == ["党费收缴：这张工作表用不到，已忽略"]
    assert warnings(parse(党费说明=[("每月20日前收齐",)], 八有=[]))[0] == "党费说明：这张工作表用不到，已忽略"


# ---------------------------------------------------------------------- the empty workbooks


def _read(kind: str, tables: Mapping[str, Table]) -> tuple[int, list[str]]:
    """How many records, and what is wrong."""
    if kind == "roster":
        roster = parse_roster(tables)
        return len(roster.roster.people), [str(fault) for fault in roster.faults]
    if kind == "ledger":
        ledger = parse_ledger(tables, ROSTER, STANDARD)
        return sum(map(len, ledger.records.values())), faults(ledger)
    findings = parse_findings(tables["问题清单"], ROSTER, STANDARD, TODAY)
    return len(findings.findings), [str(fault) for fault in findings.faults]


NOTHING_THERE = {
    "roster": ["支部：没有登记任何支部"],
    "ledger": [],
    "findings": ["问题清单：工作表里没有问题"],
}


@pytest.mark.parametrize("kind", IMPORTS)
def test_the_line_that_shows_how_is_right_and_is_no_record(kind: str) -> None:
    blank = tables_in(IMPORTS[kind].blank())
    assert _read(kind, blank) == (0, NOTHING_THERE[kind])

    def real(cell: Cell) -> Cell:
        """The same line about somebody whom there is."""
        return (
            {"示例支部": THIRD, "示例同志": "张华", "李强": "张明"}.get(cell, cell)
            if isinstance(cell, str)
            else cell
        )

    filled = {name: [[real(cell) for cell in row] for row in table] for name, table in blank.items()}
    assert _read(kind, filled) == (len(blank) if kind == "ledger" else 1, [])


def test_one_thing_has_one_name_in_all_of_them() -> None:
    def headings(kind: str, sheet: str) -> set[str]:
        with CalamineWorkbook.from_filelike(BytesIO(IMPORTS[kind].blank())) as book:
            return {
                str(cell).rstrip("*")
                for cell in book.get_sheet_by_name(sheet, load_merged_cells=False).to_python()[0]
            }

    of_list = headings("findings", "问题清单")
    assert of_list - headings("ledger", "问题整改") == {"序号", "检查人", "扣分"}
    assert "支部" in of_list & headings("roster", "党员") & headings("ledger", "组织生活")


# ---------------------------------------------------------------------- a roster with fewer columns

KNOWN = Roster(
    (Branch(THIRD, "三支部", "民一庭", has_committee=True, groups=2), Branch("第六党支部")),
    (
        Person(
            "张华", "zhanghua", THIRD, 2, frozenset({Office.SECRETARY}), roles=frozenset({Role.INSPECTOR}),
            aliases=("老张",), elsewhere=(("dingtalk", "dt01"),), joined_party_on=date(2006, 7, 1), exempt=Spell(date(2026, 1, 1), None),
        ),
    ),
)  # fmt: skip


def _again(branch: str = THIRD, **more: str) -> Roster:
    row = {"姓名": "张华", "账号": "ZhangHua", "支部": branch, "党员身份": "正式", **more}
    tables = {"支部": [["支部名称"], [THIRD], ["第六党支部"]], "党员": [[*row], [*row.values()]]}
    found = parse_roster(tables, KNOWN)
    assert found.faults == []
    return found.roster


def test_columns_that_are_not_there_change_nothing() -> None:
    again = _again()
    assert again.branches == KNOWN.branches
    (person,) = again.people
    assert person == replace(KNOWN.people[0], account="ZhangHua")


def test_an_empty_cell_says_that_there_is_nothing() -> None:
    (person,) = _again(别名="", 钉钉账号="").people
    assert (person.aliases, person.elsewhere) == ((), ())


@pytest.mark.parametrize("cells", [{}, {"免除": "是"}])
def test_who_moves_leaves_his_offices_behind(cells: dict[str, str]) -> None:
    (person,) = _again("第六党支部", **cells).people
    assert (person.group, person.offices) == (None, frozenset())
    assert (person.aliases, person.exempt) == (("老张",), Spell(date(2026, 1, 1), None))
