"""The values that a message brings to what waits: every matter says which it takes, the marks say which there are."""

import re
from collections.abc import Callable, Iterable, Mapping
from datetime import date, timedelta

from bot.language.cards import new_names
from bot.language.cards.card_matters import who_is_to_lecture
from bot.language.cards.card_words import in_words, new_words
from bot.language.cards.correction_changes import changed_correction
from bot.language.cards.days_off import days_off
from bot.language.cards.meeting_changes import changed_meeting, with_topic
from bot.language.cards.new_values import at_night, new_event, new_place, new_time, what_is_new
from bot.language.intents import Intent, Reading, Slots, Values
from bot.language.marking import away
from bot.language.marking.branches import ALL
from bot.language.marking.days import Tense
from bot.language.marking.items import as_days, as_items, numbered
from bot.language.marking.marks import BRANCH, DAY, EVENT, NUMBER, PERIOD
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots import activities, desk
from bot.language.slots.changes import in_that_week
from bot.language.slots.eves import eve
from bot.language.slots.fills import NAMES_ITEMS
from bot.language.slots.findings import fault_instead, severity_of
from bot.language.slots.gathering import gathering, with_gathering
from bot.language.slots.inspection import of_all_branches
from bot.language.slots.near_it import day_it_was
from bot.language.slots.pledging import new_step
from bot.language.slots.restating import (
    new_minutes,
    new_number,
    new_points,
    shifted,
    speaks_of_hours,
)
from bot.language.slots.topics import take_topic
from bot.language.slots.whose_leave import without_messengers
from bot.language.weighed.reasons import reason

Take = Callable[[Said, Slots], Values]
"""What a message says of one thing, as slots; nothing where it says nothing."""

FREE: Mapping[str, frozenset[Intent]] = {
    "topic": frozenset(
        {Intent.LOG_STUDY, Intent.MAKE_UP, Intent.PLAN_MEETING, Intent.LOG_ACTIVITY, Intent.OPEN_INSPECTION}
    ),
    "place": frozenset({Intent.PLAN_MEETING, Intent.MOVE_MEETING}),
    "text": frozenset({Intent.ADD_FINDING}),
    "note": frozenset({Intent.OBJECT_ITEM, Intent.RETURN_ITEM, Intent.SUBMIT_ITEM, Intent.REFUSE}),
}
"""Slots that hold the words as they were said, and the matters that have them."""
_INSTEAD = ({"date", "from", "to"}, {"days", "until", "due_on"}, {"present", "unpaid"})
"""One day or a stretch of them, a term or its end: what is said takes the place of the other."""
_BESIDE_AN_ANSWER = (
    "time", "due_on", "days", "reason", "minutes", "severity", "event", "place", "period",
)  # fmt: skip

_ANOTHER_RECORD = phrase(f"{DAY}(?:开的)?那[次回场条]")
"""是7号那次: which record is put right."""


def filled(said: Said, reading: Reading, wanted: Iterable[str] = ()) -> Reading:
    """The reading with what the message says of it; the same slots where it says nothing that fits.

    Args:
        wanted: the slots that a question asked for; none where a card is corrected.
    """
    asked_for = tuple(wanted)
    if reading.intent is Intent.LOG_MEETING:
        return Reading(reading.intent, changed_meeting(said, reading.slots, asked_for))
    if reading.intent is Intent.AMEND:
        if other := _ANOTHER_RECORD.search(what_is_new(said, reading.slots).text):
            return Reading(reading.intent, {**reading.slots, **day_it_was(said.part(other[0]), {})})
        return Reading(reading.intent, changed_correction(said, reading.slots))
    said = said.with_departments() if _branch in _TAKES.get(reading.intent, ()) else said
    new = what_is_new(_with_items(said, reading), reading.slots)
    told: Values = {}
    plans = reading.intent is Intent.PLAN_MEETING
    gather, new = gathering(new, reading.slots.get("time", "")) if plans else ("", new)
    for take in _TAKES.get(reading.intent, ()):
        told |= take(new if take is _topic else _beside_its_topic(new), {**reading.slots, **told})
    if gather:
        told["place"] = with_gathering(told.get("place") or reading.slots.get("place", ""), gather)
    if not asked_for:
        whole_title = told.get("topic", "")
        told |= _restated(new, reading)
        told |= {"topic": whole_title} if whole_title.startswith(f"{told.get('topic')}，") else {}
    if reading.intent is Intent.LEAVE and "name" in (*asked_for, *reading.slots):
        told |= new_names.person(without_messengers(new), reading.slots)
    if reading.intent is Intent.MOVE_MEETING and "to" in asked_for and "date" in told:
        told["to"] = told.pop("date")  # the day that it was planned for is known to who has asked
    if "item" in asked_for:
        told = _item(new, {}) or told
    if reading.intent is Intent.LEAVE and "reason" in asked_for and (why := reason(new)) is not None:
        told = {"reason": why}
    answers = {name: value for name, value in told.items() if name in asked_for or name in ("from", "to")}
    free = next((slot for slot in asked_for if reading.intent in FREE.get(slot, ())), None)
    if free is not None and not answers:
        answers = {free: in_words(said)}
    if answers:  # 下周二下午三点, where the day was asked for
        answers |= {name: told[name] for name in _BESIDE_AN_ANSWER if name in told}
    if reading.intent is Intent.MOVE_MEETING:  # its `to` is no end of a stretch: the day as planned stays
        return Reading(reading.intent, {**reading.slots, **(answers or told)})
    return Reading(reading.intent, _laid_over(reading.slots, answers or told))


def _restated(said: Said, card: Reading) -> Values:
    """What any card may have wrong: which problem it is of, and its free words."""
    told: Values = {}
    if "item" in card.slots and numbered(said):
        told["item"] = numbered(said)[0]
    for slot in ("note", "topic", "text"):
        if (slot in card.slots or card.intent in FREE[slot]) and "加" not in said.text[:8]:
            told |= new_words(said, slot)
    return told


def _with_items(said: Said, card: Reading) -> Said:
    """是9号，不是8号: problems, unless the card has a day that may be meant and its own number is not said."""
    if "item" not in card.slots:
        return said if card.intent in NAMES_ITEMS else as_days(said)
    of_items = as_items(said)
    has_days = card.intent in (Intent.EXTEND_ITEM, Intent.PLAN_ITEM, Intent.APPROVE)
    return said if has_days and card.slots["item"] not in numbered(of_items) else of_items


def _laid_over(before: Slots, told: Values) -> Values:
    gone = set().union(*(group for group in _INSTEAD if group & set(told)))
    return {name: value for name, value in before.items() if name not in gone} | told


def _day(slot: str, tense: Tense = Tense.FUTURE) -> Take:
    def take(said: Said, _: Slots) -> Values:
        day = said.session_day(said.event(), tense)
        return {} if day is None else {slot: day.isoformat()}

    return take


def _day_of_a_term(said: Said, slots: Slots) -> Values:
    return _day("date", Tense.FUTURE if slots.get("what") == "extended" else Tense.PAST)(said, slots)


_TO_ANOTHER_DAY = phrase(f"[改挪推换][到成为在]?(?={DAY})")
"""A day before it tells why."""


def _planned_for(said: Said, slots: Slots) -> Values:
    """改周四吧: a bare weekday is one of the week that the meeting was planned for."""
    moved = shifted(said, slots["date"]) if "date" in slots and not said.has(_TO_ANOTHER_DAY) else None
    if moved is not None:
        return {"date": moved}
    said = said.part(_TO_ANOTHER_DAY.split(said.text)[-1])
    found, target = _day("date")(said, slots), said.first(DAY)
    if target is None or not found or "date" not in slots:
        return found
    planned, day = date.fromisoformat(slots["date"]), date.fromisoformat(found["date"])
    there = in_that_week(said, target, planned, day)
    beside = target.beside(planned) if target.is_bare and target.day else None
    if beside is not None and beside > said.today and abs(beside - planned) < abs(day - planned):
        there = beside  # 1月20号 ‖ 改成21日
    return {"date": there.isoformat()} if there is not None else found


def _new_day(said: Said, slots: Slots) -> Values:
    """往后推两天: of a meeting that is moved; before that is known, the day it was planned for."""
    length = said.length()
    if "date" not in slots:
        return _day("date")(said, slots)
    if "to" in slots and length is None and said.first(DAY) is None and said.first(PERIOD) is None:
        return {}  # 是周五学习 names the meeting, and not the day it is moved to
    if length is None or not length.days:
        there = _planned_for(said, {"date": slots["to"]}) if "to" in slots and not length else {}
        return {"to": there["date"]} if there else _day("to")(said, slots)
    planned = date.fromisoformat(slots["date"]).toordinal()
    by = -length.days if "提前" in said.text else length.days
    return {"to": date.fromordinal(planned + by).isoformat()}


_TOO_SHORT = phrase("[^，。]*太(?:紧|短|长|久|赶|急)了?[，。 ]")
"""10天太紧了: what is wrong is no new term."""


_OF_A_MEETING = phrase(f"{DAY}(?=那[次场回]|的?{EVENT}(?!之?前))")
"""11月18日那次: the day of what was found."""
_BEFORE = phrase(f"({DAY})(?:之前|以前|前)")
"""24号之前吧，别拖到年底: the limit is the day before which it is to be done."""


def _term(slot: str) -> Take:
    """给一个礼拜, 放宽到月底: how long there is for a problem, or until when."""

    def take(said: Said, _: Slots) -> Values:
        said = said.part(_OF_A_MEETING.sub("", _TOO_SHORT.sub("", said.text)))
        limit = _BEFORE.search(said.text)
        last = said.resolve(said.marks.value(limit[1]), Tense.FUTURE) if limit is not None else None
        if last is not None:
            return {slot: last.isoformat()}
        length = said.length()
        if length is not None and length.workdays and slot == "due_on":
            return {slot: said.calendar.add_workdays(said.today, length.workdays).isoformat()}
        days = (length.days or length.workdays) if length is not None else None
        days = days or (said.first(NUMBER) if len(said.text) == 1 else None)
        if not days and (before := eve(said, said.words)):
            return {slot: before.isoformat()}
        return {"days": days} if days else _day(slot)(said, {})

    return take


def _time(said: Said, slots: Slots) -> Values:
    time = new_time(said, slots)
    return {} if time is None else {"time": time}


def _place(said: Said, slots: Slots) -> Values:
    where = new_place(said, slots)
    return {} if where is None else {"place": where}


_CALLED_ITS_TOPIC = phrase("(?:主题|题目|内容|议题)(?:改?[是为成]|：)[^，。； ]+")


def _beside_its_topic(said: Said) -> Said:
    """主题是年底谈心交流 names no day."""
    return said.part(_CALLED_ITS_TOPIC.sub("", said.text))


def _topic(said: Said, slots: Slots) -> Values:
    topic, _rest = take_topic(said)
    who = {person.name for person in said.named()}  # 主讲是许立新 says nothing of what it is about
    return {} if topic is None or topic.text in who else {"topic": with_topic(said.words, slots, topic.text)}


def _lecturer(said: Said, _: Slots) -> Values:
    return {"lecturer": name} if (name := who_is_to_lecture(said)) else {}


def _reason(said: Said, slots: Slots) -> Values:
    """莫写公务，私事: another one than on the card, where several are named."""
    named = [away.reason(words) for words in (said.words, *re.split("[，。； ]", said.words))]
    why = next((one for one in named if one is not None and one != slots.get("reason")), named[0])
    return {} if why is None else {"reason": why.value}


def _event(said: Said, _: Slots) -> Values:
    code = said.event_code()
    return {} if code is None else {"event": code}


_IN_ITS_TOPIC = phrase(
    f"^[^{EVENT[1:-1]}]*(?:内容|议题|主题|题目)[^{EVENT[1:-1]}]*{EVENT}[^，。 {EVENT[1:-1]}]{{3,}}$"
)


def _kind(said: Said, slots: Slots) -> Values:
    """What a meeting is about is no other kind of meeting."""
    code = None if said.has(_IN_ITS_TOPIC) else new_event(take_topic(said)[1], slots)
    return {} if code is None else {"event": code}


def _group(said: Said, _: Slots) -> Values:
    group = said.group()
    return {} if group is None else {"group": group}


def _branch(said: Said, _: Slots) -> Values:
    return {} if said.first(BRANCH) is None else {"branch": said.branch_name()}


def _scope(said: Said, slots: Slots) -> Values:
    return {"branch": ALL} if of_all_branches(said) else _branch(said, slots)


def _month(said: Said, _: Slots) -> Values:
    return {} if said.first(PERIOD) is None else {"period": said.span(Tense.PAST)}


def _indicator(said: Said, _: Slots) -> Values:
    return {} if said.by_id() is None else {"indicator": said.by_id()}


def _item(said: Said, _: Slots) -> Values:
    numbers = numbered(as_items(said)) or [int(one) for one in [new_number(said, None, 1)] if one]
    return {"item": numbers[0]} if numbers else {}


def _last_number(slot: str, least: int = 0, most: int = 1000) -> Take:
    def take(said: Said, slots: Slots) -> Values:
        number = new_number(said, slots.get(slot), least, most)
        return {} if number is None else {slot: number}

    return take


def _heads(said: Said, slots: Slots) -> Values:
    return {} if speaks_of_hours(said) else _last_number("count", 1)(said, slots)


def _severity(said: Said, slots: Slots) -> Values:
    named = (severity_of(words) for words in re.split("[，。； ]", said.words))
    severity = next((one for one in named if one not in (None, slots.get("severity"))), None)
    return {} if severity is None else {"severity": severity}


def _activity(said: Said, _: Slots) -> Values:
    kind = activities.kind_named(said)
    return {"activity": kind} if kind else {}


def _document(said: Said, _: Slots) -> Values:
    return next(({"document": one.slots["document"]} for one in desk.documents(said)), {})


def _silence(said: Said, pause: Slots) -> Values:
    if "from" in pause and (length := said.length()) and length.days and not said.names_a_day():
        return {"until": str(date.fromisoformat(pause["from"]) + timedelta(days=length.days - 1))}
    return dict(desk.silence(said)[0].slots)


def _like_its_day(said: Said, slots: Slots) -> Values:
    """Of what may be past or to come, as the day on the card is."""
    coming = slots.get("date", "") > said.today.isoformat()
    return _day("date", Tense.FUTURE if coming else Tense.PAST)(said, slots)


def _day_of_notice(said: Said, slots: Slots) -> Values:
    if slots.get("what") == "remind_me":
        return {**_planned_for(said, slots), **at_night(said, slots), **_time(said, slots)}
    limit = _BEFORE.search(said.text)
    if limit is not None and (slots.get("what") != "event" or "names" in slots):
        return _day("until")(said.part(limit[1]), {})
    if "until" in slots and "date" not in slots:
        return _day("until")(said, {})
    return _like_its_day(said, slots) if "date" in slots else {}


def _whose_request(said: Said, slots: Slots) -> Values:
    return {} if slots.get("what") in ("leave", "make_up") else _item(said, slots)


def _fault(said: Said, _: Slots) -> Values:
    fault = fault_instead(said)
    return {"text": fault} if fault else {}


def _until(said: Said, slots: Slots) -> Values:
    """最多到1月4号: of more time that is granted."""
    return _day("until")(said, {}) if slots.get("what") == "extension" else {}


_TAKES: Mapping[Intent, tuple[Take, ...]] = {
    Intent.PLAN_MEETING: (_kind, _planned_for, _time, _place, _topic, _group, _lecturer),
    Intent.MOVE_MEETING: (_kind, _new_day, _time, _place, _topic, _lecturer),
    Intent.CANCEL_MEETING: (_kind, _day("date"), _group),
    Intent.LEAVE: (days_off, _event, _reason),
    Intent.LOG_STUDY: (day_it_was, new_minutes, _topic),
    Intent.MAKE_UP: (day_it_was, _event, new_minutes, _topic),
    Intent.LOG_TALK: (day_it_was, new_names.people("names")),
    Intent.LOG_ACTIVITY: (day_it_was, new_minutes, new_names.who_took_part, _heads, _topic, _activity, new_step),
    Intent.LOG_DUES: (_month, new_names.unpaid),
    Intent.CHECK_IN: (day_it_was, _event, new_names.who_is_there),
    Intent.REVOKE: (_like_its_day, _event),
    Intent.APPROVE: (new_names.person, _whose_request, _until),
    Intent.REFUSE: (new_names.person, _whose_request),
    Intent.SUBMIT_ITEM: (_item,),
    Intent.EXTEND_ITEM: (_term("until"),),
    Intent.VERIFY_ITEM: (_item,),
    Intent.PLAN_ITEM: (new_names.responsible, _day("due_on")),
    Intent.REGRADE_ITEM: (_severity,),
    Intent.ADD_FINDING: (_branch, _severity, _term("due_on"), _fault),
    Intent.OPEN_INSPECTION: (_scope, _month),
    Intent.EXPORT: (_document, _month),
    Intent.MUTE: (_silence,),
    Intent.NOTIFY: (new_names.whom, _branch, _day_of_notice),
    Intent.LOG_TERM: (_day_of_a_term,),
    Intent.LOG_ROOM: (_branch,),
    Intent.LOG_BALLOTS: (new_names.person,),
    Intent.DRAW_SPOT_CHECK: (_last_number("count", 1),),
    Intent.APPLY_STAR: (_last_number("star", 1, 5),),
    Intent.GRADE: (_branch, _indicator, new_points),
}  # fmt: skip
"""What can be changed of each matter, or was missing from it."""
