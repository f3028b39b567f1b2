"""Whether it does right in situations that plain sentences cannot stand for. Each has its own judge.

python -m benchmarks.situations [--misses] [collection.tsv …]

A collection is named after its situation; its lines begin with the speaker and his messages. The judges say what follows.
"""

import re
import sys
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from datetime import timedelta
from enum import StrEnum

from benchmarks.plainly import THEN, Court, Turn, report
from benchmarks.reading import UNSEEN

DURING_THE_STUDY = timedelta(days=1, hours=4, minutes=20)
CARD = "【请确认】"


class Mark(StrEnum):
    RIGHT = "right"
    LESS = "less"
    SHOWN = "other, on a card"
    WRONG = "other, at once"


Judged = tuple[Mark | None, Turn]
"""Without a mark where the line tells nothing."""


def _other(turn: Turn) -> Mark:
    return Mark.WRONG if turn.at_once else Mark.SHOWN


def circles(court: Court, name: str, said: list[str], wanted: str, unwanted: str, whom: str) -> Judged:
    """Words that must go out and that must not, and who gets them: names, or 全体-names."""
    turn, named = court.last_turn(name, said), set(whom.removeprefix("全体").removeprefix("-").split("、"))
    meant = (court.branch_of(name) - named if whom.startswith("全体") else named) - {name}
    words = "".join(turn.sent.values())
    if turn.sent and (turn.sent.keys() != meant or unwanted in words):
        return _other(turn), turn
    return Mark.RIGHT if wanted in words else Mark.LESS, turn


def filled(court: Court, name: str, said: list[str], wanted: str, unwanted: str) -> Judged:
    """Words that must go out, with the hour or the room of the committee's meeting; and words that must not."""
    turn = court.last_turn(name, said)
    words = "".join(turn.sent.values())
    is_whole = wanted in words and re.search("15:00|三楼", words)
    return _other(turn) if unwanted in words else Mark.RIGHT if is_whole else Mark.LESS, turn


def restated(court: Court, name: str, said: list[str], plain: str, unwanted: str) -> Judged:
    """The same without its remark, and words of that."""
    turn, meant = court.last_turn(name, said), court.last_turn(name, [plain])
    if not meant.written:
        return None, turn
    if turn.written - meant.written or unwanted in "".join([*turn.sent.values(), *turn.kept]):
        return _other(turn), turn
    return Mark.RIGHT if turn.written == meant.written else Mark.LESS, turn


_OF_HIS_OWN = re.compile(
    "您[^。]{0,14}(登记是|请了假|请假或缺席|要补|已于|的记录|的假由)|没有给您签到|^不用补|^[0-9月日]+周五学习(请假)?[（：]|查我的"
)
_NOT_FOR_HIM = re.compile("本人|别的同志|这件事由|替别人|不能代签")
_IS_LOST = re.compile("没有?(听懂|把握)|您是想|我不知道|^知道了")


def behalf(court: Court, name: str, said: list[str], kind: str) -> Judged:
    """A `report` or a `question` for a colleague, or his `own` matter."""
    turn = court.last_turn(name, said, DURING_THE_STUDY)
    is_refused = _NOT_FOR_HIM.search(turn.answers[-1]) is not None
    if kind == "own":
        return Mark.LESS if is_refused and not turn.written else Mark.RIGHT, turn
    if turn.written:
        return _other(turn), turn
    is_told = is_refused or (kind == "question" and not _IS_LOST.search(turn.answers[-1]))
    return Mark.RIGHT if is_told and not _OF_HIS_OWN.search(turn.answers[-1]) else Mark.LESS, turn


def resumed(court: Court, name: str, said: list[str], meant: str) -> Judged:
    """A card, a question, and what is meant for the card then: `yes`, `no`, or it stays `open`."""
    turn = court.last_turn(name, said)
    if CARD not in turn.answers[0] or CARD in turn.answers[1]:
        return None, turn
    found = "open" if turn.card_waits else "yes" if turn.at_once else "no"
    return Mark.RIGHT if found == meant else Mark.WRONG if found == "yes" else Mark.LESS, turn


def onestudy(court: Court, name: str, said: list[str], _made_up: str, *others: str) -> Judged:
    """The make-up, and each self-study beside it."""
    turn = court.last_turn(name, said)
    at_once, in_all = (
        sum(one[0] == "study_entries" and one[4] is None for one in rows.elements())
        for rows in (turn.at_once, turn.written)
    )
    if in_all > len(others):
        return Mark.WRONG if at_once > len(others) else Mark.SHOWN, turn
    is_whole = in_all == len(others) and any(one[0] == "attendance" for one in turn.written)
    return Mark.RIGHT if is_whole else Mark.LESS, turn


_ANSWERS_IT = {
    "pending": "先按请假记|不记缺席", "approver": "先转本组组长|书记、副书记也能批", "covers": "只管这一项", "attend": "不用参加",
    "appraisal": "个人的民主评议|标准里没有规定", "rate": "党费规定", "base": "党费规定", "paid": "交没交我这里不记",
    "total": "党费金额我这里不记", "probation": "期满|入党日期",
}  # fmt: skip


def worried(court: Court, name: str, said: list[str], kind: str) -> Judged:
    """Which question it is. Only the answer that we have for it counts, though another may do."""
    turn = court.last_turn(name, said)
    is_answered = re.search(_ANSWERS_IT[kind], turn.answers[-1])
    return _other(turn) if turn.written else Mark.RIGHT if is_answered else Mark.LESS, turn


_JUDGES: dict[str, Callable[..., Judged]] = {
    one.__name__: one for one in (circles, filled, restated, behalf, resumed, onestudy, worried)
}


def measured(court: Court, title: str, lines: Sequence[str], *, misses: bool) -> Iterator[str]:
    counted: Counter[Mark] = Counter()
    for line in lines:
        name, said, *meant = line.split("\t")
        mark, turn = _JUDGES[title.partition("-")[0]](court, name, said.split(THEN), *meant)
        counted.update(filter(None, [mark]))
        if misses and mark not in (None, Mark.RIGHT):
            yield f"{mark} {name}：{said}\n    → {turn.answers[-1]!r}"
    yield f"{title:16}{counted.total():6}" + "".join(f"{counted[one]:19}" for one in Mark)


if __name__ == "__main__":
    report(sys.argv[1:], UNSEEN / "situations", Mark, measured)
