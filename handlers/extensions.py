"""延期: more time for a problem, asked for before it is due, granted by the full-time deputy [inspection 6]."""

from datetime import date, timedelta

from bot import wording
from bot.affairs import extensions, problems
from bot.chat import Reply
from bot.conversation import which_problem
from bot.conversation.router import Audience, Message, Proposal, Question, Router
from bot.domain import permissions
from bot.domain.case import Case
from bot.language.intents import Intent
from bot.store.work import Work

routes = Router()

_REQUESTS = "等待批准的延期申请"
_NOT_HIS_TO_ASK = "这件事由该支部的书记申请，再由专职副书记批准。期限没有改。"


@routes.on(
    Intent.EXTEND_ITEM,
    title="申请整改延期",
    examples=("2号申请延期一周",),
    audience=Audience.BRANCH,
    finds=True,
    in_group=which_problem.IN_PRIVATE,
)
def extend(message: Message, work: Work) -> Reply | Proposal | Question:
    if message.sender.roles and not permissions.may_answer(
        message.sender, message.sender.branch, message.today
    ):
        return Reply(_NOT_HIS_TO_ASK)
    meant = which_problem.meant(message, work, which_problem.ours(message), "正在整改的问题")
    if isinstance(meant, Question):
        return meant
    case = meant.case
    if message.sender.roles and not permissions.may_answer(message.sender, case.item.branch, message.today):
        return Reply(_NOT_HIS_TO_ASK)
    permissions.require_answering(message.sender, case.item.branch, message.today)
    until = _until(message, case)
    is_its_term = (
        until is not None and "until" not in message.slots and until <= problems.due(message.house, case)
    )
    if until is None or is_its_term:
        with work.savepoint(keep=False):  # what would be refused however short is not asked about
            shortest = problems.due(message.house, case) + timedelta(days=1)
            extensions.ask(work, message.house, message.sender, case, shortest, "", message.at)
        return Question(_how_long(case))
    before = case.request
    reason = str(message.slots.get("note", before.note if before is not None else ""))
    if before is not None and (before.until, before.note) == (until, reason):
        return Reply(_asked_for(message, case, until))
    is_plain = meant.certain and not which_problem.is_guessed(message)
    at_once = is_plain and (before is None or message.confirmed)
    with work.savepoint(keep=at_once):  # what will be refused gets no card
        extensions.ask(work, message.house, message.sender, case, until, reason, message.at)
    if at_once:
        return Reply(_asked_for(message, case, until), done="已申请")
    facts = (*which_problem.described(message, case), ("延期至", wording.day_of_week(until)))
    title = "申请延期" if before is None else "更改延期申请"
    return which_problem.propose(message, case, title, facts, f"理由：{reason}。" if reason else "")


@routes.on(Intent.REVOKE, title="撤回延期申请", about="extension", in_group=which_problem.IN_PRIVATE)
def withdraw(message: Message, work: Work) -> Reply | Proposal | Question:
    meant = which_problem.meant(
        message, work, lambda case: which_problem.ours(message)(case) and bool(case.request), _REQUESTS
    )
    if isinstance(meant, Question):
        return meant
    case = meant.case
    with work.savepoint(keep=message.confirmed):
        extensions.withdraw(work, message.house, message.sender, case, message.at)
    if not message.confirmed:
        return which_problem.propose(message, case, "撤回延期申请", which_problem.described(message, case))
    due = wording.day_of_week(problems.due(message.house, case))
    return Reply(f"已撤回{problems.label(case.item)}的延期申请，期限仍是{due}。", done="已撤回")


@routes.on(
    Intent.APPROVE,
    title="批准整改延期",
    examples=("同意2号延期",),
    audience=Audience.DEPUTY,
    about="extension",
    in_group=which_problem.IN_PRIVATE,
)
def grant(message: Message, work: Work) -> Reply | Proposal | Question:
    meant = _asked(message, work)
    if isinstance(meant, Question):
        return meant
    until = _until(message, meant.case)
    if meant.case.request is None and meant.case.being_worked_on and not _just_granted(message, meant.case):
        return Reply(_nobody_has_asked(message, meant.case))
    if until is not None and meant.case.granted[-1:] == [until]:
        return Reply(f"{problems.label(meant.case.item)}的期限就是{wording.day_of_week(until)}，没有改动。")
    if which_problem.is_guessed(message):
        request = meant.case.request
        wanted = until or (request.until if request is not None else None)
        to = (("延期至", wording.day_of_week(wanted)),) if wanted is not None else ()
        facts = (*which_problem.described(message, meant.case), *to)
        return which_problem.propose(message, meant.case, "同意延期", facts)
    note = str(message.slots.get("note", ""))
    case = extensions.grant(work, message.house, message.sender, meant.case, note, message.at, until)
    return Reply(_decided(message, case), done="已同意")


@routes.on(
    Intent.REFUSE,
    title="不同意整改延期",
    audience=Audience.ORGAN,
    about="extension",
    in_group=which_problem.IN_PRIVATE,
)
def refuse(message: Message, work: Work) -> Reply | Proposal | Question:
    meant = _asked(message, work)
    if isinstance(meant, Question):
        return meant
    if which_problem.is_guessed(message):
        facts = which_problem.described(message, meant.case)
        why = (("理由", message.slots["note"]),) if message.slots.get("note") else ()
        return which_problem.propose(message, meant.case, "不同意延期", (*facts, *why))
    note = str(message.slots.get("note", ""))
    case = extensions.refuse(work, message.house, message.sender, meant.case, note, message.at)
    return Reply(_decided(message, case), done="未同意")


def _asked(message: Message, work: Work) -> which_problem.Meant | Question:
    """The problem for which more time was asked; nobody else learns that there is one."""
    permissions.require_granting(message.sender)
    return which_problem.meant(message, work, lambda case: case.request is not None, _REQUESTS)


def _just_granted(message: Message, case: Case) -> bool:
    """A day that was granted today can be put right; another one later on would be a second extension."""
    return extensions.may_put_right(case, message.sender) and case.steps[-1].at.date() == message.today


def _until(message: Message, case: Case) -> date | None:
    """The new day: as said, or so many days after the present one."""
    if "until" in message.slots:
        return date.fromisoformat(str(message.slots["until"]))
    if "days" in message.slots:
        return extensions.later(message.house, case, int(message.slots["days"]))
    if "workdays" in message.slots:
        return message.house.calendar.add_workdays(
            problems.due(message.house, case), int(message.slots["workdays"])
        )
    return None


# ---------------------------------------------------------------------- the sentences


def _how_long(case: Case) -> str:
    return f"{problems.label(case.item)}要延期多久，或者延到哪天？例如“一周”。"


def _asked_for(message: Message, case: Case, until: date) -> str:
    deciders = extensions.deciders(message.roster, message.sender, message.today)
    who = wording.comrade(deciders[0]) if deciders else "专职副书记"
    return f"{problems.label(case.item)}延期至{wording.day_of_week(until)}的申请已转{who}批准，结果会通知您。批准前期限不变。"


def _nobody_has_asked(message: Message, case: Case) -> str:
    due = problems.due(message.house, case)
    how = "已经逾期的不能再延。" if due < message.today else "要延期，请该支部书记在到期前申请，您再批。"
    if case.extensions >= message.house.standard.rectifying.extension_max_times:
        how = f"已经延期{case.extensions}次，按标准不能再延。"
    return f"{case.item.branch}{problems.label(case.item)}没有延期申请，期限仍是{wording.day_of_week(due)}。{how}"


def _decided(message: Message, case: Case) -> str:
    return f"{extensions.decision(message.house, case)}已通知{case.item.branch}。"
