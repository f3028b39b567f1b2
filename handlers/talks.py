"""谈心谈话: with whom and when, never what about [privacy 3]."""

from collections.abc import Sequence
from datetime import date

from bot import wording
from bot.affairs import activities
from bot.chat import Reply
from bot.conversation.completing import made_before
from bot.conversation.one_breath import in_its_place
from bot.conversation.own_record import described
from bot.conversation.router import Message, Proposal, Router
from bot.conversation.slots import day_of
from bot.conversation.talk_again import WAS_ON
from bot.language.intents import SHOWN_FIRST, Intent
from bot.store.work import Work

routes = Router()


@routes.on(Intent.LOG_TALK, title="登记谈心谈话", examples=("我和张明、李娜各谈了一次话",))
def log_talk(message: Message, work: Work) -> Reply | Proposal:
    if "by" in message.slots:  # everybody logs his own [privacy 1]
        return Reply(_by_himself(message.slots["by"]), aside="谈心谈话请本人登记。")
    on, partners = date.fromisoformat(message.slots["date"]), message.slots["names"]
    before, was_on = made_before(message, work), day_of(message, WAS_ON)
    if SHOWN_FIRST in message.slots and not message.confirmed:
        facts = (("时间", wording.day_of_week(on)), ("谈话对象", wording.listed(partners)))
        note = (
            f"确认后代替{wording.day(was_on)}与{wording.listed(partners)}的登记。"
            if was_on
            else in_its_place(before, work, message.sender.account)
        )
        either_way = "谁找谁谈都一样记，双方都算谈过。" * (not message.sender.offices and not note)
        return Proposal("谈心谈话", facts, message.slots, note + either_way)
    if before is not None:
        work.own.take_back(before)
    new = activities.log_talks(work, message.sender, partners, on, message.at, was_on)
    gone = (
        described(before) if before is not None else f"原来记在{wording.day(was_on)}的这次" if was_on else ""
    )
    known = [name for name in partners if name not in new]
    lines = (
        f"{gone}已撤销。" if gone else "",
        _logged(on, new) if new else "",
        f"{wording.day(on)}与{wording.listed(known)}的谈心谈话已经登记过，没有重复记。" if known else "",
    )
    return Reply("".join(lines), aside="谈心谈话已登记，详情已私信您。")


def _by_himself(name: str) -> str:
    return f"没有登记：谈心谈话要由参加的人自己登记，请{name}同志跟我说一声。是您谈的，请说“我和……谈了话”。"


def _logged(on: date, partners: Sequence[str]) -> str:
    times = f"共{len(partners)}次" if len(partners) > 1 else ""
    return (
        f"已登记谈心谈话：{wording.day(on)}，与{wording.listed(partners)}{times}。只记对象和时间，不记内容。"
    )
