"""A roster that was taken away, changed in Excel, and brought again."""

from dataclasses import replace
from datetime import date
from pathlib import Path

from bot.documents.imports import put_right
from bot.documents.workbook import read_tables
from bot.domain.people import Person, Role, Roster
from tests.documents.ledger_house import House
from tests.documents.ledger_rows import THIRD
from tests.documents.sheets import written
from tests.documents.test_exports import exported

SIXTH = "第六党支部"
MOVED = Person(
    "王芳",
    "wangfang",
    SIXTH,
    roles=frozenset({Role.INSPECTOR}),
    former_branch=THIRD,
    joined_branch_on=date(2025, 3, 1),
)


def _edited(file: Path, cells: dict[tuple[str, str], str]) -> Path:
    return written(file.with_name("改过.xlsx"), put_right(read_tables(file), cells))


def _roster(house: House) -> Roster:
    return house.store.read_now(lambda work: work.people.roster())


def test_one_branchs_roster_comes_back_and_leaves_the_others_as_they_are(house: House) -> None:
    known = _roster(house)
    house.store.run_now(lambda work: work.people.save(Roster(known.branches, (*known.people, MOVED))))
    *others, moved = _roster(house).people
    file = exported(house, "roster", "--branch", SIXTH)
    assert "zhanghua" not in str(read_tables(file))
    assert "已更新0名，未变1名" in house.run("import", "roster", file)[1]
    house.run("import", "roster", _edited(file, {("党员", "A2"): "王方"}))
    assert _roster(house).people == (*others, replace(moved, name="王方"))


def test_one_branchs_roster_misses_its_own_people_alone(house: House) -> None:
    known = _roster(house)
    house.store.run_now(lambda work: work.people.save(Roster(known.branches, (*known.people, MOVED))))
    file = exported(house, "roster", "--branch", SIXTH)
    since = Roster(known.branches, (*_roster(house).people, Person("赵磊", "zhaolei", SIXTH)))
    house.store.run_now(lambda work: work.people.save(since))
    _, said = house.run("import", "roster", file)
    assert "赵磊（zhaolei）" in said
    assert "zhanghua" not in said


def test_what_was_changed_on_the_printed_sheet_is_pointed_out(house: House) -> None:
    file = exported(house, "roster")
    assert "不一致" not in house.run("import", "roster", file)[1]
    changed = _edited(file, {("党员花名册", "D3"): "预备", ("党员花名册", "B4"): "李纳"})
    _, said = house.run("import", "roster", changed)
    assert "要改名册，请改后面的“党员”表" in said
    assert "张明的“正式/预备”与“党员”表不一致" in said
    assert "“党员”表里没有李纳" in said
