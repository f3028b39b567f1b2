"""What teaches the gists (bot/language/exactly/gists.py): their own examples, and all other messages as having none."""

from collections.abc import Iterator, Mapping
from dataclasses import replace
from functools import cache
from pathlib import Path

from bot.language.exactly import gists
from bot.language.marking.said import Said
from bot.language.understand import Reader
from learning import cards, house, ways
from learning.tables import Lesson


@cache
def examples() -> Mapping[str, str]:
    """The gist of each message."""
    return _of(*sorted((house.HERE / "gists").glob("*.tsv")))


def _of(*files: Path) -> Mapping[str, str]:
    rows = (line.split("\t") for file in files for line in file.read_text(encoding="utf-8").splitlines())
    return {text: gist for gist, text in rows}


def lessons(at_home: Reader) -> Iterator[Lesson]:
    """With what is said to a card: a correction must never be taken for a question."""
    to_cards = {text: gists.NOTHING for _, how, text, _ in cards.sayings() if how in ("amend", "answer")}
    promised = _of(house.HERE / "gists" / "dialogs.tsv")
    for text, gist in {**to_cards, **examples()}.items():
        taught = lesson("house", at_home.whole(text, ways.SECRETARY, ways.WEDNESDAY), gist)
        yield replace(taught, counts=house.SURELY) if text in promised else taught


def lesson(corpus: str, said: Said, gist: str = gists.NOTHING) -> Lesson:
    words, facts = gists.noticed(said)
    return Lesson(corpus, tuple(words), tuple(facts), gist)
