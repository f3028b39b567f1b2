"""The days, lengths, people, meetings and items that a sentence names, and whether a reading holds them (sifting.py)."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any

from bot.domain.activity import Event
from bot.language.intents import Intent, Reading
from bot.language.marking.days import Tense
from bot.language.marking.marks import ANY_MARK, MarkKind, kind_of
from bot.language.marking.said import Said
from bot.language.weighed.deeds import DEEDS, Deed

LONGEST, MOST = 160, 8
"""A longer sentence, or one with more of a kind, is a list or a document."""
_K = MarkKind
NEEDED = frozenset({_K.ITEM, _K.BRANCH, _K.NUMBER, _K.TIME})
"""One of these that is named alone is of the matter. A day, a length or a name may be of something else."""
SHORT = 7
"""So few characters tell of nothing else."""


@dataclass(frozen=True, slots=True, eq=False)
class Rival:
    """One value, and all the places at which it is named."""

    kind: MarkKind
    value: Any
    places: tuple[int, ...]


def rivals(said: Said, intent: Intent) -> list[list[Rival]]:
    """Kind by kind, in the order in which they are first named."""
    deed = DEEDS.get(intent)
    if deed is None or len(said.text) > LONGEST:
        return []
    named: dict[MarkKind, dict[object, list[int]]] = {}
    for mark in ANY_MARK.finditer(said.text):
        if (kind := kind_of(mark[0])) in deed.kinds:
            named.setdefault(kind, {}).setdefault(_same(said, mark[0], deed), []).append(mark.start())
    return [
        [Rival(kind, said.marks.value(said.text[at[0]]), tuple(at)) for at in values.values()]
        for kind, values in named.items()
        if 1 < len(values) <= MOST or (len(values) == 1 and kind not in NEEDED and len(said.text) > SHORT)
    ]


def all_named(said: Said) -> list[Rival]:
    """The days, lengths, people, meetings and items of a sentence, whatever it is about."""
    return [
        Rival(kind, said.marks.value(mark[0]), (mark.start(),))
        for mark in ANY_MARK.finditer(said.text)
        if (kind := kind_of(mark[0])) in (_K.DAY, _K.EVENT, _K.PERIOD, _K.LENGTH, _K.NAME, _K.ITEM)
    ]


def _same(said: Said, mark: str, deed: Deed) -> object:
    """What two ways of naming one thing have in common."""
    value = said.marks.value(mark)
    match kind_of(mark):
        case _K.DAY:
            return value.on(said.today, deed.tense, said.calendar)
        case _K.NAME:
            return value.person.account if value.person else value.words
        case _K.EVENT:
            return value.event
        case _:
            return value


def is_in(readings: Sequence[Reading], one: Rival, said: Said) -> bool:
    """Whether a slot holds it."""
    return bool(those_in(readings, [one], said))


def those_in(readings: Sequence[Reading], named: Iterable[Rival], said: Said) -> list[Rival]:
    held = {value for reading in readings for value in _held(reading)}
    return [one for one in named if not held.isdisjoint(_forms(one, said))]


def is_in_slot(slot: str, readings: Sequence[Reading], one: Rival, said: Said) -> bool:
    return any(reading.slots[slot] in _forms(one, said) for reading in readings if slot in reading.slots)


def _held(reading: Reading) -> Iterator[object]:
    """Each value, in a form that `_forms` has too."""
    slots = reading.slots
    for name, value in slots.items():
        if name == "period":
            yield from ((value["from"], value["to"]), value["from"], value["to"])
            continue
        for one in value if isinstance(value, list) else [value]:
            plain = one.get("name") if isinstance(one, dict) else one
            yield (name.removesuffix("s"), plain) if name in _NUMBERED else plain
    if reading.intent is Intent.LOG_STUDY:
        yield Event.FRIDAY_STUDY.value
    if "from" in slots and "to" in slots:
        yield "day", (date.fromisoformat(slots["to"]) - date.fromisoformat(slots["from"])).days + 1


_NUMBERED = frozenset({"item", "items", "minutes", "days"})


def _forms(one: Rival, said: Said) -> list[object]:
    value = one.value
    match one.kind:
        case _K.DAY:
            return [str(value.on(said.today, tense, said.calendar)) for tense in Tense]
        case _K.PERIOD:
            spans = [tuple(map(str, value.span(said.today, tense))) for tense in Tense]
            return [*spans, *(last for _, last in spans)]
        case _K.LENGTH:
            return [("minute", value.minutes), ("day", value.days)]
        case _K.TIME:
            return [value.at]
        case _K.NAME:
            return [value.person.name] if value.person else []
        case _K.EVENT:
            return [value.event.value] if value.event else []
        case _K.ITEM:
            return [("item", number) for number in value]
        case _:
            return [value]
