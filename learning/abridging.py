"""What teaches which clauses a message is better read without (bot/language/pruning/abridging.py).

No clause is labelled: every cut of every message is read, and is right where the message's own label comes of it.
"""

import re
from collections.abc import Iterable, Sequence
from concurrent.futures import ProcessPoolExecutor
from dataclasses import dataclass
from datetime import datetime
from functools import cache
from itertools import chain
from pathlib import Path

from bot.domain.people import Person, Roster
from bot.ground.almanac import load_calendar
from bot.language.intents import WRITES, Intent, Understanding
from bot.language.marking.said import Said
from bot.language.pruning.standing import Read
from bot.language.understand import Reader
from bot.language.weighed import cutting
from bot.language.weighed.cuts import Cut, Wordy
from bot.language.weighed.weighing import YES, Noticed, Table
from bot.standards import shipped_standard
from learning import conversations, corrections, house, stories, ways
from learning.examples import CORPORA, WAITING, Line, comparable, lines, lot, names, roster
from learning.tables import Lesson, Made, learnt, yes_or_no

FACT, FOLDS = 0.2, 3
MOST = {
    cutting.MISREAD: 8_000,
    cutting.WORDY: 5_000,
    cutting.CLAUSES: 30_000,
    cutting.CUTS: 4_000,
    cutting.ABRIDGED: 9_000,
}
A_CLAUSE, A_CUT, A_READING = 0.3, 0.07, 0.2
"""What a lesson counts: little, since labels are often right by chance."""
A_GAIN = 3
"""So much more it matters at first sight that a good cut is not missed."""
_SIGNS = re.compile(r"\{n:|[}|‖]")


@dataclass(frozen=True)
class Tried:
    """A message, how it is read after each cut, and which cuts leave it right and which put it right."""

    message: Wordy
    anew: dict[Cut, Understanding]
    right: frozenset[Cut] = frozenset()
    better: frozenset[Cut] = frozenset()
    teaches_clauses: bool = False
    misread: bool | None = None
    """None where its slots have no label."""


class _Trying:
    """Reads without abridging, and keeps what would have been abridged."""

    def __init__(self, people: Roster) -> None:
        self.reader = Reader(people, load_calendar(), shipped_standard(), self._keep)
        self._kept: list[tuple[Wordy, Read]] = []

    def _keep(self, said: Said, as_said: Understanding, read: Read) -> Understanding:
        self._kept.append((Wordy(said, as_said), read))
        return as_said

    def each_cut(self, text: str, speaker: Person, at: datetime) -> Tried | None:
        self._kept.clear()
        found = self.reader.read(text, speaker, at)
        for message, read in self._kept:
            if message.read is found and message.may_be_cut:
                once = cache(read)
                return Tried(message, {cut: once(message.words(cut)) for cut in message.cuts()})
        return None


def of_a_corpus(path: Path) -> list[Tried]:
    trying = _Trying(roster())
    said = stories.wordy(path, trying.reader) if path.suffix == ".tsv" else lines(path.stem, path.parent)
    return [_judged(one, line) for line in said if (one := trying.each_cut(line.text, line.speaker, line.at))]


def _judged(one: Tried, line: Line) -> Tried:
    meant, read = comparable(line.readings), one.message.read
    right = better = frozenset(cut for cut, anew in one.anew.items() if comparable(anew.readings) == meant)
    if was_right := comparable(read.readings) == meant:
        asks_needlessly = read.asked is not None and not line.unclear
        better = frozenset(cut for cut in right if asks_needlessly and one.anew[cut].asked is None)
    is_a_matter = any(each.intent is not Intent.OTHER for each in line.readings)
    return Tried(
        one.message, one.anew, right, better, is_a_matter and (was_right or bool(right)), not was_right
    )


def to_be_left_whole() -> list[Tried]:
    """What only a conversation tells apart: two matters, words for somebody, a gist, a word about what went before."""
    trying = _Trying(house.roster(house.SAMPLE))
    said = [
        *((text, who, ways.WEDNESDAY) for who, text in conversations.of_two_matters()),
        *((text, who, ways.WEDNESDAY) for who, _, text in conversations.words_passed_on()),
        *((one.text, one.speaker, one.at) for one in conversations.of_one_matter()),
        *((one.said.source, one.said.speaker, one.said.at) for one in corrections.of_records()),
    ]
    return [one for text, who, at in said if (one := trying.each_cut(_SIGNS.sub("", text), who, at))]


def _of_its_clauses(one: Tried) -> list[Lesson]:
    message, plain = one.message, {cut.clauses for cut in one.right if not cut.moves}
    part = {at: cutting.IDLE for cut in one.right for at in cut.clauses}
    for cut in one.right:
        correcting = (at for at in message.correcting(cut) if not any(at in gone for gone in plain))
        part |= dict.fromkeys(correcting, cutting.CORRECTS)
    noticed = (cutting.of_a_clause(message, at) for at in range(len(message.clauses)))
    return [
        Lesson("", tuple(words), tuple(facts), part.get(at, cutting.NEEDED), A_CLAUSE)
        for at, (words, facts) in enumerate(noticed)
    ]


def _learnt(table: str, lessons: Iterable[Lesson], only: str = "") -> bytes:
    return learnt(list(lessons), FACT, only=only, most=MOST[table])


def of_wholes(tried: Sequence[Tried]) -> bytes:
    lessons = (
        _at_first_sight(cutting.of_the_whole(one.message), bool(one.better or one.misread)) for one in tried
    )
    return _learnt(cutting.WORDY, lessons, YES)


def _at_first_sight(noticed: Noticed, gains: bool) -> Lesson:
    return yes_or_no(noticed, gains, A_CUT * (A_GAIN if gains else 1))


def of_clauses(tried: Sequence[Tried]) -> tuple[bytes, list[cutting.Parts]]:
    """The table; and each message weighed by one that has not seen it, as a stranger's will be."""
    each = [_of_its_clauses(one) for one in tried]
    folds = [lot(one.message.said.words, FOLDS) for one in tried]

    def without(fold: int | None) -> bytes:
        taught = (each[at] for at, one in enumerate(tried) if one.teaches_clauses and folds[at] != fold)
        return _learnt(cutting.CLAUSES, chain.from_iterable(taught))

    blind = [Table(without(fold)) for fold in range(FOLDS)]
    return without(None), [
        [blind[folds[at]].weighed(one.words, one.facts) for one in lessons] for at, lessons in enumerate(each)
    ]


def of_cuts(tried: Sequence[Tried], weighed: Sequence[cutting.Parts]) -> Made:
    at_first_sight, when_read = [], []
    for one, parts in zip(tried, weighed, strict=True):
        for cut in cutting.thinkable(one.message, parts):
            gains, anew = cut in one.better, one.anew[cut]
            noticed = cutting.of_a_cut(one.message, cut, parts)
            at_first_sight.append(_at_first_sight(noticed, gains))
            if cutting.makes_a_difference(one.message.read, anew):
                noticed = cutting.of_what_remains(one.message, cut, parts, anew)
                when_read.append(yes_or_no(noticed, gains, A_READING))
    yield cutting.CUTS, _learnt(cutting.CUTS, at_first_sight, YES)
    yield cutting.ABRIDGED, _learnt(cutting.ABRIDGED, when_read, YES)


def of_misreadings(tried: Sequence[Tried], weighed: Sequence[cutting.Parts]) -> bytes:
    lessons = (
        _at_first_sight(cutting.of_its_reading(one.message, parts), one.misread)
        for one, parts in zip(tried, weighed, strict=True)
        if one.misread is not None and any(each.intent in WRITES for each in one.message.read.readings)
    )
    return _learnt(cutting.MISREAD, lessons, YES)


def corpora() -> list[Path]:
    """No other table has seen the wordy ones: the reader fails on them as it does on strangers."""
    common = (CORPORA / f"{name}.jsonl" for name in names() if not name.startswith(WAITING))
    return [*stories.files("wordy"), *common, *sorted((CORPORA / "twice").glob("*.jsonl"))]


def tables() -> Made:
    with ProcessPoolExecutor() as both:
        whole = both.submit(to_be_left_whole)
        tried = [*chain.from_iterable(both.map(of_a_corpus, corpora())), *whole.result()]
    packed, weighed = of_clauses(tried)
    yield cutting.CLAUSES, packed
    yield cutting.WORDY, of_wholes(tried)
    yield cutting.MISREAD, of_misreadings(tried, weighed)
    yield from of_cuts(tried, weighed)
