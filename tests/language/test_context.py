"""What makes sense only with what was asked, shown or recorded before."""

from datetime import datetime

import pytest

from bot.ground.clock import ZONE
from bot.language.context.adding import added, only_wrong
from bot.language.context.following import More, asked_again, leans, wanted_more
from bot.language.context.pointing import only_points, place
from bot.language.exactly.doubts import forgotten
from bot.language.marking.said import Said
from bot.language.slots.reports import turnout_alone
from tests.language.corpus import reader, roster

THURSDAY = datetime(2026, 12, 17, 16, tzinfo=ZONE)
(SECRETARY,) = roster().named("张华")


def said(text: str) -> Said:
    return reader().whole(text, SECRETARY, THURSDAY)


@pytest.mark.parametrize(
    ("question", "then", "means"),
    [
        ("这个月支委会开了吗", "上个月的呢", "上个月支委会开了吗"),
        ("这个月支委会开了吗", "党课呢", "这个月党课开了吗"),
        ("昨天的支委会谁没来", "上周五的学习呢", "上周五的学习谁没来"),
        ("我们几分", "去年呢", "去年我们几分"),
        ("我们几分", "三支部呢？", "三支部几分"),
        ("我们离五星还差多少", "四星呢", "我们离四星还差多少"),
        ("哪些支部没开党课", "三支部呢", "三支部没开党课吗"),
        ("李强今天请假了没", "李娜呢", "李娜今天请假了没"),
    ],
)
def test_a_question_is_asked_again_with_the_one_thing_changed(question: str, then: str, means: str) -> None:
    assert asked_again(said(then), said(question)) == means


@pytest.mark.parametrize("text", ["党课改到周四", "三支部整改好了", "材料呢", "李强请假", "都到了"])
def test_who_says_something_of_his_own_goes_on_with_nothing(text: str) -> None:
    assert asked_again(said(text), said("这个月支委会开了吗")) is None


def test_what_more_is_wanted() -> None:
    for more, texts in {
        More.WHY: "为什么|为啥呢|咋回事啊|那原因呢",
        More.PICTURE: "图呢|有图吗|发张图",
        More.DETAIL: "详细点|再具体一点|细说|说详细些",
        More.REST: "还有呢|还有吗|别的呢|继续",
    }.items():
        assert [wanted_more(text) for text in texts.split("|")] == [more] * len(texts.split("|"))
    for text in ("签到", "我们几分", "明天学习请假", "为什么扣分", "确认"):
        assert not leans(text), text


def test_a_list_is_pointed_into() -> None:
    assert [place(text) for text in ("第一条", "第三个问题", "最后一条改好了", "倒数第二条")] == [
        0,
        2,
        -1,
        -2,
    ]
    assert all(map(only_points, ("第一条", "那第二条呢", "这条", "上面那个呢", "最后一条是什么")))
    assert not any(map(only_points, ("第一条改好了", "这个月", "那个人", "第一党小组", "上面那个人")))


def test_a_count_that_says_nothing_else() -> None:
    assert all(
        turnout_alone(said(text))
        for text in ("都到了，就差李强", "全到齐", "人齐了 开始吧", "8个人来了7个，李强请假")
    )
    assert not any(
        turnout_alone(said(text))
        for text in ("材料都到了", "快递到了", "都到了吗", "律师都来了", "钱都到账了")
    )


@pytest.mark.parametrize(
    ("text", "slots"),
    [
        ("讲课的是我 讲的学习党章", {"lecturer": "张华", "topic": "学习党章"}),
        ("李娜记录的", {"recorder": "李娜"}),
        ("李强视频参加的", {"names": ["李强"]}),
        ("是昨天开的", {"to": "2026-12-16"}),
        ("在三楼会议室开的", {"place": "三楼会议室"}),
        ("开了两个小时", {"minutes": 120}),
    ],
)
def test_what_is_added_to_a_record(text: str, slots: dict[str, object]) -> None:
    found = added(said(text))
    assert found is not None
    assert dict(found.slots) == slots


@pytest.mark.parametrize(
    "text", ["晚上去看电影", "我睡了两个小时", "来了5个快递", "今天天气不错", "是昨天开的吗"]
)
def test_small_talk_adds_nothing(text: str) -> None:
    assert added(said(text)) is None


def test_that_something_is_wrong_and_not_what() -> None:
    assert all(map(only_wrong, ("不对", "记错了", "刚才那条错了", "哎呀 不对不对")))
    assert not any(map(only_wrong, ("不对，是4个人", "没错", "错过了", "不对吧他没来")))


def test_who_forgot_asks_for_his_own() -> None:
    assert forgotten("元旦学习补了没我忘了") == "我元旦学习补了没"
    assert forgotten("签到忘了") is None
    assert forgotten("我忘了签到") is None
