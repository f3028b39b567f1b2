"""各支部得分: all branches side by side [privacy 1]."""

from dataclasses import replace

from bot.affairs.ranking import Running, answer, last_ones, place_of, side_by_side
from bot.chat import Reply
from bot.conversation.router import Audience, Message, Router
from bot.domain import permissions
from bot.language.intents import Intent, Reading
from bot.language.marking.cues import Cue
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
            if message.says(Cue.STARS) and message.says(Cue.OURS)
            else Reply(_not_yet_known())
        )
    year = int(message.slots.get("year", message.today.year))
    compared = side_by_side(work, message.house, message.sender, year, message.today)
    if isinstance(compared, Running) and (its := _asked_about(message, compared)):
        return place_of(compared, its)
    last = message.says(Cue.LAST_ONES) or message.slots.get("what") == "worst"
    if isinstance(compared, Running) and last and not message.says(Cue.FIRST_ONES):
        return last_ones(compared, message.particulars.so_many_last)
    return answer(compared, message.slots.get("star"))


def _asked_about(message: Message, compared: Running) -> str:
    """我们一支部排第几"""
    ours = message.sender.branch if message.says(Cue.OURS) else None
    meant = message.slots.get("branch", ours) if message.says(Cue.WHICH_PLACE) else None
    return next((one.branch for one in compared.standings if one.branch == meant), "")


def _own_instead(message: Message, work: Work) -> Reply:
    """我们排第几，能评几星: of the two, one can be told."""
    own = Reading(Intent.QUERY_STANDING, {"branch": message.sender.branch})
    route = message.routes.get(own)
    told = route.handler(replace(message, intent=own.intent, slots=own.slots), work) if route else None
    return told if isinstance(told, Reply) else Reply(_not_yet_known())


def _not_yet_known() -> str:
    return "各支部的名次由机关党委评定后公布。本支部的得分可以问“我们几分”。"
