"""Workbooks brought in on a page: shown before they are written, put right where they have faults."""

import re
from collections.abc import AsyncIterator
from html import unescape
from io import BytesIO
from pathlib import Path

import pytest
from python_calamine import CalamineWorkbook

from bot.domain.people import Office, Role, Roster
from bot.store import Store, Work
from bot.web.importing import MOST
from tests import make
from tests.conftest import StandingClock
from tests.documents.sheets import Rows, written
from tests.web.browser import Browser, browser, own, words

ELSEWHERE = "第九党支部"
HEADER = ["姓名", "账号", "支部", "党员身份", "入党日期"]
LINES = [
    ["新党员", "newcomer", make.BRANCH, "正式", "2020-07-01"],
    ["另一位", "another", make.BRANCH, "正式", "2020-02-30"],
]


def _organ(work: Work) -> None:
    roles = {"office": Role.ORGAN_OFFICE, "inspector": Role.INSPECTOR, "chief": Role.ORGAN_SECRETARY}
    people = [make.person(f"{role}同志", role, at=ELSEWHERE, roles=[of]) for role, of in roles.items()]
    people.append(make.person("邻书记", "neighbour", at=ELSEWHERE, offices=[Office.SECRETARY]))
    work.people.save(Roster((make.branch(), make.branch(ELSEWHERE)), tuple(people)))


@pytest.fixture
async def office(store: Store, clock: StandingClock, tmp_path: Path) -> AsyncIterator[Browser]:
    store.run_now(_organ)
    async with browser(store, clock, tmp_path / "kept") as opened:
        await opened.login("office")
        yield opened


@pytest.fixture
def roster(tmp_path: Path) -> bytes:
    """With a day that there never was."""
    return _book(tmp_path, 支部=[["支部名称"], [make.BRANCH]], 党员=[HEADER, *LINES])


def _book(folder: Path, **sheets: Rows) -> bytes:
    return written(folder / "表.xlsx", sheets).read_bytes()


def _along(html: str) -> dict[str, str]:
    """What the page sends along with the next press."""
    fields = re.findall(r'<input type="hidden" name="([^"]+)" value="([^"]*)">', html)
    return {unescape(name): unescape(value) for name, value in fields}


def _knows(office: Browser, account: str) -> bool:
    return office.store.read_now(lambda work: work.people.roster().person(account)) is not None


async def test_a_roster_with_a_fault_is_put_right_on_the_page_and_then_written(
    office: Browser, roster: bytes
) -> None:
    html = await (await office.upload("/board/import", roster, kind="roster")).text()
    assert "有1处要改， 还没有写入" in words(html)
    assert "工作表“党员”，单元格E3" in words(html)
    assert "2020-02-30" in html
    assert not _knows(office, "newcomer")

    cured = _along(html) | {"cell:党员!E3": "2020-02-28"}
    html = await (await office.post("/board/import", **cured)).text()
    assert "会写入2条， 还没有写入" in words(html)
    assert "新党员（newcomer）" in html
    assert not _knows(office, "newcomer")

    done = await office.post("/board/import/write", **_along(html))
    assert done.status == 303
    assert "已写入2条" in await office.read(own(done.headers["Location"]))
    assert _knows(office, "newcomer")
    assert _knows(office, "another")


async def test_what_is_wrong_in_many_rows_is_put_right_at_once(office: Browser, tmp_path: Path) -> None:
    people = [[f"党员{n}", f"p{n}", make.BRANCH, "在职党员", ""] for n in range(40)]
    book = _book(tmp_path, 支部=[["支部名称"], [make.BRANCH]], 党员=[HEADER, *people])
    html = await (await office.upload("/board/import", book, kind="roster")).text()
    assert "有1处要改" in words(html)
    assert "第2—41行都是这样" in words(html)
    (field,) = re.findall(r'name="(cell:[^"]+)"', html)
    html = await (await office.post("/board/import", **_along(html) | {field: "正式"})).text()
    assert "会写入40条" in words(html)


async def test_a_heading_that_looks_like_ours_is_answered_on_the_page(
    office: Browser, tmp_path: Path
) -> None:
    """It may be that column, or none at all."""
    rows = [
        ["支部", "检查日期", "问题", "程度", "整改其限"],
        [make.BRANCH, "2026-11-20", "没有讲稿", "一般", "2026-12-25"],
    ]
    html = await (await office.upload("/board/import", _book(tmp_path, 清单=rows), kind="findings")).text()
    assert "“整改其限”是不是“期限”？" in words(html)
    for said, day in (("期限", "2026年12月25日前整改"), ("", "按评定标准里的天数计算")):
        again = await office.post("/board/import", **_along(html) | {"cell:清单!E1": said})
        assert day in words(await again.text())


async def test_what_other_words_were_read_as_is_shown(office: Browser, tmp_path: Path) -> None:
    header = ["姓名", "帐号", "所在支部", "党员类别"]
    lines = [["新党员", "newcomer", make.BRANCH, "中共党员"], ["另一位", "another", make.BRANCH, "中共党员"]]
    book = _book(tmp_path, 支部=[["支部名称"], [make.BRANCH]], 党员=[header, *lines])
    html = words(await (await office.upload("/board/import", book, kind="roster")).text())
    assert "写法对照 读错了，请换个写法再传。 您写的 读成 几处" in html
    assert "列“帐号” 账号 2" in html
    assert "中共党员 正式 2" in html


async def test_nothing_is_written_of_a_workbook_with_faults(office: Browser, roster: bytes) -> None:
    html = await (await office.upload("/board/import/write", roster, kind="roster")).text()
    assert "还没有写入" in html
    assert not _knows(office, "newcomer")


async def test_the_workbook_comes_back_with_its_faults_marked(office: Browser, roster: bytes) -> None:
    answer = await office.upload("/board/import/marked", roster, kind="roster")
    assert "%E6%A0%87%E5%87%BA%E9%94%99%E5%A4%84" in answer.headers["Content-Disposition"]
    data = await answer.read()
    with CalamineWorkbook.from_filelike(BytesIO(data)) as book:
        assert book.get_sheet_by_name("党员", load_merged_cells=False).to_python() == [HEADER, *LINES]
    again = await office.upload("/board/import", data, kind="roster")
    assert "有1处要改" in await again.text()


@pytest.mark.parametrize("kind", ["roster", "ledger", "findings"])
async def test_an_empty_workbook_writes_nothing_as_it_stands(office: Browser, kind: str) -> None:
    """Somebody always leaves the line that shows how."""
    blank = await (await office.get(f"/board/import/{kind}.xlsx")).read()
    told = words(await (await office.upload("/board/import", blank, kind=kind)).text())
    assert "没有新的内容" in told or "还没有写入" in told
    assert "会写入" not in told


async def test_findings_are_handed_out_by_an_inspector_but_not_to_his_own_branch(
    office: Browser, tmp_path: Path
) -> None:
    def book(branch: str) -> bytes:
        row = ["2026-11-20", branch, "党课讲稿未归档", "一般"]
        header = ["检查时间", "被检查支部", "存在问题", "程度"]
        return _book(tmp_path, 问题清单=[header, row])

    await office.login("inspector")
    assert "组织生活台账" not in await office.read("/board/import")
    html = await (await office.upload("/board/import", book(make.BRANCH), kind="findings")).text()
    assert "会写入1条" in words(html)
    await office.post("/board/import/write", **_along(html))
    again = await office.upload("/board/import", book(make.BRANCH), kind="findings")
    assert "没有新的内容" in words(await again.text())
    assert (await office.upload("/board/import", book(ELSEWHERE), kind="findings")).status == 403


async def test_who_may_bring_what(office: Browser, roster: bytes) -> None:
    for account, page, press in (("office", 200, 200), ("inspector", 200, 404), ("neighbour", 403, 404)):
        await office.login(account)
        assert (await office.get("/board/import")).status == page
        assert (await office.upload("/board/import/write", roster, kind="roster")).status == press
    await office.login("chief")
    assert (await office.get("/board/import")).status == 403


async def test_another_sites_form_brings_nothing(office: Browser, roster: bytes) -> None:
    answer = await office.upload("/board/import/write", roster, kind="roster", token="")
    assert answer.status == 403


async def test_what_is_no_workbook_is_said(office: Browser) -> None:
    answer = await office.upload("/board/import", b"hello", kind="roster")
    assert "不是 Excel 工作簿" in await answer.text()
    assert (await office.upload("/board/import", bytes(MOST + 1), kind="roster")).status == 413
