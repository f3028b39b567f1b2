"""The matter of his own that somebody has on his mind, and all that follows from it in a few words [decision 66]."""

from dataclasses import dataclass
from datetime import date, timedelta

from bot import wording
from bot.affairs import leave, records, study
from bot.affairs.today import on_now
from bot.conversation import owed_study, whom
from bot.conversation.router import Message
from bot.domain import permissions
from bot.domain.activity import THERE, Activity, Event, Leave, Presence, StudyEntry
from bot.domain.ledger import Service
from bot.domain.measures.volunteer import Volunteering
from bot.language.context import replies
from bot.language.marking.cues import Cue
from bot.language.marking.days import Tense
from bot.language.marking.said import Said
from bot.store.work import Work

JUST, LATELY, SOON = timedelta(hours=12), timedelta(days=7), timedelta(days=14)
LAST_FEW = 4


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


def on_his_mind(message: Message, said: Said, work: Work) -> OnHisMind | None:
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


def stands(it: OnHisMind, one: Leave) -> str:
    state = (
        f"已转{it.approver}，还没有批"
        if one.state == "pending"
        else wording.LEAVE_STATES.get(one.state, "已登记")
    )
    return f"您{wording.leave(one)}{state}。"


def made_up(it: OnHisMind) -> str:
    missed = it.studied.make_up_for if it.studied is not None else None
    if it.studied is None or missed is None:
        return ""
    by = study.make_up_by(it.message.house, missed)
    counts = (
        "在期限内，计入参学率和学时，不用谁确认"
        if it.studied.on <= by
        else f"过了{wording.day(by)}的期限，不计入参学率"
    )
    return f"{wording.day(missed)}的学习已登记补学，{counts}。"


def studied_alone(it: OnHisMind) -> str:
    if it.studied is None or it.studied.make_up_for is not None:
        return ""
    return "标准只计集中学习，自学记在您自己的学习记录里，不加分。落下的周五学习事后补的才算补学，提前学的不能抵。"


def signed_in(it: OnHisMind) -> str:
    if it.signed is None:
        return ""
    return f"{wording.what_and_when(it.signed)}您已记到会。一场只记一次，不用再签，也不用签退；早到、中途出去、早退都按到会算。"


def marked_absent(it: OnHisMind) -> str:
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


AGAIN = "实在去不了，可以把日子和原因再说一遍，重新送批，或直接找{1}。"
EXEMPT = "您经批准免于参加，不去不记缺席。"
_OF_A_LEAVE = {
    "pending": "{0}批了会通知您，到时记请假，不记缺席。着急的话说“催一下”。",
    "approved": "{0}不用去，记请假，不记缺席；不用销假，也不用另外再说。又能去了，直接说“签到”。",
    "refused": "{0}不去会记缺席。" + AGAIN,
}


def all_of_it(it: OnHisMind) -> str:
    """Empty where he has no such matter."""
    if it.leave is not None:
        sentence = (
            "{0}" + EXEMPT
            if it.message.sender.is_exempt(it.message.today)
            else _OF_A_LEAVE.get(it.leave.state, "{0}")
        )
        owed = owed_study.to_come(it.message, it.work)[:1] if it.leave.state != "refused" else []
        return "\n".join([sentence.format(stands(it, it.leave), it.approver), *owed])
    return (
        made_up(it)
        or studied_alone(it)
        or signed_in(it)
        or _served(it)
        or marked_absent(it)
        or not_signed_in(it)
        or withdrawn(it)
    )


def withdrawn(it: OnHisMind) -> str:
    """Where he has just taken back a leave, and has no other."""
    answers = it.work.inbox.answers(str(it.message.address), it.message.at - JUST, LAST_FEW)
    gone = [
        one.text for one, _ in answers if replies.has_taken_back(one.text) and replies.is_of_leave(one.text)
    ]
    if it.leave is not None or not gone:
        return ""
    return f"刚才{gone[0].splitlines()[0]}不算请假次数，不用另外再说，照常参加就行。"


def _served(it: OnHisMind) -> str:
    if not it.served:
        return ""
    today = it.message.today
    many = len(records.services(it.work, it.message.sender, today.replace(month=1, day=1), today))
    asked = it.message.house.standard.measure_of(Volunteering)
    of_the_year = f"，全年要求{asked.member_per_year}次" if asked is not None else ""
    return f"登记了就算，不用证明，也不用谁批。今年您已有志愿服务{many}次{of_the_year}；志愿服务不折算学时。"


def not_signed_in(it: OnHisMind) -> str:
    """Of today's session, as long as nobody has logged it."""
    message = it.message
    now = on_now(it.work, message.house, message.sender, message.at) if message.says(Cue.SIGNING) else []
    if (
        not now
        or now[0].due is not None
        or it.work.records.attended(message.sender.account, message.today, message.today)
    ):
        return ""
    return f"{wording.what_and_when(now[0])}您还没有签到。人到了的，现在说“签到”照样算，不用补学。"
