"""Whether a value on a card, or of a deed just done, becomes the one that its author names [decision 256].

python -m benchmarks.fields [--misses] [collection.tsv …]

A line is the speaker, his first message, his next, and what the card must then have and not have, parted by |.
Where it must have =, nothing is to change; where 取消, the card is to go.
Lines of a leave are left out: of its reason only the kind is kept.
"""

import re
import sys
from collections import Counter
from collections.abc import Iterator, Sequence
from enum import StrEnum

from benchmarks.plainly import Court, report
from benchmarks.reading import UNSEEN
from bot.language.text.normalise import clean

STAYS, GOES, CARD = "=", "取消", "【请确认】"
_RECEIPTS = ("已登记", "已预告", "已下达", "正在", "提醒已")
_LABELS = (
    "班次|主题|地点|内容|理由|整改情况|措施|要补|问题|主讲|主持|记录|责任人|参加人|程度|检查方式|方式|支部"
)
_A_VALUE = re.compile(
    f"(?:(?:{_LABELS})：|】转告|】通知)(.+?)(?=，(?:{_LABELS})：|，(?:期限|时长|学时)[0-9]|：(?:内容|通知)|\\n|$)"
)


class Mark(StrEnum):
    RIGHT = "right"
    UNCHANGED = "not changed"
    OTHERWISE = "changed otherwise"


def _mark(before: str, answer: str, wanted: str, unwanted: str) -> Mark:
    values, is_gone = _values(answer), "已取消" in answer
    has_written = CARD in before and CARD not in answer and answer.startswith(_RECEIPTS)
    if not is_gone and not has_written and values in ("", _values(before)):
        return Mark.RIGHT if wanted == STAYS else Mark.UNCHANGED
    if wanted in (STAYS, GOES):
        return Mark.RIGHT if (is_gone if wanted == GOES else has_written) else Mark.OTHERWISE
    has_it = all(clean(one).strip("《》") in values for one in wanted.split("|"))
    has_more = any(clean(one) in values for one in unwanted.split("|") if clean(one) and one not in wanted)
    return Mark.RIGHT if has_it and not has_more and "已由本条代替" not in answer else Mark.OTHERWISE


def _values(answer: str) -> str:
    """Of a card, or of a study's receipt: without their labels, and without what is remarked."""
    is_one = CARD in answer or "自学" in answer
    rows = answer.partition("确认后撤销")[0].partition("这天没有")[0] if is_one else ""
    return "|".join(one.strip("。“”") for one in _A_VALUE.findall(clean(rows)))


def measured(court: Court, title: str, lines: Sequence[str], *, misses: bool) -> Iterator[str]:
    counted: Counter[Mark] = Counter()
    for line in lines:
        name, first, change, wanted, unwanted = line.split("\t")
        before, answer = court.answers(name, [first, change])
        if "请假" in first:
            continue
        counted[mark := _mark(before, answer, wanted, unwanted)] += 1
        if misses and mark is not Mark.RIGHT:
            yield f"{mark.name} {first[:12]} ‖ {change} → {_values(answer) or answer[:30]!r}"
    yield f"{title:16}{counted.total():6}" + "".join(f"{counted[one]:19}" for one in Mark)


if __name__ == "__main__":
    report(sys.argv[1:], UNSEEN / "fields", Mark, measured)
