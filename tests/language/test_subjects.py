"""The questions that show all of a topic only ask; a heading is told from an order [decision 159] [decision 160]."""

from datetime import datetime

import pytest

from bot.ground.clock import ZONE
from bot.language.context.subject.no_deed import only_wants_to_know
from bot.language.context.subject.topics import TOPICS, OnRecord
from bot.language.intents import WRITES, Intent
from learning import house
from learning.conversations import reader

THURSDAY = datetime(2026, 12, 17, 12, tzinfo=ZONE)


@pytest.mark.parametrize(
    "topic", [one for one in TOPICS if one.of_one or one.of_many or one.lacks], ids=lambda one: one.name
)
def test_the_questions_of_a_topic_are_known(topic: OnRecord) -> None:
    (secretary, *_) = house.roster(house.SAMPLE).named("张华")
    for whose, question in (("我", topic.of_one), ("我们支部", topic.of_many), ("我们支部", topic.lacks)):
        if words := question.format(whose=whose, when="今年", event=""):
            read = reader().closely(words, secretary, THURSDAY)
            assert read.asked is None, words
            assert {one.intent for one in read.readings}.isdisjoint({*WRITES, Intent.OTHER}), words


@pytest.mark.parametrize(
    "words", ["7号延期审批意见", "3号由谁负责", "补学登记方法", "学习取消没取消", "销假手续"]
)
def test_it_only_wants_to_know(words: str) -> None:
    assert only_wants_to_know(words)


@pytest.mark.parametrize(
    "words",
    [
        "撤销签到记录",
        "五支部缺谈心记录",
        "5号不通过看不出谁没来",
        "李娜是1号的责任人",
        "记三小时志愿服务时间",
    ],
)
def test_a_deed_may_sound_like_a_heading(words: str) -> None:
    assert not only_wants_to_know(words)
