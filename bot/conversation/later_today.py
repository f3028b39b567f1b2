"""下午请假，开庭; 待会的学习请个假: said on the day of the study, it is of that one [decision 223]."""

from bot.affairs.study import is_study_day
from bot.conversation.for_others import shown_first
from bot.conversation.router import Message
from bot.domain.activity import Event
from bot.language.intents import Intent, Reading, Understanding
from bot.language.marking.deed_cues import DeedCue
from bot.language.marking.marks import PERIOD
from bot.language.marking.said import Said
from bot.store.work import Work


def leave_of_today(message: Message, alone: Understanding, said: Said, work: Work) -> Understanding | None:
    """On the day of the study; it is shown first."""
    (told, *others) = alone.readings or (Reading(Intent.OTHER),)
    is_undated = (
        told.intent is Intent.LEAVE and not others and {"date", "from", "name"}.isdisjoint(told.slots)
    )
    if not is_undated or not said.says(DeedCue.LATER_TODAY) or said.names_a_day() or said.first(PERIOD):
        return None
    is_of_the_study = told.slots.get("event", Event.FRIDAY_STUDY) == Event.FRIDAY_STUDY
    if not is_of_the_study or not is_study_day(work, said.calendar, message.sender.branch, message.today):
        return None
    slots = {**told.slots, "date": str(message.today), "event": Event.FRIDAY_STUDY.value}
    return Understanding((shown_first(Reading(told.intent, slots)),))
