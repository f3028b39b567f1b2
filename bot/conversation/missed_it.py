"""Who tells that he has missed the study hears what he can do about it, and is never recorded as there [decision 222]."""

from datetime import date

from bot import wording
from bot.affairs import leave, study
from bot.affairs.took_part import attended
from bot.conversation.about_himself import NOT_THERE
from bot.conversation.by_themselves import noted
from bot.conversation.router import Message
from bot.domain.activity import THERE, Event, Presence
from bot.language.context.missed_it import has_missed_making_up, study_missed
from bot.language.intents import Intent, Understanding
from bot.language.marking.said import Said, reading
from bot.store.work import Work


def what_he_can_do(message: Message, said: Said, work: Work) -> Understanding | None:
    """None where he has signed in himself or made up for it: then he takes that back, or only recalls it."""
    if has_missed_making_up(said):
        return Understanding((reading(Intent.QUERY_OWN, what="make_up"),))
    by, day = message.sender, study_missed(said)
    if day is None or by.is_exempt(day) or not study.is_study_day(work, said.calendar, by.branch, day):
        return None
    known = attended(work, message.house, by, day, day)
    marks = [(one, mark) for one, mark in known if one.event is Event.FRIDAY_STUDY]
    if any(mark.presence in THERE and one.due is not None for one, mark in marks):
        return Understanding((reading(Intent.OTHER, kind=NOT_THERE, date=day),))
    if any(mark.presence in THERE or mark.presence is Presence.MADE_UP for _, mark in marks):
        return None
    has_leave = leave.standing(work, by, day, day) or any(
        mark.presence is Presence.ON_LEAVE for _, mark in marks
    )
    late = "" if has_leave else f"当时有事、没来得及请假的，可以说“{wording.day(day)}的学习补个假”。"
    return noted(f"知道了，这句话没有登记。{_its_term(message, day)}{late}")


def _its_term(message: Message, day: date) -> str:
    session, by = wording.session(Event.FRIDAY_STUDY, day), study.make_up_by(message.house, day)
    if by < message.today:
        return f"{session}的补学期限（{wording.day(by)}）已过，现在补不计入参学率。"
    return f"{session}请在{wording.day(by)}前补学，学完说“补学完了”就行。"
