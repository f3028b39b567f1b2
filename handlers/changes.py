"""怎么比上个月低了: what has been lost and won back since a day, by the records as they stand today."""

from datetime import date, timedelta

from bot import wording
from bot.affairs.standings import as_read_by, year_of
from bot.chat import Reply
from bot.conversation.router import Message, Router
from bot.conversation.slots import branch_of, day_of
from bot.domain import permissions
from bot.domain.refusal import NotAllowed
from bot.domain.scoring import Score, Standing
from bot.language.intents import Intent
from bot.store.work import Work

routes = Router()

UNSAID = timedelta(days=14)
MOST, REASONS = 6, 2


@routes.on(
    Intent.QUERY_STANDING, title="分数怎么变了", reads=True, about="score_change", in_group=wording.IN_PRIVATE
)
def score_change(message: Message, work: Work) -> Reply:
    """Of the year that the earlier day lies in: early in January that is the one just ended."""
    by, today, branch = message.sender, message.today, branch_of(message).name
    if not permissions.may_read_detail(by, branch, today):
        raise NotAllowed("支部书记、支委或党小组长")
    since = day_of(message, "since") or today - UNSAID
    if since.year < today.year and work.ratings.being_rated(today) == today.year:
        return Reply(_beside_last_year(message, work))
    before, now = (_on(message, work, branch, since.year, day) for day in (since, today))
    changed = sorted(
        (
            (then, score)
            for then, score in zip(before.scores, now.scores, strict=True)
            if then.lost != score.lost
        ),
        key=lambda pair: -abs(pair[0].lost - pair[1].lost),
    )
    head = f"{branch}{now.year}年度：{wording.day(since)}已扣{wording.points(before.lost)}，现在已扣{wording.points(now.lost)}"
    lines = [
        f"{head}：" if changed else f"{head}，没有变化。",
        *(_changed(*pair) for pair in changed[:MOST]),
        *([f"另有{len(changed) - MOST}项。"] if len(changed) > MOST else []),
        *_stars(before, now),
        f"全部扣分请说“{'' if now.year == today.year else f'{now.year}年'}扣分明细”。{wording.DISCLAIMER}",
    ]
    return Reply("\n".join(lines))


def _beside_last_year(message: Message, work: Work) -> str:
    """Two years have two standards: only their stars compare."""
    branch, today = branch_of(message), message.today
    now = _on(message, work, branch.name, today.year, today)
    then = f"上年是{wording.star(branch.previous_star)}" if branch.previous_star else "上年的星级这里没有登记"
    return f"{branch.name}{then}；今年已扣{wording.points(now.lost)}，照现在最高能评{wording.star(now.star_attainable)}。{wording.DISCLAIMER}"


def _on(message: Message, work: Work, branch: str, year: int, day: date) -> Standing:
    facts = year_of(work, message.house, message.sender, branch, year, message.today, as_of=day)
    return as_read_by(message.sender, facts, message.today)


def _changed(then: Score, now: Score) -> str:
    name = wording.short(now.indicator.name)
    if now.lost < then.lost:
        return f"{name}少扣{wording.points(then.lost - now.lost)}"
    new = [loss.text for loss in now.losses if loss not in then.losses]
    why = f"：{wording.listed(new[:REASONS])}{'等' * (len(new) > REASONS)}" if new else ""
    return f"{name}多扣{wording.points(now.lost - then.lost)}{why}"


def _stars(before: Standing, now: Standing) -> list[str]:
    if before.star_attainable == now.star_attainable:
        return []
    veto = "（一票否决）" if now.vetoes and not before.vetoes else ""
    return [
        f"最高能评的星级由{wording.star(before.star_attainable)}变为{wording.star(now.star_attainable)}{veto}。"
    ]
