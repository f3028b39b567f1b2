"""除了三支部; 八支部党课讲稿问题反弹了; 异议部分成立: rarer things that the organ committee says [decision 88]."""

from collections.abc import Sequence

from bot.language.marking.branches import ALL, OWN
from bot.language.marking.marks import BRANCH
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_SOME = f"(?:{BRANCH}[、和跟]?)+"
_SPARED = phrase(f"除了?({_SOME})|({_SOME})(?:除外|[以之]外|[就先]*不用?[查去])|(?:不查|去掉)({_SOME})")
_AS_WELL = phrase("[再还]?加上?|还有|也查")


def scope(said: Said, known: Sequence[str], named: Sequence[str]) -> list[str]:
    """The branches to be inspected, where `known` were to be and these are `named`; none where the words do not tell."""
    spared = [one for found in _SPARED.findall(said.text) for one in said.part("".join(found)).values(BRANCH)]
    if spared:
        return [one for one in known if one not in spared]
    others = [one for one in named if one not in (ALL, OWN)]
    return list(dict.fromkeys([*known, *others])) if others and said.has(_AS_WELL) else others


def spares_some(said: Said) -> bool:
    return said.has(_SPARED)


_ITS_PROBLEM = f"(?P<which>{BRANCH}[^，。]{{2,12}}?)的?问题"
_GRADE = "(?:一般|较重|严重)"
_AGAIN = phrase(f"{_ITS_PROBLEM}(?:回头看)?又?(?:反弹|回潮|犯)了。?")
_NOT_AGAIN = phrase("(?:回头看|复查)[^，。]{0,4}，?没有?(?:反弹|回潮|再犯)。?$")
_REGRADED = phrase(f"{_ITS_PROBLEM}(?:不算{_GRADE}，)?(?:[算按]|[改定降升][成为])(?P<how>{_GRADE})[算吧]?。?")


def of_one_that_is_known(said: Said) -> str:
    """The same in words that point at a problem on record; empty where it may be a new one."""
    if again := _AGAIN.fullmatch(said.text):
        return said.marks.plain(f"{again['which']}那条回头看又反弹了")
    regraded = _REGRADED.fullmatch(said.text)
    return said.marks.plain(f"{regraded['which']}那条改为{regraded['how']}") if regraded else ""


def has_not_come_back(said: Said) -> bool:
    return said.has(_NOT_AGAIN) and not said.asks


_IN_PART = phrase(
    f"(?:异议部分成立|同意.{{0,3}}异议|异议成立)，[^，。]{{0,4}}[改降][成为到](?P<how>{_GRADE})。?$"
)


def upheld_in_part(words: str) -> str:
    """How grave it is then."""
    found = _IN_PART.search(words)
    return found["how"] if found else ""
