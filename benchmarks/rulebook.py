"""Whether the answer to a question about the rules holds the fact that was asked for.

python -m benchmarks.rulebook

A line is the speaker, the question, and a pattern of that fact, written without seeing any answer.
"""

import re

from benchmarks.plainly import Court, in_a_court
from benchmarks.reading import UNSEEN
from bot.conversation.in_doubt import NOT_SURE
from bot.store import Work


def count(work: Work) -> None:
    court = Court(work)
    for one in sorted((UNSEEN / "rulebook").glob("*.tsv")):
        lines = [line.split("\t") for line in one.read_text(encoding="utf-8").splitlines()]
        held = sum(
            bool(re.search(fact, court.answers(name, [asked])[0].removeprefix(NOT_SURE).lstrip()))
            for name, asked, fact in lines
        )
        print(f"{one.stem:16}{held:4} of {len(lines)}")


if __name__ == "__main__":
    in_a_court(count)
