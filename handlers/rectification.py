"""整改: what a branch does about its problems: 签收, 措施, 提交 [inspection 4]."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import date

from bot import wording
from bot.affairs import problems, rectification
from bot.chat import Reply
from bot.conversation import which_problem
from bot.conversation.router import Audience, Message, Proposal, Question, Router
from bot.domain import permissions
from bot.domain.case import Action, Case, Stage
from bot.domain.people import Person
from bot.domain.refusal import NotFound
from bot.language.context.progress import PROGRESS
from bot.language.intents import Intent
from bot.language.marking.cues import Cue
from bot.language.marking.deed_cues import DeedCue
from bot.language.text.likeness import share_in
from bot.store.work import Work

routes = Router()


@routes.on(
    Intent.ACKNOWLEDGE_ITEM,
    title="签收问题清单",
    examples=("1号已签收",),
    audience=Audience.BRANCH,
    finds=True,
    in_group=which_problem.IN_PRIVATE,
)
def acknowledge(message: Message, work: Work) -> Reply | Question:
    cases = _to_sign(message, work)
    if isinstance(cases, Question):
        return cases
    if not cases:
        return Reply("目前没有等待签收的问题。")
    note = str(message.slots.get("note", ""))
    for case in cases:
        rectification.acknowledge(work, message.house, message.sender, case, note, message.at)
    return Reply(_acknowledged(message, cases), done="已签收")


def _to_sign(message: Message, work: Work) -> list[Case] | Question:
    """The one that was named; 签收 without a number is said of the list as it came."""
    unsigned = [case for case in work.cases.of_branch(message.sender.branch) if _issued(case)]
    if not message.answers and message.says(DeedCue.SIGNS_FOR_ONE_MATTER):
        his = which_problem.by_its_matter(message, work.cases.of_branch(message.sender.branch), _issued)
        return (
            his
            if his or not unsigned
            else which_problem.offer(message, work, unsigned, _which_to_sign(unsigned))
        )
    if not unsigned or "item" not in message.slots:
        return unsigned
    meant = which_problem.meant(message, work, _issued, "待签收的问题")
    return meant if isinstance(meant, Question) else [meant.case]


def _which_to_sign(unsigned: list[Case]) -> str:
    return (
        "请问签收哪一条？"
        if unsigned[1:]
        else f"待签收的只有{problems.label(unsigned[0].item)}，是这一条吗？"
    )


def _issued(case: Case) -> bool:
    return case.stage is Stage.ISSUED


@routes.on(
    Intent.PLAN_ITEM,
    title="登记整改措施",
    examples=("1号整改措施：补齐记录，责任人李娜",),
    finds=True,
    audience=Audience.BRANCH,
    in_group=which_problem.IN_PRIVATE,
)
def plan(message: Message, work: Work) -> Reply | Proposal | Question:
    meant = which_problem.meant(message, work, lambda case: case.being_worked_on, "正在整改的问题")
    if isinstance(meant, Question):
        return meant
    responsible = _responsible(message, meant.case)
    until, measures = message.slots.get("due_on"), str(message.slots.get("note", ""))
    if until and str(until) < str(message.today):
        return Reply(
            f"没有登记：{wording.day(date.fromisoformat(str(until)))}已经过去了。请把计划完成的日子重说一遍。"
        )
    measures = (
        "" if responsible and share_in(measures, meant.case.item.problem) == 1 else measures
    )  # 公开栏归李强
    if which_problem.is_guessed(message) or meant.spoken_of:
        told = (("责任人", responsible.name if responsible else ""), ("措施", measures))
        by_then = (("计划完成", wording.day_of_week(date.fromisoformat(str(until)))),) if until else ()
        facts = (("问题", problems.label(meant.case.item)), *(one for one in told if one[1]), *by_then)
        return which_problem.propose(message, meant.case, "整改安排", facts)
    case = rectification.plan(
        work, message.house, message.sender, meant.case, measures, message.at,
        until=date.fromisoformat(str(until)) if until else None,
        responsible=responsible,
    )  # fmt: skip
    return Reply(_planned(message, case, responsible), done="已登记")


def _responsible(message: Message, case: Case) -> Person | None:
    """Who is named to put it right: somebody of the branch."""
    name = str(message.slots.get("name", ""))
    if not name:
        return None
    permissions.require_answering(message.sender, case.item.branch, message.today)
    person = message.roster.member_named(case.item.branch, name, message.today)
    if person is None or person.branch != case.item.branch:
        raise NotFound(f"本支部的{name}同志")
    return person


@routes.on(
    Intent.PLAN_ITEM,
    title="记整改进展",
    about=PROGRESS,
    audience=Audience.BRANCH,
    in_group=which_problem.IN_PRIVATE,
)
def note_progress(message: Message, work: Work) -> Reply | Proposal | Question:
    meant = which_problem.meant(message, work, which_problem.ours(message), "正在整改的问题")
    if isinstance(meant, Question):
        return meant
    case, note = meant.case, str(message.slots.get("note", ""))
    if not note:
        return Question(f"{problems.label(case.item)}进展到哪一步了？请直接说。", fills="note")
    with work.savepoint(keep=message.confirmed):  # what will be refused gets no card
        rectification.note_progress(work, message.house, message.sender, case, note, message.at)
    if not message.confirmed:
        facts = (("问题", problems.label(case.item)), ("进展", note))
        return which_problem.propose(message, case, "整改进展", facts, "只记进展，不提交验收。")
    due, number = (
        wording.day_of_week(problems.due(message.house, case)),
        wording.item_number(case.item.number),
    )
    return Reply(
        f"已记下{problems.label(case.item)}的进展。期限仍为{due}，改好后请说“{number}整改完成了”。",
        done="已登记",
    )


@routes.on(
    Intent.SUBMIT_ITEM,
    title="提交整改",
    examples=("2号整改完成了，记录已补",),
    finds=True,
    in_group=which_problem.IN_PRIVATE,
)
def submit(message: Message, work: Work) -> Reply | Proposal | Question:
    meant = which_problem.meant(message, work, which_problem.ours(message), "正在整改的问题")
    if isinstance(meant, Question):
        return meant
    case, sender = meant.case, message.sender
    if not meant.certain or which_problem.is_guessed(message):
        permissions.require_evidence(sender, case.item.branch, case.responsible, message.today)
        hands_in = permissions.may_answer(sender, case.item.branch, message.today)
        with work.savepoint(keep=False):  # what will be refused gets no card
            rectification.hand_in(work, message.house, sender, case, "", message.at)
        title = "提交整改" if hands_in else "反映整改情况"
        shown = which_problem.propose(message, case, title, which_problem.described(message, case))
        told = (("整改情况", message.slots["note"]),) if message.slots.get("note") else ()
        shown = replace(shown, facts=(*shown.facts, *told))
        others = "这里只提交这一条；别的请接着说，带上编号。"
        return (
            replace(shown, note=others)
            if message.says(Cue.ALL_OF_THEM) and "item" not in message.slots
            else shown
        )
    note = str(message.slots.get("note", ""))
    after = rectification.hand_in(work, message.house, sender, case, note, message.at)
    if after.steps[-1].action is Action.REPORT:
        return Reply(_reported(message, after))
    submitted = _submitted(message, after, len(work.evidence.of_item(case.item.id)))
    lapses = "之前的延期申请不再办理，如被退回仍按原期限。" * (case.request is not None)
    return Reply(submitted + lapses, done="已提交")


# ---------------------------------------------------------------------- the sentences


def _acknowledged(message: Message, cases: Sequence[Case]) -> str:
    lines = [
        f"{problems.label(case.item)}，{wording.day_of_week(problems.due(message.house, case))}前整改"
        for case in cases
    ]
    return f"已签收：{'；'.join(lines)}。改好后可以说“{wording.item_number(cases[0].item.number)}整改完成了”，照片和文件可以直接发来。"


def _planned(message: Message, case: Case, person: Person | None) -> str:
    step = case.steps[-1]
    parts = [
        f"措施为{step.note}" if step.note else "",
        f"责任人{wording.comrade(person)}" if person else "",
        f"计划{wording.day(step.until)}完成" if step.until else "",
    ]
    told = f"，已通知{wording.comrade(person)}" if person and person.account != message.sender.account else ""
    arranged = "，".join(part for part in parts if part)
    due = wording.day_of_week(problems.due(message.house, case))
    return f"已登记{problems.label(case.item)}的整改安排：{arranged or '整改中'}{told}。期限仍为{due}。"


def _submitted(message: Message, case: Case, pieces: int) -> str:
    days = (message.today - problems.due(message.house, case)).days
    when = f"（逾期{days}天）" if case.item.handed_in_on is not None and days > 0 else ""
    proof = f"，佐证材料{pieces}件" if pieces else ""
    signed = "（同时签收）" if _signed_with_it(case) else ""
    done = f"已提交{problems.label(case.item)}{when}{signed}{proof}"
    verifiers = problems.verifiers(message.roster, case, message.today)
    if not verifiers:
        return f"{done}。名册里还没有能验收的检查员，已请机关党委安排。"
    return f"{done}，已转{wording.comrade(verifiers[0]) if len(verifiers) == 1 else '检查组'}验收。"


def _signed_with_it(case: Case) -> bool:
    """Whether handing it in was the first the branch did about it."""
    return [step.action for step in case.steps[-2:]] == [Action.ACKNOWLEDGE, Action.SUBMIT] and (
        case.steps[-2].at == case.steps[-1].at
    )


def _reported(message: Message, case: Case) -> str:
    """A committee member or the responsible person tells; the secretary hands in."""
    keepers = problems.keepers(message.roster, case.item.branch, message.today)
    told = f"，已告知{wording.comrade(keepers[0])}核对后提交验收" if keepers else ""
    return f"已记下{problems.label(case.item)}的整改情况{told}。"
