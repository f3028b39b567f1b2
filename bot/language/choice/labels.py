"""What a button says of a reading: a whole matter in so few words that a thumb finds it."""

from collections.abc import Callable, Mapping, Sequence
from datetime import date, timedelta
from typing import Any

from bot.domain.activity import EVENT_NAMES, Event
from bot.language.intents import Intent, Reading, Slots

LONGEST = 16

_HEADS: Mapping[Intent, str] = {
    Intent.CHECK_IN: "签到", Intent.LOG_STUDY: "登记学习", Intent.MAKE_UP: "登记补学", Intent.LEAVE: "{name}请假",
    Intent.LOG_MEETING: "登记{event}", Intent.PLAN_MEETING: "预告{event}", Intent.MOVE_MEETING: "给{event}改期",
    Intent.CANCEL_MEETING: "取消{event}", Intent.LOG_TALK: "登记谈心谈话", Intent.LOG_ACTIVITY: "登记{activity}",
    Intent.LOG_DUES: "登记党费收缴", Intent.LOG_ROOM: "登记八有检查", Intent.LOG_BALLOTS: "登记述职测评", Intent.LOG_TERM: "登记换届和空缺",
    Intent.AMEND: "更正原来的登记", Intent.REVOKE: "撤回请假或登记",
    Intent.APPROVE: "同意{name}{item}{what}", Intent.REFUSE: "不同意{name}{item}{what}",
    Intent.ACKNOWLEDGE_ITEM: "签收{item}问题", Intent.PLAN_ITEM: "登记{item}整改措施", Intent.SUBMIT_ITEM: "提交{item}整改",
    Intent.EXTEND_ITEM: "申请{item}整改延期", Intent.OBJECT_ITEM: "申请复核{item}问题", Intent.VERIFY_ITEM: "通过{item}整改验收",
    Intent.RETURN_ITEM: "退回{item}整改", Intent.REOPEN_ITEM: "登记{item}问题反弹", Intent.REGRADE_ITEM: "更正{item}问题级别",
    Intent.CANCEL_ITEM: "作废{item}问题", Intent.ATTACH: "发送佐证材料",
    Intent.ADD_FINDING: "登记{branch}检查问题", Intent.OPEN_INSPECTION: "启动检查", Intent.DRAW_SPOT_CHECK: "随机抽查支部",
    Intent.GRADE: "给{branch}检查评分", Intent.APPLY_STAR: "申报{star}", Intent.READ_STANDARD: "登记标准已阅",
    Intent.QUERY_STANDING: "查{branch}得分", Intent.QUERY_GAP: "查离{star}还差多少", Intent.QUERY_WHAT_IF: "推算得分",
    Intent.QUERY_RANKING: "查各支部得分", Intent.QUERY_OWN: "查我的{own}", Intent.QUERY_CALENDAR: "查近期安排",
    Intent.QUERY_RULE: "查规定", Intent.QUERY_ITEMS: "查{branch}整改问题", Intent.QUERY_TERM: "查换届时间",
    Intent.QUERY_REMINDERS: "查提醒送到没有", Intent.QUERY_TODO: "查还有什么要办", Intent.QUERY_MATERIAL: "要学习材料",
    Intent.EXPORT: "要{document}", Intent.NOTIFY: "通知有关同志", Intent.MUTE: "暂停提醒", Intent.UNMUTE: "恢复提醒",
    Intent.WHOAMI: "查我的身份信息", Intent.HELP: "看使用帮助", Intent.PRIVACY: "看存了我什么数据",
}  # fmt: skip

_TOLD: Mapping[Intent, str] = {
    Intent.CHECK_IN: "date event", Intent.LOG_STUDY: "date minutes", Intent.MAKE_UP: "date event", Intent.LEAVE: "date from event",
    Intent.LOG_MEETING: "date due present", Intent.PLAN_MEETING: "date time", Intent.MOVE_MEETING: "to time", Intent.CANCEL_MEETING: "date",
    Intent.LOG_TALK: "names date", Intent.LOG_ACTIVITY: "date minutes", Intent.AMEND: "event due present", Intent.REVOKE: "date event",
    Intent.QUERY_CALENDAR: "event", Intent.QUERY_RULE: "event topic", Intent.MUTE: "until",
}  # fmt: skip
"""What follows behind the colon, as long as there is room."""

_DUTIES = {
    "leave": "请假的有谁", "talk": "谁没谈心谈话", "volunteering": "谁没参加志愿服务", "pledge": "谁没有承诺", "dues": "党费收齐没有",
    "application": "哪些支部没申报", "signature": "哪些没签收", "rectification": "哪些整改没交", "inspection": "哪些支部没检查",
    "make_up": "谁没补学", "training": "谁没参加培训",
}  # fmt: skip
_DOCUMENTS = {
    "ledger": "台账", "sign_in": "签到表", "findings": "问题清单", "rectification": "整改台账", "stars": "星级汇总表", "minutes": "会议记录",
    "pack": "全套材料", "duties": "三会一课完成情况表", "summary": "领导一页汇总", "friday_study": "周五学习登记表", "hours": "学时登记表",
    "score_sheet": "考核评分表", "terms": "换届台账", "cadres": "党务干部登记表", "roster": "党员花名册", "dues": "党费收缴登记表",
    "services": "志愿服务登记表", "room": "八有检查表", "talks": "谈心谈话登记表",
    "application": "星级申报表", "duty_report": "述职报告", "ballot": "述职测评表", "code": "签到码", "inspection_notice": "检查通知", "bulletin": "检查通报",
    "quarter_end": "季末材料", "attendance": "考勤表",
}  # fmt: skip
_ACTIVITIES = {
    "volunteering": "志愿服务", "paired_building": "结对共建", "pioneer_pledge": "先锋承诺", "training": "培训", "micro_lecture": "微党课",
}  # fmt: skip
_OWN = {"hours": "学时", "attendance": "出勤", "leave": "请假", "make_up": "补学"}
_DECIDED = {"leave": "请假", "extension": "延期", "objection": "异议", "make_up": "补学"}


def label(readings: Sequence[Reading], today: date) -> str:
    """登记支委会：应到5实到4; of several the first, and how many there are."""
    first, *others = readings
    more = f"等{len(readings)}件" if others else ""
    words = named(first)
    told = ""
    for slot in _TOLD.get(first.intent, "").split():
        said = _told(slot, first.slots, today)
        if len(words) + 1 + len(told) + len(said) + len(more) <= LONGEST:
            told += said
    return f"{words}：{told}{more}" if told else f"{words}{more}"


def named(reading: Reading) -> str:
    """登记支委会: what is to be done, without the particulars."""
    slots = reading.slots
    if reading.intent is Intent.QUERY_MISSING:
        event = slots.get("event")
        return f"查{_DUTIES.get(slots.get('duty', ''), f'{_event(event)}谁没到、开没开')}"
    values = {
        "event": _event(slots.get("event")) or "会议",
        "activity": _ACTIVITIES.get(slots.get("activity", ""), "活动"),
        "name": "全部" if slots.get("name") == "all" else slots.get("name", ""),
        "what": _DECIDED.get(slots.get("what", ""), "申请"),
        "item": f"{slots['item']}号" if isinstance(slots.get("item"), int) else "",
        "branch": _branch(slots.get("branch")),
        "star": f"{slots['star']}星" if "star" in slots else "星级",
        "own": _OWN.get(slots.get("what", ""), "记录"),
        "document": _DOCUMENTS.get(slots.get("document", ""), "文件"),
    }
    return _HEADS[reading.intent].format_map(values)


def _event(code: str | None) -> str:
    return EVENT_NAMES[Event(code)] if code else ""


def _branch(name: str | None) -> str:
    return "各支部" if name == "all" else name or ""


def _told(slot: str, slots: Slots, today: date) -> str:
    if slot not in slots:
        return ""
    if slot == "from" and "to" in slots:
        return f"{_day(slots['from'], today)}至{_day(slots['to'], today)}"
    return _WORDS[slot](slots[slot], today) if slot in _WORDS else str(slots[slot])


def _day(iso: str, today: date) -> str:
    """昨天, 11月20日; nothing of today."""
    day = date.fromisoformat(iso)
    near = {today: "", today - timedelta(1): "昨天", today + timedelta(1): "明天"}
    return near.get(day, f"{day.month}月{day.day}日")


def _present(value: object, _: date) -> str:
    return "全到" if value == "all" else f"实到{value}"


_WORDS: Mapping[str, Callable[[Any, date], str]] = {
    **dict.fromkeys(("date", "from", "to", "until"), _day),
    "event": lambda code, _: _event(code),
    "due": lambda value, _: f"应到{value}",
    "present": _present,
    "minutes": lambda value, _: f"{value}分钟",
    "names": lambda names, _: "、".join(names),
}
