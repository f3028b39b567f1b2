"""检查工作: a quarter's inspection, a campaign, and the spot-check draw [inspection 1, 8, 9]."""

from collections import Counter
from contextlib import suppress
from dataclasses import replace
from datetime import date, timedelta

from bot import wording
from bot.affairs import inspection_plans, inspections
from bot.affairs.draws import draw_branches
from bot.affairs.inspection_plans import Wanted
from bot.chat import Reply
from bot.conversation.router import Audience, Message, Proposal, Question, Router
from bot.domain import permissions
from bot.domain.inspection import Inspection
from bot.domain.people import Role, Roster
from bot.domain.rectification import Manner
from bot.domain.refused_work import TooFewInspectors
from bot.language.intents import SHOWN_FIRST, Intent
from bot.language.slots.inspection import INSPECTORS
from bot.store.inspections import Draw
from bot.store.work import Work

routes = Router()
SOON = timedelta(days=92)

FEW = 4
"""So many branches are named on the card with their inspectors."""


@routes.on(
    Intent.OPEN_INSPECTION,
    title="启动检查",
    examples=("启动四季度检查", "12月开展“灯下黑”专项整治"),
    audience=Audience.ORGAN,
)
def open_inspection(message: Message, work: Work) -> Reply | Proposal | Question:
    house, by, wanted = message.house, message.sender, _wanted(message)
    if wanted is None:
        permissions.require_opening(by)  # nobody is asked back about what he may not do
        return Question("请问专项检查的名称是什么？例如“开展‘灯下黑’专项整治”。", fills="topic")
    wanted, too_few = _by_those_named(message, wanted, work)
    if message.confirmed:
        opened = inspections.open_inspection(work, house, by, wanted, message.at)
        return Reply(_opened(opened, message.roster), done="已启动")
    planned = inspection_plans.plan(work, house, by, wanted, message.at)
    return Proposal(
        f"启动{planned.title}",
        _facts(planned),
        message.slots,
        _remark(planned, message.roster) + too_few,
        correctable=False,
    )


@routes.on(Intent.DRAW_SPOT_CHECK, title="随机抽查", examples=("抽三个支部下周查",), audience=Audience.DEPUTY)
def draw_spot_check(message: Message, work: Work) -> Reply | Proposal | Question:
    count = message.slots.get("count")
    asked = int(count) if count is not None else None
    if asked is not None and asked < 1:
        permissions.require_deputy(message.sender)  # as above
        return Question("请问抽几个支部？")
    is_plain = SHOWN_FIRST not in message.slots and (message.answers or message.particulars.is_a_plain_draw)
    if not message.confirmed and not is_plain:
        permissions.require_deputy(message.sender)
        facts = (
            ("数量", f"{asked}个支部" if asked else "按规定的比例"),
            ("范围", "全部支部"),
            ("检查时间", "从今天起"),
        )
        return Proposal("随机抽查", facts, message.slots, "抽取后不能撤销，也不能重抽。", correctable=False)
    checked, sealed = draw_branches(work, message.house, message.sender, asked, message.at)
    return Reply(_drawn(checked, sealed, message.roster), aside="抽查已抽取，结果已私信您。", done="已抽取")


def _wanted(message: Message) -> Wanted | None:
    """What is asked for: which quarter or matter, when, which branches; None for a campaign without a name."""
    slots, today = message.slots, message.today
    one = () if slots.get("branch", "all") == "all" else (str(slots["branch"]),)
    branches = tuple(slots.get("branches", one))
    period = slots.get("period")
    first = date.fromisoformat(period["from"]) if period else None
    days = {**message.particulars.days_of_inspection(today, message.house.calendar), **slots}
    begins, ends = (
        date.fromisoformat(str(days[name])) if name in days else None for name in ("first", "last")
    )
    if slots["kind"] == Manner.CAMPAIGN.value:
        last = date.fromisoformat(period["to"]) if period else None
        topic = str(slots.get("topic") or "")
        if (ends or today) < today or (begins or today) > today + SOON:  # the time that is looked into
            begins = ends = None
        return (
            Wanted(topic=topic, branches=branches, first=begins or first, last=ends or last)
            if topic
            else None
        )
    quarter, year = (
        ((first.month + 2) // 3, first.year)
        if first is not None
        else (inspection_plans.coming_quarter(message.house.standard, today), None)
    )
    return Wanted(quarter, year=year, branches=branches, first=begins, last=ends)


def _by_those_named(message: Message, wanted: Wanted, work: Work) -> tuple[Wanted, str]:
    """Where they are too few for it, all inspect, and that is said."""
    everybody = {one.name: one.account for one in message.roster.holders(Role.INSPECTOR, message.today)}
    named = {**message.particulars.who_inspects(list(everybody)), **message.slots}.get(INSPECTORS)
    if named is None:
        return wanted, ""
    theirs = replace(
        wanted, inspectors=tuple(account for name, account in everybody.items() if name in named)
    )
    with suppress(TooFewInspectors):
        if theirs.inspectors:
            inspection_plans.plan(work, message.house, message.sender, theirs, message.at)
            return theirs, ""
    page = f"{message.house.address}/board/inspection"
    return wanted, f"按您说的人排不开，仍按名册排；启动后可以换人：{page}"


# ---------------------------------------------------------------------- the sentences


def _facts(planned: Inspection) -> tuple[tuple[str, str], ...]:
    many = len(planned.duties)
    branches = planned.duties[0].branch if many == 1 else f"{many}个"
    inspectors = {account for duty in planned.duties for account in duty.inspectors}
    return (
        ("时间", inspection_plans.window(planned)),
        ("支部", branches),
        ("检查员", f"{len(inspectors)}名"),
    )


def _remark(planned: Inspection, roster: Roster) -> str:
    if len(planned.duties) <= FEW:
        plan = "；".join(f"{duty.branch}：{inspections.names(duty, roster)}" for duty in planned.duties)
        return f"分工：{plan}。确认后通知检查员和支部书记。"
    many = Counter(account for duty in planned.duties for account in duty.inspectors)
    people = ((roster.person(account), count) for account, count in many.items())
    each = wording.listed(f"{person.name}{count}个" for person, count in people if person is not None)
    return f"每个支部两名检查员：{each}。确认后把分工发给检查员和支部书记。"


def _opened(opened: Inspection, roster: Roster) -> str:
    return (
        f"已启动{opened.title}，{inspection_plans.window(opened)}，已通知检查员和支部书记。\n"
        f"{inspections.by_branch(opened, roster)}"
    )


def _drawn(checked: Inspection, sealed: Draw, roster: Roster) -> str:
    statement = sealed.statement
    return (
        f"{checked.title}（编号{sealed.check_id}）：从{len(statement.candidates)}个支部中抽取{statement.count}个，"
        f"{inspection_plans.window(checked)}检查，已私信检查员。检查前请保密。\n"
        f"{inspections.by_branch(checked, roster)}\n"
        f"承诺码：{sealed.seal}\n"
        f"请抄下承诺码。检查后说“抽查查完了”即公布随机数，任何人都可以重新计算核对。"
    )
