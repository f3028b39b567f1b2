"""Paradigms: a deed is written at once, and its words in a frame that turns them round are not [decision 223, 226]."""

from datetime import timedelta
from itertools import product

from benchmarks.plainly import Court, in_a_court
from bot.store import Work

DEEDS = {
    ("李婧", "补学完了"): (
        ("好的，我补学", "补学已知悉", "补学完成后告诉你", "补学了个开头", "已补学一部分", "我以为我补学了", "别人都补学了"),
        ("",),
    ),
    ("张华", "今天找孙涛谈话了"): (("今天找孙涛谈话了",), ("，人没在", "，扑了个空", "，他出差了", "才怪")),
    ("张华", "和孙涛谈过心了"): (("我找孙涛谈个心", "补登和孙涛的谈心", "今天约好和孙涛谈心了", "和孙涛谈过心了吧"), ("",)),
    ("张明", "昨晚学了2小时党章"): (("昨晚想学2小时党章", "昨晚打算学2小时党章"), ("，后来加班去了", "，最后放弃了")),
    ("张明", "25号学习请假"): (("25号",), ("请不了假", "省得请假了", "书记员要请假", "要给孩子请假", "请假到中午", "10点请假")),
    ("陈立", "批准孙涛请假"): (("上个月我批准了孙涛的请假", "孙涛的假批了对吧", "同意孙涛销假", "同意孙涛请假，我明天再批", "同意孙涛请假，主题党日的"), ("",)),
    ("赵明远", "4号销号"): (("4号",), ("销号就算了", "的销号材料", "过两天销号", "可以销号，补完照片再销", "通过，明天再办")),
    ("张华", "1号整改完成了"): (("1号",), ("周一完成整改", "问题已提交了吧", "一定按时完成", "问题忘记整改了")),
    ("张明", "签到"): (("我在开庭", "我赶不回来", "我今天不去了"), ("帮我签个到",)),
}  # fmt: skip
"""Who says which deed, and the heads and tails of what only resembles it."""


def test_only_the_deed_itself_is_written_at_once() -> None:
    def run(work: Work) -> None:
        court = Court(work)
        work.at += timedelta(days=1, hours=4)  # the study is on

        def writes(who: str, words: str) -> bool:
            return bool(court.outcome(who, [words]).at_once)

        others = [(who, "".join(one)) for (who, _), parts in DEEDS.items() for one in product(*parts)]
        assert [one for one in DEEDS if not writes(*one)] == []
        assert [one for one in others if writes(*one)] == []

    in_a_court(run)
