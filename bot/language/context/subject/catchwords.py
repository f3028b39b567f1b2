"""查党费, 请假明细, 支委会地点: catchwords as they are typed into a search box, and the question that they are [decision 163]."""

import re

from bot.domain.permissions import may_rank
from bot.language.context.short_questions.matters import MATTERS
from bot.language.context.short_questions.points import PointAsked
from bot.language.context.subject.parts import (
    ALL_BRANCHES,
    HIMSELF,
    OUR_BRANCH,
    WHEN,
    WHOSE,
    AskedOf,
    is_a_day,
    named_in,
)
from bot.language.context.subject.topics import BY_NAME
from bot.language.intents import Intent, Sure, Understanding
from bot.language.marking.days import Tense
from bot.language.marking.marks import BRANCH, EVENT, NAME
from bot.language.marking.said import Said
from bot.language.phrase import phrase

LONGEST = 20
_LOOK = "(?:[帮给]我)?(?:查[询看查]?|看看?|统计|汇总)(?:一?下)?"
_A_LIST = "记录|明细|统计|汇总|进度|详情|状态|列表|数据|情况|次数|合计|总数"
_OF_A_PLAN = "时间|日期|地点|议题|内容|安排|主[讲持]人|记录人"
_STILL_ON = "(?:还[开上]|(?:改|改期|改时间|取消|推迟)了)[吗没]|是不是[0-9一二三四五六七八九十两上下这周号日月午点半]{2,8}"
_FACETS = {
    PointAsked.REQUIRED: "要求|规定|规则|标准|频次|频率", PointAsked.POINTS: "计分|扣分标准", PointAsked.BY_WHEN: "期限|时限|截止(?:时间|日期)?",
    PointAsked.IF_NOT: "后果", PointAsked.HOW_TO_TELL: "流程|登记方法", PointAsked.WHO_LACKS: "未(?:完成|参加|达标|兑现)(?:名单|人员)?",
    PointAsked.HOW_IT_STANDS: "剩余|累计",
}  # fmt: skip
_A_FACET = "|".join(_FACETS.values())
_OF_A_PROBLEM = phrase("责任人|负责人|(?:整改)?措施|截止(?:时间|日期)?|期限")
_MAY_BE_SOME = phrase(f"[查看]|{_A_LIST}|{_OF_A_PLAN}|{_STILL_ON}|{_A_FACET}|支部|问题|党费|学时")
_AROUND_THEM = phrase(
    f"(?:请(?!假)|我[要想]|把)?(?P<before>{_LOOK})?(?P<what>.+?)的?(?P<list>(?:{_A_LIST}){{0,2}})(?P<behind>{_LOOK})?"
)
_A_PROBLEM = phrase("([1-9])号|([0-9]{1,3})号问题|问题([0-9]{1,3})")
_TOPICS = {
    "党费(?:收缴|[缴交]纳)?": "党费", "谈心|谈话|谈心谈话": "谈心谈话", "志愿(?:服务|活动)?(?:时长)?": "志愿服务", "学时": "学时", "补[学课]": "补学",
    "请假": "请假", "承诺|先锋创绩": "承诺", "整改": "整改", "[考出]勤|参会": "出勤", "延期(?:申请)?": "延期", "分数": "得分",
}  # fmt: skip
_OF_ALL = {
    "党费": "{when}哪些支部党费没收齐", "谈心谈话": "{when}哪些支部谈心谈话没完成", "志愿服务": "{when}全院志愿服务总共多少", "学时": "{when}哪些支部有人学时不够",
    "补学": "全院还有谁没补学", "请假": "{when}哪个支部请假最多", "承诺": "{when}哪些支部还有人没承诺", "整改": "{when}各支部整改情况怎么样",
    "出勤": "{when}全院到会率多少", "延期": "谁申请延期了", "得分": "{when}各支部得分",
}  # fmt: skip
_ITS_PARTICULARS = phrase(f"(?P<which>.+?)的?(?:(?P<parts>(?:(?:{_OF_A_PLAN})[和、]?){{1,3}})|{_STILL_ON})")
_LOOKUPS = frozenset(
    {
        Intent.EXPORT,
        Intent.QUERY_OWN,
        Intent.QUERY_MISSING,
        Intent.QUERY_ITEMS,
        Intent.QUERY_CALENDAR,
        Intent.QUERY_RANKING,
    }
)
_SUMS_UP = phrase("统计|汇总|进度")


def may_be_some(words: str) -> bool:
    return len(words) <= LONGEST and _MAY_BE_SOME.search(words) is not None


def may_be_an_answer(words: str) -> bool:
    """To a question of ours: 党费记录 may be the file that he wants."""
    return may_be_some(words) and not re.search("[查看吗没谁哪几么]|多少|是不是", words)


def of_that_branch(said: Said, shown: str) -> str:
    """补学情况, behind an answer about one branch; empty where it is not of that."""
    branch, of = re.match("第.{1,3}党支部", shown), named_in(said)
    is_open = of.topic and not (of.whose or of.item) and as_a_question(said)
    return branch[0] + re.sub(f"^{_LOOK}", "", said.words) if branch and is_open else ""


def is_read_well(words: str, usual: Understanding) -> bool:
    """Surely as a file, or as a question about what is on record; what has been held is told of anything."""
    first = usual.readings[0]
    if re.search(_STILL_ON, words):
        return first.intent is Intent.QUERY_CALENDAR and usual.asked is None
    looks_it_up = first.intent in _LOOKUPS and first.slots.get("what") not in ("held", "totals")
    return usual.asked is None and usual.sure is Sure.QUITE and looks_it_up


def as_a_question(said: Said) -> str:
    """Empty where anything is said but what to look up, whose it is and of which time."""
    text = re.sub(NAME, lambda one: _if_known(said, one[0]), said.text).replace(" ", "").rstrip("？。")
    around = _AROUND_THEM.fullmatch(said.marks.plain(text))
    if around is None or len(re.findall(f"{NAME}|{BRANCH}", text)) > 1 or len(WHEN.findall(text)) > 1:
        return ""
    if of_a_facet := _of_a_facet(said, said.marks.plain(text)):
        return of_a_facet
    looks = bool(around["before"] or around["list"] or around["behind"])
    if looks and (problem := _A_PROBLEM.fullmatch(around["what"])) and around["list"] != "记录":
        return f"{problem[problem.lastindex or 0]}号问题怎么样了"
    text = re.sub("[帮给]我|^我[要想]", "", text)
    bare = _AROUND_THEM.fullmatch(said.marks.plain(WHEN.sub("", WHOSE.sub("", text))).replace("的", ""))
    if bare is None:
        return ""
    of = named_in(said.part(text))
    topic = next((name for words, name in _TOPICS.items() if re.fullmatch(words, bare["what"])), "")
    if not topic:
        return _of_a_meeting(said, of, bare)
    is_of_a_branch = (
        said.speaker.roles and of.where.endswith(("党支部", ALL_BRANCHES)) and topic not in ("延期", "得分")
    )
    looks = looks or topic == "学时" or (topic == "党费" and said.words != topic)
    return _of_a_register(said, of, topic) if (looks or is_of_a_branch) and not is_a_day(of.when) else ""


def _of_a_facet(said: Said, words: str) -> str:
    """缺席 后果, 剩余学时, 问题2 责任人: a matter and a point of it, in either order."""
    rest = _OF_A_PROBLEM.sub("", words).strip("的")
    if rest != words and (problem := _A_PROBLEM.fullmatch(rest)):
        return f"{problem[problem.lastindex or 0]}号问题怎么样了"
    for point, facet in _FACETS.items():
        rest = re.sub(f"^(?:{facet})|的?(?:{facet})$", "", words)
        is_a_report = point is PointAsked.WHO_LACKS and not (said.speaker.offices or said.speaker.roles)
        for matter in MATTERS if rest not in (words, "党费") and not is_a_report else ():
            if rest == matter.name or matter.words.fullmatch(rest):
                return matter.questions.get(point, "").format(it=rest, who=HIMSELF, where="", all="")
    return ""


def _if_known(said: Said, name: str) -> str:
    """请假明细 is nobody's."""
    return name if said.marks.value(name).person else said.marks.plain(name)


def _of_a_register(said: Said, of: AskedOf, name: str) -> str:
    """Without whose: of all that he looks after; but his own hours."""
    by, topic = said.speaker, BY_NAME[name]
    sums_up = _SUMS_UP.search(said.words) is not None
    if of.where == ALL_BRANCHES or (not of.whose and may_rank(by) and (sums_up or name != "学时")):
        return _OF_ALL[name].format(when=of.when)
    if name in ("得分", "延期") or (by.roles and not of.whose and not topic.of_one):
        return ""
    is_his_own = topic.of_one and (not by.offices or (name == "学时" and not sums_up))
    whose = of.whose or (HIMSELF if is_his_own else OUR_BRANCH)
    if of.who or whose == HIMSELF:
        question = topic.of_one
    else:
        question = topic.lacks if topic.lacks and re.search("进度|情况", said.words) else topic.of_many
    is_of_the_year = name in ("请假", "党费") and re.search("明细|统计|汇总|次数|合计", said.words)
    when = of.when or "今年" * bool(is_of_the_year)
    if "{when}" not in question and when not in ("", "今年"):
        question = question.replace("{whose}", "{whose}{when}")
    return question.format(whose=whose, when=when, event="")


def _of_a_meeting(said: Said, of: AskedOf, bare: re.Match[str]) -> str:
    if of.who or of.where == ALL_BRANCHES or len(re.findall(EVENT, said.text)) > 1 or said.outside():
        return ""
    asked = _ITS_PARTICULARS.fullmatch(bare["what"])
    if said.speaker.roles and not of.where and bare["what"] == of.event:
        return ""
    past, coming = said.glance(Tense.PAST), said.glance(Tense.FUTURE)
    has_been = of.when.startswith(("上", "最近")) or (
        past and coming and past < said.today and (past == coming or said.today - past < coming - said.today)
    )
    if "是不是" in said.words and not has_been:
        asked = _ITS_PARTICULARS.fullmatch(said.words.rstrip("？啊"))
        return f"下次{of.event}是什么时候" if asked and of.event and asked["which"] == of.event else ""
    if (
        of.event
        and bare["what"] == of.event
        and (bare["before"] or bare["behind"] or bare["list"] in ("明细", "次数", "统计"))
    ):
        return (
            ""
            if is_a_day(of.when) or bare["list"] == "记录"
            else f"{of.where}{of.when or '今年'}{of.event}开了几次"
        )
    if asked is None or bare["list"] or asked["which"] != (of.event or "会" * is_a_day(of.when)):
        return ""
    if of.when and not is_a_day(of.when):
        return ""
    it = f"{of.where}{of.when or '下次'}的{asked['which']}"
    if has_been:
        return f"{it}是什么主题" * bool(asked["parts"] and of.event)
    if coming:
        it = it.replace(of.when, f"{coming.month}月{coming.day}日")
    if "人" in bare["what"]:
        return f"{it}谁讲"
    return f"{it}是什么内容" if re.search("议题|内容", bare["what"]) else f"{it}几点在哪"
