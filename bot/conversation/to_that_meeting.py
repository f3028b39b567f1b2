"""Who has just heard that a meeting is lacking, or what is on, and settles its day or its topic, means that one [decision 144]."""

from bot import wording
from bot.affairs.announcements import ANNOUNCED
from bot.affairs.plans import COMING, agenda
from bot.affairs.study import is_study_day
from bot.conversation import last_question
from bot.conversation.by_themselves import noted
from bot.conversation.just_planned import changed
from bot.conversation.router import Message
from bot.conversation.spoken_of import shown_before_the_notice
from bot.domain import permissions
from bot.domain.activity import EVENT_NAMES, Activity, Event, State
from bot.language.context import replies
from bot.language.context.after_an_answer import wants_to_hear_of_it
from bot.language.context.to_that_meeting import (
    is_one_more,
    its_topic,
    of_a_theme_day,
    says_what_to_study,
    to_be_held,
    to_be_studied,
)
from bot.language.intents import Intent, Understanding
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY
from bot.language.marking.said import Said, reading
from bot.store.work import Work


def settles_it(message: Message, said: Said, work: Work) -> Understanding | None:
    """Only right behind the answer. What comes of it is a card."""
    asked = last_question.asked_last(message, work) if message.sender.offices else None
    shown = shown_before_the_notice(message, work) if asked is not None else ""
    if asked is None or not shown or shown != last_question.its_answer(message, work):
        return None
    if "event" in asked.slots and (replies.says_it_is_lacking(shown) or is_one_more(said)):
        return _planned(
            message, said, wording.event_name(Event(asked.slots["event"]), asked.slots.get("group"))
        )
    coming = _to_come(message, shown, work) if asked.intent is Intent.QUERY_CALENDAR else None
    if coming is None and asked.intent is Intent.QUERY_CALENDAR and says_what_to_study(said):
        return noted(
            "没有登记。要定集中学习的内容，请带上日子，如“下周五学习改成学党章”；是您自己学的，请说“今天自学了……”。"
        )
    if coming is None or not (
        topic := its_topic(said, coming.topic, is_a_study=coming.event is Event.FRIDAY_STUDY)
    ):
        return None
    if coming.id and (coming.starts_at or coming.event is not Event.FRIDAY_STUDY):
        return changed([coming], {"topic": topic})
    return Understanding(
        (reading(Intent.PLAN_MEETING, event=coming.event.value, date=coming.held_on, topic=topic),)
    )


def with_its_topic(message: Message, said: Said, work: Work) -> Understanding | None:
    """Of a study day to come, by who may announce it."""
    topic = to_be_studied(said) if message.sender.offices else ""
    day = said.glance(Tense.PAST) if topic else None
    if (
        day is None
        or day <= message.today
        or not is_study_day(work, message.house.calendar, message.sender.branch, day)
    ):
        return None
    return Understanding(
        (reading(Intent.PLAN_MEETING, event=Event.FRIDAY_STUDY.value, date=day, topic=topic),)
    )


def as_a_theme_day(message: Message, alone: Understanding, said: Said, _work: Work) -> Understanding | None:
    """None where it has been read as a plan with what is done, or where."""
    topic = of_a_theme_day(said) if message.sender.offices and said.event_code() == Event.THEME_DAY else ""
    day, time = said.glance(Tense.FUTURE) if topic else None, said.time()
    if day is None or day <= message.today:
        return None
    if alone.asked is None and any(
        one.intent is Intent.PLAN_MEETING and {"topic", "place"} & set(one.slots) for one in alone.readings
    ):
        return None
    return Understanding(
        (
            reading(
                Intent.PLAN_MEETING, event=Event.THEME_DAY.value, date=day, time=time and time.at, topic=topic
            ),
        )
    )


def once_it_is_settled(message: Message, said: Said, work: Work) -> Understanding | None:
    """定了告诉我: nothing is promised but the notice that everybody gets."""
    asked = last_question.asked_last(message, work) if wants_to_hear_of_it(said) else None
    if asked is None or asked.intent is not Intent.QUERY_CALENDAR:
        return None
    return noted(
        f"定下来时我不会单独告诉您。会前一个工作日{ANNOUNCED:%H:%M}我给应到的同志发通知，支部那时登记了的时间、地点都在里面；也可以随时再问我。"
    )


def _planned(message: Message, said: Said, meeting: str) -> Understanding | None:
    words = to_be_held(said, meeting)
    read = message.reader.closely(words, message.sender, message.at) if words else None
    return read if read and [one.intent for one in read.readings] == [Intent.PLAN_MEETING] else None


def _to_come(message: Message, shown: str, work: Work) -> Activity | None:
    """The one meeting of the one day that the answer names."""
    answer = message.reader.marked(shown, message.sender, message.at)
    days = {one.on(message.today, Tense.FUTURE, answer.calendar) for one in answer.values(DAY)}
    (day,) = days if len(days) == 1 else (None,)
    if day is None or not message.today <= day <= message.today + COMING:
        return None
    his = [
        one
        for one in agenda(work, message.house, message.sender.branch, day, day)
        if (one.state is State.PLANNED or not one.id) and EVENT_NAMES[one.event] in shown
        if permissions.may_log(message.sender, one, message.today)
    ]
    return his[0] if len(his) == 1 else None
