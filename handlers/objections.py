"""异议: a branch disputes a finding; the committee looks into it and withdraws it, or it stands [inspection 3]."""

from bot import wording
from bot.affairs import objections, problems
from bot.chat import Reply
from bot.conversation import which_problem
from bot.conversation.router import Audience, Message, Proposal, Question, Router
from bot.domain import permissions
from bot.domain.case import Case
from bot.language.intents import Intent
from bot.store.work import Work

routes = Router()


@routes.on(
    Intent.OBJECT_ITEM,
    title="对问题提出异议",
    examples=("2号有异议，当天有签到表",),
    audience=Audience.BRANCH,
    finds=True,
    in_group=which_problem.IN_PRIVATE,
)
def object_to(message: Message, work: Work) -> Reply | Proposal | Question:
    meant = which_problem.meant(message, work, which_problem.ours(message), "可以提出异议的问题")
    if isinstance(meant, Question):
        return meant
    case, reason = meant.case, str(message.slots.get("note", "")) or message.particulars.objection
    permissions.require_answering(message.sender, case.item.branch, message.today)
    if not reason:
        return Question(_why_not(case), fills="note")
    if not meant.certain:
        facts = (*which_problem.described(message, case), ("理由", reason))
        return which_problem.propose(message, case, "提出异议", facts)
    objections.object_to(work, message.house, message.sender, case, reason, message.at)
    return Reply(_objected(message, case), done="已提出")


@routes.on(
    Intent.APPROVE,
    title="采纳异议",
    audience=Audience.ORGAN,
    about="objection",
    in_group=which_problem.IN_PRIVATE,
)
def uphold(message: Message, work: Work) -> Reply | Proposal | Question:
    """The branch is right: the finding is withdrawn."""
    meant = _disputed(message, work)
    if isinstance(meant, Question):
        return meant
    if not message.confirmed:
        objections.require_objection(meant.case)
        facts = which_problem.described(message, meant.case)
        which = "问题" if message.alone else wording.item_number(meant.case.item.number)
        return which_problem.propose(message, meant.case, "采纳异议", facts, f"{which}随即作废，不再扣分。")
    note = str(message.slots.get("note", ""))
    case = objections.uphold(work, message.house, message.sender, meant.case, note, message.at)
    return Reply(_reviewed(message, case), done="已复核")


@routes.on(
    Intent.REFUSE,
    title="不采纳异议",
    audience=Audience.ORGAN,
    about="objection",
    in_group=which_problem.IN_PRIVATE,
)
def reject(message: Message, work: Work) -> Reply | Proposal | Question:
    meant = _disputed(message, work)
    if isinstance(meant, Question):
        return meant
    note = str(message.slots.get("note", ""))
    if which_problem.is_guessed(message):
        why = (("理由", note),) if note else ()
        facts = (*which_problem.described(message, meant.case), *why)
        return which_problem.propose(message, meant.case, "异议不成立", facts)
    case = objections.reject(work, message.house, message.sender, meant.case, note, message.at)
    return Reply(_reviewed(message, case), done="已复核")


def _disputed(message: Message, work: Work) -> which_problem.Meant | Question:
    """The problem that a branch objects to; nobody else learns that there is one."""
    permissions.require_proposing(message.sender)
    return which_problem.meant(message, work, lambda case: case.objection is not None, "等待复核的异议")


# ---------------------------------------------------------------------- the sentences


def _why_not(case: Case) -> str:
    return f"请说明对{problems.label(case.item)}有什么异议，例如“当天有签到表”。"


def _objected(message: Message, case: Case) -> str:
    return (
        f"已收到对{problems.label(case.item)}的异议，转机关党委复核，结果会通知您。"
        f"复核期间期限不变，仍为{wording.day_of_week(problems.due(message.house, case))}。"
    )


def _reviewed(message: Message, case: Case) -> str:
    return f"{objections.reviewed(message.house, case)}已通知{case.item.branch}。"
