"""What people ask in their first month: what is to be done, who lacks what, how their own requests stand."""

from datetime import datetime

import pytest

from bot.ground.clock import ZONE
from bot.language.intents import WRITES, Intent, Reading
from bot.language.slots.duties import DUTIES
from handlers import all_routes
from tests.language.corpus import reader, roster

THURSDAY = datetime(2026, 12, 17, 16, tzinfo=ZONE)
(SECRETARY,) = roster().named("张华")

DUTY_SAID = {
    "talk": "还差谁没谈话|谁还没谈过心|谈心谈话都谈完了吗|我们支部没谈话的有谁",
    "dues": "谁没交党费|党费还差哪个|这个月党费收齐了没|党费都交了吗",
    "signature": "哪些支部没签收|整改单还有谁没签收|没签收的支部有哪些",
    "inspection": "还有哪些支部没检查|哪几个支部还没检查到",
    "application": "哪些支部还没申报星级|谁没申报",
    "rectification": "哪几个支部整改还没交|哪些支部整改逾期了没交",
    "volunteering": "谁还没参加志愿服务|志愿服务还差谁",
    "pledge": "承诺书谁没交|还有哪些人没承诺",
    "training": "培训谁没去|哪些人还没参加培训",
    "make_up": "还有谁没补学|大家都补学了吗|谁还欠着补课",
    "leave": "请假的有谁|明天哪些人请假|谁请假了|今天请假的名单",
}
TO_DO = "这周还有啥事没弄|有什么要我批的吗|还剩啥没做|我要干什么|还有什么没处理的|有没有等我审批的|待办|我手头还有哪些事|我该做些什么"
OWN = {
    "leave": "我请假批了没|我的假批下来了吗|批了没有|书记批了没有|我今年请了几次假|我的假谁批",
    "make_up": "现在还欠不欠补学|我还欠几次补学|还欠不欠|我有没有没补的课",
    "attendance": "12号那次我去了的 怎么没有我",
}
OTHER_QUESTIONS = "我们几分|整改还有哪几条没弄完|支委会开了没有|谁没签到|这周有什么活动|谈心谈话多久一次|志愿服务怎么算分|请假会不会扣分"
REPORTS = "张明请假，其他人都到了|明天学习我请假|我和李娜谈了话|党费收齐了|上周五的学习我补完了|1号签收"


def said(text: str) -> list[Reading]:
    return list(reader().read(text, SECRETARY, THURSDAY).readings)


@pytest.mark.parametrize(
    ("duty", "text"), [(duty, text) for duty, texts in DUTY_SAID.items() for text in texts.split("|")]
)
def test_the_duty_that_is_asked_about_is_named(duty: str, text: str) -> None:
    [one] = said(text)
    assert (one.intent, one.slots["duty"]) == (Intent.QUERY_MISSING, duty)


def test_no_duty_is_answered_with_the_list_of_meetings() -> None:
    meetings = all_routes().get(Reading(Intent.QUERY_MISSING))
    for duty, _ in DUTIES:
        assert all_routes().get(Reading(Intent.QUERY_MISSING, {"duty": duty})) not in (None, meetings), duty


@pytest.mark.parametrize("text", TO_DO.split("|"))
def test_what_is_to_be_done(text: str) -> None:
    assert [one.intent for one in said(text)] == [Intent.QUERY_TODO]


@pytest.mark.parametrize(
    ("what", "text"), [(what, text) for what, texts in OWN.items() for text in texts.split("|")]
)
def test_how_ones_own_matters_stand(what: str, text: str) -> None:
    [one] = said(text)
    assert (one.intent, one.slots["what"]) == (Intent.QUERY_OWN, what)


@pytest.mark.parametrize("text", OTHER_QUESTIONS.split("|"))
def test_other_questions_stay_what_they_are(text: str) -> None:
    assert not any(one.intent is Intent.QUERY_TODO or "duty" in one.slots for one in said(text))


@pytest.mark.parametrize("text", REPORTS.split("|"))
def test_reports_of_the_same_things_are_written_down(text: str) -> None:
    assert all(one.intent in WRITES for one in said(text))
