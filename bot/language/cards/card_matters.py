"""What plainly is about the matters that wait: 不要民主评议, 改周四吧, 党员大会的主题是民主评议."""

import re

from bot.language.cards.card_words import by_name
from bot.language.intents import Intent, Reading, Understanding, Waiting
from bot.language.marking import away
from bot.language.marking.marks import BRANCH, DAY, EVENT, NAME, NUMBER, PART, TIME
from bot.language.marking.mood import Mood
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase
from bot.language.slots.findings import findings
from bot.language.slots.gathering import gathering
from bot.language.slots.pledging import new_step
from bot.language.slots.topics import PUT_RIGHT

_NOT = "(?:不要|不用|去掉|删掉?|取消|划掉|先不|先别|别|不(?![在是去到]))(?:记|登|报|弄|算|管|要)?"
_DROPPED = phrase(
    f"{_NOT}(?:那个|这个|的)*(?P<a>{EVENT})|(?P<b>{EVENT})(?:那个|这条|那条|的)*(?:{_NOT}|(?:还|并)?没有?(?:开|搞|办))"
)


def may_drop_one(said: Said) -> bool:
    """不要民主评议: perhaps one of several matters on a card."""
    return _DROPPED.search(said.text) is not None


_ONLY = phrase(
    f"(?:就|只|光|先)(?:要|用|记|登|报|留|办|算|开|改)(?:一下|{DAY}|{PART}|的|那个)*(?P<a>{EVENT})"
)


def still_wanted(said: Said, waiting: Waiting) -> tuple[Reading, ...]:
    """The matters that stay, where one of several is dropped or one alone is kept; nothing where neither is said."""
    events = [one.slots.get("event") for one in waiting.readings]
    if len(set(events)) < 2 or said.mood is not Mood.STATEMENT:
        return ()
    only = _named(said, _ONLY) & set(events)
    dropped = _named(said, _DROPPED) & set(events)
    kept = only or (set(events) - dropped if dropped else set())
    return tuple(one for one in waiting.readings if one.slots.get("event") in kept)


_THESE_ALONE = phrase(
    f"([不别莫][要用能是]?)?(?:只|光|就)要?(?:催|提醒|通知|发给?)(?:一?下)?((?:{NAME}[、和跟]?)+)"
)


def only_these(said: Said, waiting: Waiting) -> tuple[Reading, ...]:
    """只催刘洋一个: of those who were to be reminded."""
    (card, *others), found = waiting.readings, _THESE_ALONE.search(said.text)
    if found is None or others or card.intent is not Intent.NOTIFY or not card.slots.get("names"):
        return ()
    if found[1]:
        return (card,)  # 不要只催刘洋: him, and the others too
    names = [one.name for one in said.part(found[2]).known()]
    return (Reading(card.intent, {**card.slots, "names": names}),) if names else ()


def _named(said: Said, pattern: re.Pattern[str]) -> set[object]:
    marks = [mark for found in pattern.finditer(said.text) for mark in found.groups() if mark]
    return {event.value for mark in marks if (event := said.marks.value(mark).event) is not None}


_CARDS = frozenset({Intent.PLAN_MEETING, Intent.MOVE_MEETING, Intent.LOG_MEETING, Intent.AMEND})
_MOVED = phrase(
    f"(?:改|挪|换|推|调)(?:到|成|为|在|个|了)*(?:{DAY}|{TIME}|[^，。；]{{1,8}}(?:室|厅|楼|法庭|礼堂|中心|食堂|门口)(?=[，。吧了开上 ]|$))"
)
_OF_IT = phrase(f"(?P<a>{EVENT})(?:的)?(?:主题|议题|内容|题目|时间|地点|地方)")
_TOPIC = phrase(
    "^(?:[，。 ]|那个?|等[等下]|对了|[哦哎]呀?|还有|会议|学习|把|再|刚才?|说|开会?|的)*(?:主题|议题|内容|题目)(?:是|为|：|改|加|补|写|就|，| )[^？]*$"
)
_TOPIC_OF = phrase("(?:党课|支委会|主题党日|党员大会|党?小组会)的?(?:主题|议题|题目)[ ：][^？]{2,}$")
_NOT_THAT_TOPIC = phrase("[^？]{0,8}(?:主题|议题|内容|题目)不是[^，。 ]{2,16}[， ]+而?是[^？吗]{2,}$")
_GIVES_PLACE = phrase(
    "(?:[哈哎啊哦，。 ]|不是|不对)*地点(?:不对|错了|，)*(?:应该|就)?(?:是|在|改|换|：|[漏忘没])"
)
_OTHER_KIND = phrase(f"(?:不是|不对)[，的]*{EVENT}[，。 ]*(?:而?是|应该是){EVENT}")


_A_TRIAL_MOVED = phrase("^[^，。 ]*(?:案子?|[的个]庭|调解|提审)[^，。 ]{0,2}[改挪换推][^，。 ]*。?$")
"""明天那个商标案改到5号法庭了"""
SHORT = 16
_BY_THEN = phrase(f"(?:期限|时限|不是|[让叫喊要求]).*{DAY}[之以]?前")
_ITS_FAULT = phrase("(?:问题|内容|描述)(?:应该?)?[是为]：?.{4}")
_APART = phrase("[分拆]开|[分拆][成作为].{1,2}[个条]|(?<!不)是[两俩三四].?[个条件](?:问题|事)|各[记算登]一")


_NOT_APART = phrase("[不别][用要必]?[分拆]")
_NOT_THIS_WORD = phrase("不是([^，。 ]{2,8})[， ]?(?:应该|而)?是([^，。 ]{2,8})。?")
"""不是三份，是四份"""


def each_fault(said: Said, waiting: Waiting) -> tuple[Reading, ...]:
    """这是两个问题，分开记: each clause of the finding on the card becomes one; nothing where that is not asked for."""
    (card, *others), words = waiting.readings, said.words
    instead = _NOT_THIS_WORD.fullmatch(words) if card.intent is Intent.ADD_FINDING and not others else None
    if instead is not None and card.slots.get("text", "").count(instead[1]) == 1:
        return (Reading(card.intent, {**card.slots, "text": card.slots["text"].replace(*instead.groups())}),)
    if (
        others
        or card.intent is not Intent.ADD_FINDING
        or not _APART.search(words)
        or _NOT_APART.search(words)
    ):
        return ()
    told = card.slots.get("text", "")
    faults = re.split("[，； ]" if re.search("[，； ]", told) else "、", told)
    return tuple(Reading(card.intent, {**card.slots, "text": one}) for one in faults) if faults[1:] else ()


_AS_ONE = phrase(
    "(?<![不别莫没])(?<![不别][要用能必该是])(?:合[在到成为]?一[起条个块]|合并|[是算]同?一[个条回](?:问题|事))"
)


def one_fault(said: Said, waiting: Waiting) -> tuple[Reading, ...]:
    """这是一个问题，合在一起: the findings on the card, all at one branch, become one."""
    first, *others = cards = waiting.readings
    alike = all(
        one.intent is Intent.ADD_FINDING and one.slots.get("branch") == first.slots.get("branch")
        for one in cards
    )
    if not others or not alike or waiting.question or not _AS_ONE.search(said.words) or said.asks:
        return ()
    slots = {name: value for one in reversed(cards) for name, value in one.slots.items()}
    return (Reading(first.intent, {**slots, "text": "，".join(one.slots.get("text", "") for one in cards)}),)


_ONE_MORE_FAULT = phrase(
    f"(?:[，。 ]|哦|对了|等下)*(?:还?[漏落少]了|再加上?|还有|另外还?有)(?:{NUMBER}|一)[条个](?:问题)?[，： ]+(?P<fault>.{{4,}})"
)


def one_more_fault(said: Said, waiting: Waiting) -> tuple[Reading, ...]:
    """漏了一条，10月支委会没开: beside those on the card, at their branch and with their term."""
    more, last = _ONE_MORE_FAULT.fullmatch(said.text), waiting.readings[-1]
    if more is None or waiting.question or last.intent is not Intent.ADD_FINDING or said.first(BRANCH):
        return ()
    first, *others = re.split("[，。；]", more["fault"])
    told = findings(
        said.aside().part("，".join([first, *(one for one in others if not _OF_ANOTHER.search(one))]))
    )
    if any(not one.slots.get("text") for one in told):
        return ()
    alike = {name: last.slots[name] for name in ("branch", "days", "due_on") if name in last.slots}
    of_its_own = any({"days", "due_on"} & set(one.slots) for one in told)
    shared = {"branch": last.slots.get("branch")} if of_its_own else alike
    return (*waiting.readings, *(Reading(one.intent, {**one.slots, **shared}) for one in told))


_OF_ANOTHER = phrase("那[个条]")
_EXCUSED = phrase(
    "(?<![别不莫])(?:算|记|写|改)(?:成|为|作)?[他她]?(?:是)?请假|[他她]?是?请[了过]假的?$|^是请假[的啊吧。]*$"
)


def excused(said: Said, waiting: Waiting) -> tuple[Reading, ...]:
    """别算缺席，算请假, of the one who is absent on the card; nothing where that is not said."""
    (card, *others), absent = waiting.readings, waiting.readings[0].slots.get("absent")
    of_one = isinstance(absent, list) and len(absent) == 1
    if (
        others
        or waiting.question
        or not of_one
        or said.puts_a_question
        or any(one.person is None or [one.person.name] != absent for one in said.values(NAME))
        or not _EXCUSED.search(said.words)
    ):
        return ()
    slots = {name: value for name, value in card.slots.items() if name != "absent"}
    if isinstance(slots.get("leave"), int):  # the others have no names
        return (Reading(card.intent, {**slots, "leave": slots["leave"] + 1}),)
    on_leave = reading(Intent.LEAVE, name=card.slots["absent"][0], reason=away.reason(said.words)).slots
    return (Reading(card.intent, {**slots, "leave": [*slots.get("leave", []), dict(on_leave)]}),)


SIGNED_IN = "signed_in"
_AS_SIGNED_IN = phrase("[按照以]照?(?:大家|他们)?签到的?(?:来|算|记|登|为准|情况|名单|人)")


_NOT_SIGNED_IS_ABSENT = phrase("(?:剩下|其[他余]|没签到?)的?人?都?就?[记算按]缺[席勤]")
_ONLY_BESIDE_IT = phrase("(?:今天|下午|[开学搞]完|结束|散会?|登记|[的了就那都吧啊来算记你，。 ]|帮我|一下)*")


def only_as_signed_in(said: Said) -> bool:
    """Nobody is named or counted, and no other day."""
    words = said.words
    found = _AS_SIGNED_IN.search(words) or _NOT_SIGNED_IS_ABSENT.search(words)
    if found is None:
        return False
    names = (said.marks.plain(one) for one in re.findall(EVENT, said.text))
    rest = re.sub("|".join(map(re.escape, [found[0], *names])), "", words)
    return _ONLY_BESIDE_IT.fullmatch(rest) is not None


def as_signed_in(said: Said, waiting: Waiting) -> tuple[Reading, ...]:
    """就按签到的来, where it was asked who came; nothing where anybody is named or counted."""
    (report, *others) = waiting.readings
    asked = waiting.question and not {"present", "leave", "absent"} & set(report.slots)
    if (
        others
        or report.intent is not Intent.LOG_MEETING
        or not asked
        or re.search(f"{NAME}|{NUMBER}", said.text)
    ):
        return ()
    return (
        (Reading(report.intent, {**report.slots, "present": "all", SIGNED_IN: True}),)
        if said.has(_AS_SIGNED_IN)
        else ()
    )


def by_its_sign_ins(said: Said, read: Understanding) -> Understanding | None:
    """学习结束了，祁佳后来到了，其他按签到登记: said at once, and not asked for."""
    report, *others = read.readings
    if (
        others
        or report.intent is not Intent.LOG_MEETING
        or "event" not in report.slots
        or not said.has(_AS_SIGNED_IN)
    ):
        return None
    if {"present", "leave", "absent"} & set(report.slots):
        return None
    return Understanding((Reading(report.intent, {**report.slots, "present": "all", SIGNED_IN: True}),))


def changes_it(said: Said, waiting: Waiting) -> bool:
    """Of a meeting on a card: another day or hour, its topic, what is said of the one that is named, another kind."""
    events = {one.slots.get("event") for one in waiting.readings}
    called = {} if waiting.question else by_name(said, waiting.readings[0])
    beside = [
        one for one in re.findall(EVENT, said.text) if said.marks.plain(one) not in called.get("topic", "")
    ]
    if called and said.part("".join(beside)).event_code() in (None, *events):
        return True
    if not waiting.question and new_step(said, waiting.readings[0].slots):
        return True
    if not waiting.question and waiting.readings[0].slots.get("what") == "remind_me" and moves(said):
        return said.event() is None and not said.asks
    if not waiting.question and waiting.readings[0].intent is Intent.NOTIFY and _BY_THEN.search(said.text):
        return said.event_code() in (None, *events) and said.first(BRANCH) is None and len(said.text) < SHORT
    if not waiting.question and "topic" in waiting.readings[0].slots and PUT_RIGHT.search(said.text):
        return said.mood is not Mood.QUESTION
    if not waiting.question and waiting.readings[0].intent is Intent.ADD_FINDING:
        return _ITS_FAULT.match(said.text) is not None and said.first(BRANCH) is None and not said.asks
    of_meetings = all(one.intent in _CARDS for one in waiting.readings)
    if waiting.question or not of_meetings or said.mood is Mood.QUESTION or said.has(_A_TRIAL_MOVED):
        return False
    if (
        waiting.readings[0].intent is Intent.PLAN_MEETING
        and gathering(said, waiting.readings[0].slots.get("time", ""))[0]
    ):
        return said.event_code() in (None, *events)
    if _OTHER_KIND.search(said.text) or gives_topic(said.text) or _GIVES_PLACE.match(said.text):
        return True
    plans = any(one.intent is not Intent.LOG_MEETING for one in waiting.readings)
    moved = plans and said.event_code() in (None, *events) and moves(said)
    return moved or not _named(said, _OF_IT).isdisjoint(events)


def is_another_meeting(said: Said, alone: Understanding, waiting: Waiting) -> bool:
    """主题党日定在18号, while a 党课 waits: whole by itself, and none of those on the card."""
    if waiting.question or alone.asked is not None or _CORRECTS.search(said.words):
        return False
    if _NEXT.match(said.words):
        return alone.readings[0].intent is waiting.readings[0].intent
    plans = all(one.intent is Intent.PLAN_MEETING for one in (*alone.readings, *waiting.readings))
    events = {one.slots.get("event") for one in waiting.readings}
    return plans and any(one.slots.get("event") not in {None, *events} for one in alone.readings)


_NEXT = phrase("(?:[好行嗯]的?[，。 ])?(?:下一[个条家]|再[记登来]一[个条])")
_CORRECTS = phrase("不是|不对|错|改|换")


def gives_topic(text: str) -> bool:
    """主题：四中全会精神: of whatever meeting waits, or was recorded last."""
    return any(words.match(text) for words in (_TOPIC, _TOPIC_OF, _NOT_THAT_TOPIC))


def moves(said: Said) -> bool:
    """改周四吧: to another day or hour."""
    return _MOVED.search(said.text) is not None


_IS_TO_LECTURE = phrase(
    f"(?:[让由换改请]|换成|改成|改由|还是给)({NAME}|我)(?:同志)?(?:来|去|替我)*主?讲(?![的了过])|(?:主讲人?|讲课的?人?)[换改是][成为]?({NAME}|我)"
    "|(?<=[， ])(我)(?:自己|来)+主?讲(?![的了过])"
)


def who_is_to_lecture(said: Said) -> str:
    """党课让程曦讲: his name; empty where nobody is said to."""
    found = _IS_TO_LECTURE.search(said.text)
    who = (found[1] or found[2] or found[3]) if found else ""
    person = said.speaker if who == "我" else said.marks.value(who).person if who else None
    return person.name if person is not None else ""
