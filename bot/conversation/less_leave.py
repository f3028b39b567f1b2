"""星期五那天的假不要了, of a leave from Wednesday to Friday: the other days stay."""

from datetime import date

from bot import wording
from bot.affairs import leave
from bot.conversation.router import Message, Proposal
from bot.domain.activity import Leave
from bot.language.intents import Intent
from bot.language.marking.cues import Cue
from bot.language.marking.days import Tense
from bot.store.entry import OwnRecord


def shown(message: Message, one: Leave, on: date) -> Proposal | None:
    """None where the day is none of this leave, or the only one. A day that is named never takes the others with it unasked."""
    of_several = message.says(Cue.ALL_ITS_DAYS) or message.says(Cue.SOME_DAYS)  # which of them is not guessed
    if of_several and one.start < one.end:
        return whole(one, on)
    if not one.start <= on <= one.end:
        return None
    last = _last_day(message, one, on)
    if not (rest := left(one, on, last)):
        return None
    return Proposal(
        f"撤回{wording.days(on, last)}的请假",
        (("仍然请假", rest),),
        {"date": on.isoformat(), "until": last.isoformat()},
        "整段都不请了，请说“全撤”。",
        intent=Intent.REVOKE,
        correctable=False,
    )


def back_early(message: Message, one: Leave, last: OwnRecord | None) -> date | None:
    """A request that has begun undecided is given back from today, as a granted one is. One that is fresh may go whole."""
    is_fresh = last is not None and last.leave is not None and not message.says(Cue.BACK_FROM_LEAVE)
    return message.today if one.start < message.today and one.state == "pending" and not is_fresh else None


def _last_day(message: Message, one: Leave, on: date) -> date:
    is_back = "date" not in message.slots or (
        one.start < on == message.today and message.says(Cue.BACK_FROM_LEAVE)
    )
    if is_back or message.says(Cue.FROM_THEN_ON):
        return one.end
    span = message.reader.marked(message.said, message.sender, message.at).aside().span(Tense.FUTURE)
    return min(date.fromisoformat(span["to"]), one.end) if span and span["from"] == str(on) else on


def whole(one: Leave, on: date) -> Proposal:
    facts = (("状态", wording.LEAVE_STATES.get(one.state, "已登记")),)
    return Proposal(
        f"撤回{wording.leave(one)}", facts, {"date": on.isoformat()}, intent=Intent.REVOKE, correctable=False
    )


def left(one: Leave, first: date, last: date) -> str:
    return wording.listed(wording.days(part.start, part.end) for part in leave.what_is_left(one, first, last))
