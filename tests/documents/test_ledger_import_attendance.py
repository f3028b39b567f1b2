"""Those who were away, as `fivestar import ledger` keeps them on both data bases."""

from datetime import date

from sqlalchemy import select

from bot.documents.cells import Cell
from bot.documents.ledger import parse_ledger
from bot.domain.activity import Presence
from bot.domain.ledger import Meeting
from bot.store.books import SaveCounts
from bot.store.engine import make_engine
from bot.store.history import save_meetings
from bot.store.tables import attendance, revisions
from tests.documents.ledger_house import MEETING, ROSTER, House, changed, unchanged
from tests.documents.ledger_reading import STANDARD
from tests.documents.ledger_rows import THIRD


def test_an_absence_and_its_make_up_are_both_kept(house: House) -> None:
    house.bring_in(组织生活={**MEETING, "补学": "李娜(2026-11-27)"})
    assert house.marks() == {
        "zhangming": (Presence.ON_LEAVE, None),
        "lina": (Presence.MADE_UP, date(2026, 11, 27)),
    }
    kept = [
        (fact["status"], fact["revision"], fact["state"])
        for fact in house.facts(member="lina", everything=True)
        if fact["id"].startswith("attendance:")
    ]
    assert kept == [("absent", 1, "revoked"), ("made_up", 2, "confirmed")]


def test_a_name_taken_out_is_no_longer_marked(house: House) -> None:
    house.bring_in(组织生活={**MEETING, "补学": "李娜"})
    assert house.bring_in(组织生活={**MEETING, "缺席": ""}) == {"组织生活": changed()}
    assert house.marks() == {"zhangming": (Presence.ON_LEAVE, None)}
    assert house.bring_in(组织生活={**MEETING, "缺席": ""}) == {"组织生活": unchanged()}
    assert house.bring_in(组织生活=MEETING) == {"组织生活": changed()}
    assert house.marks() == {"zhangming": (Presence.ON_LEAVE, None), "lina": (Presence.ABSENT, None)}


WAYS: list[dict[str, str]] = [
    {"请假": "", "缺席": "李娜", "补学": ""},
    {"请假": "李娜", "缺席": "", "补学": ""},
    {"请假": "", "缺席": "李娜", "补学": "李娜"},
    {"请假": "李娜", "缺席": "", "补学": "李娜"},
    {"请假": "李娜", "缺席": "", "补学": "李娜(2026-11-27)"},
    {"请假": "", "缺席": "李娜", "补学": "李娜(2026-11-27)"},
    {"请假": "", "缺席": "", "补学": ""},
]


def take_over(house: House, cells: dict[str, str]) -> SaveCounts:
    row: dict[str, Cell] = {"支部": THIRD, "类型": "党课", "日期": "2026-11-20", **cells}
    ((meeting,),) = parse_ledger({"组织生活": [[*row], [*row.values()]]}, ROSTER, STANDARD).records.values()
    assert isinstance(meeting, Meeting)
    return house.store.run_now(lambda work: save_meetings(work, [meeting]))


def test_every_way_to_be_away_can_become_every_other(house: House) -> None:
    for first in WAYS:
        for second in WAYS:
            take_over(house, first)
            take_over(house, second)
            assert take_over(house, second) == SaveCounts(unchanged=1)


def test_only_the_marks_that_differ_are_touched(house: House) -> None:
    house.bring_in(组织生活=MEETING)
    with_revisions = house.rows()["revisions"]
    house.bring_in(组织生活={**MEETING, "补学": "李娜"})
    assert house.rows()["revisions"] - with_revisions == 2  # 缺席 is said again, then 补学
    assert [fact["revision"] for fact in house.facts(member="zhangming")] == [1]


def test_no_absence_is_lost_when_a_make_up_is_imported_twice(house: House) -> None:
    house.bring_in(组织生活={**MEETING, "补学": "李娜"})
    house.bring_in(组织生活={**MEETING, "补学": "李娜(2026-11-27)"})
    engine = make_engine(house.url)
    with engine.connect() as connection:
        kept = connection.execute(
            select(revisions.c.before).join(attendance, attendance.c.id == revisions.c.fact_id)
            .where(revisions.c.kind == "attendance", attendance.c.presence == "made_up").order_by(revisions.c.revision)
        ).scalars().all()  # fmt: skip
    engine.dispose()
    assert [before["presence"] for before in kept if before["presence"] != "made_up"][-1] == "absent"
