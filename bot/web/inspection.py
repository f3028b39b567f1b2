"""/board/inspection: the quarter's inspection opened, who inspects whom, what was found, the lists issued."""

from dataclasses import dataclass

from bot import refusals, wording
from bot.affairs import inspection_plans, inspections, rescheduling
from bot.affairs.inspection_plans import Wanted
from bot.affairs.notices import opening
from bot.domain import permissions
from bot.domain.case import Case
from bot.domain.inspection import PROGRESS_NAMES, Assignment, Inspection, VisitProgress, inspectors_of
from bot.domain.people import Branch
from bot.domain.refusal import NotAllowed, Refusal
from bot.domain.refused_work import AlreadyOpened
from bot.domain.standard.values import QUARTERS
from bot.web import problem
from bot.web.decisions import day_of
from bot.web.near import When, until
from bot.web.problem_list import address
from bot.web.sheet import ListSheet
from bot.web.tasks import FormButton, Task
from bot.web.visit import GoTo, Look, NotHere, Page, Press, Visit

_LOOKED_THROUGH = frozenset({VisitProgress.SCORED, VisitProgress.SIGNED, VisitProgress.ISSUED})


@dataclass(frozen=True, slots=True)
class VisitRow:
    branch: Branch | None
    inspectors: str
    progress: str
    found: tuple[tuple[Case, str], ...] = ()


@dataclass(frozen=True, slots=True)
class Opened:
    """An inspection with its branches; `issue` is there when this reader can issue lists, `open` what he may still change."""

    inspection: Inspection
    title: str
    window: str
    branches: int
    rows: tuple[VisitRow, ...]
    through: int
    found: int
    issue: FormButton | None
    open: tuple[Assignment, ...]


def show(visit: Visit) -> Page:
    permissions.require_overseeing(visit.person)
    sheet = ListSheet.of(visit, len(visit.work.people.roster().branches))
    opened = [_opened(visit, one, sheet) for one in reversed(_current(visit))]
    planned, obstacle = _planned(visit, sheet)
    return Page(
        "inspection.html",
        {
            "opened": opened,
            "sheet": sheet,
            "planned": planned,
            "obstacle": obstacle,
            "waiting": len(problem.to_decide(visit)),
            "inspectors": inspectors_of(visit.work.people.roster(), visit.today),
            "needed": visit.house.standard.inspecting.inspectors_per_branch,
        },
    )


def to_decide(visit: Visit) -> list[Task]:
    """For the board: an inspection to be opened, lists to be issued."""
    if not permissions.allows(permissions.require_opening, visit.person):
        return []
    tasks = []
    due = inspection_plans.unopened(visit.work, visit.house, visit.today)
    if due is not None:
        quarter, first = due
        by = max(first, visit.today)
        what = f"{QUARTERS[quarter]}检查{wording.day(first)}开始，还没有启动"
        link = ("/board/inspection", "看分工，启动")
        tasks.append(Task(by, until(by, visit.today), what, "检查员的分工已经排好。", link=link))
    for one in _current(visit):
        ready = inspections.ready(one, visit.person)
        if ready:
            what = f"{one.title}，{len(ready)}个支部查完了，等签发"
            tasks.append(Task(visit.today, When("今天"), what, link=("/board/inspection", "去签发")))
    return tasks


def _current(visit: Visit) -> list[Inspection]:
    """This year's; and last year's whose lists are still to be issued, as the fourth quarter's often are."""
    last, this = (visit.work.inspections.of_year(visit.today.year - ago) for ago in (1, 0))
    return [*(one for one in last if inspections.ready(one, visit.person)), *this]


def _planned(visit: Visit, sheet: ListSheet) -> tuple[dict[str, object] | None, str]:
    """The quarter's inspection as it would be opened, or why it cannot be."""
    quarter = inspection_plans.coming_quarter(visit.house.standard, visit.today)
    try:
        plan = inspection_plans.plan(visit.work, visit.house, visit.person, Wanted(quarter), visit.at)
    except (AlreadyOpened, NotAllowed):
        return None, ""
    except Refusal as reason:
        return None, refusals.sentence(reason)
    rows = [_row(visit, duty, ()) for duty in sheet.part(plan.duties)]
    return {
        "branches": len(plan.duties),
        "title": plan.title,
        "window": inspection_plans.window(plan),
        "quarter": quarter,
        "rows": rows,
    }, ""


def _opened(visit: Visit, one: Inspection, sheet: ListSheet) -> Opened:
    found = inspections.found_in(one, visit.work.cases.found(one.first, one.last))
    may_open = permissions.allows(permissions.require_opening, visit.person)
    ready = inspections.ready(one, visit.person) if may_open else []
    changes = may_open and one.last >= visit.today
    return Opened(
        one,
        one.title,
        inspection_plans.window(one),
        len(one.duties),
        tuple(_row(visit, duty, found[duty.branch]) for duty in sheet.part(one.duties)),
        sum(duty.progress in _LOOKED_THROUGH for duty in one.duties),
        sum(map(len, found.values())),
        FormButton(f"签发{len(ready)}个支部的问题清单", f"/board/inspection/{one.id}") if ready else None,
        tuple(duty for duty in sheet.part(one.duties) if changes and duty.progress not in _LOOKED_THROUGH),
    )


def _row(visit: Visit, duty: Assignment, found: list[Case] | tuple[()]) -> VisitRow:
    roster = visit.work.people.roster()
    return VisitRow(
        roster.branch(duty.branch),
        inspections.names(duty, roster),
        PROGRESS_NAMES[duty.progress],
        tuple((case, address(case.item.number)) for case in found),
    )


def open_(visit: Visit) -> GoTo:
    """As it was shown: the quarter comes with the press."""
    quarter = visit.fields.get("quarter", "")
    if quarter not in ("1", "2", "3", "4"):
        raise NotHere
    not_before = opening(visit.house, visit.at)
    inspections.open_inspection(
        visit.work, visit.house, visit.person, Wanted(int(quarter)), visit.at, not_before
    )
    return GoTo("/board/inspection")


def issue(visit: Visit) -> GoTo:
    inspections.issue_lists(visit.work, visit.house, visit.person, int(visit.place["id"]), visit.at)
    return GoTo("/board/inspection")


def reassign(visit: Visit) -> GoTo:
    """Other inspectors for one branch."""
    number, branch = int(visit.place["id"]), visit.fields.get("branch", "")
    chosen = [account for account in visit.fields.getall("inspector", []) if account]
    not_before = opening(visit.house, visit.at)
    inspections.reassign(visit.work, visit.house, visit.person, number, branch, chosen, visit.at, not_before)
    return GoTo("/board/inspection")


def reschedule(visit: Visit) -> GoTo:
    """Other days; of one that has begun the form has the last day alone."""
    number = int(visit.place["id"])
    before = inspections.going_on(visit.work, number, visit.at)
    first, last = (
        day_of(visit, "first") if "first" in visit.fields else before.first,
        day_of(visit, "last"),
    )
    rescheduling.reschedule(visit.work, visit.house, visit.person, number, first, last, visit.at)
    return GoTo("/board/inspection")


PAGES = (
    Look("/board/inspection", show),
    Press("/board/inspection", open_),
    Press("/board/inspection/{id:[0-9]{1,9}}", issue),
    Press("/board/inspection/{id:[0-9]{1,9}}/inspectors", reassign),
    Press("/board/inspection/{id:[0-9]{1,9}}/days", reschedule),
)
