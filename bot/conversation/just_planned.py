"""A meeting that is planned, with what is said of it now: 哎不对，改成四点; 15号小组会的主题是学党章."""

from collections.abc import Sequence
from datetime import date, timedelta

from bot import wording
from bot.affairs.plans import COMING
from bot.conversation import last_question
from bot.conversation.just_said import JUST
from bot.conversation.own_record import last_meeting
from bot.conversation.router import Message
from bot.conversation.spoken_of import shown_last
from bot.domain import permissions
from bot.domain.activity import EVENT_NAMES, Activity, Event, State
from bot.language.cards.card_matters import gives_topic, moves, who_is_to_lecture
from bot.language.cards.new_values import new_time
from bot.language.context.which_plan import is_of_one_held
from bot.language.exactly.addressing import ALL, TO
from bot.language.intents import Asked, Intent, Reading, Slots, Sure, Understanding, Waiting
from bot.language.marking.cues import Cue
from bot.language.marking.days import Tense
from bot.language.marking.deed_cues import DeedCue
from bot.language.marking.marks import DAY, EVENT
from bot.language.marking.said import Said
from bot.language.marking.said import reading as said_of
from bot.language.slots.apart import each
from bot.language.slots.changes import amend, in_that_week, without_old_values
from bot.language.slots.nudging import WORDS
from bot.language.slots.telling import asks_for_notice
from bot.language.slots.topics import place, take_topic
from bot.store.work import Work

_MAY_BE = frozenset({Intent.OTHER, Intent.AMEND, Intent.MOVE_MEETING})
_OF_A_PLAN, _WHICH = {"time", "place", "topic", "lecturer"}, {"event", "date", "group"}


def of_a_plan(message: Message, understanding: Understanding, said: Said, work: Work) -> Understanding | None:
    """Another day, hour, place or topic for it, or its notice; None where no planned meeting is meant."""
    reading = understanding.readings[0]
    says_what_is_right = reading.intent is Intent.AMEND and said.says(Cue.SLIPPED)
    if (said.puts_a_question and not says_what_is_right) or is_of_one_held(message.text):
        return None
    unclear = understanding.asked is not None or understanding.sure is Sure.HARDLY
    if (unclear or reading.intent in _MAY_BE) and (lecturer := who_is_to_lecture(said)):
        planned = _meant(message, said, work)
        if planned is not None:
            moved = reading.slots if reading.intent is Intent.MOVE_MEETING else {}
            also = {name: moved[name] for name in ("to", "time", "place") if name in moved}
            return changed([planned], {**also, "lecturer": lecturer})
        if reading.intent is Intent.LOG_MEETING and not said.names_a_day():
            to_plan = said_of(Intent.PLAN_MEETING, event=said.event_code(), lecturer=lecturer)
            return Understanding((to_plan,), Asked("请问定在哪一天？", lacks="date"))
    if not (reading.intent in _MAY_BE or gives_topic(said.words)):
        return None
    if said.says(Cue.TOPIC_OF_NO_MEETING):
        return None
    if reading.intent is Intent.OTHER and asks_for_notice(said.words) and last_plan(message, work):
        return Understanding((Reading(Intent.NOTIFY, {"what": "event"}),))
    return (
        _shifted(message, reading, said, work)
        or _of_that_day(message, reading, work)
        or _moved(message, reading, said, work)
        or _put_right(message, reading, said, work)
    )


def after_a_plan(
    message: Message, understanding: Understanding, said: Said, work: Work
) -> Understanding | None:
    """党课完了接着开党员大会; 同一天再开个支委会: the day, and the place, of the one that is planned."""
    plans = understanding.readings
    if (
        not plans
        or any(one.intent is not Intent.PLAN_MEETING for one in plans)
        or said.first(DAY) is not None
    ):
        return None
    follows = len(plans) == 2 and said.says(Cue.AFTER_IT)
    if not follows and not (len(plans) == 1 and said.says(Cue.ON_THE_SAME_DAY)):
        return None
    before = _meant(message, each(said, EVENT)[0], work) if follows else last_plan(message, work)
    if before is None or before.event == plans[-1].slots.get("event"):
        return None
    there = {"place": before.place or None} if said.says(Cue.AT_THE_SAME_PLACE) else {}
    return Understanding(
        (said_of(Intent.PLAN_MEETING, **{**plans[-1].slots, **there, "date": before.held_on}),)
    )


def _shifted(message: Message, reading: Reading, said: Said, work: Work) -> Understanding | None:
    """党课往后推一个钟头: from the hour that only the plan knows."""
    by_a_length = reading.intent is Intent.MOVE_MEETING and said.length()
    same_day = reading.slots.get("to") in (None, reading.slots.get("date"))
    planned = _meant(message, said, work) if by_a_length and same_day else None
    if planned is None or not planned.starts_at or reading.slots.get("time") not in (None, planned.starts_at):
        return None
    later = new_time(said, {"time": planned.starts_at})
    also = {name: reading.slots[name] for name in ("place", "notify") if name in reading.slots}
    return changed([planned], {"time": later, **also}) if later else None


def _moved(message: Message, reading: Reading, said: Said, work: Work) -> Understanding | None:
    may_move = "date" not in reading.slots and moves(said)
    planned = (last_plan(message, work) or _asked_about(message, work)) if may_move else None
    if planned is None or said.event_code() not in (None, planned.event.value):
        return None
    time, target = said.time(), said.first(DAY)
    day = in_that_week(said, target, planned.held_on, said.day(Tense.FUTURE)) if target is not None else None
    new = said_of(Intent.MOVE_MEETING, to=day, time=time.at if time else None, place=place(said))
    return changed([planned], new.slots)


def _asked_about(message: Message, work: Work) -> Activity | None:
    """党课是哪天 — 改成23号: the one of that kind that is planned."""
    asked = last_question.asked_last(message, work) if message.says(Cue.NOTHING_BUT_A_MOVE) else None
    if asked is None or asked.intent is not Intent.QUERY_CALENDAR or "event" not in asked.slots:
        return None
    by, today = message.sender, message.today
    coming = work.records.find(by.branch, today, today + COMING, states=[State.PLANNED])
    meant = [
        one for one in coming if one.event == asked.slots["event"] and permissions.may_log(by, one, today)
    ]
    is_last = meant and wording.day(meant[0].held_on) in shown_last(message, work)
    return meant[0] if len(meant) == 1 and is_last else None


def _put_right(message: Message, reading: Reading, said: Said, work: Work) -> Understanding | None:
    told = amend(said) if reading.intent is Intent.AMEND or gives_topic(said.words) else None
    told = told or (reading if reading.intent is Intent.AMEND else None)
    if told is None or not told.slots.keys() <= _OF_A_PLAN | _WHICH:
        return None
    parts = each(take_topic(said.part(without_old_values(said.text)))[1], EVENT)
    new = {name: value for name, value in told.slots.items() if name in _OF_A_PLAN}
    return changed([one for part in parts if (one := _meant(message, part, work)) is not None], new)


def _of_that_day(message: Message, reading: Reading, work: Work) -> Understanding | None:
    """明天的会换到三楼: whatever is planned for the day."""
    if reading.intent is not Intent.MOVE_MEETING or "event" in reading.slots or "date" not in reading.slots:
        return None
    by, day = message.sender, date.fromisoformat(reading.slots["date"])
    found = tuple(
        said_of(reading.intent, **{**reading.slots, "event": one.event.value, "group": one.group})
        for one in work.records.on_day(by.branch, day)
        if one.state is State.PLANNED and permissions.may_log(by, one, message.today)
    )
    return Understanding(found) if found else None


def _meant(message: Message, said: Said, work: Work) -> Activity | None:
    """Of that day; without a day the one just planned, or the only one of its kind unless a record was just made."""
    by, today, event, day = message.sender, message.today, said.event_code(), said.glance(Tense.FUTURE)
    last = last_plan(message, work)
    if last is not None and event in (None, last.event) and day in (None, last.held_on):
        return last
    if day is None and (
        event is None or said.says(Cue.THE_ONE_BEFORE) or last_meeting(message, work) is not None
    ):
        return None
    coming = [
        one
        for one in work.records.find(by.branch, today, today + COMING, states=[State.PLANNED])
        if event in (None, one.event) and day in (None, one.held_on) and said.group() in (None, one.group)
        if permissions.may_log(by, one, today)
    ]
    return coming[0] if len(coming) == 1 else None


def in_place_of_a_record(message: Message, said: Said, waits: Waiting, work: Work) -> tuple[Reading, ...]:
    """不是上周的，是这周五那次, said to a correction: the same change, of the meeting that is planned."""
    (card, *others), day = waits.readings, said.glance(Tense.FUTURE)
    new = {name: value for name, value in card.slots.items() if name in _OF_A_PLAN}
    if (
        others
        or card.intent is not Intent.AMEND
        or "record" not in card.slots
        or day is None
        or day <= message.today
    ):
        return ()
    record = work.records.get(int(card.slots["record"]))
    planned = [
        one
        for one in work.records.on_day(message.sender.branch, day, record.event if record else None)
        if one.state is State.PLANNED and permissions.may_log(message.sender, one, message.today)
    ]
    found = changed(planned, new) if len(planned) == 1 else None
    return found.readings if found is not None else ()


def moved_after_all(message: Message, said: Said, waits: Waiting) -> tuple[Reading, ...]:
    """挪到周四吧, said to the card that calls it off."""
    card, *others = waits.readings
    if others or card.intent is not Intent.CANCEL_MEETING or not {"event", "date"} <= card.slots.keys():
        return ()
    if not said.says(Cue.NOTHING_BUT_A_MOVE):
        return ()
    its_day, name = date.fromisoformat(card.slots["date"]), EVENT_NAMES[Event(card.slots["event"])]
    read = message.reader.closely(f"{wording.day(its_day)}的{name}{said.words}", message.sender, message.at)
    which = {slot: card.slots[slot] for slot in _WHICH if slot in card.slots}
    return tuple(
        Reading(one.intent, {**one.slots, **which})
        for one in read.readings
        if one.intent is Intent.MOVE_MEETING and "to" in one.slots
    )


def changed(planned: Sequence[Activity], new: Slots) -> Understanding | None:
    moved = (
        said_of(Intent.MOVE_MEETING, event=one.event.value, date=one.held_on, group=one.group, **new)
        for one in planned
    )
    return Understanding(tuple(moved)) if new and planned else None


def last_plan(message: Message, work: Work) -> Activity | None:
    by, since = message.sender, message.at - JUST
    last = work.own.last_meeting(by.account, since)
    meeting = last.activity if last is not None else None
    ahead = work.records.find(by.branch, message.today + timedelta(days=1), message.today + COMING)
    without_an_hour = [
        (one.recorded_at, one.id, one)
        for one in ahead
        if one.starts_at is None and one.recorded_by == by.account
        if one.event is not Event.FRIDAY_STUDY or one.place or one.topic
        if one.recorded_at is not None and one.recorded_at > (last.recorded_at if last else since)
    ]
    meeting = max(without_an_hour)[2] if without_an_hour else meeting
    coming = meeting is not None and meeting.state is State.PLANNED and meeting.held_on >= message.today
    return meeting if coming else None


def with_its_invitation(
    message: Message, alone: Understanding, said: Said, work: Work
) -> Understanding | None:
    """让大家带笔记本, just after a plan: by themselves the words would not tell for what."""
    is_to_all = [one.slots.get(TO) for one in alone.readings] == [ALL]
    read = message.reader.read(message.text, message.sender, message.at) if is_to_all else alone
    is_a_note = [(one.intent, set(one.slots)) for one in read.readings] == [(Intent.NOTIFY, {"what", "note"})]
    is_all_of_it = (
        is_a_note and alone.readings[0].slots.get(WORDS, "").lstrip("请") == read.readings[0].slots["note"]
    )
    plan = (
        last_plan(message, work)
        if is_to_all and is_all_of_it and not said.says(DeedCue.IS_DICTATED)
        else None
    )
    return read if plan is not None and wording.day(plan.held_on) in shown_last(message, work) else None
