"""催一下, 七支部交了没, 较重的呢: how those who look after all branches go on from a list [decision 67]."""

import re
from collections.abc import Sequence
from enum import Enum

from bot.language.context.naming import Naming
from bot.language.intents import Values
from bot.language.marking.numbers import CHINESE, small
from bot.language.phrase import phrase

LONGEST = 36
_SO = "(?:那么?|好的?|还有|再|[就只]看|[，。 ])*"
_END = "[呢啊呀吧？。 ]*$"
_A_BRANCH = f"第?[0-9{CHINESE}]{{1,3}}党?支部"


_A_PLACE = f"(?:倒数)?第[0-9{CHINESE}]{{1,3}}名|倒数第[0-9{CHINESE}]{{1,3}}(?:那个|的)|最后一名"


class GoesOn(Enum):
    """Each with the words that show it; the first that fits."""

    EACH_HIS_OWN = "把(?:各自|他们|各支部|每个支部)[缺差欠][的了]"
    FORWARD = "把(?:这[个份张]?|刚才的?|上面的?)?(?:清单|名单|排名|结果|表格?|明细|情况)[发转]给(?!我)"
    CHASE = f"催|给他们[^，。]{{0,3}}发个?消息|提醒(?!我)|^{_SO}(?:通知|让|告诉)(?:他们|这[些几]|[前后][0-9{CHINESE}]|排名)"
    OF_ONE = f"^{_SO}{_A_BRANCH}的?(?:[交开做上谈补][齐完]?了[没吗]有?|具体[差缺](?:什么|啥)|都?是(?:谁|哪.个人?)|还?有?谁没.){_END}"
    OF_THAT_PLACE = f"^{_SO}(?:排?{_A_PLACE})的?(?:支部)?(?![是叫]?(?:谁|哪))[^，。]{{2,12}}{_END}"
    HOW_MANY = f"^{_SO}(?:一共|总共|还差)?(?:几|多少)(?:家|个(?:支部)?){_END}"
    OF_DUES = f"^{_SO}党费(?:方面|这块)?{_END}"
    OF_PROBLEMS = f"^{_SO}整改(?:方面|这块)?呢{_END}"
    OF_MEETINGS = f"^{_SO}三会一课(?:方面|这块)?{_END}"
    THE_OVERDUE = (
        f"^{_SO}(?:其中|里面)?(?:逾期|超期|过期)了?的(?:[是有]哪[些几][条项个]?|有几[条项个])?{_END}"
    )
    SOME_PROBLEMS = f"^{_SO}(?:一般|较重|严重|(?:[这本下]个?(?:周|月|礼拜)|[今明]天)到期)的(?:有哪[些几][条项]?|有几[条项])?{_END}"
    AS_A_FILE = f"^{_SO}(?:把?(?:名单|明细)(?:发我|给我)(?:看看|一[份下])?|导出(?:来|一下)?){_END}"
    ITS_SHEET = f"^{_SO}把?{_A_BRANCH}的(?:扣分)?明细(?:发我|导出)"
    BY_POINTS = "[0-9]{2}分以[上下]|平均分|^(?:一分也?都?)?没扣分?的"
    OF_THE_SAME = "^还?没交齐?的[是有]哪|其他的?都交了|那边还剩几|有没有[^，。]{0,8}[不没漏]交|查完了[吗没]|查了(?:几|多少)[个家]|^哪个支部(?:最差|差得最多)"
    THOSE_COUNTED = f"^{_SO}(?:没[开上]|差|欠)?[^，。0-9]{{2,6}}?的?(?:那[0-9{CHINESE}几]{{1,3}}个(?:支部)?)?都?[是有]哪[0-9{CHINESE}几些]{{0,3}}[个家]?(?:支部)?{_END}"


_PATTERNS = {one: phrase(one.value) for one in GoesOn}
_MAY_BE = phrase("|".join(one.value for one in GoesOn))
_ASKS_ABOUT_CHASING = phrase("催过|催的|催了|提醒过|提醒了|[：“]|什么时候|[不别]用?要?(?:催|提醒)了?$")


def follow_up(words: str) -> GoesOn | None:
    if len(words) > LONGEST or not _MAY_BE.search(words) or _ASKS_ABOUT_CHASING.search(words):
        return None
    return next(one for one, pattern in _PATTERNS.items() if pattern.search(words))


_OF_ANOTHER_MATTER = phrase("整改|问题|材料|会|总结")
_ITS_WORD = {"dues": "交", "inspection": "[查剩]", "hours": "差", "talk": "差"}


def is_of_that_duty(words: str, duty: str) -> bool:
    """有没有一直不交的, after dues."""
    return (
        duty in _ITS_WORD
        and re.search(_ITS_WORD[duty], words) is not None
        and not _OF_ANOTHER_MATTER.search(words)
    )


_BOUND = phrase("([0-9]{2})分以([上下])")


def within_points(words: str) -> Values:
    """95分以下; 没扣分的; 平均分."""
    bound = _BOUND.search(words)
    if bound is not None:
        return {"at_least" if bound[2] == "上" else "below": int(bound[1])}
    return {"mean": True} if "平均" in words else {"lost": 0}


_THEM = phrase(f"他们|这[些几]|各自|[前后][0-9{CHINESE}]{{1,2}}名")


def points_at_them(words: str) -> bool:
    return _THEM.search(words) is not None


_THE_OTHERS = phrase("其[他它余]|另外[两几那的]|剩下|别的")
_SPARES = phrase("除了|除外|不[用要必]|[别甭][催发提]|已经?|过了")


def chosen_and_spared(words: str, named: Sequence[Naming]) -> tuple[list[str], list[str]]:
    """十九支部打过电话了，催一下另外两个: each branch by the clause that it stands in."""
    if _THE_OTHERS.search(words):
        return [], [one.branch for one in named]
    clauses = [one.span() for one in re.finditer("[^，。；]+", words)]
    spared = [
        one.branch
        for one in named
        if any(start <= one.start < end and _SPARES.search(words[start:end]) for start, end in clauses)
    ]
    return [one.branch for one in named if one.branch not in spared], spared


_COUNT = f"(?:[0-9]{{1,2}}|[{CHINESE}]{{1,3}})"
_BY_PLACE = phrase(
    f"(?:(?P<which>前|后|倒数)面?(?P<many>{_COUNT})|(?P<last>最后那?一?)|(?P<back>倒数)?第(?P<nth>{_COUNT}(?:[、和]第?{_COUNT})*))"
    "[名个家位条](?!月|季度|星期|礼拜|工作日|小时|钟头)"
)


def by_their_place(words: str, listed: Sequence[str]) -> list[str]:
    """前五名, 最后一个, 第一个和第三个; nobody where no place is named. Of 第一个不用 the others."""
    named = [
        (one, bool(_SPARES.search(clause)))
        for clause in re.findall("[^，。；]+", words)
        for found in _BY_PLACE.finditer(clause)
        if not found["nth"] or _ONLY_PLACES.fullmatch(clause)
        for one in _in_that_place(found, listed)
    ]
    spared = {one for one, is_spared in named if is_spared}
    chosen = [one for one, is_spared in named if not is_spared] or (listed if spared else [])
    return [one for one in dict.fromkeys(chosen) if one not in spared]


_ONLY_PLACES = phrase(
    f"(?:[就只先再把给那]|帮我|[催提醒通知]|一?下|名单上的?)*(?:(?:[前后]面?|倒数第?|第|最后那?){_COUNT}?(?:[、和]{_COUNT})*[名个家位条][、和跟]?)+"
    "(?:的?支部|的?书记|[也都先就给]|帮我|麻烦|[催提醒]|一?下|不[用要]|除外|[了吧 ])*(?:让他们.*)?"
)
_BARE_PLACES = phrase(f"^(?:催一?下)?({_COUNT}(?:[、和]{_COUNT})+)(?:[都也]?催一?下)?。?$")


def with_places(words: str) -> str:
    """3和4催一下, of a list whose lines have numbers."""
    return _BARE_PLACES.sub(r"第\1条催一下", words)


def names_a_place(words: str) -> bool:
    """In a clause that says nothing else: 最后一个周五前交 names none."""
    clauses = re.findall("[^，。；]+", words)
    return any(_BY_PLACE.search(one) and _ONLY_PLACES.fullmatch(one) for one in clauses)


def _in_that_place(found: re.Match[str], listed: Sequence[str]) -> Sequence[str]:
    if found["nth"]:
        places = [small(one) for one in re.findall(_COUNT, found["nth"])]
        at = [len(listed) - one if found["back"] else one - 1 for one in places]
        return [listed[one] for one in at if 0 <= one < len(listed)]
    many = 1 if found["last"] else small(found["many"]) or 0
    return listed[:many] if found["which"] == "前" else listed[max(0, len(listed) - many) :]


def with_its_name(words: str, ranked: Sequence[str]) -> str:
    """第一名怎么才三星 → 第十二党支部怎么才三星; empty where nobody is in that place."""
    found = re.search(f"排?(?:{_A_PLACE})的?(?:支部)?", words)
    place = small(re.sub(f"[^0-9{CHINESE}]", "", found[0])) if found else None
    if found is None or not place or place > len(ranked):
        return ""
    is_from_behind = "倒数" in found[0] or "最后" in found[0]
    return words.replace(found[0], ranked[-place if is_from_behind else place - 1])


_WHAT_THEY_ARE_TO_DO = phrase(
    f"(?:通知|让|提醒|告诉)(?:他们|这[些几][个家]?|[前后][0-9{CHINESE}]{{1,2}}名|{_A_BRANCH})的?(?:支部)?的?(?:书记)?[， ]?([^，。]{{3,}}.*)"
)


def to_be_done(words: str) -> str:
    """通知这几个支部周五前交申报材料 → 周五前交申报材料"""
    found = _WHAT_THEY_ARE_TO_DO.search(words)
    return found[1].rstrip("。") if found else ""


_TELLS_THEM_MORE = phrase(
    "不要|别|不用|暂|推迟|取消|改到|[0-9一二两三四五六七八九十]点|会议室|办公室|来一?[趟下]"
)


_WANTS_MORE = phrase("[发交报送给]给?我|拍照|情况说明")


def does_more_than_urge(words: str) -> bool:
    """通知他们先不要开; …下周三两点到会议室: no reminder of ours says that."""
    first, _, more = to_be_done(words).partition("，")
    return bool(_TELLS_THEM_MORE.search(first) or _WANTS_MORE.search(more))


_DUTIES = {
    "pledge": "[承践评]诺",
    "make_up": "补[学课]",
    "talk": "谈[心话]+",
    "volunteering": "志愿服务",
    "hours": "学时",
}
_ANOTHER_DUTY = {duty: phrase(f"{_SO}(?:{words})的?呢{_END}") for duty, words in _DUTIES.items()}
_ONE_GROUP = phrase(f"{_SO}只?看第?[0-9{CHINESE}]党?小?组的?{_END}")
_WHAT_IS_OVER = phrase("(?!.*(?:整改|问题))[^，。]{0,2}过期[^，。]*扣")


def another_duty(words: str) -> str | None:
    """那承诺呢"""
    return next((duty for duty, pattern in _ANOTHER_DUTY.items() if pattern.fullmatch(words)), None)


def may_be_of_our_list(words: str) -> bool:
    return len(words) <= LONGEST and bool(
        another_duty(words) or _ONE_GROUP.fullmatch(words) or _WHAT_IS_OVER.match(words)
    )


def only_a_group(words: str) -> bool:
    return _ONE_GROUP.fullmatch(words) is not None


def to_the_members_themselves(words: str) -> bool:
    """After a list of people by their branches, whose secretaries are told otherwise."""
    return re.search("本人|这.{1,2}(?:位|个人)", words) is not None and not re.search("书记|[不别]", words)


_TO_THOSE_WHO = phrase(
    "(?:请|麻烦|帮我)*(?:给|通知|提醒|告诉)(?:一?下)?(?:有问题)?(?P<who>(?:[^，。：没未]{0,8}?还?[没未][^，。：]{1,10}?|[^，。：]{0,4}逾期))的(?:那?[几些]个?)?党?支部的?书记们?"
    "(?:发[个条一]*(?:通知|消息))?(?:[，： ]+|(?=[^，。]{0,8}[来到](?:[^，。]{0,6}(?:开会|一趟|说明|办公室|机关党委))))(?P<words>.{4,})"
)


_ONLY_URGES = phrase(
    "(?>(?:[让叫]他们|请|务必|一定|必须|要|于|在|抓紧|尽快|赶紧|时间|[，。！ ]|完成|落实|补[上齐开]|[开上弄搞办改][完了好掉]|并?登记"
    "|[本这下今明个年月底末周天一二三四五0-9号日]{2,7}[之以]?[前内])+)"
)
"""Without what they are behind with, nobody would know what is meant."""


def to_those_who(words: str) -> tuple[str, str] | None:
    """给还没上党课的支部书记发个通知：…: the question that lists them, and what they are to be told."""
    found = _TO_THOSE_WHO.fullmatch(words)
    if found is None:
        return None
    is_only_a_term = _ONLY_URGES.fullmatch(found["words"]) is not None
    return f"哪些支部{found['who']}", f"你支部{found['who']}，" * is_only_a_term + found["words"]
