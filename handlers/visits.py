"""六支部看完了，没问题: an inspector has looked a branch through. 签发: the deputy lets the results out."""

from bot import wording
from bot.affairs import draws, inspections, todo
from bot.chat import Document, Reply
from bot.conversation.draw_over import DRAW_OVER
from bot.conversation.router import Audience, Message, Proposal, Question, Router
from bot.domain import permissions
from bot.domain.draw import render
from bot.domain.inspection import VisitProgress
from bot.domain.rectification import Manner
from bot.ground.archive import archived
from bot.language.intents import Intent
from bot.store.inspections import Covering
from bot.store.work import Work

routes = Router()


@routes.on(
    Intent.OPEN_INSPECTION,
    title="查完一个支部",
    audience=Audience.INSPECTION,
    about="inspected",
    in_group=wording.IN_PRIVATE,
)
def looked_through(message: Message, work: Work) -> Reply | Proposal | Question:
    branch = message.roster.branch(str(message.slots.get("branch", "")))
    if branch is None:
        return Question("请问是哪个支部？")
    within = _within(message, work, branch.name)
    if within is None:
        return Reply(f"眼下没有分给您检查{branch.name}的任务，没有登记。")
    if within.manner is Manner.SPOT_CHECK:
        return Reply(
            "抽查不用逐个登记查完，问题和评分记下就生效。抽到的支部都查完后，请专职副书记对我说“抽查查完了”。"
        )
    if _is_done(message, work, within.inspection_id, branch.name):
        return Reply(f"{branch.name}{within.title}已经登记查完，不用再说。")
    with work.savepoint(keep=message.confirmed):
        inspections.move(
            work,
            message.house,
            message.sender,
            within.inspection_id,
            branch.name,
            VisitProgress.SCORED,
            message.at,
        )
    if message.confirmed:
        return Reply(f"已登记：{branch.name}{within.title}已查完，等专职副书记签发。", done="已登记")
    facts = (("已查完", branch.name),)
    return Proposal(
        within.title, facts, message.slots, "还有问题或评分要记的，请先记再确认。", correctable=False
    )


@routes.on(
    Intent.OPEN_INSPECTION,
    title="签发检查结果",
    audience=Audience.DEPUTY,
    about="sign_off",
    in_group=wording.IN_PRIVATE,
)
def sign_off(message: Message, work: Work) -> Reply | Proposal:
    """All branches that have been looked through, as on the page; the yes is to those that were shown."""
    permissions.require_opening(message.sender)
    inspection = next(iter(todo.to_be_signed(work, message.sender, message.today)), None)
    if inspection is None:
        return Reply("眼下没有等您签发的检查结果。检查员说“查完了”以后，就可以签发。")
    branches = [duty.branch for duty in inspections.ready(inspection, message.sender)]
    if message.confirmed and message.slots.get("ready") == branches:
        inspections.issue_lists(work, message.house, message.sender, inspection.id, message.at)
        return Reply(f"已签发{inspection.title}结果：{wording.listed(branches)}。已通知支部。", done="已签发")
    note = f"查完的支部一起签发，随即通知支部。要先看问题和评分：{message.house.address}/board/inspection"
    slots = {"what": "sign_off", "ready": branches}
    return Proposal(
        f"签发{inspection.title}结果", (("支部", wording.listed(branches)),), slots, note, correctable=False
    )


@routes.on(
    Intent.OPEN_INSPECTION,
    title="结束抽查并公布",
    audience=Audience.DEPUTY,
    about=DRAW_OVER,
    in_group=wording.IN_PRIVATE,
)
def close_the_draw(message: Message, work: Work) -> Reply | Proposal:
    """The newest; one that is published already is shown again."""
    permissions.require_deputy(message.sender)
    year = message.today.year
    drawn = next(reversed([*work.inspections.draws(year - 1), *work.inspections.draws(year)]), None)
    if drawn is None:
        return Reply("还没有抽查过。要抽查请说“随机抽查3个支部”。")
    branches = wording.listed(drawn.record.drawn)
    is_agreed = message.confirmed and message.slots.get("draw") == drawn.check_id
    if drawn.published_at is None and not is_agreed:
        note = "确认后登记为都已检查，公布名单和随机数，此后可以再抽。"
        facts, slots = (("支部", branches),), {"what": DRAW_OVER, "draw": drawn.check_id}
        return Proposal(f"结束抽查{drawn.check_id}", facts, slots, note, correctable=False)
    if drawn.visited_on is None:
        draws.record_visit(work, message.sender, drawn.check_id)
    record, name = draws.publish(work, message.sender, drawn.check_id), f"抽查{drawn.check_id}抽取记录"
    return Reply(
        f"抽查{drawn.check_id}已公布：{branches}。\n随机数：{record.nonce}\n附件是完整的抽取记录，可以交给任何人核对。",
        document=Document(f"{name}.zip", archived([(f"{name}.json", render(record).encode())])),
        done="已公布",
    )


def _within(message: Message, work: Work, branch: str) -> Covering | None:
    """What runs today; else the last one, whose time is over though he has not said that he is done."""
    over = [one.last for one in work.inspections.lately(message.today)[-1:] if one.last < message.today]
    found = (work.inspections.covering(branch, message.sender.account, day) for day in (message.today, *over))
    return next(filter(None, found), None)


def _is_done(message: Message, work: Work, inspection_id: int, branch: str) -> bool:
    inspection = work.inspections.get(inspection_id)
    duties = inspection.of_inspector(message.sender.account) if inspection is not None else ()
    return any(one.branch == branch and one.progress is VisitProgress.SCORED for one in duties)
