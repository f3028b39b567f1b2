"""/branch/{id}/finding: an inspector in the corridor writes down what he finds; /inspecting: where he still has to go."""

from bot import wording
from bot.affairs import findings, inspection_plans, inspections, on_site, problems
from bot.affairs.on_site import Observation
from bot.domain import permissions
from bot.domain.inspection import PROGRESS_NAMES, VisitProgress
from bot.domain.people import Role
from bot.web.branch import branch_of
from bot.web.decisions import back, case_of
from bot.web.problem import to_decide
from bot.web.problem_list import address
from bot.web.tasks import FormButton
from bot.web.visit import GoTo, Look, NotHere, Page, Press, Visit

A_PHOTO = 20 * 1024 * 1024


def show(visit: Visit) -> Page:
    """The form; below its heading what he wrote down here today."""
    branch, by = branch_of(visit), visit.person
    permissions.require_finding(by, branch.name, visit.today)
    within = visit.work.inspections.covering(branch.name, by.account, visit.today)
    keepers = problems.keepers(visit.work.people.roster(), branch.name, visit.today)
    return Page(
        "finding.html",
        {
            "branch": branch,
            "within": within.title if within is not None else "",
            "terms": on_site.terms(visit.house, visit.today),
            "aspects": _indicators(visit),
            "keeper": keepers[0] if keepers else None,
            "noted": [
                (case, address(case.item.number), FormButton("撤回", address(case.item.number, "withdrawal")))
                for case in on_site.noted(visit.work, by, branch.name, visit.today)
            ],
            "done": _through(visit, branch.name),
        },
    )


def _indicators(visit: Visit) -> list[tuple[str, list[tuple[str, str]]]]:
    standard = visit.house.standard
    return [
        (aspect.name, [(one.id, wording.short(one.name)) for one in standard.indicators if one.aspect == aspect.id])
        for aspect in standard.aspects
    ]  # fmt: skip


def _through(visit: Visit, branch: str) -> FormButton | None:
    """What hands the branch's inspection in, where this inspector has one to hand in."""
    for one in visit.work.inspections.of_inspector(visit.person.account, visit.today):
        duty = one.duty(branch)
        if duty in one.of_inspector(visit.person.account) and duty.progress in _GOING_ON:
            return FormButton("这个支部查完了", f"/inspecting/{one.id}", {"branch": branch})
    return None


_GOING_ON = frozenset({VisitProgress.ASSIGNED, VisitProgress.IN_PROGRESS})


def record(visit: Visit) -> GoTo:
    branch, fields, photo = branch_of(visit), visit.fields, visit.files.get("photo")
    found = Observation(
        fields.get("words", ""),
        fields.get("grade", ""),
        fields.get("indicator", ""),
        photo.data if photo is not None else b"",
    )
    on_site.note(visit.work, visit.house, visit.person, branch.name, found, visit.at)
    return GoTo(visit.here)


def withdraw(visit: Visit) -> GoTo:
    findings.withdraw(visit.work, visit.house, visit.person, case_of(visit), "登记后撤回", visit.at)
    return back(visit)


def inspecting(visit: Visit) -> Page:
    """His branches, with how far each has come."""
    if Role.INSPECTOR not in visit.person.roles:
        raise NotHere
    roster, account = visit.work.people.roster(), visit.person.account
    going_on = [
        (one, inspection_plans.window(one), [
            (roster.branch(duty.branch), PROGRESS_NAMES[duty.progress], duty.progress in _GOING_ON)
            for duty in one.of_inspector(account)
        ])
        for one in visit.work.inspections.of_inspector(account, visit.today)
    ]  # fmt: skip
    left = sum(open_ for _, _, duties in going_on for _, _, open_ in duties)
    return Page("inspecting.html", {"inspections": going_on, "left": left, "waiting": len(to_decide(visit))})


def hand_in(visit: Visit) -> GoTo:
    """This branch is looked through."""
    number, branch = int(visit.place["inspection"]), visit.fields.get("branch", "")
    inspections.move(visit.work, visit.house, visit.person, number, branch, VisitProgress.SCORED, visit.at)
    return GoTo("/inspecting")


PAGES = (
    Look("/inspecting", inspecting),
    Press("/inspecting/{inspection:[0-9]{1,9}}", hand_in),
    Look("/branch/{id}/finding", show),
    Press("/branch/{id}/finding", record, A_PHOTO),
    Press("/problem/{number}/withdrawal", withdraw),
)
