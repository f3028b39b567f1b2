"""What he has just recorded, or asked for, tells which day and which record his next words are of [decision 90]."""

from datetime import date

from bot.affairs import leave
from bot.affairs.plans import agenda
from bot.affairs.today import is_for, on_now
from bot.conversation.by_themselves import noted
from bot.conversation.completing import JUST
from bot.conversation.for_others import shown_first
from bot.conversation.last_exchange import words_before
from bot.conversation.last_question import asked_last
from bot.conversation.leave_again import REPLACES
from bot.conversation.own_record import last_meeting, record_shown
from bot.conversation.router import Message
from bot.conversation.spoken_of import before_his_eyes, shown_before_the_notice
from bot.conversation.todays_meeting import of_today
from bot.domain.activity import THERE, Event, State
from bot.domain.ledger import Service
from bot.language.context import just_before, replies
from bot.language.intents import Intent, Reading, Understanding
from bot.language.marking.days import Tense, in_the_week_of
from bot.language.marking.said import Said, reading
from bot.language.slots.reports import what_lacks
from bot.language.weighed.reasons import reason
from bot.store.entry import OwnRecord
from bot.store.work import Work

_DAYS = ("date", "from", "to")


def in_the_same_week(message: Message, alone: Understanding, said: Said, work: Work) -> Understanding | None:
    """周四周五也请, after a leave of next week; it is shown."""
    if not _are_all(alone, Intent.LEAVE) or not just_before.asks_for_more_days(said):
        return None
    own = _just(message, work) if just_before.bare_weekdays(said) else None
    if own is None or own.leave is None:
        return None
    moved = tuple(_in_that_week(one, own.leave.end) for one in alone.readings)
    is_ahead = all(
        one.slots[name] >= str(message.today) for one in moved for name in _DAYS if name in one.slots
    )
    return Understanding(tuple(map(shown_first, moved))) if moved != alone.readings and is_ahead else None


def _in_that_week(one: Reading, week: date) -> Reading:
    days = {name: date.fromisoformat(one.slots[name]) for name in _DAYS if name in one.slots}
    moved = {name: str(in_the_week_of(week, day.isoweekday())) for name, day in days.items()}
    return Reading(one.intent, {**one.slots, **moved})


def a_day_of_his_leave(
    message: Message, alone: Understanding, said: Said, work: Work
) -> Understanding | None:
    """周五的假取消, where he has leave on one Friday, and not on the next that comes."""
    weekdays = just_before.bare_weekdays(said) if _is_only(alone, Intent.REVOKE) else set()
    if len(weekdays) != 1 or "name" in alone.readings[0].slots or not message.particulars.is_of_leave:
        return None
    standing = leave.standing(work, message.sender, message.today, message.today + leave.AHEAD)
    days = [
        day
        for one in standing
        if one.start < one.end
        for day in map(
            date.fromordinal, range(max(one.start, message.today).toordinal(), one.end.toordinal() + 1)
        )
        if day.isoweekday() in weekdays
    ]
    (told,) = alone.readings
    if len(days) != 1 or any(
        str(one.start) <= told.slots.get("date", "") <= str(one.end) for one in standing
    ):
        return None
    return Understanding((Reading(told.intent, {**told.slots, "date": str(days[0])}),))


def for_the_other_session(
    message: Message, alone: Understanding, _said: Said, work: Work
) -> Understanding | None:
    """学习的假取消, of a whole day's leave: that from the day's other meeting stays, and is shown."""
    if not _is_only(alone, Intent.REVOKE) or not message.particulars.is_of_leave:
        return None
    told, by = alone.readings[0].slots, message.sender
    standing = leave.standing(work, by, message.today, message.today + leave.AHEAD) if "event" in told else []
    if "name" in told or len(standing) != 1 or standing[0].event or standing[0].start < standing[0].end:
        return None
    (one,) = standing
    sessions = agenda(work, message.house, by.branch, one.start, one.end)
    events = {
        each.event
        for each in sessions
        if (each.state is State.PLANNED or not each.id) and is_for(work, each, by)
    }
    if told.get("date", str(one.start)) != str(one.start) or told["event"] not in events or len(events) != 2:
        return None
    stays = next(event for event in events if event != told["event"])
    return Understanding(
        (reading(Intent.LEAVE, date=one.start, event=stays.value, reason=one.reason, **{REPLACES: one.id}),)
    )


def on_that_day_then(message: Message, said: Said, work: Work) -> Understanding | None:
    """说错了，是明天, after he was told that the day needs no leave."""
    day = just_before.only_another_day(said)
    if not day or not replies.needs_no_leave(shown_before_the_notice(message, work)):
        return None
    before = message.reader.closely(words_before(message, work), message.sender, message.at)
    if not _is_only(before, Intent.LEAVE):
        return noted("还没有登记。请把请假的话连日子再说一遍。")
    kept = {name: one for name, one in before.readings[0].slots.items() if name in ("name", "reason")}
    return Understanding((shown_first(reading(Intent.LEAVE, **kept, date=day)),))


def on_the_same_day(message: Message, alone: Understanding, said: Said, work: Work) -> Understanding | None:
    """党员大会也开了, 郑一帆也谈了: after one of yesterday."""
    own = _just(message, work) if len(alone.readings) == 1 and just_before.tells_of_one_more(said) else None
    day = _day_of(own).get(alone.readings[0].intent) if own is not None else None
    if own is None or day in (None, message.today):
        return None
    (told,) = alone.readings
    if told.intent is Intent.LOG_STUDY and "minutes" not in told.slots:
        return None  # it tells more of the one that he has logged
    if told.slots.get("event") in (Event.FRIDAY_STUDY, own.activity.event if own.activity else ""):
        return None
    return Understanding((shown_first(Reading(told.intent, {**told.slots, "date": str(day)})),), alone.asked)


def _day_of(own: OwnRecord) -> dict[Intent, date]:
    """By what would be another one of its kind."""
    held = own.activity if own.kind == "activity" and own.activity and own.activity.due else None
    days = {
        Intent.LOG_MEETING: held and held.held_on,
        Intent.LOG_TALK: own.talk and own.talk.on,
        Intent.LOG_STUDY: own.study.on if own.study and own.study.make_up_for is None else None,
        Intent.LOG_ACTIVITY: next((one.on for one in own.books if isinstance(one, Service)), None),
    }
    return {intent: day for intent, day in days.items() if day}


def of_the_same_deed(message: Message, said: Said, work: Work) -> Understanding | None:
    """赵磊也参加了, of a talk; 周日也去了, of a service; 学了一个半小时, of the branch's study."""
    fits = (
        just_before.was_there_too,
        just_before.went_again,
        just_before.only_how_long_it_took,
        just_before.adds_a_day,
    )
    own = _just(message, work) if any(one(said) for one in fits) else None
    if own is None:
        return None
    service = next((one for one in own.books if isinstance(one, Service)), None)
    if own.talk is not None and just_before.was_there_too(said) and said.known():
        told = reading(Intent.LOG_TALK, date=own.talk.on, names=[one.name for one in said.known()])
    elif service is not None and just_before.went_again(said) and (day := said.glance(Tense.PAST)):
        kept = {"activity": service.kind.value, "topic": service.topic}
        told = reading(Intent.LOG_ACTIVITY, **kept, date=day, minutes=said.minutes())
    elif Intent.LOG_STUDY in _day_of(own) and just_before.adds_a_day(said):
        day = said.glance(Tense.PAST)
        alone = (day is not None and said.calendar.is_study_friday(day)) or None
        told = reading(Intent.LOG_STUDY, date=day, minutes=said.minutes(), alone=alone)
    elif own.activity and Intent.LOG_MEETING in _day_of(own) and just_before.only_how_long_it_took(said):
        told = reading(Intent.AMEND, record=own.activity.id, minutes=said.minutes())
    else:
        return None
    return Understanding((shown_first(told),))


def away_from_this_one(message: Message, said: Said, work: Work) -> Understanding | None:
    """于到出差了, while the study is on; 加上张明, after today's leaves: that is his leave, and no report of all."""
    adds = just_before.adds_one_who_is_away(said)
    if not message.sender.offices or not (adds or just_before.only_why_one_is_away(said)) or not said.known():
        return None
    asked, shown = asked_last(message, work), before_his_eyes(message, work)
    is_of_leaves = asked is not None and asked.slots.get("duty") == "leave" and not _just(message, work)
    if replies.suggests_a_report(shown) or (adds and not is_of_leaves):
        return None
    now = on_now(work, message.house, message.sender, message.at)
    days = asked.slots.get("period", {}) if asked is not None and adds else {}
    if len(now) != 1 or now[0].due is not None or set(days.values()) - {str(message.today)}:
        return None
    who, marks = said.known()[0], work.records.attendance(now[0].id) if now[0].id else []
    if who.branch != message.sender.branch or any(
        one.account == who.account and one.presence in THERE for one in marks
    ):
        return None
    session = {"event": now[0].event.value, "date": message.today}
    return Understanding((shown_first(reading(Intent.LEAVE, name=who.name, reason=reason(said), **session)),))


def a_report_after_all(
    message: Message, alone: Understanding, said: Said, work: Work
) -> Understanding | None:
    """地点三楼，主题学党章，全到, where no record has been spoken of: none is put right by it."""
    if [one.intent for one in alone.readings] != [Intent.AMEND] or not message.sender.offices:
        return None
    told = alone.readings[0].slots.keys()
    is_whole = len(told & {"place", "topic", "time"}) > 1 and not told.isdisjoint(
        ("present", "leave", "absent")
    )
    if not is_whole or "event" in told or said.names_a_day() or just_before.changes_something(said):
        return None
    if last_meeting(message, work, JUST) or record_shown(message, work, JUST):
        return None
    report = Reading(Intent.LOG_MEETING, {**alone.readings[0].slots, "date": str(message.today)})
    return of_today(message, Understanding((report,), what_lacks(report, message.branch)), work)


def _just(message: Message, work: Work) -> OwnRecord | None:
    return work.own.last(message.sender.account, message.at - JUST)


def _are_all(alone: Understanding, intent: Intent) -> bool:
    return alone.asked is None and {one.intent for one in alone.readings} == {intent}


def _is_only(alone: Understanding, intent: Intent) -> bool:
    return len(alone.readings) == 1 and _are_all(alone, intent)
