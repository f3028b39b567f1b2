"""今年全院开了多少次党课, 志愿服务多少人次, 到会率哪个支部最低: sums over all branches."""

from collections import Counter
from collections.abc import Sequence
from datetime import date

from bot import wording
from bot.affairs import leave
from bot.chat import Reply
from bot.conversation.behind import of_all, signed_in_so_far
from bot.conversation.router import Audience, Message, Router
from bot.conversation.slots import event_of, period_of
from bot.domain import permissions
from bot.domain.activity import COUNTED, EVENT_NAMES, Activity, Event
from bot.domain.ledger import Service, ServiceKind
from bot.language.intents import Intent
from bot.language.marking.cues import Cue
from bot.store.work import Work

routes = Router()

LOWEST, MOST = 3, 40


@routes.on(
    Intent.QUERY_MISSING,
    title="全部支部合计",
    reads=True,
    audience=Audience.ORGAN,
    about="totals",
    in_group="合计已私信您。",
)
def totals(message: Message, work: Work) -> Reply:
    permissions.require_overseeing(message.sender)
    year, event = message.today.year, event_of(message)
    asked_for = message.slots.get("events", ())
    event = event if len(asked_for) < 2 else None  # of several all are told
    first, last = period_of(message) or (date(year, 1, 1), date(year, 12, 31))
    if event is not None and message.says(Cue.HOW_MANY_HAVE):
        return of_all(message, work)  # 党课上了几家了
    named = message.roster.branch(message.slots.get("branch", ""))
    branches = [one.name for one in ([named] if named else message.roster.branches)]
    held = work.records.of_branches(branches, first, last, COUNTED)
    served = [
        one
        for one in work.ledger.find(Service)
        if one.kind is ServiceKind.VOLUNTEERING
        and first <= one.on <= last
        and (not named or one.branch == named.name)
    ]
    if not named and len(branches) <= MOST and (each := _branch_by_branch(message, held, served, branches)):
        return Reply("\n".join([f"{wording.stretch(first, last)}各支部，按已登记的算：", *each]))
    if first == last and not named and not held and not served and not message.says(Cue.VOLUNTEERING):
        nothing = (
            f"{wording.day_of_week(first)}还没有支部登记{EVENT_NAMES[event] if event else '会议和学习'}。"
        )
        return Reply(nothing + signed_in_so_far(work, branches, event, first))
    kinds = Counter(one.event for one in held)
    lines = (
        f"{wording.stretch(first, last)}{named.name if named else '各支部合计'}，按已登记的算：",
        wording.listed(
            f"{name}{kinds[kind]}次"
            for kind, name in EVENT_NAMES.items()
            if kind is event or kind in asked_for or (kinds[kind] and not (event and message.says(Cue.RATE)))
        ),
        _turnout(
            [one for one in held if event in (None, one.event)],
            EVENT_NAMES[event] if event else "",
            each="each" in message.slots,
            heads=message.says(Cue.HEADS),
        ),
        _of_each(held, branches, event) if event and not named and message.says(Cue.OF_EACH) else "",
        _not_logged(held, branches, event) if event is not None and not named else "",
        wording.services(served)
        if (event is None and (served or first < last)) or message.says(Cue.VOLUNTEERING)
        else "",
    )
    return Reply("\n".join(filter(None, lines)))


def _turnout(held: Sequence[Activity], of_what: str, *, each: bool, heads: bool) -> str:
    due, came = Counter[str](), Counter[str]()
    for one in held:
        if one.due and one.present is not None:
            due[one.branch] += one.due
            came[one.branch] += one.present
    if not due:
        return ""
    rates = [
        f"{name}{came[name] / due[name]:.1%}" for name in sorted(due, key=lambda name: came[name] / due[name])
    ]
    share = f"{of_what}实到占应到{came.total() / due.total():.1%}{'（不含补学）' if of_what in ('', EVENT_NAMES[Event.FRIDAY_STUDY]) else ''}"
    share += f"，应到{due.total()}人次、实到{came.total()}人次" if heads else ""
    if each and 1 < len(rates) <= MOST:
        return "\n".join([f"{share}，从高到低：", *reversed(rates)])
    return f"{share}，最低的是{wording.listed(rates[:LOWEST])}" if len(due) > 1 else share


def _branch_by_branch(
    message: Message, held: Sequence[Activity], served: Sequence[Service], branches: Sequence[str]
) -> list[str]:
    """Nothing where the sum is wanted, or one kind of meeting."""
    if message.says(Cue.VOLUNTEERING) and (
        message.says(Cue.WHO_HAS_MOST) or message.says(Cue.BRANCH_BY_BRANCH)
    ):
        of_each = {name: [one for one in served if one.branch == name] for name in branches}
        hours = {
            name: sum((one.hours or 0) * len(one.participants) for one in its)
            for name, its in of_each.items()
        }
        return [
            f"{name}：{wording.services(of_each[name])}"
            for name in sorted(branches, key=lambda name: -hours[name])
        ]
    is_of_one = event_of(message) is not None and len(message.slots.get("events", ())) < 2
    if is_of_one or not message.says(Cue.BRANCH_BY_BRANCH):
        return []
    counts = Counter((one.branch, one.event) for one in held)
    return [
        f"{name}：{wording.listed(f'{short}{counts[name, kind]}' for kind, short in _COUNTED.items())}"
        for name in branches
    ]


_COUNTED = {
    Event.BRANCH_ASSEMBLY: "大会",
    Event.COMMITTEE_MEETING: "支委会",
    Event.GROUP_MEETING: "小组会",
    Event.PARTY_LECTURE: "党课",
    Event.THEME_DAY: "党日",
}


def _of_each(held: Sequence[Activity], branches: Sequence[str], event: Event) -> str:
    counts = Counter(one.branch for one in held if one.event is event)
    return "\n".join(f"{name}{counts[name]}次" for name in branches) if len(branches) <= MOST else ""


def _not_logged(held: Sequence[Activity], branches: Sequence[str], event: Event) -> str:
    """A rate says nothing of those who have not logged."""
    logged = {one.branch for one in held if one.event is event}
    others = [one for one in branches if one not in logged]
    which = f"：{wording.listed(others)}" * (bool(logged) and len(others) <= MOST)
    return f"另有{len(others)}个支部这段时间没有登记{EVENT_NAMES[event]}{which}" if others else ""


@routes.on(
    Intent.QUERY_MISSING,
    title="全部支部请假的",
    reads=True,
    audience=Audience.ORGAN,
    about="leave_everywhere",
    in_group=wording.IN_PRIVATE,
)
def on_leave(message: Message, work: Work) -> Reply:
    """Counted by branch; a reason is never told."""
    first, last = period_of(message) or (message.today, message.today)
    away: Counter[str] = Counter()
    for branch in message.roster.branches:
        named, others = leave.on_leave(
            work, message.sender, branch.name, first, last, message.today, event_of(message)
        )
        away[branch.name] = len({one.person.account for one in named}) + others
    when = wording.stretch(first, last)
    if not away.total():
        return Reply(f"各支部{when}都没有请假的登记。")
    each = wording.listed([f"{name}{count}人" for name, count in away.items() if count][:MOST])
    return Reply(f"各支部{when}请假共{away.total()}人（含还没批的）：{each}。")
