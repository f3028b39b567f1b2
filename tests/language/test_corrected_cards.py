"""A card is put right in people's own words, and a branch is called by its department."""

from datetime import datetime

import pytest

from bot.ground.clock import ZONE
from bot.language.intents import Choice, Intent, Reading, Settles, Slots, Waiting
from learning.examples import reader, roster

AT = datetime(2026, 11, 23, 16, 40, tzinfo=ZONE)
PLAN = Reading(
    Intent.PLAN_MEETING,
    {"event": "party_lecture", "date": "2026-11-25", "time": "09:00", "place": "三楼会议室"},
)
HELD = Reading(
    Intent.LOG_MEETING,
    {"event": "committee_meeting", "date": "2026-11-23", "due": 5, "present": 4, "absent": ["李娜"]},
)
ON_DUTY = {"name": "李娜", "reason": "official_duty"}
COUNTED = Reading(HELD.intent, {**HELD.slots, "present": 3, "leave": 1})
DUES = Reading(Intent.LOG_DUES, {"unpaid": ["李娜", "张明"]})
AWAY = Reading(Intent.LEAVE, {"from": "2026-12-01", "to": "2026-12-04"})
GRADE = Reading(Intent.GRADE, {"branch": "第六党支部", "indicator": "C04", "points": 1})
RETURNED = Reading(Intent.RETURN_ITEM, {"item": 3, "note": "缺照片"})
STUDIED = Reading(Intent.LOG_STUDY, {"date": "2026-11-20", "minutes": 90})


@pytest.mark.parametrize(
    ("card", "text", "changed"),
    [
        (PLAN, "九点太晚了，改八点半", {"time": "08:30"}),
        (PLAN, "时间往后推半个小时", {"time": "09:30"}),
        (PLAN, "三楼被占了，换到第二调解室", {"place": "第二调解室"}),
        (HELD, "不对，实到5", {"present": 5, "absent": None}),
        (HELD, "李娜后来赶到了", {"present": 5, "absent": None}),
        (HELD, "李娜不是缺席，人家出差了，跟我请过假的", {"absent": None, "leave": [ON_DUTY]}),
        (HELD, "李娜来了的，就坐我旁边，没来的是赵磊", {"absent": ["赵磊"]}),
        (PLAN, "改十点吧，不行十点我有庭，还是十一点", {"time": "11:00"}),
        (COUNTED, "李娜不能算缺席，请改成请假", {"leave": 2, "absent": None}),
        (PLAN, "顺延两天", {"date": "2026-11-27"}),
        (HELD, "都对，不过是上周四开的", {"date": "2026-11-19"}),
        (AWAY, "改成2号开始", {"from": "2026-12-02"}),
        (AWAY, "结束改到8号", {"to": "2026-12-08"}),
        (GRADE, "再加半分", {"points": 1.5}),
        (GRADE, "手一抖打错了，是D03", {"indicator": "D03"}),
        (RETURNED, "是5号，不是3号", {"item": 5}),
        (RETURNED, "理由改成没有主持人签名", {"note": "没有主持人签名"}),
        (STUDIED, "算多了，扣掉二十分钟", {"minutes": 70}),
        (DUES, "李娜交了", {"unpaid": ["张明"]}),
    ],
)
def test_only_what_is_new_changes(card: Reading, text: str, changed: Slots) -> None:
    (now,) = reader().settle(text, roster().named("张华")[0], AT, Waiting((card,))).readings
    assert now.slots == {
        slot: value for slot, value in {**card.slots, **changed}.items() if value is not None
    }


def test_a_department_names_its_branch() -> None:
    read = reader().read("民三庭过了期限还没改的是哪几条", roster().named("许立新")[0], AT)
    assert read.readings[0].slots["branch"] == "第五党支部"


@pytest.mark.parametrize("text", ["王律师，开庭改到26号上午十点了", "我跟记录本核对一下再确认"])
def test_what_is_for_another_or_for_later_leaves_the_card_waiting(text: str) -> None:
    assert reader().settle(text, roster().named("张华")[0], AT, Waiting((PLAN,))).how is Settles.ASIDE


@pytest.mark.parametrize(
    ("text", "days"),
    [
        ("后天那场", ["25"]),
        ("晚的那次", ["30"]),
        ("两场都取消", ["25", "30"]),
        ("选2，刚才没说清", ["30"]),
        ("0", []),
    ],
)
def test_choices_are_meant_by_what_they_stand_for(text: str, days: list[str]) -> None:
    which = Reading(Intent.CANCEL_MEETING, {"event": "committee_meeting"})
    waiting = Waiting((which,), "取消哪一天的？", (Choice("11月25日"), Choice("11月30日")))
    settled = reader().settle(text, roster().named("张华")[0], AT, waiting)
    assert [one.slots["date"][-2:] for one in settled.readings if "date" in one.slots] == days


def test_no_points_are_an_answer() -> None:
    waiting = Waiting((Reading(Intent.GRADE, {"indicator": "C04"}),), "请问打几分？")
    (now,) = reader().settle("0", roster().named("许立新")[0], AT, waiting).readings
    assert now.slots["points"] == 0
