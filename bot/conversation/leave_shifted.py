"""Who tells that his days away begin or end otherwise gets one card for that, and no second leave [decision 112]."""

from bot import wording
from bot.affairs import leave
from bot.conversation.leave_again import REPLACES
from bot.conversation.utterance import Readings, Utterance
from bot.domain.activity import Leave
from bot.language.context import new_bounds, replies
from bot.language.context.leave_changed import Becomes, names_the_leave, what_becomes
from bot.language.intents import WRITES, Intent
from bot.language.marking import away
from bot.language.marking.said import reading

_TAKEN_FOR_IT = frozenset(
    {Intent.LEAVE, Intent.REVOKE, Intent.AMEND, Intent.MOVE_MEETING, Intent.EXTEND_ITEM}
)


def with_other_bounds(turn: Utterance) -> Readings:
    said = turn.said
    if turn.card or any(one.intent in WRITES - _TAKEN_FOR_IT for one in turn.plainly):
        return ()
    one = _in_hand(turn) if new_bounds.may_shift_it(said) else None
    if one is None:
        return ()
    was, told = (one.start, one.end), new_bounds.bounds(said)
    if len(told) < 2 and any({"from", "to"} <= one.slots.keys() for one in turn.plainly):
        return ()
    by_rule = what_becomes(said, was) if len(told) < 2 else None
    days = by_rule[1] if by_rule and by_rule[0] is Becomes.OTHER_DAYS else new_bounds.shifted(said, was, told)
    if days is None or _is_another_leave(turn, one, days[0] > one.end or days[1] < one.start):
        return ()
    first, last = days
    when = {"date": first} if first == last else {"from": first, "to": last}
    return (reading(Intent.LEAVE, **when, reason=one.reason, **{REPLACES: one.id}),)


def _in_hand(turn: Utterance) -> Leave | None:
    """Of several days: the one that he has just asked for, else the only one, where he speaks of it."""
    by, today, said = turn.message.sender, turn.message.today, turn.said
    stretches = [
        one for one in leave.standing(turn.work, by, today, today + leave.AHEAD) if one.start < one.end
    ]
    if not stretches:
        return None
    last = max(stretches, key=lambda one: one.id)
    if replies.is_of_his_leave(turn.shown) and wording.day(last.end) in turn.shown:
        return last
    is_named = names_the_leave(said) or (last.reason is not None and away.reason(said.words) == last.reason)
    return (
        last
        if len(stretches) == 1 and is_named and (names_the_leave(said) or new_bounds.speaks_of_a_change(said))
        else None
    )


def _is_another_leave(turn: Utterance, one: Leave, is_apart: bool) -> bool:
    """It is plainly asked for, with no word of a change."""
    asked = [each for each in turn.plainly if each.intent is Intent.LEAVE]
    why = away.reason(turn.said.words)
    is_its_own = is_apart or why not in (None, one.reason) or any("date" in each.slots for each in asked)
    return (
        (bool(asked) and is_its_own) or (is_apart and why not in (None, one.reason))
    ) and not new_bounds.speaks_of_a_change(turn.said)
