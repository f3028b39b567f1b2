"""除了三支部; 八支部党课讲稿问题反弹了; 异议部分成立: rarer things that the organ committee says [decision 88]."""

import re
from collections.abc import Callable, Sequence

from bot.language.marking.branches import ALL, OWN
from bot.language.marking.marks import BRANCH
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_SOME = f"(?:{BRANCH}(?:[、和跟到至]?{BRANCH})*)"
_SPARES = f"(?:除了?|不查|去掉)(?P<but>{_SOME})(?:[以之]?外)?|(?P<spared>{_SOME})(?:除外|[就先]*不用?[查去]了?|删掉|去掉|不要了?)"
_ALL_BUT = phrase(f"[^{BRANCH[1:-1]}]*?(?:{_SPARES})[^{BRANCH[1:-1]}]*")
_CHANGE = phrase(
    f"(?:不对|[，。 ])*(?:{_SPARES}|(?:[再还]?加上?|还有)(?P<more>{_SOME})|(?P<too>{_SOME})也[要查]+|"
    f"(?P<only>[只就]查.+(?:支部|{BRANCH}))|(?P<old>{BRANCH})[改换]成(?P<new>{BRANCH}))[吧。]*"
)


def _named(said: Said, found: re.Match[str], *parts: str) -> list[str]:
    told = said.part("".join(found.groupdict().get(one) or "" for one in parts))
    return [one for one in told.values(BRANCH) if one not in (ALL, OWN)]


def spared(said: Said) -> list[str]:
    """启动四季度检查，除了三支部: where no other branch is named."""
    found = _ALL_BUT.fullmatch(said.text)
    return _named(said, found, "but", "spared") if found else []


def scope(said: Said, known: Sequence[str], named: Callable[[], Sequence[str]]) -> list[str]:
    """The branches to be inspected, where `known` were to be; none where the words are no such change."""
    found = _CHANGE.fullmatch(said.text)
    if found is None:
        return []
    if found["only"]:
        return [*named()]
    gone = _named(said, found, "but", "spared", "old")
    kept = (one for one in known if one not in gone)
    return list(dict.fromkeys([*kept, *_named(said, found, "more", "too", "new")]))


_ITS_PROBLEM = f"(?P<which>{BRANCH}[^，。]{{2,12}}?)的?问题"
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


def has_not_come_back(said: Said) -> bool:
    return said.has(_NOT_AGAIN) and not said.asks


_IN_PART = phrase(
    f"(?:异议部分成立|同意.{{0,3}}异议|异议成立)，[^，。]{{0,4}}[改降][成为到](?P<how>{_GRADE})。?$"
)


def upheld_in_part(words: str) -> str:
    """How grave it is then."""
    found = _IN_PART.search(words)
    return found["how"] if found else ""
