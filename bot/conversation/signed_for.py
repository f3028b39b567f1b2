"""Somebody says that others are there."""

from bot.affairs import nudges
from bot.affairs.meetings import expected
from bot.affairs.today import on_now
from bot.conversation.by_themselves import noted
from bot.conversation.router import Message
from bot.conversation.spoken_of import shown_last
from bot.domain import permissions
from bot.language.context import replies
from bot.language.exactly.signing import (
    is_for_the_one_named,
    may_sign_in_others,
    signed_in,
    signed_in_afterwards,
    signs_himself_in,
    signs_in_all_but_these,
)
from bot.language.intents import SAID, Intent, Reading, Understanding
from bot.language.marking.cues import Cue
from bot.language.marking.days import Tense
from bot.language.marking.said import Said, reading
from bot.language.slots.changes import without_old_values
from bot.store.work import Work

_CHECK_IN = Understanding((Reading(Intent.CHECK_IN),))
_OF_BEING_THERE = frozenset(
    {Intent.CHECK_IN, Intent.LOG_MEETING, Intent.OTHER, Intent.QUERY_MISSING, Intent.LOG_STUDY, Intent.AMEND}
)


def who_are_there(
    message: Message, understanding: Understanding, said: Said, work: Work
) -> Understanding | None:
    """李娜 李强都到了，给他们签上: signed in; where the meeting has been logged, put right there."""
    first = understanding.readings[0]
    may_be = first.intent in _OF_BEING_THERE or first.slots.get("what") == "check_in"
    if not may_be or not may_sign_in_others(message.text):
        return None
    if {"leave", "absent"} & set(first.slots) or isinstance(first.slots.get("present"), int):
        return None
    names, event = signed_in(said) or _just_named(message, said, work), said.event_code()
    if not names:
        return None
    if (day := said.glance(Tense.PAST)) not in (None, message.today):  # never the speaker's own, of that day
        told = {**first.slots, "names": names, "date": str(day)}
        is_logged = any(one.due is not None for one in work.records.on_day(message.sender.branch, day))
        theirs = Reading(Intent.AMEND if is_logged else Intent.CHECK_IN, told)
        return (
            Understanding((theirs,))
            if first.intent is Intent.CHECK_IN or first == Reading(Intent.AMEND)
            else None
        )
    now = [
        one for one in on_now(work, message.house, message.sender, message.at) if event in (None, one.event)
    ]
    if not now or len(names) >= len(expected(work, now[0])):
        return None  # 五个支委的名字都点了，都到了: the meeting is reported
    slots = {"names": names, "event": now[0].event.value, "date": message.today.isoformat()}
    intent = Intent.CHECK_IN if now[0].due is None else Intent.AMEND
    return Understanding((Reading(intent, slots),))


def all_the_rest(message: Message, said: Said, work: Work) -> Understanding | None:
    """没签的都在现场，帮他们补上: that is the whole attendance, and nobody is to be reminded."""
    is_meant = (
        message.sender.offices and said.says(Cue.THE_REST_ARE_THERE) and not said.known() and not said.asks
    )
    now = on_now(work, message.house, message.sender, message.at) if is_meant else []
    if len(now) != 1 or now[0].due is not None or said.glance(Tense.PAST) not in (None, message.today):
        return None
    if now[0].group is None and not message.sender.offices & permissions.RECORDING:
        return None  # a group's leader speaks of his own
    which = {"event": now[0].event.value, "date": message.today, "group": now[0].group}
    return Understanding((reading(Intent.LOG_MEETING, **which, present="all", **{SAID: "除了请假的都到了"}),))


def all_but_some(message: Message, said: Said, work: Work) -> Understanding | None:
    """Those who would be reminded to sign in, without who is named or has asked for leave; a card shows them."""
    by = message.sender
    now = on_now(work, message.house, by, message.at) if by.offices and signs_in_all_but_these(said) else []
    if len(now) != 1 or now[0].due is not None:
        return None
    missing = (one.person for one in nudges.not_checked_in(work, message.house, by, message.today))
    away = {one.account for one in work.studies.pending_leaves(message.today, message.today, by.branch)}
    names = [one.name for one in missing if one not in said.known() and one.account not in away]
    if not names:
        return noted("其他同志都已签到或请假，没有要补签的。")
    return Understanding(
        (reading(Intent.CHECK_IN, names=names, event=now[0].event.value, date=message.today),)
    )


def _just_named(message: Message, said: Said, work: Work) -> list[str]:
    """The one whom the last answer was of."""
    shown = shown_last(message, work) if is_for_the_one_named(said) else ""
    others = message.roster.members(message.sender.branch, message.today)
    named = [one.name for one in others if one != message.sender and one.name in shown]
    return named if len(named) == 1 else []


def by_proxy(message: Message, understanding: Understanding, said: Said, work: Work) -> Understanding | None:
    """An officer may sign others in."""
    asks = understanding.readings[0].slots.get("what") == "by_proxy"
    is_officer = message.sender.offices_on(message.today)
    return who_are_there(message, _CHECK_IN, said, work) if asks and is_officer else None


def himself_at_least(message: Message, alone: Understanding, said: Said, _work: Work) -> Understanding | None:
    """A member who asks for a colleague as well is signed in himself all the same."""
    asks = [one.slots.get("what") for one in alone.readings] == ["by_proxy"]
    is_meant = asks and not message.sender.offices and signs_himself_in(said)
    return Understanding((*_CHECK_IN.readings, *alone.readings)) if is_meant else None


def after_the_session(message: Message, said: Said, work: Work) -> Understanding | None:
    """Of the day that he names, else of the roll that he has just seen; signed in where it has not been logged yet."""
    names = signed_in_afterwards(said) if message.sender.offices_on(message.today) else []
    shown = shown_last(message, work) if names else ""
    of_the_roll = (
        message.reader.marked(shown, message.sender, message.at) if replies.is_a_roll(shown) else None
    )
    named = said if said.names_a_day() else of_the_roll
    day = named.glance(Tense.PAST) if named is not None and names else None
    if named is None or day is None or day > message.today:
        return None
    event = named.part(without_old_values(named.text)).event_code()
    is_logged = any(
        one.due is not None and event in (None, one.event)
        for one in work.records.on_day(message.sender.branch, day)
    )
    if is_logged and not (event and said.names_a_day()):
        return None
    return Understanding(
        (reading(Intent.AMEND if is_logged else Intent.CHECK_IN, names=names, event=event, date=day),)
    )
