"""The corpora: what people said, with the reading a person would give it, and what waited for them at that moment."""

import json
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from decimal import Decimal
from functools import cache
from pathlib import Path
from typing import Any
from zlib import crc32

from bot.documents.roster import read_roster
from bot.domain.people import Person, Roster
from bot.ground.almanac import load_calendar
from bot.ground.clock import ZONE
from bot.language.intents import SOFT, Choice, Intent, Reading, Waiting
from bot.language.marking.said import Said
from bot.language.slots.fills import FILLS, prepared
from bot.language.understand import Reader
from bot.standards import shipped_standard

CORPORA = Path(__file__).parent / "corpora"
ROSTER = CORPORA / "roster-a.xlsx"
WAITING = "waiting"
"""Corpora of what was said while something waited begin so."""


@dataclass(frozen=True)
class Line:
    """One message of a corpus."""

    id: str
    speaker: Person
    at: datetime
    text: str
    readings: tuple[Reading, ...]
    waiting: Waiting | None
    settles: str
    unclear: bool
    """Whether a person would ask back, too."""


@cache
def roster() -> Roster:
    return read_roster(ROSTER).roster


@cache
def reader() -> Reader:
    return Reader(roster(), load_calendar(), shipped_standard())


def lines(name: str, folder: Path = CORPORA) -> Iterator[Line]:
    for line in (folder / f"{name}.jsonl").read_text(encoding="utf-8").splitlines():
        yield _line(json.loads(line))


def names() -> list[str]:
    return sorted(path.stem for path in CORPORA.glob("*.jsonl"))


def waiting_of(given: Mapping[str, Any]) -> Waiting:
    """As `fivestar parse --batch` takes it."""
    choices = tuple(Choice(str(label)) for label in given.get("choices") or ())
    return Waiting(tuple(map(_reading, given["readings"])), str(given.get("question") or ""), choices)


def _line(row: Mapping[str, Any]) -> Line:
    people, gold = roster(), row["gold"]
    return Line(
        id=row["id"],
        speaker=people.person(row["as"]) or people.named(row["as"])[0],
        at=datetime.fromisoformat(row["at"]).replace(tzinfo=ZONE),
        text=row["text"],
        readings=tuple(map(_reading, gold["readings"])),
        waiting=waiting_of(row["waiting"]) if "waiting" in row else None,
        settles=gold.get("settles", ""),
        unclear=bool(gold.get("question")),
    )


def _reading(given: Mapping[str, Any]) -> Reading:
    return Reading(Intent(given["intent"]), given["slots"])


def by_the_rules(said: Said, intent: Intent) -> Sequence[Reading]:
    """Filled without the table of rivals, for those that are made before it."""
    return FILLS[intent](prepared(said, intent)) if intent in FILLS else ()


def lot(text: str, among: int) -> int:
    """Always the same for the same words, so that a new line in a corpus changes nothing for the others."""
    return crc32(text.encode()) % among


def comparable(readings: Sequence[Reading]) -> list[str]:
    return sorted(
        json.dumps([one.intent, {k: _plain(v) for k, v in sorted(one.slots.items()) if k not in SOFT}])
        for one in readings
    )


def _plain(value: object) -> object:
    """Names have no order, 2 points are 2.0, and the words for an item are as free as a topic."""
    if isinstance(value, list):
        return sorted(json.dumps(one, sort_keys=True) for one in value)
    if isinstance(value, dict) and "text" in value:
        return "in words"
    return float(value) if isinstance(value, int | Decimal) else value
