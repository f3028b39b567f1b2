"""What teaches where a message is cut (bot/language/weighed/matters.py): all that has one matter, all that has several, and pairs that are put together [decision 92].

The sides of a seam are weighed by the table of intents, so that one is made first.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from random import Random  # noqa: TID251 — a seed makes it the same every time

from bot.language.intents import Intent, Reading
from bot.language.marking.said import Said
from bot.language.understand import weigher
from bot.language.weighed import matters
from bot.language.weighed.dictation import with_its_pauses
from learning.examples import Line, by_the_rules, comparable, reader
from learning.tables import Lesson

A_CUT, NO_CUT, MADE_UP = 4, 2, 0.3
"""How much a seam counts. Few messages have a cut; what nobody has said so counts least."""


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
    found = [one for side in sides for one in by_the_rules(said.aside().in_its_mood(side.text), side.intent)]
    return comparable(found) == comparable(meant)


def _lesson(corpus: str, seam: matters.Seam, answer: str) -> Lesson:
    words, facts = matters.noticed(seam)
    return Lesson(corpus, tuple(words), tuple(facts), answer, A_CUT if answer == matters.CUT else NO_CUT)


JOINS = ("，", "，", "。", "；", "\n", "，另外", "，对了，", "，顺便")
PAIRS, SHORT = 14_000, 26
"""So many are put together, of messages no longer than this."""
_NO_MATTERS = frozenset({Intent.OTHER, Intent.CONFIRM, Intent.CANCEL, Intent.AMEND, Intent.HELP})


def of_pairs(said: Iterable[tuple[str, Line]]) -> Iterator[Lesson]:
    """Two messages of people alike, sent as one: few have said two things at once, and everybody may."""
    alike: dict[object, list[Line]] = defaultdict(list)
    plain = [
        (corpus, line)
        for corpus, line in said
        if corpus.startswith(("mix", "week")) and len(line.readings) == 1 and len(line.text) <= SHORT
        if not line.unclear and line.readings[0].intent not in _NO_MATTERS
    ]
    for corpus, line in plain:
        alike[_place(corpus, line)].append(line)
    chance = Random(0)  # noqa: S311
    for corpus, first in chance.choices(plain, k=PAIRS):
        second = chance.choice(alike[_place(corpus, first)])
        yield from _of_a_pair(corpus, first, chance.choice(JOINS), second)


def _place(corpus: str, line: Line) -> object:
    return corpus, line.speaker.branch, bool(line.speaker.offices), bool(line.speaker.roles)


def _of_a_pair(corpus: str, first: Line, join: str, second: Line) -> Iterator[Lesson]:
    """Only where each side is still read as what it was alone."""
    head = first.text.rstrip("。，") + (join if first.text[-1] not in "？?！!" else join.lstrip("，。；"))
    said = with_its_pauses(reader().marked(head + second.text, first.speaker, first.at))
    length = len(with_its_pauses(reader().marked(head + "了", first.speaker, first.at)).text) - 1
    place = length - len(join.lstrip("，。；\n"))
    seams = list(matters.seams(said.text, weigher(said)))
    meant = (first.readings[0].intent, second.readings[0].intent)
    right = [seam for seam in seams if len(seam.before.text) == place and seam.parts == meant]
    for seam in seams if right else ():
        answer = matters.CUT if seam in right else matters.WHOLE
        yield replace(_lesson(corpus, seam, answer), counts=MADE_UP)
