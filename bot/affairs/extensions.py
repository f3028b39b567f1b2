"""延期: more time for a problem, asked for before it is due, granted by the full-time deputy."""

from collections.abc import Sequence
from datetime import date, datetime, timedelta

from bot import wording
from bot.affairs import problems
from bot.affairs.buttons import deciding
from bot.affairs.house import House
from bot.chat import Card, Reply
from bot.domain import permissions
from bot.domain.case import Action, Case, Instruction
from bot.domain.people import Person, Role, Roster
from bot.domain.refused_work import ExtensionRefused, WrongStage
from bot.store.work import Work


def later(house: House, case: Case, days: int) -> date:
    """So many days after the term that was set; a working day, where that is allowed.

    Raises:
        ExtensionRefused: more than the standard allows.
    """
    longest = house.standard.rectifying.extension_max_days
    if days > longest:
        last = problems.due(house, case) + timedelta(days=longest)
        raise ExtensionRefused(case.item.number, "long", longest, last)
    until, last = case.term + timedelta(days=days), case.term + timedelta(days=longest)
    moved = house.calendar.next_workday(until) if house.standard.rectifying.moved_to_workday else until
    return moved if moved <= last else until


def ask(work: Work, house: House, by: Person, case: Case, until: date, reason: str, at: datetime) -> Case:
    """Ask for a later day, also in the place of a request that waits; until it is granted the old one holds.

    Raises:
        NotAllowed, WrongStage, ExtensionRefused
    """
    permissions.require_answering(by, case.item.branch, at.date())
    if may_be_changed(case):
        case = problems.step(work, house, case, Action.TAKE_BACK, Instruction(by, at))
    after = problems.step(work, house, case, Action.ASK_EXTENSION, Instruction(by, at, reason, until))
    deputies = deciders(work.people.roster(), by, at.date())
    problems.tell(
        work, by, [after], lambda _one: deputies, lambda cases, person: _to_grant(house, cases, person)
    )
    return after


def may_be_changed(case: Case) -> bool:
    """Whether a request waits, and nothing has been done about the problem since."""
    return case.request is not None and case.steps[-1].action is Action.ASK_EXTENSION


def withdraw(work: Work, house: House, by: Person, case: Case, at: datetime) -> Case:
    """The branch needs no more time after all; that is not counted as an extension.

    Raises:
        NotAllowed, WrongStage
    """
    permissions.require_answering(by, case.item.branch, at.date())
    if not may_be_changed(case):
        raise WrongStage(case.item.number, case.stage.value, Action.TAKE_BACK.value)
    return problems.take_back(work, house, by, case, at)


def grant(
    work: Work, house: House, by: Person, case: Case, note: str, at: datetime, until: date | None = None
) -> Case:
    """The day that was asked for holds, or another one that is named; said once more, it takes the place of the first.

    Raises:
        NotAllowed, WrongStage, ExtensionRefused
    """
    permissions.require_granting(by)
    if until is not None and may_put_right(case, by):
        case = problems.step(work, house, case, Action.TAKE_BACK, Instruction(by, at))
    until = until or (case.request.until if case.request is not None else None)
    return _decide(work, house, case, Action.GRANT_EXTENSION, Instruction(by, at, note, until))


def may_put_right(case: Case, by: Person) -> bool:
    """Whether the last that was done about it is that this person granted more time."""
    last = case.steps[-1] if case.steps else None
    return last is not None and last.action is Action.GRANT_EXTENSION and last.by == by.account


def refuse(work: Work, house: House, by: Person, case: Case, note: str, at: datetime) -> Case:
    """The old day stays.

    Raises:
        NotAllowed, WrongStage
    """
    return _decide(work, house, case, Action.REFUSE_EXTENSION, Instruction(by, at, note))


def deciders(roster: Roster, by: Person, today: date) -> list[Person]:
    """Who is asked for more time: a full-time deputy, and nobody for himself."""
    return [person for person in roster.holders(Role.FULL_TIME_DEPUTY, today) if person.account != by.account]


def _decide(work: Work, house: House, case: Case, action: Action, instruction: Instruction) -> Case:
    permissions.require_granting(instruction.actor)
    after = problems.step(work, house, case, action, instruction)
    roster = work.people.roster()
    problems.tell(
        work, instruction.actor, [after],
        lambda one: [*problems.working_on(roster, one, instruction.at.date()), *_who_asked(roster, one)],
        lambda cases, _person: Reply("\n".join(decision(house, one) for one in cases)),
    )  # fmt: skip
    return after


# ---------------------------------------------------------------------- the sentences


def decision(house: House, case: Case) -> str:
    """What was decided, and the day that holds."""
    due = wording.day_of_week(problems.due(house, case))
    if case.steps[-1].action is Action.GRANT_EXTENSION:
        return f"{problems.label(case.item)}已同意延期，新的期限是{due}。"
    note = case.steps[-1].note
    return f"{problems.label(case.item)}延期未获同意{f'：{note}' if note else ''}，期限仍为{due}。"


def _to_grant(house: House, cases: Sequence[Case], person: Person) -> Reply:
    lines = [_asked(house, case) for case in cases]
    which = problems.numbers(cases)
    yes, no = f"同意{which}延期", f"不同意{which}延期"
    return Reply(
        text="\n".join(["【延期申请】", *lines, f"回复“{yes}”或“{no}”。"]),
        card=Card(
            task_id=f"extend-{problems.occasion(cases)}-{person.account}",
            title="整改延期申请",
            subtitle="\n".join(lines),
            buttons=(deciding("同意", yes, cases), deciding("不同意", no, cases, style=2)),
        ),
    )


def _asked(house: House, case: Case) -> str:
    request = case.request
    until = wording.day(request.until) if request and request.until else ""
    why = f"，理由：{request.note}" if request and request.note else ""
    due = wording.day(problems.due(house, case))
    return f"{case.item.branch}{problems.label(case.item)}，{due}到期，申请延期至{until}{why}"


def _who_asked(roster: Roster, case: Case) -> list[Person]:
    """He was promised the answer, also where he only stands in for the secretary."""
    asked = [step.by for step in case.steps if step.action is Action.ASK_EXTENSION]
    return [one for one in map(roster.person, asked[-1:]) if one is not None]
