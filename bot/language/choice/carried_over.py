"""What one matter of a message names holds for the next, where that one leaves it out."""

import re
from calendar import monthrange
from collections.abc import Sequence
from datetime import date, timedelta

from bot.domain.activity import Event, Reason
from bot.language.intents import Asked, Intent, Reading
from bot.language.marking import away
from bot.language.marking.cues import Cue
from bot.language.marking.days import Day, DaySpan, Tense, monday
from bot.language.marking.marks import BRANCH, DAY, EVENT, LENGTH, NAME, NUMBER, PART, PERIOD
from bot.language.marking.said import FRIDAY, Said, reading
from bot.language.phrase import phrase
from bot.language.slots.whose_leave import speaks_of_himself


def going_on(readings: Sequence[Reading], before: Sequence[Reading], questions: list[Asked]) -> list[Reading]:
    return [
        _like(before[-1], one) if before else one for one in _of_the_same_item(readings, before, questions)
    ]


_OF_THE_SAME_ONE = phrase("[他她][^，。]*都")


def all_of_him(said: Said, found: Sequence[Reading]) -> list[Reading]:
    """他明天学习和23号党课都来不了: where the speaker is not spoken of, the second leave is not his own."""
    leaves = [one for one in found if one.intent is Intent.LEAVE]
    whose = {one.slots["name"] for one in leaves if "name" in one.slots}
    if len(leaves) < 2 or len(whose) != 1 or "name" not in leaves[0].slots or speaks_of_himself(said):
        return list(found)
    if not _OF_THE_SAME_ONE.search(said.words):
        return list(found)
    his = {name: leaves[0].slots[name] for name in ("name", "reason") if name in leaves[0].slots}
    return [Reading(one.intent, {**his, **one.slots}) if one in leaves else one for one in found]


def _like(before: Reading, one: Reading) -> Reading:
    """上周的学习补了，这周五还得请假; 党费差邹健，催他一下; 谁没补学，挨个提醒一下."""
    studied = before.slots.get("event") == Event.FRIDAY_STUDY
    on_friday = "date" in one.slots and date.fromisoformat(one.slots["date"]).isoweekday() == FRIDAY
    if one.intent is Intent.LEAVE and studied and on_friday:
        return Reading(one.intent, {"event": Event.FRIDAY_STUDY.value, **one.slots})
    if one == Reading(Intent.MUTE) and before.intent is Intent.LEAVE and "to" in before.slots:
        return Reading(one.intent, {"until": before.slots["to"]})
    owing = before.slots.get("unpaid")
    if one.intent is Intent.NOTIFY and isinstance(owing, list) and set(one.slots) == {"what"}:
        return Reading(one.intent, {"what": "dues", "names": owing})
    of_a_group = before.intent is Intent.QUERY_MISSING and before.slots.get("event") == Event.GROUP_MEETING
    if one.intent is Intent.NOTIFY and of_a_group and set(one.slots) == {"what", "names"}:
        return Reading(one.intent, {**one.slots, "event": Event.GROUP_MEETING.value})
    listed = "item" if before.intent is Intent.QUERY_ITEMS else before.slots.get("duty")
    if one.intent is Intent.NOTIFY and one.slots == {"what": "event"} and listed in ("item", "make_up"):
        return Reading(one.intent, {"what": listed})
    return one


def _of_the_same_item(
    readings: Sequence[Reading], before: Sequence[Reading], questions: list[Asked]
) -> Sequence[Reading]:
    """2号收到了，让李娜去办: the second matter is of 2号, too."""
    item = before[-1].slots.get("item") if before else None
    if item is None or not questions or questions[-1].lacks != "item":
        return readings
    questions.pop()
    return [Reading(one.intent, {"item": item, **one.slots}) for one in readings]


_OF_HIM = phrase("[他她](?![们俩家]).*(?:学时|出勤|几次|转正|入党)")
_HIS_LEAVE = phrase(
    f"((?:{DAY}|{PART}|{EVENT}|[的，]|另外)*)[他她](?:{DAY}|{PART}|{EVENT}|[也要想得去的，]|出差|开庭|有事)*请个?假[^我]*$"
)
"""昨天跟李娜谈了心，明天学习她请假; not 他爱人, nor 他自己会."""


def with_their_branch(text: str, whole: Said) -> str:
    """十四支部几分，他们有没有超期的: the branch, or the one person, that was named in a matter before."""
    people = re.findall(NAME, whole.text.partition(text)[0]) if _OF_HIM.match(text) else []
    if len(people) == 1:
        return str(people[0]) + text[1:]
    he = _HIS_LEAVE.match(text)
    before = whole.text.partition(text)[0] if he else ""
    if he and len(people := re.findall(NAME, before)) == 1 and away.reason(before) is not Reason.FAMILY:
        return f"{he[1]}{people[0]}{text[he.end(1) + 1 :]}"
    they = next((words for words in ("他们", "他家") if words in text), "")
    named = re.findall(BRANCH, whole.text.partition(text)[0]) if they else []
    return text.replace(they, named[-1], 1) if named else text


_AFTER_THAT = phrase(
    "[，。； ]*(?:另外)?(?:还|又|自己还|顺[便带]|[散开]完?会[以之]?后|会后|之后|然后|接着)[^，。；]*(?:[谈聊学][了过]|[谈聊学][^，。；]{1,4}了)"
)
_EARLY_THAT_DAY = phrase("[上中下]午|早上")
_IN_THE_EVENING, EVENING = phrase("[，； ]*(?:晚上|夜里)"), 18
"""Before that hour, an evening that is over is not today's."""
_LATER_THAT_DAY = phrase(f"[，； ]*{PART}[^，。；]*(?:自学|[谈聊学]了)")


def with_its_day(text: str, whole: Said) -> str:
    """昨天自学仨小时，还和张明谈了心: the day that has been named for the deed before it."""
    is_later = _LATER_THAT_DAY.match(text) and (
        _EARLY_THAT_DAY.search(whole.marks.plain(whole.text.partition(text)[0]))
        or (whole.at.hour < EVENING and _IN_THE_EVENING.match(whole.marks.plain(text)))
    )
    goes_on = (_AFTER_THAT.match(text) or is_later) and not re.search(DAY, text)
    before = whole.text.partition(text)[0] if goes_on else ""
    days = re.findall(DAY, before)
    day = whole.part(days[0]).glance(Tense.PAST) if len(days) == 1 and not Cue.LEAVE.is_in(before) else None
    return f"{days[0]}{text.lstrip('，。； ')}" if day is not None and day < whole.today else text


_TOLD_OF = frozenset({Intent.LOG_ACTIVITY, Intent.LOG_STUDY, Intent.REVOKE})


def _overrules(later: Reading, one: Reading) -> bool:
    """恢复提醒，按错了，关到14号; 6号申请延期，不用了，6号整改完成"""
    pair = one.intent, later.intent
    is_of_it = "item" in one.slots and one.slots["item"] == later.slots.get("item")
    return pair == (Intent.UNMUTE, Intent.MUTE) or (
        is_of_it and pair == (Intent.EXTEND_ITEM, Intent.SUBMIT_ITEM)
    )


def without_overruled(readings: Sequence[Reading], words: str) -> list[Reading]:
    """8号通过，慢着，退回去: what is sent back in the same message has not passed.

    轮训今天一天，参加了: to have been there is of what was told, and no check-in beside it.
    """
    if "签到" not in words and not _TOLD_OF.isdisjoint(one.intent for one in readings):
        readings = [one for one in readings if one != Reading(Intent.CHECK_IN)]
    readings = [
        one
        for at, one in enumerate(readings)
        if not any(_overrules(later, one) for later in readings[at + 1 :])
    ]
    returned = [one.slots.get("item") for one in readings if one.intent is Intent.RETURN_ITEM]
    return [
        one
        for one in readings
        if one.intent is not Intent.VERIFY_ITEM or one.slots.get("item", 0) not in returned
    ]


_DAYS_LISTED = phrase(f"{DAY}(?:[和跟与及、]{DAY}){{1,5}}")


def on_each_day(said: Said, found: list[Reading]) -> list[Reading]:
    """10月15号和11月12号开了支委会，全到: what is told holds of both."""
    if said.questions or len(found) != 1 or not _may_be_repeated(found[0]):
        return found
    slots, days = found[0].slots, [str(one) for one in _days_listed(said)]
    if len(days) < 2 or slots.get("date") not in days:
        return found
    return [Reading(found[0].intent, {**slots, "date": one}) for one in days]


_OF_THEM_ALL = phrase(f"(?:[一总]共|共计|合计|加起来|加一[起块]儿?)(?:自?学习?了?|有|是)*({LENGTH})")
_SEVERAL_DAYS = phrase(
    f"^我?(?:{DAY}[和跟、到至]?{DAY}|[这前近](?:{LENGTH}|{NUMBER}天))，?(?:[一总]共|共计|合计|加)"
)


def without_their_total(said: Said, found: Sequence[Reading]) -> list[Reading]:
    """昨天和前天一共学了三小时: of neither day is it known how long."""
    total = _OF_THEM_ALL.search(said.text)
    studies = [one for one in found if one.intent is Intent.LOG_STUDY]
    are_several = len({one.slots.get("date") for one in studies}) > 1 or said.has(_SEVERAL_DAYS)
    if total is None or not studies or not are_several or said.event():
        return list(found)
    minutes = [one.slots.get("minutes") for one in studies]
    if set(minutes) != {said.marks.value(total[1]).minutes} or "每天" in said.words:
        return list(found)
    said.questions.clear()
    said.ask("请问每天各学了多久？如“周一1小时，周二2小时”。")
    return [reading(one.intent, **{**one.slots, "minutes": None}) if one in studies else one for one in found]


def _may_be_repeated(one: Reading) -> bool:
    """Hours that are told of two days may be those of both together."""
    is_a_service = one.slots.get("activity") == "volunteering" and "minutes" not in one.slots
    return one.intent is Intent.LOG_MEETING or is_a_service


def _days_listed(said: Said) -> list[date]:
    """Days that are past, where they are all that it names; 11月20号和27号 are of one month."""
    found = _DAYS_LISTED.search(said.text)
    marks = re.findall(DAY, found[0]) if found is not None else []
    days: list[date] = []
    for mark in marks if len(marks) == len(re.findall(DAY, said.text)) else ():
        words = said.marks.plain(mark)
        is_bare = bool(days) and words[0].isdigit() and "月" not in words
        day = said.part(mark).glance(Tense.PAST)
        if day is None or day > said.today:
            return []
        if is_bare and days[-1].day < day.day <= monthrange(days[-1].year, days[-1].month)[1]:
            day = days[-1].replace(day=day.day)
        days.append(day)
    return sorted(set(days))


def in_the_same_week(said: Said, found: tuple[Reading, ...]) -> tuple[Reading, ...]:
    """下周三开党员大会，周五上党课: the week that is named first holds for the plans behind it."""
    first, *later = [said.marks.value(one) for one in re.findall(f"{DAY}|{PERIOD}", said.text)] or [None]
    of_a_week = isinstance(first, DaySpan) and first.unit == "week"
    weeks = first.shift if of_a_week else first.week if isinstance(first, Day) else None
    is_bare = all(isinstance(one, Day) and one.weekday and one.week in (None, weeks) for one in later)
    if not weeks or weeks < 1 or not later or not is_bare:
        return found
    begins = monday(said.today) + timedelta(weeks=weeks)
    plans = [one.slots.get("date", "") for one in found if one.intent is Intent.PLAN_MEETING]
    is_headed = said.has(_OF_THAT_WEEK) or (bool(plans) and plans[0] >= str(begins))
    if not is_headed or said.has(_BEFORE_IT):
        return found

    def moved(one: Reading) -> Reading:
        on = (
            date.fromisoformat(one.slots["date"])
            if one.intent is Intent.PLAN_MEETING and "date" in one.slots
            else None
        )
        if on is None or on >= begins:
            return one
        return Reading(one.intent, {**one.slots, "date": str(begins + timedelta(days=on.weekday()))})

    return tuple(map(moved, found))


_OF_THAT_WEEK = phrase(f"^{PERIOD}的?(?:安排|计划|有.个会)[：，]")
_BEFORE_IT = phrase("先|[之会]前|提前|筹备|准备|议程|商量")
"""下周三开大会，周五先开个支委会"""
