"""Who tells that his days away begin or end otherwise gets one card for that, and no second leave [decision 112]."""

from bot import wording
from bot.affairs import leave
from bot.conversation.just_said import JUST
from bot.conversation.leave_again import REPLACES
from bot.conversation.utterance import Readings, Utterance
from bot.domain.activity import Leave
from bot.language.context import new_bounds, replies
from bot.language.context.leave_changed import Becomes, Days, names_the_leave, what_becomes
from bot.language.intents import WRITES, Intent
from bot.language.marking import away
from bot.language.marking.said import reading

LAST_FEW = 3
_OF_ANOTHER_TERM = frozenset({Intent.EXTEND_ITEM, Intent.MOVE_MEETING})
_TAKEN_FOR_IT = frozenset({Intent.LEAVE, Intent.REVOKE, Intent.AMEND})


def with_other_bounds(turn: Utterance) -> Readings:
    said = turn.said
    may_be_of_more = not new_bounds.only_prolongs(said)
    if turn.card or (may_be_of_more and any(one.intent in WRITES - _TAKEN_FOR_IT for one in turn.plainly)):
        return ()
    if may_be_of_more and turn.alone.readings[0].intent in _OF_ANOTHER_TERM and not names_the_leave(said):
        return ()
    if [one.intent for one in turn.plainly] == [Intent.REVOKE] and new_bounds.needs_none(said):
        return ()
    one = _in_hand(turn) if new_bounds.may_shift_it(said) else None
    if one is None:
        return ()
    was, told = (one.start, one.end), new_bounds.bounds(said)
    if len(told) < 2 and any({"from", "to"} <= one.slots.keys() for one in turn.plainly):
        return ()
    by_rule = what_becomes(said, was) if len(told) < 2 else None
    days = by_rule[1] if by_rule and by_rule[0] is Becomes.OTHER_DAYS else new_bounds.shifted(said, was, told)
    days = days or (None if told else new_bounds.by_so_many_days(said, was))
    if days is None or _is_another_leave(turn, one, days):
        return ()
    first, last = days
    when = {"date": first} if first == last else {"from": first, "to": last}
    return (reading(Intent.LEAVE, **when, reason=one.reason, **{REPLACES: one.id}),)


def _in_hand(turn: Utterance) -> Leave | None:
    """Of several days: the one that he has just asked for, else the only one, where he names it or its reason."""
    by, today, said = turn.message.sender, turn.message.today, turn.said
    stretches = [
        one for one in leave.standing(turn.work, by, today, today + leave.AHEAD) if one.start < one.end
    ]
    is_named, changes = names_the_leave(said), new_bounds.speaks_of_a_change(said)
    if not stretches or not (is_named or changes):
        return None  # 这次是去北京，23号开庭 only tells of the days away
    running = [one for one in stretches if one.start <= today]
    if running and new_bounds.back_only_on(said) is not None:
        return running[0]
    last = max(stretches, key=lambda one: one.id)
    shown = (
        one.text
        for one, _ in turn.work.inbox.answers(str(turn.message.address), turn.message.at - JUST, LAST_FEW)
    )
    answer = next((one for one in shown if not replies.is_at_a_loss(one)), "")
    if replies.is_of_his_leave(answer) and wording.day(last.end) in answer:
        return last
    by_its_reason = last.reason is not None and away.reason(said.words) == last.reason
    return last if len(stretches) == 1 and changes and (is_named or by_its_reason) else None


def _is_another_leave(turn: Utterance, one: Leave, days: Days) -> bool:
    """With no word of a change: one day, other days, or another reason."""
    is_apart = days[0] > one.end or days[1] < one.start
    is_one_day = any(each.intent is Intent.LEAVE and "date" in each.slots for each in turn.plainly)
    is_its_own = is_apart or is_one_day or away.reason(turn.said.words) not in (None, one.reason)
    return is_its_own and not new_bounds.speaks_of_a_change(turn.said)
