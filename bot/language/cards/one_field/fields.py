"""The fields of a deed that hold free words or a person, and what people call them."""

import re
from collections.abc import Mapping
from dataclasses import dataclass, replace
from enum import Enum, auto

from bot.language.intents import Intent, Reading, Values
from bot.language.phrase import phrase
from bot.language.slots.nudging import WORDS


class Holds(Enum):
    TITLE = auto()
    """One clause: a topic, a place."""
    NOTE = auto()
    """Some clauses, for the record."""
    MESSAGE = auto()
    """Some clauses for other people, who are spoken to as we are."""
    PERSON = auto()
    FACT = auto()
    """A day or an hour. While a card waits they have rules of their own."""


@dataclass(frozen=True, slots=True)
class DeedField:
    """`label` is its plainest name. `now` is its value; of a person, the name."""

    slot: str
    label: str
    holds: Holds
    called: re.Pattern[str]
    now: str = ""


def _field(slot: str, label: str, holds: Holds, called: str) -> DeedField:
    return DeedField(slot, label, holds, phrase(called))


_WHY = "(?:理由|原因|事由|缘由)"
_WHAT_IT_SAYS = "内容|正文|[那这]句话|(?<![^，。 把的])(?:话|词儿?)"
_TRAINING = _field(
    "topic",
    "班次",
    Holds.TITLE,
    "班次|班名|(?:培训)?班?的?(?:名称|全[称名])|班的?名字|主题|题目|(?:培训)?内容",
)
_SERVICE = _field("topic", "主题", Holds.TITLE, "主题|(?:活动|服务)?的?(?:名称|内容|项目)|题目")
_STUDY = _field("topic", "内容", Holds.TITLE, "(?:自?学习?的?)?(?:内容|东西)|学的啥|书名|篇目|题目|主题")
_OF_A_MEETING = (
    _field("topic", "主题", Holds.TITLE, "主题(?!党日|教育)|题目|议题|(?<![议习])内容"),
    _field("place", "地点", Holds.TITLE, "地点|(?<![个处些的])地方|(?<=[开上会课]的)地方|场地|会场"),
    _field("lecturer", "主讲人", Holds.PERSON, "主讲人?|[讲授]课的?人|谁来?讲"),
    _field("chair", "主持人", Holds.PERSON, "主持的?人?|谁主持"),
    _field("recorder", "记录人", Holds.PERSON, "记录[人员]?|谁记的?"),
)
_REMINDER = _field("note", "内容", Holds.NOTE, f"提醒的?(?:内容|话|事[情儿项]?)|{_WHAT_IT_SAYS}")
_MESSAGE = _field(WORDS, "内容", Holds.MESSAGE, _WHAT_IT_SAYS)
_RECIPIENT = _field("names", "接收人", Holds.PERSON, "(?:接?收|收件)的?人|对象|给谁")
_ACCOUNT = "(?:整改|完成)?(?:情况(?:说明)?|说明|结果)|(?:整改|汇报|提交)?的?内容|[咋怎]么?改的|做了[啥什]么?"
_BY_INTENT = {
    Intent.PLAN_MEETING: _OF_A_MEETING,
    Intent.LOG_MEETING: _OF_A_MEETING,
    Intent.LOG_STUDY: (_STUDY,),
    Intent.LEAVE: (_field("reason", "请假理由", Holds.TITLE, f"{_WHY}|为[啥什]么?请假"),),
    Intent.ADD_FINDING: (_field("text", "问题", Holds.NOTE, "问题的?(?:描述|表述|内容)?|描述|表述|内容"),),
    Intent.EXTEND_ITEM: (_field("note", "理由", Holds.NOTE, f"{_WHY}|为[啥什]么?延期"),),
    Intent.OBJECT_ITEM: (_field("note", "理由", Holds.NOTE, f"{_WHY}|依据|意见|异议的?(?:内容|说[明法])"),),
    Intent.RETURN_ITEM: (_field("note", "理由", Holds.NOTE, f"{_WHY}|意见|退回的?要求|要补的|[那这]句话"),),
    Intent.SUBMIT_ITEM: (_field("note", "整改情况", Holds.NOTE, _ACCOUNT),),
    Intent.PLAN_ITEM: (
        _field("note", "措施", Holds.NOTE, "措施|办法"),
        _field("name", "责任人", Holds.PERSON, "(?:责任|负责|牵头)的?人|[负牵][责头]的|谁(?:负责|牵头)"),
    ),
}
_WHEN = (_field("date", "日期", Holds.FACT, "日期|日子"), _field("time", "时间", Holds.FACT, "时间|钟点"))
_TERM = _field("due_on", "期限", Holds.FACT, "期限|时限")
_ALL = (
    *_WHEN,
    _TERM,
    *(one for some in _BY_INTENT.values() for one in some),
    _TRAINING,
    _SERVICE,
    _REMINDER,
    _RECIPIENT,
)
MAY_NAME_ONE = phrase("|".join(dict.fromkeys(one.called.pattern for one in _ALL)))


def fields_of(deed: Reading) -> list[DeedField]:
    """Not a meeting's topics where it has several, nor those who are told where they are several: he may mean any."""
    found = []
    for one in _of_its_kind(deed):
        now = deed.slots.get(one.slot) or "" if deed.intent is not Intent.LEAVE else ""
        is_one_of_many = one.slot == "topic" and deed.slots.get("more_topics")
        if not is_one_of_many and (isinstance(now, str) or len(now) == 1):
            found.append(replace(one, now=now if isinstance(now, str) else now[0]))
    return found


def with_its_facts(deed: Reading) -> list[DeedField]:
    """Of what has had its yes."""
    return [*fields_of(deed), *((_TERM,) if deed.intent is Intent.ADD_FINDING else _WHEN)]


def with_value(deed: Reading, field: DeedField, value: str) -> Reading:
    """A meeting is told that it has no more topics, or the old one would be found in its words again."""
    told: Values = {field.slot: [value] if field.slot == "names" else value}
    is_its_topic = deed.intent is Intent.LOG_MEETING and field.slot == "topic"
    return Reading(deed.intent, {**deed.slots, **told, **({"more_topics": []} if is_its_topic else {})})


_OF_THEIR_CARDS = {
    "培训": Reading(Intent.LOG_ACTIVITY, {"activity": "training"}),
    "志愿服务": Reading(Intent.LOG_ACTIVITY, {"activity": "volunteering"}),
    "提醒您": Reading(Intent.NOTIFY, {"what": "remind_me"}),
}


def as_it_was_shown(title: str, facts: Mapping[str, str]) -> Reading | None:
    """The fields of a card that is gone: of a training, a service, a reminder, a plan or a meeting."""
    title = title.removeprefix("请确认：")
    is_a_meeting = (title.startswith("预告") or "应到" in facts) and "、" not in title
    deed = _OF_THEIR_CARDS.get(title) or (Reading(Intent.LOG_MEETING) if is_a_meeting else None)
    if deed is None or "、" in facts.get("主题", "") * is_a_meeting:
        return None
    told = {one.slot: facts.get(one.label.removesuffix("人"), "") for one in _of_its_kind(deed)}
    return Reading(deed.intent, {**deed.slots, **told})


def _of_its_kind(deed: Reading) -> tuple[DeedField, ...]:
    if deed.intent is Intent.LOG_ACTIVITY:
        return {"training": (_TRAINING,), "volunteering": (_SERVICE,)}.get(deed.slots.get("activity", ""), ())
    if deed.intent is not Intent.NOTIFY:
        return _BY_INTENT.get(deed.intent, ())
    if WORDS in deed.slots:
        return (_MESSAGE, _RECIPIENT) if deed.slots.get("names") else (_MESSAGE,)
    return (_REMINDER,) if deed.slots.get("what") == "remind_me" else ()


_BY_ITS_NUMBER = phrase(
    "(?:把|刚才)?的?([0-9]{1,3})号(?=的?(?:问题)?的?(?:描述|表述|内容)|的?问题(?:[改换写]成|改为))"
)


def its_number_first(words: str) -> str:
    """9号的问题描述改成…"""
    found = _BY_ITS_NUMBER.match(words)
    return found[1] if found else ""
