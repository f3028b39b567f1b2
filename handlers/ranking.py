"""各支部得分: all branches side by side [privacy 1]."""

from dataclasses import replace

from bot import wording
from bot.affairs import kept
from bot.affairs.ranking import (
    Running,
    answer,
    last_ones,
    mean_of,
    place_of,
    side_by_side,
    those_with,
    within_the_places,
)
from bot.chat import Reply
from bot.conversation.router import Audience, Message, Router
from bot.conversation.slots import year_meant
from bot.domain import permissions
from bot.domain.people import Role
from bot.domain.scoring import Standing
from bot.language.exactly.his_branches import HIS_POINTS
from bot.language.exactly.of_the_registers import BELOW_STAR
from bot.language.intents import Intent, Reading
from bot.language.marking.cues import Cue
from bot.language.marking.score_cues import ScoreCue
from bot.store.work import Work

routes = Router()


@routes.on(
    Intent.QUERY_RANKING,
    title="各支部得分",
    examples=("各支部得分排一下",),
    reads=True,
    audience=Audience.ORGAN,
)
def ranking(message: Message, work: Work) -> Reply:
    if not permissions.may_rank(message.sender):
        return (
            _own_instead(message, work)
            if (message.says(ScoreCue.STARS) and message.says(Cue.OURS))
            or message.particulars.asks_for_points
            else Reply(
                _not_yet_known() + "也可以问“我检查的支部几分”。" * (Role.INSPECTOR in message.sender.roles)
            )
        )
    year = int(message.slots.get("year", message.today.year))
    compared = side_by_side(work, message.house, message.sender, year, message.today)
    if isinstance(compared, Running) and (its := _asked_about(message, compared)):
        return place_of(compared, its)
    if isinstance(compared, Running) and "mean" in message.slots:
        return mean_of(compared)
    if isinstance(compared, Running) and (such := _within_points(message, compared)) is not None:
        return those_with(compared, *such)
    last = message.says(ScoreCue.LAST_ONES) or message.slots.get("what") == "worst"
    if isinstance(compared, Running) and last and not message.says(ScoreCue.FIRST_ONES):
        return last_ones(compared, message.particulars.so_many_last)
    star, standard = message.slots.get("star"), message.house.standard
    if isinstance(compared, Running) and star == standard.quota.star:
        return answer(compared, star, within_the_places(standard, compared.standings))
    return answer(compared, star)


@routes.on(
    Intent.QUERY_RANKING,
    title="我检查的支部得分",
    reads=True,
    audience=Audience.INSPECTION,
    about=HIS_POINTS,
    in_group=wording.IN_PRIVATE,
)
def of_his_branches(message: Message, work: Work) -> Reply:
    """Only of those that he is to inspect now, and without their places among all [privacy 1]."""
    by, today = message.sender, message.today
    his = {
        duty.branch
        for one in work.inspections.of_inspector(by.account, today)
        for duty in one.of_inspector(by.account)
    }
    if not his:
        return Reply("眼下没有分给您检查的支部。要看哪个支部，可以问“三支部几分”。")
    found = [
        now for now in kept.standings(work, message.house, year_meant(message), today) if now.branch in his
    ]
    lines = (
        f"{now.branch}：已扣{wording.points(now.lost)}{'，触及一票否决' * bool(now.vetoes)}"
        for now in sorted(found, key=lambda now: -now.lost)
    )
    return Reply("\n".join([f"您检查的{len(found)}个支部，扣分多的在前：", *lines, wording.DISCLAIMER]))


def _within_points(message: Message, compared: Running) -> tuple[str, list[Standing]] | None:
    """95分以下的有几个: what they are called, and which they are."""
    slots, everybody = message.slots, compared.standings
    if BELOW_STAR in slots:
        short = [one for one in everybody if one.star_attainable < slots[BELOW_STAR]]
        return f"照现在评不上{wording.star(slots[BELOW_STAR])}", short
    if "below" in slots:
        return f"最高可达不到{slots['below']}分", [
            one for one in everybody if one.final_attainable < slots["below"]
        ]
    if "at_least" in slots:
        return f"最高可达{slots['at_least']}分以上", [
            one for one in everybody if one.final_attainable >= slots["at_least"]
        ]
    return ("还没有扣分", [one for one in everybody if not one.lost]) if "lost" in slots else None


def _asked_about(message: Message, compared: Running) -> str:
    """我们一支部排第几"""
    ours = message.sender.branch if message.says(Cue.OURS) else None
    meant = message.slots.get("branch", ours) if message.says(ScoreCue.WHICH_PLACE) else None
    return next((one.branch for one in compared.standings if one.branch == meant), "")


def _own_instead(message: Message, work: Work) -> Reply:
    """我们排第几，能评几星: of the two, one can be told."""
    year = {"year": message.slots["year"]} if "year" in message.slots else {}
    own = Reading(Intent.QUERY_STANDING, {"branch": message.sender.branch, **year})
    route = message.routes.get(own)
    told = route.handler(replace(message, intent=own.intent, slots=own.slots), work) if route else None
    return told if isinstance(told, Reply) else Reply(_not_yet_known())


def _not_yet_known() -> str:
    return "各支部的名次由机关党委评定后公布。本支部的得分可以问“我们几分”。"
