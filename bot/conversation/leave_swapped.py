"""Who can come to the session that he has leave of, and not to another, gets one card for both."""

from bot.affairs import leave
from bot.conversation.leave_again import REPLACES
from bot.conversation.router import Message
from bot.domain.activity import Leave
from bot.language.context.swapping import swapped
from bot.language.intents import Intent, Understanding
from bot.language.marking.days import Tense
from bot.language.marking.said import Said, reading
from bot.store.work import Work


def one_for_another(message: Message, said: Said, work: Work) -> Understanding | None:
    """Of a leave of one day that stands; None where none fits, or several."""
    both = swapped(said)
    if both is None:
        return None
    given, wanted = both
    standing = leave.standing(work, message.sender, message.today, message.today + leave.AHEAD)
    fitting = [one for one in standing if one.start == one.end and (given is None or _is_of(given, one))]
    if len(fitting) != 1:
        return None
    (one,) = fitting
    on, event = wanted.glance(Tense.FUTURE), wanted.event_code()
    if wanted.names_a_day() or (
        on is None and event is not None and one.event is not None and not wanted.span(Tense.FUTURE)
    ):
        on = on or one.start
    if on is None or (on == one.start and event in (None, one.event)):
        return None
    event = event or (one.event if on.weekday() == one.start.weekday() else None)
    return Understanding(
        (reading(Intent.LEAVE, date=on, event=event, reason=one.reason, **{REPLACES: one.id}),)
    )


def _is_of(given: Said, one: Leave) -> bool:
    days, event = given.span(Tense.FUTURE), given.event_code()
    if days is None:
        return event is not None and event == one.event
    return days["from"] <= str(one.start) <= days["to"] and (None in (event, one.event) or event == one.event)
