"""七支部补学情况: how one duty stands, and no overview of the whole branch."""

from collections.abc import Callable

from bot.language.intents import Intent, Understanding
from bot.language.marking.branches import ALL
from bot.language.marking.days import Tense
from bot.language.marking.marks import BRANCH, NUMBER, PERIOD
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase
from bot.language.slots.duties import duty_named

_HOW_IT_STANDS = phrase(
    f"(?:请|帮我|[查看]看?一?下?){{0,2}}{BRANCH}的?(?P<duty>补[学课]|(?:谈[心话]){{1,2}}|先锋创绩|[承践评]诺)"
    "的?(?:完成|开展|落实)?情况(?:怎么样|咋样|如何)?了?[。？]?"
)
_HOURS_OF_A_GROUP = phrase(f"(?:第?{NUMBER}|[我咱]们|本)党?小?组(?:{PERIOD})?的?学时(?:完成)?情况[。？]?")
_SERVICES_OF_A_TIME = phrase(f"{BRANCH}[^，。]{{1,8}}志愿服务(?:开展)?情况[。？]?")


def of_one_duty(text: str, whole: Callable[[str], Said]) -> Understanding | None:
    found = _HOW_IT_STANDS.fullmatch(whole(text).text) if "情况" in text else None
    if found is None:
        return _of_some(whole(text)) if "情况" in text else None
    branch = whole(text).branch_name()
    return Understanding((reading(Intent.QUERY_MISSING, branch=branch, duty=duty_named(found["duty"])),))


def _of_some(said: Said) -> Understanding | None:
    """Of a group its hours; of some months the services that were done, as who lacks any is a matter of the year."""
    branch, period = said.branch_name(), said.aside().span(Tense.PAST)
    if _HOURS_OF_A_GROUP.fullmatch(said.text):
        return Understanding(
            (reading(Intent.QUERY_MISSING, branch=branch, duty="hours", group=said.group(), period=period),)
        )
    if _SERVICES_OF_A_TIME.fullmatch(said.text) and period and said.year() is None and branch != ALL:
        return Understanding((reading(Intent.QUERY_MISSING, branch=branch, what="served", period=period),))
    return None
