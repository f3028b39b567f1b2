"""谁还没补学，催一下他们: those who are asked for are to be reminded, in the same message or in the next [decision 260]."""

import re
from datetime import date
from typing import NamedTuple

from bot.language.context.asked_twice import cutting
from bot.language.context.chased.order import chase_in
from bot.language.context.chased.wish import BY_A_DAY, last_day
from bot.language.marking import mood
from bot.language.marking.branches import ALL, OWN
from bot.language.marking.marks import BRANCH, DAY, EVENT, ITEM, NAME, PART, PERIOD, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.text.normalise import clean


class AskedAndUrged(NamedTuple):
    """There is no `order` where he will remind them himself."""

    question: str
    order: str


class OfAll(NamedTuple):
    """By when, and the people or branches that are `spared`; what is `owed`, where he says it himself; what else he wants."""

    until: date | None
    spared: list[str]
    owed: str
    note: str = ""


_THEM = (
    "(?:他们|她们|[这那](?:些|[几两三]?[个位家])(?:支部|人|同志)?|[没未缺欠][^，。]{0,2}的人?)(?:的?书记)?"
)
_URGES = (
    f"催|提醒(?!我)|提个醒|督促|敲[打敲]|[戳@]一?下|[让叫请](?:{_THEM}|组长|其)|(?:通知|告诉|要求|招呼)(?:一?下)?{_THEM}"
    f"|[跟和给]{_THEM}都?(?:[说讲](?:一?[下声])|发个?消息|提个醒|敲|吆喝|打个?招呼)|(?<=的都)说一声"
)
MAY_URGE = phrase(_URGES)
_CLAUSE = phrase("[^，。；？！ ]+[，。；？！ ]*")
_LEADS = "要是有|有的话|完了|然后|顺[便手]|并且?|再|麻烦你?|请|你|[帮替]我|[都就也先]|一[起并块]儿?|挨个儿?|给他们|发个?"
_ORDER_BEGINS = phrase(f"(?<=[吗啊呀呢的完齐学交开课会话诺够收期查改谁个家些来看])(?:{_LEADS})*(?:{_URGES})")
_ONLY_LEADS_TO_IT = phrase(
    "^(?:(?:如果|要是|若|如)?还?有的?话?(?=[，就都帮请麻给催提叫让你])|查[到出完][来了]?(?:[以之]?后)?|完了|然后|顺[便手]|并且?|再|[，就])+"
)
_WANTS_A_LIST = phrase(
    "谁|哪|有没有|[查看列]|名单|[吗没不得][？，。 ]*$|(?<![这那])几[个家条位]|多少|情况|吧？"
)
_HE_WILL_HIMSELF = phrase(
    "(?<![帮替代给])我(?:好|[来去再得要先]|自己|当面|私下|回头|挨个|一个个)+[^，。]{0,4}(?:催|提醒|督促|[跟和给]他们)"
)
_IS_NO_ORDER = phrase(
    "[催醒][过的]|^[^，。]*[不别甭]用?要?再?(?:催|提醒)[^，。]{0,2}$|要不要|[怎咋]么|：|另外(?![那几两])|对了|还有.{0,2}事|[吗？]$"
)


def halves(typed: str) -> AskedAndUrged | None:
    """The order begins behind the last clause that asks; where he has dictated, before the words that urge."""
    if len(typed) > cutting.LONGEST or not MAY_URGE.search(typed) or mood.forwarded(typed):
        return None
    words = clean(typed)
    urges = MAY_URGE.search(words)
    before = [one for one in _CLAUSE.finditer(words) if urges and one.end() <= urges.start()]
    asking = [one.end() for one in before if cutting.asks(one[0].rstrip("，。；！ "))]
    dictated = _ORDER_BEGINS.search(words, cutting.SHORTEST // 2)
    begins = asking[-1] if asking else dictated.start() if dictated else 0
    question, order = words[:begins].rstrip("，。； "), words[begins:]
    if not _WANTS_A_LIST.search(question) or MAY_URGE.search(question) or _IS_NO_ORDER.search(order):
        return None
    is_his_own = _HE_WILL_HIMSELF.search(order) and len(MAY_URGE.findall(order)) == 1
    return AskedAndUrged(question, "" if is_his_own else _ONLY_LEADS_TO_IT.sub("", order))


_SOMEBODY = f"(?:(?:{NAME}|{BRANCH})(?:同志)?[、和跟]?)+"
_SPARED = phrase(
    f"除了?{_SOMEBODY}(?:[以之]?外)?"
    f"|{_SOMEBODY}(?:除外|[^，。]{{0,8}}?，?(?:就|先)*(?:不用|别|甭|不必)再?(?:催|提醒|管|发)[他她]?们?了?|[^，。]{{0,6}}(?:过[^，。]{{0,3}}了|当面说|自己说))"
)
_ONLY_URGES = phrase(
    f"{_URGES}|{_THEM}|{_LEADS}|其[他它余]的?(?:几[个位])?|[剩余]下的?|别[的人]|另外|有?没[^，。]的|一[下声次遍哈]|[帮代][忙为着]|辛苦|烦|谢谢|统一|逐一|就行|抓紧|尽快|赶紧"
    "|方便的话|[查看]一?下|发[个条送]|还|本人|感谢|一定|搞定|落实|赶快|直接|组长|书记|其|于|敲|必须|到位|整改|完成|组织|填报|[交补弄改做谈填写开去验办报上收登][完好齐足够掉起]?来?|[，。；！～~ 给让了吧呗哈啊呀下一钟儿]"
)
_NOT_YET, _PEOPLE = "(?:今年)?还?[没未]有?(?:完成|[做交写填搞报作]|登记|参加)?过?", "的(?:人|同志|党员)?"
_THOSE_WHO = {
    "talk": phrase(f"{_NOT_YET}(?:谈心谈话|谈过?[心话]){_PEOPLE}"),
    "make_up": phrase(f"(?:{_NOT_YET}|欠)补[学课]{_PEOPLE}"),
    "volunteering": phrase(f"志愿(?:服务)?(?:次数|时长)?还?(?:不够|没做?够|[没不]达标){_PEOPLE}"),
    "pledge": phrase(f"{_NOT_YET}[承践评]诺(?:情况|书)?{_PEOPLE}"),
}
_WHY = phrase("(?:^|(?<=[，。 ]))[^，。]{0,4}(?:问我|等着|要汇总|年底了|后腿)[^，。]{0,4}(?=[，。 ]|$)")


A_FEW_MORE = 6
_TO_ALL = phrase(
    f"(?>(?:{_LEADS}){{0,6}})(?:(?:催|提醒|督促)[^，。{NAME[1:-1]}{BRANCH[1:-1]}]{{0,2}}(?:{_THEM}|[，。 ]))"
)
_NAMES_SOMETHING = phrase(f"{NAME}|{BRANCH}|{EVENT}|{ITEM}|{TIME}")
_URGES_LATER = phrase(f"(?:{DAY}|{PERIOD}|{PART}|回头|过.天|等等)[再你帮我]*(?:催|提醒|督促)")
_A_MATTER = phrase(
    "[不别第前后带]|[0-9]|说明|情况|进[展度]|原因|材料|总结|照片|报告|心得|笔记|党费|学习|会|来|到|找"
)


def of_all(said: Said, *, is_behind_its_question: bool) -> OfAll | None:
    """None where it says more than that they are to see to it, or picks some of them.

    Behind its question it can be of little else, and may have some words that we do not know.
    """
    spared = said.part("".join(one[0] for one in _SPARED.finditer(said.text)))
    text = _WHY.sub("", _SPARED.sub("", said.text))
    by_a_day = [one[0] for one in BY_A_DAY.finditer(text)]
    rest = said.marks.plain(BY_A_DAY.sub("", text))
    owed = next((what for what, words in _THOSE_WHO.items() if words.search(rest)), "")
    rest = _THOSE_WHO[owed].sub("", rest) if owed else rest
    is_to_all = is_behind_its_question and not spared.text and not owed and _TO_ALL.match(said.text)
    if is_to_all and (chase := chase_in(said)) and chase.wish.words:
        return OfAll(chase.wish.until, [], "", chase.wish.words)
    if not MAY_URGE.search(rest) or by_a_day[1:] or _NAMES_SOMETHING.search(BY_A_DAY.sub("", text)):
        return None
    if _URGES_LATER.search(text):
        return None
    left = _ONLY_URGES.sub("", rest)
    if len(left) > (A_FEW_MORE if is_behind_its_question else 0) or _A_MATTER.search(left):
        return None
    branches = list(spared.values(BRANCH))
    if ALL in branches or OWN in branches or len(spared.known()) != len(re.findall(NAME, spared.text)):
        return None
    until = last_day(said.part(by_a_day[0]).aside()) if by_a_day else None
    if by_a_day and (until is None or until < said.today):
        return None
    return OfAll(until, [*branches, *(one.name for one in spared.known())], owed)
