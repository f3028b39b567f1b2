"""What is spoken of, and how each point is asked of it in words that are known.

In a question, {it} is the problem or the meeting, {who} the person, {where} the branch or the group; {all} is
all branches for who looks after them.
A test holds every one of them against the reader.
"""

import re
from collections.abc import Mapping
from dataclasses import dataclass

from bot.language.context.short_questions.points import PointAsked
from bot.language.phrase import phrase


@dataclass(frozen=True, slots=True)
class MatterAsked:
    """Its `name`, the `words` that tell that a message or an answer is of it, and its `questions`."""

    name: str
    words: re.Pattern[str]
    questions: Mapping[PointAsked, str]


def _matter(name: str, words: str, **questions: str) -> MatterAsked:
    return MatterAsked(
        name, phrase(words), {PointAsked[point.upper()]: one for point, one in questions.items()}
    )


_HOURS_COUNTED = "哪些学习计学时"
_A_MEETING = "支委会|党小组会|小组会|(?:支部)?党员大会|党课|主题党日|组织生活会|民主评议"
A_PROBLEM = _matter(
    "{it}问题", "(?<![月0-9])[0-9]{1,3}号(?=[“ 问整延申通退])",
    by_when="{it}问题什么时候到期", who_decides="{it}问题怎么样了", why="{it}问题怎么样了", is_decided="{it}问题怎么样了", more_time="{it}问题最多能延期几次",
    points="一般问题扣几分", if_not="整改逾期扣分吗", who_lacks="{all}整改还有哪几条没弄完",
)  # fmt: skip
MATTERS = (
    A_PROBLEM,
    _matter(
        "补学", "补学|[没要]补|补完",
        by_when="补学最晚到哪天", points="不补学会怎样", if_not="不补学会怎样", how_to_tell="怎么补学", required="怎么补学",
        counts_as_hours=_HOURS_COUNTED, how_it_stands="{who}还欠不欠补学", who_lacks="{where}还有谁没补学",
    ),
    _matter(
        "自学", "自学",
        counts_as_hours="自学算学时吗", points="自学算学时吗", how_it_stands="{who}今年自学了多少小时",
    ),
    _matter(
        "请假", "(?<![放节产年婚])假(?![期日])",
        points="请假扣分吗", if_not="请假扣分吗", required="一年最多能请几次假", by_when="请假最晚什么时候请", how_to_tell="怎么请假",
        who_decides="{who}的假批了吗", why="{who}为什么请假", how_it_stands="{who}今年请了几次假", who_lacks="有哪些假要批",
        proof="请假要交假条吗",
    ),
    _matter("迟到", "迟到|(?<![最今昨明])晚到|早退", points="迟到扣分吗", if_not="迟到扣分吗"),
    _matter(
        "谈心谈话", "谈[心话]|谈了",
        points="谈心谈话怎么计分", if_not="谈心谈话怎么计分", required="谈心谈话怎么计分", by_when="谈心谈话怎么计分",
        who_decides="谈心谈话应该找谁谈", how_to_tell="谈心谈话怎么登记", how_it_stands="{who}今年谈心谈话了吗",
        who_lacks="{where}还有谁没谈心谈话",
    ),
    _matter(
        "志愿服务", "志愿",
        points="志愿服务怎么计分", if_not="志愿服务怎么计分", required="志愿服务一年要几次", by_when="志愿服务一年要几次",
        how_to_tell="志愿服务怎么登记", counts_as_hours=_HOURS_COUNTED, how_it_stands="{who}今年志愿服务几次了",
        who_lacks="{where}还有谁志愿服务不够", proof="志愿服务照片要不要发",
    ),
    _matter(
        "党费", "党费",
        points="党费怎么计分", required="党费怎么计分", if_not="党费不交会怎样", by_when="党费不交会怎样", who_decides="党费交给谁",
        how_to_tell="党费怎么登记", how_it_stands="{where}今年党费收齐了吗", who_lacks="{where}今年每个月的党费都登记了吗",
    ),
    _matter(
        "承诺", "[承践评]诺|先锋创绩",
        points="先锋创绩怎么计分", if_not="先锋创绩怎么计分", by_when="先锋创绩怎么计分", required="评诺必须开会吗", who_decides="评诺由谁登记",
        how_to_tell="我的承诺登记了吗", how_it_stands="{who}的承诺登记了吗", who_lacks="{where}承诺践诺评诺还有谁没登记",
    ),
    _matter(
        "学时", "学时",
        points="学时怎么计分", if_not="学时怎么计分", required="一年要多少学时", by_when="一年要多少学时", way_out="学时不够怎么办",
        counts_as_hours=_HOURS_COUNTED, how_it_stands="{who}的学时够了吗", who_lacks="{where}谁学时不够",
    ),
    _matter(
        "一票否决", "一票否决",
        way_out="{where}一票否决怎么补救", if_not="一票否决是什么意思", how_it_stands="{where}有一票否决吗",
    ),
    _matter("八有", "八有", points="八有怎么计分", required="八有怎么计分"),
    _matter("延期", "延期", is_decided="谁申请延期了", who_decides="延期由谁批", more_time="延期由谁批", required="延期由谁批"),
    _matter(
        "整改", "整改|问题清单",
        points="整改逾期扣分吗", if_not="整改逾期扣分吗", more_time="延期由谁批", by_when="{where}整改什么时候到期",
        who_lacks="{where}整改还有哪几条没弄完", way_out="整改验收没通过怎么办",
    ),
    _matter(
        "检查", "(?<!日常)检查",
        by_when="四季度检查是哪几天", points="一般问题扣几分", who_lacks="哪些支部还没检查",
    ),
    _matter("三会一课", "三会一课", required="三会一课各要开几次", how_it_stands="{where}还差哪些会", who_lacks="{where}还差哪些会"),
    _matter(
        "{it}", _A_MEETING,
        points="{it}多久开一次", if_not="{it}多久开一次", required="{it}多久开一次", by_when="{where}{it}开了吗",
        quorum="{it}至少要到多少人才有效",
        how_it_stands="{where}今年开了几次{it}", counts_as_hours=_HOURS_COUNTED,
    ),
    _matter(
        "出勤", "到会|出勤|参学|缺[席勤]|缺了",
        points="缺席扣分吗", if_not="缺席扣分吗", required="到会率要求达到多少", how_it_stands="{who}今年有没有缺席",
    ),
    _matter("签到", "签到|补签", how_to_tell="怎么签到", points="缺席扣分吗"),
    _matter(
        "周五学习", "周五学习|学习日|的学习|天学习",
        points="周五学习怎么计分", required="周五学习有什么要求", if_not="缺席扣分吗", counts_as_hours=_HOURS_COUNTED,
        how_it_stands="我今年周五学习的出勤",
    ),
    _matter(
        "星级", "(?:几|多少|得|已扣[0-9.]+)分(?!钟)|星(?!期)",
        who_decides="星级由谁决定", way_out="{where}还能加几分",
    ),
)  # fmt: skip
"""Of several that are named, the first is meant."""
