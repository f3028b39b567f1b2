"""Whatever else a secretary tells of it, the meeting is the one that he has named: no training may change that."""

from datetime import datetime
from itertools import product

import pytest

from bot.ground.clock import ZONE
from bot.language.intents import Intent
from learning.examples import reader, roster

THURSDAY = datetime(2026, 12, 17, 9, tzinfo=ZONE)
OPENINGS, PLACES = ("", "补录一下，"), ("", "在支部活动室")
CHAIRS = ("", "，张华主持我记录")
TOPICS = ("学习中央经济工作会议精神", "传达学习省院会议精神", "集中学习了纪律处分条例", "总结今年学习情况")


def meetings(text: str) -> list[tuple[Intent, object]]:
    read = reader().read(text, roster().named("李娜")[0], THURSDAY)
    return [(one.intent, one.slots.get("event")) for one in read.readings]


@pytest.mark.parametrize("held", ["开了支委会", "召开支部党员大会", "上了党课", "开展了主题党日"])
def test_what_was_studied_there_is_no_other_meeting(held: str) -> None:
    plainly = meetings(f"周二{held}，全到")
    told = (
        f"{opening}周二{place}{held}{chair}，{topic}，赵磊出差请假，其他人都到了"
        for opening, place, chair, topic in product(OPENINGS, PLACES, CHAIRS, TOPICS)
    )
    assert [intent for intent, _ in plainly] == [Intent.LOG_MEETING]
    assert [text for text in told if meetings(text) != plainly] == []


def test_to_look_back_on_the_studies_plans_none() -> None:
    assert meetings("下周三下午3点开支委会，总结今年学习情况") == [(Intent.PLAN_MEETING, "committee_meeting")]
