"""假请到三月底就行, 把假延长到周五: a leave that stands gets another end, and is neither taken back nor doubled."""

from bot.affairs import leave
from bot.conversation.router import Message
from bot.language.intents import Intent, Understanding
from bot.language.referring import new_last_day
from bot.language.said import Said, reading
from bot.store import Work

REPLACES = "replaces"
"""The slot with the number of the leave that makes room for this one."""


def with_another_end(message: Message, said: Said, work: Work) -> Understanding | None:
    """Of the one stretch of days that he has asked for; None where there is none, or there are several."""
    last = new_last_day(said)
    if last is None:
        return None
    standing = leave.standing(work, message.sender, message.today, message.today + leave.AHEAD)
    fitting = [one for one in standing if one.start < one.end != last and one.start <= last]
    if len(fitting) != 1:
        return None
    (one,) = fitting
    slots = {"from": one.start, "to": last, "reason": one.reason, "event": one.event, REPLACES: one.id}
    return Understanding((reading(Intent.LEAVE, **slots),))
