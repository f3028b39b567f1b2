"""What inspectors find: handed to the branch with a deadline, its severity corrected, taken back as issued in error."""

from collections.abc import Iterable, Sequence
from datetime import date, datetime

from bot import wording
from bot.affairs import problems
from bot.affairs.house import House
from bot.chat import Button, Card, Reply
from bot.domain import permissions
from bot.domain.case import OBJECTION_WORKING_DAYS, Action, Case, Instruction
from bot.domain.people import Person
from bot.domain.rectification import Item, Severity
from bot.store.work import Work

CORRECTED = "更正后重新下达"


def issue(work: Work, house: House, by: Person, item: Item, at: datetime) -> Case:
    """A problem found on the spot; where it was found in the inspection under way, it begins that.

    Raises:
        NotAllowed
    """
    permissions.require_finding(by, item.branch, at.date())
    reference = _inspection(work, by, item, at.date())
    instruction = Instruction(by, at, reference=reference, message_id=work.origin.message_id)
    case = work.cases.issue(item, instruction)
    _hand_over(work, house, by, [case], at.date())
    return case


def issue_instead(work: Work, house: House, by: Person, wrong: Case, item: Item, at: datetime) -> Case:
    """In the place of one that was issued with the wrong branch, words or term.

    Raises:
        NotAllowed, WrongStage
    """
    is_theirs = wrong.item.branch == item.branch
    withdraw(work, house, by, wrong, CORRECTED if is_theirs else "记错了支部", at)
    return issue(work, house, by, item, at)


def issue_all(
    work: Work, house: House, by: Person, found: Iterable[tuple[Item, Person]], at: datetime
) -> list[Case]:
    """A whole list, each problem in the name of who found it; what was issued before is left out.

    Raises:
        NotAllowed: for one of them, and then for all.
    """
    cases = []
    for item, inspector in found:
        permissions.require_finding(by, item.branch, at.date())
        if not _is_known(work, item):
            instruction = Instruction(inspector, at, message_id=work.origin.message_id)
            cases.append(work.cases.issue(item, instruction))
    if cases:
        _hand_over(work, house, by, cases, at.date())
    return cases


def regrade(work: Work, house: House, by: Person, case: Case, severity: Severity, at: datetime) -> Case:
    """Correct how grave it is; its deadline stays.

    Raises:
        NotAllowed, WrongStage
    """
    permissions.require_finding(by, case.item.branch, at.date())
    after = problems.step(work, house, case, Action.REGRADE, Instruction(by, at, severity=severity))
    _correct(work, by, [after], at.date())
    return after


def withdraw(work: Work, house: House, by: Person, case: Case, reason: str, at: datetime) -> Case:
    """It was issued in error: it counts no more, and its number is not used again.

    Raises:
        NotAllowed, WrongStage
    """
    return withdraw_all(work, house, by, [case], reason, at)[0]


def withdraw_all(
    work: Work, house: House, by: Person, cases: Sequence[Case], reason: str, at: datetime
) -> list[Case]:
    """The same of several, of which everybody concerned hears once.

    Raises:
        NotAllowed, WrongStage: for one of them, and then for all.
    """
    for case in cases:
        permissions.require_cancelling(by, case.inspector)
    after = [problems.step(work, house, case, Action.CANCEL, Instruction(by, at, reason)) for case in cases]
    _correct(work, by, after, at.date())
    return after


def _inspection(work: Work, by: Person, item: Item, today: date) -> str:
    """The inspection in which it was found, which begins with it; empty where there is none of that manner."""
    within = work.inspections.covering(item.branch, by.account, today)
    if within is None or within.manner is not item.manner:
        return ""
    work.inspections.begin(within)
    return f"inspection:{within.inspection_id}"


def _is_known(work: Work, item: Item) -> bool:
    known = work.ledger.of_branch(Item, item.branch)
    return any((one.found_on, one.problem) == (item.found_on, item.problem) for one in known)


def _hand_over(work: Work, house: House, by: Person, cases: Sequence[Case], today: date) -> None:
    roster = work.people.roster()
    problems.tell(
        work, by, cases,
        lambda one: problems.keepers(roster, one.item.branch, today),
        lambda about, person: _list(house, about, person, today),
    )  # fmt: skip


def _correct(work: Work, by: Person, cases: Sequence[Case], today: date) -> None:
    roster = work.people.roster()
    problems.tell(
        work, by, cases,
        lambda one: problems.working_on(roster, one, today),
        lambda about, _person: Reply("【问题更正】" + "\n".join(corrected(one) for one in about)),
    )  # fmt: skip


# ---------------------------------------------------------------------- the sentences


def corrected(case: Case) -> str:
    """How a problem stands that was graded anew or withdrawn."""
    if case.steps[-1].action is Action.REGRADE:
        return f"{problems.label(case.item)}的程度更正为{problems.severity(case.item)}。"
    note = case.steps[-1].note
    if note == CORRECTED:
        return f"{problems.label(case.item)}登记有误，已作废，以随后下达的为准。"
    return f"{problems.label(case.item)}已作废，不用整改{f'（{note}）' if note else ''}。"


def _list(house: House, cases: Sequence[Case], person: Person, today: date) -> Reply:
    """问题清单 to a secretary: each problem with its day, by when to sign and to object, and a button that signs."""
    lines = [
        f"{case.item.number}号（{problems.severity(case.item)}）{case.item.problem}，"
        f"{wording.day_of_week(problems.due(house, case))}前整改"
        for case in cases
    ]
    calendar, rules = house.calendar, house.standard.rectifying
    sign_by = wording.day(calendar.add_workdays(today, rules.acknowledge_working_days))
    object_by = wording.day(calendar.add_workdays(today, OBJECTION_WORKING_DAYS))
    signs = f"{problems.numbers(cases)}已签收"
    found_on = wording.listed(dict.fromkeys(wording.day(case.item.found_on) for case in cases))
    return Reply(
        text="\n".join(
            [
                f"【问题清单】{found_on}检查：{person.branch}{len(cases)}项。",
                *lines,
                f"请于{sign_by}前签收，回复“{signs}”。有异议请于{object_by}前提出，"
                f"例如“{cases[0].item.number}号有异议”并说明理由。",
            ]
        ),
        card=Card(
            task_id=f"issue-{problems.occasion(cases)}-{person.account}",
            title=f"问题清单：{len(cases)}项",
            subtitle="\n".join(lines),
            note=f"请于{sign_by}前签收",
            buttons=(Button("签收", f"say:{signs}", says=signs),),
        ),
    )
