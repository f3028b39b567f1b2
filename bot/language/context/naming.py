"""方浩那个, 签到表, 九支部的, 十六呢: where a message names a branch, or something that lies before the speaker.

What lies before him is few and known, so half a name or two characters of a problem tell which is meant.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date
from enum import Enum, auto

from bot.domain.people import Office, Person, Roster
from bot.language.marking.branches import ALL, OWN
from bot.language.marking.items import as_items
from bot.language.marking.marks import BRANCH, EVENT, ITEM, NAME, NUMBER
from bot.language.marking.numbers import CHINESE, small
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.text.likeness import telling_pairs


class Sort(Enum):
    VERIFICATION = auto()
    EXTENSION = auto()
    OBJECTION = auto()
    LEAVE = auto()
    OUR_PROBLEM = auto()


@dataclass(frozen=True, slots=True)
class Thing:
    """`key` is a problem's number, or the name of who asks for leave."""

    sort: Sort
    key: str
    people: tuple[Person, ...] = ()
    branch: str = ""
    text: str = ""
    day: date | None = None


@dataclass(frozen=True, slots=True)
class Naming:
    """A stretch of the plain words, and what it names."""

    start: int
    end: int
    thing: Thing | None = None
    branch: str = ""


def places(said: Said, marks_of: str) -> Iterator[tuple[int, int, str]]:
    """Where the marks of a class stand in the plain words."""
    for found in re.finditer(marks_of, said.text):
        start = len(said.marks.plain(said.text[: found.start()]))
        yield start, start + len(said.marks.plain(found[0])), found[0]


def branches_in(said: Said) -> list[Naming]:
    return [
        Naming(start, end, branch=name)
        for start, end, mark in places(said, BRANCH)
        if (name := said.marks.value(mark)) not in (ALL, OWN)
    ]


_A_NUMBER = phrase(
    rf"(?<![{CHINESE}\d.周期拜月万统唯之少个])第?([{CHINESE}]{{1,3}}|\d{{1,2}})"
    r"(?=$|[，。！？、 ]|[的呢嘞咧捏啊吧哈也那和跟都先换不]|(?<![一二三四])是|了(?!$)|现在|眼下|照样|台账|查[完好]|到底|能?给)"
)
_THEIRS = "(?:书记)?(?:(?:[他她]们|那个)?支部|[他她]们|那[儿边里]儿?|家)"


def loosely(said: Said, roster: Roster) -> list[Naming]:
    """Also by a number alone, or by their secretary: where it is known that branches are spoken of."""
    found = branches_in(said)
    numbers = (
        Naming(one.start(), one.end(), branch=name)
        for one in _A_NUMBER.finditer(said.words)
        if (name := said.branches.called(one[1]))
    )
    more = [one for one in (*numbers, *by_secretary(said.words, roster)) if not _overlaps(one, found)]
    return sorted([*found, *more], key=lambda one: one.start)


def by_secretary(words: str, roster: Roster) -> Iterator[Naming]:
    """方浩他们, 祝慧敏那边"""
    for person in roster.named_in(words):
        if Office.SECRETARY in person.offices:
            for found in re.finditer(f"{person.name}{_THEIRS}", words):
                yield Naming(found.start(), found.end(), branch=person.branch)


def things_in(said: Said, things: Sequence[Thing]) -> list[Naming]:
    """In the order of the words. A name counts more than a word of a problem."""
    by_person = (one for one in _by_person(said.words, things) if not _is_part_of_a_longer_name(said, one))
    found = [*_by_number(said, things), *by_person]
    for branch in branches_in(said):
        theirs = [one for one in things if one.branch == branch.branch]
        found += [Naming(branch.start, branch.end, one) for one in theirs if len(theirs) == 1]
    taken = [*found, *branches_in(said)]
    taken += [
        Naming(*place[:2]) for place in places(said, EVENT) if not _THAT_ONE.match(said.words, place[1])
    ]
    taken += [Naming(*found.span()) for found in _A_PART_PLAYED.finditer(said.words)]
    by_words = [one for one in _by_words(said.words, things) if not _overlaps(one, taken)]
    by_words = [] if said.has(_UNKNOWN_BRANCH) or said.has(_TO_CHAIR) else by_words
    return sorted([*found, *by_words], key=lambda one: one.start)


_THAT_ONE = phrase("[那这][个条]|的(?:问题|事)")
"""党课那条 is a problem, 党课 a meeting."""
_TO_CHAIR = phrase(f"{EVENT}[^，。]{{0,8}}主持(?!人)")
"""明天学习让赵磊主持 is not of the minutes that no chairman has signed."""
_A_PART_PLAYED = phrase("主持的|[做作]的?记录")
_UNKNOWN_BRANCH = phrase(f"(?:{NUMBER}|[{CHINESE}])党?支部")
_RULED_BY_NUMBER = phrase(
    rf"(?<![{CHINESE}\d])([{CHINESE}]{{1,3}}|\d{{1,2}})号(?=(?:[、和跟]?\d{{1,2}}号)*[也都]?(?:不[行中成过]|[过退行中]|打回|可以|没(?:啥|什么)?(?:问题|毛病)))"
)
"""一号过了二号不行: beside a problem, no day."""
_NO_NUMBER = phrase("[到至月]$")


def _by_number(said: Said, things: Sequence[Thing]) -> Iterator[Naming]:
    with_items = as_items(said)
    named = {(start, end): with_items.marks.value(mark) for start, end, mark in places(with_items, ITEM)}
    for found in _RULED_BY_NUMBER.finditer(said.words) if named else ():
        if not any(start <= found.start() < end for start, end in named):
            named[found.span()] = (small(found[1]),)
    for (start, end), numbers in named.items():
        if not _NO_NUMBER.search(said.words, 0, start):
            yield from (Naming(start, end, one) for one in things if one.key in map(str, numbers))


def _by_person(words: str, things: Sequence[Thing]) -> Iterator[Naming]:
    for thing in things:
        others = {
            name
            for one in things
            for person in one.people
            if person not in thing.people
            for name in _called(person)
        }
        names = [name for person in thing.people for name in _called(person) if name not in others]
        for found in re.finditer("|".join(names), words) if names else ():
            yield Naming(found.start(), found.end(), thing)


def _is_part_of_a_longer_name(said: Said, one: Naming) -> bool:
    """张明 in 张明远"""
    around = (
        said.marks.value(mark)
        for start, end, mark in places(said, NAME)
        if start <= one.start < one.end <= end
    )
    his = [person.name for person in one.thing.people] if one.thing else []
    return any(it.person and it.words == it.person.name and it.words not in his for it in around)


def _called(person: Person) -> list[str]:
    """上官雨晴, 雨晴, 上官, 小方, 方书记"""
    name = person.name
    surname = name[: 2 if len(name) > 3 else 1]
    short = [name[-2:]] * (len(name) > 2) + [surname] * (len(surname) > 1)
    titled = [f"{surname}书记"] * bool(
        person.roles or person.offices & {Office.SECRETARY, Office.DEPUTY_SECRETARY}
    )
    return [name, *short, f"老{surname}", f"小{surname}", *titled]


def _by_words(words: str, things: Sequence[Thing]) -> Iterator[Naming]:
    for thing in things:
        others = [one.text for one in things if one.key != thing.key]
        own = telling_pairs(thing.text, others)
        covered = "".join(
            "x" if words[max(0, at - 1) : at + 1] in own or words[at : at + 2] in own else " "
            for at in range(len(words))
        )
        yield from (Naming(found.start(), found.end(), thing) for found in re.finditer("x+", covered))


def _overlaps(one: Naming, others: Sequence[Naming]) -> bool:
    return any(one.start < other.end and other.start < one.end for other in others)
