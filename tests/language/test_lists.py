"""A list is read as a table only where every word has its place [decision 208]; the same holds for a fragment [decision 209]."""

from datetime import date, datetime

import pytest

from bot.ground.clock import ZONE
from bot.language.choice.unreal import moves_no_meeting
from bot.language.context.other_than_planned import Plan, may_be_a_change, what_differs
from bot.language.intents import Intent, Reading, Understanding
from bot.language.lists.fragments import fragment
from bot.language.lists.laid_over import laid_over
from bot.language.marking.said import Said
from tests.language.corpus import reader, roster

THURSDAY = datetime(2026, 12, 17, 12, tzinfo=ZONE)
STUDY = Reading(Intent.LOG_STUDY, {"date": "2026-12-16", "minutes": 40})
TALK = Reading(Intent.LOG_TALK, {"date": "2026-12-16", "names": ["张明"]})
LEAVE = Reading(Intent.LEAVE, {"date": "2026-12-25", "event": "friday_study"})
PLAN = Plan(date(2026, 12, 22), "15:00", "三楼会议室")


def read(text: str) -> Understanding:
    return reader().read(text, roster().named("张华")[0], THURSDAY)


def marked(text: str) -> Said:
    return reader().marked(text, roster().named("张华")[0], THURSDAY)


def in_short(readings: tuple[Reading, ...]) -> str:
    """8:30 9:45, 8:张明: the day of the month, with its minutes or its people."""
    each = (one.slots for one in readings)
    return " ".join(
        f"{int(one['date'][-2:])}:{one.get('minutes') or '+'.join(one.get('names', ()))}" for one in each
    )


@pytest.mark.parametrize("pause", ["，", "；", " ", "\n", ""])
@pytest.mark.parametrize("row", ["{day}自学{length}", "自学{length}是{day}的", "{day}学了党章{length}"])
def test_the_order_within_a_row_and_the_sign_between_rows_make_no_difference(row: str, pause: str) -> None:
    rows = (("8号", "30分钟"), ("10号", "一个小时"), ("15号", "45分钟"))
    found = read(pause.join(row.format(day=day, length=length) for day, length in rows))
    assert (in_short(found.readings), found.asked) == ("8:30 10:60 15:45", None)


@pytest.mark.parametrize(
    ("text", "meant"),
    [
        ("14到16号天天自学一小时", "14:60 15:60 16:60"),
        ("七号八号每天自学半小时十四号十五号每天自学一小时", "7:30 8:30 14:60 15:60"),
        ("两天一共自学了100分钟，15号60分钟，16号40分钟", "15:60 16:40"),
        ("上周自学：周二半小时，周四一小时", "8:30 10:60"),
        ("7日、8日依次和孙涛、张明谈了话", "7:孙涛 8:张明"),
        ("高翔我2号、9号各谈了一次心，张明是16号谈的", "2:高翔 9:高翔 16:张明"),
        ("周一开庭三小时，周二自学一小时", "15:60"),
        ("周一跑步40分钟，周二50分钟，周三自学了30分钟", "16:30"),
        ("周一跟张明吃饭，周二跟孙涛谈了心", "15:孙涛"),
        ("周一跟张明谈了话，周二孙涛值班", "14:张明"),
        ("12.1 谈心 张明；12.2 谈心 孙涛", "1:张明 2:孙涛"),
    ],
)
def test_each_row_has_its_own_values_and_what_is_said_once_for_all(text: str, meant: str) -> None:
    found = read(text)
    assert (in_short(found.readings), found.asked) == (meant, None)


@pytest.mark.parametrize(
    "text",
    [
        "前天在高速上堵了三个小时今天学了五十分钟",
        "周一周二各看了两小时电影",
        "周一、周二自学两小时",
        "两天一共自学了三小时，15号60分钟，16号40分钟",
        "自学了三次，8号一小时，10号一小时",
        "12号学了3小时，额，13号学了2小时，以后面这个为准",
        "计划周一周二各自学一小时",
        "昨天自学了90分钟才怪，倒头就睡了",
        "28号三点开支委会，30号三点开党员大会，全员参加",
        "28号支委会，30号党员大会，全员参加",
    ],
)
def test_what_may_mean_something_else_is_no_table(text: str) -> None:
    assert read(text).rows == ()


@pytest.mark.parametrize(
    ("deed", "text", "meant"),
    [
        (STUDY, "周一周二也是", "14:40 15:40"),
        (STUDY, "再补个上周四的，25", "10:25"),
        (STUDY, "多打了个0，4分钟", "16:4"),
        (STUDY, "语音识别错了，四号", "4:40"),
        (STUDY, "不是1小时，是半小时", ""),
        (STUDY, "周五也是", ""),
        (STUDY, "前天也看了电影", ""),
        (STUDY, "今天再学", ""),
        (STUDY, "前天也请假", ""),
        (TALK, "再记一个，和高翔", "16:高翔"),
        (TALK, "12/14 孙涛", "14:孙涛"),
        (TALK, "孙涛也要谈", ""),
        (TALK, "李娜也和他谈了", ""),
        (LEAVE, "打错了 18", "18:"),
        (LEAVE, "18号还是去", ""),
        (LEAVE, "18号也参加", ""),
    ],
)
def test_a_fragment_gives_what_it_names_and_takes_the_rest(deed: Reading, text: str, meant: str) -> None:
    told = fragment(marked(text))
    assert in_short(laid_over(told, deed) if told else ()) == meant


@pytest.mark.parametrize(
    ("text", "meant"),
    [
        ("支委会 原：12月22日15时 现：12月30日16时，变更", {"to": "2026-12-30", "time": "16:00"}),
        ("支委会晚一天、晚半小时", {"to": "2026-12-23", "time": "15:30"}),
        ("支委会别在三楼会议室开了，党员活动室吧", {"place": "党员活动室"}),
        ("周三我有庭，支委会改到周四", {"to": "2026-12-24"}),
        ("上次说的支委会改到周三", {"to": "2026-12-23"}),
        ("幸亏支委会没提前到明天", {}),
        ("支委会改到周三或者周四", {}),
        ("支委会材料改到周三交", {}),
        ("上次支委会推迟了一小时", {}),
        ("支委会我晚到半小时", {}),
        ("支委会改到周三吗", {}),
    ],
)
def test_what_a_plan_does_not_have_yet_is_its_change(text: str, meant: dict[str, str]) -> None:
    said = marked(text)
    assert (what_differs(said, PLAN) if may_be_a_change(said) else {}) == meant


@pytest.mark.parametrize(
    ("text", "stays"),
    [
        ("体检我推到24号了，免得跟支委会撞车", True),
        ("庭审改到周二下午了，支委会周三开", False),
        ("还好没人请假，支委会改到周三", False),
    ],
)
def test_what_else_is_moved_may_be_why_the_meeting_is(text: str, stays: bool) -> None:
    assert moves_no_meeting(marked(text)) is stays
