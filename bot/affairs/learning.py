"""The unit teaches its bot: what was not understood gets its meaning, is tried, and counts from the next message on.

The shipped weights stay as they are; what is taught lies beside them (bot/language/choice/taught.py). So nothing has to be made
again after an upgrade, and nothing of an older version can spoil a newer one.
"""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import datetime

from bot.affairs.house import House
from bot.domain.people import Person, Roster, Saying
from bot.language.choice.taught import Taught, as_if_here
from bot.language.intents import Intent, Understanding
from bot.language.understand import Reader
from bot.store.sayings import KeptSaying
from bot.store.work import Work


@dataclass(frozen=True, slots=True)
class Example:
    """A sentence that the program is shipped with, and the matter it is about."""

    roster: Roster
    speaker: Person
    at: datetime
    text: str
    intent: Intent


@dataclass(frozen=True, slots=True)
class Worse:
    """A shipped example that is read right without what was taught, and wrong with it."""

    text: str
    right: Intent
    now: str


@dataclass(frozen=True, slots=True)
class Trial:
    """What was taught, each with whether it is read so; and what became of the shipped examples."""

    lessons: tuple[tuple[KeptSaying, bool], ...]
    examples: int
    worse: tuple[Worse, ...]


def tried(house: House, roster: Roster, kept: Sequence[KeptSaying], shipped: Iterable[Example]) -> Trial:
    """Read everything again with all that was taught. Takes seconds, so it is done outside any transaction."""
    taught = [one for one in kept if one.meant]
    sayings = tuple(Saying(one.text, one.meant) for one in reversed(taught))
    reader = Reader(replace(roster, sayings=sayings), house.calendar, house.standard)
    lessons = []
    for one in taught:
        said = as_if_here(one.text, roster)
        lessons.append((one, _matter(reader.read(*said)) == one.meant))
    examples = list(shipped)
    return Trial(tuple(lessons), len(examples), tuple(_worse(house, examples, roster.sayings, sayings)))


def use(work: Work, trial: Trial) -> None:
    """From the next message on, in every process."""
    work.sayings.use([one.id for one, _ in trial.lessons])
    work.audit.note("sayings_learnt", "sayings", None, [(one.text, one.meant) for one, _ in trial.lessons])


def _worse(
    house: House, shipped: Iterable[Example], before: Sequence[Saying], now: Sequence[Saying]
) -> Iterator[Worse]:
    """What is taught already, and was accepted, is not held against it again."""
    readers: dict[int, tuple[Reader, Taught, Taught]] = {}
    for one in shipped:
        if id(one.roster) not in readers:
            reader = Reader(one.roster, house.calendar, house.standard)
            old, new = (
                Taught(replace(one.roster, sayings=tuple(sayings)), reader.whole) for sayings in (before, now)
            )
            readers[id(one.roster)] = reader, old, new
        reader, old, new = readers[id(one.roster)]
        said = one.text, one.speaker, one.at
        if not new.concerns(*said):
            continue
        known = reader.read(*said)
        read = new.instead(known, *said)
        if _matter(old.instead(known, *said)) == one.intent != _matter(read):
            yield Worse(one.text, one.intent, _matter(read))


def _matter(read: Understanding) -> str:
    """The intent of a message that is about one matter."""
    intents = {reading.intent for reading in read.readings}
    return intents.pop().value if len(intents) == 1 else ""
