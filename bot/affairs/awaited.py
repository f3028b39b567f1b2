"""Reminders to those whose word a problem waits for: to sign for it, to decide on a request, to verify it."""

from datetime import date

from bot.affairs import decisions, problems
from bot.affairs.decisions import Matter
from bot.affairs.nudges import Nudge
from bot.domain import permissions
from bot.domain.case import Case, Stage
from bot.domain.people import Person
from bot.store.work import Work

_ASKED = {Matter.EXTENSION: "申请延期，等您批", Matter.OBJECTION: "提了异议，等您复核"}


def to_sign(work: Work, by: Person, today: date) -> list[Nudge]:
    """Who answers for a branch that has not signed for its problems."""
    waiting: dict[Person, list[str]] = {}
    for case in _of_his_concern(work, by, today):
        keepers = problems.keepers(work.people.roster(), case.item.branch, today)
        for person in keepers if case.stage is Stage.ISSUED else ():
            waiting.setdefault(person, []).append(problems.label(case.item))
    return [
        Nudge(person, f"【签收提醒】{'；'.join(cases)}还没有签收。看过请回复“签收”。")
        for person, cases in waiting.items()
        if person != by
    ]


def to_decide(work: Work, by: Person, matter: Matter, today: date) -> list[Nudge]:
    """Who has to decide on more time, or on an objection."""
    his = {case.item.id for case in _of_his_concern(work, by, today)}
    waiting = {
        person: [
            _named(one.case)
            for one in decisions.of(work, person, today)
            if one.matter is matter and one.case.item.id in his
        ]
        for person in work.people.roster().people
        if person.roles and person != by
    }
    return [
        Nudge(person, f"【待批提醒】{'；'.join(cases)}{_ASKED[matter]}。回复“待办”可以查看。")
        for person, cases in waiting.items()
        if cases
    ]


def to_verify(work: Work, by: Person, today: date) -> list[Nudge]:
    """Who has to verify what was handed in."""
    waiting: dict[Person, list[str]] = {}
    for case in _of_his_concern(work, by, today):
        if case.stage is Stage.SUBMITTED:
            for person in problems.verifiers(work.people.roster(), case, today):
                waiting.setdefault(person, []).append(_named(case))
    return [
        Nudge(person, f"【验收提醒】{'；'.join(cases)}已提交整改，等您验收。")
        for person, cases in waiting.items()
        if person != by
    ]


def may_urge(by: Person, today: date) -> bool:
    return bool(by.roles & problems.LOOKS_EVERYWHERE) or permissions.may_answer(by, by.branch, today)


def _of_his_concern(work: Work, by: Person, today: date) -> list[Case]:
    """All, for those who oversee; for a branch its own."""
    cases = problems.visible(work, by) if may_urge(by, today) else []
    return [case for case in cases if case.open]


def _named(case: Case) -> str:
    return f"{case.item.branch}{problems.label(case.item)}"
