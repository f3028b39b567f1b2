"""What somebody has to do, the most urgent first: when, what and why, and what to press. The same list as in the chat."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from itertools import groupby

from bot import wording
from bot.affairs import problems, study, todo, verification
from bot.affairs.todo import Todo
from bot.domain.case import Case, Stage
from bot.domain.duties import Duty
from bot.web.near import When, until
from bot.web.problem_list import address
from bot.web.visit import Visit


@dataclass(frozen=True, slots=True)
class FormButton:
    """Sends a form."""

    words: str
    path: str
    fields: Mapping[str, str] = field(default_factory=dict)


@dataclass(frozen=True, slots=True)
class Task:
    by: date
    when: When
    what: str
    why: str = ""
    buttons: tuple[FormButton, ...] = ()
    link: tuple[str, str] | None = None
    """What it is done on, where a press is not enough: the page, and what the link says."""


def of(visit: Visit) -> list[Task]:
    """Everything that waits for this person."""
    found = todo.of(visit.work, visit.house, visit.person, visit.today)
    return sorted([*_to_decide(visit, found), *_to_see_to(visit, found)], key=_by)


def to_decide(visit: Visit) -> list[Task]:
    """Only what others wait for."""
    return sorted(_to_decide(visit, todo.of(visit.work, visit.house, visit.person, visit.today)), key=_by)


def _by(task: Task) -> date:
    return task.by


def _task(visit: Visit, by: date, what: str, why: str = "", *buttons: FormButton) -> Task:
    return Task(by, until(by, visit.today), what, why, buttons)


def _decision(path: str, yes: str = "同意", no: str = "不同意") -> tuple[FormButton, FormButton]:
    """Both answers weigh the same."""
    return FormButton(yes, path, {"answer": "yes"}), FormButton(no, path, {"answer": "no"})


def _to_decide(visit: Visit, found: Todo) -> Iterator[Task]:
    today = visit.today
    for request in found.leaves:
        heading = f"{request.person.name}请假，等您批准"
        yield _task(
            visit,
            max(request.leave.start, today),
            heading,
            f"{_whose(visit, request.person.branch)}{wording.leave_and_why(request.leave)}。",
            *_decision(f"/leave/{request.leave.id}"),
        )
    for case in found.extensions:
        asked = case.request
        day = f"延到{wording.day_of_week(asked.until)}" if asked is not None and asked.until else "延期"
        why = f"原定{wording.day(problems.due(visit.house, case))}。" + (
            f"{asked.note}。" if asked is not None and asked.note else ""
        )
        yield _task(
            visit, problems.due(visit.house, case), f"{_problem(visit, case)}申请{day}", why, *_decision(address(case.item.number, "extension"))
        )  # fmt: skip
    for case in found.objections:
        why = case.objection.note if case.objection is not None else ""
        buttons = _decision(address(case.item.number, "objection"), "异议成立", "不成立")
        yield _task(visit, today, f"{_problem(visit, case)}有异议", why, *buttons)
    for case in found.to_verify:
        by = verification.due(visit.house, case, today)
        link = (address(case.item.number), "看材料，验收")
        yield replace(_task(visit, by, f"验收{_problem(visit, case)}", _handed_in(case)), link=link)


def _to_see_to(visit: Visit, found: Todo) -> Iterator[Task]:
    for case in found.to_rectify:
        due = problems.due(visit.house, case)
        sign = (FormButton("签收", address(case.item.number, "sign")),) if case.stage is Stage.ISSUED else ()
        number = wording.item_number(case.item.number)
        why = f"{number}问题。也可以在聊天里说“{number}整改完成了”，照片直接发来。"
        link = (address(case.item.number), "改好了，提交")
        yield replace(_task(visit, due, case.item.problem, why, *sign), link=link)
    yield from _meetings(visit, found.meetings)
    for inspection in found.inspections:
        branches = wording.listed(todo.to_visit(inspection, visit.person))
        task = _task(visit, inspection.last, inspection.title, f"还没有去：{branches}。")
        yield replace(task, link=("/inspecting", "去检查"))
    if found.dues is not None:
        last = todo.dues_end(found.dues)
        yield _task(
            visit,
            last,
            f"{found.dues.month}月党费收齐后登记",
            f"在聊天里说“{found.dues.month}月党费收齐了”。",
        )
    if found.application is not None:
        task = _task(visit, found.application, "申报今年的星级", "不申报的列为后进党支部。")
        yield replace(task, link=(f"/branch/{_own_branch(visit)}/application", "申报"))
    for session in found.make_ups:
        by = study.make_up_by(visit.house, session.held_on)
        done = FormButton("学完了", "/me/made-up", {"on": session.held_on.isoformat()})
        what = f"补上{wording.day(session.held_on)}的学习"
        yield _task(visit, by, what, "自己看材料就行，学完点一下。", done)


def _own_branch(visit: Visit) -> int:
    return visit.work.people.branch_id(visit.person.branch)


def _meetings(visit: Visit, owed: Sequence[Duty]) -> Iterator[Task]:
    """One task for each kind of meeting and period. What lies behind is only to be logged, if it was held."""
    in_order = sorted(owed, key=lambda duty: (duty.due_on, duty.event))
    for (last, event), together in groupby(in_order, key=lambda duty: (duty.due_on, duty.event)):
        duties = list(together)
        groups = [wording.group_name(duty.group) for duty in duties if duty.group is not None]
        whose = f"{wording.listed(groups)}。" if groups else ""
        name = wording.event_name(event)
        what = f"{duties[0].period.name}{name.removeprefix('周五')}"
        if last < visit.today:
            yield Task(last, When("补登记"), what, f"{whose}开过的，在聊天里说一声日期和人数。")
        else:
            said = wording.event_name(event, duties[0].group)
            yield _task(visit, last, what, f"{whose}开完在聊天里说“今天{said} 应到5 实到5”。")


def _whose(visit: Visit, branch: str) -> str:
    """Of another branch than the reader's it is said of which."""
    return "" if branch == visit.person.branch else f"{branch}，"


def _problem(visit: Visit, case: Case) -> str:
    whose = "" if case.item.branch == visit.person.branch else case.item.branch
    return f"{whose}{problems.label(case.item)}"


def _handed_in(case: Case) -> str:
    if case.submission is None:
        return ""
    note = f"：{case.submission.note}" if case.submission.note else ""
    return f"{wording.day(case.submission.at.date())}提交{note}。"
