"""What is said amid a conversation, by the people of the sandbox: most of it was said to it, and labelled afterwards."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime
from functools import cache
from pathlib import Path

from bot.domain.people import Person
from bot.ground.almanac import load_calendar
from bot.ground.clock import ZONE
from bot.language.intents import Intent
from bot.language.understand import Reader
from bot.standards import shipped_standard
from learning import house

NAME = "conversations"


@dataclass(frozen=True)
class Saying:
    intent: Intent
    gist: str
    speaker: Person
    at: datetime
    text: str


@cache
def reader() -> Reader:
    return Reader(house.roster(house.SAMPLE), load_calendar(), shipped_standard())


def of_one_matter(file: Path = house.SAMPLE / "one.tsv") -> Iterator[Saying]:
    for intent, gist, who, at, text in _rows(file):
        yield Saying(
            Intent(intent), gist, _person(who), datetime.fromisoformat(at).replace(tzinfo=ZONE), text
        )


def of_two_matters() -> Iterator[tuple[Person, str]]:
    """With a sign where the second begins."""
    return ((_person(who), text) for who, text in _rows(house.SAMPLE / "two.tsv"))


def _person(name: str) -> Person:
    return house.roster(house.SAMPLE).named(name)[0]


def _rows(file: Path) -> Iterator[list[str]]:
    return (line.split("\t") for line in file.read_text(encoding="utf-8").splitlines())
