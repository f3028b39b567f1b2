"""床位紧，24号才住得进去，结束时间不变: with which days a leave is now to begin and end [decision 112]."""

from datetime import date, timedelta

from bot.language.context.leave_changed import FARTHEST, Days
from bot.language.marking.days import Day, Tense
from bot.language.marking.items import as_days
from bot.language.marking.marks import DAY, EVENT, ITEM, LENGTH, NAME, NUMBER, PART, TIME
from bot.language.marking.mood import forwarded
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.weighed import cast
from bot.language.weighed.cast import Bound

SHORTEST, LEAST = 6, -0.45
_IS_OF_MORE = phrase(
    f"{EVENT}|{ITEM}|提醒|整改|问题|[的个把开]会|[这那].?条|申请延期|也不在|^另外|补学|自学|志愿|谈[心话]|党费|另外?再?请|再请|也请|可能|也许|不一定|看情况|如果|要是|万一|算了|撤|取消|不[要请]了|销[了掉]|留着|{NAME}[^，。我]{{0,6}}假|{NAME}(?:同志)?[也要的得]?[请休]"
)
_ASKS = phrase("[吗么呢？](?:$|[，。？])|是不是|有没有|几[点号]|[怎咋][么办样]|[了过]没有?$|[啥么]时候|谁")
"""Its mood will not do: 多躺几天 and 到哪天不动 ask nothing."""
_CAN_COME = phrase(f"，[^，。]{{0,4}}{EVENT}我?就?(?:能|可以)(?:赶回来|赶上|参加|[来去])了?。?$")
"""What follows from it, in a last clause."""
_AT_WORK = phrase("^(?!.*[以之]后).*(?:上班|[到返在]岗|销假|回(?:院|单位|庭))")
_COMES_BACK = phrase(f"{PART}?[就才]?(?:回来|出院)(?:$|[，。 ])")
_FROM_TO = phrase(f"({DAY}|{NUMBER})[到至~-]({DAY})")
_AS_IT_WAS = phrase("(?:由|原[定来先本]的?是?|不是)$")
_CHANGES = phrase(
    f"[改挪延推换调缩错]|提前|变[更了成]|更正|[就才只得]|[早晚多少再][一两几三了住待{LENGTH[1:-1]}]|还是|仍|不变|照旧|实际|[请住休歇陪待]到|截[止至]|排到|没[抢买票]|来不及|假从"
)


def may_shift_it(said: Said) -> bool:
    is_told = (
        not said.has(_ASKS)
        and not forwarded(said.source)
        and not _IS_OF_MORE.search(_CAN_COME.sub("", said.text))
    )
    return (
        is_told
        and len(said.words) <= cast.LONGEST
        and bool((len(said.words) >= SHORTEST and cast.days(said)) or said.has(_BY_DAYS))
    )


_NOT_BACK = f"我?(?:{DAY})?(?:赶不回[来去]?|回不[来去])了?[， ]"
_BACK_LATER = phrase(
    f"(?:(?P<not_back>{_NOT_BACK})|[^，。{DAY[1:-1]}{NAME[1:-1]}假]{{2,10}}[， ])?我?[得要]?到?(?P<day>{DAY})(?:{PART}|{TIME})*才(?:能|可以)?"
    "(?:赶?回得?[来去]?|到家|(?(not_back)到|返程))[了啊哈。]*"
)
"""All of it is of himself, and of no other day."""


def back_only_on(said: Said) -> Day | None:
    """得2号才能到家"""
    days = as_days(said)
    found = _BACK_LATER.fullmatch(days.text) if may_shift_it(days) else None
    return days.marks.value(found["day"]) if found else None


def speaks_of_a_change(said: Said) -> bool:
    return said.has(_CHANGES)


_BY_DAYS = phrase(
    f"(?:(?P<sooner>提前|早)|晚|推迟)(?P<start>{LENGTH})(?:走|出发|动身)(?=.*(?:不变|照旧))|(?:再[延待住]|多[待住])(?P<end>{LENGTH})[吧啊。]*$"
)


def only_prolongs(said: Said) -> bool:
    """再延两天: of whatever has just been spoken of."""
    return _BY_DAYS.fullmatch(said.text) is not None


def by_so_many_days(said: Said, was: Days) -> Days | None:
    """提前一天走，回来不变; 案子没完，再延两天."""
    found = _BY_DAYS.search(said.text)
    days = said.marks.value(found["start"] or found["end"]).days if found else None
    if found is None or not days:
        return None
    if found["end"]:
        return was[0], was[1] + timedelta(days=days)
    first = was[0] + timedelta(days=-days if found["sooner"] else days)
    return (first, was[1]) if said.today <= first <= was[1] else None


_CAN_COME_THEN = phrase(
    f"({DAY})(?:那天|的|{EVENT}|[我又])*(?:能|可以)(?:参加|[来去])[^{DAY[1:-1]}]*(?:那[天次]|这天)[^{DAY[1:-1]}]*"
)


def day_he_can_come(said: Said) -> date | None:
    """25号能参加，那天不请了"""
    said = as_days(said)
    found = _CAN_COME_THEN.fullmatch(said.text)
    return said.part(found[1]).glance(Tense.FUTURE) if found else None


def bounds(said: Said) -> dict[Bound, Day]:
    """Of several days for one of them, that for which most speaks."""
    likely = sorted(
        (weight, Bound.BACK if bound is Bound.FIRST and _COMES_BACK.match(said.text, at + 1) else bound, at)
        for at, bound, weight in cast.bounds(said)
        if not _AS_IT_WAS.search(said.text, 0, at)
    )
    found = {
        bound: said.marks.value(said.text[at])
        for weight, bound, at in likely
        if weight > LEAST and bound is not Bound.NONE
    }
    if (
        len(stretches := _FROM_TO.findall(said.text)) == 1
        and Bound.FIRST in found
        and said.marks.value(stretches[0][0]) == found[Bound.FIRST]
    ):
        found[Bound.LAST] = said.marks.value(stretches[0][1])
    if (back := back_only_on(said)) is not None:
        found = {Bound.BACK: back}
    if Bound.BACK in found and not said.has(_AT_WORK):  # who comes home on a day is away on it
        found.setdefault(Bound.LAST, found.pop(Bound.BACK))
    return {bound: one if isinstance(one, Day) else Day(day=int(one)) for bound, one in found.items()}


def shifted(said: Said, was: Days, told: dict[Bound, Day]) -> Days | None:
    """None where that is no stretch to come, or the same."""
    first = _nearest(said, told[Bound.FIRST], was[0]) if Bound.FIRST in told else was[0]
    if first is None:
        return None
    last = _not_before(said, told[Bound.LAST], first) if Bound.LAST in told else was[1]
    if Bound.BACK in told and Bound.LAST not in told and (back := _not_before(said, told[Bound.BACK], first)):
        last = back - timedelta(days=1)
        if last > was[1] and said.calendar.add_workdays(was[1], 1) >= back:
            last = was[1]  # only free days lie between
    is_possible = (
        last is not None
        and min(was[0], said.today) <= first <= last
        and said.today <= last <= said.today + FARTHEST
    )
    return (first, last) if last is not None and is_possible and (first, last) != was else None


def _nearest(said: Said, day: Day, start: date) -> date | None:
    """A bare 周一 is that of the week in which it was to begin."""
    is_a_weekday = day.weekday is not None and day.week is None
    since = max(said.today, start - timedelta(days=start.weekday())) if is_a_weekday else said.today
    return day.on(since, Tense.FUTURE, said.calendar)


def _not_before(said: Said, day: Day, first: date) -> date | None:
    return day.not_before(max(first, said.today), said.today, said.calendar)


_NEEDS_NONE = phrase("假就?不用?请了[吧啊。]*$")


def needs_none(said: Said) -> bool:
    """改11号走了，8号的假不用请了"""
    return said.has(_NEEDS_NONE)
