"""上周六的志愿服务登了没: whether something that is no meeting is on record (by_its_point.py)."""

from bot.language.exactly.gists import GIST
from bot.language.exactly.its_point import ItsPoint, anybody
from bot.language.intents import Intent, Reading
from bot.language.marking.days import Tense
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase

_WHETHER = "(?:都|已经?)?(?:登记?|录入?|[记报])(?:上|进去?|过)?(?:了?(?:吗|么|没有?)|了吧)[啊呀？?。]*$"
_OF_THE_BRANCH = "(?![^，。]*(?:我(?!们)|谁|哪|各|全院|同志))[^，。？]{0,14}"
_SERVICE = "(?:志愿(?:服务|者)?|结对共建|共建)(?:活动)?"
_WHETHER_NOW = "登记上?了吧"
"""Without a day, that is asked of what he has just said."""


def _served(said: Said) -> Reading:
    period, branch = said.aside().span(Tense.PAST), said.branch_name(default=False)
    return reading(Intent.QUERY_MISSING, what="served", period=period, branch=branch, **{GIST: "served"})


def _his_pledge(said: Said) -> Reading:
    period = said.aside().span(Tense.PAST)
    return reading(Intent.QUERY_OWN, what="own_pledge", period=period, **{GIST: "own_pledge"})


POINTS = (
    ItsPoint(
        phrase(
            f"^(?!{_SERVICE}{_WHETHER_NOW}){_OF_THE_BRANCH}(?:{_SERVICE}{_WHETHER}|[搞做](?:过{_SERVICE}|{_SERVICE}了)(?:吗|没有?)[？?。]*$)"
        ),
        lambda speaker: speaker.offices,
        _served,
    ),
    ItsPoint(phrase(f"^我(?![们组]|支部)[^，。？]{{0,4}}[承践评]诺{_WHETHER}"), anybody, _his_pledge),
    ItsPoint(
        phrase(f"^(?:我们?|咱们?)?(?:支部|小?组)?的?[承践评]诺{_WHETHER}"),
        lambda speaker: speaker.offices,
        lambda said: reading(Intent.QUERY_MISSING, branch=said.speaker.branch, duty="pledge"),
    ),
    ItsPoint(
        phrase(f"^[^，。？]{{1,4}}[和跟找]我的?(?:谈[心话]){{1,2}}{_WHETHER}"),
        lambda speaker: not speaker.offices,
        lambda _said: reading(Intent.QUERY_OWN, what="all"),
        may_name_one=True,
    ),
)
