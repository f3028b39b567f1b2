"""What somebody says of his own branch costs the store the same, however many others there are [decision 149]."""

from benchmarks.turns import STEPS, court_and_province

SAID = (
    ("孙涛", "明天学习请假，要开庭", "批了没", "撤销"),
    ("张明", "昨晚自学了一小时党章", "不对，是两小时", "我都登了些啥"),
    ("李婧", "上周五的学习我补完了"),
    ("陈立", "同意高翔请假", "刚才批错了，撤销"),
    ("张华", "今天开了党员大会，王芳出差请假", "确认", "她其实到了"),
    ("张华", "1号整改完成了，已补签", "还有什么没做"),
    ("张华", "通知大家明天带笔记本", "确认", "发出去了吗"),
    ("李娜", "明天九点提醒我收党费", "确认", "我定了哪些提醒"),
    ("李娜", "12月党费收齐了", "确认", "撤销"),
)


def test_no_turn_reads_the_records_of_other_branches() -> None:
    """By the steps that SQLite takes: to go once through the inbox or the dues of forty branches takes over a thousand."""
    with court_and_province(40) as places:
        for name, *messages in SAID:
            alone, among_many = (one.cost(name, messages) for one in places)
            assert among_many.answers == alone.answers
            assert alone.steps > 0
            assert among_many.steps <= alone.steps + 10 * STEPS, messages
