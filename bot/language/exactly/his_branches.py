"""我负责的支部党费都交了吗: what an inspector asks of the branches that he is to inspect (by_its_point.py)."""

from bot.domain.people import Person, Role
from bot.domain.permissions import may_rank
from bot.language.exactly.gists import GIST
from bot.language.exactly.its_point import ItsPoint, by_gist
from bot.language.intents import Intent
from bot.language.marking.branches import ALL
from bot.language.marking.days import Tense
from bot.language.marking.said import reading
from bot.language.phrase import phrase

HIS_POINTS = "points of his branches"
_HIS = "^(?!.*(?:[催醒]|通知|整改|问题|[打给评].{0,3}分|记一|录|台账|标准|怎么|去年|20[0-9]{2}))(?:我(?:负责|管|要?检?查)|分给我)的?[这那]?(?:几|[0-9十]+)?个?支部"


def only_inspects(speaker: Person) -> bool:
    return Role.INSPECTOR in speaker.roles and not may_rank(speaker)


POINTS = (
    ItsPoint(
        phrase(f"{_HIS}.*党费"),
        only_inspects,
        lambda said: reading(Intent.QUERY_MISSING, duty="dues", branch=ALL, period=said.span(Tense.PAST)),
    ),
    ItsPoint(
        phrase(f"{_HIS}.*否决"),
        only_inspects,
        lambda _said: reading(Intent.QUERY_RULE, what="veto", branch=ALL, **{GIST: "veto"}),
    ),
    ItsPoint(
        phrase(f"{_HIS}.*(?:得分|分数|[几扣]分|多少分|分最[高低]|扣得)"),
        only_inspects,
        by_gist(Intent.QUERY_RANKING, HIS_POINTS),
    ),
)
