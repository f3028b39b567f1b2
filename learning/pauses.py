"""What teaches where a pause was made (bot/language/weighed/dictation.py): all messages that were typed with theirs."""

from collections.abc import Iterator
from itertools import accumulate
from zlib import crc32

from bot.language.phrase import phrase
from bot.language.weighed import dictation
from bot.language.weighed.weighing import lettered
from learning.tables import Lesson

LONGEST_CLAUSE, LONGEST_ALONE = 18, 11
"""A longer clause was dictated, and teaches that there is no pause where there was one."""
ONE_OF = 2
"""Of the places without a pause."""
_CLAUSE = phrase("[^，。；！？~… \n]+")


def lessons(corpus: str, marked: str) -> Iterator[Lesson]:
    clauses = _CLAUSE.findall(marked)
    if max(map(len, clauses), default=0) > (LONGEST_CLAUSE if len(clauses) > 1 else LONGEST_ALONE):
        return
    ends, letters = set(accumulate(map(len, clauses))), f"^{lettered(''.join(clauses))}$"
    for at in range(dictation.SHORTEST, len(letters) - 1 - dictation.SHORTEST):
        if at in ends or crc32(f"{at}{letters}".encode()) % ONE_OF == 0:
            words = dictation.noticed(letters[at - 2 : at + 4])
            yield Lesson(corpus, tuple(words), (), dictation.PAUSE if at in ends else "-")
