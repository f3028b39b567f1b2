"""What teaches how a card stands after a message (bot/language/cards/editing.py): the cards as they were labelled afterwards."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from pathlib import Path

from bot.language.cards import editing, edits, roll
from bot.language.cards.card_changes import with_changes
from bot.language.cards.edits import IN_WORDS, NO_REASON, Alternative, Scene
from bot.language.intents import Intent, Reading, Settles, Slots, Waiting
from bot.language.marking.said import Said
from learning import corrections
from learning.examples import CORPORA, WAITING, Line, lines, reader
from learning.tables import Lesson, Made, learnt

FACT, FAINT = 0.2, 0.078
_OF_THE_CARD = (Settles.AMEND, Settles.ANSWER, Settles.CONFIRM)
A_CHANGE = 1.5
"""Most of what is named changes nothing; what does counts so much more."""
OF_A_RECORD = 0.5
"""So much counts a correction of a record, beside that of a card."""


def lessons(corpus: str, line: Line) -> Iterator[Lesson]:
    """Who agrees with a card and repeats its values teaches what is no change."""
    waiting = line.waiting
    if waiting is None or line.settles not in _OF_THE_CARD:
        return
    right = waiting.readings if line.settles == Settles.CONFIRM else line.readings
    if [one.intent for one in right] != [one.intent for one in waiting.readings]:
        return
    yield from _taught(corpus, reader().marked(line.text, line.speaker, line.at), waiting, right)


def _of_records() -> Iterator[Lesson]:
    """Why somebody is on leave is not written down there."""
    for one in corrections.of_records():
        if one.meant is not None:
            right = (Reading(Intent.LOG_MEETING, one.afterwards),)
            taught = _taught("records", one.said, Waiting((one.meant.card,)), right)
            yield from (
                replace(one, counts=one.counts * OF_A_RECORD)
                for one in taught
                if not one.facts[0].startswith("why")
            )


def _taught(corpus: str, said: Said, waiting: Waiting, right: Sequence[Reading]) -> Iterator[Lesson]:
    by_rules = with_changes(Settles.ANSWER if waiting.question else Settles.AMEND, said.aside(), waiting)
    for scene in editing.scenes(said, waiting, by_rules.readings):
        for option, is_meant, counts in _judged(scene, right[scene.place].slots):
            words, facts = option.noticed
            answer = editing.MEANT if is_meant else editing.NOT_MEANT
            yield Lesson(corpus, tuple(words), tuple(facts), answer, counts)


def _judged(scene: Scene, right: Slots) -> Iterator[tuple[Alternative, bool, float]]:
    for one in edits.concerned(scene):
        part = roll.part_of(right, one.value)
        yield from _one_of(edits.parts(scene, one), part)
        if part == "leave":
            yield from _one_of(edits.reasons(scene, one), roll.reason_of(right, one.value) or NO_REASON)
    if scene.shown.intent is Intent.LEAVE:
        yield from _one_of(edits.reasons(scene, None), right.get("reason", NO_REASON))
    lists = {name: one for name, one in right.items() if isinstance(one, list)}
    now = {name: one for name, one in scene.rules.items() if not isinstance(one, list)} | lists
    for slot in editing.slots_of(scene):
        for option in edits.values(scene, slot, now):
            is_meant = _is_it(slot, option.value, right.get(slot))
            yield option, is_meant, A_CHANGE if is_meant else 1


def _one_of(options: Sequence[Alternative], right: str) -> Iterator[tuple[Alternative, bool, float]]:
    return ((one, one.value == right, 1) for one in options)


def _is_it(slot: str, value: object, right: object) -> bool:
    """Free words need not be cut alike."""
    if slot in IN_WORDS and isinstance(value, str) and isinstance(right, str):
        return value in right or right in value
    return value == right


def _corpora() -> list[Path]:
    return sorted(CORPORA.glob(f"{WAITING}*.jsonl"))


def tables() -> Made:
    taught = [one for path in _corpora() for line in lines(path.stem) for one in lessons(path.stem, line)]
    yield editing.TABLE, learnt([*taught, *_of_records()], FACT, FAINT, only=editing.MEANT)
