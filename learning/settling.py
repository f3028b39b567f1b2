"""Weights for what a message is to what waits (bot/language/cards/settling.py).

    python -m learning.settling            writes the weights
    python -m learning.settling --judge    what they would be worth for people nobody has met: each part of the
                                           corpora is judged by weights made from the others

Besides the messages that answered a card, every corpus teaches what is a matter of its own and what is only talk.
"""

import argparse
import hashlib
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime

from bot.domain.people import Person
from bot.ground.almanac import load_calendar
from bot.language.cards import settling
from bot.language.intents import Intent, Settles, Waiting
from bot.language.understand import Reader
from bot.language.weighed.weighing import Noticed, Table
from bot.standards import shipped_standard
from learning import cards, house
from learning.examples import CORPORA, WAITING, Line, lines, names, reader
from learning.further import made_from, write
from learning.tables import Lesson, learnt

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
    said_to_cards = [line for name in names() if name.startswith(WAITING) for line in lines(name)]
    found = [
        _of_line(line, line.waiting, Settles(line.settles), 1.0) for line in said_to_cards if line.waiting
    ]
    found += _said_at_home()
    waited = [line.waiting for line in said_to_cards if line.waiting]
    for name in names():
        if not name.startswith(WAITING):
            found += [one for line in lines(name) if (one := _borrowed(line, waited)) is not None]
    return found


def _said_at_home() -> Iterator[Example]:
    """What many hands wrote as answers to a few cards of the house."""
    at_home, who = Reader(house.roster(), load_calendar(), shipped_standard()), cards.speaker()
    for id_, settles, text, waiting in cards.sayings():
        yield _example(at_home, id_, text, who, cards.AT, waiting, Settles(settles), 1.0)


def _borrowed(line: Line, waited: Sequence[Waiting]) -> Example | None:
    """A message of another corpus, as if a card had waited that has nothing to do with it."""
    intent = line.readings[0].intent if line.readings else Intent.OTHER
    kind = {Intent.OTHER: Settles.ASIDE, Intent.CONFIRM: Settles.CONFIRM, Intent.CANCEL: Settles.CANCEL}.get(
        intent, Settles.NEW
    )
    if intent in (Intent.AMEND, Intent.REVOKE, Intent.REFUSE_SECRET):
        return None
    fitting = [card for card in waited if card.readings[0].intent is not intent]
    if kind in (Settles.CONFIRM, Settles.CANCEL):
        fitting = [card for card in fitting if not card.question]
    return _of_line(line, fitting[_chance(line.id) % len(fitting)], kind, BORROWED)


def _of_line(line: Line, waiting: Waiting, kind: Settles, weight: float) -> Example:
    return _example(reader(), line.id, line.text, line.speaker, line.at, waiting, kind, weight)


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
    return learnt(lessons, FACT, fingerprint(), FAINT)


def fingerprint() -> str:
    corpora = [*sorted(CORPORA.glob("*.jsonl")), *sorted(cards.HERE.glob("*.tsv"))]
    return made_from(corpora, (settling.__file__, __file__, cards.__file__))


def judged(taught: Sequence[Example]) -> Iterator[tuple[Example, Settles]]:
    """Every message that was said to a card, by weights that have not seen its part."""
    for part in range(PARTS):
        apart = [one for one in taught if one.weight == 1 and _chance(one.id) % PARTS == part]
        ids = {one.id for one in apart}
        table = Table(packed(one for one in taught if one.id not in ids))
        for one in apart:
            yield one, settling.decided(table, one.found, one.waiting)


def main() -> None:
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("--judge", action="store_true")
    taught = examples()
    if parser.parse_args().judge:
        _report(list(judged(taught)))
    else:
        write(settling.TABLE, packed(taught))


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
    main()
