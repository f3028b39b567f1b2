"""An import that was a mistake: undone with one press for a day, unless life went on."""

import re
from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from bot.domain.activity import Presence
from bot.domain.people import Office, Role, Roster
from bot.store import Store
from bot.store.facts import Fact, facts
from tests import make
from tests.conftest import StandingClock
from tests.documents.ledger_house import CHANGES, EVERYTHING, House
from tests.documents.ledger_house import ROSTER as NAMED
from tests.documents.sheets import written
from tests.web.browser import Browser, browser, own, words

OFFICE = make.person("办公室同志", "office", roles=[Role.ORGAN_OFFICE])
INSPECTOR = make.person("检查员", "inspector", at="第六党支部", roles=[Role.INSPECTOR])


@pytest.fixture
async def office(store: Store, clock: StandingClock, tmp_path: Path) -> AsyncIterator[Browser]:
    people = Roster(NAMED.branches, (*NAMED.people, OFFICE, INSPECTOR))
    store.run_now(lambda work: work.people.save(people))
    clock.move(minutes=5)
    async with browser(store, clock, tmp_path / "kept") as opened:
        await opened.login("office")
        yield opened


async def _write(office: Browser, clock: StandingClock, kind: str, book: Path) -> str:
    """Brought in on the page, five minutes after the last; the address that undoes it."""
    clock.move(minutes=5)
    done = await office.upload("/board/import/write", _sent(book), kind=kind)
    page = await office.read(own(done.headers["Location"]))
    assert "已写入" in page, words(page)
    clock.move(minutes=5)
    (address,) = re.findall(r'action="(/board/import/\d+/undo)"', page)
    return str(address)


def _sent(book: Path) -> bytes:
    return book.read_bytes()


async def _undo(office: Browser, address: str) -> str:
    return words(await (await office.press(address)).text())


def _standing(store: Store) -> list[Fact]:
    """Every fact that counts, but for how often it was written."""
    found = store.read_now(facts)
    return [{name: said for name, said in fact.items() if name != "revision"} for fact in found]


def _roster(store: Store) -> Roster:
    return store.read_now(lambda work: work.people.roster())


async def test_a_ledger_of_every_sheet_is_undone_and_so_is_the_one_before(
    office: Browser, clock: StandingClock, tmp_path: Path
) -> None:
    house = House(tmp_path, office.store, "")
    first = await _write(office, clock, "ledger", house.book(**EVERYTHING))
    before = _standing(office.store)
    changed = {sheet: {**EVERYTHING[sheet], **cells} for sheet, cells in CHANGES.items()}
    changed["组织生活"] |= {"请假": "李娜", "缺席": "", "补学": "李娜(2026-11-25)", "实到": 2}
    second = await _write(office, clock, "ledger", house.book(**changed))
    assert _standing(office.store) != before

    assert "不能整批撤销" in await _undo(office, first)  # the later one stands on it
    assert "这次导入已撤销" in await _undo(office, second)
    assert _standing(office.store) == before
    again = await office.upload("/board/import", _sent(house.book(**EVERYTHING)), kind="ledger")
    assert "没有新的内容" in await again.text()
    assert "已经撤销过" in await _undo(office, second)
    assert "这次导入已撤销" in await _undo(office, first)
    assert _standing(office.store) == []
    assert office.store.read_now(lambda work: work.audit.verify()).ok
    await _write(office, clock, "ledger", house.book(**EVERYTHING))
    assert len(_standing(office.store)) == len(before)


async def test_a_roster_is_as_it_was_unless_somebody_new_has_begun(
    office: Browser, clock: StandingClock, tmp_path: Path
) -> None:
    people = [
        ["姓名", "账号", "支部", "党内职务", "党员身份", "入党日期"],
        ["张明同志", "zhangming", "第六党支部", "书记", "正式", "2020-07-01"],
        ["新党员", "newcomer", "第八党支部", "", "正式", "2020-07-01"],
    ]
    branches = [["支部名称"], ["第六党支部"], ["第八党支部"]]
    book = written(tmp_path / "花名册.xlsx", {"支部": branches, "党员": people})
    before = _roster(office.store)
    address = await _write(office, clock, "roster", book)
    moved = _roster(office.store).person("zhangming")
    assert moved is not None
    assert (moved.branch, moved.offices) == ("第六党支部", frozenset({Office.SECRETARY}))
    assert "表.xlsx，办公室同志写入" in await office.read("/board/import")
    assert "恢复到了导入以前" in await _undo(office, address)
    assert _roster(office.store) == before

    address = await _write(office, clock, "roster", book)
    await office.login("newcomer")
    await office.login("office")
    lecture = make.activity(at="第八党支部")
    newcomer = _roster(office.store).person("newcomer")
    assert newcomer is not None
    office.store.run_now(
        lambda work: work.records.mark(work.records.add(lecture), newcomer, Presence.PRESENT)
    )
    written_again = _roster(office.store)
    assert "一条也没有动" in await _undo(office, address)
    assert _roster(office.store) == written_again != before


async def test_findings_count_no_more_and_the_branch_is_told_once(
    office: Browser, clock: StandingClock, tmp_path: Path
) -> None:
    rows = [[f"2026-11-{day}", make.BRANCH, "党课讲稿未归档", "一般"] for day in (18, 19)]
    header = ["检查时间", "被检查支部", "存在问题", "程度"]
    await office.login("inspector")
    book = written(tmp_path / "问题清单.xlsx", {"问题清单": [header, *rows]})
    address = await _write(office, clock, "findings", book)
    assert "问题已作废" in await _undo(office, address)
    assert office.store.read_now(lambda work: work.cases.all()) == []
    told = [owed.reply.text for owed in office.store.read_now(lambda work: work.promises.of())]
    corrected = [text for text in told if "已作废" in text]
    assert len(corrected) == len({text for text in told if "【问题清单】" in text}) > 0
    assert all(text.count("已作废") == len(rows) for text in corrected)


async def test_after_a_day_and_for_others_it_stays(
    office: Browser, clock: StandingClock, tmp_path: Path
) -> None:
    book = House(tmp_path, office.store, "").book(党费={**EVERYTHING["党费"], **CHANGES["党费"]})
    address = await _write(office, clock, "ledger", book)
    await office.login("inspector")
    assert "撤销这次导入" not in await office.read("/board/import")
    assert "没有可以撤销的导入" in await _undo(office, address)
    clock.move(hours=24)
    await office.login("office")
    assert "撤销这次导入" not in await office.read("/board/import")
    assert "没有可以撤销的导入" in await _undo(office, address)
    assert len(_standing(office.store)) == 1
    assert office.store.run_now(lambda work: work.imports.forget(work.at)) == 1
