"""Words that put right a meeting on record: which record is meant, and whether they do so at all."""

from dataclasses import replace
from datetime import date, timedelta
from math import inf

from bot.affairs.today import on_now, to_report
from bot.conversation import his_plans
from bot.conversation.for_others import shown_first
from bot.conversation.just_said import JUST
from bot.conversation.known_leave import EXCUSED
from bot.conversation.own_record import last_of_its_kind, named_by_its_day, record_shown
from bot.conversation.router import Message
from bot.conversation.spoken_of import shown_last
from bot.domain import permissions
from bot.domain.activity import Activity, Presence, State, due_people
from bot.language.cards import on_record, roll
from bot.language.cards.labelled import CLAUSE, those_on_leave, with_its_topic_as_words
from bot.language.cards.on_record import Logged
from bot.language.cards.only_a_remark import is_beside_the_meeting
from bot.language.context import referring
from bot.language.context.about_a_plan import has_been
from bot.language.context.referring import is_only_a_day, is_only_a_limit, of_this_day
from bot.language.context.which_year import is_of_other_books
from bot.language.intents import SHOWN_FIRST, Intent, Reading, Slots, Sure, Understanding
from bot.language.marking.cues import Cue
from bot.language.marking.days import Tense
from bot.language.marking.deed_cues import DeedCue
from bot.language.marking.marks import DAY, EVENT, NAME, PERIOD
from bot.language.marking.problem_cues import ProblemCue
from bot.language.marking.said import Said, reading
from bot.language.plain_forms.not_signed import only_tells_that_he_came
from bot.language.slots.changes import came
from bot.language.slots.nudging import WORDS
from bot.language.slots.those_there import those_there
from bot.language.weighed.free_words import is_weighed
from bot.store.work import Work


def chair_to_come(message: Message, _alone: Understanding, said: Said, _work: Work) -> Understanding | None:
    """明天周五学习主持人换陆诗雨 corrects no record of last week."""
    is_ahead = (said.glance(Tense.PAST) or message.today) > message.today
    meant = is_ahead and message.sender.offices and said.says(Cue.ANOTHER_CHAIR) and not said.asks
    return Understanding((Reading(Intent.OTHER, {"kind": "chair to come"}),)) if meant else None


def within_its_topic(message: Message, said: Said, work: Work) -> Understanding | None:
    """Of the latest record whose topic has those words."""
    words = referring.words_of_its_topic(said) if message.sender.offices else None
    its = (
        [one for one in _recent(message, said, work) if words[0] in one.card.slots.get("topic", "")]
        if words
        else []
    )
    if not words or not its:
        return None
    planned = work.records.find(
        message.sender.branch, message.today, message.today + RECENT * 3, states=[State.PLANNED]
    )
    if any(words[0] in one.topic for one in planned):
        return None
    return Understanding(
        (reading(Intent.AMEND, record=its[-1].id, topic=its[-1].card.slots["topic"].replace(*words)),)
    )


def corrected(
    message: Message, read: Understanding, work: Work, *, surely: bool = False
) -> Understanding | None:
    """The record that the words put right, and how; None where they are about something else, or were read well enough."""
    if (
        not message.sender.offices
        or message.tap is not None
        or not read.readings
        or message.says(Cue.ASKS_LEST_ABSENT)
        or message.says(ProblemCue.ABOUT_THE_MEASURES)
        or _is_read_well(message, read)
    ):
        return None
    said = _marked(message, message.text)
    if (
        chair_to_come(message, read, said, work) is not None
        or is_only_a_limit(said)
        or is_of_other_books(said)
    ):
        return None
    speaks_for_it = on_record.weight(on_record.of_the_message(said)) if is_weighed(said) else -inf
    if not surely and speaks_for_it < (AT_A_LOSS if _leads_nowhere(read, said) else CLEARLY):
        return None
    if said.event() is None and (
        said.says(Cue.TALK)
        or said.says(ProblemCue.RECTIFYING)
        or _hands_in(read, said)
        or "moves" in read.readings[0].slots
    ):
        return None
    own = work.own.last(message.sender.account, message.at - JUST)
    may_name_people = (
        own is not None and bool(own.books or own.trainings or own.talk) and not said.names_a_day()
    )
    is_of_it = said.event() is None and (said.first(NAME) is None or may_name_people)
    if own is not None and own.kind != "activity" and is_of_it:
        return None  # it is of what he has just written
    if said.says(DeedCue.HOURS_STILL_OWED):
        return None
    of_it = with_its_topic_as_words(said)
    record = on_record.meant(of_it, _recent(message, of_it, work))
    if record is not None and (
        is_beside_the_meeting(said, record.day) or _is_leave_to_come(said, read, record.day)
    ):
        return None
    slots = on_record.changes(said, record) if record is not None else {}
    for clause in those_on_leave(said) if record is not None and slots and "leave" not in slots else ():
        slots = {**on_record.changes(_marked(message, clause), record), **slots} if record else slots
    # 主题党日日期错了，是19号 gives it no topic
    if "to" in slots and is_only_a_day(_marked(message, str(slots.get("topic", "")))):
        slots = {name: one for name, one in slots.items() if name != "topic"}
    if record is not None and not slots and _was_there_anyway(said, record):
        slots = {"names": came(said)}
    if record is None or not slots or _is_another_meeting(said, read, record, slots):
        return None
    if _is_too_far_fetched(said, read, record, slots) or _says_the_opposite(said, read, record, slots):
        return None
    if _is_of_a_later_study(message, said, record) and not record_shown(message, work, JUST):
        return replace(read, readings=tuple(map(shown_first, read.readings)))
    if _is_of_another_kind(said, record) or _may_be_of_a_plan(message, said, record, slots, work):
        return None
    is_of_none = (said.event() is None or of_this_day(said)) and not said.names_a_day()
    is_of_today = (
        said.glance(Tense.PAST) == message.today != record.day and read.readings[0].intent is Intent.LEAVE
    )
    is_of_none = is_of_none or (
        said.event() is not None and not said.names_a_day() and _is_on(message, said, work)
    )
    is_of_the_past = said.says(Cue.PUTS_RIGHT) and not said.says(Cue.CHECK_IN)
    is_unnamed = not record.just and (is_of_none or is_of_today) and not is_of_the_past
    if is_unnamed and _is_on(message, said, work):
        return None  # it is of the one in which he sits
    not_excused = [
        name for name in slots.get("absent", ()) if roll.part_of(record.card.slots, name) == "leave"
    ]
    return Understanding(
        (reading(Intent.AMEND, **slots, record=record.id, **{EXCUSED: not_excused or None}),)
    )


def _says_the_opposite(said: Said, read: Understanding, record: Logged, slots: Slots) -> bool:
    """Who is plainly named as away is not marked present; a meeting that has just ended is not last week's, nor tomorrow last month."""
    told = read.readings[0]
    if told.intent is Intent.LOG_MEETING and said.says(DeedCue.HAS_JUST_ENDED) and record.day != said.today:
        opening = next(iter(CLAUSE.findall(said.words)), "")  # a later 不对 is of his own sentence
        return not Cue.PUTS_RIGHT.is_in(opening) and not said.names_a_day()
    coming = said.other_day_of_that_name(record.day) if told.intent is Intent.LEAVE else None
    if coming is not None and coming - said.today < min(A_WEEK, said.today - record.day):
        return not said.says(Cue.PUTS_RIGHT) and not has_been(said)  # 18号郑一帆请假, on the 17th
    on_leave = told.slots.get("leave") if told.intent is Intent.AMEND and read.asked is None else None
    away = {one["name"] for one in on_leave} if isinstance(on_leave, list) else set()
    return said.says(DeedCue.ENDS_WITH_LEAVE) and not away.isdisjoint(slots.get("names", ()))


def _was_there_anyway(said: Said, record: Logged) -> bool:
    """上周五学习孙涛来了 is no new report of that study: he hears that it stands so."""
    is_that_one = said.glance(Tense.PAST) == record.day and said.event_code() == record.card.slots["event"]
    return is_that_one and only_tells_that_he_came(said) and bool(said.known())


def _is_too_far_fetched(said: Said, read: Understanding, record: Logged, slots: Slots) -> bool:
    """Nothing in the words leads to this record, or they name another one."""
    named, told = referring.day_and_kind(said), read.readings[0]
    if named is not None and abs(named[0] - record.day) > A_WEEK and slots.keys() - {"to"}:
        return True  # 7月1日党课的主讲人登错了
    is_of_the_next = named is not None and named[0] == record.day + A_WEEK and "to" not in slots
    if (
        (is_of_the_next or slots.get("to") == str(record.day + A_WEEK))
        and slots.keys() - {"to"}
        and not record.just
    ):
        return True  # last Friday's, which is not logged yet, is not the one before it
    is_whole = told.intent is Intent.LOG_MEETING and read.asked is None and "present" in told.slots
    is_whole = is_whole and said.names_a_day() and not record.just
    if is_whole and told.slots.get("event") != record.card.slots["event"] and "event" not in slots:
        return True  # 二组的会其实开了，20号，都到了: a report of its own
    if said.says(Cue.PUTS_RIGHT):
        return False
    if (
        told.intent is Intent.LOG_ACTIVITY
        and "activity" in told.slots
        and said.event() is None
        and not record.just
    ):
        return True  # 昨天志愿服务，张明没去
    if named is not None and named[0] != record.day and "to" not in slots and told.intent is not Intent.AMEND:
        return not record.just  # 周二主题党日…全员参加 is not Wednesday's
    is_another_kind = said.event_code() not in (None, record.card.slots["event"])
    if told.intent is Intent.LOG_MEETING and told.slots.get("event") == said.event_code() and is_another_kind:
        return True  # 16号开的支委会，赵磊也去了
    if said.event() is not None or said.names_a_day():
        return False
    if set(slots) == {"lecturer"} and not record.just and not said.says(DeedCue.GAVE_THE_LECTURE):
        return True  # 高翔讲发了工资再交
    only_sits_there = told.intent is Intent.CHECK_IN and not those_there(said).people and not came(said)
    return not record.just and only_sits_there and not said.says(Cue.OF_THE_PAST)


def _is_of_a_later_study(message: Message, said: Said, record: Logged) -> bool:
    """周五学习孙涛请假, and no more, is of the last Friday or of the next: not of one before them."""
    event = said.event()
    if record.just or event is None or not event.on_friday or said.first(DAY) or said.first(PERIOD):
        return False
    since = (record.day + timedelta(days=ahead) for ahead in range(1, (message.today - record.day).days))
    looks_back = said.says(Cue.PUTS_RIGHT) or said.says(Cue.THE_ONE_BEFORE) or said.says(Cue.SAYS_THAT_ONE)
    return not looks_back and any(map(message.house.calendar.is_study_friday, since))


def _is_of_another_kind(said: Said, record: Logged) -> bool:
    """党员大会在五楼 changes no study of three weeks ago."""
    kinds = {one.event for one in said.values(EVENT) if one.event is not None}
    return (
        bool(kinds) and not record.just and record.card.slots["event"] not in kinds and not said.names_a_day()
    )


def _may_be_of_a_plan(message: Message, said: Said, record: Logged, slots: Slots, work: Work) -> bool:
    """An hour or a room, said of no day, while such a meeting is announced."""
    is_unnamed = not record.just and said.event() is None and not has_been(said)
    if (
        is_unnamed
        and slots.keys() <= {"time", "place", "topic"}
        and shown_last(message, work).startswith("已预告")
    ):
        return not said.names_a_day() or (said.glance(Tense.FUTURE) or message.today) > message.today
    if record.just or not slots.keys() <= {"time", "place"} or said.names_a_day() or has_been(said):
        return False
    return his_plans.may_be_meant(message, said, work)


def _is_on(message: Message, said: Said, work: Work) -> bool:
    """A meeting of today, of the kind that is named if one is, waits to be logged."""
    by, house = message.sender, message.house
    now = [
        *on_now(work, house, by, message.at),
        *to_report(work, house, by, message.at, None) * bool(said.event()),
    ]
    return any(one.due is None and said.event_code() in (None, one.event) for one in now)


def _marked(message: Message, words: str) -> Said:
    return message.reader.marked(words, message.sender, message.at)


AT_A_LOSS, CLEARLY = -0.7, 0.0
"""So much must speak for a correction where nothing else was understood, and so much where something was."""
RECENT, A_WEEK = timedelta(days=31), timedelta(days=7)
_FOUND_ALREADY = {Intent.AMEND: "record", Intent.CHECK_IN: "names", Intent.MAKE_UP: "name"}
"""With these slots the context has told which record is meant, or whose deed it is."""
_COUNTED = frozenset({"due", "observers", "yes", "no", "abstain", "count", "points", "resolutions", "branch"})


def _is_read_well(message: Message, read: Understanding) -> bool:
    """Numbers are put right by their labels; and who tells who all came logs the meeting anew."""
    first = read.readings[0]
    is_his_own = "name" not in first.slots and message.says(Cue.LEAVE) and not message.says(Cue.PUTS_RIGHT)
    if (
        first.intent is Intent.LEAVE
        and (SHOWN_FIRST in first.slots or (is_his_own and not _marked(message, message.text).known()))
        and first.slots.get("date", "") > str(message.today)
    ):
        return True
    if _FOUND_ALREADY.get(first.intent) in first.slots:
        return True
    if read.asked is not None or first.intent not in (Intent.AMEND, Intent.LOG_MEETING):
        return WORDS in first.slots
    if first.intent is Intent.LOG_MEETING:
        is_counted = isinstance(first.slots.get("present"), int) and not message.says(Cue.PUTS_RIGHT)
        return is_counted or message.says(Cue.ALL_OTHERS_CAME)
    return not _COUNTED.isdisjoint(first.slots) or ("present" in first.slots and message.says(Cue.HEADS))


def _hands_in(read: Understanding, said: Said) -> bool:
    """缺的是邵鑫、吕霞，补签了，再报上去"""
    return read.readings[0].intent is Intent.SUBMIT_ITEM and said.says(ProblemCue.HANDS_IT_IN)


def _is_another_meeting(said: Said, read: Understanding, record: Logged, slots: Slots) -> bool:
    """One of another day is not that record with its day put right, unless he says so."""
    told = read.readings[0]
    event = told.slots.get("event") if told.intent is Intent.LOG_MEETING and read.asked is None else None
    if event not in (None, record.card.slots["event"]) and said.event_code() == event:
        return True
    on = slots.get("to") or (
        told.slots.get("date") if told.intent is Intent.LOG_MEETING and said.names_a_day() else None
    )
    if on in (None, record.card.slots["date"]):
        return False
    if str(on) > str(said.today):
        return True  # what has been held is never moved to a day to come
    puts_right = said.says(Cue.PUTS_RIGHT) and "to" in slots and not said.says(DeedCue.WAS_NOT_LOGGED)
    if said.says(Cue.COUNTS_WHO_CAME) and not puts_right:
        return True
    return not puts_right and not (record.just and set(slots) == {"to"})


def _leads_nowhere(read: Understanding, said: Said) -> bool:
    """Or to a deed of his own, though he speaks of a colleague."""
    first = read.readings[0]
    if (
        first.intent in (Intent.CHECK_IN, Intent.LEAVE)
        and {"name", "names"}.isdisjoint(first.slots)
        and said.known()
    ):
        return True
    unclear = read.asked is not None or read.sure is not Sure.QUITE
    return unclear or read.readings[0].intent in (
        Intent.OTHER,
        Intent.AMEND,
        Intent.LOG_MEETING,
        Intent.QUERY_RULE,
    )


def _recent(message: Message, said: Said, work: Work) -> list[Logged]:
    """Those that he may correct, the newest last; beside one that is named, no others."""
    by, today, last = message.sender, message.today, last_of_its_kind(message, said, work, JUST)
    named = named_by_its_day(message, said, work)
    if said.event() is None and not said.names_a_day() and last is None:
        named = record_shown(message, work, JUST)
    month = referring.month_of_a_meeting(said)
    return [
        Logged(
            one.id,
            reading(Intent.LOG_MEETING, **_as_told(one), **who_came_to(one, work)),
            frozenset(
                due.name for due in due_people(message.roster, one.event, one.branch, one.held_on, one.group)
            ),
            just=last is not None and last.id == one.id,
        )
        for one in ([named] if named else work.records.find(by.branch, today - RECENT, today))
        if one.due is not None and permissions.may_log(by, one, today) and month in (None, one.held_on.month)
    ]


def _as_told(record: Activity) -> Slots:
    return {
        "event": record.event.value, "date": record.held_on, "group": record.group, "time": record.starts_at, "minutes": record.minutes,
        "place": record.place, "topic": record.topic, "chair": record.chair, "recorder": record.recorder,
        "lecturer": next(iter(record.lecturers), None),
    }  # fmt: skip


def who_came_to(record: Activity, work: Work) -> Slots:
    marks = work.records.attendance(record.id)
    on_leave = [
        reading(Intent.LEAVE, name=one.name, reason=one.reason and one.reason.value).slots
        for one in marks
        if one.presence in (Presence.ON_LEAVE, Presence.MADE_UP)
    ]
    absent, late = (
        [one.name for one in marks if one.presence is part] for part in (Presence.ABSENT, Presence.LATE)
    )
    return {"leave": on_leave or None, "absent": absent or None, "late": late or None}


def _is_leave_to_come(said: Said, read: Understanding, held_on: date) -> bool:
    """他今天不能参加下午的小组会 puts right no meeting of another day."""
    first = read.readings[0]
    is_ahead = said.names_a_day() and str(first.slots.get("date", "")) >= str(said.today)
    return (
        first.intent is Intent.LEAVE and is_ahead and held_on < said.today and len(set(said.values(DAY))) == 1
    )
