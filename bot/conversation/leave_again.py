"""假请到三月底就行, 假挪到下周: a leave that stands gets other days, and is neither taken back nor doubled."""

from bot.affairs import leave
from bot.conversation.router import Message
from bot.language.intents import Intent, Understanding
from bot.language.leave import when
from bot.language.referring import new_days, new_last_day
from bot.language.said import Said, reading
from bot.store import Work

REPLACES = "replaces"
"""The slot with the number of the leave that makes room for this one."""


def with_other_days(message: Message, said: Said, work: Work) -> Understanding | None:
    """Of the one leave that he has asked for; None where there is none, or there are several."""
    last, instead = new_last_day(said), new_days(said)
    days = when(instead, study=False) if instead is not None else {}
    if last is None and not any(days.values()):
        return None
    standing = leave.standing(work, message.sender, message.today, message.today + leave.AHEAD)
    fitting = [one for one in standing if last is None or (one.start < one.end != last and one.start <= last)]
    if len(fitting) != 1:
        return None
    (one,) = fitting
    days = days if last is None else {"from": one.start, "to": last}
    slots = {**days, "reason": one.reason, "event": one.event, REPLACES: one.id}
    return Understanding((reading(Intent.LEAVE, **slots),))
