"""What is said of a meeting to come changes its plan, and never the record of an earlier one [decision 75]."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import timedelta

from bot import wording
from bot.conversation.by_themselves import leads_nowhere, noted
from bot.conversation.just_planned import changed, last_plan
from bot.conversation.own_record import last_meeting, said_with
from bot.conversation.plan_named import to_come
from bot.conversation.router import Message
from bot.conversation.spoken_of import shown_before_the_notice
from bot.domain import permissions
from bot.domain.activity import Activity, Event, State
from bot.language.cards.labelled import labelled
from bot.language.context import about_a_plan, how_it_went, replies
from bot.language.context.referring import days_ahead
from bot.language.context.which_plan import is_called, what_is_new
from bot.language.intents import Asked, Choice, Intent, Reading, Slots, Understanding
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY
from bot.language.marking.said import MOST_CHOICES, Said, reading
from bot.store.work import Work

WHICH_ONE = "请问是哪一个？"
IN_PLACE_OF = "in_place_of"
"""The slot with the day for which a meeting that was held sooner had been planned."""
SOONER = timedelta(days=10)
NO_DAY_YET = "改期，时间另行通知"
_CHANGES = frozenset({Intent.MOVE_MEETING, Intent.CANCEL_MEETING})
_SOUND_LIKE_IT = _CHANGES | {Intent.OTHER, Intent.PLAN_MEETING, Intent.QUERY_CALENDAR, Intent.CANCEL}
_WHICH = ("event", "date", "group")


def in_other_words(message: Message, alone: Understanding, said: Said, work: Work) -> Understanding | None:
    """None where the words are none of these, or are of no plan of his."""
    if not message.sender.offices:
        return None
    return (
        _with_a_detail(message, said, work)
        or _with_its_topic(message, said, work)
        or _of_another_kind(message, said, work)
        or _put_off(message, said, work)
        or _to_another_time(message, said, work)
        or _held_sooner(message, alone, said, work)
    )


def as_planned(message: Message, alone: Understanding, said: Said, work: Work) -> Understanding | None:
    """支委会照开，不用挪: nothing is changed, and he is told so."""
    called = about_a_plan.goes_ahead(said) if message.sender.offices and alone.readings else None
    if called is None or not called.text or not (leads_nowhere(alone) or message.intent in _SOUND_LIKE_IT):
        return None
    if how_it_went.is_of_a_changed_plan(shown_before_the_notice(message, work)):
        return None  # then he may want it as it was before
    meant = [one for one in to_come(message, work) if is_called(called, one)]
    names = wording.listed(map(wording.what_and_when, meant))
    return noted(f"好的，{names}照常，没有改动。") if meant and _are_held_as_one(meant) else None


def _with_a_detail(message: Message, said: Said, work: Work) -> Understanding | None:
    told = about_a_plan.detail(said)
    if told is None:
        return None
    just = _just_planned(message, work)
    looks_ahead = told.puts_right or told.may_be_another
    if not looks_ahead and (_has_asked_about_a_held_one(message, work) or _has_just_been(told.new)):
        return None
    meant = [one for one in just if not told.called.text or is_called(told.called, one)]
    names_a_day = told.new.first(DAY) is not None
    if names_a_day and (told.may_be_another or not (meant or told.puts_right)):
        return None
    meant = meant or _named(message, told.called, work)
    meant = [one for one in meant if names_a_day or told.puts_right or not _has_begun(one, message)]
    each = [(one, new) for one in meant if (new := what_is_new(told.new, one)) and None not in new.values()]
    moves = [now for one, new in each if (found := changed([one], new)) for now in found.readings]
    if not moves:
        return None
    is_one = about_a_plan.is_of_all(said) or _are_held_as_one(meant)
    return Understanding(tuple(moves)) if is_one else _which(meant, moves)


def _with_its_topic(message: Message, said: Said, work: Work) -> Understanding | None:
    told = about_a_plan.topic_put_right(said)
    just = _just_planned(message, work) if told is not None else []
    meant = [one for one in just if told is not None and told[0].event_code() in (None, one.event)]
    return changed(meant, {"topic": told[1]}) if told is not None and len(meant) == 1 else None


def _of_another_kind(message: Message, said: Said, work: Work) -> Understanding | None:
    told = about_a_plan.another_kind(said)
    meant = _named(message, told[0], work) or _study_then(message, told[0], work) if told is not None else []
    if told is None or len(meant) != 1 or meant[0].event == told[1]:
        return None
    (one,) = meant
    permissions.require_logging(message.sender, replace(one, event=Event(told[1]), group=None), message.today)
    instead = reading(
        Intent.PLAN_MEETING,
        event=told[1],
        date=one.held_on,
        time=one.starts_at,
        place=one.place,
        **labelled(said),
    )
    return Understanding((_called_off(one), instead))


def _study_then(message: Message, called: Said, work: Work) -> list[Activity]:
    """明天的学习, which is in the calendar without anybody announcing it."""
    coming = to_come(message, work) if called.first(DAY) is not None and called.event() else []
    return [one for one in coming if one.event is Event.FRIDAY_STUDY and is_called(called, one)]


def _put_off(message: Message, said: Said, work: Work) -> Understanding | None:
    called = about_a_plan.put_off(said)
    meant = _named(message, called, work) if called is not None else []
    each = [_called_off(one, notify=True, note=NO_DAY_YET) for one in meant]
    if not each:
        return None
    return Understanding(tuple(each)) if _are_held_as_one(meant) else _which(meant, each)


def _to_another_time(message: Message, said: Said, work: Work) -> Understanding | None:
    just = _just_planned(message, work) if about_a_plan.only_another_time(said) else []
    if len(just) != 1:
        return None
    (one,) = just
    return Understanding(
        (reading(Intent.MOVE_MEETING, event=one.event.value, date=one.held_on, group=one.group),)
    )


def _held_sooner(message: Message, alone: Understanding, said: Said, work: Work) -> Understanding | None:
    """支委会提前到今天开了，全到: it is logged, and nobody is called to it any more."""
    if alone.asked is not None or len(alone.readings) != 1 or not about_a_plan.was_held_sooner(said):
        return None
    (held,) = alone.readings
    if held.intent is not Intent.LOG_MEETING or held.slots.get("event") == Event.FRIDAY_STUDY:
        return None
    later = [
        one
        for one in to_come(message, work)
        if (one.event, one.group) == (held.slots.get("event"), held.slots.get("group"))
        if held.slots.get("date", "~") < str(one.held_on)
        if str(one.held_on - SOONER) <= held.slots["date"] or one.held_on in days_ahead(said, message.today)
    ]
    if len(later) != 1:
        return None
    logged = Reading(held.intent, {**held.slots, IN_PLACE_OF: str(later[0].held_on)})
    return Understanding((logged, _called_off(later[0])))


def with_those_planned_with_it(message: Message, found: Understanding, work: Work) -> Understanding:
    """都改到23号, 不开了, where he has just announced several and names none of them."""
    if found.asked is not None or len(found.readings) != 1 or found.readings[0].intent not in _CHANGES:
        return found
    (told,), just = found.readings, _just_planned(message, work)
    said = message.reader.marked(message.text, message.sender, message.at)
    is_of_one = any(all(told.slots.get(name) == _named_so(one).get(name) for name in _WHICH) for one in just)
    if len(just) < 2 or not is_of_one or said.event() or said.group() or about_a_plan.names_its_day(said):
        return found
    new = {name: value for name, value in told.slots.items() if name not in _WHICH}
    each = [Reading(told.intent, {**new, **_named_so(one)}) for one in just]
    is_one = about_a_plan.is_of_all(said) or _are_held_as_one(just)
    return Understanding(tuple(each)) if is_one else _which(just, each) or found


def _just_planned(message: Message, work: Work) -> list[Activity]:
    last = last_plan(message, work)
    return [one for one in said_with(last, work) if one.state is State.PLANNED] if last is not None else []


def _named(message: Message, called: Said, work: Work) -> list[Activity]:
    """Those that he has announced; none where he has logged one of that kind since, and may mean that."""
    logged = last_meeting(message, work) if called.text and called.first(DAY) is None else None
    just = {one.event for one in said_with(logged, work) if one.due is not None} if logged else set()
    coming = to_come(message, work) if called.text else []
    return [one for one in coming if one.starts_at and one.event not in just and is_called(called, one)]


def may_be_meant(message: Message, said: Said, work: Work) -> bool:
    """One of the kind that is named, or any, is announced, and nothing speaks for one that has been."""
    logged = last_meeting(message, work)
    if _has_asked_about_a_held_one(message, work) or (logged and said.event_code() in (None, logged.event)):
        return False
    return any(one.starts_at and said.event_code() in (None, one.event) for one in to_come(message, work))


def _has_asked_about_a_held_one(message: Message, work: Work) -> bool:
    return replies.tells_of_a_held_one(shown_before_the_notice(message, work))


def _has_just_been(new: Said) -> bool:
    """15号, said on the 17th, is hardly of next month."""
    past, ahead = new.glance(Tense.PAST), new.glance(Tense.FUTURE)
    return (
        past is not None
        and ahead is not None
        and past < new.today
        and ahead - new.today > 2 * (new.today - past) + SOONER
    )


def _has_begun(plan: Activity, message: Message) -> bool:
    return plan.held_on == message.today and (plan.starts_at or "24:00") < f"{message.at:%H:%M}"


def _are_held_as_one(plans: Sequence[Activity]) -> bool:
    return len({(one.held_on, one.starts_at) for one in plans}) == 1


def _which(plans: Sequence[Activity], each: Sequence[Reading]) -> Understanding | None:
    if len(plans) != len(each):
        return None
    choices = (
        Choice(wording.what_and_when(one), readings=(now,)) for one, now in zip(plans, each, strict=True)
    )
    return Understanding((Reading(each[0].intent),), Asked(WHICH_ONE, tuple(choices)[:MOST_CHOICES]))


def _named_so(plan: Activity) -> Slots:
    return reading(Intent.OTHER, event=plan.event.value, date=plan.held_on, group=plan.group).slots


def _called_off(plan: Activity, **more: object) -> Reading:
    return reading(Intent.CANCEL_MEETING, **_named_so(plan), **more)
