"""补签上午那个; 两个会都签到: on a day with several meetings, the hour or 都 tells which he was at. It is shown first."""

from bot.affairs.study import is_study_day
from bot.affairs.today import held_for
from bot.conversation.for_others import shown_first
from bot.conversation.router import Message
from bot.domain.activity import Activity, Event, State
from bot.language.context.referring import is_at_that_time
from bot.language.intents import Intent, Understanding
from bot.language.marking.cues import Cue
from bot.language.marking.days import Tense
from bot.language.marking.said import Said, reading
from bot.store.work import Work

AFTER_LUNCH = "14:00"
"""Study without an hour is in the afternoon."""
_MAY_BE = frozenset(
    {Intent.CHECK_IN, Intent.OTHER, Intent.LOG_STUDY, Intent.MAKE_UP, Intent.ACKNOWLEDGE_ITEM}
)


def at_which_of_the_day(
    message: Message, alone: Understanding, said: Said, work: Work
) -> Understanding | None:
    """None where the day has one meeting, or the words do not tell of his being there."""
    may_be = alone.asked is not None or {one.intent for one in alone.readings} <= _MAY_BE
    if not may_be or not said.says(Cue.WAS_AT_IT) or said.asks or said.known() or said.length():
        return None
    on = said.glance(Tense.PAST) or message.today
    held = held_for(work, message.sender, on) if on <= message.today else []
    if held and all(one.event is not Event.FRIDAY_STUDY for one in held):
        is_studied = is_study_day(work, message.house.calendar, message.sender.branch, on)
        held += [Activity(message.sender.branch, Event.FRIDAY_STUDY, on, state=State.PLANNED)] * is_studied
    if len(held) < 2:
        return None
    meant = held if said.says(Cue.AT_BOTH) else [one for one in held if _is_then(said, one)]
    if not meant or (len(meant) > 1 and not said.says(Cue.AT_BOTH)):
        return None
    return Understanding(
        tuple(shown_first(reading(Intent.CHECK_IN, event=one.event.value, date=on)) for one in meant)
    )


def _is_then(said: Said, session: Activity) -> bool:
    if said.event() is not None:
        return False  # it is named
    time = said.time()
    return (
        time.at == session.starts_at
        if time
        else is_at_that_time(said.words, session.starts_at or AFTER_LUNCH)
    )
