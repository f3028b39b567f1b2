"""请假: asked for by the member, decided by the group leader, the secretary or the deputy [members 6]."""

from dataclasses import replace
from datetime import date

from bot import wording
from bot.affairs import leave, leave_changes, leave_requests, leave_verdicts
from bot.affairs.leave_requests import Request
from bot.affairs.plans import planned_days
from bot.chat import Reply
from bot.conversation import namesakes
from bot.conversation.completing import INSTEAD, made_before
from bot.conversation.leave_again import REPLACES
from bot.conversation.leave_listed import came_after_his_list, leaves_them_out, those_on_it
from bot.conversation.leave_ruled import INSTEAD_OF_RULING
from bot.conversation.router import Audience, Message, Proposal, Question, Router
from bot.conversation.slots import day_of, event_of
from bot.conversation.spoken_of import shown_last
from bot.conversation.verdicts import other_requests
from bot.conversation.which_problem import people_named
from bot.conversation.which_request import CHOSEN, which_request
from bot.domain import permissions
from bot.domain.activity import Event, Leave, Presence, Reason
from bot.domain.people import Person
from bot.domain.refusal import NoLeaveWaits, NotAllowed, NotFound, NotOpenHere
from bot.language.intents import SHOWN_FIRST, Intent
from bot.language.marking.cues import Cue
from bot.store.work import Work

routes = Router()

_GRANTED, _REFUSED = "已批准", "未予批准"


def _days(message: Message, work: Work) -> list[date]:
    """党课请假: the days on which that meeting is planned. Study is held every week, so nothing follows from its plan."""
    event = event_of(message)
    if event in (None, Event.FRIDAY_STUDY):
        return []
    return planned_days(work, message.sender.branch, event, message.today)


@routes.on(Intent.LEAVE, title="请假", examples=("明天的学习我请个假，要开庭",), knows=_days)
def ask_for_leave(message: Message, work: Work) -> Reply | Proposal:
    wanted = _leave(message)
    if wanted.end < wanted.start:
        first, last = wording.day(wanted.start), wording.day(wanted.end)
        return Reply(f"没有登记：从{first}到{last}，起止对不上。请把起止日期重说一遍，如“下周一到周三请假”。")
    if wanted.end < message.today - leave.LATELY:
        return Reply(
            f"没有登记：过去{leave.LATELY.days}天以上的不能再补请假。那次的记录有误的话，请找书记更正。"
        )
    if not message.confirmed and (longer := _overlapped(message, work, wanted)) is not None:
        message = replace(message, slots={**message.slots, REPLACES: longer.id})
    before = _replaced(message, work)
    if (
        before is None
        and _who(message) != message.sender
        and (his := leave_changes.asked_before(work, message.house, wanted))
    ):
        wanted = replace(wanted, event=his.event)  # it is the request that waits, and no second one
        if permissions.may_approve_leave(message.roster, message.sender, _who(message), message.today):
            name = _who(message).name
            return Reply(
                f"{name}同志已经提了{wording.leave(his)}，还没有批。同意请回复“批准{name}请假”。",
                aside=_in_private(),
            )
    if before is not None and REPLACES in message.slots and not message.confirmed:
        ends = wanted.start == before.start
        now = f"{wording.day(wanted.end)}止" if ends else wording.days(wanted.start, wanted.end)
        same_days = (wanted.start, wanted.end) == (before.start, before.end)
        if same_days and (wanted.reason, wanted.event) == (before.reason, before.event):
            kept = wording.ILLNESS_UNSAID if before.reason is Reason.ILLNESS else "事由只记类别，不记原话。"
            return Reply(f"登记的就是{wording.leave_and_why(before)}，不用改。{kept}")
        if same_days and (wanted.reason, wanted.event) != (before.reason, before.event):
            told = (("原来", wording.leave_and_why(before)), ("改为", wording.leave_and_why(wanted)))
            remark = wording.ILLNESS_UNSAID if wanted.reason is Reason.ILLNESS else ""
            title = f"更改{_who(message).name}的请假{'事由' * (wanted.reason != before.reason)}"
            return Proposal(title, told, message.slots, remark, correctable=False)
        with work.savepoint(keep=False):  # what would be refused is not offered
            leave_changes.change(work, message.house, message.sender, before, wanted, message.at)
        why = (
            (("事由", wording.REASON_NAMES[wanted.reason]),)
            if wanted.reason and wanted.reason not in (before.reason, Reason.ILLNESS)
            else ()
        )
        facts = (("原来", wording.leave(before)), ("改到", now), *why)
        stays = leave_changes.stays_granted(message.sender, before, wanted)
        more = "，多出的几天另外报批" * (wanted.end > before.end)
        note = f"已批的不用再批{more}。" if stays else "改后要重新批准。"
        return Proposal(
            f"更改{f'{_who(message).name}的' * (_who(message) != message.sender)}请假",
            facts,
            message.slots,
            note,
            correctable=False,
        )
    if SHOWN_FIRST in message.slots and not message.confirmed:
        title = f"{_who(message).name}请假"
        return Proposal(title, (("时间", wording.leave_and_why(wanted)),), message.slots, correctable=False)
    if before is not None:
        request = leave_changes.change(work, message.house, message.sender, before, wanted, message.at)
    else:
        request = leave.ask(work, message.house, message.sender, wanted, message.at)
    is_unseen = before is not None and not message.confirmed and before.start != wanted.start
    gone = f"刚才请的{wording.days(before.start, before.end)}已撤回。" if before and is_unseen else ""
    if request.person.is_exempt(wanted.start) and request.person.is_exempt(wanted.end):
        gone += "名册上是经批准免于参加，不请假也不记缺席。"
    if request.approver is None:
        granted = _granted(message, request, work) + _record_stays(message, request, work)
        return Reply(granted + gone, aside=_in_private())
    return Reply(_asked(message, request, request.approver) + gone, aside=_in_private())


@routes.on(Intent.APPROVE, title="批准请假", examples=("批准张明请假",), audience=Audience.BRANCH)
def approve(message: Message, work: Work) -> Reply | Proposal | Question:
    undone = _taken_back(message, work)
    meant = _meant(message, work)
    if isinstance(meant, Question):
        return meant
    if _is_guessed(message, work, meant):
        return _to_decide(message, meant, "批准请假", undone)
    done = [leave.approve(work, message.house, message.sender, one, message.at) for one in meant]
    stays = "".join(_record_stays(message, one, work) for one in done)
    stays += other_requests(message, work) * (not message.confirmed)  # its card may have them too
    return Reply(_done(done, _GRANTED, undone) + stays, done="已批准", aside=_decided())


@routes.on(Intent.REFUSE, title="不同意请假", examples=("不同意张明请假",), audience=Audience.BRANCH)
def refuse(message: Message, work: Work) -> Reply | Proposal | Question:
    if message.says(Cue.PUTS_OFF):
        return Reply("好的，先放着，没有驳回。想好了再说“批准”或“不同意”。")
    undone = _taken_back(message, work)
    meant = _meant(message, work)
    if isinstance(meant, Question):
        return meant
    if _is_guessed(message, work, meant):
        return _to_decide(message, meant, "不同意请假", undone)
    reason = message.particulars.reason_for_him if message.alone and len(meant) == 1 else ""
    done = [leave.refuse(work, message.sender, one, message.at, reason) for one in meant]
    why = "理由没有转告，要说的请直接告诉本人。" if message.particulars.gives_a_reason else ""
    why = f"理由一并转告了：{reason}。" if reason else why
    why += "".join(
        f"{wording.what_and_when(session)}登记的仍是{one.person.name}请假；要改成缺席，请登记的同志更正。"
        for one in done
        for session, mark in work.records.attended(one.person.account, one.leave.start, one.leave.end)
        if session.present is not None
        and mark.presence is Presence.ON_LEAVE
        and leave.concerns(one.leave, session.event, None)
    )
    return Reply(_done(done, _REFUSED, undone) + why, done="未批准", aside=_decided())


@routes.on(Intent.REVOKE, title="撤回代请的假", about="his_leave", in_group=wording.IN_PRIVATE)
def withdraw_for_him(message: Message, work: Work) -> Reply | Proposal:
    """Who asked for somebody else may take it back; of other leave he learns nothing here."""
    person, on = _who(message), day_of(message)
    standing = leave.standing(work, person, message.today, message.today + leave.AHEAD)
    his = [
        one
        for one in standing
        if one.asked_by == message.sender.account and message.slots.get(REPLACES, one.id) == one.id
    ]
    one = next((one for one in his if leave.concerns(one, event_of(message), on)), next(iter(his), None))
    if one is None:
        return Reply(
            f"没有找到您替{wording.comrade(person)}请的假，什么也没有撤销。他自己请的，请他本人说“撤回请假”。"
        )
    if not message.confirmed:
        facts = (("时间", wording.leave(one)), ("状态", wording.LEAVE_STATES[one.state]))
        return Proposal(
            f"撤回{person.name}的请假", facts, {**message.slots, REPLACES: one.id}, correctable=False
        )
    leave.withdraw(work, message.sender, one)
    return Reply(f"已撤回：{wording.comrade(person)}{wording.leave(one)}，已告诉本人。", done="已撤回")


@routes.on(Intent.REVOKE, title="撤销批假", about="ruling", in_group=wording.IN_PRIVATE)
def think_again(message: Message, work: Work) -> Reply | Proposal:
    with work.savepoint(keep=message.confirmed):
        undone = leave_verdicts.take_back(work, message.sender, message.slots["leave"], message.at)
    if not message.confirmed:
        remark = "确认后这条请假重新等您批，会告诉本人。"
        return Proposal("撤销批假", (("原来", undone.name),), message.slots, remark, correctable=False)
    return Reply(f"已撤销{undone.name}，已告诉本人。这条请假还在等您批。", done="已撤销")


# ---------------------------------------------------------------------- reading the slots


def _taken_back(message: Message, work: Work) -> str:
    """The verdict whose place this one takes. Before the yes its handler is only on trial."""
    if INSTEAD_OF_RULING not in message.slots:
        return ""
    before = leave_verdicts.lately(work, message.sender, message.at)
    id_, name = message.slots[INSTEAD_OF_RULING], message.slots["name"]
    whose = (one.person for one in before if one.leave.id == id_)
    of_another = any(one.name != name or not _may_be_his(message, one) for one in whose)
    return leave_verdicts.take_back(work, message.sender, id_, message.at, tell=of_another).name


def _replaced(message: Message, work: Work) -> Leave | None:
    if REPLACES in message.slots:
        standing = leave.standing(work, _who(message), message.today, message.today + leave.AHEAD)
        his = [one for one in standing if message.sender.account in (one.account, one.asked_by)]
        return next((one for one in his if one.id == message.slots[REPLACES]), None)
    before = made_before(message, work)
    return before.leave if before is not None else None


def _overlapped(message: Message, work: Work, wanted: Leave) -> Leave | None:
    """年假28号到31号, where 28 to 30 stands: one absence, told anew. No day of it is lost."""
    if {REPLACES, INSTEAD} & set(message.slots):
        return None
    if wanted.start == wanted.end:
        is_his = wanted.account == message.sender.account and message.alone
        return leave_changes.asked_before(work, message.house, wanted) if is_his else None
    within = [
        one
        for one in leave.standing(work, _who(message), wanted.start, wanted.end)
        if message.sender.account in (one.account, one.asked_by) and one.start < one.end
        if wanted.start <= one.start
        and one.end <= wanted.end
        and (one.start, one.end) != (wanted.start, wanted.end)
    ]
    return within[0] if len(within) == 1 else None


def _leave(message: Message) -> Leave:
    slots = message.slots
    start = date.fromisoformat(slots.get("from") or slots["date"])
    end = date.fromisoformat(slots["to"]) if slots.get("to") else start
    reason = Reason(slots["reason"]) if "reason" in slots else None
    return Leave(_who(message).account, start, end, event_of(message), reason)


def _who(message: Message) -> Person:
    """The sender, or the person the leave is asked for."""
    name = message.slots.get("name")
    if name is None:
        return message.sender
    person = message.roster.member_named(message.sender.branch, name, message.today)
    if person is None:
        raise NotFound(leave.member_of_branch(name))
    return person


def _meant(message: Message, work: Work) -> list[Leave] | Question:
    """The requests that are decided on: of the person named, or all; of several the approver says which.

    Raises:
        NotOpenHere: requests of another kind; nobody can have made one yet.
        NoLeaveWaits: none waits for this sender.
    """
    kind = message.slots.get("what", "leave")
    if kind != "leave":
        raise NotOpenHere({"extension": Intent.EXTEND_ITEM}.get(kind, f"approve_{kind}"))
    waiting = leave_requests.waiting(work, message.sender, message.today)
    # of two namesakes in other branches the reader knows neither
    known = [one.person for one in waiting] + people_named(message)
    name = message.slots.get("name") or next(
        (one.name for one in known if message.particulars.names(one.name)), None
    )
    waiting = [one for one in waiting if _may_be_his(message, one.person)]
    if name in (None, "all"):
        listed = those_on_it(message, waiting, work)
        waiting = (
            listed
            if listed != waiting
            else leave_requests.undecided(work, message.sender, message.today) or waiting
        )
    fitting = [
        request
        for request in waiting
        if name in (None, "all", request.person.name)
        and _is_of_day(request.leave, day_of(message))
        and leave.concerns(request.leave, event_of(message), None)
    ]
    fitting = [
        one for one in fitting if one.leave.start == day_of(message)
    ] or fitting  # as the buttons name them
    his = [one for one in waiting if one.person.name == name and _is_of_day(one.leave, day_of(message))]
    fitting = fitting or (his if len(his) == 1 and message.says(Cue.BECAUSE) else [])
    if not fitting and SHOWN_FIRST in message.slots and not message.confirmed:  # another name on its card
        fitting = [one for one in waiting if one.person.name == name]
    if not fitting:
        _require_deciding(message, name)
        raise NoLeaveWaits
    # two sessions of one day are one absence
    all_of_his = name is not None and message.says(Cue.ALL_OF_THEM)
    if (
        name != "all"
        and not all_of_his
        and len({(one.person.account, one.leave.start, one.leave.end) for one in fitting}) > 1
    ):
        return which_request(
            message.roster, fitting, "批准" if message.intent is Intent.APPROVE else "不同意"
        )
    return [request.leave for request in fitting]


def _may_be_his(message: Message, person: Person) -> bool:
    """Of namesakes the one whom he has chosen, or whom his words tell."""
    chosen = message.roster.person(message.slots.get(CHOSEN, ""))
    is_another = chosen is not None and chosen.name == person.name and chosen != person
    return not is_another and namesakes.may_be_meant(message, person)


def _require_deciding(message: Message, name: str | None) -> None:
    """Who may not decide on somebody's leave hears who does, and not whether there is one."""
    roster, today = message.roster, message.today
    whose = roster.member_named(message.sender.branch, name or "", today)
    approver = permissions.leave_approver(roster, whose, today) if whose is not None else None
    if whose and approver and not permissions.may_approve_leave(roster, message.sender, whose, today):
        raise NotAllowed(wording.comrade(approver))


def _is_guessed(message: Message, work: Work, meant: list[Leave]) -> bool:
    """等会儿，不能批, said after one leave was granted, is not of the next that waits."""
    is_of_all = message.slots.get("name") == "all" and not message.confirmed
    if is_of_all and (leaves_them_out(message, meant, work) or came_after_his_list(message, meant, work)):
        return True
    if message.confirmed or "name" in message.slots:
        return SHOWN_FIRST in message.slots and not message.confirmed
    shown = shown_last(message, work)
    whose = (message.roster.person(one.account) for one in meant)
    is_named = any(one.name in shown or message.particulars.names(one.name) for one in whose if one)
    return shown.startswith((_GRANTED, _REFUSED)) and not is_named


def _is_of_day(leave: Leave, on: date | None) -> bool:
    """12月10日, said afterwards, may be read as the coming one: the day of the year decides."""
    return (
        on is None
        or leave.start <= on <= leave.end
        or (on.month, on.day) == (leave.start.month, leave.start.day)
    )


# ---------------------------------------------------------------------- the sentences


def _asked(message: Message, request: Request, approver: Person) -> str:
    own = request.person.account == message.sender.account
    who = f"{wording.comrade(request.person)}{'，' if own else '的'}"
    return f"{who}{wording.leave_and_why(request.leave)}已转{wording.comrade(approver)}批准，结果会通知本人。"


def _done(requests: list[Request], verdict: str, undone: str) -> str:
    whose = "；".join(f"{wording.comrade(one.person)}{wording.leave(one.leave)}" for one in requests)
    return f"{verdict}：{whose}，已通知本人。{f'之前{undone}已撤销。' if undone else ''}"


def _to_decide(message: Message, leaves: list[Leave], title: str, undone: str) -> Proposal:
    people = (message.roster.person(one.account) for one in leaves)
    names = list(dict.fromkeys(one.name for one in people if one is not None))
    facts = (
        ("请假人", wording.listed(names)),
        ("时间", wording.listed(dict.fromkeys(map(wording.leave, leaves)))),
    )
    whose = {"name": names[0]} if len(names) == 1 else {}
    whose |= {"date": leaves[0].start.isoformat()} if "date" in message.slots and len(leaves) == 1 else {}
    remark = f"确认后撤销之前{undone}。" if undone else ""
    return Proposal(title, facts, {**message.slots, **whose}, remark, correctable=False)


def _record_stays(message: Message, granted: Request, work: Work) -> str:
    return "".join(
        f"{wording.what_and_when(session)}登记的是{granted.person.name}到会，没有改动；确实没到的，请登记的同志更正。"
        for session in leave.counted_as_there(work, message.house, granted.leave, granted.person)
    )


def _granted(message: Message, request: Request, work: Work) -> str:
    """Said to whoever asked; whose leave it is has been told apart."""
    if request.person == message.sender:
        return leave.granted(work, message.house, request.person, request.leave)
    return f"{wording.comrade(request.person)}的{wording.leave_and_why(request.leave)}已批准，已告诉本人。"


def _in_private() -> str:
    """Who is away, and why, is never said where others listen [privacy 2]."""
    return "请假已收到，详情已私信您。"


def _decided() -> str:
    return "已办理，结果已私信本人。"
