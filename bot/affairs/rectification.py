"""What a branch does about its problems: acknowledged, planned, reported, handed in."""

from collections.abc import Sequence
from datetime import date, datetime, timedelta

from bot import wording
from bot.affairs import problems
from bot.affairs.buttons import deciding
from bot.affairs.house import House
from bot.affairs.problems import reviewers
from bot.chat import Button, Card, Reply
from bot.domain import permissions
from bot.domain.case import Action, Case, Instruction
from bot.domain.people import Person, Role
from bot.store.work import Work

JUST_NOW = timedelta(hours=2)
"""Pictures sent shortly before 整改完成了 belong to it."""


def acknowledge(work: Work, house: House, by: Person, case: Case, note: str, at: datetime) -> Case:
    """The branch has received it.

    Raises:
        NotAllowed, WrongStage
    """
    permissions.require_answering(by, case.item.branch, at.date())
    return problems.step(work, house, case, Action.ACKNOWLEDGE, Instruction(by, at, note))


def plan(
    work: Work,
    house: House,
    by: Person,
    case: Case,
    measures: str,
    at: datetime,
    *,
    until: date | None = None,
    responsible: Person | None = None,
) -> Case:
    """What will be done, by when, and by whom: he is told.

    Raises:
        NotAllowed, WrongStage
    """
    permissions.require_answering(by, case.item.branch, at.date())
    account = responsible.account if responsible is not None else ""
    after = problems.step(work, house, case, Action.PLAN, Instruction(by, at, measures, until, account))
    if responsible is not None:
        roster = work.people.roster()
        problems.tell(
            work, by, [after],
            lambda one: problems.on_roster(roster, one.responsible),
            lambda cases, _person: Reply("\n".join(_entrusted(house, one) for one in cases)),
        )  # fmt: skip
        _release(work, by, case, responsible)
    return after


def _release(work: Work, by: Person, before: Case, now: Person) -> None:
    """Who was entrusted with it until now would go on working at it."""
    for person in problems.on_roster(work.people.roster(), before.responsible):
        if person not in (by, now):
            told = f"【整改任务】{problems.label(before.item)}改由{wording.comrade(now)}负责，您不用再办了。"
            key = f"items:released:{before.item.number}-{len(before.steps)}:{person.account}"
            work.promises.add(key, work.people.reach(person), Reply(told), urgent=True)


def note_progress(work: Work, house: House, by: Person, case: Case, note: str, at: datetime) -> Case:
    """How far the work has come.

    Raises:
        NotAllowed, WrongStage
    """
    permissions.require_evidence(by, case.item.branch, case.responsible, at.date())
    return problems.step(work, house, case, Action.PROGRESS, Instruction(by, at, note))


def hand_in(work: Work, house: House, by: Person, case: Case, note: str, at: datetime) -> Case:
    """The work is done, with what was sent as evidence just before.

    The secretary or deputy hands it in to be verified; from others it is a report, which the secretary hands in.
    The last step of the answer says which.

    Raises:
        NotAllowed, WrongStage
    """
    today = at.date()
    permissions.require_evidence(by, case.item.branch, case.responsible, today)
    in_charge = permissions.may_answer(by, case.item.branch, today)
    action = Action.SUBMIT if in_charge else Action.REPORT
    after = problems.step(work, house, case, action, Instruction(by, at, note))
    work.evidence.assign(work.evidence.loose(by.account, at - JUST_NOW), case.item.id)
    if in_charge:
        _ask_verifiers(work, house, by, after, today)
        if case.request is not None:
            deputies = work.people.roster().holders(Role.FULL_TIME_DEPUTY, work.today)
            problems.no_longer(work, by, after, deputies, "已提交整改，延期申请不用批了")
    else:
        _tell_keepers(work, by, after, today)
    return after


def _ask_verifiers(work: Work, house: House, by: Person, case: Case, today: date) -> None:
    roster = work.people.roster()
    if not problems.verifiers(roster, case, today):  # whoever keeps the roster finds somebody
        overseers = reviewers(roster, work.today)
        problems.tell(work, by, [case], lambda _one: overseers, lambda cases, _person: _nobody(cases))
        return
    problems.tell(
        work, by, [case],
        lambda one: problems.verifiers(roster, one, today),
        lambda cases, person: _to_verify(work, house, cases, person, today),
    )  # fmt: skip


def _tell_keepers(work: Work, by: Person, case: Case, today: date) -> None:
    """Each report is a message of its own: it is looked into before it is handed in."""
    for keeper in problems.keepers(work.people.roster(), case.item.branch, today):
        key = f"items:report:{problems.occasion([case])}:{case.item.number}:{keeper.account}"
        work.promises.add(key, work.people.reach(keeper), _to_hand_in(by, case), urgent=True)


# ---------------------------------------------------------------------- the sentences


def _entrusted(house: House, case: Case) -> str:
    step = case.steps[-1]
    measures = f"，措施：{step.note}" if step.note else ""
    due = problems.due(house, case)
    return (
        f"【整改任务】{problems.label(case.item)}由您负责整改{measures}，{wording.day_of_week(min(step.until or due, due))}前完成。"
        f"改好后可以说“{wording.item_number(case.item.number)}整改完成了”，照片和文件可以直接发来。"
    )


def _to_hand_in(by: Person, case: Case) -> Reply:
    note = case.steps[-1].note
    says = f"{problems.numbers([case])}整改完成了"
    words = f"{wording.comrade(by)}反映{problems.label(case.item)}已整改{f'：{note}' if note else ''}"
    return Reply(
        f"【整改进展】{words}。核对后请回复“{says}”提交验收。",
        card=Card(
            task_id=f"report-{problems.occasion([case])}-{case.item.id}",
            title="整改进展",
            subtitle=words,
            buttons=(Button("提交验收", f"say:{says}", says=says),),
        ),
    )


def _to_verify(work: Work, house: House, cases: Sequence[Case], person: Person, today: date) -> Reply:
    lines = [_handed_in(work, case) for case in cases]
    last = house.calendar.add_workdays(today, house.standard.rectifying.verify_working_days)
    which = problems.numbers(cases)
    passes, returns = f"{which}通过", f"{which}退回"
    return Reply(
        text="\n".join(
            [
                "【整改验收】以下问题已提交整改：",
                *lines,
                f"请于{wording.day(last)}前验收，回复“{passes}”，或“{returns}，”加上要补的内容。",
            ]
        ),
        card=Card(
            task_id=f"verify-{problems.occasion(cases)}-{person.account}",
            title=f"整改验收：{cases[0].item.branch}{len(cases)}项",
            subtitle="\n".join(lines),
            note=f"请于{wording.day(last)}前验收",
            buttons=(
                deciding("通过", passes, cases),
                deciding("退回", returns, cases, style=2),
                *_look(work, cases),
            ),
        ),
    )


def _nobody(cases: Sequence[Case]) -> Reply:
    lines = [f"{case.item.branch}{problems.label(case.item)}已提交整改。" for case in cases]
    return Reply(
        "\n".join(
            [
                "【整改验收】",
                *lines,
                "要由其他支部的检查员验收，名册里还没有，请在党员名册的“角色”列补上。",
            ]
        )
    )


def _handed_in(work: Work, case: Case) -> str:
    note = case.submission.note if case.submission else ""
    pieces = work.evidence.of_item(case.item.id)
    told = [note, f"佐证材料{len(pieces)}件" if pieces else ""]
    more = "，".join(part for part in told if part)
    return f"{case.item.branch}{problems.label(case.item)}{f'：{more}' if more else ''}"


def _look(work: Work, cases: Sequence[Case]) -> list[Button]:
    """看材料, where there is something to be seen of the one problem."""
    if len(cases) != 1 or not cases[0].item.number.isdecimal() or not work.evidence.of_item(cases[0].item.id):
        return []
    words = f"{wording.item_number(cases[0].item.number)}的材料发我看看"
    return [Button("看材料", f"say:{words}", says=words, style=2)]
