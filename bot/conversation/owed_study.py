"""What somebody has to make up for: which study, by when, what it was about, and what there is to read."""

from datetime import date, timedelta

from bot import wording
from bot.affairs import leave, records, study
from bot.affairs.materials import address, quoted
from bot.affairs.took_part import attended
from bot.conversation.for_others import shown_first
from bot.conversation.router import Message
from bot.domain.activity import AWAY, Activity, Event
from bot.domain.calendar import days
from bot.domain.people import Person
from bot.language.intents import Intent, Understanding
from bot.language.marking.cues import Cue
from bot.language.marking.said import Said, reading
from bot.language.text.likeness import share_in
from bot.store.work import Work

AHEAD, LATELY = timedelta(days=14), timedelta(days=45)
ENOUGH = 0.5
"""So much of a topic must be said for it to be meant."""


def line(message: Message, work: Work, session: Activity) -> str:
    """That a topic or material is not known is said only to whoever asks for it."""
    by = wording.day(study.make_up_by(message.house, session.held_on))
    topic = f"，主题：{session.topic}" if session.topic else ""
    found = work.materials.of([session])
    to_read = "".join(f"\n  材料：{quoted([one])} {address(message.house, one)}" for one in found)
    unknown = [name for name, known in (("内容", topic), ("材料", found)) if not known]
    lacks = f"（{'和'.join(unknown)}没有登记）" if unknown and message.says(Cue.CONTENT) else ""
    return f"{wording.what_and_when(session)}，{by}前补学{topic}{lacks}{to_read}"


def of_a_colleague(message: Message, work: Work, person: Person) -> list[str]:
    """What he owes, and what has lately become too late for it.

    Raises:
        NotAllowed
    """
    house, today = message.house, message.today
    owed = study.owed(work, house, person, today)
    marks = records.presences(
        work, house, message.sender, person, today - LATELY, today, today, Event.FRIDAY_STUDY
    ).marks
    lapsed = [one for one, mark in marks if mark.presence in AWAY and one not in owed]
    return [
        *(line(message, work, one) for one in owed),
        *(f"{wording.what_and_when(one)}没有补，补学期限已过" for one in lapsed),
    ]


def to_come(message: Message, work: Work) -> list[str]:
    return [
        f"{wording.day(on)}的学习您请了假，之后在{wording.day(study.make_up_by(message.house, on))}前补学。"
        for on in days_to_come(message, work)
    ]


def days_to_come(message: Message, work: Work) -> list[date]:
    """The study that he has asked leave of, and will owe: also one that has been, and is not logged yet."""
    house, today = message.house, message.today
    logged = {one.held_on for one, _ in attended(work, house, message.sender, today - AHEAD, today)}
    on_leave = (
        on
        for one in leave.standing(work, message.sender, today - AHEAD, today + LATELY)
        if one.event in (None, Event.FRIDAY_STUDY)
        for on in days(max(one.start, today - AHEAD), min(one.end, max(one.start, today) + AHEAD))
        if not message.sender.is_exempt(on)
        if on >= today or (on not in logged and study.make_up_by(house, on) >= today)
    )
    owed = {one.held_on for one in study.owed(work, house, message.sender, today)}
    there = work.records.attended(message.sender.account, today, today)
    owed |= {
        one.held_on for one, mark in there if one.event is Event.FRIDAY_STUDY and mark.presence not in AWAY
    }
    return [
        on
        for on in dict.fromkeys(on_leave)
        if on not in owed and study.is_study_day(work, house.calendar, message.sender.branch, on)
    ]


def by_its_topic(message: Message, alone: Understanding, said: Said, work: Work) -> Understanding | None:
    """典型案例看完了, of who owes the study that was about it: shown first."""
    first = alone.readings[0] if len(alone.readings) == 1 else None
    unclear = first is not None and (alone.asked is not None or first.intent in (Intent.OTHER, Intent.HELP))
    if not unclear or not said.says(Cue.IS_THROUGH) or said.asks or said.known():
        return None
    owed = study.owed(work, message.house, message.sender, message.today)
    meant = [one for one in owed if one.topic and share_in(one.topic, said.words) >= ENOUGH]
    meant = meant or (list(owed) if said.says(Cue.THAT_ONE_IS_MADE_UP) else [])
    if len(meant) != 1:
        return None
    return Understanding((shown_first(reading(Intent.MAKE_UP, date=meant[0].held_on)),))
