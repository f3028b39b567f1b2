"""验收: an inspector passes what was handed in, sends it back with a reason, or finds a relapse [inspection 4]."""

from bot import wording
from bot.affairs import problems, verification
from bot.chat import Reply
from bot.conversation import which_problem
from bot.conversation.router import Audience, Message, Proposal, Question, Router
from bot.domain.case import Case, Stage, due_on
from bot.language.intents import Intent
from bot.language.marking.cues import Cue
from bot.store.work import Work

routes = Router()


@routes.on(
    Intent.VERIFY_ITEM,
    title="整改验收",
    examples=("3号通过",),
    audience=Audience.INSPECTION,
    finds=True,
    in_group=which_problem.IN_PRIVATE,
)
def verify(message: Message, work: Work) -> Reply | Proposal | Question:
    meant = which_problem.meant(message, work, _handed_in, "待验收的整改")
    if isinstance(meant, Question):
        return meant
    case = meant.case
    note = str(message.slots.get("note", ""))
    with work.savepoint(keep=meant.certain):  # what would be refused is not shown first
        verification.accept(work, message.house, message.sender, case, note, message.at)
    if not meant.certain:
        return which_problem.propose(message, case, "验收销号", _facts(case))
    return Reply(f"{problems.label(case.item)}已验收销号，已通知{case.item.branch}。", done="已销号")


@routes.on(
    Intent.RETURN_ITEM,
    title="退回整改",
    examples=("2号退回，要补签到表",),
    audience=Audience.INSPECTION,
    finds=True,
    in_group=which_problem.IN_PRIVATE,
)
def send_back(message: Message, work: Work) -> Reply | Proposal | Question:
    meant = which_problem.meant(message, work, _handed_in, "待验收的整改")
    if isinstance(meant, Question):
        return meant
    case = meant.case
    verification.require_verifier(work, message.sender, case, message.today)
    if case.stage is Stage.CLOSED:
        return reopen(message, work)
    reason = str(message.slots.get("note", ""))
    if not reason:
        return Question(f"请说明{problems.label(case.item)}要补什么，例如“要补签到表”。", fills="note")
    with work.savepoint(keep=meant.certain):
        verification.send_back(work, message.house, message.sender, case, reason, message.at)
    if not meant.certain:
        return which_problem.propose(
            message, case, "退回整改", (*_facts(case), ("要补", reason.removeprefix("要补") or reason))
        )
    term = (
        f"期限不变，仍是{wording.day(problems.due(message.house, case))}；改期限由专职副书记决定。"
        if message.says(Cue.BY_A_DAY)
        else ""
    )
    return Reply(
        f"{problems.label(case.item)}已退回，已通知{case.item.branch}：{reason}。{term}", done="已退回"
    )


@routes.on(
    Intent.REOPEN_ITEM,
    title="回头看",
    examples=("3号反弹了，又没有签到表",),
    audience=Audience.INSPECTION,
    finds=True,
    in_group=which_problem.IN_PRIVATE,
)
def reopen(message: Message, work: Work) -> Reply | Proposal | Question:
    meant = which_problem.meant(message, work, lambda case: case.stage is Stage.CLOSED, "已销号的问题")
    if isinstance(meant, Question):
        return meant
    case, note = meant.case, str(message.slots.get("note", ""))
    if not message.confirmed:
        verification.require_verifier(work, message.sender, case, message.today)
        return which_problem.propose(
            message, case, "回头看发现反弹", _relapse(message, case, note),
            "确认后重新整改，原来按期销号少扣的分补扣。", Intent.REOPEN_ITEM,
        )  # fmt: skip
    verification.reopen(work, message.house, message.sender, case, note, message.at)
    return Reply(f"{problems.label(case.item)}已重新整改，已通知{case.item.branch}。", done="已重新整改")


def _handed_in(case: Case) -> bool:
    return case.stage is Stage.SUBMITTED


# ---------------------------------------------------------------------- the sentences


def _facts(case: Case) -> tuple[tuple[str, str], ...]:
    return ("支部", case.item.branch), ("问题", problems.label(case.item))


def _relapse(message: Message, case: Case, note: str) -> tuple[tuple[str, str], ...]:
    rules = message.house.standard.rectifying
    until = due_on(case.item.severity, message.today, rules)
    last = message.house.calendar.next_workday(until) if rules.moved_to_workday else until
    noticed = (("情况", note),) if note else ()
    return (*_facts(case), *noticed, ("新的期限", f"{wording.day_of_week(last)}前"))
