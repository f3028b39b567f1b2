"""验收: what was handed in is passed, or sent back with a reason; a relapse opens a closed problem again."""

from collections.abc import Callable
from datetime import date, datetime

from bot import wording
from bot.affairs import problems
from bot.affairs.house import House
from bot.chat import Reply
from bot.domain import permissions
from bot.domain.case import Action, Case, Instruction, due_on
from bot.domain.people import Person, Role, Roster
from bot.domain.refused_work import ReasonMissing, VerifiedByOthers
from bot.store.work import Work


def due(house: House, case: Case, today: date) -> date:
    """By when what was handed in is to be looked at."""
    handed_in = case.submission
    if handed_in is None:
        return today
    return house.calendar.add_workdays(handed_in.at.date(), house.standard.rectifying.verify_working_days)


def require_verifier(work: Work, by: Person, case: Case, today: date) -> None:
    """Raises VerifiedByOthers, who says whose it is, unless the person may pass or return it."""
    if not permissions.allows(permissions.require_verifying, by, case.item.branch, today):
        others = problems.verifiers(work.people.roster(), case, today)
        raise VerifiedByOthers(wording.listed(person.name for person in others), case.item.number)


def accept(work: Work, house: House, by: Person, case: Case, note: str, at: datetime) -> Case:
    """It has been put right: closed.

    Raises:
        VerifiedByOthers, WrongStage
    """
    require_verifier(work, by, case, at.date())
    after = problems.step(work, house, case, Action.CLOSE, Instruction(by, at, note))
    _tell_branch(work, by, after, lambda one: _closed(by, one, at.date()), at.date())
    if case.objection is not None:
        roster = work.people.roster()
        waiting = [
            *problems.reviewers(roster, work.today),
            *problems.keepers(roster, case.item.branch, at.date()),
        ]
        problems.no_longer(work, by, after, waiting, "已销号，对它的异议不再复核")
    return after


def send_back(work: Work, house: House, by: Person, case: Case, reason: str, at: datetime) -> Case:
    """Something is missing. What comes back too often is told to the full-time deputy.

    Raises:
        VerifiedByOthers, WrongStage
        ReasonMissing: the branch must know what to add.
    """
    require_verifier(work, by, case, at.date())
    if not reason:
        raise ReasonMissing(case.item.number)
    after = problems.step(work, house, case, Action.RETURN, Instruction(by, at, reason))
    _tell_branch(work, by, after, lambda one: _returned(house, one, at.date()), at.date())
    _tell_deputy(work, house, by, after)
    return after


def reopen(work: Work, house: House, by: Person, case: Case, note: str, at: datetime) -> Case:
    """回头看 found it again: it gets a deadline of its own.

    Raises:
        VerifiedByOthers, WrongStage, ReopeningTooLate
    """
    today = at.date()
    require_verifier(work, by, case, today)
    until = due_on(case.item.severity, today, house.standard.rectifying)
    after = problems.step(work, house, case, Action.REOPEN, Instruction(by, at, note, until))
    _tell_branch(work, by, after, lambda one: _reopened(house, one), today)
    return after


def _tell_branch(work: Work, by: Person, case: Case, words: Callable[[Case], str], today: date) -> None:
    """The branch's secretary, and whoever handed it in."""
    roster = work.people.roster()
    problems.tell(
        work, by, [case],
        lambda one: _concerned(roster, one, today),
        lambda cases, _person: Reply("\n".join(words(one) for one in cases)),
    )  # fmt: skip


def _concerned(roster: Roster, case: Case, today: date) -> list[Person]:
    handed_in = [step.by for step in case.steps if step.action is Action.SUBMIT]
    return problems.working_on(roster, case, today) + problems.on_roster(roster, *handed_in[-1:])


def _tell_deputy(work: Work, house: House, by: Person, case: Case) -> None:
    deputies = work.people.roster().holders(Role.FULL_TIME_DEPUTY, work.today)
    most = house.standard.rectifying.max_returns
    problems.tell(
        work, by, [case],
        lambda one: deputies if one.item.returns > most else (),
        lambda cases, _person: Reply("\n".join(_often(one) for one in cases)),
    )  # fmt: skip


# ---------------------------------------------------------------------- the sentences


def _closed(by: Person, case: Case, today: date) -> str:
    return f"【销号通知】{problems.label(case.item)}已验收销号（验收人：{wording.comrade(by)}，{wording.day(today)}）。"


def _returned(house: House, case: Case, today: date) -> str:
    due = problems.due(house, case)
    until = (
        f"期限不变，仍为{wording.day_of_week(due)}"
        if today <= due
        else f"原期限{wording.day(due)}已过，请尽快"
    )
    return f"【退回通知】{problems.label(case.item)}：{case.steps[-1].note}。请补充后重新提交，{until}。"


def _often(case: Case) -> str:
    return f"【退回提醒】{case.item.branch}{problems.label(case.item)}已退回{case.item.returns}次，请关注。"


def _reopened(house: House, case: Case) -> str:
    note = case.steps[-1].note
    return (
        f"【回头看】{problems.label(case.item)}发现反弹{f'：{note}' if note else ''}，"
        f"请于{wording.day_of_week(problems.due(house, case))}前重新整改并提交。"
    )
