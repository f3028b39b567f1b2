"""Asking for leave, for oneself or another [talk 7]."""

import re
from collections.abc import Sequence
from datetime import date, timedelta
from itertools import pairwise

from bot.domain.activity import Event
from bot.language.intents import Choice, Intent, Reading
from bot.language.marking import away
from bot.language.marking.days import Day, Tense, nearest_weekday
from bot.language.marking.events import EventSaid
from bot.language.marking.marks import DAY, EVENT, LENGTH, NAME, NUMBER, PART, PERIOD
from bot.language.marking.said import FRIDAY, Said, reading
from bot.language.marking.times import Length
from bot.language.phrase import phrase
from bot.language.slots.apart import each, each_clause
from bot.language.slots.whose_leave import (
    ask_if_a_strangers,
    ask_if_addressed,
    who_is_away,
    without_messengers,
)
from bot.language.weighed.reasons import reason

FARTHEST = 180
"""So many days ahead at most leave is asked for."""

_ASKS_LEAVE = phrase(
    f"{away.LEAVE}|请假|也(?:一[起并块])?请了?吧?(?=$|[，。 ])|把假请|假(?:给)?请(?:了|上|好)|(?:请|补|告)[^，。请]{{0,10}}的假|准(?:我|个)?假"
    f"|(?:请|补|告)(?:一|半|{LENGTH}的?)?个?(?:{LENGTH})?(?:的)?[病事公长]?假|请(?:{LENGTH}|{DAY}|{PERIOD})的?假"
)
_CANNOT = phrase(
    "(?:来|去|到|参加|赶|学|出席|开|听)不(?:了|成|到|上)"
    "|(?:不能|没法|无法|没办法|没空|不得空|没时间|不便|不方便)(?:去|来|参加|到|出席|学|赶|按时到)|去不成|来不成"
    "|走不开|抽不开身|脱不开身|赶不(?:上|回|过)|(?:就)?不(?:来|去|参加)(?:了(?!吗)|(?=$|[，。]|可以|行|成|好吧))"
    "|缺席一[次下]|要缺席|得缺席"
)
_PAST_MISS = phrase(
    "没(?:去|来|到|参加)(?:成)?.{0,12}补(?:请)?(?:个|一个)?假|没来得及请假|补上?个?假条|补请|补(?:个|一个|请|办)?(?:了)?(?:病|事|公)?假"
)
_RANGE = phrase(rf"({DAY})(?:{PART})?(?:开始|起|往后)?(?:，)?(?:到|至|-|~|—)(?:{PART})?({DAY})")
_LONG_RANGE = phrase(
    rf"({DAY})[^。；{DAY[1:-1]}]{{0,16}}(?:住|待|休|出差|一直|养|忙|请假?|[，计概能][要得])到({DAY})"
)
_THERE_AND_BACK = phrase(
    f"({DAY})(?:{PART})?[我要得就]*(?:走|去(?!不)|[飞赴]|出发|动身)[^。；假{DAY[1:-1]}]{{0,12}}({DAY})(?:{PART})?[才就]?能?回(?!不)"
)
_IN_AND_OUT = phrase(
    f"({DAY})(?:{PART})?[^。；{DAY[1:-1]}]{{0,4}}(?:[住入]院|手术|出差|外出|培训)[^。；{DAY[1:-1]}]{{0,14}}({DAY})(?:{PART})?才?能?(?:出院|回[来院]|结束)"
)
_ALL_THERE_IS = phrase(
    "学习[和跟与、及]?(?:会议|开会)|学习[和跟与、及]活动|(?:会议|开会|活动)[和跟与、及]学习"
)
_AS_ON_A_FORM = phrase(f"(?:起|开始)[^\n]{{0,3}}：({DAY})\n(?:止|结束|截止)[^\n]{{0,3}}：({DAY})")
_UNTIL = phrase(rf"(?<![排改挪定推调约])(?:到|至)({DAY})")
_FROM = phrase(rf"({DAY})(?:{PART})?(?:开始|起(?!床))")
_DAYS_OF_A_MONTH = phrase(rf"({NUMBER})号?(?:到|至|[-~—])({DAY})")
_THAT_DAYS_SESSION = phrase(f"(?:{DAY}|{PART})(?:{PART}|的|那[个次场天]?)*(?:{EVENT}|会|活动)")
_HAS_LASTED = phrase(f"(?<![请休批])了(?:快|都|有)?{LENGTH}|{LENGTH}多?(?:了|没|[以之]?前)")
"""等了一个月了, 半个月前挂的号: how long something has been is not how long the leave is."""
_TWO = phrase(rf"({DAY})[和、与跟 ]?({DAY})")


_SOMEBODY_ELSES = phrase(
    "它[^，。]{0,8}请|(?:服务器|电脑|打印机|电梯|空调|系统)[^。]{0,20}请[病事]?假"
    "|(?:老婆|老公|爱人|媳妇|孩子|儿子|女儿|同事|领导|律师|当事人|家属|保姆|老师|员工)(?:今天|昨天|明天|也|都|又"
    "|刚)?请(?:了)?(?:个)?假"
)


_NO_LEAVE = phrase(
    "谁说我|我没请|(?:不许|不准|不得|严禁|禁止|一律不|原则上不)(?:随意|无故|准)?请假"
    "|我(?:并|又|今天|昨天|上次|那天)*(?:没有?|未|不用|不必|不需要)请(?:过|了)?假"
)


def asks_leave(said: Said) -> bool:
    if _SOMEBODY_ELSES.search(said.words) or _NO_LEAVE.search(said.words):
        return False
    return said.has(_ASKS_LEAVE) or said.has(_CANNOT)


_SEPARATE_DAYS = phrase(rf"{DAY}(?:(?:{PART})?(?:和|跟|与|、|及|还有|，| (?={DAY}的?{EVENT}?都)){DAY})+")


def each_day(said: Said) -> list[Said]:
    """周二和周四: one part of the message for each day, the same words otherwise. Days in a row are one stretch."""
    found = _SEPARATE_DAYS.search(said.text)
    if found is None:
        return [said]
    marks = re.findall(DAY, found[0])
    dates = [said.marks.value(mark).on(said.today, Tense.FUTURE, said.calendar) for mark in marks]
    in_a_row = len(dates) == 2 and None not in dates and (dates[1] - dates[0]).days == 1
    if in_a_row:
        return [said]
    return [said.part(said.text.replace(found[0], mark)) for mark in marks]


_SEVERAL_PEOPLE = phrase(
    rf"(?:我|本人|{NAME})(?:同志)?(?:[、，和跟与及]*{NAME}(?:同志)?)+(?:[、，和跟与及]+我)?|{NAME}[、，和跟与及]+我"
    rf"|{NAME}(?:[ ]{NAME})+"
)


def each_person(said: Said) -> list[Said]:
    """田斌、韩玲去赣州执行，一并请假: one part of the message for each person, the same words otherwise."""
    found = _SEVERAL_PEOPLE.search(said.text)
    if found is None:
        return [said]
    people = re.findall(f"我|本人|{NAME}", found[0])
    before, behind = said.text[: found.start()], said.text[found.end() :]
    return [said.part(f"{before}{one}{_of_him(said, one, people, behind)}") for one in people]


_CLAUSE_OF_ONE = phrase(f"[，；。 ](我(?![们俩])|[他她](?![们俩])|{NAME})[^，；。 ]*")


def _of_him(said: Said, who: str, people: list[str], behind: str) -> str:
    """…，我去提讯，她孩子开家长会: without the reason that is given for another of them."""
    colleagues = [one for one in people if one not in ("我", "本人")]

    def person(mark: str) -> object:
        if mark in "他她":
            return person(colleagues[0]) if len(colleagues) == 1 else None
        return said.speaker if mark in ("我", "本人") else said.marks.value(mark).person

    others = [one for one in map(person, people) if one not in (person(who), None)]
    return _CLAUSE_OF_ONE.sub(
        lambda clause: "" if person(clause[1]) in others and "假" not in clause[0] else clause[0], behind
    )


_ASKS_TOO = phrase(rf"[，。；！ \n]+{NAME}(?:同志)?(?:也|，也)(?:要|得|想)?(?:请|来不|去不|不来)")
_SO_MANY_ASK = phrase(
    f"{NUMBER}[个位]?人?请假|(?:{NUMBER}[个位]?人|俩)(?:都|的|{DAY}|{PART}|{EVENT})+请个?假|都给?请个?假|[给替帮][他她](?:们|们?{NUMBER}个?)请个?假|请假(?:名单|人员)"
)
_BEFORE_THE_NEXT = phrase(f"(?<!{NAME}) (?={NAME}|[帮给替][他她])")
_TOGETHER = phrase(f"我们?{NUMBER}|俩|两人|两个人|一块|一起|一同|都")


def each_request(said: Said) -> list[Said]:
    """我今天请假，程鹏也请假，我们俩去送达: one part for each, with the day and the event, and with what both do."""
    found = _ASKS_TOO.search(said.text)
    if found is None:
        if said.has(_SO_MANY_ASK):
            said = said.part(_BEFORE_THE_NEXT.sub("，", said.text))
            parts = each_clause(said, f"^(?:{NUMBER}[.、）])?(?:{NAME}|我(?![们俩])).*{away.REASON}")
            day = "".join(re.findall(DAY, said.text)[:1])  # said of the first, it holds for all
            return [one if one.first(DAY) else one.part(day + one.text) for one in parts]
        return each_clause(said, f"{DAY}.*(?:请.?假|也请)") if "也请" in said.text else [said]
    first, second = said.text[: found.start()], said.text[found.start() :]
    of_both = [clause for clause in re.split("[，。； \n]", second) if _TOGETHER.search(clause)]
    when_and_what = "".join(re.findall(f"{DAY}|{PART}|{EVENT}", first))
    return [said.part("，".join([first, *of_both])), said.part(f"{when_and_what}{second}")]


def each_event(said: Said) -> list[Said]:
    """明天党课、周五学习我都请假: one part for each event, with the day that stands before it."""
    events = [found for found in re.finditer(EVENT, said.text) if said.marks.value(found[0]).event]
    kinds = {said.marks.value(found[0]).event for found in events}
    if len(kinds) < 2 or len(kinds) != len(events):
        return [said]
    side_by_side = each(said, EVENT)
    if len(side_by_side) == len(events) and not any(said.marks.value(one[0]).on_friday for one in events):
        return side_by_side
    clauses = [clause for clause in re.split("[。；\n]", said.text) if re.search(EVENT, clause)]
    if len(clauses) == len(events):
        return [said.part(clause) for clause in clauses]
    if all(_TOLD_OF_IT.match(said.text, one.end(), other.start()) for one, other in pairwise(events)):
        return _by_clause(said, events)
    days = list(re.finditer(DAY, said.text))
    if len(days) > 1 and days[0].start() > events[0].start():  # 支委会从周二改到周三，党日从周四改到周五
        starts = [0, *(found.start() for found in events[1:]), len(said.text)]
        return [said.part(said.text[a:b]) for a, b in pairwise(starts)]
    tail = said.text[events[-1].end() :]
    starts = [0, *(found.end() for found in events[:-1])]
    pieces = [said.text[start : found.end()] for start, found in zip(starts, events, strict=True)]
    shared = days[0][0] if len(days) == 1 and days[0].start() < events[0].start() else ""
    return [
        said.part(f"{'' if shared in piece or said.marks.value(found[0]).on_friday else shared}{piece}{tail}")
        for found, piece in zip(events, pieces, strict=True)
    ]


_TOLD_OF_IT = phrase(".{3,}[， ]|[， ](?:顺便|会后|然后|接着|完了)")
"""Something is said of one event before the clause of the next begins."""
_OF_ALL = phrase("[， ][^， ]{0,4}(?:都|一起|一并|假).*")


def _by_clause(said: Said, events: Sequence[re.Match[str]]) -> list[Said]:
    """周三党课我开庭，周五学习要拔牙，都请假: each with its own words, what is said of all, and the day before it."""
    text = said.text
    of_all = _OF_ALL.search(text, events[-1].end())
    end = of_all.start() if of_all else len(text)
    cuts = [0, *(max(text.rfind(pause, 0, one.start()) for pause in "， ") for one in events[1:]), end]
    day, parts = "", []
    for (first, last), event in zip(pairwise(cuts), events, strict=True):
        own = "".join(re.findall(DAY, text[first:last])[:1])
        known = own or said.marks.value(event[0]).on_friday
        parts.append(said.part(f"{'' if known else day}{text[first:last]}{text[end:]}"))
        day = own or day
    return parts


_WILL_COME = phrase(
    f"(?:^|(?<=[，。； ]))[^，。； 不没假]*(?:{DAY}|{EVENT})[^，。； 不没假]{{0,3}}(?:(?:照常|正常|能|可以|会|我)(?:来|去|到|参加)|没问题)的?(?:[，。； ]|$)"
)
"""这周的学习我照常来，下周的请假"""


def _without_what_is_attended(said: Said) -> Said:
    """下周的, 下周五那次 are another session of the kind that was named there."""
    rest = _WILL_COME.sub("", said.text)
    if not re.search(EVENT, rest) and (named := re.search(EVENT, said.text)):
        rest = re.sub(f"({DAY}|{PERIOD})(?:的|那[次回场个])", rf"\1{named[0]}", rest, count=1)
    return said.part(rest)


def read_leaves(said: Said) -> list[Reading]:
    """One reading for each day, and for each event, that is not in one stretch."""
    said = without_messengers(_without_what_is_attended(said))
    people = [one for request in each_request(said) for one in each_person(request)]
    parts = [one for who in people for part in _each_of_his(who) for one in each_day(part)]
    found = [one for part in parts if (one := read_leave(part)) is not None]
    return [one for at, one in enumerate(found) if one not in found[:at]]


def _each_of_his(said: Said) -> list[Said]:
    """熊彩霞21日至25日培训，党课和学习都请假: who is away, and for which stretch, holds for each event."""
    parts, stretch = each_event(said), _RANGE.search(said.text)
    who = who_is_away(said) if len(re.findall(NAME, said.text)) == 1 and "我" not in said.text else None
    first_named = re.search(f"{DAY}|{EVENT}", said.text)
    asked_first = first_named is not None and said.part(said.text[: first_named.start()]).has(_ASKS_LEAVE)
    return [
        one.part(
            ("请假，" if asked_first and not asks_leave(one) else "")
            + (who if who and who not in one.text else "")
            + (stretch[0] if stretch and not one.first(DAY) else "")
            + one.text
        )
        for one in parts
    ]


def read_leave(said: Said) -> Reading | None:
    return leave(said) if asks_leave(said) else None


def leave(said: Said) -> Reading:
    """Whose, when, of what and why."""
    event = said.event()
    slots = when(said, event is not None and event.event is Event.FRIDAY_STUDY)
    who, unknown = _who(said)
    asked = reading(
        Intent.LEAVE,
        event=None if "from" in slots and _ALL_THERE_IS.search(said.words) else said.event_code(),
        **slots,
        name=who,
        reason=reason(said),
    )
    if "date" not in asked.slots and "from" not in asked.slots and not unknown:
        said.ask(_from_when(), _next_session(said, event), lacks="date" if event is not None else "")
    return asked


def _next_session(said: Said, event: EventSaid | None) -> list[Choice]:
    """The day that is most often meant, as an answer to tap: leave is mostly asked of the coming study day."""
    if event is not None and event.event is not Event.FRIDAY_STUDY:
        return []
    friday = nearest_weekday(said.today, FRIDAY, Tense.FUTURE)
    while not said.calendar.is_workday(friday):
        friday += timedelta(days=7)
    day = f"{friday.month}月{friday.day}日"
    slots = {"date": friday.isoformat(), "event": Event.FRIDAY_STUDY.value}
    return [Choice(f"{day}周五学习", slots)]


def _who(said: Said) -> tuple[str | None, bool]:
    """The person on whose behalf leave is asked, never the sender; and whether that had to be asked."""
    mark = who_is_away(said)
    if mark is None:
        return None, ask_if_a_strangers(said)
    if ask_if_addressed(said, mark):
        return None, True
    person = said.who(mark)
    if person is None:
        return None, True
    return (None if person.account == said.speaker.account else person.name), False


def goes_and_returns(said: Said) -> bool:
    """6号走，12号回来"""
    return said.has(_THERE_AND_BACK)


def _names_the_hour(said: Said) -> bool:
    """下午, 下午4点: of today, unless a week or a month is spoken of."""
    return said.first(PART) is not None or (said.time() is not None and said.first(PERIOD) is None)


def when(said: Said, study: bool) -> dict[str, date | None]:
    tense = Tense.PAST if said.has(_PAST_MISS) else Tense.FUTURE
    found = next(
        filter(
            None,
            (
                way.search(said.text)
                for way in (_RANGE, _LONG_RANGE, _THERE_AND_BACK, _IN_AND_OUT, _AS_ON_A_FORM)
            ),
        ),
        None,
    )
    if found is not None:
        first = said.resolve(said.marks.value(found[1]), tense)
        last = _after(said, said.marks.value(found[2]), first)
        return {"from": first, "to": last}
    found = _DAYS_OF_A_MONTH.search(said.text)
    if found is not None and (last := said.resolve(said.marks.value(found[2]), tense)) is not None:
        return {"from": last.replace(day=min(last.day, int(said.marks.value(found[1])))), "to": last}
    found = _UNTIL.search(said.text)
    begins = _FROM.search(said.text)
    if found is not None and (begins is not None or len(list(said.values(DAY))) == 1):
        first = said.resolve(said.marks.value(begins[1]), Tense.FUTURE) if begins is not None else said.today
        return {"from": first, "to": _after(said, said.marks.value(found[1]), first)}
    of_study = _study_day_among_others(said, tense) if study else None
    if of_study is not None:
        return {"date": of_study}
    two = _TWO.search(said.text)
    if two is not None:
        first = said.resolve(said.marks.value(two[1]), tense)
        last = _after(said, said.marks.value(two[2]), first)
        if first and last and (last - first).days == 1:
            return {"from": first, "to": last}
    length: Length | None = next(
        (n for n in said.part(_HAS_LASTED.sub("", said.text)).values(LENGTH) if n.is_several_days), None
    )
    if length is not None and not said.has(_THAT_DAYS_SESSION):
        first = said.day(tense) or said.today
        return {"from": first, "to": length.last_day(first, said.calendar)}
    day = _where_it_is_asked(said).session_day(said.event(), tense)
    if day is None and said.first(DAY) is None and said.event() is not None and _names_the_hour(said):
        day = said.today  # 我下午要开庭，学习请个假
    if day is not None and (day - said.today).days > FARTHEST:
        day = said.session_day(
            said.event(), Tense.PAST
        )  # 11月25号…请假, said on the 27th, is no leave of next year
    if day is not None or said.first(DAY) is not None:
        return {"date": day}
    period = said.span(Tense.FUTURE)
    named = said.first(PERIOD)
    if period is not None and tense is Tense.FUTURE and period["to"] < str(said.today - timedelta(days=31)):
        return {}  # 去年我没去成 tells why
    if named is not None and named.unit == "month" and not said.has(_ALL_OF_IT):
        return {}  # 下个月做手术: some of its days, and which is asked
    if period is not None and not (study and named is not None and named.unit == "week"):
        return {"from": date.fromisoformat(period["from"]), "to": date.fromisoformat(period["to"])}
    return {}


def _where_it_is_asked(said: Said) -> Said:
    """昨晚吃坏了，今天请假: of several days the one in the clause that asks, unless one stands with the session."""
    clauses = [said.part(one) for one in re.split("[，。；！ ]", said.text) if re.search(DAY, one)]
    asking = [one for one in clauses if asks_leave(one)]
    return asking[0] if asking and not said.has(_THAT_DAYS_SESSION) else said


def _study_day_among_others(said: Said, tense: Tense) -> date | None:
    """孩子今晚发烧，明天下午的学习去不了: of several days that are named, the one on which there is study."""
    named = {day for said_day in said.values(DAY) if (day := said_day.on(said.today, tense, said.calendar))}
    studied = [day for day in named if said.calendar.is_study_friday(day)]
    return studied[0] if len(named) > 1 and len(studied) == 1 else None


_ALL_OF_IT = phrase("整|全|都|一直|期间")


def _after(said: Said, last: Day, first: date | None) -> date | None:
    """The end of a range: the nearest such day not before its beginning."""
    if first is None:
        return None
    if (last.weekday is not None and last.week is None) or last.day is not None:
        return last.on(first, Tense.FUTURE, said.calendar)
    return said.resolve(last, Tense.FUTURE)


def _from_when() -> str:
    return "请问是哪一天、什么活动请假？"
