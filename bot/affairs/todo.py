"""What one person has to do now: what waits for his word, and what he or his branch owes."""

from dataclasses import dataclass
from datetime import date, timedelta

from bot.affairs import decisions, duties, inspections, leave_requests, problems, registers, study
from bot.affairs.applications import has_applied
from bot.affairs.decisions import Matter
from bot.affairs.house import House
from bot.affairs.leave_requests import Request
from bot.domain import permissions
from bot.domain.activity import Activity
from bot.domain.application import closing_day, opening_day
from bot.domain.case import Case
from bot.domain.duties import Duty
from bot.domain.inspection import Inspection, VisitProgress
from bot.domain.measures.outcome import periods
from bot.domain.people import Office, Person
from bot.domain.permissions import RECORDING
from bot.store.work import Work

HOLDS_MEETINGS = RECORDING | {Office.GROUP_LEADER}


@dataclass(frozen=True, slots=True)
class Todo:
    """By kind: requests to decide on, problems to verify and to put right, meetings to hold or log, study to make up for.

    `inspections` are those in which branches wait for this inspector; `dues` the month that is still to be collected;
    `application` the last day for the star that nobody has applied for.
    """

    leaves: list[Request]
    extensions: list[Case]
    objections: list[Case]
    to_verify: list[Case]
    to_rectify: list[Case]
    meetings: list[Duty]
    make_ups: list[Activity]
    inspections: list[Inspection]
    dues: date | None
    application: date | None


def of(work: Work, house: House, person: Person, today: date) -> Todo:
    cases = work.cases.of_branch(person.branch)
    waiting: dict[Matter, list[Case]] = {matter: [] for matter in Matter}
    for one in decisions.of(work, person, today):
        waiting[one.matter].append(one.case)
    return Todo(
        leaves=leave_requests.waiting(work, person, today),
        extensions=waiting[Matter.EXTENSION],
        objections=waiting[Matter.OBJECTION],
        to_verify=waiting[Matter.VERIFICATION],
        to_rectify=[
            case for case in cases if case.being_worked_on and _puts_right(work, person, case, today)
        ],
        meetings=_meetings(work, house, person, today),
        make_ups=study.owed(work, house, person, today),
        inspections=[
            one for one in work.inspections.of_inspector(person.account, today) if to_visit(one, person)
        ],
        dues=_dues(work, house, person, today),
        application=_application(work, house, person, today),
    )


def to_visit(inspection: Inspection, person: Person) -> list[str]:
    """The branches of an inspection to which this inspector has not been yet."""
    duties = inspection.of_inspector(person.account)
    return [duty.branch for duty in duties if duty.progress is VisitProgress.ASSIGNED]


def to_be_signed(work: Work, by: Person, today: date) -> list[Inspection]:
    """Of this year and the last, those with a branch that is ready for who may issue lists."""
    if not permissions.allows(permissions.require_opening, by):
        return []
    known = (one for year in (today.year - 1, today.year) for one in work.inspections.of_year(year))
    return [one for one in known if inspections.ready(one, by)]


def dues_end(month: date) -> date:
    """The last day of the month whose dues are to be in."""
    return periods(month.year, "month")[month.month - 1].last


def _dues(work: Work, house: House, person: Person, today: date) -> date | None:
    """Of the last month while that may still be logged, else of this one."""
    if registers.dues_keeper(work.people.roster(), person.branch, today) != person:
        return None
    months = (_since(house, today), today.replace(day=1))
    return next((one for one in months if not registers.dues_complete(work, person.branch, one)), None)


def _since(house: House, today: date) -> date:
    """The first of this month, or of the last while what that lacks may still be logged."""
    last_month = today.replace(day=1) - timedelta(days=1)
    is_early = today <= house.calendar.add_workdays(last_month, duties.DAYS_TO_LOG_LATE)
    return (last_month if is_early else today).replace(day=1)


def _application(work: Work, house: House, person: Person, today: date) -> date | None:
    opens, closes = opening_day(house.standard, today.year), closing_day(house.standard, today.year)
    applies = work.people.roster().secretary(person.branch, today) == person and opens <= today <= closes
    return closes if applies and not has_applied(work, person.branch, today.year) else None


def _puts_right(work: Work, person: Person, case: Case, today: date) -> bool:
    """Who answers for the branch, and who was named for this problem."""
    keepers = problems.keepers(work.people.roster(), case.item.branch, today)
    return person in keepers or problems.is_up_to(case, person.account)


def _meetings(work: Work, house: House, person: Person, today: date) -> list[Duty]:
    """Of this month and this quarter, and of the last while they may still be logged.

    For those who keep the branch's records all, for a group leader his group's.
    """
    branch = work.people.roster().branch(person.branch)
    if branch is None or not person.offices_on(today) & HOLDS_MEETINGS:
        return []
    owed = duties.unlogged(work, house, person, branch, _since(house, today), today, today)
    return [
        duty
        for duty in owed
        if permissions.may_log(person, Activity(branch.name, duty.event, today, duty.whose), today)
    ]
