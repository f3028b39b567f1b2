"""Which part each name, or each day, plays in a little story [decision 111, 112].

Of those who are named when a record is put right, most have only granted the leave or brought word of it; of the days
named when a leave shifts, most belong to its reason. The weights are made by learning/cast.py.
"""

import re
from collections.abc import Iterator, Sequence
from enum import StrEnum

from bot.language.marking.marks import DAY, NAME, NUMBER
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.weighed.weighing import Noticed, lettered, pieces, shipped, speaks_for

CONCERNED, HOW, BOUNDS = "concerned", "concerned_how", "bounds"
LONGEST, NEAR, FAR = 90, 6, 12


class Recorded(StrEnum):
    """How somebody is to stand in a record; the last three are said to a card that shows others."""

    LEAVE = "leave"
    ABSENT = "absent"
    LATE = "late"
    THERE = "names"
    OFF = "off"
    INSTEAD = "instead"
    TOO = "too"


class Bound(StrEnum):
    FIRST = "first"
    LAST = "last"
    BACK = "back"  # at work: the day before is the last
    NONE = "none"


_AND = "[、和跟与及]|还有"
_ROW_BEFORE, _ROW_BEHIND = (
    phrase("(?:N(?:同志)?(?:[、和与及]|还有)){1,6}$"),
    phrase(f"(?:同志)?(?:(?:{_AND})N(?:同志)?){{0,6}}"),
)
_HE = phrase("(?<!其)[他她]")
_CLAUSE_ENDS = phrase("[，。；！？ /]")


def around(before: str, behind: str, kind: str) -> Iterator[str]:
    """What stands beside a mark counts by its place; what stands further off, by its side."""
    before, behind = f"^{before}", f"{behind}$"
    its_own = behind.split(kind)[0][:FAR]
    yield from (f"{before[-size:]}_" for size in (1, 2, 3))
    yield from (f"_{behind[:size]}" for size in (1, 2, 3))
    yield f"{before[-1]}_{behind[0]}"
    yield from (f"<{one}" for one in pieces(before.split(kind)[-1][-NEAR:], 2))
    yield from (f">{one}" for one in pieces(its_own, 2))
    yield from (f"»{one}" for one in pieces(_CLAUSE_ENDS.split(behind)[0][:NEAR], 1))


def people(said: Said) -> dict[str, list[int]]:
    """Where each is named; under his words, if it is not known who he is."""
    places: dict[str, list[int]] = {}
    for found in re.finditer(NAME, said.text):
        named = said.marks.value(found[0])
        places.setdefault(named.person.name if named.person else named.words, []).append(found.start())
    return places


def _beside_him(text: str, places: Sequence[int]) -> list[str]:
    """Those in a row are looked at as one."""
    words: list[str] = []
    for at in places:
        row = _ROW_BEHIND.match(text, at + 1)
        behind = row[0] if row and not row[0].startswith("跟") else ""
        words += around(_ROW_BEFORE.sub("", text[:at]), text[at + 1 + len(behind) :], "N")
    return words


def of_one_named(said: Said, places: Sequence[int]) -> Noticed:
    text, named = lettered(said.text), said.marks.value(said.text[places[0]])
    is_first = "N" not in text[: places[0]]
    its_end = text[places[-1] + 1 :].partition("N")[2]
    has_an_office = named.person is not None and bool(named.person.offices)
    by_name = named.person is not None and named.person.name in named.words
    others = min(len(people(said)) - 1, 2)
    words = [
        *_beside_him(text, places),
        *(f"…{one}" for one in pieces(its_end[:FAR], 1)),
        *(f"≪{one}" for one in pieces(text[: places[0]].rpartition("N")[0][-NEAR:], 1)),
    ]
    facts = [
        f"first {is_first} {others} {_HE.search(text) is not None}",
        f"last {'N' not in text[places[-1] + 1 :]} {others}",
        f"office {has_an_office} {others}",
        f"by name {by_name}",
        f"times {min(len(places), 2)}",
    ]
    return list(dict.fromkeys(words)), facts


def of_how_he_stands(said: Said, places: Sequence[int]) -> Noticed:
    """The verdict often comes at the end, far from his name."""
    text = lettered(said.text)
    words = [
        *_beside_him(text, places),
        *pieces(text[places[0] + 1 :], 2),
        *(f"{one}$" for one in pieces(text[-NEAR:], 2)),
    ]
    return list(dict.fromkeys(words)), []


def concern(said: Said) -> dict[str, float]:
    """Of everybody who is named, how much speaks for it that his record is to change."""
    return {who: speaks_for(CONCERNED, of_one_named(said, at)) for who, at in people(said).items()}


def how_he_stands(said: Said, who: str) -> dict[Recorded, float]:
    weights = shipped(HOW).weighed(*of_how_he_stands(said, people(said)[who]))
    return {Recorded(name): weight for name, weight in weights.items()}


_A_DAY = phrase(f"{DAY}|{NUMBER}(?=[到至~-](?:{DAY}|{NUMBER}))|(?<={NUMBER}[到至~-]|{DAY}[到至~-]){NUMBER}")


def days(said: Said) -> list[int]:
    """Where days are named; in 23到27 they are bare numbers."""
    return [found.start() for found in _A_DAY.finditer(said.text)]


def of_a_day(said: Said, at: int, last: Bound) -> Noticed:
    """`last`: what the day before it is."""
    text, places = list(lettered(said.text)), days(said)
    for one in places:
        text[one] = "D"
    before, behind = "".join(text[:at]), "".join(text[at + 1 :])
    words = [
        *around(before, behind, "D"),
        *(f"…{one}" for one in pieces(behind.partition("D")[2][:NEAR], 1)),
        *(f"≪{one}" for one in pieces(before[:-NEAR][-FAR:], 1)),
        f"{behind[-2:]}$",
        f"{last}…",
        f"{last} {min(len(before.rpartition('D')[2]) // 3, 3)}",
    ]
    place = places.index(at)
    return list(dict.fromkeys(words)), [
        f"place {min(place, 2)} {min(len(places) - place - 1, 2)}",
        f"after {last}",
    ]


def bounds(said: Said) -> Iterator[tuple[int, Bound, float]]:
    """The place of each day, what it is, and how much speaks for that."""
    last = Bound.NONE
    for at in days(said):
        weights = shipped(BOUNDS).weighed(*of_a_day(said, at, last))
        last = Bound(max(weights, key=weights.__getitem__))
        yield at, last, weights[last]
