"""全到, 三个都开了: a report that names no meeting is of those that are on today."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import date

from bot import wording
from bot.affairs.meetings import expected
from bot.affairs.today import to_report
from bot.conversation.for_others import shown_first
from bot.conversation.just_said import JUST
from bot.conversation.own_record import last_meeting
from bot.conversation.router import Message
from bot.conversation.spoken_of import before_his_eyes
from bot.domain import permissions
from bot.domain.activity import Activity, Event, State
from bot.language.cards.card_matters import SIGNED_IN, only_as_signed_in
from bot.language.context import replies
from bot.language.context.of_that_meeting import only_tells_who_was_on_leave
from bot.language.context.referring import of_this_day
from bot.language.intents import Choice, Intent, Reading, Slots, Understanding
from bot.language.marking.cues import Cue
from bot.language.marking.days import Tense
from bot.language.marking.deed_cues import DeedCue
from bot.language.marking.said import Said
from bot.language.marking.turns import CLAUSE
from bot.language.slots.reports import read_report, what_lacks
from bot.store.work import Work


def of_today(message: Message, understanding: Understanding, work: Work) -> Understanding:
    """A report that names no meeting is of the one that is on; of several it is asked."""
    asked = understanding.asked
    if asked is None or asked.lacks != "event":
        return understanding
    reading = understanding.readings[0]
    if reading.intent is not Intent.LOG_MEETING or "date" not in reading.slots:
        return understanding
    if (on := date.fromisoformat(reading.slots["date"])) != message.today:
        return _of_that_day(message, reading, on, work) or understanding
    due = reading.slots.get("due")
    held = to_report(work, message.house, message.sender, message.at, due if isinstance(due, int) else None)
    lectures = [one for one in held if one.event is Event.PARTY_LECTURE]
    held = lectures if lectures and message.says(DeedCue.LECTURE_IS_OVER) else held
    of_all = message.says(Cue.ALL_MEETINGS) or (len(held) == 2 and message.says(Cue.BOTH_MEETINGS))
    if len(held) == 1 or (held and of_all):
        each = tuple(Reading(reading.intent, {**reading.slots, **slots_of(one)}) for one in held)
        return Understanding(each, what_lacks(each[0], message.branch))
    offered = tuple(Choice(wording.event_name(one.event, one.group), slots_of(one)) for one in held)
    return Understanding(understanding.readings, replace(asked, choices=offered or asked.choices))


def _of_that_day(message: Message, told: Reading, on: date, work: Work) -> Understanding | None:
    """昨天的会按计划开了: the one that was planned for then, and is not logged yet."""
    then = work.records.on_day(message.sender.branch, on) if on < message.today else []
    planned = [one for one in then if one.state is State.PLANNED and one.event is not Event.FRIDAY_STUDY]
    if (
        len(planned) != 1
        or "due" in told.slots
        or not message.particulars.names("的会", "那个会", "按计划", "如期")
    ):
        return None
    named = message.reader.marked(message.text, message.sender, message.at).known()
    if not permissions.may_log(message.sender, planned[0], message.today) or set(named).difference(
        expected(work, planned[0])
    ):
        return None
    whole = Reading(told.intent, {**told.slots, **slots_of(planned[0])})
    return Understanding((whole,), what_lacks(whole, message.branch))


def asks_which_of_today(found: Understanding, today: date) -> bool:
    """It is only asked which of today's meetings he reports: none that he was reminded of."""
    asked = found.asked
    return (
        asked is not None
        and asked.lacks == "event"
        and any(one.slots.get("date") == str(today) for one in asked.choices)
    )


def slots_of(session: Activity) -> Slots:
    slots = {"event": session.event.value, "group": session.group, "date": session.held_on.isoformat()}
    return {name: value for name, value in slots.items() if value is not None}


def as_they_signed_in(message: Message, said: Said, work: Work) -> Understanding | None:
    """结束了，就按签到的登记; 剩下的都记缺席: of the one meeting that is on, by who has signed in."""
    if not message.sender.offices or not only_as_signed_in(said):
        return None
    held = [
        one
        for one in to_report(work, message.house, message.sender, message.at, None)
        if said.event_code() in (None, one.event)
    ]
    if len(held) != 1:
        return None
    return Understanding(
        (Reading(Intent.LOG_MEETING, {**slots_of(held[0]), "present": "all", SIGNED_IN: True}),)
    )


def by_who_signed_in(
    message: Message, said: Said, asked: Sequence[Reading], work: Work
) -> tuple[Reading, ...]:
    """不是都签了到的嘛，就按签到的算: of who is asked who came to the one meeting that is on."""
    if [one.intent for one in asked] != [Intent.LOG_MEETING] or "present" in asked[0].slots or said.known():
        return ()
    if message.particulars.names("主题", "内容", "学的", "不对"):
        return ()
    told = asked[0].slots
    held = next(
        filter(
            None, (as_they_signed_in(message, one, work) for one in map(said.part, CLAUSE.findall(said.text)))
        ),
        None,
    )
    is_that_one = held is not None and all(
        told.get(name) in (None, held.readings[0].slots.get(name)) for name in ("date", "event")
    )
    return (Reading(Intent.LOG_MEETING, {**held.readings[0].slots, **told}),) if held and is_that_one else ()


def of_one_still_open(message: Message, alone: Understanding, said: Said, work: Work) -> Understanding | None:
    """今天学习郑一帆其实来了; 张明下午是去开庭了: while today's is not logged, no record of another day is put right."""
    if [one.intent for one in alone.readings] != [Intent.AMEND] or not message.sender.offices:
        return None
    told, today = alone.readings[0].slots, message.today
    is_of_today = said.glance(Tense.PAST) == today if said.names_a_day() else of_this_day(said)
    is_of_today = is_of_today and not said.says(Cue.THE_ONE_BEFORE)
    if not is_of_today or any(
        one.due is not None for one in work.records.on_day(message.sender.branch, today)
    ):
        return None
    held = [
        one
        for one in to_report(work, message.house, message.sender, message.at, None)
        if one.held_on == today
    ]
    meant = [one for one in held if said.event_code() in (None, one.event)]
    if len(meant) != 1 or last_meeting(message, work, JUST) is not None:
        return None
    session, rest = {"event": meant[0].event.value, "date": str(today)}, told.keys() - {"event", "date"}
    if rest == {"names"}:
        return Understanding((Reading(Intent.CHECK_IN, {**session, "names": told["names"]}),))
    if rest == {"leave"} and isinstance(told["leave"], list):
        return Understanding(
            tuple(shown_first(Reading(Intent.LEAVE, {**session, **one})) for one in told["leave"])
        )
    return None


def as_he_was_asked_to(message: Message, said: Said, work: Work) -> Understanding | None:
    """周五学习 孙涛请假, the very words that the reminder to log it suggests, is a report and asks for no leave."""
    if not message.sender.offices or not only_tells_who_was_on_leave(said):
        return None
    if not replies.suggests_a_report(before_his_eyes(message, work)):
        return None
    found = read_report(said, surely=True)
    return Understanding(tuple(found), next(iter(said.questions), None)) if found else None
