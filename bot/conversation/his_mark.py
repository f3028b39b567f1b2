"""Who objects to being down as absent is led to what can be done: leave after the fact, or a word to who corrects it [decision 147]."""

from bot import wording
from bot.affairs import leave, meetings
from bot.conversation.by_themselves import noted
from bot.conversation.for_others import shown_first
from bot.conversation.router import Message
from bot.domain import permissions
from bot.domain.activity import AWAY, Activity, Attendance, Presence
from bot.language.context.his_mark import HeWas, may_be_to_come, what_he_claims
from bot.language.intents import Intent, Understanding
from bot.language.marking.days import Tense
from bot.language.marking.said import Said, reading
from bot.language.weighed.reasons import reason
from bot.store.work import Work


def objected_to(message: Message, said: Said, work: Work) -> Understanding | None:
    """None where no one session is meant at which he is down as away."""
    claims = what_he_claims(said)
    found = _meant(message, said, work) if claims is not None else None
    if found is None:
        return None
    session, mark = found
    on, event = session.held_on, session.event.value
    if claims is HeWas.EXCUSED and mark.presence is not Presence.ABSENT:
        return noted(
            f"{wording.what_and_when(session)}登记的是您{wording.PRESENCE_NAMES[mark.presence]}，不是缺席，不用改。"
        )
    is_open = not meetings.is_locked(message.house, session, message.at)
    if claims is HeWas.EXCUSED and is_open and message.today - on <= leave.LATELY:
        return Understanding((shown_first(reading(Intent.LEAVE, date=on, event=event, reason=reason(said))),))
    if is_open and permissions.may_log(message.sender, session, message.today):
        return Understanding((reading(Intent.AMEND, record=session.id, names=[message.sender.name]),))
    period = {"from": str(on), "to": str(on)}
    return Understanding((reading(Intent.NOTIFY, what="wrong_record", period=period, event=event),))


def _meant(message: Message, said: Said, work: Work) -> tuple[Activity, Attendance] | None:
    """That of the day that he names; else the only one of this year at which he is down as absent."""
    day = said.glance(Tense.PAST)
    if may_be_to_come(said):
        return None
    first, last = (day, day) if day else (message.today.replace(month=1, day=1), message.today)
    marks = [
        (session, mark)
        for session, mark in work.records.attended(message.sender.account, first, last)
        if session.due is not None and said.event_code() in (None, session.event)
        if (mark.presence in AWAY if day else mark.presence is Presence.ABSENT)
    ]
    return marks[0] if len(marks) == 1 else None
