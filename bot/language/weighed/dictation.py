"""Who dictates makes no pauses that a phone writes down. They are put back where those who type put theirs [decision 38]."""

from collections.abc import Iterator
from itertools import pairwise

from bot.language.intents import Intent, Reading
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.weighed.weighing import lettered, shipped

TABLE, PAUSE = "pauses", "pause"
PLAINLY = 0.4
"""So much must speak for one."""
LONGEST = 120
"""A longer message is a document, and has its own."""
SHORTEST, AMONG_CLAUSES = 2, 14
"""So many characters a clause has at least; and so many one may have of somebody who does make pauses."""
_RUN = phrase("[^，。；：！？、~/…（）“”《》 \n]{10,}")
_WITHIN_A_TITLE = phrase("[“《][^”》]*$")
_NEVER_HERE = phrase(
    "·|(?<=·)|(?<=(..))不\\1|(?<=内容|主题|题目|议题|地点)就?是|(?<=请假)(?:日期|时间|事由|原因|情况|人数|名单|记录)"
)
"""Within a date; within 通过不通过; between a label and its 是; within 请假日期."""
_WITHIN = phrase("(?<=(..))，(?=(..))")
_WINDOWS = ((1, 0), (2, 0), (3, 0), (0, 1), (0, 2), (0, 3), (1, 1), (2, 1), (1, 2))
"""So many characters before and behind a place are looked at together."""


def with_its_pauses(said: Said) -> Said:
    cuts = [0, *sorted(_pauses(said.text)), len(said.text)]
    return said.part("，".join(said.text[a:b] for a, b in pairwise(cuts))) if len(cuts) > 2 else said


def _pauses(text: str) -> list[int]:
    """Of two that are too near each other the likelier."""
    chosen: list[int] = []
    for _, at in sorted((one for one in _weighed(text) if one[0] > PLAINLY), reverse=True):
        if not _NEVER_HERE.match(text, at) and all(abs(at - other) >= SHORTEST for other in chosen):
            chosen.append(at)
    return chosen


def _weighed(text: str) -> Iterator[tuple[float, int]]:
    for run in _RUN.finditer(text) if len(text) <= LONGEST else ():
        typed = len(run[0]) < AMONG_CLAUSES and len(run[0]) < len(text) - 1
        if not typed and not _WITHIN_A_TITLE.search(text, 0, run.start()):
            yield from ((weight, run.start() + at) for weight, at in between(lettered(run[0])))


def between(run: str) -> Iterator[tuple[float, int]]:
    """What speaks for a pause at each place of some words that have none; least of all within a word."""
    table, letters = shipped(TABLE), f"^{run}$"
    for at in range(SHORTEST, len(run) - SHORTEST + 1):
        yield table.weights(noticed(letters[at - 2 : at + 4]), ())[0], at


def noticed(around: str) -> list[str]:
    """Of the three characters before a place and the three behind it."""
    return [
        *(f"{around[3 - left : 3]}|{around[3 : 3 + right]}" for left, right in _WINDOWS),
        f"{around[1]}_|",
        f"|_{around[4]}",
    ]


def as_dictated(one: Reading, source: str) -> Reading:
    """A topic, a place or a fault goes on record without the commas that nobody said; so do measures that have his own."""
    bare = {
        slot: one.slots[slot].replace("，", "") for slot in ("topic", "place", "text") if slot in one.slots
    }
    said = {slot: words for slot, words in bare.items() if words != one.slots[slot] and words in source}
    if one.intent is Intent.PLAN_ITEM and "note" in one.slots and "，" in source:
        said["note"] = _WITHIN.sub(
            lambda comma: "，" * ("".join(comma.groups()) not in source), one.slots["note"]
        )
    return Reading(one.intent, {**one.slots, **said}) if said else one
