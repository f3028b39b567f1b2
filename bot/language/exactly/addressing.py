"""Whom words are for: people by their names, or the branch, its committee, the leaders, a group."""

from collections.abc import Iterator
from dataclasses import dataclass
from itertools import accumulate

from bot.language.intents import Slots
from bot.language.marking.marks import NAME
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.weighed.relays import Stretch, are_in_a_row, of_an_addressee, weight
from bot.language.weighed.weighing import Noticed, shown

TO = "to"
"""The slot that says to whom: all, committee, leaders, inspectors, or those of `group` or `names`."""
PASSED_ON, INSPECTORS, ALL = "passed_on", "inspectors", "all"

_SEVERAL = phrase(
    "(?P<leaders>(?:各位?|[两俩三几][个位]?)党?小?组长们?|(?:党?小)?组长[们俩])"
    "|(?P<committee>(?:各位?|全体|[几四五][个位])?(?:支委(?!会)们?|支委会的同志|班子(?:成员)?)|委员们|(?:各位?|[几四五][个位])委员)"
    "|(?P<group>(?:[我咱俺]们?|本)?(?:第?[一二三四五1-5]|[我咱俺]们?|本|全)党?小?组(?![长会织])(?:的?(?:同志们?|每个人|人|全体(?:同志|党员)?))?|小?组[里员内]们?)"
    "|(?P<all>大家伙?儿?|大伙儿?|全支部(?:的?(?:同志|党员|人))?|(?:支部)?(?:全体|所有|各位)(?:人|党员|同志)?|全员|每[个一]位?(?:人|党员)|群发|同志们|党员们"
    "|支部的?(?:人|党员|同志)|发[个条]通知)"
)
_NAME = phrase(NAME)


@dataclass(frozen=True, slots=True)
class Named:
    """Somebody, or several by one word: `to` is as the slot has it."""

    place: Stretch
    to: str
    name: str = ""


@dataclass(frozen=True, slots=True)
class Addressed:
    """Those who are to hear it, where they are named, and how much speaks for that."""

    slots: Slots
    place: Stretch
    weight: float


def all_named(said: Said) -> list[Named]:
    """In their order. 两位组长 are several, though 组长 alone is a name."""
    starts = [0, *accumulate(len(said.marks.plain(one)) for one in said.text)]
    several = [
        Named(Stretch(_at(starts, one.start()), _at(starts, one.end() - 1) + 1), str(one.lastgroup))
        for one in _SEVERAL.finditer(said.marks.plain(said.text))
        if said.speaker.offices or (one.lastgroup == ALL and not said.speaker.roles)
    ]
    people = [
        Named(Stretch(*one.span()), PASSED_ON, person.name)
        for one in _NAME.finditer(said.text)
        if (person := said.marks.value(one[0]).person) not in (None, said.speaker)
        if not any(other.place.start <= one.start() < other.place.end for other in several)
    ]
    return sorted([*several, *people], key=lambda one: one.place.start)


def _at(starts: list[int], in_words: int) -> int:
    """Where a character of the plain words stands in the marked ones."""
    return next(at for at, start in enumerate(starts) if start > in_words) - 1


def lettered(said: Said) -> str:
    """A blank is a pause like any other."""
    return shown(said).replace(" ", "，")


def noticed(said: Said) -> Iterator[tuple[Named, Noticed]]:
    named = all_named(said)
    text = lettered(said) if named else ""
    for one in named:
        others = [other.place for other in named if other is not one]
        yield one, of_an_addressee(text, one.place, others, f"{one.to} {bool(said.speaker.offices)}")


def addressed(said: Said) -> Addressed | None:
    """The likeliest, with those who are named in a row with him; None where nobody is named."""
    weighed = [(weight(seen), one) for one, seen in noticed(said)]
    if not weighed:
        return None
    most, best = max(weighed, key=lambda one: one[0])
    if best.to != PASSED_ON:
        group = said.part(said.text[best.place.start : best.place.end]).group() or said.speaker.group
        return Addressed({TO: best.to, **({"group": group} if best.to == "group" else {})}, best.place, most)
    row = _in_a_row(said, best, [one for _, one in weighed if one.to == PASSED_ON])
    names = list(dict.fromkeys(one.name for one in row))
    return Addressed({TO: PASSED_ON, "names": names}, Stretch(row[0].place.start, row[-1].place.end), most)


def _in_a_row(said: Said, best: Named, people: list[Named]) -> list[Named]:
    rows = [people[:1]]
    for one in people[1:]:
        if are_in_a_row(lettered(said), rows[-1][-1].place.end, one.place.start):
            rows[-1].append(one)
        else:
            rows.append([one])
    return next(row for row in rows if best in row)
