"""各支部得分: all branches side by side [privacy 1]."""

from bot.affairs.ranking import Running, answer, last_ones, side_by_side
from bot.chat import Reply
from bot.conversation.router import Audience, Message, Router
from bot.domain import permissions
from bot.language.cues import Cue
from bot.language.intents import Intent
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
        return Reply(_not_yet_known())
    year = int(message.slots.get("year", message.today.year))
    compared = side_by_side(work, message.house, message.sender, year, message.today)
    if isinstance(compared, Running) and (
        message.says(Cue.LAST_ONES) or message.slots.get("what") == "worst"
    ):
        return last_ones(compared)
    return answer(compared, message.slots.get("star"))


def _not_yet_known() -> str:
    return "各支部的名次由机关党委评定后公布。本支部的得分可以问“我们几分”。"
