"""Whether a question for some problems, by their state or by who found them, lists those and no others [decision 253].

python -m benchmarks.some_problems [--misses] [collection.tsv …]

A line is the speaker, his messages, and the problems that the last answer has to list; X and Y are the two overdue ones.
"""

import re
import sys
from collections import Counter
from collections.abc import Iterator, Sequence
from enum import StrEnum

from benchmarks.plainly import THEN, YES, Court, report
from benchmarks.reading import UNSEEN

BEFORE = (("赵明远", "6号退回，缺经手人签字"), ("韦娜", "第十二党支部问题：小组会记录缺名单"), ("韦娜", YES))
_LISTED = re.compile(
    r"(?<![\d“\-])([1-9])号(?!通过|退回|延期|整改完)|(抽-03|条 ?“?10月主题党日)|(三季度台账)"
)


class Mark(StrEnum):
    RIGHT = "those alone"
    MORE = "among others"
    LESS = "not all of them"


def measured(court: Court, title: str, lines: Sequence[str], *, misses: bool) -> Iterator[str]:
    work, counted = court.chat.work, Counter[Mark]()
    with work.savepoint(keep=False):
        for name, message in BEFORE:
            court.chat.says(work.people.roster().named(name)[0], message)
        for line in lines:
            name, said, wanted = line.split("\t")
            *_, answer = court.answers(name, said.split(THEN))
            listed = {number or ("X" if old else "Y") for number, old, _ in _LISTED.findall(answer)}
            meant = set(wanted.split(","))
            counted[
                mark := Mark.RIGHT if listed == meant else Mark.MORE if listed > meant else Mark.LESS
            ] += 1
            if misses and mark is not Mark.RIGHT:
                yield f"{mark.name} {line} → {''.join(sorted(listed))} {answer[:70]!r}"
    yield f"{title:18}{counted.total():4}" + "".join(f"{counted[one]:19}" for one in Mark)


if __name__ == "__main__":
    report(sys.argv[1:], UNSEEN / "some-problems", Mark, measured)
