"""党费: whether a month's are in; never who owes, never how much [privacy 3]."""

from collections.abc import Sequence
from datetime import date, timedelta

from bot import wording
from bot.affairs import registers
from bot.chat import Reply
from bot.conversation.router import Audience, Message, Proposal, Router
from bot.domain.ledger import Dues
from bot.language.intents import Intent
from bot.language.marking.days import NEARLY_A_YEAR
from bot.store.work import Work

routes = Router()

FEW = 3
EARLY = 10
"""Up to this day of a month, dues that have come in may be the last one's."""


@routes.on(Intent.LOG_DUES, title="登记党费收缴", examples=("11月党费收齐了",), audience=Audience.BRANCH)
def log_dues(message: Message, work: Work) -> Reply | Proposal:
    branch, complete = message.sender.branch, message.slots.get("present") == "all"
    first, last = (date.fromisoformat(message.slots["period"][end]) for end in ("from", "to"))
    known = [one for one in work.ledger.of_branch(Dues, branch) if one.complete]
    with work.savepoint(keep=message.confirmed):
        dues = registers.log_dues(work, message.sender, branch, first, last, complete=complete, at=message.at)
    months = _months([one.month for one in dues], message.today.year)
    if message.confirmed:
        state = (
            "已收齐。"
            if complete
            else f"尚未收齐，收齐后请再说一声，例如“{dues[-1].month.month}月党费收齐了”。"
        )
        return Reply(f"已登记：{branch}{months}党费{state}", done="已登记")
    facts = (("支部", branch), ("月份", months), ("收齐", "是" if complete else "否"))
    stood = _months(
        [each.month for each in dues if any(one.month == each.month for one in known)], message.today.year
    )
    note = f"{stood}已经登记过收齐{'，不会重复计' if complete else '，确认后改为没有收齐'}。" if stood else ""
    before = (first - timedelta(days=1)).replace(day=1)
    if (
        first.month == message.today.month
        and known
        and all(one.month != before for one in known)
        and message.today.day <= EARLY
    ):
        note += f"{_name(before, message.today.year)}的还没有登记收齐；说的是它的话，请说“{before.month}月党费收齐了”。"
    if len(dues) == 1 and first.year == message.today.year and (message.today - first).days > NEARLY_A_YEAR:
        note += f"这是{first.year}年{first.month}月的。"
    return Proposal(
        "党费收缴", facts, message.slots, f"{note}只登记是否收齐，不记名单和金额。", correctable=False
    )


def _months(months: Sequence[date], this_year: int) -> str:
    """1月至11月, where there are many in a row."""
    in_a_row = len(months) > FEW and months[-1].month - months[0].month == len(months) - 1
    if in_a_row and months[0].year == months[-1].year:
        return f"{_name(months[0], this_year)}至{months[-1].month}月"
    return wording.listed(_name(one, this_year) for one in months)


def _name(month: date, this_year: int) -> str:
    return f"{month.month}月" if month.year == this_year else f"{month.year}年{month.month}月"
