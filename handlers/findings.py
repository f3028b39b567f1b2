"""问题清单: what inspectors find, handed to the branch with a deadline; corrected or taken back [inspection 2]."""

from dataclasses import replace
from datetime import date, timedelta

from bot import wording
from bot.affairs import findings, problems
from bot.chat import Reply
from bot.conversation import meanwhile, which_problem
from bot.conversation.router import Audience, Message, Proposal, Question, Router
from bot.conversation.same_branch import IN_PLACE_OF
from bot.conversation.which_problem import likest
from bot.domain import permissions
from bot.domain.case import Action, Case, due_on
from bot.domain.people import Branch, Person
from bot.domain.rectification import MANNER_NAMES, SEVERITY_NAMES, Item, Manner, Severity, deadline
from bot.domain.refusal import NotFound
from bot.language.intents import SAID, Intent
from bot.language.marking.problem_cues import ProblemCue
from bot.language.slots.terms import AT_ONCE
from bot.store.work import Work

routes = Router()

JUST = timedelta(minutes=10)
SAID_ON = "said_on"
"""The day from which 一周 counts, however late the yes comes."""


@routes.on(
    Intent.ADD_FINDING,
    title="登记检查问题",
    examples=("三支部9月党小组会没记录，一般，10天整改",),
    audience=Audience.INSPECTION,
    in_group=which_problem.IN_PRIVATE,
)
def add_finding(message: Message, work: Work) -> Reply | Proposal:
    branch = message.roster.branch(str(message.slots.get("branch", "")))
    if branch is None:
        raise NotFound("这个支部")
    item, remarks = _item(message, branch.name)
    item = replace(item, manner=_manner(message, work, branch.name))
    if IN_PLACE_OF in message.slots:
        return _corrected(message, item, work)
    if not message.confirmed:
        permissions.require_finding(message.sender, branch.name, message.today)
        remarks += _said_wrong(message, work)
        remarks += [
            f"这个支部已有同样的{problems.label(case.item)}，再下达会重复扣分。"
            for case in work.cases.of_branch(branch.name)
            if case.open
            and case.item.problem == item.problem
            and case in problems.visible(work, message.sender)
        ]
        remarks += _perhaps_known(message, item, work)
        slots = {**message.slots, SAID_ON: item.found_on.isoformat()}
        return Proposal("检查问题", _facts(message, item), slots, "".join(remarks))
    case = findings.issue(work, message.house, message.sender, item, message.at)
    keepers = problems.keepers(message.roster, branch.name, message.today)
    return Reply(
        _issued(message, case), done="已下达", hint=_told(keepers) + _not_done_yet(message, work, branch)
    )


def _corrected(message: Message, item: Item, work: Work) -> Reply | Proposal:
    """What has been issued is never rewritten: it is withdrawn, and this one issued in its place."""
    wrong = work.cases.get(str(message.slots[IN_PLACE_OF]))
    if wrong is None:
        raise NotFound("这个问题")
    number = wording.item_number(wrong.item.number)
    if not wrong.being_worked_on:
        return Reply(f"{number}已经提交整改、销号或作废，没有更正。")
    if message.confirmed:
        case = findings.issue_instead(work, message.house, message.sender, wrong, item, message.at)
        keepers = problems.keepers(message.roster, item.branch, message.today)
        return Reply(f"{number}已作废。{_issued(message, case)}", done="已更正", hint=_told(keepers))
    permissions.require_cancelling(message.sender, wrong.inspector)
    permissions.require_finding(message.sender, item.branch, message.today)
    before = dict(_facts(message, replace(wrong.item, manner=item.manner)))
    facts = tuple(
        (name, now if before.get(name, now) == now else f"{before[name]}改为{now}")
        for name, now in _facts(message, item)
    )
    if dict(facts) == before:
        return Reply(f"{problems.label(wrong.item)}就是这样下达的，没有改动。")
    slots = {**message.slots, SAID_ON: item.found_on.isoformat()}
    return Proposal(f"更正{number}", facts, slots, f"确认后{number}作废，不扣分，更正后的另行编号下达。")


def _not_done_yet(message: Message, work: Work, branch: Branch) -> str:
    """七支部查完了，记录缺签名: more may follow, so the visit is not closed by that; he is not left to believe it is."""
    within = work.inspections.covering(branch.name, message.sender.account, message.today)
    if within is None or within.manner is Manner.SPOT_CHECK or not message.particulars.says_he_is_through:
        return ""
    return f"问题和评分都记完后，请单独说一声“{branch.name}查完了”，专职副书记才能签发。"


@routes.on(
    Intent.REGRADE_ITEM,
    title="更正问题程度",
    audience=Audience.INSPECTION,
    finds=True,
    in_group=which_problem.IN_PRIVATE,
)
def regrade(message: Message, work: Work) -> Reply | Proposal | Question:
    meant = which_problem.meant(message, work, lambda case: case.open, "没有销号的问题")
    if isinstance(meant, Question):
        return meant
    item, severity = meant.case.item, Severity(message.slots["severity"])
    permissions.require_finding(message.sender, item.branch, message.today)
    if severity is item.severity:
        return Reply(f"{problems.label(item)}的程度就是{SEVERITY_NAMES[severity]}，没有改动。")
    message = meanwhile.as_it_stands(message, item.severity.value)
    if not message.confirmed:
        change = f"{SEVERITY_NAMES[item.severity]}改为{SEVERITY_NAMES[severity]}"
        return which_problem.propose(
            message, meant.case, f"更正{problems.label(item)}", (("程度", change),), "期限不变，扣分按新的程度计算。"
        )  # fmt: skip
    case = findings.regrade(work, message.house, message.sender, meant.case, severity, message.at)
    return Reply(f"{findings.corrected(case)}已通知{case.item.branch}。", done="已更正")


@routes.on(
    Intent.CANCEL_ITEM,
    title="问题作废",
    audience=Audience.INSPECTION,
    finds=True,
    in_group=which_problem.IN_PRIVATE,
)
def cancel(message: Message, work: Work) -> Reply | Proposal | Question:
    meant = which_problem.meant(message, work, lambda case: case.open, "没有销号的问题")
    if isinstance(meant, Question):
        return meant
    case = meant.case
    if not message.confirmed:
        permissions.require_cancelling(message.sender, case.inspector)
        facts = (("支部", case.item.branch), ("问题", problems.label(case.item)))
        return which_problem.propose(
            message, case, "问题作废", facts, "作废后不再扣分，编号不再使用，记录保留。"
        )
    reason = str(message.slots.get("note", ""))
    after = findings.withdraw(work, message.house, message.sender, case, reason, message.at)
    return Reply(f"{findings.corrected(after)}已通知{after.item.branch}。", done="已作废")


def _manner(message: Message, work: Work, branch: str) -> Manner | None:
    """How it was found: as it is said, else by the inspection under way."""
    if "manner" in message.slots:
        return Manner(message.slots["manner"])
    named = (manner for manner, words in MANNER_NAMES.items() if message.particulars.names(words))
    spoken = next((manner for manner in named if manner is not Manner.QUARTERLY_INSPECTION), None)
    within = work.inspections.covering(branch, message.sender.account, message.today)
    return spoken or (within.manner if within is not None else None)


def _item(message: Message, branch: str) -> tuple[Item, list[str]]:
    """The problem as said, and what had to be assumed."""
    slots, rules, calendar = message.slots, message.house.standard.rectifying, message.house.calendar
    found_on = date.fromisoformat(str(slots.get(SAID_ON, message.today)))
    remarks = []
    severity = Severity(slots.get("severity", Severity.MINOR))
    if "severity" not in slots:
        remarks.append(_severity_assumed())
    elif severity is Severity.MINOR and message.says(ProblemCue.LESS_THAN_MINOR):
        remarks.append("程度最轻的一档是“一般”，下达就要扣分；只想口头提醒的，请回复“取消”。")
    if "due_on" in slots:
        until = date.fromisoformat(str(slots["due_on"]))
    elif "days" in slots:
        until = found_on + timedelta(days=int(slots["days"]))
    elif AT_ONCE in slots or message.says(ProblemCue.AT_ONCE):
        until = calendar.add_workdays(found_on, rules.immediate_working_days)
    else:
        until = due_on(severity, found_on, rules)
        remarks.append(_term_assumed(severity, rules.default_days[severity]))
    if until < message.today:
        remarks.append("这个期限已经过了，一下达就算逾期，请核对。")
    item = Item(
        "",
        branch,
        found_on,
        str(slots["text"]),
        severity,
        until,
        indicator=str(slots.get("indicator", "")),
    )
    return item, remarks


# ---------------------------------------------------------------------- the sentences


def _facts(message: Message, item: Item) -> tuple[tuple[str, str], ...]:
    last = deadline(item, message.house.standard.rectifying, message.house.calendar)
    indicator = message.house.standard.indicator(item.indicator) if item.indicator else None
    return (
        ("支部", item.branch),
        ("问题", f"“{item.problem}”"),
        *((("指标", f"{indicator.id}{wording.short(indicator.name)}"),) if indicator else ()),
        *((("检查方式", MANNER_NAMES[item.manner]),) if item.manner else ()),
        ("程度", SEVERITY_NAMES[item.severity]),
        ("期限", f"{wording.day_of_week(last)}前"),
    )


def _said_wrong(message: Message, work: Work) -> list[str]:
    """不对，问题是…, where the wrong one has been issued: it stands until it is withdrawn."""
    last = problems.last_step(work, message.sender, message.at - JUST) if SAID not in message.slots else None
    if last is None or last.steps[-1].action is not Action.ISSUE or not message.particulars.puts_right:
        return []
    number = wording.item_number(last.item.number)
    return [f"{number}已经下达，不要了请再说“{number}作废”。"]


def _severity_assumed() -> str:
    return "没有说明程度的，按一般登记。"


def _term_assumed(severity: Severity, days: int) -> str:
    return f"没有说明期限，按{SEVERITY_NAMES[severity]}问题{days}天计算。"


def _issued(message: Message, case: Case) -> str:
    return (
        f"已下达{case.item.branch}：{problems.label(case.item)}（{problems.severity(case.item)}），"
        f"{wording.day_of_week(problems.due(message.house, case))}前整改。"
    )


def _told(keepers: list[Person]) -> str:
    return f"已通知{wording.comrade(keepers[0])}签收。" if keepers else "该支部没有登记书记，请另行通知。"


def _perhaps_known(message: Message, item: Item, work: Work) -> list[str]:
    """公开栏还是没换 may be said of a problem that is open already."""
    still = work.cases.of_branch(item.branch) if message.says(ProblemCue.STILL_SO) else []
    alike = likest(item.problem, [one for one in still if one.open and one.item.problem != item.problem])
    return [
        f"这个支部还有{problems.label(one.item)}没有销号；说的是它请取消，再下达会重复扣分。"
        for one in alike[:1]
    ]
