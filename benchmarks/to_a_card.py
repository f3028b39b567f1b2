"""What becomes of a card by the next message: a remark, a change, a yes with an objection, a yes with a remark [decision 221].

python -m benchmarks.to_a_card

A line is the speaker, the message that makes the card, the kind of the next message, and that message.
Whether a card that has changed has changed rightly is not judged.
"""

import re
from collections import Counter

from benchmarks.plainly import Court, in_a_court
from benchmarks.reading import UNSEEN
from bot.language.context.how_it_went import rows_of_a_card
from bot.store.work import Work

WANTED = {"remark": "stands", "change": "changed", "yesbut": "changed", "yes": "written"}
OUTCOMES = ("stands", "changed", "written", "other")
OPENING = 14
"""Characters, by which a receipt is known."""
_SOMETHING_ELSE = re.compile("代替|已取消|^已(登记|更|改|下达|预告)|^正在", re.MULTILINE)


def outcome(card: str, receipt: str, answer: str) -> str:
    if receipt[:OPENING] in answer:
        return "written"
    if _SOMETHING_ELSE.search(answer):
        return "other"
    rows = rows_of_a_card(answer.replace("，检查方式：季度", ""))
    before = rows_of_a_card(card.replace("，检查方式：季度", ""))
    is_the_same = rows[:1] == before[:1] and answer.count("\n") <= card.count("\n") + 1
    return "stands" if not rows or is_the_same else "changed"


def run(work: Work) -> None:
    court = Court(work)
    print(f"{'':12}{'':8}{'wanted':>9}" + "".join(f"{one:>9}" for one in OUTCOMES))
    for file in sorted((UNSEEN / "to-a-card").glob("*.tsv")):
        lines = [line.split("\t") for line in file.read_text(encoding="utf-8").splitlines()]
        usual = {
            first: court.answers(who, [first, "确认"]) for who, first in {(one[0], one[1]) for one in lines}
        }
        counts = Counter(
            (kind, outcome(usual[first][0], usual[first][1], court.answers(who, [first, words])[1]))
            for who, first, kind, words in lines
        )
        for kind, wanted in WANTED.items():
            print(
                f"{file.stem:12}{kind:8}{wanted:>9}" + "".join(f"{counts[kind, one]:9}" for one in OUTCOMES)
            )


if __name__ == "__main__":
    in_a_court(run)
