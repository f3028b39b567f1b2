"""Whether the reminders that somebody has set, moved and dropped for himself stand as he means them.

python -m benchmarks.alarms [--misses] [collection.tsv …]

A line is the speaker, his messages, and those that are to stand in the end: 12月23日21:00提醒我找病历.
The last card gets a yes. Their words need only have two characters in a row of those that are meant.
"""

import re
import sys
from collections import Counter
from collections.abc import Iterator, Sequence
from enum import StrEnum

from benchmarks.plainly import THEN, YES, Court, report
from benchmarks.reading import UNSEEN

_MEANT = re.compile(r"(\d+月\d+日)(\d\d:\d\d)提醒我(.*)")
_STANDS = re.compile(r"(\d+月\d+日)（周.）(\d\d:\d\d)：(.*)")
WHICH_STAND, NONE_IS_TO = "我定了哪些提醒", "取消提醒"


class Mark(StrEnum):
    RIGHT = "right"
    WORDS = "with other words"
    NO_CARD = "no card"
    OTHER = "another card"


def mark_of(answer: str, listed: str, plain: Sequence[str]) -> Mark:
    meant = [] if plain[-1] == NONE_IS_TO else sorted(one.groups() for one in map(_MEANT.match, plain) if one)
    stand = sorted(_STANDS.findall(listed))
    if [one[:2] for one in meant] != [one[:2] for one in stand]:
        return Mark.OTHER if "【请确认】" in answer else Mark.NO_CARD
    are_alike = all(
        any(one[2][at : at + 2] in other[2] for at in range(len(one[2]) - 1))
        for one, other in zip(meant, stand, strict=True)
    )
    return Mark.RIGHT if are_alike else Mark.WORDS


def measured(court: Court, title: str, lines: Sequence[str], *, misses: bool) -> Iterator[str]:
    counted: Counter[Mark] = Counter()
    for line in lines:
        name, messages, plain = line.split("\t")
        *_, answer, _, listed = court.answers(name, [*messages.split(THEN), YES, WHICH_STAND])
        counted[mark := mark_of(answer, listed, plain.split(THEN))] += 1
        if misses and mark is not Mark.RIGHT:
            yield f"{mark.name} {name}：{messages}\n    = {plain}\n    → {answer.partition('确认请回复')[0]!r}"
    yield f"{title:16}{counted.total():6}" + "".join(f"{counted[one]:19}" for one in Mark)


if __name__ == "__main__":
    report(sys.argv[1:], UNSEEN / "alarms", Mark, measured)
