"""What teaches where a message is cut (bot/language/matters.py): all that has one matter, and all that has several.

The sides of a seam are weighed by the table of intents, so that one is made first.
"""

from collections.abc import Collection, Iterable, Iterator
from itertools import islice, pairwise
from zlib import crc32

from bot.language import matters
from bot.language.intents import Intent
from bot.language.said import Said
from bot.language.understand import weigher
from learning.tables import Lesson


def lessons(corpus: str, said: Said, intents: Collection[Intent]) -> Iterator[Lesson]:
    """Of the seams between two matters that were both meant the clearest is the cut; the others teach nothing."""
    seams = list(matters.seams(said.text, weigher(said)))
    right = [seam for seam in seams if seam.before.intent in intents and seam.behind.intent in intents]
    if right:
        yield _lesson(
            corpus, max(right, key=lambda seam: seam.before.weight + seam.behind.weight), matters.CUT
        )
    if right or len(intents) == 1:
        yield from (_lesson(corpus, seam, matters.WHOLE) for seam in seams if seam not in right)


_SEPARATE = frozenset(
    {Intent.LOG_MEETING, Intent.PLAN_MEETING, Intent.LOG_TALK, Intent.LOG_DUES, Intent.LOG_ACTIVITY, Intent.APPLY_STAR, Intent.SUBMIT_ITEM, Intent.QUERY_STANDING, Intent.QUERY_TODO}
)  # fmt: skip
SHORT, PAIRS = 30, 500


def put_together(said: Iterable[tuple[Intent, str]]) -> Iterator[tuple[str, set[Intent]]]:
    """Two short messages as one: few of the corpora tell two matters with only a comma between them."""
    fitting = sorted(
        (one for one in said if one[0] in _SEPARATE and len(one[1]) <= SHORT),
        key=lambda one: crc32(one[1].encode()),
    )
    for (first, before), (second, behind) in islice(pairwise(fitting), PAIRS):
        if first is not second:
            yield f"{before.rstrip('。')}，{behind}", {first, second}


def _lesson(corpus: str, seam: matters.Seam, answer: str) -> Lesson:
    words, facts = matters.noticed(seam)
    return Lesson(corpus, tuple(words), tuple(facts), answer)
