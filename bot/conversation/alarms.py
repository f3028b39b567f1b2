"""A reminder of one's own, by what lies before him: a meeting, a term, the last answer, those he has set [decision 98].

Each is shown before it is set, moved or dropped.
"""

from collections.abc import Sequence
from dataclasses import replace
from datetime import date, datetime, time, timedelta
from typing import NamedTuple

from bot import wording
from bot.affairs import own_reminders, plans, problems, study
from bot.affairs.announcements import ANNOUNCED
from bot.affairs.today import is_for
from bot.conversation import last_question, problem_named
from bot.conversation.by_themselves import noted
from bot.conversation.router import Message
from bot.conversation.spoken_of import shown_before_the_notice
from bot.domain.activity import State
from bot.domain.case import Case
from bot.language.context import alarms, replies
from bot.language.context.alarms import CountedFrom
from bot.language.exactly.reminding import note_of, own_reminder
from bot.language.intents import Intent, PartSaid, Reading, Slots, Sure, Understanding
from bot.language.marking.cues import Cue
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY, PERIOD
from bot.language.marking.problem_cues import ProblemCue
from bot.language.marking.said import Said, reading
from bot.store.work import Work

SET, FORGET = "remind_me", "forget_reminder"
WHICH = "reminders"
"""The slot with the keys of those that are meant."""
UNKNOWN = "unknown"
"""The slot that says: the day or the hour of what it is counted from is not known."""
A_DAY = timedelta(days=1)


class Occasion(NamedTuple):
    """What a reminder is counted from."""

    day: date
    hour: str | None
    name: str


def each_reminder(message: Message, work: Work) -> tuple[PartSaid, ...]:
    """明天9点提醒我交材料，下午四点提醒我写心得; one without words of its own has those of the one before it."""
    if (
        message.tap is not None
        or message.intent is Intent.REFUSE_SECRET
        or not alarms.MAY_BE_ONE.search(message.text)
    ):
        return ()
    if len(message.text) > alarms.A_MESSAGE:
        return ()
    said = _marked(message, message.text)
    if both := _beside_a_question(message, said):
        return both
    parts, note = list[PartSaid](), dict[str, object]()
    for words in alarms.each_reminder(said):
        alone = message.reader.closely(words, message.sender, message.at)
        found = _counted(message, words, work) or alone.readings
        if not all(one.slots.get("what") == SET and {"date", "time"} & set(one.slots) for one in found):
            return ()
        note = {name: value for name, value in found[0].slots.items() if name == "note"} or note
        parts.append(
            PartSaid(words, Understanding(tuple(Reading(one.intent, {**note, **one.slots}) for one in found)))
        )
    moments = {str(one.understanding.readings) for one in parts}
    return tuple(parts) if len(moments) == len(parts) else ()  # 明天周五 is one day


def _beside_a_question(message: Message, said: Said) -> tuple[PartSaid, ...]:
    parts = tuple(
        PartSaid(one, message.reader.closely(one, message.sender, message.at))
        for one in alarms.apart_from_a_question(said) or ()
    )
    if not parts or any(one.understanding.asked for one in parts):
        return ()
    (asked, *more), (wish, *others) = (one.understanding.readings for one in parts)
    is_plain = parts[0].understanding.sure is Sure.QUITE and last_question.is_one(asked) and not more
    return parts if is_plain and wish.slots.get("what") == SET and "note" in wish.slots and not others else ()


def as_it_is_meant(message: Message, alone: Understanding, said: Said, work: Work) -> Understanding | None:
    """None where the words need nothing else, or are of no reminder."""
    kinds = [one.slots.get("what") for one in alone.readings]
    if alarms.misses_ours(said.words):
        return noted(_why_none_came(message, work))
    if alone.asked is not None and SET not in kinds and (words := alarms.when_it_is_time(said)):
        meant = message.reader.closely(words, message.sender, message.at)
        return meant if [one.slots.get("what") for one in meant.readings] == [SET] else None
    if alarms.wants_one(said):
        return Understanding((_to_be_set(),))
    if kinds.count(SET) == 1 and (counted := _counted(message, message.text, work)):
        at = kinds.index(SET)
        return replace(alone, readings=(*alone.readings[:at], *counted, *alone.readings[at + 1 :]))
    if kinds == [FORGET] or (kinds == [SET] and "moves" in alone.readings[0].slots):
        found = _of_those_named(message, alone.readings[0], said, work)
        return Understanding((found,)) if found else None
    if its_own := _needed_no_more(message, alone, said, work):
        return Understanding((reading(Intent.NOTIFY, what=FORGET, **{WHICH: its_own}),))
    if alarms.only_drops(said.words) and replies.lists_own_reminders(shown_before_the_notice(message, work)):
        return to_be_dropped(message, said, work)
    return None


def _needed_no_more(message: Message, alone: Understanding, said: Said, work: Work) -> list[str]:
    """明天不用提醒了, of who has set one for that day; 别提醒我交材料了, of who has one with these words."""
    if [one.intent for one in alone.readings] != [Intent.MUTE]:
        return []
    day, his = said.glance(Tense.FUTURE), own_reminders.standing(work, message.sender)
    if not alarms.needs_none_that_day(said):
        return [
            one.key for one in his if len(words := own_reminders.words_of(one)) > 1 and words in said.words
        ]
    moments = {one.key: one.not_before.astimezone(message.at.tzinfo) for one in his}
    return [key for key, at in moments.items() if at.date() == day and alarms.may_be_at(said, at)]


def _why_none_came(message: Message, work: Work) -> str:
    if message.sender.account in work.reminded.muted(message.today):
        return "您的提醒眼下是暂停的，要恢复请说“恢复提醒”。"
    return (
        f"您的提醒没有暂停。会议和学习在前一个工作日{ANNOUNCED:%H:%M}通知，支部没有在这里预告的会通知不到。"
        "想另外提醒，可以说“明天下午三点提醒我去学习”。"
    )


def to_be_dropped(message: Message, said: Said, work: Work) -> Understanding:
    """Those that he names, else the last. Without a word for dropping it, it is only shown."""
    dropped = reading(Intent.NOTIFY, what=FORGET)
    return Understanding((_of_those_named(message, dropped, said, work) or dropped,))


def answer(message: Message, said: Said, waiting: Sequence[Reading], work: Work) -> tuple[Reading, ...]:
    """支委会前一天; 今晚七点写体会: to the question when; nothing where a day and an hour are all that he says."""
    if [one.slots.get("what") for one in waiting] != [SET]:
        return ()
    (asked,) = waiting
    found = _counted(message, f"{said.words}提醒我{asked.slots.get('note', '')}", work)
    if not found and "note" not in asked.slots and (words := alarms.in_full(said)):
        found = (_to_be_set(**own_reminder(_marked(message, words))),)
    return found


def after_the_last(message: Message, said: Said, was: datetime, note: str) -> Understanding | None:
    """下午三点再提醒一次; 太早了，八点再叫我; 再定一个，周一九点交材料"""
    if another := alarms.one_more(said):
        return message.reader.closely(another, message.sender, message.at)
    moment, instead = alarms.anew(said, was) or (None, False)
    if moment is None:
        return _once_more(said, was, note) if alarms.is_once_more(said) else None
    return Understanding(
        (_to_be_set(date=moment.date(), time=f"{moment:%H:%M}", note=note, moves=instead or None),)
    )


def _once_more(said: Said, was: datetime, note: str) -> Understanding | None:
    when = own_reminder(said)
    day = when["date"] if said.names_a_day() or said.length() else was.date()
    told = _to_be_set(date=day, time=when["time"] or f"{was:%H:%M}", note=note)
    return Understanding((told,)) if when["date"] else None


def _of_those_named(message: Message, read: Reading, said: Said, work: Work) -> Reading | None:
    standing = own_reminders.standing(work, message.sender)
    keys = [one.key for one in standing]
    each = [(one.not_before.astimezone(message.at.tzinfo), own_reminders.words_of(one)) for one in standing]
    named = [key for key, fits in zip(keys, alarms.by_what_it_is(said, each), strict=True) if fits]
    is_listed = replies.lists_own_reminders(shown_before_the_notice(message, work))
    named = (alarms.by_place(said.words, keys) if is_listed else []) or named
    return Reading(read.intent, {**read.slots, WHICH: named}) if named else None


# ---------------------------------------------------------------------- counted from a meeting or a term


def _counted(message: Message, words: str, work: Work) -> tuple[Reading, ...]:
    counted = alarms.counted(_marked(message, words).words)
    if counted is None or not alarms.is_an_hour(at := _marked(message, counted.hour)):
        return ()
    of = _marked(message, counted.of)
    is_a_day = _marked(message, f"{counted.of}那天").names_a_day()
    if is_a_day and (counted.apart == (timedelta(),) or not of.names_a_day()):
        return ()  # 25号那天, 元旦前一天
    if of.first(PERIOD) is not None and of.event() is None and not counted.is_of_a_meeting:
        return ()  # 下个月第二天
    hour, note = alarms.hour_and_note(at, _marked(message, counted.note))
    occasion = _occasion(message, counted, of, work)
    if occasion is None:
        return (_to_be_set(note=note or note_of(of), **{UNKNOWN: True}),)
    if occasion.hour is None and any(one % A_DAY for one in counted.apart):
        return (_to_be_set(date=occasion.day, note=note or occasion.name, **{UNKNOWN: True}),)
    begins = datetime.combine(occasion.day, time.fromisoformat(occasion.hour or "00:00"))
    return tuple(
        _to_be_set(
            date=(begins + one).date(),
            time=f"{begins + one:%H:%M}" if one % A_DAY else hour,
            note=note or occasion.name,
        )
        for one in counted.apart
    )


def _occasion(message: Message, counted: CountedFrom, of: Said, work: Work) -> Occasion | None:
    """What is named with it; else what he was told last; else his next meeting, for what is a matter of minutes."""
    day, hour = of.glance(Tense.FUTURE), of.time()
    if hour is not None and (day or of.event() is None):
        return Occasion(day or message.today, hour.at, note_of(of))
    if counted.is_of_a_term and day is None:
        return _term(message, of, work) or _shown(message, work)
    event = of.event_code() or _marked(message, counted.note).event_code()
    if day is not None:
        meeting = _meeting(message, {"event": event}, day, day, work)
        return meeting if meeting and (event or counted.is_of_a_meeting) else Occasion(day, None, note_of(of))
    if event is not None:
        span = of.span(Tense.FUTURE)
        named = Occasion(message.today, hour.at, note_of(of)) if hour else None
        return _next(message, {"event": event, "period": span}, work) or named
    is_of_minutes = all(one % A_DAY for one in counted.apart)
    shown = _shown(message, work)
    if not (is_of_minutes or counted.is_of_a_meeting) or (shown is not None and shown.hour is not None):
        return shown
    return _next(message, {}, work, timed_first=counted.is_of_a_meeting) or shown


def _shown(message: Message, work: Work) -> Occasion | None:
    shown, asked = shown_before_the_notice(message, work), last_question.asked_last(message, work)
    if not shown:
        return None
    if (
        asked is not None
        and asked.intent is Intent.QUERY_CALENDAR
        and shown == last_question.its_answer(message, work)
    ):
        return _next(message, asked.slots, work, timed_first=True)
    if cases := [
        one for one in problem_named.open_ones(message, work) if one.item.number in replies.numbers_in(shown)
    ]:
        return _first_due(message, cases)
    if replies.is_of_study_owed(shown):
        return _study_owed(message, work)
    told = _marked(message, shown.partition("\n")[0])
    day, hour = told.glance(Tense.FUTURE), told.time()
    if day is None or len(list(told.values(DAY))) > 1 or replies.is_own_reminder(shown):
        return None
    event = told.event()
    name = wording.event_name(event.event, None) if event and event.event else ""
    return Occasion(day, hour.at if hour else None, name and f"{wording.day(day)}{name}")


def _term(message: Message, of: Said, work: Work) -> Occasion | None:
    if of.says(Cue.MADE_UP):
        return _study_owed(message, work)
    ours = [one for one in problem_named.open_ones(message, work) if one.item.branch == of.branch_name()]
    return _first_due(
        message, problem_named.named(message, of, work) or (ours if of.says(ProblemCue.RECTIFYING) else [])
    )


def _first_due(message: Message, cases: list[Case]) -> Occasion | None:
    terms = [
        Occasion(problems.due(message.house, one), None, f"“{one.item.problem}”整改到期")
        for one in cases
        if one.being_worked_on
    ]
    return min((one for one in terms if one.day >= message.today), key=lambda one: one.day, default=None)


def _study_owed(message: Message, work: Work) -> Occasion | None:
    owed = [one.held_on for one in study.owed(work, message.house, message.sender, message.today)]
    if not owed:
        return None
    return Occasion(study.make_up_by(message.house, min(owed)), None, f"补{wording.day(min(owed))}的学习")


def _next(message: Message, asked: Slots, work: Work, *, timed_first: bool = False) -> Occasion | None:
    period = asked.get("period") or {"from": str(message.today), "to": str(message.today + plans.COMING)}
    first, last = (date.fromisoformat(period[end]) for end in ("from", "to"))
    return _meeting(message, asked, max(first, message.today), last, work, timed_first=timed_first)


def _meeting(
    message: Message, asked: Slots, first: date, last: date, work: Work, *, timed_first: bool = False
) -> Occasion | None:
    """Of his. `timed_first`: on a list, the one that has an hour stands out from the study of every week."""
    his = [
        one
        for one in plans.agenda(work, message.house, message.sender.branch, first, last)
        if asked.get("event") in (None, one.event) and (one.state is State.PLANNED or not one.id)
        if is_for(work, one, message.sender) or (asked.get("event") and not one.group)
    ]
    meeting = min(his, key=lambda one: timed_first and not one.starts_at, default=None)
    return Occasion(meeting.held_on, meeting.starts_at, wording.what_and_when(meeting)) if meeting else None


def _to_be_set(**slots: object) -> Reading:
    return reading(Intent.NOTIFY, what=SET, **slots)


def _marked(message: Message, words: str) -> Said:
    return message.reader.marked(words, message.sender, message.at)
