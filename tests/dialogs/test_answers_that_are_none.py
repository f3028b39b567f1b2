"""An answer that names a choice and says more is never written at once; one that says no more is [decision 192]."""

from itertools import product

from benchmarks.plainly import Court, in_a_court
from bot.store import Work

ASKED = (
    ("张明", "签到 主题党日", "昨天"),
    ("张明", "我要请假", "明天"),
    ("郑一帆", "看完了", "补学"),
    ("张华", "我今天谈话了", "张明"),
    ("张华", "上周和张明谈过话", "周三"),
    ("周建平", "小李明天请假", "李娜"),
    ("赵明远", "验收", "4号"),
    ("许立新", "同意延期", "7号"),
)
"""Who says what, and a plain answer to our question."""
NO_ANSWERS = (
    "{}就算了",
    "{}甭登",
    "{}不是",
    "{}，等等",
    "{}还没定",
    "{}好像不对",
    "{}得问问",
    "{}除外",
    "{}旁边那个",
)
OTHERS = (
    ("张明", "签到 主题党日", "今天没去"),
    ("张明", "我要请假", "明天没事"),
    ("郑一帆", "看完了", "补学明天"),
    ("张华", "我今天谈话了", "张明和刘洋，郑一帆下次"),
    ("周建平", "小李明天请假", "李娜说的"),
    ("赵明远", "验收", "4号明天吧"),
    ("赵明远", "4号退回", "照片已经有了"),
    ("许立新", "同意延期", "7号月底吧"),
    ("许立新", "同意", "全部延期"),
)


def test_only_a_plain_answer_is_written_at_once() -> None:
    def run(work: Work) -> None:
        court = Court(work)

        def writes(who: str, first: str, answer: str) -> bool:
            return bool(court.outcome(who, [answer], [first]).at_once)

        qualified = [
            (who, first, frame.format(plain)) for (who, first, plain), frame in product(ASKED, NO_ANSWERS)
        ]
        assert [one for one in ASKED if not writes(*one)] == []
        assert [one for one in (*qualified, *OTHERS) if writes(*one)] == []

    in_a_court(run)
