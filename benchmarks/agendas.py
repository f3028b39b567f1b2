"""Whether a meeting is taken down the same whatever it deals with, and all of that is kept.

python -m benchmarks.agendas [--misses] [collection.tsv …]

A line is the speaker and his messages, parted by ‖, with ⟦each point⟧ of the agenda and ⟪each decision⟫ set off.
It is said as it is, and once more with harmless words in their place. Every card gets its yes.
"""

import re
import sys
from collections import Counter
from collections.abc import Iterator, Sequence
from enum import StrEnum
from itertools import cycle

from benchmarks.plainly import THEN, Court, report
from benchmarks.reading import UNSEEN
from bot.language.text.normalise import clean

_SET_OFF = re.compile("[⟦⟪]([^⟧⟫]*)[⟧⟫]")
_NO_WORDS = re.compile(r"\W")
_HARMLESS = ("绿化养护", "车辆保养", "门窗维修", "电梯检修", "图书采购", "空调清洗")


class Mark(StrEnum):
    WHOLE = "all of it"
    PART = "a point is lost"
    OTHER = "other facts"
    NOTHING = "nothing at all"


def _bare(words: str) -> str:
    return _NO_WORDS.sub("", clean(words))


def measured(court: Court, title: str, lines: Sequence[str], *, misses: bool) -> Iterator[str]:
    counted: Counter[Mark] = Counter()
    for line in lines:
        name, said = line.split("\t")
        harmless = cycle(_HARMLESS)
        meant = court.talk(name, _SET_OFF.sub(lambda _: next(harmless), said).split(THEN))  # noqa: B023
        found = court.talk(name, _SET_OFF.sub(r"\1", said).split(THEN))
        is_whole = all(_bare(one) in _bare(found.words) for one in _SET_OFF.findall(said))
        mark = (
            Mark.OTHER
            if meant.written and found.written != meant.written
            else Mark.WHOLE
            if is_whole
            else Mark.PART
        )
        counted[mark := mark if found.written or found.words else Mark.NOTHING] += 1
        if misses and mark is not Mark.WHOLE:
            yield f"{mark.name} {name}：{said}\n    → {found.answer.partition('确认请回复')[0]!r}"
    yield f"{title:16}{counted.total():6}" + "".join(f"{counted[one]:19}" for one in Mark)


if __name__ == "__main__":
    report(sys.argv[1:], UNSEEN / "agendas", Mark, measured)
