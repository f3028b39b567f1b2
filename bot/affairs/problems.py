"""What all deeds about a problem share: one step further, written down; who hears of it; how a problem is called.

The deeds stand beside it, by matter: findings, rectification, extensions, objections, verification, evidence.
"""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import replace
from datetime import date, datetime

from bot import wording
from bot.affairs.house import House
from bot.chat import Reply
from bot.domain import permissions
from bot.domain.case import Action, Case, Instruction, Step, take
from bot.domain.people import Office, Person, Role, Roster
from bot.domain.permissions import OVERSEEING
from bot.domain.rectification import SEVERITY_NAMES, Item
from bot.domain.refusal import NotAllowed, NotFound
from bot.store.work import Work

LOOKS_EVERYWHERE = OVERSEEING | {Role.INSPECTOR}
"""Roles for whom a number means a problem of whatever branch."""


# ---------------------------------------------------------------------- who may read of it


def sees(person: Person, branch: str, today: date) -> bool:
    """Problems are known in their own branch, and to those who look after all."""
    return bool(person.roles & LOOKS_EVERYWHERE) or person.branch_on(today) == branch


def visible(work: Work, person: Person) -> list[Case]:
    """The problems this person may speak of: of the own branch, with a role in the organ of all."""
    if person.roles & LOOKS_EVERYWHERE:
        return work.cases.all()
    return work.cases.of_branch(person.branch_on(work.today) or "")


def of_branch(work: Work, by: Person, branch: str) -> list[Case]:
    """A branch's problems, oldest first.

    Raises:
        NotAllowed: it is another branch than the reader's, and he has no role in the organ.
        NotFound: there is no such branch.
    """
    if not sees(by, branch, work.today):
        raise NotAllowed("该支部党员、检查员或机关党委")
    if work.people.roster().branch(branch) is None:
        raise NotFound(branch)
    return work.cases.of_branch(branch)


def of_all(work: Work, by: Person) -> list[Case]:
    """All branches' problems.

    Raises:
        NotAllowed: the reader has no role in the organ.
    """
    _require_looking_everywhere(by)
    return work.cases.all()


def open_of_all(work: Work, by: Person) -> list[Case]:
    """The same, without what was closed.

    Raises:
        NotAllowed: the reader has no role in the organ.
    """
    _require_looking_everywhere(by)
    return work.cases.open()


def _require_looking_everywhere(by: Person) -> None:
    if not by.roles & LOOKS_EVERYWHERE:
        raise NotAllowed("检查员或机关党委")


# ---------------------------------------------------------------------- one step further


def step(work: Work, house: House, case: Case, action: Action, instruction: Instruction) -> Case:
    """Take it, and write it down. Refusals of the rules go through."""
    before = work.cases.hold(case.item.number) or case
    instruction = replace(instruction, message_id=work.origin.message_id)
    after = take(before, action, instruction, house.standard.rectifying, house.calendar)
    work.cases.save(before, after)
    return after


def last_step(work: Work, by: Person, since: datetime) -> Case | None:
    """The problem this person took the last step of since then, where it is still his turn to take it back."""
    touched = work.cases.touched(by.account, since)
    last = next((case for case in touched if case.steps[-1].by == by.account), None)
    return None if last is None or last.steps[-1].action is Action.TAKE_BACK else last


def take_back(work: Work, house: House, by: Person, case: Case, at: datetime) -> Case:
    """Undo one's own last step; a problem just issued is cancelled. Whoever was told of it is told of this too.

    Raises:
        NotAllowed: a problem just issued that is not his to cancel.
        WrongStage: a step that cannot be taken back.
    """
    undone, roster, today = case.steps[-1].action, work.people.roster(), at.date()
    if undone is Action.ISSUE:
        permissions.require_cancelling(by, case.inspector)
        after = step(work, house, case, Action.CANCEL, Instruction(by, at, _TAKEN_BACK))
    else:
        _require_still_deciding(by, case, today)
        after = step(work, house, case, Action.TAKE_BACK, Instruction(by, at))
    again = entrusted(roster, after, today) if after.responsible != case.responsible else []
    for person in (*_told_of_it(roster, case, today), *_also_told(work, case), *again):
        correction = Reply(f"【更正】{last_done(case)}已撤销{'，仍由您负责' * (person in again)}。")
        if person.account != by.account:  # a message for each problem: several may go with one yes
            key = f"items:undone:{after.item.number}-{len(after.steps)}:{person.account}"
            work.promises.add(key, work.people.reach(person), correction, urgent=True)
    return after


def _require_still_deciding(by: Person, case: Case, today: date) -> None:
    undone = case.steps[-1].action
    if undone in (Action.CLOSE, Action.RETURN):
        permissions.require_verifying(by, case.item.branch, today)
    if undone in (Action.GRANT_EXTENSION, Action.REFUSE_EXTENSION):
        permissions.require_granting(by)


def _also_told(work: Work, case: Case) -> list[Person]:
    """Those of its branch to whom its last step went out."""
    last, roster = case.steps[-1], work.people.roster()
    keys = work.promises.keys(f"items:{last.action.value}:{occasion([case])}:")
    involved = {case.responsible, *(one.by for one in case.steps)}
    told = on_roster(roster, *sorted(involved.intersection(key.rpartition(":")[2] for key in keys)))
    return [one for one in told if one.branch_on(work.today) == case.item.branch]


def entrusted(roster: Roster, case: Case, today: date) -> list[Person]:
    """Who is to put it right, as long as he is of its branch."""
    return [one for one in on_roster(roster, case.responsible) if one.branch_on(today) == case.item.branch]


def working_on(roster: Roster, case: Case, today: date) -> list[Person]:
    """Who answers for its branch, and whom he has entrusted with it."""
    return keepers(roster, case.item.branch, today) + entrusted(roster, case, today)


def reviewers(roster: Roster, today: date) -> Sequence[Person]:
    """Who looks into objections: the committee's office, else the full-time deputy."""
    return roster.holders(Role.ORGAN_OFFICE, today) or roster.holders(Role.FULL_TIME_DEPUTY, today)


def _told_of_it(roster: Roster, case: Case, today: date) -> Sequence[Person]:
    last = case.steps[-1]
    if last.action is Action.SUBMIT:
        return verifiers(roster, case, today)
    if last.action is Action.ASK_EXTENSION:
        return roster.holders(Role.FULL_TIME_DEPUTY, today)
    if last.action is Action.OBJECT:
        return reviewers(roster, today)
    if last.action in (Action.PLAN, Action.PROGRESS):
        return on_roster(roster, last.responsible)
    return keepers(roster, case.item.branch, today)


_TAKEN_BACK = "登记后撤销"


def due(house: House, case: Case) -> date:
    """The day by which it is to be handed in."""
    return case.due(house.standard.rectifying, house.calendar)


# ---------------------------------------------------------------------- who is told


def keepers(roster: Roster, branch: str, today: date) -> list[Person]:
    """Who answers for a branch: the secretary, else the deputy, else the committee."""
    for offices in ({Office.SECRETARY}, {Office.DEPUTY_SECRETARY}, set(Office) - {Office.GROUP_LEADER}):
        holders = [person for person in roster.members(branch, today) if person.offices_on(today) & offices]
        if holders:
            return holders[:1]
    return []


def on_roster(roster: Roster, *accounts: str) -> list[Person]:
    """Those of these accounts that are still somebody's."""
    return [person for person in map(roster.person, accounts) if person is not None]


def verifiers(roster: Roster, case: Case, today: date) -> list[Person]:
    """Who passes or returns it: the inspector who found it, else those of other branches, else the full-time deputy.

    Never anybody of its own branch; there may be nobody.
    """
    inspector = roster.person(case.inspector) if case.inspector else None
    if (
        inspector is not None
        and Role.INSPECTOR in inspector.acting_on(today).roles
        and inspector.branch_on(today) != case.item.branch
    ):
        return [inspector]
    of_roles = (roster.holders(role, today) for role in (Role.INSPECTOR, Role.FULL_TIME_DEPUTY))
    elsewhere = ([one for one in held if one.branch_on(today) != case.item.branch] for held in of_roles)
    return next(filter(None, elsewhere), [])


def tell(
    work: Work,
    by: Person,
    cases: Sequence[Case],
    concerned: Callable[[Case], Sequence[Person]],
    words: Callable[[list[Case], Person], Reply],
) -> None:
    """Promise everybody concerned, but not who did it, one message about all that the same step was taken of.

    Several problems dealt with in one sentence are one message: each further one writes it anew.
    """
    action, message_id = cases[0].steps[-1].action, work.origin.message_id
    together = work.cases.said_with(message_id, action) if message_id else cases
    people = {case.item.number: concerned(case) for case in together}
    for person in {person.account: person for case in cases for person in people[case.item.number]}.values():
        if person.account != by.account:
            about = [case for case in together if person in people[case.item.number]]
            key = f"items:{action.value}:{occasion(about)}:{person.account}"
            work.promises.rewrite(key, work.people.reach(person), words(about, person), urgent=True)


def no_longer(work: Work, by: Person, case: Case, asked: Iterable[Person], why: str) -> None:
    """Those who were asked to decide something hear that the last step has left nothing to decide."""
    for person in asked:
        if person.account != by.account:
            key = f"items:needless:{case.item.number}-{len(case.steps)}:{person.account}"
            work.promises.add(
                key, work.people.reach(person), Reply(f"{case.item.branch}{label(case.item)}{why}。")
            )


def occasion(cases: Sequence[Case]) -> str:
    """What makes a message about the last step of these unique: what it was said with, else the step's own place."""
    first = cases[0]
    return first.steps[-1].message_id or f"{first.item.number}-{len(first.steps)}"


# ---------------------------------------------------------------------- vocabulary


STEP_NAMES: dict[Action, str] = {
    Action.ISSUE: "下达",
    Action.ACKNOWLEDGE: "签收",
    Action.PLAN: "安排整改",
    Action.PROGRESS: "整改进展",
    Action.REPORT: "反映整改情况",
    Action.SUBMIT: "提交整改",
    Action.RETURN: "退回",
    Action.ASK_EXTENSION: "申请延期",
    Action.GRANT_EXTENSION: "同意延期",
    Action.REFUSE_EXTENSION: "未同意延期",
    Action.CLOSE: "验收销号",
    Action.REOPEN: "回头看发现反弹",
    Action.CANCEL: "作废",
    Action.OBJECT: "提出异议",
    Action.REJECT_OBJECTION: "异议不成立",
    Action.REGRADE: "更正程度",
    Action.TAKE_BACK: "撤回上一步",
}


def label(item: Item) -> str:
    """3号“9月支委会记录缺请假人员”; an imported one by its own mark."""
    if item.number.isdecimal():
        return f"{wording.item_number(item.number)}“{item.problem}”"
    return f"“{item.problem}”（编号{item.number}）"


def last_done(case: Case) -> str:
    """3号“9月支委会记录缺请假人员”的提交整改"""
    return f"{label(case.item)}的{STEP_NAMES[case.steps[-1].action]}"


def last_word(case: Case) -> Step | None:
    """The last note of progress or report, while the branch works at it and has handed nothing in since."""
    told = [one for one in case.upheld if one.action in (Action.PROGRESS, Action.REPORT, Action.SUBMIT)]
    return told[-1] if told and case.being_worked_on and told[-1].action is not Action.SUBMIT else None


def severity(item: Item) -> str:
    return SEVERITY_NAMES[item.severity]


def numbers(cases: Iterable[Case]) -> str:
    """1号, 第1、2条: what a button says, where each has a number."""
    each = [case.item.number for case in cases]
    if len(each) == 1:
        return wording.item_number(each[0])
    return f"第{'、'.join(each)}条" if all(number.isdecimal() for number in each) else "问题清单"


def name_of(roster: Roster, account: str) -> str:
    person = roster.person(account)
    return wording.comrade(person) if person is not None else "同志"


def is_up_to(case: Case, account: str) -> bool:
    """He has been named for it, and has not told yet that it is done: to hand it in is then for others."""
    last = [one for one in case.upheld if one.action in (Action.REPORT, Action.RETURN, Action.REOPEN)][-1:]
    has_told = any(one.action is Action.REPORT and one.by == account for one in last)
    return case.responsible == account and not has_told
