"""这周还有啥事没弄, 有什么要我批的吗: one list of what this person has to do, the most urgent first."""

from collections.abc import Iterator, Sequence
from datetime import date, timedelta
from itertools import groupby

from bot import wording
from bot.affairs import at_stake, inspections, lacking, plans, problems, records, study, todo, verification
from bot.affairs.standings import year_of
from bot.affairs.today import is_for
from bot.affairs.todo import Todo
from bot.chat import Reply
from bot.conversation import last_year
from bot.conversation.behind import these
from bot.conversation.router import Message, Router
from bot.conversation.slots import period_of
from bot.domain import permissions
from bot.domain.activity import Event
from bot.domain.case import Case, Stage
from bot.domain.duties import Duty
from bot.domain.inspection import VisitProgress
from bot.domain.measures.outcome import rounded
from bot.domain.measures.volunteer import Volunteering
from bot.language.intents import Intent
from bot.language.marking.cues import Cue
from bot.store.work import Work

routes = Router()

LONGEST, A_FEW_MORE = 10, 3
"""So many are listed; a few more rather than a line that says that there are more."""
YEARS_END = timedelta(days=31)

Task = tuple[date, str]
"""By when, and what."""


@routes.on(Intent.QUERY_TODO, title="还有什么要办", examples=("我还有什么事没办",), reads=True)
def what_to_do(message: Message, work: Work) -> Reply:
    found = todo.of(work, message.house, message.sender, message.today)
    decisions = [*_to_decide(message, found), *_to_sign(message, work)]
    tasks = sorted(
        [
            *decisions,
            *_to_see_to(message, found),
            *_of_the_branch(message, work, found),
            *_of_his_year(message, work),
            *_of_last_year(message, work),
        ],
        key=lambda task: task[0],
    )
    watched = _to_watch(message, work)
    if not tasks:
        return Reply(
            "\n".join([f"眼下没有要您办的事。{_to_attend(message, work)}", *watched]),
            aside=wording.IN_PRIVATE,
        )
    wants_more = message.says(Cue.THE_REST_OF_THEM)
    most = LONGEST * (2 if wants_more else 1)
    lines = [text for _, text in (tasks if len(tasks) <= most + A_FEW_MORE else tasks[:most])]
    if len(tasks) > len(lines):
        how = "办完这些可以再问" if wants_more else "要看请说“其余的待办”"
        lines.append(f"另有{len(tasks) - len(lines)}件，{how}。")
    return Reply(
        "\n".join([_head(message, len(tasks), len(decisions)), *lines, *watched]),
        aside="您要办的事已私信您。",
    )


def _to_watch(message: Message, work: Work) -> list[str]:
    """The committee is not done while inspections and problems are open, whoever's turn it is."""
    if not permissions.may_rank(message.sender):
        return []
    house, today = message.house, message.today
    running = [one for one in work.inspections.lately(today) if one.first <= today][-1:]
    unvisited = sum(duty.progress is VisitProgress.ASSIGNED for one in running for duty in one.duties)
    cases = [one for one in problems.of_all(work, message.sender) if one.open]
    counts = {
        "个支部还没有检查": unvisited,
        "项问题未销号": len(cases),
        "项已逾期": sum(one.being_worked_on and problems.due(house, one) < today for one in cases),
    }
    told = "，".join(f"{many}{what}" for what, many in counts.items() if many)
    return [f"各支部：{told}。"] if told else []


def _to_attend(message: Message, work: Work) -> str:
    """Who asks what there is to do this week wants to know where to be, too."""
    first, last = period_of(message) or (message.today, date.min)
    coming = (
        plans.agenda(work, message.house, message.sender.branch, max(first, message.today), last)
        if last >= message.today
        else []
    )
    mine = [
        wording.what_and_when(one) for one in coming if one.due is None and is_for(work, one, message.sender)
    ]
    return f"要参加的：{wording.listed(mine[:LONGEST])}。" if mine else ""


def _to_decide(message: Message, found: Todo) -> Iterator[Task]:
    """What others wait for, with the words that decide it."""
    today = message.today
    for request in found.leaves:
        name = request.person.name
        yield (
            today,
            f"批假：{name}，{wording.leave_and_why(request.leave)}。回复“批准{name}请假”或“不同意{name}请假”",
        )
    for case in found.extensions:
        until = case.request.until if case.request is not None else None
        asked = f"申请延期至{wording.day(until)}" if until else "申请延期"
        yield (
            problems.due(message.house, case),
            f"批延期：{_whose(case)}{asked}。回复“同意{_number(case)}延期”",
        )
    for case in found.objections:
        yield today, f"复核异议：{_whose(case)}。回复“同意{_number(case)}异议”或“{_number(case)}异议不成立”"
    for case in found.to_verify:
        yield (
            verification.due(message.house, case, message.today),
            f"验收：{_whose(case)}。回复“{_number(case)}通过”或“{_number(case)}退回”",
        )


def _to_sign(message: Message, work: Work) -> Iterator[Task]:
    for one in todo.to_be_signed(work, message.sender, message.today):
        branches = these(
            [duty.branch for duty in inspections.ready(one, message.sender)], message.roster.branches
        )
        yield message.today, f"签发：{one.title}，{branches}已查完。回复“签发检查结果”"


def _to_see_to(message: Message, found: Todo) -> Iterator[Task]:
    for case in found.to_rectify:
        due = problems.due(message.house, case)
        sign = "，请先签收" if case.stage is Stage.ISSUED else ""
        yield due, f"整改：{problems.label(case.item)}，{_time_left(message.today, due)}{sign}"
    yield from _meetings(found.meetings, message.today)
    for inspection in found.inspections:
        branches = wording.listed(todo.to_visit(inspection, message.sender))
        yield inspection.last, f"{inspection.title}：{branches}，{wording.day(inspection.last)}前"
    if found.dues is not None:
        last = todo.dues_end(found.dues)
        yield last, f"党费：{found.dues.month}月收齐后登记，{wording.day(last)}前"
    if found.application is not None:
        yield found.application, f"申报星级：{wording.day(found.application)}截止"
    for session in found.make_ups:
        by = study.make_up_by(message.house, session.held_on)
        yield by, f"补学：{wording.what_and_when(session)}，{wording.day(by)}前"


def _of_the_branch(message: Message, work: Work, found: Todo) -> Iterator[Task]:
    """Who answers for the branch is not done while its talks lack, as the year ends; nor are its problems news to its committee."""
    by, today, house = message.sender, message.today, message.house
    if not by.offices_on(today) & permissions.RECORDING:
        return
    for case in problems.of_branch(work, by, by.branch):
        if case.being_worked_on and case not in found.to_rectify:
            due = problems.due(house, case)
            yield due, f"支部的整改还没有提交：{problems.label(case.item)}，{_time_left(today, due)}"
    for day, steps_due in at_stake.due_soon(work, house, by, message.branch, today).items():
        yield day, f"关系得分：{wording.listed(steps_due)}，{wording.by(day, today)}"
    end = date(today.year, 12, 31)
    if end - today <= YEARS_END:
        pledges = lacking.of_branch(work, house, by, "pledge", by.branch, today.year, today)
        if steps := [f"{one.what}还差{one.count}人" for one in pledges if one.count]:
            yield end, f"先锋创绩：{'，'.join(steps)}，{wording.day(end)}前"
    if talks := at_stake.talks_lacking(work, house, by, by.branch, today):
        yield end, talks


def _of_his_year(message: Message, work: Work) -> Iterator[Task]:
    """我今年还有什么没完成, 到年底还有啥"""
    year = date(message.today.year, 1, 1), date(message.today.year, 12, 31)
    asked = message.house.standard.measure_of(Volunteering)
    of_the_year = period_of(message) in (year, (year[1], year[1]), (message.today, year[1]))
    if not of_the_year and not message.says(Cue.AT_THE_YEARS_END):
        return
    had, needed = records.study_hours(
        work, message.house, message.sender, year[0], message.today, message.today
    )
    if needed is not None and had < needed and not message.sender.is_exempt(message.today):
        yield (
            year[1],
            f"集中学习：您还差{wording.number(rounded(needed - had))}学时，{wording.day(year[1])}前",
        )
    if (
        asked is not None
        and (lacks := asked.member_per_year - len(records.services(work, message.sender, *year))) > 0
    ):
        yield year[1], f"志愿服务：您还差{lacks}次，{wording.day(year[1])}前"


def _of_last_year(message: Message, work: Work) -> Iterator[Task]:
    """我去年还有什么没完成"""
    by, today, year = message.sender, message.today, message.today.year - 1
    if period_of(message) != (date(year, 1, 1), date(year, 12, 31)) or not last_year.is_open(message, work):
        return
    facts = year_of(work, message.house, by, by.branch, year, today)
    each = (
        one
        for duty in ("hours", "volunteering", "pledge")
        for one in lacking.within(work, message.house, by, duty, facts, today)
    )
    if his := [one for one in each if one.oneself]:
        yield today, f"{year}年您{lacking.in_a_word(his)}；做过而没有登记的，说清日期还可以补登"


def _meetings(owed: Sequence[Duty], today: date) -> Iterator[Task]:
    """Those that are due by the same day in one line; study whose day has passed is only to be logged."""
    studies = [duty for duty in owed if duty.event is Event.FRIDAY_STUDY]
    if studies:
        days = wording.listed(duty.period.name for duty in studies)
        yield today, f"登记：{days}周五学习"
    others = sorted((duty for duty in owed if duty not in studies), key=_last_day)
    over = [duty for duty in others if duty.is_over(today)]
    if over:
        names = wording.listed(duty.period.name + wording.event_name(duty.event, duty.whose) for duty in over)
        yield today, f"开过的请补登记：{names}"
    for last, together in groupby(others[len(over) :], key=_last_day):
        names = wording.listed(wording.event_name(duty.event, duty.whose) for duty in together)
        yield last, f"开会并登记：{names}，{wording.day(last)}前"


# ---------------------------------------------------------------------- the sentences


def _head(message: Message, count: int, decisions: int) -> str:
    """Who has decisions to take is told whether there are any: that may be all he asked."""
    if decisions == count:
        return f"眼下等您批的有{count}件："
    if decisions:
        return f"眼下要您办的事有{count}件，其中等您批的{decisions}件："
    decides = message.sender.offices_on(message.today) or message.sender.roles
    return f"眼下{'没有等您批的，' if decides else ''}要您办的事有{count}件："


def _last_day(duty: Duty) -> date:
    return duty.period.last


def _whose(case: Case) -> str:
    return f"{case.item.branch}{problems.label(case.item)}"


def _number(case: Case) -> str:
    return wording.item_number(case.item.number)


def _time_left(today: date, due: date) -> str:
    left = (due - today).days
    if left < 0:
        return f"已逾期{-left}天"
    return f"{wording.day_of_week(due)}到期，{f'还有{left}天' if left else '就是今天'}"
