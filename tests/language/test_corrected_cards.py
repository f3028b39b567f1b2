"""A card is put right in people's own words, and a branch is called by its department."""

from datetime import datetime

import pytest

from bot.ground.clock import ZONE
from bot.language.intents import Intent, Reading, Settles, Slots, Waiting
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
DUES = Reading(Intent.LOG_DUES, {"unpaid": ["李娜", "张明"]})


@pytest.mark.parametrize(
    ("card", "text", "changed"),
    [
        (PLAN, "九点太晚了，改八点半", {"time": "08:30"}),
        (PLAN, "时间往后推半个小时", {"time": "09:30"}),
        (PLAN, "三楼被占了，换到第二调解室", {"place": "第二调解室"}),
        (HELD, "不对，实到5", {"present": 5, "absent": None}),
        (HELD, "李娜后来赶到了", {"present": 5, "absent": None}),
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
