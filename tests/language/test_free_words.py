"""Topics, places, faults and notes, as a conversation gets them [decision 40]."""

import pytest

from bot.language.weighed.free_words import ANSWERS, Free, best_way
from learning import conversations, house, ways


def said_by(name: str, text: str) -> list[dict[str, object]]:
    speaker = house.roster(house.SAMPLE).named(name)[0]
    return [dict(one.slots) for one in conversations.reader().closely(text, speaker, ways.WEDNESDAY).readings]


def weights(*rows: dict[str, float]) -> list[list[float]]:
    return [[row.get(answer, -1.0) for answer in ANSWERS] for row in rows]


def test_the_best_way_has_whole_spans_only() -> None:
    rows = weights({}, {"t0": 2}, {"t1": 1}, {"t2": 2}, {"p0": 2}, {"p2": 1}, {"t0": 9})
    found = best_way(rows, (Free.TOPIC, Free.PLACE))
    assert [(one.what, one.start, one.end, one.weight) for one in found] == [
        (Free.TOPIC, 1, 4, 5),
        (Free.PLACE, 4, 6, 3),
    ]
    assert best_way(rows, (Free.FAULT,)) == []


@pytest.mark.parametrize(
    "text",
    [
        "今天党员大会学的是纪律处分条例高翔住院了别人都在",
        "今天支委会 研究发展党员 李强发烧请假 其他都到",
        "昨天主题党日 慰问老兵 孙涛张明感冒没来",
        "今天周五学习讲了党章王芳做手术请假其余全到",
    ],
)
def test_no_illness_gets_into_a_topic_or_a_place(text: str) -> None:
    kept = str(
        [(one.get("topic"), one.get("more_topics"), one.get("place")) for one in said_by("张华", text)]
    )
    assert not any(
        words in kept for words in ("住院", "发烧", "感冒", "手术", "高翔", "李强", "孙涛", "王芳")
    )


@pytest.mark.parametrize(
    ("text", "fault"),
    [
        ("五支部活动室没挂党旗，还少两把椅子，下周三前改", "活动室没挂党旗，还少两把椅子"),
        ("八支部11月20号党课没有讲稿，一般，限十天", "11月20号党课没有讲稿"),
        ("二支部谈话记录没有谈话对象签名，月底前改完", "谈话记录没有谈话对象签名"),
    ],
)
def test_nothing_of_a_fault_is_left_out(text: str, fault: str) -> None:
    texts = [str(one["text"]) for one in said_by("赵明远", text)]
    assert all(any(clause.removeprefix("还") in one for one in texts) for clause in fault.split("，"))
