"""还差谁, 谁讲的, 出勤呢, 跟十六支部比呢: a question that leaves out what it is about has the subject of the one before [decision 100]."""

import re

from bot.language.intents import Intent, Reading
from bot.language.marking.marks import BRANCH, DAY, EVENT, ITEM, NAME, NUMBER, PERIOD
from bot.language.marking.said import Said
from bot.language.phrase import phrase

LONGEST = 12
_WHOSE = phrase(f"(?:{BRANCH}|{NAME}|全院|{NUMBER}党?小?组|(?:我们|咱们?)(?:党?小?组)?|[我俺](?![想要]?问))+")
_WHEN = phrase(f"(?:{DAY}|{PERIOD}|[上下]{NUMBER}?[次回])+")
_OFFICE = "副?书记|(?:组织|宣传|纪检)委员|小?组长"
_WHAT = phrase(
    f"{EVENT}|{ITEM}|谈[心话]+|志愿(?:服务)?|请?假|学时|[出考]勤|缺席|补学|党费|整改|检查|入党|会议(?=材料|记录)|(?<=还)学(?=不)|[承践评]诺|{_OFFICE}"
)
_NAMED = {
    "talk": "谈心谈话", "talked": "谈心谈话", "inspection": "检查", "leave": "请假", "own_service": "志愿服务",
    "make_up": "补学", "dues": "党费",
}  # fmt: skip
_SO = "(?:[，。 ]|那么?|哦|嗯|好的?)*"
_END = "[的呢啊呀来着？。 ]*"
_ONLY_WHICH = phrase(
    f"{_SO}(?:[还都]|分别|具体)*(?:[差剩缺是有]?(?:谁|哪(?:些|几|{NUMBER})[个位次人天]?|哪天|哪{NUMBER}?次)(?:[开上]的)?|(?:请假|没来|缺席)的都?[是有](?:谁|哪.[个位]人?)|谁[^，。没未不还]{{1,2}}(?=的)|[差剩缺](?:几|多少)[次个人]?){_END}"
)
_ANOTHER_TIME = phrase(
    f"{_SO}(?:(?P<last>上|最近)|下)(?:一|{NUMBER})?[次回](?:呢|是?(?:啥时候|什么时候|哪天|几号)(?:[开上]的?)?){_END}"
)
_ASKS = phrase("谁|哪|几|多少|啥|什么|[吗没呢么]？?$")
_ANOTHER_MATTER = phrase(f"{_SO}(?P<what>{_WHAT.pattern})的?(?:方面|这块|情况)?[呢嘞咧喃][？。]*")
_ANOTHER_OFFICE = phrase(f"{_SO}({_OFFICE})呢[？。]*")
_ANOTHER_ONE = phrase(
    f"{_SO}(?:光|单|只看)?(?P<whose>{NAME}|{BRANCH})(?:同志)?的?(?:[呢嘞咧喃]|也(?:帮我)?[查看].?[下查看])[？。]*"
)
_COMPARES = phrase(
    f"{_SO}[跟和同与]({BRANCH})(?:比(?:较|{NUMBER}?下|比)?(?:怎么样|咋样|如何)?|(?:哪个|谁)的?分?[高好多]){_END}"
)
_OF_ITS_WAY = phrase(
    f"{_SO}(?:现在)?(?:[在到]谁(?:手[上里]|那[儿里]?)了?|是?(?:谁|哪天|什么时候)(?:签收?|提交?|交|下达)的){_END}"
)
_AN_EVENT = phrase(EVENT)
_OF_POINTS = (Intent.QUERY_STANDING, Intent.QUERY_RANKING)
_OF_HIS_OWN = (Intent.QUERY_OWN, Intent.QUERY_TODO)
_OF_THEM = phrase("[他她]们(?:支部)?|[那这]个支部")
_THE_OTHER_GROUP = phrase(f"{_SO}另外?{NUMBER}个?党?小?组{_END}")


def only_asks_which(said: Said) -> bool:
    """It says nothing of its own, whatever it resembles."""
    return _ONLY_WHICH.fullmatch(said.text) is not None


def may_lean(said: Said) -> bool:
    return only_asks_which(said) or any(
        one.fullmatch(said.text) for one in (_ANOTHER_MATTER, _ANOTHER_TIME, _COMPARES)
    )


def in_full(said: Said, before: Said, asked: Reading) -> str:
    """The question with what it leaves out; empty where it is none, or leaves out nothing."""
    whose = _first(_WHOSE, before)
    return _of_something_else(said, before, asked, whose) or _of_the_same(said, before, asked, whose)


def _of_something_else(said: Said, before: Said, asked: Reading, whose: str) -> str:
    """It names one thing, and asks of it what was asked before."""
    plain = said.marks.plain
    if (other := _COMPARES.fullmatch(said.text)) and asked.intent in _OF_POINTS and whose:
        return f"{whose}和{plain(other[1])}对比"
    if (other := _ANOTHER_OFFICE.fullmatch(said.words)) and asked.intent in (Intent.WHOAMI, Intent.OTHER):
        return f"{asked.slots.get('branch', '')}{other[1]}是谁"
    if (other := _ANOTHER_MATTER.fullmatch(said.text)) and (asked.intent in _OF_HIS_OWN or before.known()):
        return f"{whose or '我'}的{plain(other['what'])}呢"
    if (other := _ANOTHER_ONE.fullmatch(said.text)) and _are_of_a_kind(said, before):
        return before.words.replace(whose, plain(other["whose"]), 1)
    if (other := _ANOTHER_TIME.fullmatch(said.text)) and (event := _first(_AN_EVENT, before)):
        return f"{whose}上次{event}什么时候开的" if other["last"] else f"{whose}{event}什么时候开"
    is_one_of_two = before.group() in (1, 2) and said.branch is not None and said.branch.groups == 2
    if _THE_OTHER_GROUP.fullmatch(said.text) and is_one_of_two:
        return before.words.replace(whose, f"第{'二' if before.group() == 1 else '一'}小组", 1)
    return ""


def _are_of_a_kind(said: Said, before: Said) -> bool:
    """Two people or two branches; an office is neither."""
    if re.search(_OFFICE, said.words + before.words):
        return False
    return (
        bool(before.first(NAME)) if said.first(NAME) else bool(before.first(BRANCH)) or "全院" in before.words
    )


def _of_the_same(said: Said, before: Said, asked: Reading, whose: str) -> str:
    """Who asks 谁 asks of others than him."""
    if len(said.text) > LONGEST or not _ASKS.search(said.words) or said.first(NAME):
        return ""
    if (
        _ANOTHER_TIME.fullmatch(said.text)
        or before.first(ITEM)
        or (before.event() and re.search("还[差缺剩有]", said.words))
    ):
        return ""
    what = _first(_WHAT, before)
    what = (
        what if before.event() else _NAMED.get(asked.slots.get("duty") or asked.slots.get("what", ""), what)
    )
    names_its_own = said.has(_WHAT) and not (only_asks_which(said) and before.event())
    if names_its_own or not (what or whose.endswith("组")):
        return ""
    whose = "" if said.has(_WHOSE) or ("谁" in said.words and before.known()) else whose
    when = "" if said.has(_WHEN) else _first(_WHEN, before)
    return f"{whose}{when}{what}{said.words.lstrip('那， ')}"


def of_their_branch(said: Said, branch: str) -> str:
    """他们支部多少人; empty where nobody is pointed at."""
    return _OF_THEM.sub(branch, said.words, count=1) if _OF_THEM.match(said.words) else ""


def _first(pattern: re.Pattern[str], said: Said) -> str:
    found = pattern.search(said.text)
    return said.marks.plain(found[0]) if found else ""


def asks_of_its_way(said: Said) -> bool:
    """在谁手上, 谁签收的: of a problem."""
    return _OF_ITS_WAY.fullmatch(said.words) is not None
