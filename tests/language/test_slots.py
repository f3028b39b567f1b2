"""Once it is known what somebody speaks of, the rest of the sentence is read, in whatever words it is told."""

from datetime import datetime
from typing import Any

import pytest

from bot.ground.clock import ZONE
from bot.language.intents import Intent
from bot.language.marking.items import as_items
from bot.language.slots.fills import FILLS, OF_ITEMS, fill
from learning.house import roster
from tests.language.corpus import FREE, reader

THURSDAY = datetime(2026, 12, 17, 16, tzinfo=ZONE)
(SECRETARY,) = roster().named("张华")

SAID: dict[Intent, dict[str, list[dict[str, Any]]]] = {
    Intent.LEAVE: {
        "明天学习不来了，要去给新入职的书记员上课": [{"date": "2026-12-18", "event": "friday_study", "reason": "official_duty"}],
        "女儿阑尾炎要动手术，明天学习我请假": [{"date": "2026-12-18", "event": "friday_study", "reason": "family"}],
        "嗓子发炎说不了话，明天的学习请个假": [{"date": "2026-12-18", "event": "friday_study", "reason": "illness"}],
        "下周一到周三我去宁波押解，都请假": [{"from": "2026-12-21", "to": "2026-12-23", "reason": "official_duty"}],
        "狗把我咬了得去打针，明天学习缺席": [{"date": "2026-12-18", "event": "friday_study", "reason": "illness"}],
        "李娜明天来不了学习，她外婆走了": [{"date": "2026-12-18", "event": "friday_study", "reason": "family", "name": "李娜"}],
        "明天学习我请假，李强也请假，我们一起去提审": [{"date": "2026-12-18", "event": "friday_study", "reason": "official_duty"}, {"date": "2026-12-18", "event": "friday_study", "reason": "official_duty", "name": "李强"}],
        "22号到25号带队去长沙办案，其间的活动请假": [{"from": "2026-12-22", "to": "2026-12-25", "reason": "official_duty"}],
    },
    Intent.MAKE_UP: {
        "上周五出差落下的课，昨晚在酒店补了，五十分钟": [{"date": "2026-12-11", "minutes": 50}],
        "11号的学习今天中午补看完了": [{"date": "2026-12-11", "event": "friday_study"}],
        "上上周五的学习和上周五的学习都补了": [{"date": "2026-12-04", "event": "friday_study"}, {"date": "2026-12-11", "event": "friday_study"}],
    },
    Intent.LOG_STUDY: {
        "昨天晚上看了两集党史纪录片，一共一个半钟头": [{"date": "2026-12-16", "minutes": 90}],
        "今天从两点一直学到四点": [{"date": "2026-12-17", "minutes": 120}],
        "今天本来想学两小时，结果只学了一个钟头零一刻": [{"date": "2026-12-17", "minutes": 75}],
        "今天利用午休学了半个钟": [{"date": "2026-12-17", "minutes": 30}],
    },
    Intent.AMEND: {
        "昨天支委会的实到由5人改为4人": [{"event": "committee_meeting", "date": "2026-12-16", "present": 4}],
        "上周五学习我登了一小时，其实是两小时": [{"event": "friday_study", "date": "2026-12-11", "minutes": 120}],
    },
    Intent.REVOKE: {
        "昨天登的党课删掉": [{"event": "party_lecture", "date": "2026-12-16"}],
    },
    Intent.QUERY_OWN: {
        "我补的那次还欠不欠": [{"what": "make_up"}],
        "我明天的假批了没": [{"what": "leave", "period": {"from": "2026-12-18", "to": "2026-12-18"}}],
        "上周五怎么没有我": [{"what": "attendance", "period": {"from": "2026-12-11", "to": "2026-12-11"}}],
        "我今年迟到过没有？年底要评优": [{"what": "attendance", "period": {"from": "2026-01-01", "to": "2026-12-31"}}],
        "学时够不够啊，明天就截止了": [{"what": "hours"}],
        "我的假条组长看了没": [{"what": "leave"}],
        "还有几次课没补": [{"what": "make_up"}],
    },
    Intent.QUERY_MISSING: {
        "张明今天请假了没": [{"name": "张明", "duty": "leave", "period": {"from": "2026-12-17", "to": "2026-12-17"}}],
        "明天学习请假的都有哪几位": [{"branch": "第三党支部", "event": "friday_study", "duty": "leave", "period": {"from": "2026-12-18", "to": "2026-12-18"}}],
        "党费还有哪个没交": [{"branch": "第三党支部", "duty": "dues"}],
        "整改单哪几家还没签收": [{"branch": "all", "duty": "signature"}],
        "咱支部谁没谈话？李娜刚还问我": [{"branch": "第三党支部", "duty": "talk"}],
        "上个月谁没来学习，李娜让我统计": [{"branch": "第三党支部", "event": "friday_study", "period": {"from": "2026-11-01", "to": "2026-11-30"}}],
        "志愿服务咱支部还差哪几个": [{"branch": "第三党支部", "duty": "volunteering"}],
        "哪几家承诺书没交": [{"branch": "all", "duty": "pledge"}],
    },
    Intent.QUERY_ITEMS: {
        "全院超期没改的问题有几条": [{"branch": "all", "state": "overdue"}],
    },
    Intent.QUERY_STANDING: {
        "三支部和五支部各扣了几分": [{"branch": "第三党支部"}, {"branch": "第五党支部"}],
    },
    Intent.QUERY_REMINDERS: {
        "昨天下午的提醒有几个人没收到": [{"period": {"from": "2026-12-16", "to": "2026-12-16"}}],
    },
    Intent.ADD_FINDING: {
        "五支部学习笔记有抄袭，较重，春节前改完": [{"branch": "第五党支部", "severity": "serious", "due_on": "2027-02-04"}],
        "三支部、五支部签到表都缺月份，限十天": [{"branch": "第三党支部", "days": 10}, {"branch": "第五党支部", "days": 10}],
        "五支部两个问题：1、党费没公示 2、活动室没有党旗。都是一周": [{"branch": "第五党支部", "days": 7}, {"branch": "第五党支部", "days": 7}],
    },
    Intent.REGRADE_ITEM: {
        "4号定轻了，往上调，按严重处理": [{"item": 4, "severity": "grave"}],
    },
    Intent.VERIFY_ITEM: {
        "1到3号都验过了，没问题": [{"item": 1}, {"item": 2}, {"item": 3}],
    },
    Intent.REFUSE: {
        "第4条那个异议站不住脚": [{"item": 4, "what": "objection"}],
        "5号的异议不采纳，原始记录我看过": [{"what": "objection", "item": 5}],
    },
    Intent.NOTIFY: {
        "提醒四支部、五支部把整改材料补上": [{"what": "item", "branch": "第四党支部"}, {"what": "item", "branch": "第五党支部"}],
    },
    Intent.GRADE: {
        "三支部C04给2分，D03给1分": [{"branch": "第三党支部", "indicator": "C04", "points": 2.0}, {"branch": "第三党支部", "indicator": "D03", "points": 1.0}],
    },
    Intent.EXPORT: {
        "签到表打一份，从九月到十一月的": [{"document": "sign_in", "period": {"from": "2026-09-01", "to": "2026-11-30"}}],
    },
    Intent.PLAN_MEETING: {
        "下周二党员大会、下周三支委会，都是下午三点": [{"event": "branch_assembly", "date": "2026-12-22", "time": "15:00"}, {"event": "committee_meeting", "date": "2026-12-23", "time": "15:00"}],
    },
    Intent.LOG_ACTIVITY: {
        "昨天去敬老院做志愿服务两小时，顺便讲了微党课二十分钟": [{"activity": "volunteering", "date": "2026-12-16", "minutes": 120}, {"activity": "micro_lecture", "date": "2026-12-16", "minutes": 20}],
    },
    Intent.LOG_DUES: {
        "这个月党费李强没交，其余都交了": [{"period": {"from": "2026-12-01", "to": "2026-12-31"}, "unpaid": ["李强"]}],
    },
    Intent.PLAN_ITEM: {
        "2号交给李娜，下周五前把签到表补齐": [{"item": 2, "name": "李娜", "due_on": "2026-12-25"}],
    },
    Intent.EXTEND_ITEM: {
        "3号这个月底弄不完，想拖到下月10号": [{"item": 3, "until": "2027-01-10"}],
    },
    Intent.QUERY_GAP: {
        "去年三星，今年想冲四星还差多少": [{"branch": "第三党支部", "star": 4}],
    },
    Intent.LOG_TALK: {
        "上周跟李娜谈过了，李强还没谈": [{"names": ["李娜"]}],
    },
    Intent.LOG_ROOM: {
        "五支部活动室八有少了两样": [{"branch": "第五党支部"}],
        "我们那间屋子八有凑齐了": [{"branch": "第三党支部"}],
    },
    Intent.LOG_BALLOTS: {
        "李娜述职，机关党委给的好5较好2": [{"name": "李娜", "group": "organ_committee", "good": 5, "fair": 2}],
    },
    Intent.LOG_TERM: {
        "昨天换届选完了": [{"what": "elected", "date": "2026-12-16"}],
        "组织委员这个位子从12月1号起缺着": [{"what": "vacant", "date": "2026-12-01"}],
        "换届上面准了往后延，延到2027年3月31日": [{"what": "extended", "date": "2027-03-31"}],
    },
    Intent.ATTACH: {
        "这几张图是第2条的": [{"item": 2}],
    },
    Intent.APPROVE: {
        "3号的异议我们核过了，采纳": [{"item": 3, "what": "objection"}],
        "赵铁柱和孙大海的假都批了吧": [{"what": "leave"}],
    },
    Intent.QUERY_TODO: {
        "月底要盘点，我还有什么没办": [{}],
    },
}  # fmt: skip


@pytest.mark.parametrize(
    ("intent", "text", "slots"),
    [(intent, text, slots) for intent, texts in SAID.items() for text, slots in texts.items()],
)
def test_what_is_said_of_a_known_matter(intent: Intent, text: str, slots: list[dict[str, Any]]) -> None:
    said = reader().whole(text, SECRETARY, THURSDAY)
    found = fill(as_items(said) if intent in OF_ITEMS else said, intent)
    assert [{name: one.slots[name] for name in one.slots if name not in FREE} for one in found] == slots


def test_every_matter_can_be_filled() -> None:
    assert set(Intent) - set(FILLS) == {Intent.OTHER}
