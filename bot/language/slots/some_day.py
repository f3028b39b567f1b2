"""前两天, 月初, 周末, 过几天: a time that is no day. It is asked for, and never taken to be today [decision 59]."""

import re
from calendar import SATURDAY
from collections.abc import Sequence
from datetime import timedelta

from bot.language.intents import Asked, Choice, Intent, Reading
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY, EVENT, NUMBER, PERIOD
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_FEASTS = "春节|过年|除夕|元宵|清明|端午|中秋|重阳|冬至|腊八|小年夜|跨年夜?|元旦|国庆|五一"
_OF_A_MONTH = "月[初中]|[上中下]旬"
_SO_LONG = "[一两二三四几半]个?多?(?:周|星期|礼拜|月)"
_THAT_HAS_BEEN = phrase(
    f"(?<![目提以当眼跟面])[前头早](?:[两几些]|一?阵|一?段)(?:天|日子|时间|子|儿)|(?<![目提以当眼跟面])前一?阵|{_OF_A_MONTH}|(?:{_FEASTS})节?(?:那|期间|假期|放假|后|前(?=[跟和找与，我]))"
    f"|节后|节前(?!最后|党课|廉)|假期[里中]|^我?[暑寒]假(?=[里我和跟找去在]|自学|参加)|那[两几些]?天|这[两几](?:周|个?星期|个?礼拜)|{_SO_LONG}[之以]?前|^我?之前|^我?早就|^(?:重阳|中秋|端午|清明|跨年夜)(?!节?前)|^年中|有一?天"
    "|(?<![0-9一两二三几多半十今去明究论署排])年前(?!的|最后一次|工作|安排)|(?<![究论署排])(?:放假|元旦|春节|过年)之?前(?![的廉])|节前最后一天|[上前]一?个工作日|腊月|正月|大年[初三]"
    "|^我?(?:[前头]一天|头天|上[回次](?![的那没请缺落]))|(?:十一|劳动节)(?:小?长假|假期|期间)"
)
_THAT_IS_TO_COME = phrase(
    f"过[两几些][天日]|过一?[阵段]|{_OF_A_MONTH}|(?:{_FEASTS})节?(?:那|期间|假期|放假|[之以过]?[前后]|回)|节[前后](?!廉|教育)|{_SO_LONG}[之以]?后"
    "|下下[次回]|过两周|隔周|[前后]半周|两三(?:个?星期|个?礼拜|周)"
)
_AT_THE_WEEKEND = phrase("^[^，。 ]{0,4}?((?:[上这]个?)?周末|双休日)")
_AT_ITS_END = phrase(
    f"[，。 ](?:是|就是?)?(?:(?:(?:{_THAT_HAS_BEEN.pattern})(?:的时候)?|(?:休年?假|出差|住院)的时候)(?:的事|[学谈看]的)?|有些日子了|[^，。]{{2,8}}那天)。?$"
)
_ON_A_FEAST = phrase(f"(?:{_FEASTS})节?那天")
_AS_EARLY_AS = phrase(f"({PERIOD})(?:份|里|的时候)?就(?![要得能该是])")
_SEASONS = {
    "清明": (3, 4), "五一": (4, 5), "端午": (5, 6), "中秋": (9, 10), "国庆": (9, 10), "重阳": (10, 11),
    "冬至": (12,), "元旦": (12, 1), "腊八": (12, 1), "春节": (12, 1, 2), "元宵": (2, 3),
}  # fmt: skip
"""The months in which something may be done on the occasion of each."""
_EITHER = phrase(f"{DAY}(?:或者?|还是){DAY}(?!.*(?:[就定改]|还是){DAY})")
_ONE_OF_A_PERIOD = phrase(f"{PERIOD}底?的?(?:第|倒数|最后|头){NUMBER}?[次个回场]的?{EVENT}")
"""四季度最后一次学习 is not all of them."""
_MEANS_TO = phrase("打算|准备|计划|[想要再]")
_JUST_NOW = phrase("刚|现在|这会儿")
_REPORTS = frozenset({Intent.LOG_STUDY, Intent.LOG_TALK, Intent.LOG_ACTIVITY, Intent.LOG_MEETING})
_AHEAD = frozenset({Intent.LEAVE, Intent.PLAN_MEETING})
_DAYS = ("date", "from", "to")
AT_ITS_HEAD = 12
"""So early in a report its time is told; later on it is that of something else."""


def without_a_made_up_day(said: Said, intent: Intent, found: Sequence[Reading]) -> list[Reading]:
    """As they were filled, unless the words tell that it is not the day which they were given for want of one."""
    if intent not in _REPORTS | _AHEAD or not found:
        return list(found)
    if said.first(DAY) is not None:
        asked = _one_or_the_other(said)
    else:
        asked = _of_a_report(said, found[0]) if intent in _REPORTS else _of_what_is_to_come(said, intent)
    if asked is None or all(set(_DAYS).isdisjoint(one.slots) for one in found):
        return list(found)
    said.questions.insert(0, asked)
    return [
        Reading(one.intent, {name: value for name, value in one.slots.items() if name not in _DAYS})
        for one in found
    ]


_A_JOTTED_DAY = phrase(r"[0-9]{1,2}\.[0-9]")


def names_some_day(words: str) -> bool:
    """冬至那天 points back at nothing."""
    if _A_JOTTED_DAY.match(words):
        return True
    return any(one[0][0] != "那" for way in (_THAT_HAS_BEEN, _THAT_IS_TO_COME) for one in way.finditer(words))


def _one_or_the_other(said: Said) -> Asked | None:
    """下周二或者周三"""
    return Asked("请问是哪一天？", lacks="date") if said.has(_EITHER) else None


def _of_a_report(said: Said, first: Reading) -> Asked | None:
    if first.slots.get("date") != str(said.today) or _JUST_NOW.search(said.words):
        return None
    head = said.part(re.split("[，。；\n ]", said.text)[0][:AT_ITS_HEAD])
    if (weekend := _AT_THE_WEEKEND.match(head.words)) is not None:
        is_the_last = said.today.weekday() < SATURDAY or weekend[1].startswith("上")
        is_over = is_the_last and not _MEANS_TO.search(said.words)
        return _which_of_the_weekend(said, weekend[1]) if is_over else None
    of_a_time = re.match(f"[^{EVENT[1:-1]}]{{0,3}}{PERIOD}(?!的|{EVENT})", head.text) is not None
    period = head.aside().span(Tense.PAST) if of_a_time else None
    is_over = period is not None and period["to"] < str(said.today)
    told = (
        is_over
        or _THAT_HAS_BEEN.search(head.words)
        or _AT_ITS_END.search(said.words)
        or _ON_A_FEAST.search(said.words)
        or _is_long_since(said)
        or (first.intent is Intent.LOG_ACTIVITY and _names_a_far_feast(said))
    )
    return Asked("请问是哪一天？", lacks="date") if told else None


def _is_long_since(said: Said) -> bool:
    """承诺书我三月就交了"""
    found = _AS_EARLY_AS.search(said.text)
    period = said.aside().part(found[1]).span(Tense.PAST) if found else None
    return period is not None and period["to"] < str(said.today)


def _names_a_far_feast(said: Said) -> bool:
    """志愿服务 重阳节 敬老院, said in December."""
    named = [
        months for feast, months in _SEASONS.items() if re.search(f"{feast}(?:节|(?![^，。 ]))", said.words)
    ]
    return bool(named) and not any(said.today.month in months for months in named)


def _which_of_the_weekend(said: Said, its_word: str) -> Asked:
    sunday = said.today - timedelta(days=said.today.isoweekday())
    days = {"周六": sunday - timedelta(days=1), "周日": sunday}
    choices = tuple(
        Choice(name, sentence=said.words.replace(its_word, f"{on.month}月{on.day}日", 1))
        for name, on in days.items()
    )
    return Asked("请问是周六还是周日？", choices, lacks="date")


def _of_what_is_to_come(said: Said, intent: Intent) -> Asked | None:
    event = said.event()
    names_its_week = said.first(PERIOD) is not None and event is not None and "半周" not in said.words
    if said.has(_ONE_OF_A_PERIOD) and intent is Intent.LEAVE:
        return Asked("请问是哪一天？", lacks="date")
    if names_its_week or not _THAT_IS_TO_COME.search(said.words):
        return None
    question = "请问是哪一天？几天的话，请说几号到几号。" if intent is Intent.LEAVE else "请问定在哪一天？"
    return Asked(question, lacks="date")
