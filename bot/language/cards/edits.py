"""The things that may be otherwise on a card after a message, each with what it could be now and what speaks for that.

The rules have laid the message over the card before (card_changes.py); what they made of it is one of the things that speak.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from bot.domain.activity import Reason
from bot.language.cards.mentions import SOMEBODY, TAKES, Mention, mentions, people
from bot.language.cards.roll import THERE, names_on, part_of, parts_of, reason_of
from bot.language.intents import Intent, Reading, Slots
from bot.language.marking import away
from bot.language.marking.marks import BRANCH, EVENT, NAME
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.weighed.sifting import CORRECTS
from bot.language.weighed.weighing import Noticed, lettered, pieces

_CLAUSE = phrase("[^，。；：！？~/… \n]+")
_NO = "(?:不是|不算|不叫|哪[是有]|[别莫甭不][给他她人家我]*[算写记按能]|怎么[能给]?[算写记成]|[没未无])"
_TOLD = {
    "leave": phrase(away.LEAVE),
    "absent": phrase(away.ABSENT),
    "late": phrase(f"{away.LATE}|来得晚|才[到来进]"),
    "why": phrase(away.REASON),
    "there": phrase("[来到去在][了的]|参加[了的]|在场|到场|赶[上回到]|回来|[坐全]程?在|按时|准[时点]|交了"),
    "off": phrase("[去拿划删撤][掉了]|不用|[写记弄搞挑]错|冤枉"),
    "too": phrase("也|还有|加上?|添|漏"),
    "stays": phrase("没错|不[动变]|留着|照旧|对的|确实"),
}
_DENIED = phrase(f"{_NO}[^，。]{{0,3}}$")
_OF_ALL = phrase("都|均|俩|两[个条场家件]|一起|一块|全")
_HE = phrase("(?<!其)[他她]|人家|俩")
IN_WORDS = ("topic", "place")


@dataclass(frozen=True)
class Scene:
    """One reading of a card: as it is `shown`, and as the `rules` have it after the message. `beside`: the others of that card."""

    said: Said
    shown: Reading
    rules: Slots
    wanted: Sequence[str]
    beside: Sequence[Reading]
    place: int

    @cached_property
    def text(self) -> str:
        """With a small letter for the people whom the card names."""
        known = {*names_on(self.shown.slots), *map(str, self.shown.slots.values())}
        return "".join(
            "n"
            if letter == "N" and not known.isdisjoint(one.name for one in self.said.marks.value(mark).people)
            else letter
            for letter, mark in zip(lettered(self.said.text), self.said.text, strict=True)
        )

    @cached_property
    def clauses(self) -> list[tuple[int, int]]:
        return [found.span() for found in _CLAUSE.finditer(self.said.text)]

    def clause_at(self, place: int) -> int:
        return next(at for at, (_, end) in enumerate(self.clauses) if place < end)

    def clause(self, at: int) -> str:
        return self.text[slice(*self.clauses[at])] if 0 <= at < len(self.clauses) else ""


@dataclass(frozen=True, slots=True)
class Alternative:
    value: Any
    noticed: Noticed


def values(scene: Scene, slot: str, now: Slots) -> list[Alternative]:
    """The new values that one slot might have. `now`: the card with what has been decided so far."""
    old, by_rules = scene.shown.slots.get(slot), scene.rules.get(slot)
    kind = TAKES[scene.shown.intent].get(slot)
    named = mentions(scene.said, kind, scene.shown) if kind is not None else []
    new = [one for one in named if one.value != old]
    if by_rules not in (None, old, *(one.value for one in new)) and not isinstance(by_rules, list):
        new.append(Mention(by_rules, _where_it_stands(scene.said, str(by_rules)) if slot in IN_WORDS else ()))
    return [Alternative(one.value, _of_a_value(scene, slot, one, named, now)) for one in new]


def _where_it_stands(said: Said, words: str) -> tuple[tuple[int, int], ...]:
    starts = [
        at for at in range(len(said.text)) if said.marks.plain(said.text[at : at + 3]).startswith(words[:2])
    ]
    ends = (
        end
        for at in starts[:1]
        for end in range(len(said.text), at, -1)
        if said.marks.plain(said.text[at:end]) in words
    )
    end = next(ends, None)
    return ((starts[0], end),) if end is not None and _CLAUSE.match(said.text, starts[0]) else ()


def _of_a_value(scene: Scene, slot: str, one: Mention, named: Sequence[Mention], now: Slots) -> Noticed:
    old, by_rules = scene.shown.slots.get(slot), scene.rules.get(slot)
    around = [word for place in one.places for word in _around(scene, *place)]
    taken = "takes it" if by_rules == one.value else "keeps" if by_rules == old else "takes another"
    elsewhere = [name for name, value in scene.rules.items() if value == one.value and name != slot]
    evidence = [
        f"rules {taken} {bool(one.places)}",
        f"rules {taken} {min(len(scene.clauses), 4)}",
        f"on the card {old is not None}",
        f"asked for {slot in scene.wanted} {bool(scene.wanted)}",
        *(f"rules have it as {name}" for name in elsewhere),
        *_among(scene, one, named, old),
        *_fitting(slot, one.value, scene.shown.slots, now),
        *_of_which(scene, one, taken),
    ]
    beside = [word for place in one.places[-2:] for word in _beside(scene.text, *place)]
    if slot in IN_WORDS:
        around += [f"={word}" for word in pieces(f"^{one.value}$", 2)]
    if not one.places:
        around = [f"*{word}" for word in pieces(scene.text, 2)]
    words = [*around, *(f"{slot}{word}" for word in around)]
    facts = [
        f"{scene.shown.intent} {slot}",
        *evidence,
        *beside,
        *(f"{slot} {fact}" for fact in (*evidence, *beside)),
    ]
    return list(dict.fromkeys(words)), list(dict.fromkeys(facts))


def _around(scene: Scene, begin: int, end: int) -> list[str]:
    """The words of its clause before and behind it, and those at the edge of the clauses beside that."""
    at = scene.clause_at(begin)
    first, last = scene.clauses[at]
    sides = {
        "<": scene.text[max(first, begin - 8) : begin],
        ">": scene.text[end : min(last, end + 8)],
        "«": scene.clause(at - 1)[-5:],
        "»": scene.clause(at + 1)[:5],
    }
    return [f"{side}{piece}" for side, words in sides.items() for piece in pieces(words, 2)]


def _beside(text: str, begin: int, end: int) -> list[str]:
    before, behind = f"^{text[:begin]}", f"{text[end:]}$"
    return [word for size in (1, 2, 3) for word in (f"{before[-size:]}_", f"_{behind[:size]}")]


def _among(scene: Scene, one: Mention, named: Sequence[Mention], old: object) -> Iterator[str]:
    """How it stands to the others of its kind."""
    if not one.places:
        yield f"beside others {bool(named)}"
        return
    text, last = scene.said.text, one.places[-1][1]
    others = [other for other in named if other is not one and other.value != old]
    later = [other.places[-1][0] for other in others if other.places[-1][0] > last]
    yield f"others {min(len(others), 2)} later {bool(later)}"
    yield f"named {min(len(one.places), 3)} {bool(others)}"
    yield f"corrected {bool(later) and CORRECTS.search(text, last, min(later)) is not None}"
    yield f"denied {_DENIED.search(text, 0, one.places[-1][0]) is not None}"
    yield f"in the last clause {scene.clause_at(one.places[-1][0]) == len(scene.clauses) - 1}"
    for other in (other for other in named if other.value == old):
        yield f"the old one is named {other.places[0][0] < last} {_DENIED.search(text, 0, other.places[0][0]) is not None}"
        yield from (f"old {word}" for word in _beside(scene.text, *other.places[0])[:4])


def _fitting(slot: str, value: object, shown: Slots, now: Slots) -> Iterator[str]:
    """Whether the heads add up with it."""
    old = shown.get(slot)
    if not isinstance(value, int) or slot in ("minutes", "days"):
        return
    yield f"off by {max(-3, min(3, value - old))}" if isinstance(old, int) else f"small {value < 4}"
    yield from (f"as {name} is" for name in ("due", "present", "group") if shown.get(name) == value)
    counted = {**now, slot: value}
    heads = [
        len(one) if isinstance(one, list) else one
        for one in (counted.get(name, 0) for name in ("present", "leave", "absent"))
    ]
    if slot in ("due", "present", "leave", "absent") and all(isinstance(one, int) for one in heads):
        yield f"adds up {sum(heads) == counted.get('due')}"


def _of_which(scene: Scene, one: Mention, taken: str) -> Iterator[str]:
    """Of several matters on one card: whether this is the one that is spoken of there."""
    if not scene.beside:
        return
    upto = scene.clauses[scene.clause_at(one.places[-1][0])][1] if one.places else len(scene.text)
    before = scene.said.part(scene.said.text[:upto])
    own, *others = (_last_named(before, card, scene) for card in (scene.shown, *scene.beside))
    named = "neither" if max(own, *others) < 0 else "this" if own >= max(others) else "another"
    of_all = _OF_ALL.search(scene.said.words) is not None
    yield f"of several {named} {of_all}"
    yield f"of several {named} {of_all} {min(scene.place, 1)} {taken}"
    yield from (
        f"of several {min(scene.place, 1)} {word}"
        for word in re.findall("第.|前|后|头|上面|下面", before.words)
    )


def _last_named(said: Said, card: Reading, scene: Scene) -> int:
    """Where its meeting, branch, group, person or words were named last, as far as they are its own; below zero if nowhere."""
    cards = [one for one in (scene.shown, *scene.beside) if one is not card]
    own = {
        name: value
        for name, value in card.slots.items()
        if all(one.slots.get(name) != value for one in cards)
    }
    fault = [pair for pair in pieces(str(own.get("text", "")), 2) if len(pair) == 2]
    fault = [pair for pair in fault if all(pair not in one.slots.get("text", "") for one in cards)]
    places = [-1]
    for found in re.finditer(f"{EVENT}|{BRANCH}|{NAME}|.党?小?组", said.text):
        one = said.part(found[0])
        named = (one.event_code(), one.first(BRANCH), one.group(), *(person.name for person in one.known()))
        if any(own.get(name) in named for name in ("event", "branch", "group", "name") if name in own):
            places.append(len(said.marks.plain(said.text[: found.start()])))
    return max(*places, -1, *(said.words.rfind(pair) for pair in fault))


# ---------------------------------------------------------------------- people


def concerned(scene: Scene) -> list[Mention]:
    """Those who are named, and those on the card, of whom a pronoun may speak."""
    named = people(scene.said, scene.shown)
    others = dict.fromkeys([*names_on(scene.shown.slots), *names_on(scene.rules)])
    silent = [Mention(name, ()) for name in others if all(one.value != name for one in named)]
    return [*named, *silent] if parts_of(scene.shown) else []


def parts(scene: Scene, one: Mention) -> list[Alternative]:
    """There, late, on leave or absent; on the list or not."""
    old, by_rules = part_of(scene.shown.slots, one.value), part_of(scene.rules, one.value)
    own = _clauses_of(scene, one)
    how = "silent" if not one.places else "himself" if one.value == scene.said.speaker.name else "named"
    told = [word for at in own for word in _told(scene.said.text[slice(*scene.clauses[at])])]
    words = [
        *(word for place in one.places for word in _around(scene, *place) if word[0] in "<>"),
        *(f"{'+' if one.places else '*'}{piece}" for at in own for piece in pieces(scene.clause(at), 2)),
    ]
    others = [other for other in people(scene.said, scene.shown) if other.value != one.value]
    evidence = [
        f"{how} was {old}",
        f"{how} rules {by_rules}",
        f"was {old} rules {by_rules}",
        *(f"{how} told {word}" for word in told),
        *(f"was {old} told {word}" for word in told),
        *(
            f"{how} last told {word}"
            for word in [word for word in told if word.split()[0] in _PARTS][-1:] or ["nothing"]
        ),
        *(f"{how} asked for {slot}" for slot in scene.wanted),
        f"{how} was {old} of {min(2, len(names_on(scene.shown.slots)))} pronoun {any(_HE.search(scene.clause(at)) for at in own)}",
        *(
            f"{how} was {old} another takes it"
            for other in others
            if old != THERE == part_of(scene.shown.slots, other.value)
        ),
        *(word for place in one.places for word in _beside(scene.text, *place)),
        *_among(
            scene, one, [one, *(other for other in others if other.value != scene.said.speaker.name)], None
        ),
        *_of_which(scene, one, str(by_rules != old)),
    ]
    # to be on no list is to have come to a meeting, and not to have come to a service
    card = "" if scene.shown.intent is Intent.LOG_MEETING else scene.shown.intent.value

    def option(part: str) -> Alternative:
        """What speaks for this part, and what speaks for any that he has already."""
        stays = "stays" if part == old else "changes"
        both = (f"{card}{part}", stays)
        facts = [
            f"{how} {stays} rules {part == by_rules}",
            *(f"{of} {fact}" for of in both for fact in evidence),
        ]
        crossed = [f"{of}{word}" for word in words for of in both]
        return Alternative(part, (list(dict.fromkeys(crossed)), list(dict.fromkeys(facts))))

    return [option(part) for part in parts_of(scene.shown)]


_PARTS = ("leave", "absent", "late", "there")


def _clauses_of(scene: Scene, one: Mention) -> list[int]:
    """Those that name him, and those behind them up to the next name; of who is not named those before any name."""
    own, his = [], not one.places
    for at, (begin, end) in enumerate(scene.clauses):
        if any(begin <= place < end for place, _ in one.places):
            his = True
        elif re.search(NAME, scene.said.text[begin:end]) or (
            one.places and SOMEBODY.match(scene.said.text, begin) and _told(scene.said.text[begin:end])
        ):
            his = False
        own += [at] if his else []
    return own


def _told(clause: str) -> list[str]:
    """What a clause says of attendance, in its order, and whether it is denied."""
    found = sorted((one.start(), name) for name, words in _TOLD.items() for one in words.finditer(clause))
    return [f"{name} {_DENIED.search(clause, 0, at) is None}" for at, name in found]


NO_REASON = "-"


def reasons(scene: Scene, one: Mention | None) -> list[Alternative]:
    """Why somebody is on leave; of a card of leave, where nobody is given."""
    old, by_rules = (
        (reason_of(slots, one.value) if one is not None else slots.get("reason")) or NO_REASON
        for slots in (scene.shown.slots, scene.rules)
    )
    own = _clauses_of(scene, one) if one is not None else range(len(scene.clauses))
    clauses = [scene.said.text[slice(*scene.clauses[at])] for at in own]
    named = [
        (why.value, _DENIED.search(clause, 0, found.start()) is None)
        for clause in clauses
        if (found := _TOLD["why"].search(clause)) and (why := away.reason(clause))
    ]
    meant = [why for why, so in named if so]
    words = [piece for at in own for piece in pieces(scene.clause(at), 2)]
    anywhere = (away.reason(scene.said.text[slice(*span)]) for span in scene.clauses)
    before = [why.value for why in anywhere if why is not None and why.value not in meant]

    def option(why: str) -> Alternative:
        facts: Mapping[str, object] = {
            "was, rules": (why == old, why == by_rules),
            "meant, was": (why in meant, why == old, bool(meant)),
            "last": (meant[-1:] == [why], why == old, len(set(meant))),
            "denied": ((why, False) in named, why == old),
            "elsewhere": (why in before, bool(meant), old == NO_REASON),
            why: (why in meant, tuple(sorted(set(meant))), why == by_rules),
            "several": (bool(scene.beside), _OF_ALL.search(scene.said.words) is not None, why == old),
        }
        crossed = [f"{of}?{word}" for word in words for of in (why, why == old)]
        return Alternative(
            why, (list(dict.fromkeys(crossed)), [f"why {name} {fact}" for name, fact in facts.items()])
        )

    return [option(why) for why in (NO_REASON, *(one.value for one in Reason))]
