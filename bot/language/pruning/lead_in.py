"""听说三支部九十多分了，我们几分; 一组是上周开的，我们二组定在周三: he begins with others, or with last time [talk 32]."""

import re

from bot.language.marking.marks import ANY_MARK, BRANCH, DAY, EVENT, ITEM, NAME, PERIOD
from bot.language.marking.said import Said
from bot.language.marking.turns import CLAUSE
from bot.language.phrase import phrase

_IS_OF_OTHERS = phrase(
    f"^(?:听说|别听|看{BRANCH}|上[回次][才给]|原先只是|{NAME}说[他她好])|我(?:不问|不管|不?清楚)|没(?:毛病|事)[，。]|导过了|(?:组|{BRANCH})是{PERIOD}|那个不算"
)
_LEANS_ON_IT = phrase("(?<!其)[他她]")
_COMES_TO_IT = phrase(f"那?(?:我|这[回次]|错的是|今天|给?{BRANCH}|{NAME}|{DAY}|{EVENT}|{ITEM})")


def without_its_lead_in(said: Said) -> str | None:
    """What follows the last clause of that kind; None where the message does not begin so."""
    if not said.has(_IS_OF_OTHERS):
        return None
    clauses = CLAUSE.findall(said.text)
    last = max((at for at, one in enumerate(clauses[:3]) if _IS_OF_OTHERS.search(one)), default=None)
    if last is None or not re.search(ANY_MARK.pattern, "".join(clauses[: last + 1])):
        return None
    rest = "".join(clauses[last + 1 :])
    return said.marks.plain(rest) if _COMES_TO_IT.match(rest) and not _LEANS_ON_IT.search(rest) else None
