"""哪些支部没签收, 还有哪些支部没检查, 党费收齐了没有: what branches still owe that is no meeting."""

from collections.abc import Callable, Iterable, Sequence
from datetime import date

from bot import wording
from bot.affairs import duties, problems, year_end
from bot.affairs.applications import year_applied_for
from bot.affairs.inspection_plans import window
from bot.affairs.inspections import found_in, own_branches
from bot.affairs.registers import dues_complete, dues_keeper
from bot.chat import Reply
from bot.conversation import which_problem, whom
from bot.conversation.behind import among_his, these
from bot.conversation.router import Audience, Message, Router
from bot.conversation.slots import months_asked, period_of
from bot.domain import permissions
from bot.domain.application import closing_day, opening_day
from bot.domain.case import Case, Stage
from bot.domain.inspection import Assignment, Inspection, VisitProgress
from bot.domain.ledger import Application
from bot.domain.people import Role
from bot.domain.refusal import NotAllowed
from bot.language.exactly.his_branches import only_inspects
from bot.language.intents import Intent
from bot.language.marking.branches import ALL
from bot.language.marking.cues import Cue
from bot.language.marking.deed_cues import DeedCue
from bot.language.marking.problem_cues import ProblemCue
from bot.store.inspections import Draw
from bot.store.work import Work

routes = Router()

MOST_BRANCHES = 30


@routes.on(
    Intent.QUERY_MISSING,
    title="哪些支部没签收",
    reads=True,
    audience=Audience.ORGAN,
    about="signature",
    in_group=which_problem.IN_PRIVATE,
)
def unsigned(message: Message, work: Work) -> Reply:
    cases = _cases(message, work, lambda case: case.stage is Stage.ISSUED)
    if not cases:
        return Reply(f"{_whose(message, problems.LOOKS_EVERYWHERE)}没有待签收的问题。")
    return Reply("\n".join(["问题清单还没有签收：", *_by_branch(message, cases)]))


@routes.on(
    Intent.QUERY_MISSING,
    title="哪些支部整改没交",
    reads=True,
    audience=Audience.ORGAN,
    about="rectification",
    in_group=which_problem.IN_PRIVATE,
)
def not_handed_in(message: Message, work: Work) -> Reply:
    cases, late = _cases(message, work, lambda case: case.being_worked_on), message.says(Cue.OVERDUE)
    cases = [case for case in cases if not late or problems.due(message.house, case) < message.today]
    if not cases:
        return Reply(
            f"{_whose(message, problems.LOOKS_EVERYWHERE)}没有{'逾期' if late else '待提交'}的整改。"
        )
    return Reply("\n".join(["整改还没有提交：", *_by_branch(message, cases)]))


@routes.on(
    Intent.QUERY_MISSING, title="哪些支部没检查", reads=True, audience=Audience.ORGAN, about="inspection"
)
def not_inspected(message: Message, work: Work) -> Reply:
    """Of the inspections that run on the day asked about, else of the latest; of a spot check only for who has drawn it."""
    of_the_draw = message.says(ProblemCue.SPOT_CHECK) and not message.says(ProblemCue.NOT_THE_SPOT_CHECK)
    if of_the_draw and (drawn := _drawn_by_him(message, work)):
        return drawn
    first, last = period_of(message) or (message.today, message.today)
    known = [one for one in work.inspections.of_year(first.year) if one.first <= last]
    if not known and period_of(message) is None:  # in January the last round is still being seen to
        known = work.inspections.of_year(first.year - 1)
    if not known and period_of(message):  # a quarter's may have been begun when that was over
        known = [one for one in work.inspections.of_year(first.year) if one.quarter == (last.month + 2) // 3]
    running = [one for one in known if one.last >= first] or known[-1:]
    if not running and work.inspections.of_year(first.year):
        return Reply(f"{wording.stretch(first, last)}没有在这里启动过检查。")
    if not running:
        return Reply(f"{'今年' if first.year == message.today.year else f'{first.year}年'}还没有启动检查。")
    return Reply("\n".join(_progress(message, one) for one in running))


@routes.on(Intent.QUERY_MISSING, title="谁去检查", reads=True, about="inspectors", in_group="分工已私信您。")
def who_inspects(message: Message, work: Work) -> Reply:
    """Of the latest inspection; a spot check is told to its inspector alone."""
    by = message.sender
    drawn = [
        f"{one.title}（{window(one)}），请您检查{own_branches(one, by, message.roster)}。检查前请保密。"
        for one in work.inspections.of_inspector(by.account, message.today)
        if one.id in {draw.inspection_id for draw in _sealed(message, work)}
    ]
    if drawn and (message.says(ProblemCue.SPOT_CHECK) or not work.inspections.lately(message.today)):
        return Reply("\n".join(drawn))
    if message.says(ProblemCue.SPOT_CHECK):
        return _drawn_by_him(message, work) or Reply(
            "抽查抽到哪些支部，检查前保密，只私信抽签的专职副书记和去查的检查员；检查后公布。"
        )
    known = work.inspections.lately(message.today)
    if not known:
        inspectors = wording.listed(one.name for one in message.roster.holders(Role.INSPECTOR, message.today))
        return Reply(
            f"今年还没有启动检查，由机关党委启动，分工在启动时排定。{f'检查员有{inspectors}' if inspectors else '名册里还没有检查员'}。"
        )
    inspection, named = known[-1], message.slots.get("branches")
    if "to_swap" in message.slots:
        page = f"换人请到：{message.house.address}/board/inspection"
        may = permissions.allows(permissions.require_opening, by)
        return Reply(f"分工没有改。{page if may else f'换检查员请找{whom.office(message)}。'}")
    if "to_change" in message.slots:
        return Reply(
            f"检查的时间没有改，仍到{wording.day(inspection.last)}。要改请到：{message.house.address}/board/inspection"
        )
    his_own = message.says(Cue.SPEAKER) and not named and bool(inspection.of_inspector(by.account))
    whose = {
        one.account
        for one in message.roster.holders(Role.INSPECTOR, message.today)
        if one.name in message.slots.get("names", ())
    }
    lines = [
        f"{duty.branch}：{wording.listed(problems.name_of(message.roster, one) for one in duty.inspectors)}"
        for duty in inspection.duties
        if not named or duty.branch in named
        if by.account in duty.inspectors or not his_own
        if named or not whose or not whose.isdisjoint(duty.inspectors)
        if permissions.may_rank(by) or duty.branch == by.branch or by.account in duty.inspectors
    ]
    if not lines and permissions.may_rank(by):
        return Reply(f"{inspection.title}没有您问的这项分工。")
    if not lines:
        raise NotAllowed("机关党委")
    if permissions.allows(permissions.require_opening, by):
        lines = [*lines[:MOST_BRANCHES], f"全部分工、换人和改时间：{message.house.address}/board/inspection"]
    return Reply(
        "\n".join([f"{inspection.title}，{wording.days(inspection.first, inspection.last)}：", *lines])
    )


@routes.on(
    Intent.QUERY_MISSING, title="哪些支部没申报", reads=True, audience=Audience.ORGAN, about="application"
)
def not_applied(message: Message, work: Work) -> Reply:
    period = period_of(message)
    year = period[0].year if period else year_applied_for(work, message.today)
    standard = message.house.standard
    when = f"{year}年度星级申报（{wording.day(opening_day(standard, year))}至{wording.day(closing_day(standard, year))}）"
    missing = year_end.without_application(work, _branches(message, permissions.OVERSEEING), year)
    whose = _whose(message, permissions.OVERSEEING)
    if not missing:
        return Reply(
            f"{when}：{whose}已申报{_star_applied_for(message, work, year) if whose != _EVERYBODY else ''}。"
        )
    if whose != _EVERYBODY:
        return Reply(f"{when}：{whose}还没有申报。")
    return Reply(f"{when}还没有申报的支部{len(missing)}个：{wording.listed(missing)}。")


def _star_applied_for(message: Message, work: Work, year: int) -> str:
    branch = str(message.slots.get("branch", message.sender.branch))
    if (
        branch == ALL
        or message.address.chat
        or not permissions.may_read_total(message.sender, branch, message.today)
    ):
        return ""
    return "".join(
        wording.star(one.star) for one in work.ledger.of_branch(Application, branch) if one.year == year
    )


@routes.on(Intent.QUERY_MISSING, title="党费收齐了没有", reads=True, audience=Audience.BRANCH, about="dues")
def dues_missing(message: Message, work: Work) -> Reply:
    """Whether a month is complete. Who has not paid is not kept [privacy 3], so whom to ask is said."""
    if message.says(DeedCue.A_SUM_OF_MONEY):
        return Reply(wording.NO_SUMS_OF_DUES)
    months = months_asked(message)
    branches, his = _branches(message, permissions.OVERSEEING), ""
    if message.slots.get("branch") == ALL and only_inspects(message.sender):
        branches = [one.name for one in duties.looked_after(work, message.sender, message.today)]
        his = among_his(message, len(branches))
    for branch in branches:
        permissions.require_reading_total(message.sender, branch, message.today)
    aside = wording.IN_PRIVATE if his else ""  # among his may be one that is drawn for a spot check
    lacking = {branch: _incomplete(work, branch, months) for branch in branches}
    behind = {branch: names for branch, names in lacking.items() if names}
    when = wording.listed(f"{month.month}月" for month in months)
    if len(branches) > 1 and len(months) > 1 and behind:
        each = {
            f"{month.month}月": [one for one in behind if f"{month.month}月" in behind[one]]
            for month in months
        }
        lines = [f"{month}：{these(its, message.roster.branches)}" for month, its in each.items() if its]
        return Reply(
            "\n".join(
                [
                    f"{his}党费还没有登记收齐的：",
                    *lines,
                    *["其余月份各支部都已收齐。"] * (len(lines) < len(months)),
                ]
            ),
            aside=aside,
        )
    if len(branches) > 1:
        head = f"{his}{when}党费还没有登记收齐的支部{len(behind)}个"
        return Reply(
            f"{head}：{these(behind, message.roster.branches)}。"
            if behind
            else f"{his}{when}党费，各支部都已登记收齐。",
            aside=aside,
        )
    (branch,) = branches
    if not behind:
        return Reply(f"{branch}{when}党费已登记收齐。", aside=aside)
    others = "其余月份都已收齐。" * (len(behind[branch]) < len(months))
    return Reply(
        f"{branch}{wording.listed(behind[branch])}党费还没有登记收齐。{others}{_whom_to_ask(message, branch)}",
        aside=aside,
    )


# ---------------------------------------------------------------------- of which branches


def _branches(message: Message, may_read_all: Iterable[object]) -> list[str]:
    """The one named; all for those who look after all; for everybody else his own."""
    named = str(message.slots.get("branch", message.sender.branch))
    if named != ALL:
        return [named]
    if message.sender.roles & frozenset(may_read_all):
        return [branch.name for branch in message.roster.branches]
    return [message.sender.branch]


def _whose(message: Message, may_read_all: Iterable[object]) -> str:
    branches = _branches(message, may_read_all)
    return _EVERYBODY if len(branches) > 1 else branches[0]


def _cases(message: Message, work: Work, wanted: Callable[[Case], bool]) -> list[Case]:
    branches = _branches(message, problems.LOOKS_EVERYWHERE)
    if len(branches) > 1:
        return [case for case in problems.of_all(work, message.sender) if wanted(case)]
    return [case for case in problems.of_branch(work, message.sender, branches[0]) if wanted(case)]


def _incomplete(work: Work, branch: str, months: Sequence[date]) -> list[str]:
    return [f"{month.month}月" for month in months if not dues_complete(work, branch, month)]


# ---------------------------------------------------------------------- the sentences

_EVERYBODY = "各支部"


def _by_branch(message: Message, cases: Sequence[Case]) -> list[str]:
    """第三党支部：3号“记录没签字”（12月20日到期）"""
    order = [branch.name for branch in message.roster.branches]
    return [
        f"{name}：{wording.listed(_until(message, case) for case in own)}"
        for name in order
        if (own := [case for case in cases if case.item.branch == name])
    ]


def _until(message: Message, case: Case) -> str:
    due = problems.due(message.house, case)
    late = (message.today - due).days
    when = f"已逾期{late}天" if late > 0 else f"{wording.day(due)}到期"
    return f"{problems.label(case.item)}（{when}）"


def _sealed(message: Message, work: Work) -> list[Draw]:
    """One of December may be published in January."""
    years = (message.today.year - 1, message.today.year)
    return [one for year in years for one in work.inspections.draws(year) if one.published_at is None]


def _drawn_by_him(message: Message, work: Work) -> Reply | None:
    """The full-time deputy knows what he has drawn; nobody else does before it is published."""
    is_his = Role.FULL_TIME_DEPUTY in message.sender.roles
    sealed = _sealed(message, work) if is_his else []
    check = work.inspections.get(sealed[-1].inspection_id) if sealed else None
    if check is None:
        return None
    found = found_in(check, problems.of_all(work, message.sender))
    lines = (
        f"{one.branch}：{f'记了{len(found[one.branch])}个问题' if found.get(one.branch) else '还没有记问题'}"
        for one in check.duties
    )
    return Reply(
        "\n".join([f"{check.title}（{window(check)}），还没有公布：", *lines]), aside=wording.IN_PRIVATE
    )


def _progress(message: Message, inspection: Inspection) -> str:
    """What an inspector, a branch or the committee may know: which of their branches nobody has been to yet."""
    sender = message.sender
    if sender.roles & permissions.OVERSEEING:
        duties = inspection.duties
    else:
        duties = inspection.of_inspector(sender.account) or tuple(
            duty for duty in inspection.duties if duty.branch == sender.branch
        )
    if not duties:
        raise NotAllowed("机关党委")
    if len(duties) > 1 and "done" in message.slots:
        return _looked_through(inspection, duties)
    if len(duties) == 1:
        begun = "已开始检查" if duties[0].progress is not VisitProgress.ASSIGNED else "还没有检查"
        return f"{inspection.title}：{duties[0].branch}{begun}。"
    waiting = [duty.branch for duty in duties if duty.progress is VisitProgress.ASSIGNED]
    if not waiting:
        return f"{inspection.title}：{len(duties)}个支部都已开始检查。"
    named = these(
        waiting, [one for duty in duties if (one := message.roster.branch(duty.branch)) is not None]
    )
    each = _of_each_inspector(message, inspection) if sender.roles & permissions.OVERSEEING else ""
    return f"{inspection.title}：{len(duties)}个支部中还有{len(waiting)}个没有检查：{named}。{each}"


def _looked_through(inspection: Inspection, duties: Sequence[Assignment]) -> str:
    begun = [one.branch for one in duties if one.progress is VisitProgress.IN_PROGRESS]
    done = [
        one.branch
        for one in duties
        if one.progress not in (VisitProgress.ASSIGNED, VisitProgress.IN_PROGRESS)
    ]
    told = f"已查完{len(done)}个：{wording.listed(done)}" if done else "还没有登记查完的"
    still = f"正在查、还没说查完的：{wording.listed(begun)}。" if begun else ""
    return f"{inspection.title}：{len(duties)}个支部中{told}。{still}"


def _of_each_inspector(message: Message, inspection: Inspection) -> str:
    """Where they are asked about."""
    named = [
        one.account
        for one in message.roster.holders(Role.INSPECTOR, message.today)
        if message.particulars.names(one.name)
    ]
    if not named and not message.says(ProblemCue.INSPECTORS):
        return ""
    accounts = dict.fromkeys(named or (one for duty in inspection.duties for one in duty.inspectors))
    lines = (
        f"\n{problems.name_of(message.roster, one)}：分到{len(his)}个，还有{sum(duty.progress is VisitProgress.ASSIGNED for duty in his)}个没查"
        for one in accounts
        if (his := inspection.of_inspector(one))
    )
    return "".join(lines)


def _whom_to_ask(message: Message, branch: str) -> str:
    keeper = dues_keeper(message.roster, branch, message.today)
    asked = f"，请问{wording.comrade(keeper)}" if keeper is not None and keeper != message.sender else ""
    return f"谁没有交不在这里登记{asked}。"
