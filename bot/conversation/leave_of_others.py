"""Who answers for people tells of their leave: several at once, or one that he has granted by word of mouth [decision 133]."""

from datetime import date, timedelta

from bot.affairs import leave, leave_requests
from bot.conversation.for_others import shown_first
from bot.conversation.read_anew import is_his_own
from bot.conversation.router import Message
from bot.domain import permissions
from bot.language.context import leave_of_others as words
from bot.language.intents import Intent, PartSaid, Reading, Understanding
from bot.language.marking.said import Said, reading
from bot.store.work import Work

SOON = timedelta(days=15)
"""A bare day that is further ahead may as well be the one that has been."""
_TAKEN_FOR_GRANTING = frozenset({Intent.APPROVE, Intent.LEAVE})


def told_by_their_leader(message: Message, alone: Understanding, work: Work) -> tuple[PartSaid, ...]:
    """Shown first; nothing where it was read so anyway."""
    intents = {one.intent for one in alone.readings}
    if (
        not is_his_own(message)
        or not message.sender.offices
        or not intents <= _TAKEN_FOR_GRANTING | {Intent.LOG_MEETING}
    ):
        return ()
    said = message.reader.marked(message.text, message.sender, message.at)
    is_read = alone.asked is None and [(one.intent, "name" in one.slots) for one in alone.readings] == [
        (Intent.LEAVE, True)
    ]
    may_be_granted = intents <= _TAKEN_FOR_GRANTING and not (is_read and not _has_asked(message, said, work))
    found = (_granted(message, said, work) if may_be_granted else []) or _each(said, alone)
    return (PartSaid(message.text, Understanding(tuple(map(shown_first, found)))),) if found else ()


def _has_asked(message: Message, said: Said, work: Work) -> bool:
    """For another day: his word would be taken for one on that."""
    return any(
        one.person in said.known() for one in leave_requests.waiting(work, message.sender, message.today)
    )


def _granted(message: Message, said: Said, work: Work) -> list[Reading]:
    """Of that day nothing of his is on record; asked for by who may grant it, it is granted."""
    told = words.granted_in_person(said)
    if told is None or not permissions.may_approve_leave(
        message.roster, message.sender, told.who, message.today
    ):
        return []
    if leave.of_person(work, told.who, told.on, told.on):
        return []
    return [reading(Intent.LEAVE, name=told.who.name, date=told.on, event=said.event_code(), reason=told.why)]


def _each(said: Said, alone: Understanding) -> list[Reading]:
    """明天学习我们组刘洋开庭、李婧病假 is no report of a meeting that has not been."""
    first, *others = alone.readings or (Reading(Intent.OTHER),)
    on = first.slots.get("date", "")
    if (
        others
        or not on
        or not said.today < date.fromisoformat(on) <= said.today + SOON
        or not words.tells_only_who_is_away(said)
    ):
        return []
    away = words.who_is_away(said)
    is_of_several = first.intent is Intent.LEAVE and "name" in first.slots and len(away) > 1
    if first.intent is not Intent.LOG_MEETING and not is_of_several:
        return []
    event = first.slots.get("event")
    return [reading(Intent.LEAVE, name=name, date=on, event=event, reason=why) for name, why in away.items()]
