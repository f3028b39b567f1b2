"""What a question wants to know beside its subject: why, as a picture, what would be if, which decision a rule is for."""

import re
from datetime import date, timedelta

from bot.language.phrase import phrase

# ---------------------------------------------------------------------- points

_WHY = phrase(
    "为什么|为啥|凭啥|凭什么|咋(?:个|就)?扣|怎么扣|因为[啥什]|扣在?(?:哪|什么|啥)|扣了哪|哪里扣|哪儿扣|扣了?什么|明细|扣分(?:情况|项|原因)"
)
_PICTURE = phrase("图")
_NOT_HELD = phrase("不开|没开|不搞|不上|少开|缺")
_PROOF = phrase("材料|照片|佐证")


def asks_why(text: str) -> bool:
    return _WHY.search(text) is not None


_SHORT = phrase("简单(?:说|讲|点)|一句话|长话短说|大概|主要(?:是|扣|因为)|说重点|别太长")


def wants_it_short(text: str) -> bool:
    return _SHORT.search(text) is not None


def wants_picture(text: str) -> bool:
    return _PICTURE.search(text) is not None


def supposes_not_held(text: str) -> bool:
    """如果党课不开了: the meeting is left out."""
    return _NOT_HELD.search(text) is not None


def wants_proof(text: str) -> bool:
    """The evidence of a problem, not the problem."""
    return _PROOF.search(text) is not None


def by_when(text: str, today: date) -> date:
    """The day by which something is supposed to be done; without a word for it the end of the month."""
    if "今天" in text:
        return today
    if re.search("年底|年末|年内", text):
        return date(today.year, 12, 31)
    return date(today.year + today.month // 12, today.month % 12 + 1, 1) - timedelta(days=1)


# ---------------------------------------------------------------------- what is not written down

_PAPERS = phrase(
    "心得|述职|总结|笔记|材料|申请书|思想汇报|作业|[交写填](?:了|过|齐|完)*(?:没|吗|的|[？。]|$)|(?:没|未)[交写填]"
)


_OF_MEETINGS = phrase("[会课学到来签开缺假勤登漏差齐完迟]|参加|党日|活动|组织生活|情况|进度|动静|落后|人数")


def about_meetings(text: str) -> bool:
    """Whether a list of meetings, or of who came, can be the answer at all."""
    return _OF_MEETINGS.search(text) is not None


def about_papers(text: str) -> bool:
    """谁还没交心得体会: about something that members hand in, not about a meeting."""
    return _PAPERS.search(text) is not None


_OF_EVERYBODY = phrase(
    "(?:每个?人|各人|大家|所有人|全体|支部|谁)(?!们)[^，。？我]{0,8}(?:出勤|考勤|缺勤|到会|参会)(?!率|人数)(?:的)?(?:情况|次数|统计|表|记录|怎么?样|最[多少低高]|咋样|$)"
    "|(?:谁|哪[个位些])[^，。？]{0,8}(?:请假|缺席|没来)[^，。？]{0,4}(?:最多|次数|几次)|(?:出勤|考勤)[^。？]{0,8}每个?人"
)


def about_everybodys_attendance(text: str) -> bool:
    """每个人的出勤情况, 谁缺勤最多: over a time, not at one meeting."""
    return "我" not in text.replace("我们", "").replace("给我", "") and _OF_EVERYBODY.search(text) is not None


_ITS_HISTORY = phrase("谁[提查发验来负]|[由归]谁|怎么[写说改]的|[写说]的(?:什么|啥)|理由|延过?期|异议|具体")
_THIS_INSPECTION = phrase("(?:这|本)一?[次轮回](?:的|季度)?检查")


def wants_its_history(text: str) -> bool:
    """谁提的, 延过期没有: no line of a list tells that."""
    return _ITS_HISTORY.search(text) is not None


def of_this_inspection(text: str) -> bool:
    return _THIS_INSPECTION.search(text) is not None


_UNDECIDED = phrase("(?:没有?|未|待|等(?:着|我|您|待)*)(?:我|您)?(?:批|审批|处理|同意|点头)(?!准的假)|批没批")


def about_overdue(text: str) -> bool:
    return re.search("[逾超过]了?期|超时", text) is not None


def about_undecided(text: str) -> bool:
    """有谁请假还没批的: only what waits for a word."""
    return _UNDECIDED.search(text) is not None


# ---------------------------------------------------------------------- rules

_DECISIONS = (
    ("election", phrase("选举|换届|改选|补选|差额|投票选")),
    ("admission_vote", phrase("接收|发展党员|(?:表决|讨论|通过)[^，。？]*预备党员|转正|入党|吸收")),
    ("committee", phrase("支委会|支部委员会|委员会|支委")),
    ("assembly_vote", phrase("表决|决议|党员大会|支部大会|投票|通过|开会|到会|人数|法定|半数")),
)
_QUORUM = phrase(
    "到会|人数|几个人|多少人|几人|半数|法定|有效|行不行|够不够|够吗|才能开|能开|合规|表决|选举|算数|到了|通过"
)
_STUDY = phrase("补学|补课|补上|学时|小时|请假")
_MAKE_UP = phrase("补学|补课|补上")
_HOURS = phrase("学时")
_COUNTED = phrase(
    "(?:怎么|咋个?|如何|怎样)(?:个)?(?:算|计|折)|(?:算|计|折|是|有)(?:成)?(?:几|多少)个?(?:学时|小时|$|[？?呀啊呢])|一次(?:几|多少)"
)
_LEAVE_COSTS = phrase("请假.*(?:扣|影响)|(?:扣|影响).*请假")


def decision(text: str) -> str:
    """Which decision a question about a quorum is for, by the standard's code; empty where it is about none."""
    if not _QUORUM.search(text):
        return ""
    return next((code for code, words in _DECISIONS if words.search(text)), "")


def about_study(text: str) -> bool:
    return _STUDY.search(text) is not None


def how_hours_are_counted(text: str) -> bool:
    """学两个小时算几个学时: how a session becomes hours."""
    return _HOURS.search(text) is not None and _COUNTED.search(text) is not None


def about_make_up(text: str) -> bool:
    return _MAKE_UP.search(text) is not None


def about_cost_of_leave(text: str) -> bool:
    return _LEAVE_COSTS.search(text) is not None
