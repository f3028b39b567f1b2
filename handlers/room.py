"""党员活动室“八有”: what is there and what is missing, item by item [scoring 22]."""

from collections.abc import Sequence

from bot import wording
from bot.affairs import registers
from bot.chat import Reply
from bot.conversation import rated_year
from bot.conversation.router import Audience, Message, Proposal, Router
from bot.domain import permissions
from bot.domain.ledger import RoomItem
from bot.domain.refusal import NotFound
from bot.domain.standard import Part
from bot.language.context.particulars import Particulars
from bot.language.intents import Intent
from bot.language.marking.deed_cues import DeedCue
from bot.language.slots.room import SAID_SINCE
from bot.store.work import Work

routes = Router()


@routes.on(
    Intent.LOG_ROOM,
    title="登记八有检查",
    examples=("三支部八有齐全", "三支部八有缺有设备"),
    audience=Audience.ORGAN,
)
def log_room(message: Message, work: Work) -> Reply | Proposal:
    branch = message.roster.branch(str(message.slots["branch"]))
    if branch is None:
        raise NotFound("这个支部")
    items = message.house.standard.room
    if message.says(DeedCue.ROOMS_THAT_DIFFER):
        return Reply("还没有登记：请每个支部单独发一条，如“五支部八有缺制度”。")
    missing = _missing(message, work, branch.name)
    if missing is None:  # whoever may not log it is not asked for more
        permissions.require_grading(message.sender, branch.name, message.today)
        return Reply(_which(items, branch.short_name or branch.name))
    with work.savepoint(keep=message.confirmed):
        registers.log_room(work, message.house, message.sender, branch.name, missing, message.at)
    if message.confirmed:
        state = f"缺{_listed(missing)}" if missing else "齐全"
        return Reply(f"已登记：{branch.name}党员活动室“八有”{state}。", done="已登记")
    there = [item for item in items if item not in missing]
    facts = (
        ("支部", branch.name),
        *rated_year.on_its_card(message, work),
        ("有", _listed(there) or "无"),
        ("缺", _listed(missing) or "无"),
    )
    return Proposal("八有检查", facts, message.slots, correctable=False)


def _missing(message: Message, work: Work, branch: str) -> list[Part] | None:
    """None where it is not known what. What is made good leaves the other lacks as they were found."""
    items = message.house.standard.room
    each = [message.particulars, *map(Particulars, message.slots.get(SAID_SINCE, ()))]
    told = [one.room([_called(item) for item in items]) for one in each]
    if any(one.unknown for one in told) or message.particulars.only_names_the_room:
        return None
    year = work.ratings.being_rated(message.today)
    found = work.ledger.of_branch(RoomItem, branch) if told[0].made_good and told[0].there else []
    lacked = {one.item for one in found if one.year == year and not one.met}
    missing = {_called(item) for item in items if item.id in lacked}
    for one in told:
        missing = (missing - one.there) | one.missing
    return [item for item in items if _called(item) in missing]


def _called(item: Part) -> str:
    """有设备 is called 设备 as well."""
    return item.name.removeprefix("有")


def _listed(items: Sequence[Part]) -> str:
    return wording.listed(item.name for item in items)


def _which(items: Sequence[Part], branch: str) -> str:
    return f"“八有”是{_listed(items)}。请说明缺哪几项，例如“{branch}八有缺{items[0].name}”；都有就说“{branch}八有齐全”。"
