"""还研究了发展党员的事: it is added to the meeting that has just been logged, or to one that is named, on a card."""

from datetime import timedelta

from bot.conversation.just_planned import changed
from bot.conversation.just_said import JUST
from bot.conversation.own_record import last_meeting, record_shown
from bot.conversation.router import Message
from bot.domain import permissions
from bot.domain.activity import Activity, Event, State
from bot.language.context.one_topic_more import OneMore, one_topic_more, topic_of_a_named_one
from bot.language.intents import Intent, Understanding
from bot.language.marking.days import Tense
from bot.language.marking.said import Said, reading
from bot.store.work import Work

NEAR, FAR = timedelta(days=7), timedelta(days=31)


def with_one_topic_more(message: Message, said: Said, work: Work) -> Understanding | None:
    """None where there is no such meeting."""
    more = one_topic_more(said) if message.sender.offices else ""
    last = (record_shown(message, work, JUST) or last_meeting(message, work, JUST)) if more else None
    if message.sender.offices and last is None and (told := topic_of_a_named_one(said)):
        last, more = _named(message, told, work), told.topic
    if last is None:
        return None
    topic = "、".join(filter(None, (last.topic, more)))
    if last.state is State.PLANNED:
        return changed([last], {"topic": topic})
    return Understanding((reading(Intent.AMEND, record=last.id, topic=topic),))


def _named(message: Message, told: OneMore, work: Work) -> Activity | None:
    """The one of that kind on the day that is named; without a day, the only one within a week. It is logged, or still to come."""
    which = told.which
    days, today = {which.glance(tense) for tense in Tense}, message.today
    event = which.event_code()
    near = (
        work.records.find(message.sender.branch, today - FAR, today + FAR, event=Event(event))
        if event
        else []
    )
    meant = [
        one
        for one in near
        if (one.held_on in days if which.names_a_day() else abs(one.held_on - today) <= NEAR)
        and (one.state is not State.PLANNED or one.held_on >= today)
        and told.was_held in (None, one.state is not State.PLANNED)
        and (
            one.group in (None, message.sender.group)
            or (which.names_a_day() and permissions.may_log(message.sender, one, today))
        )
    ]
    meant = [one for one in meant if one.group == message.sender.group] or meant
    return meant[0] if len(meant) == 1 else None
