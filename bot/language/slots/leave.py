"""Asking for leave, for oneself or another [talk 7]."""

import re
from collections.abc import Sequence
from datetime import date, timedelta
from itertools import pairwise

from bot.domain.activity import Event, Reason
from bot.language.intents import Asked, Choice, Intent, Reading
from bot.language.marking import away
from bot.language.marking.days import Tense, nearest_weekday
from bot.language.marking.events import EventSaid
from bot.language.marking.marks import DAY, EVENT, LENGTH, NAME, NUMBER, PART, PERIOD
from bot.language.marking.said import FRIDAY, Said, reading
from bot.language.marking.turns import TAKES_BACK
from bot.language.phrase import phrase
from bot.language.slots.apart import each, each_clause
from bot.language.slots.leave_days import RANGE, when
from bot.language.slots.leave_of_each import each_ones_leave
from bot.language.slots.leave_words import ASKS_LEAVE, asks_leave
from bot.language.slots.whose_leave import (
    ask_if_a_strangers,
    ask_if_addressed,
    ask_which_of_them,
    who_is_away,
    without_a_stand_in,
    without_messengers,
)
from bot.language.weighed.reasons import reason

UNTIL_WHEN = "请问请到哪一天？还定不下来的，先说个大概。"
_SEPARATE_DAYS = phrase(
    rf"{DAY}(?:(?:{PART})?(?:和|跟|与|、|及|还有|，| (?={DAY}的?{EVENT}?都)){DAY}(?![才就]?(?:归队|返岗|上班|复工|回来)))+"
)
_ONE_DAY_BEFORE = phrase(f"(?<![到至~、和-])({DAY})[、和]({DAY}[到至]{DAY})(?![、和])")
_AND_ONE_DAY_MORE = phrase(
    f"(?P<stretch>{DAY}[到至]{DAY})(?:[和、]|以及|还有|(?P<asks>请个?假)，)(?P<day>{DAY}(?:[到至]{DAY})?)(?(asks)[再也]请(?:{LENGTH}|个?假)?(?=$|[，。])|(?![到至]))"
)
"""周一到周三和周五"""


def each_day(said: Said) -> list[Said]:
    """周二和周四: one part of the message for each day, the same words otherwise. Days in a row are one stretch."""
    if more := _AND_ONE_DAY_MORE.search(said.text):
        one, other = more["stretch"], more["day"]
        return [said.part(said.text.replace(more[0], each + (more["asks"] or ""))) for each in (one, other)]
    if before := _ONE_DAY_BEFORE.search(said.text):
        return [said.part(said.text.replace(before[0], each)) for each in before.groups()]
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
    rf"(?:我|本人|{NAME})(?:同志)?(?:[、，和跟与及]*{NAME}(?:同志)?)+(?:[、，和跟与及]+我(?![说讲]))?|{NAME}[、，和跟与及]+我(?![说讲]|打了?招呼)"
    rf"|{NAME}(?:[ ]{NAME})+"
)
_WITH_ME = phrase(
    f"^({NAME})((?:{DAY}|{PART})+)(?=[跟和]我.*[我俺咱](?:们|{NUMBER})+个?人?{EVENT}?都(?:请个?假|[去来]不了))"
)
"""孙涛明天跟我出车，我俩都请假"""
_CHANGED_PLACES = phrase("(?:对调|[换调]了?个?值?班)(?!.*(?:[都俩]|一[起并块]|[两二]个?人))")
"""我和孙涛换了值班: then he is the one who is free."""


def each_person(said: Said) -> list[Said]:
    """田斌、韩玲去赣州执行，一并请假: one part of the message for each person, the same words otherwise."""
    said = said.part(_WITH_ME.sub(r"\2\1", said.text))
    found = _SEVERAL_PEOPLE.search(said.text)
    if found is None or _CHANGED_PLACES.match(said.text, found.end()):
        return [said]
    people = re.findall(f"我|本人|{NAME}", found[0])
    before, behind = said.text[: found.start()], said.text[found.end() :]
    return [said.part(f"{before}{one}{_of_him(said, one, people, behind)}") for one in people]


_CLAUSE_OF_ONE = phrase(f"[，；。 ](我(?![们俩])|[他她](?![们俩])|{NAME})[^，；。 ]*")


_BOTH_OF_US = phrase(f"(?<=[，；。 ])我们?{NUMBER}个?人?|[我俺咱]们?{NUMBER}个?人?(?={EVENT}?都)")


def _of_him(said: Said, who: str, people: list[str], behind: str) -> str:
    """…，我去提讯，她孩子开家长会: without the reason that is given for another of them."""
    colleagues = [one for one in people if one not in ("我", "本人")]

    def person(mark: str) -> object:
        if mark in "他她":
            return person(colleagues[0]) if len(colleagues) == 1 else None
        return said.speaker if mark in ("我", "本人") else said.marks.value(mark).person

    others = [one for one in map(person, people) if one not in (person(who), None)]
    return _CLAUSE_OF_ONE.sub(
        lambda clause: "" if person(clause[1]) in others and "假" not in clause[0] else clause[0],
        _BOTH_OF_US.sub("", behind),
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
        return each_clause(said, f"(?:{DAY}|{PERIOD}).*(?:请.?假|也请)") if "也请" in said.text else [said]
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
    f"(?:^|(?<=[，。； ]))[^，。； 不没假]*(?:{DAY}|{EVENT}|(?<![开庭])会)[^，。； 不没假]{{0,3}}(?:(?:照常|正常|能|可以|会|我)(?:来|去|到|参加)|没问题)的?(?:[，。； ]|$)"
    f"|(?<=[，。； ]){EVENT}我?能赶得?(?:上|回来?)。?$"
    f"|^{DAY}的?{EVENT}?我?(?:到|来|去|参加)了[，。； ](?={DAY}|{PERIOD})"
)
"""这周的学习我照常来，下周的请假"""


def _without_what_is_attended(said: Said) -> Said:
    """下周的, 下周五那次 are another session of the kind that was named there."""
    rest = _WILL_COME.sub("", said.text)
    days = re.findall(DAY, said.text)
    if len(days) == 1 and days[0] not in rest and re.match(PART, rest):
        rest = days[0] + rest  # 明天上午的党课我参加，下午的学习请假
    if not re.search(EVENT, rest) and (named := re.search(EVENT, said.text)):
        rest = re.sub(f"({DAY}|{PERIOD})(?:的|那[次回场个])", rf"\1{named[0]}", rest, count=1)
    return said.part(rest)


_HAS_HAD_ONE = phrase(f"我?(?:{DAY}|{PERIOD}|上[次回])我?[就刚也]?(?:请假了|请[过了]假了?)[，。 ]")


def _without_one_that_is_over(said: Said) -> Said:
    """上周五请假了，这周五也来不了"""
    had = _HAS_HAD_ONE.match(said.text)
    rest = said.part(said.text[had.end() :]) if had else said
    is_over = had is not None and (said.part(had[0]).glance(Tense.FUTURE) or date.min) < said.today
    return rest if is_over and asks_leave(rest) and rest.first(DAY) is not None else said


_LECTURES_ELSEWHERE = phrase(f"(?:去|到|给)[^，。； ]{{2,10}}[讲上搞]({EVENT})(?=$|[，。； ])")
_FROM_A_MEETING = phrase(f"{EVENT}我?(?:请个?假|[去来]不了|参加不了)")


def without_what_he_does_elsewhere(said: Said) -> Said:
    """学习请假，要去社区讲党课: that is no meeting of ours."""
    found = _LECTURES_ELSEWHERE.search(said.text)
    is_why = found is not None and said.has(_FROM_A_MEETING)
    return said.part(said.text.replace(found[1], said.marks.plain(found[1]))) if found and is_why else said


_THEN_TOO = phrase(
    f"^([^，。]*({EVENT})我?请个?假[^。]*，)({DAY}(?:[、和]{DAY})*|{PERIOD})的?(?:也是|也?一样|同上)。?$"
)
"""明天学习请假，下周也是"""


def read_leaves(said: Said) -> list[Reading]:
    """One reading for each day, and for each event, that is not in one stretch."""
    said = without_messengers(_without_what_is_attended(_without_one_that_is_over(without_a_stand_in(said))))
    said = said.part(_THEN_TOO.sub(r"\1\3\2也请假", said.text))
    if ask_which_of_them(said):
        return [leave(said)]
    people = [one for request in each_ones_leave(said) or each_request(said) for one in each_person(request)]
    parts = [one for who in people for part in _each_of_his(who) for one in each_day(part)]
    found = [one for part in parts if (one := read_leave(part)) is not None]
    return [one for at, one in enumerate(found) if one not in found[:at]]


_AN_UNNAMED_ONE = phrase(f"{DAY}(?:{PART})?的(?:会议?|活动)(?![上里场])[和跟、]?")
_HE_COMES = phrase("[^，。不没假]*(?:能|可以|照常|正常|没问题|我[去来到])")
_ITS_OWN_DAY = phrase(f"(?P<day>{DAY}(?:{PART})?的?)?{EVENT}")


def _with_an_unnamed_one(said: Said) -> list[Said]:
    """今天下午的会和周五的学习都请假: two days, and only one of them is of the study."""
    unnamed, named = _AN_UNNAMED_ONE.search(said.text), list(_ITS_OWN_DAY.finditer(said.text))
    if unnamed is None or len(named) != 1 or not re.search("[都也]", said.text[named[0].end() :]):
        return []
    if _HE_COMES.match(said.text, unnamed.end()):
        return []
    event = said.event()
    if event is None or not (named[0]["day"] or event.on_friday) or unnamed.start() > named[0].start():
        return []
    return [said.part(said.text.replace(one[0], "")) for one in (named[0], unnamed)]


def _each_of_his(said: Said) -> list[Said]:
    """熊彩霞21日至25日培训，党课和学习都请假: who is away, and for which stretch, holds for each event."""
    parts, stretch = _with_an_unnamed_one(said) or each_event(said), RANGE.search(said.text)
    who = who_is_away(said) if len(re.findall(NAME, said.text)) == 1 and "我" not in said.text else None
    first_named = re.search(f"{DAY}|{EVENT}", said.text)
    asked_first = first_named is not None and said.part(said.text[: first_named.start()]).has(ASKS_LEAVE)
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


_ALL_THERE_IS = phrase(
    "学习[和跟与、及]?(?:会议|开会)|学习[和跟与、及](?:活动|会)|(?:会议?|活动)[和跟与、及]学习"
)


_IS_BEHIND_HIM = phrase("(?:出差|培训)刚?回来(?![，。 ]|再)")
"""出差回来感冒了"""
_IS_NOT_ILL = phrase("我(?:自己|本人)?(?:没有?病|没生病|不是生?病了?)[，。 ]是?")
_HIS_OLD_COMPLAINT = phrase("^[^陪带送他她]*(?<![^，。 我])老毛病[^陪带送]*$")
_TIME_OFF_FOR_IT = phrase("[值加夜]班[后完的]?[要得]?[补调倒]休")
_TAKES_A_CHILD_THERE = phrase(
    "[送接陪带](?:我家?)?(?:孩子|小孩|娃|儿子|女儿|闺女|孙[子女])(?:[去上]|参加)*培训"
)
_IS_SEEN_TO = phrase(
    f"[，。； ](?:(?:{DAY}|{PERIOD}|{EVENT}|[的我就都能再]|以后|之后)*(?:正常|照常)(?:参加|上班|[来去到]|{EVENT})*[的啊哈]?"
    f"|(?:{DAY}|{PERIOD}|下次)我?(?:再|一定|肯定)?(?:参加|[来到])"
    "|[^，。； ]{0,4}(?:(?:案子|案件|工作)[我都也]*已经?(?:交接好?|安排好)|庭已经?[调换]开)了?)(?=$|[，。； ])"
)
"""下周正常上班, 案子已交接: said to set minds at rest, and no reason."""


def _last_reason(said: Said) -> str | None:
    """出差，不对，是去医院; 开庭是上午，下午是带孩子打疫苗: what he turns to, where that names one."""
    said = said.part(_IS_SEEN_TO.sub("", _IS_NOT_ILL.sub("", said.text)))
    if (back := _IS_BEHIND_HIM.search(said.text)) and away.reason(said.text[back.end() :]):
        said = said.part(said.text.replace(back[0], ""))
    said = said.part(_CANNOT_COME.sub("来不了", said.text))
    if said.has(_OF_HIS_OWN) and away.reason(said.words) is Reason.OTHER:
        return Reason.OTHER.value
    if said.has(_HIS_OLD_COMPLAINT) and away.reason(said.words) is Reason.ILLNESS:
        return Reason.ILLNESS.value
    if said.has(_TIME_OFF_FOR_IT) or said.has(_TAKES_A_CHILD_THERE):
        return (Reason.OTHER if said.has(_TIME_OFF_FOR_IT) else Reason.FAMILY).value
    turn = TAKES_BACK.search(said.text)
    instead = _INSTEAD.match(said.text, turn.end()) if turn else None
    behind = said.part(instead[1]) if instead else None
    return reason(behind if behind is not None and away.reason(behind.words) else said)


_CANNOT_COME = phrase("(?:本人)?(?:[没无]法|不能)(?:按时)?(?:参[加会]|出席|到[场会])(?:，特此)?")
"""Who writes so is mostly on duty; but he has not said that he is."""
_OF_HIS_OWN = phrase("(?<!不是)(?<!非)(?:个人(?:原因|事)|因私|私事)")
_INSTEAD = phrase(
    f"[，。 ]*(?:{away.REASON}[是在](?:{DAY}|{PART})+[，。 ]+(?:{DAY}|{PART})+)?(?:应该)?是([^，。 我]+)(?![^，。 ])"
)


_ALL_BUT_ONE = phrase(f"除了(?:{DAY}的?)?{EVENT}[^也还假]*都[^，。]*(?:假|不了)")
"""除了支委会，下周的都请假: the one meeting that it names is the one that he comes to."""


def leave(said: Said) -> Reading:
    """Whose, when, of what and why."""
    if said.has(_ALL_BUT_ONE):
        said.ask("请问是哪一天、什么活动请假？要参加的不用说。")
        return reading(Intent.LEAVE, name=_who(said)[0], reason=_last_reason(said))
    event = said.event()
    slots = when(said, event is not None and event.event is Event.FRIDAY_STUDY)
    who, unknown = _who(said)
    asked = reading(
        Intent.LEAVE,
        event=None if "from" in slots and _ALL_THERE_IS.search(said.words) else said.event_code(),
        **slots,
        name=who,
        reason=_last_reason(said),
    )
    if "date" not in asked.slots and "from" not in asked.slots and not unknown:
        period, length = re.search(PERIOD, said.text), said.length()
        if period and length and length.is_several_days:
            said.ask(
                f"请问是{said.plain(period[0])}的哪几天（共{length.days or length.workdays}天）？请说从哪天到哪天。"
            )
        said.ask(_from_when(), _next_session(said, event), lacks="date" if event is not None else "")
    if (first := slots.get("from")) and "to" not in slots:
        said.questions.append(until_when(first))
    return asked


def until_when(first: date) -> Asked:
    usual_ends = tuple(
        Choice(f"先请{words}", {"from": str(first), "to": str(first + timedelta(days=days - 1))})
        for words, days in (("一天", 1), ("一周", 7), ("两周", 14), ("一个月", 30))
    )
    return Asked(f"从{first.month}月{first.day}日起，{UNTIL_WHEN}", usual_ends)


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


def _from_when() -> str:
    return "请问是哪一天、什么活动请假？"
