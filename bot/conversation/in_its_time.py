"""A deed that is told of a month is of a session in that month, and never of the nearest one [decision 177]."""

from collections.abc import Sequence
from datetime import date, timedelta

from bot import wording
from bot.affairs import leave, leave_requests, plans, study
from bot.affairs.today import is_for
from bot.conversation.by_themselves import noted
from bot.conversation.completing import INSTEAD
from bot.conversation.for_others import shown_first
from bot.conversation.leave_again import REPLACES
from bot.conversation.router import Message
from bot.domain import permissions
from bot.domain.activity import EVENT_NAMES, Event, State
from bot.domain.people import Person
from bot.language.context.time_named import (
    TimeNamed,
    away_from,
    has_the_day_of_something_else,
    is_of_the_week_to_come,
    only_his_reason_has_a_day,
    time_named,
)
from bot.language.intents import NONE_OF_THESE, Asked, Choice, Intent, Reading, Understanding
from bot.language.marking.cues import Cue
from bot.language.marking.deed_cues import DeedCue
from bot.language.marking.said import Said, reading
from bot.language.slots.leave import until_when
from bot.store.work import Work

MOST_OFFERED = 5
_REPORTS = frozenset({Intent.CHECK_IN, Intent.LOG_STUDY, Intent.LOG_MEETING})
_OF_A_LEAVE = frozenset({Intent.APPROVE, Intent.REFUSE, Intent.REVOKE})
_OF_A_DAY = _REPORTS | _OF_A_LEAVE | {Intent.LEAVE, Intent.MAKE_UP, Intent.CANCEL_MEETING, Intent.LOG_TALK}


def in_its_time(message: Message, found: Understanding, work: Work) -> Understanding:
    """As it was, where it names no such time or lies in it."""
    if len(found.readings) != 1 or not _is_open(message, found):
        return found
    (deed,), said = found.readings, message.reader.marked(message.text, message.sender, message.at)
    if "from" in deed.slots:
        return _of_a_stretch_that_is_over(deed, said) or found
    if (on := _day_of(deed)) and on < message.today and has_the_day_of_something_else(said, deed.intent):
        return _which(
            deed, [on, message.today], f"请问是哪一天{'谈' if deed.intent is Intent.LOG_TALK else '学'}的？"
        )
    if deed.intent is Intent.LEAVE and (asked := _of_other_days(message, deed, said, work)):
        return asked
    time = time_named(said, deed.intent)
    if time is None:
        return found
    if deed.intent in _OF_A_LEAVE:
        return _of_that_leave(message, deed, time, work) or found
    if deed.intent is Intent.MAKE_UP:
        return _of_what_he_missed(message, deed, time, work) or found
    if deed.intent is Intent.LOG_STUDY and said.event_code() == Event.FRIDAY_STUDY:
        deed = Reading(deed.intent, {**deed.slots, "event": Event.FRIDAY_STUDY.value})
    return (_of_that_session(message, deed, time, work) if "event" in deed.slots else None) or found


def _is_open(message: Message, found: Understanding) -> bool:
    """Not where it is still asked whose deed it is, or whether it is one."""
    deed, asked = found.readings[0], found.asked
    if deed.intent not in _OF_A_DAY or message.tap is not None or message.quoted:
        return False
    is_in_doubt = asked is not None and (bool(asked.name_into) or NONE_OF_THESE in asked.choices)
    return not is_in_doubt and deed.slots.keys().isdisjoint((INSTEAD, REPLACES))


def _of_a_stretch_that_is_over(deed: Reading, said: Said) -> Understanding | None:
    if (
        deed.intent is not Intent.LEAVE
        or deed.slots.get("to", "~") > str(said.today)
        or not is_of_the_week_to_come(said)
    ):
        return None
    ends = {end: date.fromisoformat(deed.slots[end]) + timedelta(weeks=1) for end in ("from", "to")}
    return Understanding((shown_first(_on(deed, None, **ends)),))


def _of_other_days(message: Message, deed: Reading, said: Said, work: Work) -> Understanding | None:
    """An absence has no end yet; or the meeting is planned for another day than that of his reason."""
    if first := away_from(said):
        return Understanding((_on(deed, None, **{"from": first}),), until_when(first))
    event, on = deed.slots.get("event"), _day_of(deed)
    if (
        event in (None, Event.FRIDAY_STUDY)
        or on is None
        or on < message.today
        or not only_his_reason_has_a_day(said)
    ):
        return None
    planned = _sessions(message, deed, (message.today, on + plans.COMING), work)
    if not planned or on in planned:
        return None
    return _which(
        deed,
        [planned[0], on],
        f"预告的{_its_name(deed)}在{wording.day_of_week(planned[0])}。请问是哪一天请假？",
    )


def _of_that_session(message: Message, deed: Reading, time: TimeNamed, work: Work) -> Understanding | None:
    read, is_study = _day_of(deed), deed.slots["event"] == Event.FRIDAY_STUDY
    if time.meets(message.today, message.today) and not time.is_for_all:
        return None  # 这个月的支委会 is the one at hand
    days = _sessions(message, deed, time.days, work) if time.days else []
    if read and time.meets(read, read) and days in ([], [read]):
        return None
    which = f"请问是{time.words}哪一天的{_its_name(deed)}？"
    if deed.intent is Intent.LEAVE:
        return _away_then(message, deed, time, days, which)
    if deed.intent is Intent.CANCEL_MEETING and time.days and not days:
        return noted(f"{time.words}没有待召开的{_its_name(deed)}，什么也没有取消。")
    if deed.intent is Intent.LOG_MEETING and not is_study:
        return _which(deed, [], which) if time.days is None or _is_a_week(*time.days) else None
    if len(days) == 1:
        return Understanding((shown_first(_on(deed, days[0])),))
    each = Choice("都取消", readings=tuple(_on(deed, on) for on in days))
    return _which(deed, days, which, *[each] * (deed.intent is Intent.CANCEL_MEETING and bool(days)))


def _away_then(
    message: Message, deed: Reading, time: TimeNamed, days: Sequence[date], which: str
) -> Understanding:
    """下个月考试，周五学习请假 may be of the next Friday all the same, so that is offered too."""
    if time.days is None:
        return _which(deed, [], "请问是哪一天请假？几天的话，请说几号到几号。" if time.is_why else which)
    first, last = time.days
    first = max(first, message.today) if last >= message.today else first
    all_of_it = _on(deed, None, to=last, **{"from": first})
    if time.is_for_all or not days:
        return Understanding((shown_first(all_of_it),))
    if time.is_why and (read := _day_of(deed)) and not time.meets(read, read):
        days, which = sorted([read, *days]), "请问是哪一天请假？"
    if len(days) == 1:
        return Understanding((shown_first(_on(deed, days[0])),))
    return _which(deed, days, which, Choice(f"{time.words}都请", readings=(all_of_it,)))


def _of_what_he_missed(message: Message, deed: Reading, time: TimeNamed, work: Work) -> Understanding | None:
    whose = _whose(message, deed)
    if time.days is None or not permissions.may_read_records(message.sender, whose, message.today):
        return None
    event = Event(deed.slots["event"]) if "event" in deed.slots else None
    missed = sorted({one.held_on for one in study.all_missed(work, whose, message.today, event)})
    days = [on for on in missed if time.meets(on, on)]
    if (
        not missed
        or (not days and time.meets(message.today, message.today))
        or days == [_day_of(deed) or missed[-1]]
    ):
        return None
    if not days:
        owed = wording.listed(map(wording.day, missed))
        return _which(
            deed, missed, f"没有找到{time.words}要补的，还没补的是{owed}。请问补的是哪一次？", NONE_OF_THESE
        )
    if len(days) == 1 or message.says(Cue.ALL_OF_THEM):
        return Understanding(tuple(shown_first(_on(deed, on)) for on in days))
    return _which(deed, days, "请问补的是哪一次？")


def _of_that_leave(message: Message, deed: Reading, time: TimeNamed, work: Work) -> Understanding | None:
    """Of those that he has asked for, or is to decide on."""
    by, today, name = message.sender, message.today, deed.slots.get("name")
    if (
        time.days is None
        or not message.says(DeedCue.NAMES_A_LEAVE)
        or (deed.intent is Intent.REVOKE and name)
    ):
        return None
    each = (
        leave.standing(work, by, today - leave.LATELY, today + leave.AHEAD)
        if deed.intent is Intent.REVOKE
        else [one.leave for one in leave_requests.waiting(work, by, today) if one.person.name == name]
    )
    meant = [one for one in each if time.meets(one.start, one.end)]
    if each and not meant and not time.meets(today, today):  # 这周的假 may have been asked for in it
        return noted(f"没有找到{time.words}的这条请假，什么也没有改。请连日子一起再说一遍。")
    if (
        len(meant) == 1 < len(each)
        and "date" not in deed.slots
        and time.meets(meant[0].start, meant[0].start)
    ):
        return Understanding((shown_first(_on(deed, meant[0].start)),))
    return None


def _sessions(message: Message, deed: Reading, time: tuple[date, date], work: Work) -> list[date]:
    """The days of those that it can be of."""
    each = [
        one
        for one in plans.agenda(work, message.house, message.sender.branch, *time)
        if one.event == deed.slots["event"]
    ]
    if deed.intent is Intent.CANCEL_MEETING:
        each = [one for one in each if one.state is State.PLANNED or not one.id]
    elif deed.intent is not Intent.LOG_MEETING:
        each = [one for one in each if is_for(work, one, _whose(message, deed))]
    days = {one.held_on for one in each if one.group in (None, deed.slots.get("group", one.group))}
    return sorted(on for on in days if deed.intent not in _REPORTS or on <= message.today)


def _which(deed: Reading, days: Sequence[date], question: str, *more: Choice) -> Understanding:
    """Of more days than buttons none is offered."""
    choices = (*(Choice(wording.day(on), {"date": str(on)}) for on in days), *more)
    return Understanding((_on(deed, None),), Asked(question, choices * (len(days) <= MOST_OFFERED)))


def _is_a_week(first: date, last: date) -> bool:
    """A meeting for a month or a quarter may be held after it."""
    return first.isocalendar()[:2] == last.isocalendar()[:2]


def _on(deed: Reading, day: date | None, **more: date) -> Reading:
    return reading(deed.intent, **{**deed.slots, "date": day, **more})


def _day_of(deed: Reading) -> date | None:
    return date.fromisoformat(deed.slots["date"]) if "date" in deed.slots else None


def _its_name(deed: Reading) -> str:
    return EVENT_NAMES[Event(deed.slots["event"])]


def _whose(message: Message, deed: Reading) -> Person:
    named = message.roster.member_named(message.sender.branch, deed.slots.get("name", ""), message.today)
    return named or message.sender
