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
NOBODY, MEANT = "-", "+"
A_THURSDAY = datetime(2026, 12, 17, 12, tzinfo=ZONE)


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


def of_one_matter(*files: Path) -> Iterator[Saying]:
    """Of the house's own, where no file is given: amid a conversation, and at its beginning."""
    files = files or (house.SAMPLE / "one.tsv", house.SAMPLE / "first.tsv")
    for intent, gist, who, at, text in (row for file in files for row in house.rows(file)):
        yield Saying(
            Intent(intent), gist, _person(who), datetime.fromisoformat(at).replace(tzinfo=ZONE), text
        )


def of_two_matters() -> Iterator[tuple[Person, str]]:
    """With a sign where the second begins."""
    return ((_person(who), text) for who, text in house.rows(house.SAMPLE / "two.tsv"))


def meant_or_mentioned() -> Iterator[Saying]:
    """Messages with the words of a deed. One that only mentions it is about nothing."""
    for file in sorted((house.HERE / "earnest").glob("*.tsv")):
        for who, sign, deed, text in house.rows(file):
            yield Saying(Intent(deed) if sign == MEANT else Intent.OTHER, "", _person(who), A_THURSDAY, text)


def _person(name: str) -> Person:
    return house.roster(house.SAMPLE).named(name)[0]


def words_passed_on() -> Iterator[tuple[Person, str, str]]:
    """Who speaks, to whom it is to go (NOBODY, if it only sounds so), and the message with {n:those words} marked."""
    for file in sorted((house.HERE / "relays").glob("*.tsv")):
        yield from ((_person(who), to, text) for who, to, text in house.rows(file))
