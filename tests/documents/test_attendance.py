"""考勤表 says of everybody what the records say, and no more [decision 202]."""

from dataclasses import replace
from datetime import date

from python_calamine import CalamineWorkbook

from bot.domain.activity import Activity, Event, Presence, Reason, State
from bot.store.work import Work
from tests.documents.ledger_house import House
from tests.documents.ledger_rows import THIRD
from tests.documents.test_exports import exported


def sheets(house: House) -> dict[str, dict[object, dict[object, object]]]:
    """Sheet, name, column."""
    with CalamineWorkbook.from_path(str(exported(house, "考勤表", "--branch", THIRD))) as book:
        each = {
            name: book.get_sheet_by_name(name, load_merged_cells=False).to_python()
            for name in book.sheet_names
        }
    return {
        name: {row[1]: dict(zip(header, row, strict=True)) for row in rows}
        for name, (header, *rows) in each.items()
    }


def test_who_came_is_told_month_by_month_and_nobody_is_guessed_to_have_come(house: House) -> None:
    def log(work: Work) -> None:
        due = len(work.people.roster().due(THIRD, date(2026, 10, 14)))
        held = Activity(
            THIRD, Event.THEME_DAY, date(2026, 10, 14), state=State.CONFIRMED, due=due, present=due - 1
        )
        named = work.records.add(held)
        work.records.mark(
            named, work.people.roster().named("张明")[0], Presence.ON_LEAVE, reason=Reason.ILLNESS
        )
        work.records.add(replace(held, event=Event.PARTY_LECTURE, held_on=date(2026, 11, 11)))

    house.store.run_now(log)
    found = sheets(house)

    assert list(found) == ["汇总", "2026年10月", "2026年11月"]
    assert [found["2026年10月"][name]["14日\n主题党日"] for name in ("张华", "张明")] == ["到会", "请假"]
    assert {row["11日\n党课"] for row in found["2026年11月"].values()} == {"未记名"}
    assert [found["汇总"]["张明"][one] for one in ("应到", "到会", "请假", "未记名")] == [2, 0, 1, 1]
    assert "病" not in str(found)
