"""整改查询: which problems a branch has, how each of them stands, and what was done about it."""

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace
from datetime import date

from bot import wording
from bot.affairs import evidence, problems
from bot.chat import Reply
from bot.conversation import which_problem
from bot.conversation.of_a_known_problem import FOUND
from bot.conversation.router import Message, Question, Router
from bot.conversation.slots import period_of
from bot.domain import permissions
from bot.domain.case import Action, Case, Stage
from bot.domain.inspection import Inspection
from bot.domain.people import Role
from bot.domain.refused_work import NoSuchItem
from bot.domain.such_problems import SUCH_NAMES, Such
from bot.language.context.by_their_state import BUT, ISSUED_BY, OF_SOME, SUCH
from bot.language.exactly.whose_problem import OF_BRANCHES
from bot.language.intents import Intent
from bot.language.marking.branches import ALL
from bot.language.marking.cues import Cue
from bot.language.marking.problem_cues import ProblemCue
from bot.store.work import Work

routes = Router()

LONGEST, A_FEW_WORDS = 15, 30
SHOWN_STEPS, IN_DETAIL, TOLD_IN_FULL = 8, 2, 4


@routes.on(
    Intent.QUERY_ITEMS,
    title="整改查询",
    examples=("整改还有哪几条没弄完", "2号问题怎么样了"),
    in_group=which_problem.IN_PRIVATE,
)
def query_items(message: Message, work: Work) -> Reply | Question:
    if OF_SOME in message.slots and message.slots["branch"] == ALL:
        return _everywhere(message, work, message.slots["state"], message.slots.get(OF_BRANCHES, ()))
    if OF_SOME in message.slots:
        return _of_branch(message, work, message.slots["branch"], message.slots["state"])
    if number := which_problem.coded(message, work):
        message = replace(message, slots={"item": {"number": number}})
    if "item" in message.slots or message.particulars.only_points:
        meant = which_problem.meant(message, work, lambda _case: True, "这个问题")
        if isinstance(meant, Question):
            with suppress(NoSuchItem):  # 十二支部那个问题 is none that was closed long ago
                meant = which_problem.meant(message, work, lambda case: case.open, "")
        if isinstance(meant, Question):
            return meant
        which_problem.speak_of(message, work, meant.case)
        if message.says(ProblemCue.PROOF):
            return _proof(message, work, meant.case)
        return Reply(_history(message, work, meant.case))
    branch = str(message.slots.get("branch", message.sender.branch))
    state = str(message.slots.get("state", "open"))
    if "state" not in message.slots and message.says(ProblemCue.WHICH_ASK_FOR_TIME):
        state = "extension"
    if state == "open" and message.says(ProblemCue.THOSE_DISPUTED):
        state = "objection"
    if state == "open" and message.says(ProblemCue.THOSE_TO_VERIFY):
        state = "submitted"
    if state == "open" and message.says(ProblemCue.THOSE_NOT_HANDED_IN):
        state = "in_hand"
    if "severity" not in message.slots and (severity := message.particulars.severity_asked_for):
        message = replace(message, slots={**message.slots, "severity": severity})
    if len(several := message.slots.get(OF_BRANCHES, ())) > 1:
        return _everywhere(message, work, state, several)
    looks_everywhere = bool(message.sender.roles & problems.LOOKS_EVERYWHERE)
    if branch == message.sender.branch and looks_everywhere and not _says_own(message, state):
        branch = ALL  # who looks after all branches, and names none, asks about all
    return _everywhere(message, work, state) if branch == ALL else _of_branch(message, work, branch, state)


def _says_own(message: Message, state: str) -> bool:
    """Where problems wait for a decision, 我们 are those who decide."""
    keeps = permissions.may_answer(message.sender, message.sender.branch, message.today)
    if keeps and message.says(ProblemCue.HIS_PROBLEMS):
        return True
    decides = state in ("submitted", "extension", "objection") and not keeps
    is_the_organ = message.says(Cue.WAITS_FOR_US) or (decides and not message.says(ProblemCue.OF_A_BRANCH))
    is_ours = message.says(Cue.OURS) and not is_the_organ
    return is_ours or message.particulars.names(message.branch.name, message.branch.short_name)


def _proof(message: Message, work: Work, case: Case) -> Reply:
    """What was sent as evidence follows the answer, to those who see to the problem."""
    to = message.address.private
    shown = evidence.show(work, message.house, message.sender, case, to, message.at)
    if not shown:
        what_was_said = f"\n{_history(message, work, case)}" if message.says(ProblemCue.HISTORY) else ""
        note = case.submission.note if case.submission is not None else ""
        what_was_said = what_was_said or f"提交时的说明：{note}" * bool(note)
        return Reply(_no_proof(case, len(work.evidence.of_item(case.item.id))) + what_was_said)
    return Reply(f"{problems.label(case.item)}的佐证材料{shown}件，随后发给您。")


def _of_branch(message: Message, work: Work, branch: str, state: str) -> Reply:
    cases = problems.of_branch(work, message.sender, branch)
    if not cases:
        points = f"扣分在哪里，请问“{branch}扣分明细”。" * bool(
            message.sender.roles and message.says(ProblemCue.WEAK_SPOTS)
        )
        return Reply(f"{branch}没有检查问题。{points}")
    chosen = _in_state(message, cases, state)
    his = [case for case in chosen if case.responsible == message.sender.account]
    if his and message.particulars.is_of_what_he_was_given:
        which_problem.show(message, work, his)
        return Reply("\n".join([f"交给您的整改{len(his)}项：", *_lines(message, his)]))
    which_problem.show(message, work, chosen)
    to_verify = bool(message.sender.roles) and all(case.stage is Stage.SUBMITTED for case in chosen)
    in_detail = to_verify or message.says(ProblemCue.HISTORY) or message.slots.get("what") == "handed_in"
    if 0 < len(chosen) <= IN_DETAIL and in_detail:
        return Reply("\n".join(_history(message, work, case) for case in chosen))
    lines = [_summary(message, branch, cases), *_lines(message, chosen)]
    if chosen and not message.sender.roles and message.particulars.is_of_what_he_was_given:
        lines.insert(0, "没有单独交给您的整改。")
    if not chosen and state != "all":
        lines.append(f"没有{_such(message, state)}的问题。")
    to_do = [one for one in zip(chosen, _called(chosen), strict=True) if one[0].being_worked_on]
    if to_do and permissions.may_answer(message.sender, branch, message.today):
        lines.append(_how(message, *to_do[0]))
    return Reply("\n".join(lines))


def _everywhere(message: Message, work: Work, state: str, named: Sequence[str] = ()) -> Reply:
    """Branch by branch in roster order; each with its problems, as far as they can be read on a phone."""
    whose = wording.listed(named) or "各支部"
    cases = [case for branch in named for case in problems.of_branch(work, message.sender, branch)]
    cases = cases if named else problems.of_all(work, message.sender)
    cases = [case for case in cases if case.item.branch not in message.slots.get(BUT, ())]
    if found_by := message.roster.person(message.slots.get(ISSUED_BY, "")):
        cases = [case for case in cases if case.inspector == found_by.account]
        whose = f"{'您' if found_by.account == message.sender.account else wording.comrade(found_by)}下达的{wording.listed(named)}"
        if not cases:
            return Reply(f"没有{whose}检查问题。导入的旧问题没有记是谁下达的。")
    latest = work.inspections.lately(message.today)[-1:] if message.says(ProblemCue.THIS_INSPECTION) else []
    cases = [case for case in cases if not latest or _is_of(case, latest[0])]
    chosen = _in_state(message, cases, state)
    if not chosen:
        such = _such(message, state)
        return Reply(f"{whose}没有{such}的检查问题。" if cases else f"{whose}没有检查问题。")
    order = {branch.name: place for place, branch in enumerate(message.roster.branches)}
    chosen.sort(key=lambda case: (order.get(case.item.branch, len(order)), problems.due(message.house, case)))
    pressing = sorted(chosen, key=lambda case: (not case.open, not _days_over(message, case)))[:LONGEST]
    shown = [case for case in chosen if case in pressing]
    which_problem.show(message, work, shown)
    if len(chosen) <= TOLD_IN_FULL and message.says(ProblemCue.HISTORY):
        return Reply("\n".join(_history(message, work, case) for case in chosen))
    lines = [_summary(message, whose, cases), *_those_asked_for(message, state, chosen)]
    branch = ""
    for case, called in zip(shown, _called(shown), strict=True):
        if case.item.branch != branch:
            branch = case.item.branch
            lines.append(f"{branch}：")
        lines.append(f"  {_line(message, case, called)}")
    if len(chosen) > len(shown):
        lines.append(f"另有{len(chosen) - len(shown)}项，可以按支部查询，例如“{branch}整改情况”。")
    return Reply("\n".join(lines))


def _those_asked_for(message: Message, state: str, chosen: Sequence[Case]) -> list[str]:
    """Where the line above counts others than those that are listed."""
    is_counted = state in ("open", "all", "overdue", "closed") and _such(message, state) != "这样"
    return [] if is_counted else [f"{_such(message, state)}的有{len(chosen)}项：".replace("这样", "您问")]


def _such(message: Message, state: str) -> str:
    is_narrower = {"severity", "due", FOUND} & set(message.slots)
    return "这样" if is_narrower else "或".join(SUCH_NAMES[one] for one in _states(message, state))


def _is_of(case: Case, inspection: Inspection) -> bool:
    return case.item.found_on >= inspection.first and case.item.manner is inspection.kind


def _in_state(message: Message, cases: Sequence[Case], state: str) -> list[Case]:
    such, due = _states(message, state), period_of(message, "due")
    found = period_of(message, FOUND)
    cases = [
        case
        for case in cases
        if message.slots.get("severity", case.item.severity) == case.item.severity
        if found is None or found[0] <= case.item.found_on <= found[1]
        if due is None or (case.being_worked_on and due[0] <= problems.due(message.house, case) <= due[1])
    ]
    fitting = (
        case for case in cases if any(one.holds(case, days_over=_days_over(message, case)) for one in such)
    )
    return sorted(fitting, key=lambda case: (case.item.found_on, case.item.id))


def _states(message: Message, state: str) -> list[Such]:
    """A question that goes on from one for several may have named another."""
    several = message.slots.get(SUCH, ())
    return [Such(one) for one in (several if state in several else [state])]


def _days_over(message: Message, case: Case) -> int:
    return case.overdue(message.house.standard.rectifying, message.house.calendar, message.today)


# ---------------------------------------------------------------------- the sentences

STAGE_NAMES = {
    Stage.ISSUED: "待签收",
    Stage.ACKNOWLEDGED: "已签收",
    Stage.IN_PROGRESS: "整改中",
    Stage.EXTENSION_PENDING: "延期待批",
    Stage.SUBMITTED: "待验收",
    Stage.CLOSED: "已销号",
    Stage.CANCELLED: "已作废",
}


def _summary(message: Message, whose: str, cases: Sequence[Case]) -> str:
    still = [case for case in cases if case.open]
    over = sum(_days_over(message, case) > 0 for case in still)
    closed = sum(case.stage is Stage.CLOSED for case in cases)
    late = f"（逾期{over}项）" if over else ""
    done = f"，已销号{closed}项" if closed else ""
    if ISSUED_BY in message.slots and message.slots["branch"] == ALL:
        return f"{whose}问题共{len(cases)}项：未销号{len(still)}项{late}{done}。"
    return f"{whose}整改：未销号{len(still)}项{late}{done}。"


def _lines(message: Message, cases: Sequence[Case]) -> list[str]:
    lines = [_line(message, *one) for one in zip(cases[:LONGEST], _called(cases), strict=False)]
    return lines + ([f"另有{len(cases) - LONGEST}项。"] if len(cases) > LONGEST else [])


def _called(cases: Sequence[Case]) -> list[str]:
    """Those of the office's old lists by their place; but 第8条 never stands beside an 8号."""
    numbers = [case.item.number for case in cases]
    if any(one.isdecimal() for one in numbers):
        return [wording.item_number(one) for one in numbers]
    return [f"第{place}条" for place in range(1, len(cases) + 1)]


def _line(message: Message, case: Case, number: str) -> str:
    item = case.item
    more = f"{_sent_back(message, case)}{_asked_for(case)}{_whose(message, case)}{_last_word(message, case)}"
    return f"{number} {item.problem}（{problems.severity(item)}），{_standing(message, case)}{more}"


def _last_word(message: Message, case: Case) -> str:
    """How far it has come, for those who work at it."""
    last = problems.last_word(case)
    is_his = permissions.may_add_evidence(message.sender, case.item.branch, case.responsible, message.today)
    if last is None or not is_his:
        return ""
    if last.action is Action.REPORT:
        return "，已报完成，等书记提交验收"
    return f"。{wording.day(last.at.date())}进展：{last.note[:A_FEW_WORDS]}{'…' * (len(last.note) > A_FEW_WORDS)}"


def _whose(message: Message, case: Case) -> str:
    if case.stage is Stage.SUBMITTED and message.slots.get("state") == "submitted":
        verifiers = problems.verifiers(message.roster, case, message.today)
        is_anothers = bool(verifiers) and message.sender not in verifiers
        done = case.submission.note if case.submission is not None else ""
        return (
            f"，验收人{wording.listed(one.name for one in verifiers)}" * is_anothers
            + f"。整改情况：{done}" * bool(done)
        )
    if not message.says(ProblemCue.WHO_SEES_TO_IT) or not case.being_worked_on:
        return ""
    person = message.roster.person(case.responsible)
    return f"，责任人{person.name}" if person is not None else "，还没有定责任人"


def _sent_back(message: Message, case: Case) -> str:
    step = next((one for one in reversed(case.upheld) if one.action is Action.RETURN), None)
    if step is None or Such.RETURNED not in message.slots.get(SUCH, ()):
        return ""
    again = "，还没有重新提交" * case.being_worked_on
    return f"。{wording.day(step.at.date())}退回{f'（{step.note}）' * bool(step.note)}{again}"


def _asked_for(case: Case) -> str:
    request = case.request
    if request is None or request.until is None:
        return ""
    return f"（申请延至{wording.day(request.until)}{f'：{request.note}' if request.note else ''}）"


def _standing(message: Message, case: Case) -> str:
    """How it stands: days left or over while it is the branch's turn."""
    due, over = problems.due(message.house, case), _days_over(message, case)
    if case.stage is Stage.CLOSED:
        return f"{wording.day(case.item.closed_on)}销号" if case.item.closed_on else STAGE_NAMES[case.stage]
    if case.stage is Stage.SUBMITTED:
        return f"{_handed_in(case)}提交，待验收"
    if not case.being_worked_on:
        return STAGE_NAMES[case.stage]
    objected = "，异议复核中" if case.objection is not None else ""
    extended = "，延期已批准" if case.granted and not over else ""
    return f"{_time_left(message.today, due, over)}，{STAGE_NAMES[case.stage]}{extended}{objected}"


def _handed_in(case: Case) -> str:
    step = case.submission
    on = step.at.date() if step is not None else case.item.handed_in_on
    return wording.day(on) if on is not None else ""


def _time_left(today: date, due: date, over: int) -> str:
    if over:
        return f"{wording.day(due)}到期，已逾期{over}天"
    left = (due - today).days
    return f"{wording.day_of_week(due)}到期，{f'还有{left}天' if left else '就是今天'}"


def _history(message: Message, work: Work, case: Case) -> str:
    item = case.item
    indicator = message.house.standard.indicator(item.indicator) if item.indicator else None
    about = f"，{indicator.id}{wording.short(indicator.name)}" if indicator is not None else ""
    lines = [
        f"{item.branch}{problems.label(item)}（{problems.severity(item)}{about}）：{_standing(message, case)}。"
    ]
    officer = bool(message.sender.offices_on(message.today) or message.sender.roles)
    knows_the_work = (
        officer or case.responsible == message.sender.account
    )  # a word of progress may name people
    for step in [one for one in case.steps if knows_the_work or one.action is not Action.PROGRESS][
        -SHOWN_STEPS:
    ]:
        who = f"（{problems.name_of(message.roster, step.by)}）" if officer else ""
        until = f"至{wording.day(step.until)}" if step.until and step.action is Action.ASK_EXTENSION else ""
        lines.append(
            f"  {wording.day(step.at.date())}{problems.STEP_NAMES[step.action]}{until}{who}{f'：{step.note}' if step.note else ''}"
        )
    if officer and case.responsible and case.open:
        lines.append(f"责任人：{problems.name_of(message.roster, case.responsible)}。")
    elif officer and case.open and message.says(ProblemCue.WHO_ANSWERS_FOR_IT):
        lines.append("没有登记责任人，由支部书记负责。")
    if message.says(ProblemCue.EXTENSION) and not case.extensions and case.request is None:
        lines.append("没有批准过延期。")
    if officer and case.request is not None:
        lines.append(_decided_by(message, case))
    asks_who = message.says(ProblemCue.WHO_IS_MEANT) and not message.says(ProblemCue.WHO_ANSWERS_FOR_IT)
    if asks_who and case.request is None and not message.roster.named_in(item.problem):
        lines.append(_names_nobody(message, case))
    if officer and case.stage is Stage.SUBMITTED:
        lines += _verified_by(message, case)
    pieces = work.evidence.of_item(item.id)
    if pieces:
        saving = sum(piece.state == "wanted" for piece in pieces)
        lost = sum(piece.state == "lost" for piece in pieces)
        more = [f"{saving}件正在保存" if saving else "", f"{lost}件未能取到，请重新发送" if lost else ""]
        told = "，".join(part for part in more if part)
        lines.append(f"佐证材料{len(pieces)}件{f'（{told}）' if told else ''}。")
    return "\n".join(lines)


def _decided_by(message: Message, case: Case) -> str:
    deputies = message.roster.holders(Role.FULL_TIME_DEPUTY, message.today)
    if message.sender in deputies:
        number = wording.item_number(case.item.number)
        return f"延期等您批：回复“同意{number}延期”或“不同意{number}延期”。"
    return f"延期由专职副书记{wording.listed(one.name for one in deputies)}批，批准前期限不变。"


def _names_nobody(message: Message, case: Case) -> str:
    found_by = message.roster.person(case.inspector) if message.sender.offices else None
    return f"问题里没有写是谁，可以问{wording.comrade(found_by) if found_by else '支部书记'}。"


def _verified_by(message: Message, case: Case) -> list[str]:
    names = wording.listed(one.name for one in problems.verifiers(message.roster, case, message.today))
    unsaid = [] if case.submission is not None and case.submission.note else ["提交时没有写整改情况。"]
    return [*unsaid, *([f"验收人：{names}。"] if names else [])]


def _no_proof(case: Case, waiting: int) -> str:
    if waiting:
        return f"{problems.label(case.item)}的佐证材料正在保存，请过一会儿再看。"
    return f"{problems.label(case.item)}还没有佐证材料。"


def _how(message: Message, case: Case, number: str) -> str:
    """What is overdue cannot be extended, so that is not offered."""
    has_had_it = case.request or case.extensions >= message.house.standard.rectifying.extension_max_times
    more_time = "" if _days_over(message, case) or has_had_it else f"，来不及可以说“{number}申请延期一周”"
    return f"改好后可以说“{number}整改完成了”{more_time}。"
