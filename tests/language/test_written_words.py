"""What governs the verb, and wordings of the written kind [decision 158]."""

import pytest

from bot.language.intents import WRITES, Intent
from learning.ways import SECRETARY
from tests.language.test_ways_of_saying import is_read, understood

DEEDS = ("自学党章两小时", "去社区做志愿服务两小时", "参加党务干部培训8学时")


@pytest.mark.parametrize(
    "before", ["我打算", "本人拟", "我答应", "我还得", "我没能", "建议大家", "已安排大家", "每名党员须"]
)
@pytest.mark.parametrize("deed", DEEDS)
def test_what_is_intended_or_bidden_is_not_done(before: str, deed: str) -> None:
    assert WRITES.isdisjoint(one.intent for one in understood(before + deed, SECRETARY).readings)


@pytest.mark.parametrize(
    "text",
    [
        "参会人员须现场签到",
        "上周五的学习我会尽快完成补学",
        "先锋承诺尚未兑现",
        "党费预计明天收齐",
        "2号已部分整改",
        "2号我们放弃申诉",
        "明天的学习有事须提前请假",
        "明天的学习可能取消",
        "别把我的假撤了",
    ],
)
def test_it_is_only_named(text: str) -> None:
    assert WRITES.isdisjoint(one.intent for one in understood(text, SECRETARY).readings)


@pytest.mark.parametrize(
    ("text", "intent", "slot", "value"),
    [
        ("今天按照学习计划自学了2小时", Intent.LOG_STUDY, "minutes", 120),
        ("昨天报名参加了社区志愿服务2小时", Intent.LOG_ACTIVITY, "minutes", 120),
        ("党费收齐，准备明天交机关党委", Intent.LOG_DUES, "present", "all"),
        ("1号整改到位，今后确保按时完成", Intent.SUBMIT_ITEM, "item", 1),
        ("昨晚抽空自学2小时", Intent.LOG_STUDY, "minutes", 120),
        ("今天自学三个务必1小时", Intent.LOG_STUDY, "minutes", 60),
        ("党费还有2人尚未缴纳", Intent.LOG_DUES, "unpaid", 2),
        ("明天晚间7点开党员大会", Intent.PLAN_MEETING, "time", "19:00"),
        ("明天三点开党员大会，通知全支部", Intent.PLAN_MEETING, "notify", True),
        ("昨天开了党员大会，应到17人，未到会2人", Intent.LOG_MEETING, "absent", 2),
        ("昨天开了党员大会，应到17人，病假1人，事假1人", Intent.LOG_MEETING, "leave", 2),
        ("昨天开了党员大会，应到17人，未到3人，其中请假2人", Intent.LOG_MEETING, "absent", 1),
        ("昨天开了党员大会，实到正式党员14人、预备党员1人", Intent.LOG_MEETING, "present", 15),
        ("昨天开了党员大会，无一缺席", Intent.LOG_MEETING, "present", "all"),
        ("昨天开了党员大会，全到，赞成14票，不赞成2票", Intent.LOG_MEETING, "yes", 14),
        ("昨天自学党章，上午一小时，下午一小时", Intent.LOG_STUDY, "minutes", 120),
        ("明天的学习我没法参加", Intent.LEAVE, "reason", None),
        ("明天请假，个人原因", Intent.LEAVE, "reason", "other"),
        ("允许7号延期", Intent.APPROVE, "item", 7),
    ],
)
def test_it_is_as_told(text: str, intent: Intent, slot: str, value: object) -> None:
    assert is_read(text, SECRETARY, intent, slot, value)
