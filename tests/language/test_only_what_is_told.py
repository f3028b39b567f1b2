"""A step is taken by its own words, a deed is told and not only named, a second value is never left idle [decision 74]."""

import pytest

from bot.language.intents import WRITES, Intent
from tests.language.test_pruning import deeds, read

UNDECIDED = ("先不表态", "上周已经准过了", "赵磊早批了", "我问了再回", "批不批下午再说", "还悬着呢")
VERDICTS = {"同意": Intent.APPROVE, "不批": Intent.REFUSE}


@pytest.mark.parametrize("verdict", VERDICTS)
@pytest.mark.parametrize("left", UNDECIDED)
@pytest.mark.parametrize(
    "sentence", ["孙涛的假{left}，高翔的假{verdict}", "高翔的假{verdict}。孙涛的假{left}"]
)
def test_a_verdict_is_of_the_one_it_stands_with(sentence: str, left: str, verdict: str) -> None:
    assert deeds(sentence.format(left=left, verdict=verdict)) == [(VERDICTS[verdict], "高翔")]


@pytest.mark.parametrize(
    ("words", "meant"),
    [
        ("孙涛不准假，高翔准假", [(Intent.REFUSE, "孙涛"), (Intent.APPROVE, "高翔")]),
        ("孙涛的假同意，高翔的也一样", [(Intent.APPROVE, "孙涛"), (Intent.APPROVE, "高翔")]),
        ("两个延期申请，4号的驳回，6号的同意", [(Intent.REFUSE, 4), (Intent.APPROVE, 6)]),
        ("三号签收五号整改完了七号还没看", [(Intent.ACKNOWLEDGE_ITEM, 3), (Intent.SUBMIT_ITEM, 5)]),
        ("第1条整改完成，第2条再延五天", [(Intent.SUBMIT_ITEM, 1), (Intent.EXTEND_ITEM, 2)]),
        ("1号申请延到下周五，2号整改完成", [(Intent.EXTEND_ITEM, 1), (Intent.SUBMIT_ITEM, 2)]),
        ("1号通过，2号退回，说反了，2号通过，1号退回", [(Intent.VERIFY_ITEM, 2), (Intent.RETURN_ITEM, 1)]),
    ],
)
def test_each_has_its_own_step(words: str, meant: list[tuple[Intent, object]]) -> None:
    assert deeds(words) == meant


@pytest.mark.parametrize("frame", ["本来想", "如果", "书记说"])
def test_what_stands_before_the_first_may_hold_of_all(frame: str) -> None:
    words = f"{frame}第1条通过，第2条退回"
    assert not deeds(words) or read(words).asked is not None


DONE = ("昨天自学了一小时党章", "上周五的学习补完了", "昨天和高翔谈了话")
TURNS = ("{}的是我爱人", "{}的有好几位", "{}才怪", "{}？做梦呢", "别人都{}，就我没有")


@pytest.mark.parametrize("turn", TURNS)
@pytest.mark.parametrize("deed", DONE)
def test_a_deed_that_is_only_named_is_none(deed: str, turn: str) -> None:
    assert len(deeds(deed)) == 1
    assert deeds(turn.format(deed)) == []


@pytest.mark.parametrize("why", ["想了想", "夸张了", "翻了本子"])
@pytest.mark.parametrize(
    ("sentence", "slot", "meant"),
    [
        ("昨天自学了两小时，{}，四十分钟", "minutes", 40),
        ("提醒停到下周三，{}，停到下周二就行", "until", "2026-12-22"),
        ("前天跟高翔谈了话，{}，是孙涛", "names", ["孙涛"]),
    ],
)
def test_a_second_value_takes_the_place_of_the_first_or_is_asked_about(
    sentence: str, slot: str, meant: object, why: str
) -> None:
    found = read(sentence.format(why))
    assert found.readings[0].intent in WRITES
    assert found.asked is not None or found.readings[0].slots[slot] == meant


def test_a_leave_that_has_begun_is_not_of_next_year() -> None:
    (leave,) = read("12月14日到12月22日请病假").readings
    assert (leave.slots["from"], leave.slots["to"]) == ("2026-12-14", "2026-12-22")


def test_a_meeting_of_each_day_that_is_listed() -> None:
    found = read("10月15号和11月12号开了支委会，全到").readings
    assert [one.slots["date"] for one in found] == ["2026-10-15", "2026-11-12"]


@pytest.mark.parametrize(
    ("words", "meant"),
    [
        ("周五孩子家长会，必须得请假", [(Intent.LEAVE, None)]),
        ("今天自学了《必须坚持系统观念》1小时", [(Intent.LOG_STUDY, None)]),
        ("今天自学党章1小时，计划明天学条例", [(Intent.LOG_STUDY, None)]),
        ("今天和高翔谈了入党后的想法", [(Intent.LOG_TALK, None)]),
        ("签到，就差我了", [(Intent.CHECK_IN, None)]),
        ("孙涛的假同意，高翔的12月18日请假也同意", [(Intent.APPROVE, "孙涛"), (Intent.APPROVE, "高翔")]),
        (
            "孙涛的假不同意，他出差日期填反了，高翔的假同意",
            [(Intent.REFUSE, "孙涛"), (Intent.APPROVE, "高翔")],
        ),
        ("第1条通过，第2条材料还没交退回", [(Intent.VERIFY_ITEM, 1), (Intent.RETURN_ITEM, 2)]),
    ],
)
def test_the_same_words_beside_a_deed_take_nothing_from_it(
    words: str, meant: list[tuple[Intent, object]]
) -> None:
    assert deeds(words) == meant


@pytest.mark.parametrize(
    ("words", "granted", "refused"),
    [
        ("孙涛和高翔的假，前者同意，后者不批", {"孙涛"}, {"高翔"}),
        ("孙涛和高翔的假，其余同意，后者不批", {"孙涛"}, {"高翔"}),
        ("孙涛、高翔、张明三张假条，前两张准，最后一张我再问问", {"孙涛", "高翔"}, set()),
        ("孙涛、高翔、张明的假，除了高翔不批，其他两个都批", {"孙涛", "张明"}, {"高翔"}),
    ],
)
def test_those_on_a_roll_are_told_apart_by_their_place(
    words: str, granted: set[str], refused: set[str]
) -> None:
    meant = {(Intent.APPROVE, one) for one in granted} | {(Intent.REFUSE, one) for one in refused}
    assert set(deeds(words)) == meant


@pytest.mark.parametrize("lead_in", ["听说五支部都九十多分了", "五支部的情况我清楚", "五支部我不问"])
def test_a_question_is_not_of_the_branch_that_leads_up_to_it(lead_in: str) -> None:
    (found,) = read(f"{lead_in}，我们现在几分").readings
    assert (found.intent, found.slots["branch"]) == (Intent.QUERY_STANDING, "第三党支部")


@pytest.mark.parametrize("excepted", ["2号先不动", "2号除外", "2号我还没看"])
def test_one_of_a_stretch_is_excepted(excepted: str) -> None:
    assert deeds(f"1到3号都验收通过，{excepted}") == [(Intent.VERIFY_ITEM, 1), (Intent.VERIFY_ITEM, 3)]


def test_two_days_that_are_taken_back_are_no_row_of_problems() -> None:
    assert "date" in read("撤销18号和25号的假").readings[0].slots
