"""撤销: taking back what one has recorded oneself; never another record than the one that is named."""

from dataclasses import replace

from bot import wording
from bot.affairs import leave, problems, records
from bot.affairs.records import REVOCABLE
from bot.chat import Reply
from bot.conversation import which_problem, withdrawing
from bot.conversation.completing import LATELY
from bot.conversation.in_a_group import last_was_done_elsewhere
from bot.conversation.more_than_meant import (
    another_step,
    is_of_another_one,
    not_restored,
    of_that_time,
    to_be_shown,
)
from bot.conversation.own_record import described, done_since, in_full, of_the_same_message, what_is_left
from bot.conversation.record_named import RECORDS, in_detail
from bot.conversation.router import Message, Proposal, Question, Router
from bot.conversation.slots import day_of, event_of
from bot.domain.activity import (
    THERE,
)
from bot.domain.case import Case
from bot.domain.ledger import Dues, Pledge
from bot.domain.refusal import RecordedSince
from bot.language.intents import SAID, SHOWN_FIRST, Choice, Intent
from bot.language.marking.cues import Cue
from bot.store.entry import OwnRecord
from bot.store.work import Work

routes = Router()

_UNDONE = "已撤销，详情已私信您。"


@routes.on(Intent.REVOKE, title="撤销", examples=("刚才那条撤销",))
def revoke(message: Message, work: Work) -> Reply | Proposal | Question:
    message = replace(
        message, slots={name: one for name, one in message.slots.items() if name != SHOWN_FIRST}
    )
    since = message.at - REVOCABLE
    entry = work.own.last(message.sender.account, since)
    case = problems.last_step(work, message.sender, since)
    several = withdrawing.all_leaves(message, work, entry) or withdrawing.one_of_several(message, work, entry)
    several = several or withdrawing.part_of_a_leave(message, work, entry)
    several = several or _some_of_those_signed_in(message, work, entry) or _some_talks(message, work, entry)
    if several is not None:
        return several
    names_one = bool(message.slots.keys() - {SAID}) or _names(message, entry)
    # 撤了，我去了: the leave, never the check-in; but of a meeting that he logged, the leave is another's
    may_be = entry is None or entry.mark is not None or (entry.activity is None and entry.leave is None)
    can_come = (
        may_be
        and message.particulars.is_of_leave
        and withdrawing.standing_leave(message, work, None) is not None
    )
    of_leave = message.says(Cue.LEAVE_TAKEN_BACK) and (entry is None or entry.leave is None)
    spares_a_mark = entry is not None and entry.mark is not None and message.says(Cue.NOT_OF_A_CHECK_IN)
    if can_come or of_leave or spares_a_mark:
        return withdrawing.leave_alone(message, work)
    another = _named_another(message, entry, case)
    if another:
        return Reply(another)
    of_a_problem = message.particulars.is_of_a_problem
    if case is None and entry is None and (gone_on := _gone_on(message, work)):
        return gone_on
    if of_a_problem and case is None:
        return Reply("没有找到您刚办的检查问题，什么也没有撤销。登错了的问题可以说“2号登错了，作废”。")
    if case is not None and (
        of_a_problem or (not names_one and (entry is None or entry.recorded_at < case.steps[-1].at))
    ):
        if not message.confirmed and (which := _which_step(work, case)) is not None:
            return which
        is_older = done_since(message, work, case.steps[-1].at) or last_was_done_elsewhere(message, work)
        is_older = is_older or (entry is not None and entry.recorded_at >= case.steps[-1].at)
        if (is_older and not message.confirmed) or names_one:
            return Proposal(
                f"撤销{problems.last_done(case)}", (("支部", case.item.branch),), {}, correctable=False
            )
        problems.take_back(work, message.house, message.sender, case, message.at)
        return Reply(f"已撤销：{problems.last_done(case)}。", aside=_UNDONE)
    event, on = event_of(message), day_of(message)
    other = withdrawing.leave_meant(message, work, on) if entry is None or entry.leave is not None else None
    if other is not None:
        return other
    if entry is not None and not message.confirmed and is_of_another_one(message, entry):
        return Reply(
            f"什么也没有撤销：您最近登记的是{in_detail(entry, work)}，和您说的对不上。就是要撤销它，请说“撤销”。"
        )
    if entry is not None and (some := of_that_time(message, entry)) != entry:
        records.undo(work, message.sender, some)
        months = wording.listed(f"{one.month.month}月" for one in some.books if isinstance(one, Dues))
        return Reply(f"已撤销：{months}的党费收缴登记。一起登记的其他月份还在。")
    if entry is not None and not message.confirmed and (step := another_step(message, entry, work)):
        return Reply(f"什么也没有撤销：您最近登记的是{step}。更早的要先撤销这一条，或请机关党委办公室更正。")
    called = "" if names_one or message.confirmed else message.particulars.called_by
    if entry is not None and not message.confirmed and (of_others := _of_other_people(message, entry)):
        return of_others
    if entry is not None and called not in described(entry):
        remark = f"这是您最近登记的一条，不是“{called}”那条的话请取消。"
        return Proposal(
            f"撤销{described(entry)}",
            (("登记于", wording.day(entry.recorded_at.date())),),
            {},
            remark,
            correctable=False,
        )
    if (
        entry is not None
        and not message.confirmed
        and (
            not names_one
            or (records.is_of(entry, event, on) and records.has_only_corrected(work, message.sender, entry))
        )
        and (card := to_be_shown(message, entry, work))
    ):
        records.require_undoing(work, message.sender, entry)
        return card
    if entry is None and not names_one and (older := withdrawing.older_leave(message, work)):
        return older
    gone = records.take_back(work, message.sender, message.at, event=event, on=on)
    is_private = gone.talk is not None or (
        gone.leave is not None and gone.leave.account != message.sender.account
    )
    left = what_is_left(gone, work) + of_the_same_message(message, gone, work)
    left = left or not_restored(message, gone, work) * (not names_one)
    return Reply(
        f"已撤销：{in_full(message, gone)}。{left}{_leave_again(message, work, gone)}",
        aside=_UNDONE * is_private,
    )


@routes.on(Intent.REVOKE, title="撤销指名的登记", about=RECORDS, in_group=wording.IN_PRIVATE)
def take_back_those_named(message: Message, work: Work) -> Reply | Proposal:
    row = records.of_his_own(work, message.sender, message.at, LATELY)
    named = [one for one in row if [one.kind, one.id] in message.slots[RECORDS]]
    if len(named) != len(message.slots[RECORDS]):
        raise RecordedSince
    old = next((one for one in named if one.leave is None and one.recorded_at < message.at - REVOCABLE), None)
    if old is not None:
        return Reply(
            f"{in_detail(old, work)}登记已超过24小时，不能自己撤销了，请找书记更正。别的登记没有动。"
        )
    each, verb = (
        [in_detail(one, work) for one in named],
        "撤回" if all(one.leave for one in named) else "撤销",
    )
    if not message.confirmed:
        title = (
            f"{verb}{each[0]}"
            if len(named) == 1
            else f"{verb}{len(named)}条{'请假' if verb == '撤回' else '登记'}"
        )
        facts = tuple(_how_it_stands(one) for one in named)
        if len(named) > 1:
            facts = tuple(
                (what, how if one.leave else "已登记")
                for one, what, (_, how) in zip(named, each, facts, strict=True)
            )
        return Proposal(
            title, facts, message.slots, "别的登记不动。" * (len(row) > len(named)), correctable=False
        )
    for one in named:
        records.undo(work, message.sender, one)
    return Reply(
        f"已{verb}：{wording.listed(each)}。{''.join(_leave_again(message, work, one) for one in named)}"
    )


def _how_it_stands(entry: OwnRecord) -> tuple[str, str]:
    if entry.leave is not None:
        return "状态", wording.LEAVE_STATES.get(entry.leave.state, "已登记")
    return "登记于", wording.day(entry.recorded_at.date())


@routes.on(Intent.REVOKE, title="撤销整改中的一步", about="step", in_group=wording.IN_PRIVATE)
def take_back_a_step(message: Message, work: Work) -> Reply | Proposal:
    case = work.cases.get(str(message.slots["item"]))
    if case is None or len(case.steps) != message.slots["steps"]:
        raise RecordedSince
    with work.savepoint(keep=message.confirmed):
        problems.take_back(work, message.house, message.sender, case, message.at)
    if message.confirmed:
        return Reply(f"已撤销：{problems.last_done(case)}。", done="已撤销")
    return Proposal(
        f"撤销{problems.last_done(case)}", (("支部", case.item.branch),), message.slots, correctable=False
    )


def _gone_on(message: Message, work: Work) -> Reply | None:
    """A problem that he issued a moment ago, and that has been signed for since."""
    touched = (
        work.cases.touched(message.sender.account, message.at - REVOCABLE) if message.sender.roles else []
    )
    his = [one for one in touched if one.open and one.inspector == message.sender.account]
    if not his or his[0].steps[-1].by == message.sender.account:
        return None
    number = wording.item_number(his[0].item.number)
    return Reply(
        f"没有撤销：{his[0].item.branch}已经接着办了{number}。问题登错了，可以说“{number}登错了，作废”。",
        aside=wording.IN_PRIVATE,
    )


def _which_step(work: Work, last: Case) -> Question | None:
    """One message has dealt with several problems."""
    step = last.steps[-1]
    each = work.cases.said_with(step.message_id, step.action) if step.message_id else []
    standing = [case for case in each if case.steps[-1].message_id == step.message_id]
    choices = tuple(
        Choice(
            which_problem.short(case.item),
            {"what": "step", "item": case.item.number, "steps": len(case.steps)},
        )
        for case in standing[: which_problem.CHOICES]
    )
    return Question("刚才一起办了几条，请问撤销哪一条？", choices) if len(choices) > 1 else None


def _some_of_those_signed_in(message: Message, work: Work, last: OwnRecord | None) -> Reply | Proposal | None:
    """把李强的签到撤了, where he has signed in several together."""
    named = (
        tuple(one for one in last.others if message.particulars.names(one.name)) if last is not None else ()
    )
    if message.confirmed and message.slots.get("marks", []) != [
        one.id for one in named if "marks" in message.slots
    ]:
        raise RecordedSince
    if last is None or not 0 < len(named) < len(last.others):
        return None
    theirs, names = replace(last, others=named), wording.listed(one.name for one in named)
    if not message.confirmed:
        slots = {"marks": [one.id for one in named]}
        return Proposal(f"撤销{described(theirs)}", (("名单", names),), slots, correctable=False)
    records.undo(work, message.sender, theirs)
    return Reply(f"已撤销：{described(theirs)}（{names}），其他人的还在。")


def _some_talks(message: Message, work: Work, last: OwnRecord | None) -> Reply | Proposal | None:
    """撤销和郑一帆的谈话, where he has told of several together."""
    talks = work.studies.told_with(last.talk) if last is not None and last.talk is not None else []
    named = [one for one in talks if message.particulars.names(*one.partners)]
    if message.confirmed and message.slots.get("talks") not in (None, [one.id for one in named]):
        raise RecordedSince
    if not 0 < len(named) < len(talks) or (message.confirmed and "talks" not in message.slots):
        return None
    partners = wording.listed(name for one in named for name in one.partners)
    if not message.confirmed:
        facts = (("时间", wording.day(named[0].on)), ("谈话对象", partners))
        return Proposal("撤销谈心谈话登记", facts, {"talks": [one.id for one in named]}, correctable=False)
    for one in named:
        work.studies.revoke_talk(one)
    return Reply(f"已撤销：{wording.day(named[0].on)}与{partners}的谈心谈话，其他人的还在。")


def _of_other_people(message: Message, entry: OwnRecord) -> Reply | Proposal | None:
    """王芳的撤销, where the last that he recorded is of somebody else, or of more than her."""
    members = message.roster.members(message.sender.branch, message.today)
    named = {one.name for one in members if message.particulars.names(one.name)}
    named |= {message.sender.name} if not named and message.says(Cue.HIS_OWN_ONE) else set()
    whose, pledges = (
        {one.name for one in entry.others},
        [one for one in entry.books if isinstance(one, Pledge)],
    )
    whose |= {
        one.name
        for one in members
        for his in (entry.mark, entry.study, entry.leave, *entry.trainings, *pledges)
        if his and his.account == one.account
    }
    if whose == {message.sender.name}:  # 撤了吧，张华说必须参加: he names no record of another
        named = {name for name in named if name in whose or message.particulars.is_of_that_one(name)}
    whose |= set(entry.talk.partners) if entry.talk is not None else set()
    if not named or not whose or whose <= named or (entry.talk is not None and message.sender.name in named):
        return None
    if named.isdisjoint(whose):
        return Reply(f"没有找到您刚登记的、和{wording.listed(sorted(named))}有关的记录，什么也没有撤销。")
    remark = "能撤销的是您最近登记的这一条，上面的人会一起撤销。不是这个意思请取消。"
    return Proposal(
        f"撤销{described(entry)}", (("涉及", wording.listed(sorted(whose))),), {}, remark, correctable=False
    )


def _leave_again(message: Message, work: Work, undone: OwnRecord) -> str:
    """The leave that a check-in had withdrawn; and that to withdraw today's is no check-in."""
    if undone.leave is not None:
        return withdrawing.then_sign_in(message, undone.leave)
    if undone.mark is None or undone.activity is None or undone.mark.presence not in THERE:
        return ""
    again = leave.after_all_not(
        work, message.house, message.sender, undone.activity.held_on, undone.recorded_at
    )
    return "".join(f"{wording.leave(one)}恢复，{wording.LEAVE_STATES[one.state]}。" for one in again)


def _names(message: Message, entry: OwnRecord | None) -> bool:
    """撤销党费登记 means that record, also where a problem was dealt with after it."""
    return entry is not None and any(kind in described(entry) for kind in message.particulars.records)


def _named_another(message: Message, entry: OwnRecord | None, case: Case | None) -> str:
    """撤销1月党费, where something else was recorded last: that is not taken back instead."""
    if message.confirmed:
        return ""
    named = next(iter(message.particulars.records), "")
    last = [(entry.recorded_at, described(entry))] if entry is not None else []
    last += [(case.steps[-1].at, problems.last_done(case))] if case is not None else []
    if not named or not last or any(named in what for _, what in last):
        return ""
    return f"没有找到刚登记的{named.removesuffix('登记')}。您最近办的是{max(last)[1]}，要撤销它，请说“撤销”。"
