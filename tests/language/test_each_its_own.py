"""What is denied, somebody else's or of the next clause does not get into a record."""

import pytest

from bot.language.intents import WRITES, Understanding
from learning.examples import reader, roster
from tests.language.test_corrected_cards import AT


def read(text: str, who: str = "张华") -> Understanding:
    return reader().read(text, roster().named(who)[0], AT)


@pytest.mark.parametrize(
    "text",
    [
        "刚才那条不必撤销",
        "和李娜还没来得及谈",
        "2号我们没有异议",
        "闺女英语补课补了两个小时",
        "@李娜 到了记得签到",
        "同意延长审限",
    ],
)
def test_nothing_is_written(text: str) -> None:
    assert not {one.intent for one in read(text).readings} & WRITES


@pytest.mark.parametrize(
    ("who", "text", "slot", "found"),
    [
        ("张华", "周二党课照常，周三的支委会取消", "date", [("cancel_meeting", "2026-11-25")]),
        ("张华", "周三的支委会推后两天", "to", [("move_meeting", "2026-11-27")]),
        ("张明", "周三支部大会我请假", "date", [("leave", "2026-11-25")]),
        ("张明", "我参加了3天前的周五学习", "date", [("log_study", "2026-11-20")]),
        ("许立新", "4号同意延期，6号不同意", "item", [("approve", 4), ("refuse", 6)]),
        ("许立新", "8号通过，慢着，不能通过，退回去，照片是去年的", "item", [("return_item", 8)]),
        ("许立新", "5、7两条验收通过", "item", [("verify_item", 5), ("verify_item", 7)]),
        ("许立新", "1、15号验收通过\n2、16号验收通过", "item", [("verify_item", 15), ("verify_item", 16)]),
        ("许立新", "那十六支部现在几分", "branch", [("query_standing", "第十六党支部")]),
        ("张华", "今天党课讲的是廉洁纪律十六个人到了十六个", "present", [("log_meeting", 16)]),
    ],
)
def test_each_value_goes_to_its_matter(
    who: str, text: str, slot: str, found: list[tuple[str, object]]
) -> None:
    understood = read(text, who)
    assert [(one.intent.value, one.slots.get(slot)) for one in understood.readings] == found
    assert understood.asked is None


@pytest.mark.parametrize(
    ("who", "text", "slot", "found"),
    [
        ("张明", "上周三的党课补完了，上周五的学习也补完了", "date", ["2026-11-18", "2026-11-20"]),
        ("张明", "周三请假出庭，周五也请一天，陪我妈看病", "reason", ["official_duty", "family"]),
        ("张华", "同意孙涛的请假，高翔的假也同意", "name", ["孙涛", "高翔"]),
        ("张华", "谁还没交党费，谁还欠着补学", "duty", ["dues", "make_up"]),
        ("张明", "周二孩子就开始发烧了，周三的党课我请个假", "date", ["2026-11-25"]),
        ("张华", "高翔的假同意，高翔的假批了哈", "name", ["高翔"]),
    ],
)
def test_the_same_kind_of_matter_twice_is_two_and_one_said_twice_is_one(
    who: str, text: str, slot: str, found: list[str]
) -> None:
    assert [one.slots.get(slot) for one in read(text, who).readings] == found
