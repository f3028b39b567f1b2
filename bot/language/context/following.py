"""What only goes on with the question before it: 那上个月的呢, 三支部呢, 为什么, 图呢.

Such words name one thing and nothing else. The question is asked once more with that thing in it, and read like any
other sentence: 支委会这个月开了吗, 那上个月的呢 → 支委会上个月开了吗.
"""

import re
from enum import StrEnum

from bot.language.marking.marks import BRANCH, DAY, EVENT, LENGTH, NAME, NUMBER, PERIOD
from bot.language.marking.said import Said
from bot.language.phrase import phrase

SHORT = 16
"""Longer messages speak for themselves."""
OF_WHAT = "没听明白您想问什么。请把话说全，如“上个月支委会开了吗”。"
_LINKS = "(?:那么?|我?想?要(?!是|求)|给我|再|哦|噢|嗯|好的?|还有|[，。 ])*"
_END = r"[？?。！!~～，. 啊呀呐嘛]*"
_LEANS = phrase(rf"^(?:那|还有|我?想?要|给我).+|.+(?:[呢咧喃嘞]|咋样|怎么样|如何){_END}$")

_DAY = f"[{DAY[1:-1]}{PERIOD[1:-1]}]"
_GROUP = f"第?{NUMBER}(?:党?小?组)"
_STAR = f"{NUMBER}颗?星级?"
_INDICATOR = r"[A-Ea-e]\d{2}"
_KINDS = (_DAY, BRANCH, NAME, _GROUP, _STAR, EVENT, _INDICATOR)
"""Of each kind a question names one thing, and another can take its place."""
_THING = phrase("|".join(_KINDS))
_SIDE_BY_SIDE = phrase(f"({EVENT})(?:[、和跟]?{EVENT})+|({NAME})(?:[、和跟]?{NAME})+|{_THING.pattern}")
_THINGS = phrase(
    f"{_LINKS}(?:我们|咱们?|[他她]们?)?(?:(?:{_THING.pattern})(?:同志)?(?:的|那个|那次|那天|[，。 、和跟])*)+(?:[呢咧喃嘞]|咋样|怎么样|如何)?{_END}"
    f"|{_LINKS}(?:[他她]们?的|往?[前后上]{NUMBER}个(?:月|季度)的?|往?[前后上]{LENGTH}的?)[呢咧喃嘞]{_END}"
)
_OURS, _MINE = "(?:我们|咱们?|俺们)(?!组)", "(?:我|本人|俺)(?!们|支|院)(?:自己)?"
_WHICH = "(?:还有)?(?:哪些个?|哪几[个家]|哪个|几个|多少个?)"
_PLACES = {
    BRANCH: (f"{_WHICH}{BRANCH}", BRANCH, _OURS),
    NAME: (f"{NAME}(?:[、和跟]{NAME})*", _MINE),
    EVENT: (f"{EVENT}(?:[、和跟]?{EVENT})*",),
}
"""Where in the question it belongs: 我们几分, 三支部呢 → 三支部几分."""


class More(StrEnum):
    """What is wanted of the same matter."""

    WHY = "why"
    PICTURE = "picture"
    DETAIL = "detail"
    REST = "rest"


_MORE = {
    More.WHY: "为什么|为啥|为何|(?:这是)?(?:怎么|咋)回事|(?:什么|啥)原因|原因|(?:怎么|咋)会这样",
    More.PICTURE: "(?:有|再?发|来|给我|要|看|画)*(?:一?个|一?张)?图片?(?:呢|看看|有吗|有没有|吗)?",
    More.DETAIL: "(?:再|说|讲|能)*(?:详细|具体|仔细|细)(?:一?点儿?|一?些)?(?:说说|说|讲讲|讲|的|吗|呢)*|(?:展开|细)说说?",
    More.REST: "(?:还有|别的|其他的?|其它的?|后面的?|剩下的?|然后)(?:呢|吗|没有?|么)|继续说?|接着说?|就这些|没了",
}
_MORE_PATTERNS = {more: phrase(f"{_LINKS}(?:{words})呢?{_END}") for more, words in _MORE.items()}


def leans(text: str) -> bool:
    """Whether a message sounds as if it went on with something: a first look, before its words are marked."""
    return len(text) <= SHORT and _LEANS.match(text) is not None


_I_MEANT = "我?(?:是?[说问]的?是?|要的?是?)"
_INSTEAD = (
    phrase(f"我?(?:只|就|单|先)想?(?:看|要|列)([^，。 ]{{1,6}}支部)的?(?:就[行好])?{_END}"),
    phrase(f"不是[^，。 ]{{1,8}}[，。 ]+(?:{_I_MEANT}|是)([^，。 ]{{2,8}}?)的?{_END}"),
    phrase(f"我(?:想?问的是|是想?问)([^，。 ]{{2,10}}?)的?{_END}"),
    phrase(f"{_I_MEANT}([^，。 ]{{2,8}}?)的?[，。 ]+不是[^，。 ]{{1,8}}{_END}"),
)


def meant_instead(text: str) -> str:
    """不是六支部，我要全院的 → 全院呢; empty for anything else."""
    found = next(filter(None, (way.fullmatch(text) for way in _INSTEAD)), None)
    return f"{found[1]}呢" if found else ""


def wanted_more(text: str) -> More | None:
    if len(text) > SHORT:
        return None
    return next((more for more, words in _MORE_PATTERNS.items() if words.fullmatch(text)), None)


def names_only(said: Said) -> bool:
    """Nothing but a day, a meeting, a person: what is asked of it was said before."""
    return _THINGS.fullmatch(said.text) is not None


def thing(said: Said) -> object:
    """The person or branch that is named, as a reading has it; None for anything else."""
    person = next((name.person for name in said.values(NAME)), None)
    return person.name if person is not None else said.branch_name(default=said.first(BRANCH) is not None)


def asked_again(said: Said, before: Said) -> str | None:
    """The question before with what is named now in its place; None where something else is said, too."""
    if not names_only(said):
        return None
    question, ending = before.text, ""
    for found in _SIDE_BY_SIDE.finditer(said.text):
        question, whether = _with(question, said.marks.plain(found[0]), found[1] or found[2] or found[0])
        ending = ending or whether
    return before.marks.plain(question) + ending


def _with(question: str, words: str, thing: str) -> tuple[str, str]:
    """The thing stands where one of its kind stood, else in front; and 吗, where the word that asked is gone."""
    kind = next(kind for kind in _KINDS if re.fullmatch(kind, thing))
    for place in _PLACES.get(kind, (kind,)):
        text, changed = re.subn(place, lambda _: words, question, count=1)
        if changed:
            return text, "吗" if place.startswith(_WHICH) else ""
    return words + question, ""
