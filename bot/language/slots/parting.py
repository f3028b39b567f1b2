"""周三的党课补了，周五的学习也补了: the ways in which a sentence could tell the same kind of matter twice.

None of them is said to be right; that is weighed (choice/twice.py).
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from itertools import pairwise

from bot.language.marking.marks import ANY_MARK, BRANCH, DAY, EVENT, ITEM, NAME, NUMBER, PART, PERIOD, kind_of
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.weighed.matters import SEAM

MOST_CUTS = 7
SHORTEST = 2
"""So many characters a part has at least."""
_PAUSES = "，。；： \n~+、"
_I = "(?<![帮给替跟和让找])[我俺](?![们俩])"
_GROUP = f"第?{NUMBER}党?小?组"
_TOLD_APART_BY = (f"{NAME}|{_I}", f"{DAY}|{PERIOD}", EVENT, ITEM, BRANCH, _GROUP)
_ANCHORS = tuple(phrase(one) for one in _TOLD_APART_BY)
_LEADS_IN = phrase("(?:还有|另外|再|然后|[跟和与找帮替给代把另])*$")
_ENDS_A_QUESTION = phrase("(?<=[吗呢啊])(?=[^，。；？！ \n]{3})")
_ONE = (
    f"{NAME}(?:同志)?|[我俺]们?",
    f"(?:{DAY}|{PERIOD})(?:{PART})?(?:(?:的|那[次回场])?{EVENT}|的(?=[、，和跟与]))?|{EVENT}",
    ITEM,
    BRANCH,
    _GROUP,
)
_AND = "(?:[、，和跟与及同 ]|还有|以及)+"
_ROWS = tuple((phrase(f"(?:{one})(?:(?:{_AND})?(?:{one}))+"), phrase(one)) for one in _ONE)
_OF_ALL = phrase("[，。； \n][^，。； \n]{0,6}(?:都|均|一起|一并|一块|分别|各|俩)")
_HEADING = phrase("[^，。；： \n]+[，： \n](?=.{3})")
_WHEN, _WHO = f"{DAY}|{PERIOD}", f"{NAME}|[我俺]"
_LENT = ((BRANCH, f"{BRANCH}|[我咱俺]们"), (NAME, _WHO), (_WHEN, _WHEN), (EVENT, EVENT))
"""What the first part lends to the second, unless that has such a word of its own."""
_LIKEWISE = phrase(
    f"(?:那|还有|再?[把看给帮替])?(?P<new>(?:{ANY_MARK.pattern}的?)+)(?:呢|也.{{0,4}})?[，。？！ ]*"
)


@dataclass(frozen=True, slots=True)
class Parting:
    """`parts` are sentences of their own. `before` and `behind`: the words as they stand on either side of the seam."""

    how: str
    parts: tuple[str, ...]
    before: str
    behind: str


def partings(said: Said) -> Iterator[Parting]:
    yield from _rows(said)
    for place in _places(said):
        yield from _cut(said.text[:place], said.text[place:])


def _rows(said: Said) -> Iterator[Parting]:
    """我和邹健都请假; 17号、24号的都补了: the same words of each."""
    for row, one in _ROWS:
        found = next((found for found in row.finditer(said.text) if one.findall(found[0])[1:]), None)
        if found is not None:
            head, tail = said.text[: found.start()], said.text[found.end() :]
            first, *others = one.findall(found[0])
            event = "".join(re.findall(f"(?<=.){EVENT}$", others[-1]))
            parts = (f"{head}{it}{'' if re.search(EVENT, it) else event}{tail}" for it in (first, *others))
            place = found.start() + len(first)
            yield Parting("row", tuple(parts), said.text[:place], said.text[place:])


def _places(said: Said) -> list[int]:
    """At each pause; and where there is none, before another of what has been named already."""
    text = said.text
    places = {found.end() for seam in (SEAM, _ENDS_A_QUESTION) for found in seam.finditer(text)}
    for anchor in _ANCHORS:
        named = list(anchor.finditer(text))
        for one, other in pairwise(named):
            if one[0] != other[0]:
                lead = _LEADS_IN.search(text, one.end(), other.start())
                place = lead.start() if lead else other.start()
                if place > one.end() and not any(one.end() <= at <= other.start() for at in places):
                    places.add(place)
    inner = sorted(at for at in places if SHORTEST <= at <= len(text) - SHORTEST)
    return inner if len(inner) <= MOST_CUTS else [at for at in inner if text[at - 1] in "。；\n"][:MOST_CUTS]


def _cut(before: str, behind: str) -> Iterator[Parting]:
    first, second = before.rstrip(_PAUSES), behind
    if (again := _likewise(first, second)) is not None:
        yield Parting("likewise", (first, again), before, behind)
    of_all = _OF_ALL.search(second)
    firsts = {"": first, **({" with what is of all": first + second[of_all.start() :]} if of_all else {})}
    lent = {
        kind_of(found[-1][0]).name: found[-1]
        for kind, its_own in _LENT
        if not re.search(its_own, second) and (found := re.findall(kind, first))
    }
    loans = dict.fromkeys(
        [(), *(tuple(kind for kind in lent if kind != but) for but in ("", "EVENT", "DAY"))]
    )
    if (heading := _HEADING.match(first)) is not None:
        yield Parting("cut with heading", (first, heading[0] + second), before, behind)
    for tail, one in firsts.items():
        for kinds in loans:
            lead = "".join(lent[kind] for kind in kinds)
            how = " ".join(("cut", *kinds)) + tail
            yield Parting(how, (one, f"{lead}，{second}" if lead else second), before, behind)


def _likewise(first: str, second: str) -> str | None:
    """我7月几个学时，8月呢: the first once more, with what the second names."""
    found = _LIKEWISE.fullmatch(second)
    if found is None:
        return None
    for new in ANY_MARK.findall(found["new"]):
        old = next((one for one in ANY_MARK.findall(first) if kind_of(one) is kind_of(new)), None)
        if old is None:
            return None
        first = first.replace(old, new)
    return first
