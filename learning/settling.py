"""Weights for what a message is to what waits (bot/language/cards/settling.py).

python -m learning.settling    what they would be worth for people nobody has met: each part of the corpora is
                               judged by weights made from the others

Besides the messages that answered a card, every corpus teaches what is a matter of its own and what is only talk.
"""

import hashlib
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from concurrent.futures import ProcessPoolExecutor
from dataclasses import dataclass
from datetime import datetime
from functools import cache
from itertools import chain

from bot.domain.people import Person
from bot.ground.almanac import load_calendar
from bot.language.cards import settling
from bot.language.intents import Intent, Settles, Waiting
from bot.language.understand import Reader
from bot.language.weighed.weighing import Noticed, Table
from bot.standards import shipped_standard
from learning import cards, house
from learning.examples import WAITING, Line, lines, names, roster
from learning.tables import Lesson, Made, learnt

FACT, FAINT = 0.18, 0.07
BORROWED = 0.25
"""What a message from another corpus counts beside one that was really said to a card."""
PARTS = 5


@dataclass(frozen=True)
class Example:
    id: str
    found: Noticed
    kind: Settles
    weight: float
    text: str
    waiting: Waiting


def examples() -> list[Example]:
    with ProcessPoolExecutor() as both:
        return [*_said_at_home(), *chain.from_iterable(both.map(_of_a_corpus, names()))]


def _of_a_corpus(name: str) -> list[Example]:
    reads = Reader(roster(), load_calendar(), shipped_standard())
    if not name.startswith(WAITING):
        return [one for line in lines(name) if (one := _borrowed(reads, line)) is not None]
    return [
        _of_line(reads, one, one.waiting, Settles(one.settles), 1.0) for one in lines(name) if one.waiting
    ]


@cache
def _waited(but: Intent, *, asks: bool) -> list[Waiting]:
    """The cards of all other matters, and where that `asks` their questions too."""
    each = (line.waiting for name in names() if name.startswith(WAITING) for line in _lines(name))
    return [one for one in each if one and one.readings[0].intent is not but and (asks or not one.question)]


@cache
def _lines(name: str) -> list[Line]:
    return list(lines(name))


def _said_at_home() -> Iterator[Example]:
    """What many hands wrote as answers to a few cards of the house."""
    at_home, who = Reader(house.roster(), load_calendar(), shipped_standard()), cards.speaker()
    for id_, settles, text, waiting in cards.sayings():
        yield _example(at_home, id_, text, who, cards.AT, waiting, Settles(settles), 1.0)


def _borrowed(reads: Reader, line: Line) -> Example | None:
    """A message of another corpus, as if a card had waited that has nothing to do with it."""
    intent = line.readings[0].intent if line.readings else Intent.OTHER
    kind = {Intent.OTHER: Settles.ASIDE, Intent.CONFIRM: Settles.CONFIRM, Intent.CANCEL: Settles.CANCEL}.get(
        intent, Settles.NEW
    )
    if intent in (Intent.AMEND, Intent.REVOKE, Intent.REFUSE_SECRET):
        return None
    fitting = _waited(intent, asks=kind not in (Settles.CONFIRM, Settles.CANCEL))
    return _of_line(reads, line, fitting[_chance(line.id) % len(fitting)], kind, BORROWED)


def _of_line(reads: Reader, line: Line, waiting: Waiting, kind: Settles, weight: float) -> Example:
    return _example(reads, line.id, line.text, line.speaker, line.at, waiting, kind, weight)


def _example(
    reads: Reader,
    id_: str,
    text: str,
    speaker: Person,
    at: datetime,
    waiting: Waiting,
    kind: Settles,
    weight: float,
) -> Example:
    said, understanding = reads.marked(text, speaker, at), reads.read(text, speaker, at)
    found = settling.noticed(text, said, understanding, waiting)
    return Example(id_, found, kind, weight, text, waiting)


def _chance(text: str) -> int:
    """Always the same for the same text."""
    return int.from_bytes(hashlib.sha256(text.encode()).digest()[:6])


def packed(taught: Iterable[Example]) -> bytes:
    lessons = [
        Lesson(one.id, tuple(one.found[0]), tuple(one.found[1]), one.kind.value, one.weight) for one in taught
    ]
    return learnt(lessons, FACT, FAINT)


def tables() -> Made:
    yield settling.TABLE, packed(examples())


def judged(taught: Sequence[Example]) -> Iterator[tuple[Example, Settles]]:
    """Every message that was said to a card, by weights that have not seen its part."""
    for part in range(PARTS):
        apart = [one for one in taught if one.weight == 1 and _chance(one.id) % PARTS == part]
        ids = {one.id for one in apart}
        table = Table(packed(one for one in taught if one.id not in ids))
        for one in apart:
            yield one, settling.decided(table, one.found, one.waiting)


def _report(results: Sequence[tuple[Example, Settles]]) -> None:
    right = sum(one.kind is got for one, got in results)
    meant = {Settles.ASIDE, Settles.NEW, Settles.CANCEL}
    wrong = [(one, got) for one, got in results if one.kind in meant and got in settling.CHANGES]
    print(
        f"{len(results)} messages, settled right {right / len(results):.1%}, changes nobody meant {len(wrong)}"
    )
    for kind in Settles:
        counts = Counter(got for one, got in results if one.kind is kind)
        print(f"  {kind:8}" + "".join(f"{counts[got]:6}" for got in Settles))
    for one, got in wrong:
        print(f"  {one.kind} → {got}: {one.text}")


if __name__ == "__main__":
    _report(list(judged(examples())))
