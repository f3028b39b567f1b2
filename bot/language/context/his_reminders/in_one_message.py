"""八点提醒我找病历，哦不对，九点吧; 28号述职，前一天晚上提醒我: one reminder, whose moment stands in several clauses."""

import re
from collections.abc import Sequence
from datetime import date, datetime, time
from typing import NamedTuple

from bot.language.context.his_reminders import moment
from bot.language.context.his_reminders.moment import APART, WHEN, OnlyWhen
from bot.language.exactly.reminding import REMIND_ME, hour_of, note_of, own_reminder
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY, PART, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase

UNSAID = time(9)
_ASKS = phrase(
    f"(?P<before>.*?)[再就记得你请麻烦]*{REMIND_ME}(?:一?[下声](?!班))?(?P<when>{WHEN}*)(?P<note>.*)"
)
_AT_ITS_END = phrase(f"{WHEN}+(?:的时候|左右)?$")
_COUNTED = phrase(
    f"(?P<of>.*?)的?(?:{APART})(?P<when>(?:{PART}|{TIME}|[上下]班[前时]?|[早晚])*)(?:就行|就好|吧)?"
)
_IS_NO_NOTE = phrase("(?:就?[行好]了?|[吧啊哈呗的])*")


class OwnReminder(NamedTuple):
    at: datetime
    note: str


def worked_out(said: Said) -> OwnReminder | None:
    """None where the clause that asks for it says all, and no other time, or several are wanted."""
    each = moment.clauses(said)
    asking = [
        (at, found)
        for at, one in enumerate(each)
        if (found := _ASKS.fullmatch(one)) and not _IS_NO_NOTE.fullmatch(found["note"])
    ]
    if len(asking) != 1 or said.asks:
        return None
    ((at, asks),) = asking
    if len(each) == 1 or moment.wants_one_more(each):
        return _of_another_time(said, asks) if len(each) == 1 else None
    return _counted(said, each, at, asks) or _put_right(said, each, at, asks)


def _of_another_time(said: Said, asks: re.Match[str]) -> OwnReminder | None:
    """早上八点半提醒我下午有学习: the afternoon is that of its matter."""
    before, matter = said.aside().part(f"{asks['before']}提醒我"), said.part(asks["when"] + asks["note"])
    if (
        before.time() is None
        or not re.match(PART, asks["when"])
        or matter.time()
        or re.search(REMIND_ME, matter.text)
    ):
        return None
    when = own_reminder(before)
    at = datetime.combine(when["date"], time.fromisoformat(when["time"]), said.at.tzinfo)
    return OwnReminder(at, note_of(matter))


def _put_right(said: Said, each: Sequence[str], at: int, asks: re.Match[str]) -> OwnReminder | None:
    first = _AT_ITS_END.search(asks["before"])
    own = said.aside().part((first[0] if first else "") + asks["when"])
    so_far, is_changed, has_objected, note = None, False, False, [asks["note"]]
    for place, clause in enumerate(each):
        when = (OnlyWhen(None, own) if own.text else None) if place == at else moment.only_when(said, clause)
        if when is None and place != at:
            has_objected = has_objected or (so_far is not None and moment.objects(clause))
        elif when and so_far is None and when.apart is None:
            so_far = _as_named(when.named)
        elif (
            when
            and so_far
            and (has_objected or (place > at and (when.is_rather or moment.has_put_it_right(said))))
        ):
            so_far, is_changed = when.instead_of(so_far), True
        elif when:
            return None
        note += [clause] if place > at and not (when or has_objected or is_changed) else []
    words = note_of(said.part("，".join(note).removesuffix("的")))
    return OwnReminder(so_far, words) if so_far and is_changed and words else None


def _as_named(when: Said) -> datetime:
    hour = hour_of(when)
    day = when.glance(Tense.FUTURE) or when.today
    return datetime.combine(day, time.fromisoformat(hour) if hour else UNSAID, when.at.tzinfo)


def _counted(said: Said, each: Sequence[str], at: int, asks: re.Match[str]) -> OwnReminder | None:
    """From a day that another clause names."""
    heads = [asks["before"] if place == at else one for place, one in enumerate(each)]
    counted = [(place, found) for place, one in enumerate(heads) if (found := _COUNTED.fullmatch(one))]
    if len(counted) != 1 or re.search(f"{DAY}|{TIME}", counted[0][1]["of"]) or asks["when"]:
        return None
    ((place, found),) = counted
    alone = {n: when for n, one in enumerate(heads) if n != place and (when := moment.only_when(said, one))}
    hours = [one.named for n, one in alone.items() if n > place and one.named.first(DAY) is None]
    told = [said.aside().part(one) for n, one in enumerate(each) if n not in (at, place)]
    begins, apart = _occasion(told, found["of"]), moment.how_far(said, found)
    if begins is None or apart is None:
        return None
    day, its_hour = begins
    hour = its_hour if apart.seconds else hour_of(hours[-1] if hours else said.part(found["when"]))
    if apart.seconds and hour is None:
        return None
    moment_meant = datetime.combine(day, time.fromisoformat(hour) if hour else UNSAID, said.at.tzinfo) + apart
    words = note_of(said.part(asks["note"]))
    return OwnReminder(moment_meant, words) if words else None


_IS_NOT_IT = phrase("不(?:参加|用管|去|算|管)|取消|上[个次回]|打算|才回")
_MOVED_TO = phrase("^.*[挪改推延换调][到成为至]")
_FROM_ITS_END = phrase("结束|散|回来|完")
_ENDS_AT = phrase(f"(?:到|至)({TIME})|({TIME})(?:结束|散)")


def _occasion(told: Sequence[Said], of: str) -> tuple[date, str | None] | None:
    """That which is called so again; else the only one that is still to come."""
    dated = [
        (one, day)
        for one in (one.part(_MOVED_TO.sub("", one.text)) for one in told if not _IS_NOT_IT.search(one.words))
        if (day := _its_day(one, is_its_end=bool(_FROM_ITS_END.search(of)))) and day >= one.today
    ]
    pairs = {of[at : at + 2] for at in range(len(of) - 1)}
    called = [one for one in dated if any(pair in one[0].text for pair in pairs)] or dated
    if len({day for _, day in called}) != 1:
        return None
    clause, day = called[0]
    if _FROM_ITS_END.search(of):
        ends = next(filter(None, (_ENDS_AT.search(one.text) for one in told)), None)
        return day, ends and hour_of(clause.part(ends[1] or ends[2]))
    return day, hour.at if (hour := clause.time()) else None


def _its_day(clause: Said, *, is_its_end: bool) -> date | None:
    days = re.findall(DAY, clause.text)
    return clause.part(days[-1 if is_its_end else 0]).glance(Tense.FUTURE) if days else None
