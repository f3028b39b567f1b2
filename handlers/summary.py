"""本月党建工作情况, 哪些书记还没讲党课: what the committee is asked for by those it reports to."""

from datetime import date

from bot import wording
from bot.affairs import duties, problems
from bot.chat import Reply
from bot.conversation.behind import these
from bot.conversation.router import Audience, Message, Router
from bot.conversation.slots import period_of
from bot.domain import permissions
from bot.domain.activity import COUNTED, EVENT_NAMES, Activity, Event, by_its_secretary
from bot.domain.case import Stage
from bot.domain.measures.outcome import periods
from bot.language.intents import Intent
from bot.store.work import Work

routes = Router()


@routes.on(
    Intent.QUERY_MISSING,
    title="本月情况概要",
    reads=True,
    audience=Audience.ORGAN,
    about="summary",
    in_group=wording.IN_PRIVATE,
)
def summary(message: Message, work: Work) -> Reply:
    """Of the month, unless another time is named: what was held, what is not logged yet, and the problems as they stand today."""
    permissions.require_overseeing(message.sender)
    month = periods(message.today.year, "month")[message.today.month - 1]
    first, last = period_of(message) or (month.first, month.last)
    lines = (
        f"{wording.stretch(first, last)}各支部情况（截至{wording.day(min(last, message.today))}，按已登记的算）：",
        _held(work.records.of_branches([one.name for one in message.roster.branches], first, last, COUNTED)),
        _not_logged(message, work, first, last),
        _problems(message, work),
        "要成文的，请说“导出检查通报”或“导出三会一课完成情况表”。",
    )
    return Reply("\n".join(lines))


@routes.on(
    Intent.QUERY_MISSING, title="哪些书记没讲党课", reads=True, audience=Audience.ORGAN, about="lecturing"
)
def not_lectured(message: Message, work: Work) -> Reply:
    permissions.require_overseeing(message.sender)
    roster, year = message.roster, (period_of(message) or (message.today,))[0].year
    held = work.records.of_branches(
        [one.name for one in roster.branches], date(year, 1, 1), date(year, 12, 31), COUNTED
    )
    done = {one.branch for one in held if one.event is Event.PARTY_LECTURE and by_its_secretary(one, roster)}
    left = [one.name for one in roster.branches if one.name not in done]
    if not left:
        return Reply(f"{year}年各支部书记都已讲过党课。")
    return Reply(f"{year}年还没有书记讲党课登记的支部{len(left)}个：{these(left, roster.branches)}。")


def _held(held: list[Activity]) -> str:
    if not held:
        return "还没有会议和学习的登记。"
    counts = ((name, sum(one.event is kind for one in held)) for kind, name in EVENT_NAMES.items())
    due, came = sum(one.due or 0 for one in held), sum(one.present or 0 for one in held if one.due)
    share = f"，实到占应到{came / due:.1%}" if due else ""
    return f"已开：{wording.listed(f'{name}{many}次' for name, many in counts if many)}{share}。"


def _not_logged(message: Message, work: Work, first: date, last: date) -> str:
    owed = duties.branches_behind(work, message.house, message.sender, first, last, message.today)
    counts = (
        (name, sum(any(one.event is kind for one in missed) for missed in owed.values()))
        for kind, name in EVENT_NAMES.items()
    )
    told = wording.listed(f"{name}{many}个支部" for name, many in counts if many)
    return f"尚未登记：{told}。" if told else "应开的会和学习都已登记。"


def _problems(message: Message, work: Work) -> str:
    cases = [one for one in problems.of_all(work, message.sender) if one.open]
    if not cases:
        return "目前没有未销号的检查问题。"
    rules, calendar = message.house.standard.rectifying, message.house.calendar
    late = [one.item.branch for one in cases if one.overdue(rules, calendar, message.today) > 0]
    overdue = (
        f"，逾期{len(late)}项（{these(list(dict.fromkeys(late)), message.roster.branches)}）" if late else ""
    )
    waiting = sum(one.stage is Stage.SUBMITTED for one in cases)
    return f"目前未销号的问题{len(cases)}项{f'，待验收{waiting}项' if waiting else ''}{overdue}。"
