"""What teaches whether a sentence tells the same kind of matter twice (bot/language/choice/twice.py): which parting reads it right."""

from collections.abc import Iterator, Sequence
from concurrent.futures import ProcessPoolExecutor
from pathlib import Path

from bot.language.choice import twice
from bot.language.intents import Reading
from bot.language.marking.items import as_items
from bot.language.marking.said import Said
from bot.language.slots.fills import OF_ITEMS, fill
from bot.language.understand import weigher
from bot.language.weighed.dictation import with_its_pauses
from bot.language.weighed.weighing import Noticed
from learning.examples import CORPORA, WAITING, comparable, lines, names, reader
from learning.tables import Lesson, Made, learnt

FACT, FAINT = 0.2, 0.05
AT_FIRST_SIGHT, A_PARTING = 4, 2
"""Few messages tell of two, and each counts so much more."""


def lessons(corpus: str, whole: Said, meant: Sequence[Reading]) -> Iterator[Lesson]:
    """Of the messages that are about one kind of matter, where that is known for what it is."""
    weigh = weigher(whole)
    weights = weigh(whole.text)
    intent = max(weights, key=weights.__getitem__)
    said = as_items(whole.in_its_mood()) if intent in OF_ITEMS else whole.in_its_mood()
    if (
        not meant
        or {one.intent for one in meant} - {*twice.alike(intent)}
        or not twice.may_be_twice(said, intent)
    ):
        return
    as_one, right = fill(said, intent), comparable(meant)
    yield _lesson(corpus, twice.at_first_sight(said, intent, as_one), AT_FIRST_SIGHT if meant[1:] else 0)
    ways = list(twice.ways(said, intent, weigh))
    exact = [way for way in ways if comparable(way.readings) == right]
    if exact or not meant[1:] or comparable(as_one) == right:
        for way in ways:
            yield _lesson(corpus, twice.noticed(said, intent, as_one, way), A_PARTING if way in exact else 0)
    else:
        first_of_three = (way for way in ways if _is_a_beginning(way, right))
        yield from (_lesson(corpus, twice.noticed(said, intent, as_one, way), 1) for way in first_of_three)


def _is_a_beginning(way: twice.Way, right: Sequence[str]) -> bool:
    """Of three matters it parts one from the others."""
    return len(way.readings) < len(right) and set(comparable(way.parts[0].readings)) <= set(right)


def _lesson(corpus: str, noticed: Noticed, for_two: int) -> Lesson:
    words, facts = noticed
    return Lesson(corpus, tuple(words), tuple(facts), twice.TWICE if for_two else twice.ONCE, for_two or 1)


def _of_a_corpus(path: Path) -> list[Lesson]:
    return [
        one
        for line in lines(path.stem, path.parent)
        for one in lessons(
            path.stem, with_its_pauses(reader().marked(line.text, line.speaker, line.at)), line.readings
        )
    ]


def _corpora() -> list[Path]:
    """Those in twice/ teach nothing else."""
    common = (CORPORA / f"{name}.jsonl" for name in names() if not name.startswith(WAITING))
    return [*common, *sorted((CORPORA / "twice").glob("*.jsonl"))]


def tables() -> Made:
    with ProcessPoolExecutor() as both:
        taught = [one for each in both.map(_of_a_corpus, _corpora()) for one in each]
    yield twice.TABLE, learnt(taught, FACT, FAINT, only=twice.TWICE)
