"""哪些书记没述职, 哪些支部还没打分, 哪些支部会降星: what the committee asks as a year is rated [decision 78]."""

from bot import wording
from bot.affairs import kept, year_end
from bot.chat import Reply
from bot.conversation.behind import among_his, these
from bot.conversation.router import Audience, Message, Router
from bot.domain import permissions
from bot.language.intents import Intent
from bot.store.work import Work

routes = Router()

MOST_NAMED = 30


@routes.on(Intent.QUERY_MISSING, title="哪些书记没述职", reads=True, audience=Audience.ORGAN, about="review")
def not_reviewed(message: Message, work: Work) -> Reply:
    """A report is known by the votes on it."""
    year = _year(message, work)
    lacking = year_end.unreviewed(work, message.sender, year, message.today)
    what = f"{year}年度书记述职测评"
    if not lacking:
        return Reply(f"{what}，各支部都已登记。")
    named = these(lacking, message.roster.branches)
    return Reply(f"{what}还没有登记的支部{len(lacking)}个：{named}。\n述了职、还没录测评票的也在其中。")


@routes.on(
    Intent.QUERY_MISSING,
    title="哪些支部没评分",
    reads=True,
    audience=Audience.INSPECTION,
    about="scores",
    in_group=wording.IN_PRIVATE,
)
def not_scored(message: Message, work: Work) -> Reply:
    year = _year(message, work)
    each = year_end.unscored(work, message.house, message.sender, year, message.today)
    what = f"{among_his(message, len(each))}{year}年度要检查组评的项"
    lacking = {name: many for name, many in each.items() if many}
    if not lacking:
        return Reply(f"{what}都评过了。")
    lines = [
        f"差{many}项：{these([name for name, its in lacking.items() if its == many], message.roster.branches)}"
        for many in sorted(set(lacking.values()), reverse=True)
    ]
    return Reply(
        "\n".join(
            [
                f"{what}，还没评完的支部{len(lacking)}个：",
                *lines,
                "差哪几项可以按支部问，如“三支部还有哪些没评”。",
            ]
        )
    )


@routes.on(
    Intent.QUERY_RANKING,
    title="哪些支部会降星",
    reads=True,
    audience=Audience.ORGAN,
    about="falling",
    in_group=wording.IN_PRIVATE,
)
def falling(message: Message, work: Work) -> Reply:
    """Those that can no longer reach the star that they hold."""
    permissions.require_overseeing(message.sender)
    year = _year(message, work)
    if year != work.ratings.being_rated(message.today) or work.ratings.published(year) is not None:
        return Reply(f"{year}年度和它的上一年比，我这里算不了。评定结果可以问“{year}年各支部星级”。")
    held = {one.name: one.previous_star or 0 for one in message.roster.branches}
    if not any(held.values()):
        return Reply("名册里没有各支部上年的星级，比不了。")
    lines = [
        f"{now.branch}：上年{wording.star(held[now.branch])}，"
        + ("没有申报" if now.not_applied else f"最高可达{wording.star(now.star_attainable)}")
        + "（一票否决）" * bool(now.vetoes)
        for now in kept.standings(work, message.house, year, message.today)
        if held[now.branch] and (now.not_applied or now.star_attainable < held[now.branch])
    ]
    head = f"{year}年度照现在已经到不了上年星级的支部{len(lines)}个{'：' if lines else '。'}"
    rest = f"其余的还要看待评的分和名额。{wording.DISCLAIMER}"
    return Reply("\n".join([head, *lines[:MOST_NAMED], *["……"] * (len(lines) > MOST_NAMED), rest]))


def _year(message: Message, work: Work) -> int:
    """The one that is being rated, unless an earlier one is named."""
    rated = work.ratings.being_rated(message.today)
    return min(rated, int(message.slots.get("year", rated)))
