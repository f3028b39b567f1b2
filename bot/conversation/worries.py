"""A worry is answered from the matter of his own that somebody has on his mind, and never taken for a deed [decision 66]."""

from collections.abc import Callable
from dataclasses import dataclass
from datetime import date, timedelta

from bot import wording
from bot.affairs import leave, study
from bot.affairs.plans import agenda
from bot.affairs.today import is_for
from bot.chat import Reply
from bot.conversation import whom
from bot.conversation.handling import together
from bot.conversation.router import Message
from bot.domain import permissions
from bot.domain.activity import THERE, Activity, Event, Leave, Presence, StudyEntry
from bot.domain.ledger import Service
from bot.language.context.worries import Worry, worry
from bot.language.intents import Intent, Reading
from bot.language.marking.cues import Cue
from bot.language.marking.days import Tense
from bot.language.marking.marks import BRANCH
from bot.language.marking.said import Said
from bot.language.text.normalise import clean
from bot.store.work import Work

JUST, LATELY, SOON = timedelta(hours=12), timedelta(days=7), timedelta(days=14)
_NAME_AN_OFFICER = (Worry.TELL_ANYBODY, Worry.STILL_UNDECIDED, Worry.ANYBODY_GRANTS, Worry.MARKED_ABSENT)


@dataclass(frozen=True, slots=True)
class OnHisMind:
    """What he has just recorded, if it is one of these; his leave that is to come; the session that he was absent from."""

    message: Message
    said: Said
    work: Work
    leave: Leave | None
    studied: StudyEntry | None
    signed: Activity | None
    served: bool
    missed: Activity | None

    @property
    def approver(self) -> str:
        who = permissions.leave_approver(self.message.roster, self.message.sender, self.message.today)
        return wording.comrade(who) if who is not None else "批假的同志"

    @property
    def has_logged(self) -> bool:
        return self.studied is not None or self.signed is not None or self.served


def answered(message: Message, work: Work) -> Reply | None:
    """None where the words are no worry, are of others, or nothing is known that answers them."""
    asked = worry(clean(message.text)) if message.tap is None and not message.address.chat else None
    if asked is None or message.intent is Intent.REFUSE_SECRET:
        return None
    said = message.reader.marked(message.text, message.sender, message.at)
    others = [
        one
        for one in said.known()
        if one != message.sender and not (one.offices and asked in _NAME_AN_OFFICER)
    ]
    if others or (said.first(BRANCH) is not None and not said.names_own_branch()):
        return None
    it = _on_his_mind(message, said, work)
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


def _on_his_mind(message: Message, said: Said, work: Work) -> OnHisMind | None:
    """Nothing, of who has just logged something for the branch."""
    me, today = message.sender, message.today
    entry = work.own.last(me.account, message.at - JUST)
    served = entry is not None and any(isinstance(one, Service) for one in entry.books)
    if entry is not None and not served and entry.kind not in ("leave", "study", "attendance"):
        return None
    day = said.glance(Tense.FUTURE)
    asked = [one for one in leave.of_person(work, me, day or today, day or today + SOON) if one.id]
    asked = [one for one in asked if one.event is None or said.event_code() in (None, one.event)]
    marks = work.records.attended(me.account, today - LATELY, today)
    signed = entry.activity if entry is not None and entry.mark and entry.mark.presence in THERE else None
    studied = entry.study if entry is not None and signed is None else None
    is_newer = (served or signed or studied) and day is None and not message.says(Cue.LEAVE)
    return OnHisMind(
        message,
        said,
        work,
        leave=None if is_newer else max(asked, key=lambda one: one.id, default=None),
        studied=studied,
        signed=signed,
        served=served,
        missed=next((one for one, mark in reversed(marks) if mark.presence is Presence.ABSENT), None),
    )


# ---------------------------------------------------------------------- of his leave


def _stands(it: OnHisMind, one: Leave) -> str:
    state = (
        f"已转{it.approver}，还没有批"
        if one.state == "pending"
        else wording.LEAVE_STATES.get(one.state, "已登记")
    )
    return f"您{wording.leave(one)}{state}。"


def _by_its_state(**sentences: str) -> Callable[[OnHisMind], str]:
    """In each, {0} is how the leave stands, and {1} who decides on it."""

    def answer(it: OnHisMind) -> str:
        one = it.leave
        return sentences.get(one.state, "").format(_stands(it, one), it.approver) if one is not None else ""

    return answer


_AGAIN = "实在去不了，可以把日子和原因再说一遍，重新送批，或直接找{1}。"
_COMES = "能去就去，不用先撤假：到了说“签到”，当天的假自动撤回。"
_HOURS = "请假的这一次不计学时；周五学习事后按期补学的，学时照算。"
_OF_A_LEAVE = {
    Worry.TELL_ANYBODY: _by_its_state(
        pending="不用另外再说。{0}批了会通知您。", approved="{0}不用另外再说，支部登记时看得到。"
    ),
    Worry.ABSENT: _by_its_state(
        pending="{0}批了就记请假，不记缺席。",
        approved="{0}记请假，不记缺席。",
        refused="{0}不去会记缺席，无故缺席支部要扣分。" + _AGAIN,
    ),
    Worry.MUST_GO: _by_its_state(
        pending="{0}批了就不用去，也不用签到；结果会通知您。",
        approved="不用去，也不用签到。{0}",
        refused="要去的。{0}" + _AGAIN,
    ),
    Worry.COMES_AFTER_ALL: _by_its_state(pending=_COMES, approved=_COMES),
    Worry.STILL_UNDECIDED: _by_its_state(
        pending="{0}说“催一下”，我再提醒他；书记、副书记也能批。", approved="{0}", refused="{0}"
    ),
    Worry.WHO_DECIDED: _by_its_state(
        **dict.fromkeys(("approved", "refused"), "{0}您的假归{1}批，书记、副书记也能批。")
    ),
    Worry.ASKS_AGAIN: _by_its_state(refused="{0}原因我这里不记。" + _AGAIN),
    Worry.HOURS: _by_its_state(pending=_HOURS, approved=_HOURS),
    Worry.IN_TIME: _by_its_state(pending="{0}", approved="{0}", refused="{0}"),
}


def _must_go(it: OnHisMind) -> str:
    """Of a day for which he has no leave, what he is expected at."""
    me, day = it.message.sender, it.said.glance(Tense.FUTURE)
    if it.leave is not None or day is None or day <= it.message.today:
        return _OF_A_LEAVE[Worry.MUST_GO](it) if day != it.message.today else ""
    if me.is_exempt(day):
        return "您经批准免于参加，可以不去。"
    due = [one for one in agenda(it.work, it.message.house, me.branch, day, day) if is_for(it.work, one, me)]
    return (
        f"要去的：{wording.listed(map(wording.what_and_when, due))}。这天您没有请假，去不了请先请假。"
        if due
        else ""
    )


# ---------------------------------------------------------------------- of what he has logged, or missed


def _tell_anybody(it: OnHisMind) -> str:
    return _OF_A_LEAVE[Worry.TELL_ANYBODY](it) or (
        "登记了就算，不另发通知，也不用另外再说。" if it.has_logged else ""
    )


def _in_time(it: OnHisMind) -> str:
    missed = it.studied.make_up_for if it.studied is not None else None
    if it.studied is None or missed is None:
        return ""
    by = study.make_up_by(it.message.house, missed)
    counts = (
        "在期限内，计入参学率，不用谁确认"
        if it.studied.on <= by
        else f"过了{wording.day(by)}的期限，不计入参学率"
    )
    return f"{wording.day(missed)}的学习已登记补学，{counts}。"


def _self_study(it: OnHisMind) -> str:
    if it.studied is None or it.studied.make_up_for is not None:
        return ""
    return "标准只计集中学习，自学记在您自己的学习记录里，不加分。落下的周五学习事后补的才算补学，提前学的不能抵。"


def _twice(it: OnHisMind) -> str:
    if it.signed is None:
        return ""
    return f"{wording.what_and_when(it.signed)}您已记到会。一场只记一次，不用再签，也不用签退；早到、中途出去、早退都按到会算。"


def _marked_absent(it: OnHisMind) -> str:
    if it.missed is None:
        return ""
    return (
        f"{wording.what_and_when(it.missed)}给您记的是缺席，无故缺席支部要按人次扣分。{_to_make_up(it, it.missed.event, it.missed.held_on)}\n"
        f"当时到了、或者请过假的，请找{whom.to_ask(it.message)}更正。"
    )


def _to_make_up(it: OnHisMind, event: Event, on: date) -> str:
    if event is not Event.FRIDAY_STUDY:
        return "要不要补由支部定。"
    return f"{wording.day(study.make_up_by(it.message.house, on))}前补学的计入参学率，学完说“补学完了”。"


_ANSWERS: dict[Worry, Callable[[OnHisMind], str]] = {
    **_OF_A_LEAVE,
    Worry.TELL_ANYBODY: _tell_anybody,
    Worry.MUST_GO: _must_go,
    Worry.ABSENT: lambda it: _OF_A_LEAVE[Worry.ABSENT](it) or _in_time(it),
    Worry.IN_TIME: lambda it: _in_time(it) or _OF_A_LEAVE[Worry.IN_TIME](it),
    Worry.TWICE: _twice,
    Worry.SELF_STUDY_COUNTS: _self_study,
    Worry.ANYBODY_GRANTS: lambda it: "不用谁批，登记了就算。" if it.has_logged and it.leave is None else "",
    Worry.MARKED_ABSENT: _marked_absent,
}
