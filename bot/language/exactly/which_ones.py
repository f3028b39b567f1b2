"""党小组会缺哪次; 哪些支部没有组织委员; 下周我有哪些会: the word that asks tells what kind of answer will do (by_its_point.py)."""

from bot.language.exactly.gists import GIST
from bot.language.exactly.its_point import ItsPoint
from bot.language.intents import Intent, Reading
from bot.language.marking.branches import ALL, OWN
from bot.language.marking.days import Tense
from bot.language.marking.marks import BRANCH, EVENT, NAME
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase

WITHOUT_A_POST, SET_UP = "without_a_post", "set_up"
_WHICH_TIME = "哪一?[次回]|哪几?个?月"
_NOT_HELD = "[缺少漏差欠落]了?的?是?|[没未]有?(?:开|上|搞|登记?)的?是?"
_END = "[的啊呀呢了？?。]*$"
_A_TIME = "(?:[这本下]个?(?:周|礼拜|星期|月)|[今明后]天|最近|近期|接下来)"
_IS_OF_HIMSELF = phrase(f"我(?![们问说])|本人|{NAME}|补|学时|费|问题|整改")


def _those_not_held(said: Said) -> Reading | None:
    """Of the whole year, and not who came to the latest."""
    if said.has(_IS_OF_HIMSELF):
        return None
    named = [one.event.value for one in said.values(EVENT) if one.event]
    event = named[-1] if named else "group_meeting" if "组" in said.words else None
    return reading(
        Intent.QUERY_MISSING,
        what="owed",
        branch=said.branch_name(),
        event=event,
        group=said.group(),
        period=said.aside().span(Tense.PAST),
        **{GIST: "owed"},
    )


def _how_it_is_set_up(said: Said) -> Reading:
    named = [one for one in said.values(BRANCH) if one not in (ALL, OWN)]
    is_of_all = said.speaker.roles and not named and not said.names_own_branch()
    branch = ALL if is_of_all else said.branch_name()
    event = "committee_meeting" if "支委" in said.words else "group_meeting"
    return reading(
        Intent.WHOAMI, what=SET_UP, branch=branch, branches=named[1:] and named, event=event, **{GIST: SET_UP}
    )


POINTS = (
    ItsPoint(
        phrase(
            "^(?!.*(?:[要需该得]不?[要用]?[设分]|多少人|几个人|规定|可以|[能开]|扣))(?:"
            "(?=.*(?:[哪吗？几]|是不是|有没有|没有?$|.没.))(?:.*(?:[设分]立?了?|成立)(?:支委会?|党?小组)|.*(?<!会)(?:支委会|党?小组)[设分]了?(?:[没吗]|几))"
            f"|.*(?:几|多少)个党?小组{_END}|.*支部.*(?:支委会|小组会)的?(?:次数)?(?:怎么|为什么|为啥|咋)都?是?[0零](?![0-9.]))"
        ),
        lambda _speaker: True,
        _how_it_is_set_up,
    ),
    ItsPoint(
        phrase(
            f"^(?!.*(?:支部|催|提醒))[^，。]*(?:谁|哪[几些]+[位个]?)[^，。]*的学习还?没有?补[上完]?{_END}"
        ),
        lambda speaker: speaker.offices,
        lambda said: reading(
            Intent.QUERY_MISSING, duty="make_up", branch=said.speaker.branch, group=said.group()
        ),
    ),
    ItsPoint(
        phrase(
            "^(?:请问|那)?排?(?:最后一名|倒数第一名?|垫底)的?(?:那个)?(?:支部)?的?分?[都是]?(?:[扣丢差]分?在?了?[哪啥什]|为[啥什])"
        ),
        lambda speaker: speaker.roles,
        lambda _said: reading(Intent.QUERY_RANKING, what="worst", **{GIST: "worst"}),
    ),
    ItsPoint(
        phrase(
            f"^(?!.*哪.?.?支部).*(?:(?:{_NOT_HELD})(?:{_WHICH_TIME})|(?:{_WHICH_TIME})[^，。]{{0,6}}[没未](?:开|上|搞|登记?)){_END}"
        ),
        lambda speaker: speaker.offices or speaker.roles,
        _those_not_held,
    ),
    ItsPoint(
        phrase(
            f"^哪[些几个]+党?支部还?(?:没有?配?|缺|未配备?)(?:副书记|(?:组织|宣传|纪检)委员|党务干部){_END}"
        ),
        lambda speaker: speaker.roles,
        lambda _said: reading(Intent.WHOAMI, what=WITHOUT_A_POST, branch=ALL, **{GIST: WITHOUT_A_POST}),
    ),
    ItsPoint(
        phrase(
            f"^(?:{_A_TIME}我|我{_A_TIME})[还都]?(?:有|要开|要参加)(?:啥|什么|[没冇]有|哪些|几个)(?:会议?|活动|安排)"
            f"(?:要我?(?:开|去|参加))?(?:没有?|[不吗么])?{_END}"
        ),
        lambda speaker: not speaker.roles,
        lambda said: reading(Intent.QUERY_CALENDAR, period=said.aside().span(Tense.FUTURE)),
    ),
)
