"""How a problem goes its way, in a sentence or two: signing, objecting, being late, who verifies, where evidence goes."""

from collections.abc import Callable

from bot import wording
from bot.affairs import problems
from bot.chat import Reply
from bot.conversation import which_problem
from bot.conversation.router import Message, Router
from bot.conversation.spoken_of import shown_last
from bot.domain.case import OBJECTION_WORKING_DAYS, Case, Stage
from bot.domain.measures.rectification import Rectification
from bot.domain.people import Role
from bot.language.context.replies import problems_in
from bot.language.exactly.procedure import Point
from bot.language.intents import Intent
from bot.language.marking.problem_cues import ProblemCue
from bot.store.work import Work

routes = Router()


@routes.on(Intent.QUERY_RULE, title="整改怎么走", reads=True, about="procedure")
def explain(message: Message, work: Work) -> Reply:
    case = _case(message, work)
    answer = _ANSWERS[Point(message.slots["topic"])](message, case)
    return Reply(answer, aside=which_problem.IN_PRIVATE if case is not None else "")


def _case(message: Message, work: Work) -> Case | None:
    """The problem that is meant: by its number, as the one just shown, else the only one the branch has open."""
    seen = problems.visible(work, message.sender)
    if "item" in message.slots:
        return next((case for case in seen if case.item.number == str(message.slots["item"])), None)
    if len(shown := problems_in(shown_last(message, work))) == 1:
        return next((case for case in seen if case.item.number == shown[0]), None)
    own = [case for case in seen if case.open and case.item.branch == message.sender.branch]
    return own[0] if len(own) == 1 else None


# ---------------------------------------------------------------------- the sentences


def _signing(message: Message, case: Case | None) -> str:
    return f"签收只表示收到了，不等于认可。{_objecting(message, case)}"


def _unsigned(message: Message, case: Case | None) -> str:
    if case is not None and case.stage is not Stage.ISSUED and not message.says(ProblemCue.IF_NOT_SIGNED_FOR):
        return f"{problems.label(case.item)}已经签收，不用再签。"
    days = message.house.standard.rectifying.acknowledge_working_days
    due = wording.day_of_week(problems.due(message.house, case)) if case is not None else ""
    return f"清单请在{days}个工作日内签收。不签，整改期限{due}也照算，到时会提醒。签收只表示收到了，不认可的可以提异议。"


def _objecting(message: Message, case: Case | None) -> str:
    if case is None or case.issued_at is None:
        return f"有不同意见，可以在下达后{OBJECTION_WORKING_DAYS}个工作日内提异议，签收以后也能提。"
    last = message.house.calendar.add_workdays(case.issued_at.date(), OBJECTION_WORKING_DAYS)
    number = wording.item_number(case.item.number)
    if last < message.today:
        return f"{number}的异议应在{wording.day(last)}前提，现在已经过了。有新情况请联系机关党委办公室。"
    return f"有不同意见，{wording.day(last)}前都可以提，签收以后也能提，例如“{number}有异议，当天有签到表”。"


def _extending(message: Message, case: Case | None) -> str:
    rules, deputies = (
        message.house.standard.rectifying,
        message.roster.holders(Role.FULL_TIME_DEPUTY, message.today),
    )
    had = (
        f"{problems.label(case.item)}{f'已延期{case.extensions}次' if case.extensions else '还没有延过期'}。"
        if case
        else ""
    )
    return (
        f"{had}延期最多{rules.extension_max_times}次、{rules.extension_max_days}天，由专职副书记{wording.listed(one.name for one in deputies)}批。"
        "批准后按新的期限算，在新期限内交不算逾期；批准前期限不变。"
    )


def _late(message: Message, _case: Case | None) -> str:
    rules = message.house.standard.measure_of(Rectification)
    if rules is None:
        return "今年的标准没有规定整改逾期扣分。"
    return (
        f"整改逾期，每项扣{wording.points(rules.deduct_overdue)}；逾期超过{rules.long_overdue_days}天，再扣{wording.points(rules.deduct_long_overdue)}。"
        "来不及的，请在到期前申请延期。"
    )


def _verifier(message: Message, case: Case | None) -> str:
    if case is None:
        inspectors = [person.name for person in message.roster.holders(Role.INSPECTOR, message.today)]
        return (
            f"检查员有{wording.listed(inspectors)}。"
            if inspectors
            else f"名册里还没有检查员。{_roster(message, None)}"
        )
    verifiers = problems.verifiers(message.roster, case, message.today)
    who = (
        f"由{wording.listed(person.name for person in verifiers)}同志验收"
        if verifiers
        else "要由其他支部的检查员验收，名册里还没有，请联系机关党委补上"
    )
    handed_in = case.submission
    on = f"{wording.day(handed_in.at.date())}已提交，" if handed_in and case.stage is Stage.SUBMITTED else ""
    he_too = Role.FULL_TIME_DEPUTY in message.sender.roles and message.sender not in verifiers
    he_too = he_too and case.stage is Stage.SUBMITTED and message.sender.branch != case.item.branch
    himself = f"您是专职副书记，也可以直接验收，说“{case.item.number}号通过”就行。" if he_too else ""
    return f"{problems.label(case.item)}{on}{who}。{himself}"


def _proof(_message: Message, case: Case | None) -> str:
    number = wording.item_number(case.item.number) if case is not None else ""
    return f"拍照直接发到这里就行，文件也可以。然后说一声“{number}整改完成了”，就会转去验收。"


def _roster(message: Message, _case: Case | None) -> str:
    keepers = [
        *message.roster.holders(Role.ORGAN_OFFICE, message.today),
        *message.roster.holders(Role.FULL_TIME_DEPUTY, message.today),
    ]
    how = f"在党员名册的“角色”列写上“检查员”，到{message.house.address}/board/import导入"
    if message.sender in keepers:
        return f"请{how}就行。"
    return f"名册由{keepers[0].name if keepers else '机关党委办公室'}更新，请找他改。"


_ANSWERS: dict[Point, Callable[[Message, Case | None], str]] = {
    Point.SIGNING: _signing,
    Point.UNSIGNED: _unsigned,
    Point.OBJECTING: _objecting,
    Point.EXTENDING: _extending,
    Point.LATE: _late,
    Point.VERIFIER: _verifier,
    Point.PROOF: _proof,
    Point.ROSTER: _roster,
}
