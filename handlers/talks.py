"""谈心谈话: with whom and when, never what about [privacy 3]."""

from collections.abc import Sequence
from datetime import date

from bot import wording
from bot.affairs import activities
from bot.chat import Reply
from bot.conversation.completing import IN_ITS_PLACE, made_before
from bot.conversation.for_others import SHOWN_FIRST
from bot.conversation.own_record import described
from bot.conversation.router import Message, Proposal, Router
from bot.language.intents import Intent
from bot.store.work import Work

routes = Router()


@routes.on(Intent.LOG_TALK, title="登记谈心谈话", examples=("我和张明、李娜各谈了一次话",))
def log_talk(message: Message, work: Work) -> Reply | Proposal:
    if "by" in message.slots:  # everybody logs his own [privacy 1]
        return Reply(_by_himself(message.slots["by"]), aside="谈心谈话请本人登记。")
    on, partners = date.fromisoformat(message.slots["date"]), message.slots["names"]
    before = made_before(message, work)
    if SHOWN_FIRST in message.slots and not message.confirmed:
        facts = (("时间", wording.day_of_week(on)), ("谈话对象", wording.listed(partners)))
        return Proposal("谈心谈话", facts, message.slots, IN_ITS_PLACE * (before is not None))
    if before is not None:
        work.own.take_back(before)
    activities.log_talks(work, message.sender, partners, on, message.at)
    instead = f"{described(before)}已撤销。" if before is not None else ""
    return Reply(instead + _logged(on, partners), aside="谈心谈话已登记，详情已私信您。")


def _by_himself(name: str) -> str:
    return f"没有登记：谈心谈话要由参加的人自己登记，请{name}同志跟我说一声。是您谈的，请说“我和……谈了话”。"


def _logged(on: date, partners: Sequence[str]) -> str:
    times = f"共{len(partners)}次" if len(partners) > 1 else ""
    return (
        f"已登记谈心谈话：{wording.day(on)}，与{wording.listed(partners)}{times}。只记对象和时间，不记内容。"
    )
