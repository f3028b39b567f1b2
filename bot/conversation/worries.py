"""A worry is answered from the matter of his own that somebody has on his mind, and never taken for a deed [decision 66]."""

from collections.abc import Callable

from bot import wording
from bot.affairs.plans import agenda
from bot.affairs.today import is_for
from bot.chat import Reply
from bot.conversation.handling import together
from bot.conversation.on_his_mind import (
    AGAIN,
    EXEMPT,
    OnHisMind,
    all_of_it,
    made_up,
    marked_absent,
    not_signed_in,
    on_his_mind,
    signed_in,
    stands,
    studied_alone,
    withdrawn,
)
from bot.conversation.router import Message
from bot.language.context.worries import Worry, has_a_pause, worry
from bot.language.intents import WRITES, Intent, Reading, Understanding
from bot.language.marking.cues import Cue
from bot.language.marking.days import Tense
from bot.language.marking.marks import BRANCH
from bot.language.pruning.occasion import of_its_own_day
from bot.language.text.normalise import clean
from bot.store.work import Work

_NAME_AN_OFFICER = (
    Worry.TELL_ANYBODY,
    Worry.STILL_UNDECIDED,
    Worry.ANYBODY_GRANTS,
    Worry.MARKED_ABSENT,
    Worry.WHO_DECIDED,
)


def answered(message: Message, alone: Understanding, work: Work) -> Reply | None:
    """None where the words are no worry, are of others, or nothing is known that answers them."""
    asked = worry(clean(message.text)) if message.tap is None and not message.address.chat else None
    if asked is None or message.intent is Intent.REFUSE_SECRET or _also_does_it(message, alone):
        return None
    said = message.reader.marked(message.text, message.sender, message.at)
    others = [
        one
        for one in said.known()
        if one != message.sender and not (one.offices and asked in _NAME_AN_OFFICER)
    ]
    if others or (said.first(BRANCH) is not None and not said.names_own_branch()):
        return None
    it = on_his_mind(message, of_its_own_day(said), work)
    if it is None:
        return None
    if asked is Worry.ENOUGH:
        return (
            together(message, [Reading(Intent.QUERY_OWN, {"what": "own_service"})], work)
            if it.served
            else None
        )
    told = _ANSWERS[asked](it)
    return Reply(told) if told else None


def _also_does_it(message: Message, alone: Understanding) -> bool:
    """下周五请假，还用去吗; 忘签了补签吧: the deed is not lost for the question beside it."""
    deeds = {one.intent for one in alone.readings} & (WRITES - {Intent.NOTIFY, Intent.AMEND})
    return (
        alone.asked is None and bool(deeds) and (Intent.CHECK_IN in deeds or has_a_pause(clean(message.text)))
    )


# ---------------------------------------------------------------------- of his leave


def _by_its_state(**sentences: str) -> Callable[[OnHisMind], str]:
    """In each, {0} is how the leave stands, and {1} who decides on it."""

    def answer(it: OnHisMind) -> str:
        one = it.leave
        if one is not None and one.state == "refused" and it.message.sender.is_exempt(one.start):
            return stands(it, one) + EXEMPT
        return sentences.get(one.state, "").format(stands(it, one), it.approver) if one is not None else ""

    return answer


_COMES = "能去就去，不用先撤假：到了说“签到”，当天的假自动撤回。"
_HOURS = "请假的这一次不计学时；周五学习事后按期补学的，学时照算。"
_OF_A_LEAVE = {
    Worry.TELL_ANYBODY: _by_its_state(
        pending="不用另外再说。{0}批了会通知您。", approved="{0}不用另外再说，支部登记时看得到。"
    ),
    Worry.ABSENT: _by_its_state(
        pending="{0}批了就记请假，不记缺席。",
        approved="{0}记请假，不记缺席。",
        refused="{0}不去会记缺席，无故缺席支部要扣分。" + AGAIN,
    ),
    Worry.MUST_GO: _by_its_state(
        pending="{0}批了就不用去，也不用签到；结果会通知您。",
        approved="不用去，也不用签到。{0}",
        refused="要去的。{0}" + AGAIN,
    ),
    Worry.COMES_AFTER_ALL: _by_its_state(pending=_COMES, approved=_COMES),
    Worry.STILL_UNDECIDED: _by_its_state(
        pending="{0}说“催一下”，我再提醒他；书记、副书记也能批。", approved="{0}", refused="{0}"
    ),
    Worry.WHO_DECIDED: _by_its_state(
        **dict.fromkeys(("pending", "approved", "refused"), "{0}您的假归{1}批，书记、副书记也能批。")
    ),
    Worry.ASKS_AGAIN: _by_its_state(refused="{0}原因我这里不记。" + AGAIN),
    Worry.HOURS: _by_its_state(pending=_HOURS, approved=_HOURS),
    Worry.IN_TIME: _by_its_state(pending="{0}", approved="{0}", refused="{0}"),
}


def _in_time(it: OnHisMind) -> str:
    """补学算不算学时 asks for the rule, whatever leave he has."""
    return "" if it.said.says(Cue.MAKES_UP_FOR_HOURS) else _OF_A_LEAVE[Worry.IN_TIME](it)


def _must_go(it: OnHisMind) -> str:
    """Of a day for which he has no leave, what he is expected at."""
    me, day = it.message.sender, it.said.glance(Tense.FUTURE)
    if it.leave is not None or day is None or day <= it.message.today:
        return _OF_A_LEAVE[Worry.MUST_GO](it) if day != it.message.today else ""
    if me.is_exempt(day):
        return EXEMPT
    due = [one for one in agenda(it.work, it.message.house, me.branch, day, day) if is_for(it.work, one, me)]
    return (
        f"要去的：{wording.listed(map(wording.what_and_when, due))}。这天您没有请假，去不了请先请假。"
        if due
        else ""
    )


# ---------------------------------------------------------------------- of what he has logged, or missed


def _tell_anybody(it: OnHisMind) -> str:
    return (
        _OF_A_LEAVE[Worry.TELL_ANYBODY](it)
        or withdrawn(it)
        or ("登记了就算，不另发通知，也不用另外再说。" if it.has_logged else "")
    )


_ANSWERS: dict[Worry, Callable[[OnHisMind], str]] = {
    **_OF_A_LEAVE,
    Worry.TELL_ANYBODY: _tell_anybody,
    Worry.MUST_GO: _must_go,
    Worry.ABSENT: lambda it: _OF_A_LEAVE[Worry.ABSENT](it) or made_up(it),
    Worry.IN_TIME: lambda it: made_up(it) or _in_time(it),
    Worry.NOT_SIGNED_IN: not_signed_in,
    Worry.WITHDRAWN: withdrawn,
    Worry.HOW_IT_STANDS: lambda it: all_of_it(it) if it.leave is not None else "",
    Worry.TWICE: signed_in,
    Worry.SELF_STUDY_COUNTS: studied_alone,
    Worry.ANYBODY_GRANTS: lambda it: "不用谁批，登记了就算。" if it.has_logged and it.leave is None else "",
    Worry.MARKED_ABSENT: marked_absent,
}
