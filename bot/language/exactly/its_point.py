"""A few words that settle what a question is about, and for whom they do (by_its_point.py)."""

import re
from collections.abc import Callable
from dataclasses import dataclass

from bot.domain.people import Person
from bot.language.exactly.gists import GIST
from bot.language.intents import Intent, Reading
from bot.language.marking.said import Said, reading


@dataclass(frozen=True, slots=True)
class ItsPoint:
    """`words` are looked for only where the speaker `may_ask` so."""

    words: re.Pattern[str]
    may_ask: Callable[[Person], object]
    meant: Callable[[Said], Reading | None]
    may_name_one: bool = False


def anybody(_speaker: Person) -> bool:
    return True


def by_gist(intent: Intent, what: str) -> Callable[[Said], Reading]:
    return lambda _said: reading(intent, what=what, **{GIST: what})
