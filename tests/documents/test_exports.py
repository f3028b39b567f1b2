"""`fivestar export`: the office's forms, as people print them and as programs read them."""

import json
from datetime import date
from pathlib import Path

import pytest
from python_calamine import CalamineWorkbook

from bot.documents.exports import named
from bot.documents.forms import FORMS
from bot.documents.listing import FEWEST, page_breaks
from bot.domain.activity import Activity, Event, State
from bot.store import Work
from tests.documents.ledger_house import EVERYTHING, House, unchanged
from tests.documents.ledger_rows import ON, THIRD

MONTHS = " ".join(f"{month}月" for month in range(1, 13))
COLUMNS = {
    "sign_in": "序号 姓名 所在小组 签到 时间 备注",
    "ledger": "序号 月份 类型 时间 地点 主题 主持 应到 实到 到会率 记录页码/编号 备注",
    "friday_study": "周次 日期 内容 主讲 学时 应学 实学 请假 补学 备注",
    "hours": f"姓名 党员身份 {MONTHS} 合计 要求学时 是否达标 备注",
    "findings": "序号 检查时间 检查方式 被检查支部 对应指标 存在问题 程度 检查人 扣分 整改期限",
    "rectification": "序号 问题 整改措施 责任人 整改时限 整改情况 佐证材料 验收意见 验收人 销号时间 是否销号",
    "stars": "序号 支部 党员数 申报星级 自评分 责任落实 制度执行 队伍教育 工作保障 作用发挥 年度考评分 日常检查分 综合得分 位次 "
    "基本制度是否满分 否决情形 上年星级 拟评星级 升降情况 备注",
    "score_sheet": "方面 指标 分值 评分办法 自评 检查评分 扣分原因 检查人",
    "terms": "支部 本届选举时间 任期 届满时间 提醒时间 请示/批复文号 延期原因 新一届选举时间 委员及分工",
    "cadres": "姓名 支部 职务 专/兼 任职时间 培训班 主办单位 时间 学时",
    "roster": "序号 姓名 支部/小组 正式/预备 职务 流动/免除标注 备注",
    "dues": f"姓名 {MONTHS}",
    "services": "时间 活动 地点 参加人数/名单 时长 服务对象 照片编号",
    "room": "八项 有/无/不完善 说明 照片 检查人",
    "talks": "时间 谈话人 谈话对象 类型 备注",
}
"""The forms that were kept by hand, with their columns in their order."""


def exported(house: House, document: str, *more: str) -> Path:
    code, said = house.run("export", document, "--year", "2026", "--out", house.folder / "out", *more)
    assert code == 0, said
    return Path(said.splitlines()[0].removeprefix("已导出 "))


def sheet(file: Path) -> list[list[object]]:
    with CalamineWorkbook.from_path(str(file)) as book:
        return [list(row) for row in book.get_sheet_by_index(0, load_merged_cells=False).to_python()]


@pytest.mark.parametrize("document", COLUMNS)
def test_a_form_has_the_columns_it_always_had(house: House, document: str) -> None:
    house.bring_in(**EVERYTHING)
    day = ["--date", "2026-11-20"] if document == "sign_in" else []
    header, *rows = sheet(exported(house, document, "--branch", "三支部", *day))
    assert header == COLUMNS[document].split()
    assert rows


def test_every_list_can_be_had_by_its_name_and_says_whose_it_is(house: House) -> None:
    house.bring_in(**EVERYTHING)
    for name, form in FORMS.items():
        day = ["--date", "2026-11-20"] if name == "sign_in" else []
        file = exported(house, form.title, "--branch", THIRD, *day)
        assert file.name == f"{THIRD}_{form.title}_{'2026年11月20日' if day else 2026}.{form.suffix}"


def test_the_ledger_holds_what_is_confirmed_once_and_texts_as_they_were_said(house: House) -> None:
    def say(work: Work) -> None:
        for state in State:
            topic = "=HYPERLINK(1)" if state is State.CONFIRMED else "不算"
            work.records.add(Activity(THIRD, Event.THEME_DAY, ON, topic=topic, place="http://x", state=state))

    house.store.run_now(say)
    _, *rows = sheet(exported(house, "ledger", "--branch", THIRD))
    assert [row[1:6] for row in rows if row[5] != "不算"] == [
        ["11月", "主题党日", ON, "http://x", "=HYPERLINK(1)"]
    ]
    assert len(rows) == len({State.CONFIRMED, State.LOCKED})


WRITTEN: dict[str, tuple[int, dict[str, object]]] = {
    "stars": (1, {"支部": THIRD, "申报星级": "四星", "自评分": 95.25, "拟评星级": "待评"}),
    "room": (1, {"八项": "有场所", "有/无/不完善": "无"}),
    "rectification": (1, {"序号": "1", "问题": "记录不全", "责任人": "张华", "是否销号": "否"}),
    "findings": (
        1,
        {"被检查支部": THIRD, "检查方式": "季度", "程度": "一般", "扣分": 0.5, "整改期限": date(2026, 10, 8)},
    ),
    "friday_study": (1, {"周次": 1, "日期": date(2026, 1, 2), "备注": "放假"}),
    "terms": (1, {"支部": THIRD, "任期": "3年", "届满时间": date(2027, 5, 20), "委员及分工": "张华（书记）"}),
    "cadres": (1, {"姓名": "张华", "职务": "书记", "专/兼": "兼", "培训班": ""}),
    "dues": (2, {"姓名": "张明", "10月": "", "11月": "√"}),
    "services": (1, {"活动": "志愿服务：普法", "参加人数/名单": "1人：张华", "时长": "2.5小时"}),
    "roster": (3, {"序号": 3, "姓名": "李娜", "支部/小组": "第三党支部第二党小组", "正式/预备": "正式"}),
    "talks": (1, {"谈话人": "", "类型": "委员与党员", "备注": "姓名由支部掌握"}),
    "sign_in": (2, {"姓名": "张明", "所在小组": "第一党小组", "备注": "请假"}),
}
"""A row of each form, as it is written of the rows that were imported."""


@pytest.mark.parametrize("document", WRITTEN)
def test_a_form_says_what_was_recorded(house: House, document: str) -> None:
    house.bring_in(**EVERYTHING)
    number, wanted = WRITTEN[document]
    day = ["--date", "2026-11-20"] if document == "sign_in" else []
    header, *rows = sheet(exported(house, document, "--branch", THIRD, *day))
    row = dict(zip(header, rows[number - 1], strict=True))
    assert {name: row[name] for name in wanted} == wanted


def test_with_whom_a_talk_was_held_is_for_the_secretary_to_take_away(house: House) -> None:
    house.bring_in(**EVERYTHING)
    _, row = sheet(exported(house, "talks", "--as", "zhanghua"))
    assert row[1:3] == ["张华", "张明、李娜"]


BROUGHT_AGAIN = {
    "ledger": "组织生活", "rectification": "问题整改", "services": "志愿服务",
}  # fmt: skip


@pytest.mark.parametrize("document", BROUGHT_AGAIN)
def test_what_was_exported_is_imported_without_a_change(house: House, document: str) -> None:
    house.bring_in(**EVERYTHING)
    file = exported(house, document, "--branch", THIRD)
    code, said = house.run("import", "ledger", file, "--json")
    assert (code, f'"{BROUGHT_AGAIN[document]}": {str(unchanged()).replace(chr(39), chr(34))}' in said) == (
        0,
        True,
    )


def test_an_exported_roster_is_the_roster(house: House) -> None:
    code, said = house.run("import", "roster", exported(house, "roster"))
    assert (code, said.splitlines()[-1]) == (0, "党员：已新增0名，已更新0名，未变3名")


@pytest.mark.parametrize(
    ("said", "meant"),
    [
        ("考核评分表(29项)", "score_sheet"), ("党员活动室“八有”检查表", "room"), ("志愿服务/结对共建登记", "services"), ("花名册", "roster"),
        ("terms", "terms"), ("台账", None), ("", None),
    ],
)  # fmt: skip
def test_a_document_is_found_by_what_it_is_called(said: str, meant: str | None) -> None:
    assert named(said) == meant


def test_a_document_nobody_knows_is_answered_with_those_there_are(house: House) -> None:
    code, _ = house.run("export", "工资表", "--out", house.folder)
    assert code == 2


def test_the_last_page_never_holds_a_line_alone() -> None:
    for rows in range(1, 80):
        ends = [*page_breaks([30.0, *[24.0] * rows]), rows + 1]
        assert len(ends) == 1 or ends[-1] - ends[-2] >= FEWEST


def test_a_template_is_named_in_json_where_that_is_asked_for(house: House) -> None:
    _, said = house.run("export", "会议记录", "--template", "--json", "--out", house.folder)
    assert json.loads(said) == [str(house.folder / "会议记录.docx")]
