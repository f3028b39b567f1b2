"""哪些支部没开支委会: which of the branches that somebody looks after have not logged what they owe."""

from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from datetime import date, timedelta

from bot import wording
from bot.affairs import duties, year_end
from bot.chat import Reply
from bot.conversation.router import Message
from bot.conversation.slots import event_of, period_of, time_due
from bot.domain import permissions
from bot.domain.activity import EVENT_NAMES, THERE, Event, State
from bot.domain.calendar import days
from bot.domain.duties import Duty
from bot.domain.people import Branch
from bot.language.marking.cues import Cue
from bot.store.work import Work

MANY, MOST_NAMED = 5, 30
WEEK, WEEKS_BACK = timedelta(weeks=1), 4


def of_all(message: Message, work: Work) -> Reply:
    """这季度哪些支部没开支委会: of all for who oversees them, for an inspector of his."""
    event, (first, last) = event_of(message), _time_meant(message)
    owed = duties.branches_behind(work, message.house, message.sender, first, last, message.today, event)
    if event is Event.FRIDAY_STUDY and not _has_had_a_study(message, first, last):
        return Reply(f"{wording.stretch(first, last)}还没有过学习日，没有该登记的周五学习。")
    looked_after = duties.looked_after(work, message.sender, message.today)
    what = f"{among_his(message, len(looked_after))}{_asked_about(event, first, last)}"
    if not owed:
        return Reply(_nobody_behind(message, work, what, looked_after))
    if event is not None and message.says(Cue.NOT_ONCE):
        return Reply(_not_once(message, work, what, event, looked_after, owed))
    head = f"{what}尚未登记的支部{len(owed)}个："
    one_each = all(len(of_branch) == 1 for of_branch in owed.values())
    if event not in (None, Event.GROUP_MEETING) and one_each:
        of_turnout = message.says(Cue.SIGNING) or message.says(Cue.RATE)
        signed = signed_in_so_far(work, owed, event, first) if first == last and of_turnout else ""
        return Reply(f"{head}{these(owed, looked_after)}。{signed}")
    common = _common(owed)
    rest = {name: [one for one in missed if duties.label(one) not in common] for name, missed in owed.items()}
    lines = (
        [f"其中大多数支部都差{wording.listed(common)}{'，另外：' if any(rest.values()) else '。'}"]
        if common
        else []
    )
    lines += [_of_branch(name, missed, event) for name, missed in rest.items() if missed]
    return Reply("\n".join([head, *lines]))


def among_his(message: Message, many: int) -> str:
    """An inspector is not told of all branches, and must know that."""
    whose = "本支部以外" if many == len(message.roster.branches) - 1 else "您检查"
    return "" if permissions.may_rank(message.sender) else f"{whose}的{many}个支部里，"


def _time_meant(message: Message) -> tuple[date, date]:
    """Before this week's study, who names no time asks about the last."""
    first, last = time_due(message)
    if event_of(message) is not Event.FRIDAY_STUDY or period_of(message) is not None:
        return first, last
    weeks = ((first - WEEK * back, last - WEEK * back) for back in range(WEEKS_BACK))
    return next((one for one in weeks if _has_had_a_study(message, *one)), (first, last))


def _has_had_a_study(message: Message, first: date, last: date) -> bool:
    return any(map(message.house.calendar.is_study_friday, days(first, min(last, message.today))))


def _nobody_behind(message: Message, work: Work, what: str, branches: Sequence[Branch]) -> str:
    """What is not due yet may not have been held either."""
    event, (first, last) = event_of(message), time_due(message)
    if event is not Event.ORG_LIFE_MEETING and event is not Event.MEMBER_APPRAISAL:
        return f"{what}，各支部都已登记。"
    without = year_end.without_meeting(work, [one.name for one in branches], event, first, last)
    since = f"{wording.stretch(first, last)}{EVENT_NAMES[event]}"
    return (
        f"{since}还没有登记的：{these(without, branches)}{'，都还没到期限' * (last >= message.today)}。"
        if without
        else f"{since}，各支部都已登记。"
    )


def _not_once(
    message: Message, work: Work, what: str, event: Event, branches: Sequence[Branch], behind: Collection[str]
) -> str:
    """一次都没上过的: to be behind is not to have held none."""
    without = year_end.without_meeting(work, list(behind), event, *_time_meant(message))
    if without:
        return f"{what}一次都没有登记的支部{len(without)}个：{these(without, branches)}。"
    return f"{what}，没有一次都没登记的支部。次数还不够的有{len(behind)}个支部。"


def signed_in_so_far(work: Work, branches: Collection[str], event: Event | None, on: date) -> str:
    """What members have said of themselves, where their branch has not logged it yet."""
    sessions = (
        one
        for one in work.records.of_branches(branches, on, on, [State.PLANNED])
        if event in (None, one.event)
    )
    came = Counter[str]()
    for session in sessions:
        came[session.branch] += sum(mark.presence in THERE for mark in work.records.attendance(session.id))
    each = wording.listed(f"{name}{many}人" for name, many in came.most_common(MOST_NAMED) if many)
    more = "等" if len(+came) > MOST_NAMED else ""
    return f"\n其中本人已签到的共{came.total()}人：{each}{more}。" if each else "\n这些支部也还没有人签到。"


def these(owed: Collection[str], branches: Sequence[Branch]) -> str:
    """Of nearly all, those that are not among them are quicker to read."""
    others = [one.name for one in branches if one.name not in owed]
    if len(owed) <= 2 * MANY or len(others) > MANY:
        return wording.listed(owed)
    return f"除{wording.listed(others)}以外的全部支部" if others else "全部支部"


def _common(owed: Mapping[str, Sequence[Duty]]) -> list[str]:
    """What nearly all of many branches lack, to be said once."""
    counts = Counter(duties.label(one) for missed in owed.values() for one in missed)
    return [name for name, many in counts.items() if len(owed) > 3 * MANY and many > 0.8 * len(owed)]


def _of_branch(name: str, owed: Sequence[Duty], event: Event | None) -> str:
    """第三党支部：10月、11月"""
    if event is None:
        return f"{name}：{duties.listed(owed)}"
    return f"{name}：{wording.listed(d.period.name if event and d.group is None else duties.label(d) for d in owed)}"


def _asked_about(event: Event | None, first: date, last: date) -> str:
    if event is None:
        return f"{wording.stretch(first, last)}应开的会和学习"
    return (
        wording.session(event, first)
        if first == last
        else f"{wording.stretch(first, last)}{EVENT_NAMES[event]}"
    )
