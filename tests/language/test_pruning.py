"""What a message takes back, only recalls or leaves for later is not read as a deed [decision 69]."""

from datetime import datetime

import pytest

from bot.ground.clock import ZONE
from bot.language.intents import WRITES, Intent, Understanding
from tests.language.corpus import reader, roster

THURSDAY = datetime(2026, 12, 17, 9, tzinfo=ZONE)
WHY = ("不对，我把单子拿反了", "慢着，刚才看串行了", "哎呀，嘴瓢了", "等下，我又核了一遍")
SLIPS: dict[str, tuple[Intent, dict[str, object]]] = {
    "第2条整改完成了，{}，是第5条": (Intent.SUBMIT_ITEM, {"item": 5}),
    "3号验收通过，{}，通过的是4号": (Intent.VERIFY_ITEM, {"item": 4}),
    "下周一请假，{}，是下周三": (Intent.LEAVE, {"date": "2026-12-23"}),
    "昨天自学了两小时，{}，一个半小时": (Intent.LOG_STUDY, {"minutes": 90}),
    "今天跟高翔谈了话，{}，是孙涛": (Intent.LOG_TALK, {"names": ["孙涛"]}),
    "孙涛的假不批，{}，同意": (Intent.APPROVE, {"name": "孙涛"}),
}
RECALLED = (
    "孙涛的假我昨天批过了",
    "第1条上周就提交了",
    "我早就签过到了",
    "登错的那条我已经撤掉了",
    "支委会前天已经录进去了",
)
QUESTIONS = {"我们现在多少分": Intent.QUERY_STANDING, "下个月有什么活动": Intent.QUERY_CALENDAR}
LEFT = ("先不动", "我还没看", "明天再说", "暂缓")


def read(words: str) -> Understanding:
    return reader().read(words, roster().named("张华")[0], THURSDAY)


def deeds(words: str) -> list[tuple[Intent, object]]:
    found = (one for one in read(words).readings if one.intent in WRITES)
    return [(one.intent, one.slots.get("item") or one.slots.get("name")) for one in found]


@pytest.mark.parametrize("why", WHY)
@pytest.mark.parametrize("sentence", SLIPS)
def test_a_value_is_put_right_across_an_explanation(sentence: str, why: str) -> None:
    intent, slots = SLIPS[sentence]
    (found,) = read(sentence.format(why)).readings
    assert (found.intent, {name: found.slots.get(name) for name in slots}) == (intent, slots)


@pytest.mark.parametrize("question", QUESTIONS)
@pytest.mark.parametrize("recalled", RECALLED)
def test_what_is_recalled_is_not_done_again_and_lends_the_question_nothing(
    recalled: str, question: str
) -> None:
    assert read(f"{recalled}，{question}").readings == read(question).readings
    assert read(question).readings[0].intent is QUESTIONS[question]


@pytest.mark.parametrize("left", LEFT)
def test_what_is_left_for_later_is_not_decided(left: str) -> None:
    assert deeds(f"1号、3号验收通过，2号{left}") == [(Intent.VERIFY_ITEM, 1), (Intent.VERIFY_ITEM, 3)]
    assert deeds(f"孙涛的假同意，高翔的{left}") == [(Intent.APPROVE, "孙涛")]


@pytest.mark.parametrize(
    "words",
    [
        "都批了，高翔除外",
        "下周一到周五请假，周三照常",
        "2号申请延期一周，李娜还没弄完",
    ],
)
def test_an_exception_and_a_reason_stay(words: str) -> None:
    assert read(words).stands == ""


@pytest.mark.parametrize(
    "words",
    [
        "签收，算了，明天再说",
        "周五学习请假，慢着，我先看下排期",
        "今天开了党课，应到16实到15。以上是我瞎编的，别当真",
        "闺女上周五落下的钢琴课昨天补完了",
        "孙涛昨晚自学了两小时",
    ],
)
def test_what_is_given_up_made_up_or_another_s_is_no_deed(words: str) -> None:
    assert deeds(words) == []


@pytest.mark.parametrize(
    ("words", "intent"),
    [
        ("昨天找高翔谈了话，指出他思想汇报照抄范文的问题", Intent.LOG_TALK),
        ("昨天开了党员大会，按理说应到17人，实到16人，孙涛请假", Intent.LOG_MEETING),
        ("周三请假一天，孩子学校开家长会", Intent.LEAVE),
    ],
)
def test_the_same_words_in_a_real_report_take_nothing_away(words: str, intent: Intent) -> None:
    assert [one for one, _ in deeds(words)] == [intent]


def test_what_is_put_off_is_an_exception_to_all() -> None:
    assert read("都批了，高翔的先放着").stands == "都批了，高翔除外"
