"""What teaches where a message is cut (bot/language/weighed/matters.py): all that has one matter, and all that has several.

The sides of a seam are weighed by the table of intents, so that one is made first.
"""

from collections.abc import Iterator, Sequence

from bot.language.intents import Reading
from bot.language.marking.said import Said
from bot.language.slots.fills import fill
from bot.language.understand import weigher
from bot.language.weighed import matters
from learning.examples import comparable
from learning.tables import Lesson

A_CUT = 2
"""Few messages have one, and each counts so much more."""


def lessons(corpus: str, said: Said, meant: Sequence[Reading]) -> Iterator[Lesson]:
    """Of the seams between two matters that were both meant the cut is the one that leaves each its slots, and is clearest."""
    intents = {one.intent for one in meant}
    seams = list(matters.seams(said.text, weigher(said)))
    fitting = [seam for seam in seams if {seam.before.intent, seam.behind.intent} <= intents]
    exact = [seam for seam in fitting if len(fitting) > 1 and _leaves_each_its_slots(seam, said, meant)]
    right = exact or fitting
    if right:
        yield _lesson(
            corpus, max(right, key=lambda seam: seam.before.weight + seam.behind.weight), matters.CUT
        )
    if right or len(intents) == 1:
        yield from (_lesson(corpus, seam, matters.WHOLE) for seam in seams if seam not in right)


def _leaves_each_its_slots(seam: matters.Seam, said: Said, meant: Sequence[Reading]) -> bool:
    sides = (seam.before, seam.behind)
    found = [one for side in sides for one in fill(said.aside().in_its_mood(side.text), side.intent)]
    return comparable(found) == comparable(meant)


def _lesson(corpus: str, seam: matters.Seam, answer: str) -> Lesson:
    words, facts = matters.noticed(seam)
    return Lesson(corpus, tuple(words), tuple(facts), answer, A_CUT if answer == matters.CUT else 1)
