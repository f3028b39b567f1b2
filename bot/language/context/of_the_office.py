"""除了三支部; 八支部党课讲稿问题反弹了; 异议部分成立: rarer things that the organ committee says [decision 88]."""

import re
from collections.abc import Callable, Sequence

from bot.domain.permissions import may_rank
from bot.language.intents import Intent, Reading
from bot.language.marking.branches import ALL, OWN
from bot.language.marking.marks import BRANCH, DAY, EVENT, NAME, PART, PERIOD
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_SOME = f"(?:{BRANCH}(?:[、和跟到至]?{BRANCH})*)"
_BEGINS, _ENDS = "(?:^|(?<=[，。 ]))(?:那|就|再|先|把)*", "[了吧]*(?=[，。 ]|$)"
_SPARES = phrase(
    f"除了?(?!.*[还也])(?P<but>{_SOME})|{_BEGINS}(?:不查|去掉)(?P<some>{_SOME}){_ENDS}"
    f"|(?P<too>{_SOME})(?:除外|[就先]*不用?[查去]|删掉|去掉|不要){_ENDS}"
)
_ADDS = phrase(
    f"{_BEGINS}(?:还?加上?|还有|[还也]要?查)(?P<some>{_SOME}){_ENDS}|(?P<too>{_SOME})也(?:要查?|查|加上?){_ENDS}"
)
_EXCHANGES = phrase(f"(?P<some>{BRANCH})[改换]成(?P<too>{BRANCH})")
_ONLY_THESE = phrase(
    f"(?:不对|[，。 ])*(?:[只就]查|(?<=[，。 ])是(?!不)|改[成为])[^，。]*(?:支部|{BRANCH})[吧。]*"
)


def _named(said: Said, how: re.Pattern[str], *parts: str) -> list[str]:
    found = (one[part] or "" for one in how.finditer(said.text) for part in parts or how.groupindex)
    return [one for one in said.part("".join(found)).values(BRANCH) if one not in (ALL, OWN)]


def spared(said: Said) -> list[str]:
    """启动四季度检查，除了三支部: where no other branch is named."""
    gone = _named(said, _SPARES)
    return gone if set(said.values(BRANCH)) <= {*gone, ALL} else []


def scope(said: Said, known: Sequence[str], named: Callable[[], Sequence[str]]) -> list[str]:
    """The branches to be inspected, where `known` were to be; none where the words are no such change."""
    if _ONLY_THESE.fullmatch(said.text):
        return [*named()]
    gone = [*_named(said, _SPARES), *_named(said, _EXCHANGES, "some")]
    more = [*_named(said, _ADDS), *_named(said, _EXCHANGES, "too")]
    return list(dict.fromkeys(one for one in (*known, *more) if one not in gone)) if gone or more else []


_ITS_PROBLEM = f"(?P<which>{BRANCH}[^，。]{{2,12}}?)的?问题"
_TELLING = 4
_GRADE = "(?:一般|较重|严重)"
_AGAIN = phrase(f"{_ITS_PROBLEM}(?:回头看)?又?(?:反弹|回潮|犯)了。?")
_NOT_AGAIN = phrase("^[^，。；：]*(?:回头看|复查)[^，。]{0,4}，?没有?(?:反弹|回潮|再犯)。?$")
_REGRADED = phrase(f"{_ITS_PROBLEM}(?:不算{_GRADE}，)?(?:[算按]|[改定降升][成为])(?P<how>{_GRADE})[算吧]?。?")


def of_one_that_is_known(said: Said) -> tuple[str, str]:
    """What it is called, and the same message in words that point at a problem on record."""
    again, regraded = _AGAIN.fullmatch(said.text), _REGRADED.fullmatch(said.text)
    found = again or regraded
    if found is None:
        return "", ""
    told = f"改为{regraded['how']}" if regraded else "回头看又反弹了"
    return said.marks.plain(found["which"][1:]), said.marks.plain(f"{found['which']}那条{told}")


def is_called(called: str, problem: str) -> bool:
    """流动党员那个, of 流动党员未按期联系."""
    return called[:_TELLING] in problem or called[-_TELLING:] in problem


def has_not_come_back(said: Said) -> bool:
    return said.has(_NOT_AGAIN) and not said.asks


_IN_PART = phrase(
    f"(?:异议部分成立|同意.{{0,3}}异议|异议成立)，[^，。]{{0,4}}[改降][成为到](?P<how>{_GRADE})。?$"
)


def upheld_in_part(words: str) -> str:
    """How grave it is then."""
    found = _IN_PART.search(words)
    return found["how"] if found else ""


_NOT_THAT_ONE, _EVERY = f"不(?:是(?:只要)?|[只光止]是?要?){BRANCH}的?", "(?:全部|所有|全院|各)"
_ALL_INSTEAD = phrase(f"{_NOT_THAT_ONE}[，。 ].*{_EVERY}|{_EVERY}.*[，。 ]{_NOT_THAT_ONE}。?$")
_AND_NOT_THAT_ONE = phrase(f"[，。 ]{_NOT_THAT_ONE}。?$")
_OF_SOME = phrase(f"{BRANCH}|{NAME}|[我咱他她]|组|批")


def wants_all_instead(said: Said) -> bool:
    return said.has(_ALL_INSTEAD) or (said.first(BRANCH) == ALL and said.has(_AND_NOT_THAT_ONE))


def is_of_his_own(said: Said) -> bool:
    """Or of some branch or people in particular."""
    return said.has(_OF_SOME)


_IS_TO_HOLD = phrase("请(?:各|所有)[^，。催没未]*(?:组织|开展|召开)[^催没未]*")
_THEIR_SESSION = phrase(f"(?:^|[，。 ]){BRANCH}(?:{DAY}|{PERIOD}|{PART}|的)*{EVENT}")


def is_for_all_branches(said: Said, read: Sequence[Reading]) -> bool:
    """请各支部下周五组织学习…; 各支部明天的学习取消: a notice, and neither a reminder nor of his own branch."""
    if len(read) != 1 or set(said.values(BRANCH)) != {ALL} or not may_rank(said.speaker):
        return False
    if read[0].intent is Intent.NOTIFY:
        is_ahead = read[0].slots.get("date", "") > str(said.today) and "前" not in said.text
        return is_ahead and _IS_TO_HOLD.fullmatch(said.words) is not None
    return read[0].intent in (Intent.CANCEL_MEETING, Intent.MOVE_MEETING) and said.has(_THEIR_SESSION)
