"""明天要交总结，我有多少学时: the day or the meeting of the story around a question is not what is asked about [decision 79]."""

import re

from bot.language.marking.marks import ANY_MARK, BRANCH, DAY, EVENT, ITEM, NAME, PART, PERIOD, TIME
from bot.language.marking.mood import asks
from bot.language.marking.said import Said
from bot.language.marking.turns import CLAUSE, PAUSE
from bot.language.phrase import phrase

_A_TIME = phrase(f"{DAY}|{PERIOD}|今晚|上[次回]")
_THE_NEXT = phrase("下一?[次回]")
_OF_THE_BRANCHS_LIFE = phrase(f"{EVENT}|{BRANCH}|{ITEM}|{NAME}|(?<![休销放])假|签|补|学|会|党|整改")
_NEEDS_NO_DAY = phrase(f"学时|假[^，。]{{0,2}}批|补[学课]|{EVENT}[^，。]{{0,2}}(?:哪天|几号|[啥么]时候)")
_LEANS_ON_IT = phrase(
    "[那当这][天次回时]|到时|赶|来得及|冲突|影响|耽误|算|能|可以|怎么办|咋办|[他她]|[用要]不[用要]|还?[用要得]补"
)
_ONLY_LEADS_IN = phrase(f"{ANY_MARK.pattern}|[我的那个就是想请问下说，。 ]|上[次回]|截[止至]|到|为止|以来|份")
_NARROWS = phrase(
    "[查看只问算按]|统计|情况|方面|这[块项]|包括|除了|[说指]的是|特别是|主要是|不是|该说|错|也一起"
)
A_STORY = 2
"""So many characters of its own a clause has that tells something."""


def question_and_story(said: Said) -> tuple[str, str]:
    """Both marked; no question where none is asked, or several are."""
    clauses = CLAUSE.findall(said.text)
    asking = [one for one in clauses if asks(one.rstrip("，。； "))]
    story = "".join(one for one in clauses if one not in asking)
    return asking[0].rstrip(PAUSE) if len(asking) == 1 else "", story


def of_its_own_day(said: Said) -> Said:
    """我明天请假了，下周五还要去吗: where both name a day, the question alone."""
    question, story = question_and_story(said)
    return said.part(question) if re.search(DAY, question) and re.search(DAY, story) else said


_HAS_LEAVE = phrase("请[了过]假|请假了")


def beside_his_leave(said: Said) -> str:
    """我明天请假了，下次学习是什么时候: the question, where the rest tells of a leave that he has asked for."""
    question, story = question_and_story(said)
    return said.marks.plain(question) if _HAS_LEAVE.search(story) and not re.search(NAME, story) else ""


def without_its_story(said: Said) -> str | None:
    """The one clause that asks; None where it may need the others."""
    question, story = question_and_story(said)
    if not question or not _A_TIME.search(story) or len(_ONLY_LEADS_IN.sub("", story)) < A_STORY:
        return None
    has_its_time = _THE_NEXT.search(question) or re.search(f"{DAY}|{PERIOD}", question)
    words = said.marks.plain(question)
    if _LEANS_ON_IT.search(words) or _NARROWS.search(story) or re.search(f"{BRANCH}|{ITEM}|{NAME}", story):
        return None
    if _THE_NEXT.search(question):
        event = "" if re.search(EVENT, question) else "".join(re.findall(EVENT, story)[:1])
        return said.marks.plain(_THE_NEXT.sub(lambda found: found[0] + event, question, count=1))
    stands_alone = has_its_time or _NEEDS_NO_DAY.search(question) or _NEEDS_NO_DAY.search(words)
    return words if stands_alone and not _OF_THE_BRANCHS_LIFE.search(story) else None


_WE = f"(?:我们|咱们?|{BRANCH})(?:支部)?"
_NOW = "今年|现在|目前|到底|一共|还"
_IS_WHOLE = phrase(
    f"(?:那|所以|请问|先|[帮给]我|{DAY}|问一?下|看){{0,6}}(?P<question>(?:{_WE}|他们|(?={PERIOD}))(?:{PERIOD}|{_NOW}){{0,4}}"
    "(?:几分|多少分|扣了(?:哪些|多少)分|扣分?扣?在哪|排第几|能评几星|差(?:什么|啥)|有(?:几个|什么|哪些)问题(?:要整改)?|有没有一票否决|为什么只有.星)"
    f"|(?:{_WE})?{PERIOD}?(?:还有哪些会没开|开了哪些会)|哪些支部还有会没开|整改还有哪几条|扣分明细(?:发我一?下?)?|{ITEM}(?:问题)?是什么"
    f"|(?:有没有|有几个)(?:待批|要我批)的假?|{DAY}{EVENT}?谁没[来到]|谁还没补学|导出[^，。]{{2,6}}|把[^，。]{{2,6}}导出来)(?:我看看)?[啊呀呢]?"
)
_WHAT_FOR = phrase(
    f"要(?:用|讲|通报|写|研究|过一下|交|考核|归档|述职|来|汇报|开庭)|就要考核|我在(?:写|准备|整理)|我好[^，。]|[了的]我?[就再好](?:签收|提交|报)|的话我?就"
    f"|再签收|{PART}签收|催我|[找约].{{0,6}}谈(?![^，。]*[了过])|[来话]问|来找我|想(?:先|提前)看|开{EVENT}研究|^{PART}开{EVENT}$|一直在|{PERIOD}(?:得了|是.星|被扣)"
    f"|(?:{DAY}|{PERIOD})我?要?出差|检查(?:的时候)?说"
)
_IS_A_DEED = phrase(f"请.?假|[应实]到|全到|都[到来]了|{TIME}|[登记]一?[下上]|提醒|通知|转告")


def without_what_it_is_for(said: Said) -> str | None:
    """下午开支委会，我们现在几分: a question that needs no other word, and beside it only why it is asked, or what is to follow."""
    clauses = [one.rstrip(PAUSE) for one in CLAUSE.findall(said.text)]
    whole = [found for one in clauses if (found := _IS_WHOLE.fullmatch(one))]
    story = [one for one in clauses if not _IS_WHOLE.fullmatch(one)]
    if len(whole) != 1 or not story or any(asks(one) or _IS_A_DEED.search(one) for one in story):
        return None
    if not all(_WHAT_FOR.search(one) or _WHAT_FOR.search(said.marks.plain(one)) for one in story):
        return None
    if re.search(f"{PERIOD}的", "".join(story)) and not re.search(f"{PERIOD}|{DAY}", whole[0]["question"]):
        return None  # 我在整理11月的台账
    question, told = whole[0]["question"], said.marks.plain("，".join(story))
    named = re.findall(BRANCH, said.branches.mark(told.replace("书记", "，"), said.marks))
    if re.search(f"{NAME}", "".join(story)) and "他们" in question and not named:
        return None
    if named and not re.search(f"我们|咱|{BRANCH}", question):
        question = named[0] + question.removeprefix("他们")
    return said.marks.plain(question) if len(named) < 2 else None
