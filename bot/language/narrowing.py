"""What a question names beside the slots that `fivestar parse` tells: which group, which meetings, which detail.

An answer that leaves out what was named is the answer to another question [talk 15].
"""

from collections.abc import Callable, Mapping
from dataclasses import replace

from bot.domain.activity import Event
from bot.domain.people import Role
from bot.language.branches import ALL
from bot.language.days import Tense
from bot.language.gists import GIST
from bot.language.intents import Intent, Reading, Slots, Understanding
from bot.language.marks import EVENT, NAME
from bot.language.parts_played import parts_played
from bot.language.phrase import phrase
from bot.language.said import Said, reading

DETAILS = {
    "时间": phrase("几点|几时|什么时候开始|啥时候开始|时间"),
    "地点": phrase("在哪|何处|哪里|哪儿|哪个屋|地点|会议室|地方|几楼"),
    "内容": phrase("学(?:的)?(?:习)?(?:的)?(?:什么|啥|么|哪)|内容|讲(?:的)?(?:什么|啥|么)|主题(?!党日)"),
    "主讲人": phrase("[谁哪][位个]?来?[讲上领]|主讲|讲课的"),
    "时长": phrase("多久|多长|几点(?:能|才|可以)?(?:结束|散|完)|几个?(?:小时|钟头)"),
}
"""What may be asked of a coming meeting, by its name."""

_OF_ITS_MEETING = phrase("组[^，。？]{0,10}[开会]")
_HOW_OFTEN = phrase("[开上搞办]了?过?(?:几|多少)")
_WHETHER_DOWN = phrase(
    "签[上过]?到?(?:成功)?了?[吗没啵不么]|签[上到]了吧|签没签|算(?:不算)?(?:我)?[到签]|刚才的签到"
)
_NOW = phrase("现在|刚才?|已经开始")
_OF_A_PROBLEM = phrase("^[^假]*(?:延期|异议|申诉|整改)[^假]*$")
_WHETHER_I_AM_DOWN = phrase(f"我(?:到底|是否|算)?(?:{_WHETHER_DOWN.pattern})")
_STILL_OWES = phrase("欠|没补")
_OF_OTHERS = phrase("[那这][两俩几三]个|[他她]们?|的人")
_THOSE_HE_INSPECTS = phrase("我(?:负责|[要去来]*检?查|分[到的管])|分给我|归我")
_WHETHER_STUDY = phrase("学不学|还学[习吗不]")


def narrowed(said: Said, read: Understanding) -> Understanding:
    """The same question with all that it names."""
    (one,) = read.readings
    return replace(read, readings=(_NARROWED[one.intent](said, one),))


def may_be_narrowed(read: Understanding) -> bool:
    offered = read.asked is not None and not read.asked.lacks
    return len(read.readings) == 1 and read.readings[0].intent in _NARROWED and not offered


def _own(said: Said, asked: Reading) -> Reading:
    """我今年党课上了几次; 那老时的签上了吗 is of him, 请假的那两个补了没 of them."""
    if GIST in asked.slots:
        return asked
    slots, somebody = dict(asked.slots), said.first(NAME)
    if _OF_A_PROBLEM.search(said.words):  # 我那个延期批下来没
        return reading(Intent.QUERY_ITEMS, branch=said.speaker.branch)
    if _WHETHER_DOWN.search(said.words) and (said.event() is None or _NOW.search(said.words)):
        slots = {"period": {"from": str(said.today), "to": str(said.today)}, **slots, "what": "attendance"}
    if "我" not in said.words and slots["what"] != "leave":
        when = {"period": slots.get("period"), "event": said.event_code()}
        if somebody is not None and somebody.person not in (None, said.speaker):
            return reading(Intent.QUERY_MISSING, name=somebody.person.name, **when)
        if slots["what"] == "make_up" and _OF_OTHERS.search(said.words):
            return reading(Intent.QUERY_MISSING, branch=said.speaker.branch, duty="make_up")
    if slots["what"] == "all" and _STILL_OWES.search(said.words):
        slots["what"] = "make_up"
    events = [one.event.value for one in said.values(EVENT) if one.event is not None]
    if events and slots["what"] in ("all", "attendance"):
        slots |= {"what": "attendance", "events": list(dict.fromkeys(events))}
    return Reading(asked.intent, slots)


def _of_the_branch(said: Said, asked: Reading) -> Reading:
    """二组的会开了没 is of that group's meeting, whoever else is named; 开了几次 is of what was held."""
    if _WHETHER_I_AM_DOWN.search(said.words) and GIST not in asked.slots:
        return _own(said, reading(Intent.QUERY_OWN, what="attendance", period=asked.slots.get("period")))
    slots = {**asked.slots, **_of_group(said)}
    if Role.INSPECTOR in said.speaker.roles and _THOSE_HE_INSPECTS.search(said.words) and "duty" not in slots:
        slots |= {"branch": ALL, "what": "behind"} if slots.get("what") != "inspectors" else {}
    if slots.get("event") == Event.GROUP_MEETING and "group" in slots and "name" in slots:
        slots = {name: value for name, value in slots.items() if name != "name"}
    if _HOW_OFTEN.search(said.words) and not {"name", "duty", "what"} & set(slots):
        slots["what"] = "totals" if slots.get("branch") == ALL else "held"
        slots.setdefault("period", {"from": f"{said.today.year}-01-01", "to": f"{said.today.year}-12-31"})
    return Reading(asked.intent, slots)


def _coming(said: Said, asked: Reading) -> Reading:
    slots = {**asked.slots, **_of_group(said)}
    if _WHETHER_STUDY.search(said.words):  # 上午上了党课，下午还学不学
        slots["event"] = Event.FRIDAY_STUDY.value
    details = [name for name, words in DETAILS.items() if words.search(said.words)]
    return reading(asked.intent, **slots, details=details or None)


_OUR_GROUP = phrase("(?:我们?|咱们?)[那这]个?党?小?组")


def _of_group(said: Said) -> Slots:
    group = said.group() or (said.speaker.group if _OUR_GROUP.search(said.words) else None)
    if group is None:
        return {}
    meets = said.event() is None and _OF_ITS_MEETING.search(said.words)
    return {"group": group, **({"event": Event.GROUP_MEETING.value} if meets else {})}


def _planned(said: Said, plan: Reading) -> Reading:
    """我来讲, 老地方"""
    lecturer = parts_played(replace(said, questions=[])).roles.get("lecturer")
    who = _HE_LECTURES.search(said.text)
    lecturer = lecturer or (said.marks.value(who[1]).person if who else None)
    lecturer = lecturer or (said.speaker if _I_LECTURE.search(said.words) else None)
    slots = {
        name: value for name, value in plan.slots.items() if name != "place" or not _AS_ALWAYS.search(value)
    }
    as_always = "place" not in slots and _AS_ALWAYS.search(said.words) is not None
    return reading(plan.intent, **slots, lecturer=lecturer and lecturer.name, as_always=as_always or None)


_I_LECTURE = phrase("(?<![跟和听给])我(?:自己|亲自|来)*主?讲(?![啊一两几])")
_HE_LECTURES = phrase(f"(?<![跟和听给])({NAME})(?:同志)?来?讲(?=$|[，。 ])")
_AS_ALWAYS = phrase("老地方|原来的?地方|地[点方](?:不变|照旧)")


def _to_be_told(said: Said, notice: Reading) -> Reading:
    """通知大家 is not of whom one has just asked about; 提醒他 is of nobody else."""
    everybody, one = _EVERYBODY.search(said.words), _HIM.search(said.words)
    return reading(notice.intent, **notice.slots, everybody=bool(everybody) or None, him=bool(one) or None)


_EVERYBODY, _HIM = phrase("大家|全体|各位|所有|各支部|没.{1,4}的"), phrase("(?<!其)[他她](?![们俩])")


def _decided(said: Said, decision: Reading) -> Reading:
    """明天的假准了: not his other one."""
    day = said.up_to(_LEAVE).glance(Tense.FUTURE) if decision.slots.get("what") == "leave" else None
    return reading(decision.intent, **{"date": day, **decision.slots})


_LEAVE = phrase("假")
_NARROWED: Mapping[Intent, Callable[[Said, Reading], Reading]] = {
    Intent.QUERY_OWN: _own,
    Intent.QUERY_MISSING: _of_the_branch,
    Intent.QUERY_CALENDAR: _coming,
    Intent.PLAN_MEETING: _planned,
    Intent.NOTIFY: _to_be_told,
    Intent.APPROVE: _decided,
    Intent.REFUSE: _decided,
}
