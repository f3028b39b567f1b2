"""Who tells a story around a deed, corrects himself, or dictates without a pause gets no false record."""

from datetime import datetime

import pytest

from bot.ground.clock import ZONE
from bot.language.intents import Intent, Understanding
from tests.language.corpus import reader, roster

THURSDAY = datetime(2026, 12, 17, 9, tzinfo=ZONE)
DEEDS = {
    "党课签到": (Intent.CHECK_IN, {"event": "party_lecture"}),
    "今天学了五十分钟": (Intent.LOG_STUDY, {"date": "2026-12-17", "minutes": 50}),
    "今天跟高翔谈了话": (Intent.LOG_TALK, {"date": "2026-12-17", "names": ["高翔"]}),
    "上周五的学习补完了": (Intent.MAKE_UP, {"event": "friday_study", "date": "2026-12-11"}),
}
STORIES = ("昨晚值班到两点", "前天在高速上堵了三个小时", "孙涛下周二才出差回来", "周一开了一上午的庭")
CORRECTED: dict[str, dict[str, object]] = {
    "今天学了两个小时，{}是一个小时": {"minutes": 60},
    "昨天学了四十分钟，{}是前天": {"date": "2026-12-15"},
    "今天跟高翔谈了话，{}是张明": {"names": ["张明"]},
    "3号整改完成了，{}是5号": {"item": 5},
}
SLIPS = ("不对，", "说错了，", "哦看了一下，", "抱歉，")


def read(words: str) -> Understanding:
    return reader().read(words, roster().named("张华")[0], THURSDAY)


def holds(understood: Understanding, slots: dict[str, object]) -> bool:
    """Alone, or as one of the buttons."""
    offered = [choice.readings for choice in understood.asked.choices] if understood.asked else []
    return any(
        len(one) == 1 and slots.items() <= one[0].slots.items() for one in (understood.readings, *offered)
    )


@pytest.mark.parametrize("pause", ["，", ""])
@pytest.mark.parametrize("deed", DEEDS)
def test_the_days_and_people_of_a_story_are_not_those_of_the_deed(deed: str, pause: str) -> None:
    intent, slots = DEEDS[deed]
    for words in (pause.join(parts) for story in STORIES for parts in ((story, deed), (deed, story))):
        understood = read(words)
        told = [
            (one.intent, {k: v for k, v in one.slots.items() if k != "topic"}) for one in understood.readings
        ]
        assert told == [(intent, slots)] or understood.asked is not None, words


@pytest.mark.parametrize("sentence", CORRECTED)
def test_what_is_said_instead_takes_the_place_of_the_slip(sentence: str) -> None:
    assert [slip for slip in SLIPS if not holds(read(sentence.format(slip)), CORRECTED[sentence])] == []


def test_several_that_all_belong_stay() -> None:
    assert holds(read("今天上午跟高翔、张明和孙涛各谈了一次话"), {"names": ["高翔", "张明", "孙涛"]})
    assert holds(read("下周一到周三去省里培训，请个假"), {"from": "2026-12-21", "to": "2026-12-23"})


def test_two_matters_that_are_dictated_in_one_breath_are_two() -> None:
    understood = read("今天支委会五个人全到了你再帮我看看我们支部现在多少分")
    assert [one.intent for one in understood.readings] == [Intent.LOG_MEETING, Intent.QUERY_STANDING]


def test_words_go_on_record_without_pauses_that_nobody_made() -> None:
    (plan,) = read("下周三下午三点在三楼会议室开党课主题是严格公正司法守牢廉洁底线").readings
    assert plan.slots["topic"] == "严格公正司法守牢廉洁底线"


def test_what_is_put_off_of_another_does_not_hold_back_the_deed() -> None:
    assert read("高翔的假同意，孙涛那个等我问清楚再说").asked is None
    hedged = read("高翔的假同意，等我问问孙涛再说")
    assert hedged.asked is not None or hedged.readings[0].intent is Intent.OTHER
