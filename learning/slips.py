"""Stories and slips, put together with plain deeds: what is meant is what the plain deed says.

People's corpora have each way of correcting oneself only a few times, and with few of the deeds.
"""

from collections.abc import Iterator
from itertools import product
from zlib import crc32

DEEDS = (
    "签到", "支委会我到了", "主题党日签到", "党员大会签个到", "学了一个小时", "今天自学四十分钟", "昨天学了两个钟头党章", "上周五的学习我补了",
    "13号的党课补完了", "今天跟李强谈了话", "昨天找王芳谈心一次", "后天的学习请假", "周五我请个假", "这周别提醒我了", "李强的假同意",
)  # fmt: skip
STORIES = (
    "昨天加班到十点", "昨晚一宿没睡", "前天刚从外地回来", "昨天开庭开到天黑", "上周六值了一天班", "早上排队等了四十分钟", "路上花了一个半小时",
    "周二跑了一下午执行", "明天还有两个庭", "下周一要交判决", "刘洋昨天还问起来", "赵磊说他周四才回", "李娜催了我三天", "20号之前要结案",
)  # fmt: skip
SLIPS = (
    "不对，是", "不对", "错了，是", "哦不，", "啊不对，应该是", "打错了，", "笔误，", "更正：", "不好意思，是", "等下，是", "查了下，是", "翻了下本子，是",
    "我记错了，是", "哎呀，其实是", "看错了，应为", "呸，",
)  # fmt: skip
SAID_AND_MEANT = (
    ("今天学了{}", "三个小时", "一个半小时"), ("自学{}民法典", "半小时", "五十分钟"), ("{}学了一小时", "前天", "昨天"),
    ("{}的学习补完了", "6号", "13号"), ("上周五的学习补了{}", "一小时", "两小时"), ("昨天跟{}谈了心", "李娜", "李强"),
    ("{}和王芳谈了话", "周一", "周二"), ("{}请假，要开庭", "明天", "后天"), ("{}签到", "党课", "支委会"), ("{}的假同意", "刘洋", "赵磊"),
    ("{}整改做完了", "第2条", "第4条"), ("{}验收通过", "6号", "16号"), ("{}问题签收", "1号", "7号"), ("第3条申请延期{}", "一周", "十天"),
    ("提醒停到{}", "周四", "周五"),
)  # fmt: skip


def said() -> Iterator[tuple[str, str]]:
    """Each sentence, and the plain one that means the same."""
    for deed, story in product(DEEDS, STORIES):
        yield _now_and_then_dictated(f"{story}，{deed}"), deed
        yield _now_and_then_dictated(f"{deed}，{story}"), deed
    for (sentence, wrong, right), slip in product(SAID_AND_MEANT, SLIPS):
        yield _now_and_then_dictated(f"{sentence.format(wrong)}，{slip}{right}"), sentence.format(right)


def _now_and_then_dictated(text: str) -> str:
    return text if crc32(text.encode()) % 3 else text.replace("，", "")
