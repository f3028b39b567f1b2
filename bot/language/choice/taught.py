"""What the unit taught: sentences that were not understood, with what was meant by them.

They lie beside the shipped weights and leave them as they are. Who says the same again, of other people, days and numbers,
means the same. What is only much like it counts where the sentence would not be understood otherwise, and is never
written without asking.
"""

from collections.abc import Callable, Iterator
from dataclasses import dataclass, replace
from datetime import datetime, timedelta, timezone
from functools import cached_property
from math import sqrt

from bot.domain.people import Person, Roster
from bot.language.choice.offering import CARDS, shall_i
from bot.language.intents import NONE_OF_THESE, WRITES, Intent, Reading, Understanding
from bot.language.marking.impersonal import (
    A_NAME,
    A_NUMBER,
    SOME_BRANCH,
    SOME_NUMBER,
    SOMEBODY,
    UNWELL,
    masked,
)
from bot.language.marking.mood import Mood, denies, supposes
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.fills import fill
from bot.language.weighed.weighing import pieces, shown

ALIKE = 0.6
"""So much of two sentences must be the same, where nothing else is understood."""
LONGEST, LONGEST_PIECE = 120, 3
_SOME_DAY = datetime(2026, 1, 7, 10, tzinfo=timezone(timedelta(hours=8)))
"""Which day it is makes no difference to the words."""
_A_NUMBER = "10000000000"
_LETTERS = {**dict.fromkeys(map(ord, " ，。！、；：~…/")), ord(A_NAME): "N", ord(A_NUMBER): "M"}
_A_LETTER = phrase(f"[^\u4e00-\u9fff]|[{UNWELL}]")
_NOT_OURS = frozenset({Intent.REFUSE_SECRET, Intent.CONFIRM, Intent.CANCEL})

Mark = Callable[[str, Person, datetime], Said]


@dataclass(frozen=True, slots=True)
class _Lesson:
    size: int
    manner: tuple[Mood, bool, bool]
    intent: Intent


@dataclass(frozen=True, slots=True)
class _Lessons:
    """`rows`: for each piece a long number with a lane for every lesson; one addition counts what all have in common."""

    by_words: dict[str, _Lesson]
    rows: dict[str, int]


class Taught:
    def __init__(self, roster: Roster, mark: Mark) -> None:
        self._roster = roster
        self._mark = mark

    def instead(self, known: Understanding, text: str, speaker: Person, at: datetime) -> Understanding:
        """What was understood, or what the unit taught in its place."""
        if not self._roster.sayings or len(text) > LONGEST:
            return known
        if any(reading.intent in _NOT_OURS for reading in known.readings):
            return known
        said = self._mark(text, speaker, at)
        same = self._lessons.by_words.get(_plainly(said))
        lesson = same or (self._nearest(said) if _means_nothing(known) else None)
        guessed = known.asked is not None and NONE_OF_THESE in known.asked.choices
        if lesson is None or ({one.intent for one in known.readings} == {lesson.intent} and not guessed):
            return known
        readings = tuple(fill(said, lesson.intent)) or (Reading(lesson.intent),)
        unsure = not same or said.puts_a_question
        if unsure and not said.questions and lesson.intent in WRITES - CARDS:
            said.ask(shall_i(readings[0]))
        return Understanding(readings, said.questions[0] if said.questions else None)

    def concerns(self, text: str, speaker: Person, at: datetime) -> bool:
        """Whether anything like it was taught; where not, nothing changes for it."""
        if not self._roster.sayings or len(text) > LONGEST or not self._has_enough_of_one(text):
            return False
        said = self._mark(text, speaker, at)
        return _plainly(said) in self._lessons.by_words or self._nearest(said) is not None

    def _has_enough_of_one(self, text: str) -> bool:
        """A first look, before it is marked: whatever a lesson has of names, days and numbers is taken to be in it."""
        found = (one for one in pieces(text.translate(_LETTERS), LONGEST_PIECE) if not _A_LETTER.search(one))
        common = self._of_marks + sum(self._lessons.rows.get(piece, 0) for piece in found)
        return any(shared >= ALIKE**2 * lesson.size for shared, lesson in self._of_each(common))

    @cached_property
    def _of_marks(self) -> int:
        return sum(lanes for piece, lanes in self._lessons.rows.items() if _A_LETTER.search(piece))

    def _of_each(self, common: int) -> Iterator[tuple[int, _Lesson]]:
        lessons = self._lessons.by_words.values()
        return zip(memoryview(common.to_bytes(4 * len(lessons), "little")).cast("I"), lessons, strict=True)

    @cached_property
    def _lessons(self) -> _Lessons:
        by_words: dict[str, _Lesson] = {}
        rows: dict[str, int] = {}
        for said, intent in self._sayings():
            words = _plainly(said)
            found = pieces(words, LONGEST_PIECE)
            if words in by_words:
                continue
            lane = 1 << 32 * len(by_words)
            by_words[words] = _Lesson(len(found), _manner(said), intent)
            for piece in found:
                rows[piece] = rows.get(piece, 0) + lane
        return _Lessons(by_words, rows)

    def _sayings(self) -> Iterator[tuple[Said, Intent]]:
        """Marked anew each time: what another version of the program notices, it notices in them, too."""
        for saying in self._roster.sayings:
            if saying.meant in set(Intent):
                yield self._mark(*as_if_here(saying.text, self._roster)), Intent(saying.meant)

    def _nearest(self, said: Said) -> _Lesson | None:
        found = pieces(_plainly(said), LONGEST_PIECE)
        lessons = list(self._lessons.by_words.values())
        common = sum(self._lessons.rows.get(piece, 0) for piece in found)
        alike = [shared / sqrt(lesson.size * len(found) or 1) for shared, lesson in self._of_each(common)]
        best = max(range(len(lessons)), key=alike.__getitem__, default=None)
        if best is None or alike[best] < ALIKE or lessons[best].manner != _manner(said):
            return None
        return lessons[best]


def as_if_here(text: str, roster: Roster) -> tuple[str, Person, datetime]:
    """A sentence that was kept without names, said by somebody of this roster about people and branches in it."""
    somebody = roster.people[0]
    for told, here in (
        (SOMEBODY, somebody.name),
        (SOME_BRANCH, roster.branches[0].name),
        (SOME_NUMBER, _A_NUMBER),
    ):
        text = text.replace(told, here)
    return text, somebody, _SOME_DAY


def likeness(one: str, other: str) -> float:
    """How much two sentences have in common, from 0 to 1."""
    ours, theirs = set(pieces(one, LONGEST_PIECE)), set(pieces(other, LONGEST_PIECE))
    return len(ours & theirs) / sqrt(len(ours) * len(theirs) or 1)


def _means_nothing(known: Understanding) -> bool:
    return known.asked is None and all(
        one.intent is Intent.OTHER and not one.slots.get("kind") for one in known.readings
    )


def _plainly(said: Said) -> str:
    """With a letter for each name, day or number. A question mark tells something, a comma does not."""
    return shown(replace(said, text=masked(said))).translate(_LETTERS)


def _manner(said: Said) -> tuple[Mood, bool, bool]:
    """我请假了吗, 我没请假, 要是我请假 are nothing like 我请假了."""
    return said.mood, denies(said.words), supposes(said.words)
