"""异议: a branch disputes a finding; the committee looks into it and withdraws it, or it stands."""

from collections.abc import Sequence
from datetime import datetime

from bot import wording
from bot.affairs import problems
from bot.affairs.buttons import deciding
from bot.affairs.house import House
from bot.chat import Card, Reply
from bot.domain import permissions
from bot.domain.case import Action, Case, Instruction, Stage
from bot.domain.people import Person
from bot.domain.refused_work import NoSuchItem, ReasonMissing
from bot.store.work import Work


def object_to(work: Work, house: House, by: Person, case: Case, reason: str, at: datetime) -> Case:
    """The branch says that the finding is wrong; its deadline stays meanwhile.

    Raises:
        NotAllowed, WrongStage, ObjectionTooLate
        ReasonMissing: there is nothing to look into.
    """
    permissions.require_answering(by, case.item.branch, at.date())
    if not reason:
        raise ReasonMissing(case.item.number)
    after = problems.step(work, house, case, Action.OBJECT, Instruction(by, at, reason))
    reviewers = problems.reviewers(work.people.roster(), work.today)
    problems.tell(work, by, [after], lambda _one: reviewers, _to_review)
    return after


def uphold(work: Work, house: House, by: Person, case: Case, note: str, at: datetime) -> Case:
    """The branch is right: the finding is withdrawn.

    Raises:
        NotAllowed
        NoSuchItem: nobody objected to it.
    """
    return _review(work, house, case, Action.CANCEL, Instruction(by, at, note))


def reject(work: Work, house: House, by: Person, case: Case, note: str, at: datetime) -> Case:
    """The finding stands.

    Raises:
        NotAllowed
        NoSuchItem: nobody objected to it.
    """
    return _review(work, house, case, Action.REJECT_OBJECTION, Instruction(by, at, note))


def require_objection(case: Case) -> None:
    """Raises NoSuchItem unless an objection to it waits for a decision."""
    if case.objection is None:
        raise NoSuchItem(f"{problems.label(case.item)}的异议")


def _review(work: Work, house: House, case: Case, action: Action, instruction: Instruction) -> Case:
    permissions.require_proposing(instruction.actor)
    require_objection(case)
    after = problems.step(work, house, case, action, instruction)
    roster, today = work.people.roster(), instruction.at.date()
    problems.tell(
        work, instruction.actor, [after],
        lambda one: problems.working_on(roster, one, today) + problems.on_roster(roster, one.inspector),
        lambda cases, _person: Reply("\n".join(reviewed(house, one) for one in cases)),
    )  # fmt: skip
    return after


# ---------------------------------------------------------------------- the sentences


def reviewed(house: House, case: Case) -> str:
    """What became of an objection."""
    note = case.steps[-1].note
    why = f"（{note}）" if note else ""
    if case.stage is Stage.CANCELLED:
        return f"{problems.label(case.item)}的异议成立{why}，问题已作废，不用整改。"
    due = wording.day_of_week(problems.due(house, case))
    return f"{problems.label(case.item)}的异议经复核不成立{why}，请于{due}前整改。"


def _to_review(cases: Sequence[Case], person: Person) -> Reply:
    lines = [
        f"{case.item.branch}对{problems.label(case.item)}有异议：{case.objection.note if case.objection else ''}"
        for case in cases
    ]
    which = problems.numbers(cases)
    yes, no = f"同意{which}异议", f"{which}异议不成立"
    return Reply(
        text="\n".join(["【异议复核】", *lines, f"回复“{yes}”（问题作废），或“{no}”并说明理由。"]),
        card=Card(
            task_id=f"object-{problems.occasion(cases)}-{person.account}",
            title="异议复核",
            subtitle="\n".join(lines),
            buttons=(
                deciding("异议成立", yes, cases),
                deciding("不成立", no, cases, style=2),
            ),
        ),
    )
