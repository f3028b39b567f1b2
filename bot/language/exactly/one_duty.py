"""七支部补学情况: how one duty stands, and no overview of the whole branch."""

from collections.abc import Callable

from bot.language.intents import Intent, Understanding
from bot.language.marking.marks import BRANCH
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase
from bot.language.slots.duties import duty_named

_HOW_IT_STANDS = phrase(
    f"(?:请|帮我|[查看]看?一?下?){{0,2}}{BRANCH}的?(?P<duty>补[学课]|(?:谈[心话]){{1,2}}|先锋创绩|[承践评]诺)"
    "的?(?:完成|开展|落实)?情况(?:怎么样|咋样|如何)?了?[。？]?"
)


def of_one_duty(text: str, whole: Callable[[str], Said]) -> Understanding | None:
    found = _HOW_IT_STANDS.fullmatch(whole(text).text) if "情况" in text else None
    if found is None:
        return None
    branch = whole(text).branch_name()
    return Understanding((reading(Intent.QUERY_MISSING, branch=branch, duty=duty_named(found["duty"])),))
