"""星期五那天的假不要了, of a leave from Wednesday to Friday: the other days stay."""

from datetime import date

from bot import wording
from bot.affairs import leave
from bot.conversation.router import Message, Proposal
from bot.domain.activity import Leave
from bot.language.context.given_back import end_of_the_stretch
from bot.language.intents import Intent
from bot.language.marking.cues import Cue
from bot.language.marking.days import Tense
from bot.language.marking.deed_cues import DeedCue
from bot.language.marking.said import Said
from bot.store.entry import OwnRecord


def shown(message: Message, one: Leave, on: date) -> Proposal | None:
    """None where the day is none of this leave, or the only one. A day that is named never takes the others with it unasked."""
    said = message.reader.marked(message.said, message.sender, message.at).aside()
    until = end_of_the_stretch(said, on) if one.start <= on <= one.end else None
    if _of_several_days(message, until) and one.start < one.end:  # which of them is not guessed
        return whole(one, on)
    if not one.start <= on <= one.end:
        return None
    last = min(until, one.end) if until else _last_day(message, said, one, on)
    if not (rest := left(one, on, last)):
        return None
    return Proposal(
        f"撤回{wording.days(on, last)}的请假",
        (("仍然请假", rest),) if message.alone else _state(one),  # the other deed may take more of it
        {"date": on.isoformat(), "until": last.isoformat()},
        _remark(message),
        intent=Intent.REVOKE,
        correctable=False,
    )


def _of_several_days(message: Message, until: date | None) -> bool:
    """Not so where each of them is a deed of its own: 8号和15号的假都撤了."""
    if message.says(Cue.SOME_DAYS):
        return until is None
    return message.alone if message.says(Cue.SINGLE_DAYS) else message.says(Cue.ALL_ITS_DAYS)


def _state(one: Leave) -> tuple[tuple[str, str]]:
    return (("状态", wording.LEAVE_STATES.get(one.state, "已登记")),)


def _remark(message: Message) -> str:
    if not message.alone:
        return "没有撤回的几天仍然请假。"
    if message.says(DeedCue.ONE_DAY_AND_ANOTHER):
        return "一次撤一天，另一天请再说一次。"
    return "整段都不请了，请说“全撤”。"


def back_early(message: Message, one: Leave, last: OwnRecord | None) -> date | None:
    """A request that has begun undecided is given back from today, as a granted one is. One that is fresh may go whole."""
    is_fresh = last is not None and last.leave is not None and not message.says(Cue.BACK_FROM_LEAVE)
    return message.today if one.start < message.today and one.state == "pending" and not is_fresh else None


def _last_day(message: Message, said: Said, one: Leave, on: date) -> date:
    is_back = "date" not in message.slots or (
        one.start < on == message.today and message.says(Cue.BACK_FROM_LEAVE)
    )
    if is_back or message.says(Cue.FROM_THEN_ON):
        return one.end
    are_apart = message.says(DeedCue.ONE_DAY_AND_ANOTHER) or message.says(Cue.SINGLE_DAYS)
    span = None if are_apart else said.span(Tense.FUTURE)
    return min(date.fromisoformat(span["to"]), one.end) if span and span["from"] == str(on) else on


def whole(one: Leave, on: date) -> Proposal:
    return Proposal(
        f"撤回{wording.leave(one)}",
        _state(one),
        {"date": on.isoformat()},
        intent=Intent.REVOKE,
        correctable=False,
    )


def left(one: Leave, first: date, last: date) -> str:
    return wording.listed(wording.days(part.start, part.end) for part in leave.what_is_left(one, first, last))
