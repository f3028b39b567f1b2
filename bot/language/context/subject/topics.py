"""What is on record. Most answers tell all that is known of a topic, so one question serves for whatever is asked of it.

In a question {whose} is the person, group or branch. A test holds every one of them against the reader.
"""

import re
from dataclasses import dataclass

from bot.language.phrase import phrase


@dataclass(frozen=True, slots=True)
class OnRecord:
    """Its `name`, the `words` of a question and those that are `shown` at the head of its answer.

    How it is asked `of_one` person and `of_many`, and who `lacks` it; empty where it cannot be.
    """

    name: str
    words: re.Pattern[str]
    shown: re.Pattern[str]
    of_one: str
    of_many: str
    lacks: str


def _topic(name: str, words: str, shown: str, *, one: str = "", many: str = "", lacks: str = "") -> OnRecord:
    return OnRecord(name, phrase(words), phrase(shown), one, many, lacks)


# fmt: off
LEAVE = _topic(
    "请假", "请[了过]?假|(?<![放节产年婚])假(?![期日])|来不了|不来", "假|到会",
    one="{whose}{when}{event}请假了吗", many="{whose}{when}{event}谁请假了",
)
ATTENDANCE = _topic(
    "出勤", "缺过勤|到[会课]率?|[出考全]勤率?|参学率?|缺[席勤]|签[的了]?到|[应实]到|迟到", "到会|[应实]到|签到|：(?:请假|缺席|已补学)|都到",
    one="{whose}{when}出勤怎么样", many="{whose}{when}到会率多少",
)
MEETINGS = _topic(
    "会", "(?<=[么啥次些个开的有])会(?!不会|[扣影怎])|活动|安排", "[应实]到|安排|登记|主讲|次数",
    one="{whose}{when}出勤怎么样", many="{whose}{when}开过哪些会", lacks="{whose}还差哪些会",
)
DUTIES = _topic(
    "三会一课", "三会一课", "没有登记|未登记|都已|已登记.{2,6}[0-9]次|合计|次数|您的记录|：到会",
    one="{whose}{when}出勤怎么样", many="{whose}{when}开过哪些会", lacks="{whose}还差哪些会",
)
PAPERS = _topic("材料", "[材资]料|课件", "材料")
MORE_TIME = _topic("延期", "延期", "延过?期", many="谁申请延期了")
PROBLEMS = _topic("整改", "整改|问题|[条些]意见|销号|验收|查出|签收|没改[完好]", "整改|问题|号“|编号|未销号", many="{whose}整改怎么样了")
POINTS = _topic(
    "得分", "(?:几|多少|好多|得|[扣丢失加]的?|平均)分(?![钟别之])|分数|的分(?!别)|分最[高低]|星(?!期)|排第|排在?[前后末头]|排个?名|名次|一票否决", "[0-9扣得]分|星|名次|否决",
    many="{whose}扣分明细",
)
ROSTER = _topic(
    "党员", "(?<=[少个名些备式])党员(?!大会)|入党|党龄|转正|(?<=[是在]哪个)(?<!现在哪个)(?:支部|党?小?组)", "党员|书记|组长",
    one="{whose}什么时候入党的", many="{whose}有多少党员",
)
OFFICES = _topic("支委", "(?<=[记长员委])(?:都?是|有)(?:谁|哪)|几[位个]支委", "书记|组长", many="{whose}支委都有谁")
TOPICS = (
    _topic(
        "补学", "补(?:过几次)?[学课]|欠课|[没要]补(?![登开救])|补[上完]?了", "要补|前补学|没补|补学没|经补学|天内补学|补学.{0,4}(?:最|次数)",
        one="{whose}还欠不欠补学", many="{whose}还有谁没补学",
    ),
    _topic("自学", "自学", "自学", one="{whose}{when}自学了多少小时"),
    _topic(
        "谈心谈话", "谈心谈话|谈[了过的]?(?:几次)?[心话]|谈[了过]|没谈", "谈心谈话|别人之间",
        one="{whose}{when}和谁谈过话", many="{whose}{when}谈心谈话几次了", lacks="{whose}还有谁没谈心谈话",
    ),
    _topic(
        "志愿服务", "志愿(?:服务|活动|者)?", "志愿服务(?!不计)",
        one="{whose}{when}做过哪些志愿服务", many="{whose}{when}做过哪些志愿服务", lacks="{whose}还有谁志愿服务不够",
    ),
    _topic("党费", "党费", "党费", one="{whose}{when}党费交了吗", many="{whose}{when}党费收齐了吗"),
    _topic(
        "承诺", "[承践评]诺|先锋创绩", "[承践评]诺(?:还没|已有|登记|没有人|、)|日[承践评]诺",
        one="{whose}的承诺登记了吗", many="{whose}承诺践诺评诺还有谁没登记",
    ),
    _topic(
        "学时", "学时|(?<=我..)学了多久", "(?<!计)(?<!钟1)(?<!算1)学时",
        one="{whose}{when}学时多少", many="{whose}每个人多少学时", lacks="{whose}谁学时不够",
    ),
    _topic("培训", "培训", "培训"),
    LEAVE, MORE_TIME, PROBLEMS, POINTS,
    _topic("检查", "[检抽督自]查|谁来?查|查到哪|没查(?!出)", "[检抽]查", lacks="哪些支部还没检查"),
    _topic("待办", "待办|任务|事没办|[要等]我?(?:审核|处理)", "要您办", one="我有什么待办"),
    PAPERS, ATTENDANCE, OFFICES, ROSTER, DUTIES, MEETINGS,
)
# fmt: on
"""Of several that are named, the first is meant."""
BY_NAME = {one.name: one for one in TOPICS}
OF_A_SESSION = (LEAVE.name, ATTENDANCE.name, MEETINGS.name, PAPERS.name)
READ_AS = {
    "党费": {"dues", "paying", "paid"},
    "承诺": {"pledge"},
    "谈心谈话": {"talk", "talks"},
    "学时": {"hours", "figures"},
    DUTIES.name: {"held", "owed", "figures", "query_own", "query_calendar", "export"},
}
"""Of the topics whose word means nothing else: by which intent or slot a reading is known to be of it."""
