"""赵磊、李娜和我都到了; 参会人员：…; 我和赵磊开了个支委会: a meeting told by who came to it, and not by who did not [decision 81]."""

import re
from dataclasses import dataclass

from bot.domain.people import Person
from bot.language.marking import away
from bot.language.marking.marks import DAY, EVENT, NAME, NUMBER, PART, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.headcount import EVERYONE, REST

_ONE = f"(?:{NAME}(?:同志)?|我(?![们的组])(?:自己|本人)?)"
_LIST = f"(?P<who>{_ONE}(?:(?:[、和跟与及同 ]|，?还有|以及|，?加上?)?{_ONE}){{0,40}})"
_AFTER_ITS_LABEL = _LIST.replace("[、", "[，、")
"""Commas do not end it there."""
_SO_MANY = f"(?:[我他她]们|这|共)?(?:{NUMBER}|几)?[个位名]?(?:人|同志|支委)?"
_WHEN = f"(?:{DAY}|{PART}|{TIME}|那天|当时|这次)*"
_BEGINS, _ENDS = "(?:^|(?<=[，。；：！ \n]))", "[啊呀哈的]?(?=$|[，。；！ \n])"
_CAME = " ?(?:[到来]了|(?:去了|在)(?! )|在场|到[会场]了?|参[加会]了?|出席了?|到)"
_WITH_HIM = f"我[、和跟与]{NAME}.?{NAME}|(?:{NAME}[、和跟 ]?){{2,40}}(?:和|跟|还有|，?加上?)我"
"""Nobody who reports a meeting lists himself among those who stayed away from it, without saying so."""
_WAYS = (
    phrase(
        f"(?:{_BEGINS}|(?<={EVENT})){_WHEN}(?:(?P<only>就|只有)|是|有)?{_LIST}{_SO_MANY}{_WHEN}(?P<too>也)?(?:都|全|均|其实|是)*{_CAME}{_ENDS}"
    ),
    phrase(
        f"(?:{_BEGINS}|(?<={EVENT}))(?:{DAY}|这次|实际)?(?:参[加会]|到[会场]|出席|与会|[到来]了?(?=的))(?:的?(?:人员?|同志|党员)|的)?(?P<label>[有是：]+ ?|(?<=[人员]) ?|(?<=[会席加]) ?(?={NAME}.?{NAME}.?{NAME})){_AFTER_ITS_LABEL}{_SO_MANY}{_ENDS}"
    ),
    phrase(f"{_BEGINS}{_WHEN}{_LIST}{_SO_MANY}{_WHEN}(?:一[起块]儿?)?(?:开了?|碰头开了)个?(?={EVENT})"),
    phrase(
        f"(?:{_BEGINS}|(?<={EVENT})){_WHEN}(?P<only>就|只)?[来到]了(?={_ONE}.?{_ONE}){_LIST}{_SO_MANY}{_ENDS}"
    ),
    phrase(
        f"^(?:[^，。：假缺没]*{EVENT}了?(?:[，。 ]|(?=就|只有)))?(?P<only>就|只有)?(?={_WITH_HIM}){_LIST}(?:(?:我们|这|共)?{NUMBER}[个位名]?人?)?。?$"
    ),
)
_GOES_ON_OF_HIM = phrase(
    f"[，。； ][^，。；{NAME[1:-1]}]*(?:{away.LEAVE}|{away.LATE}|{away.ABSENT}|{away.REASON}|[走离])"
)
"""李强来了，又请假走了"""
_A_LIST_OF_THOSE_AWAY = phrase(
    f"(?:除[了去开]?|[缺差少]了?|(?:(?<![^，。； ])请假|缺席|没[来到去])的?[是有]?)[： ]?(?:{_ONE}[、，和跟 ]*)*$"
)
_HIMSELF = phrase("(?<![帮给替])我(?!们)")
_OF_ANYBODY_AWAY = phrase(f"{away.LEAVE}|{away.ABSENT}|[缺差]|应到|实到|{NUMBER}[个位名]?人")


@dataclass(frozen=True, slots=True)
class ThoseThere:
    """`is_a_roll`: they are listed as who came, and there is no word of anybody's being away. `beside`: who is named otherwise.

    `is_complete`: as in minutes, where whoever writes them would have listed himself. `are_all`: nobody else came, however few they are.
    """

    people: tuple[Person, ...] = ()
    is_a_roll: bool = False
    is_complete: bool = False
    beside: tuple[Person, ...] = ()
    are_all: bool = False


def those_there(said: Said) -> ThoseThere:
    """Who is said to have come in so many words, and of whom nothing else is said."""
    if said.asks or not re.search(NAME, said.text):
        return ThoseThere()
    rest, lists = said.text, list[re.Match[str]]()
    for way in _WAYS:
        found = [one for one in way.finditer(rest) if not _is_half_of_it(one) and not _is_excepted(one)]
        for one in found:
            rest = rest.replace(one[0], "，", 1)
        lists += found
    named = "".join(one["who"] for one in lists)
    people = [*said.part(named).known(), *([said.speaker] if "我" in named else [])]
    others = said.part(rest)
    spoken_of = others.known() if _OF_ANYBODY_AWAY.search(rest) or away.reason(others.words) else []
    only_more = all(one.groupdict().get("too") for one in lists)
    tells_more = any(others.has(words) for words in (_OF_ANYBODY_AWAY, EVERYONE, REST))
    are_known = len(said.part(named).known()) == len(re.findall(NAME, named))
    return ThoseThere(
        tuple(dict.fromkeys(one for one in people if one not in spoken_of)),
        are_known and not (only_more or tells_more or spoken_of),
        any(one.groupdict().get("label") not in (None, "有", "是") for one in lists),
        (*others.known(), *[said.speaker] * others.has(_HIMSELF)),
        any(_is_all_who_came(one) for one in lists),
    )


def _is_all_who_came(came: re.Match[str]) -> bool:
    """Under a label, behind 就, or with nothing else in the message."""
    is_an_answer = came.re.pattern in (_WAYS[3].pattern, _WAYS[4].pattern) and came.start() == 0
    return is_an_answer or any(came.groupdict().get(name) is not None for name in ("label", "only"))


def _is_excepted(came: re.Match[str]) -> bool:
    """除了刘洋 张明都来了: he stands in the list of those who did not."""
    return _A_LIST_OF_THOSE_AWAY.search(came.string, 0, came.start("who")) is not None


def _is_half_of_it(came: re.Match[str]) -> bool:
    more = _GOES_ON_OF_HIM.match(came.string, came.end())
    return more is not None and not re.search("其[余他它]|别|剩|[没无]有?人", more[0])


_BEFORE_A_BRACKET = phrase(f"({NAME})(?=(?:、{NAME})+（(?![都均]))")


def before_a_bracket(said: Said) -> list[str]:
    """All of a row of names but the one that it stands behind."""
    return [one.name for one in said.part("".join(_BEFORE_A_BRACKET.findall(said.text))).known()]


_OF_LATENESS = phrase(f"{away.LATE}|[迟晚]|[后才半][来到]|赶[来到]")


def is_of_lateness(said: Said) -> bool:
    return said.has(_OF_LATENESS)


_HE_TOO = phrase(f"{_LIST}也(?:一起)?(?:[去来到]|参加)了。?")


def only_says_who_took_part(said: Said) -> bool:
    """于到也去了"""
    return _HE_TOO.fullmatch(said.text) is not None
