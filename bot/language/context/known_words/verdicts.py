"""李婧的总结我看了，可以; 1号改好了吧: whether a request is decided, or a step taken [decision 141]."""

import re
from itertools import takewhile

from bot.language.context.known_words.his_verdict import is_his_verdict, may_be_of_a_day
from bot.language.context.known_words.little import AN_HOUR, LITTLE, is_for_less_than
from bot.language.context.plainly import CLAUSE, is_known
from bot.language.intents import Intent, Reading
from bot.language.marking import away
from bot.language.marking.marks import (
    DAY,
    EVENT,
    ITEM,
    LENGTH,
    NAME,
    NUMBER,
    PART,
    PERIOD,
    TIME,
)
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_WAITS_FOR_MORE = phrase(
    f"[，。 ](?:等(?:[他她]们?|{NAME}|.书记)[^，。]+|(?:现场|原件|材料)还没[^，。]{{1,3}})。?$"
)
_IS_TO_BE_CHECKED = phrase(f"完成时[间限]：?{DAY}|[，。 ]待[^，。]{{1,8}}后(?:提交|上报)|[，。 ]{NAME}你")

_MAKES_SURE = phrase("^(?!.*(?:[就那给]|还是|算了))[^，。]*(?:已经[^，。]*|过|[好完]|完成|同意)了吧。?$")
_OF_A_REQUEST = phrase(
    f"{away.REASON}|{away.ABSENT}|假|补[学课的]|申请|[延缓]|宽限|异议|[来去到加]不[了成]|不能?(?:来|去|参加)|走不开|情况|理由|事由|原因|不容易|说过|打过招呼|请的|[提报交]的|说的"
)
_VERDICT = "同意|批准?|[照准]准?|通?过|可以|行|好|中|成|要得|没问题|没意见|不能?|予以?|驳回?|OK|ok"
_BESIDE_HIS_NAME = phrase(
    f"{_VERDICT}|[和跟、与及条张份号]|看[过到]?|收到|知道|已阅|全部|一[起并块]|[他她]们?|俩|至于|关于|让|去|先|{LITTLE}"
)
_HAS_A_VERDICT = phrase("同意|[批准驳]|通过|可以|成立|不[得行]|没(?:问题|意见)|[行好中成][的吧啊]?$")
_CANNOT_MAKE_IT = phrase(f"{NAME}(?:{DAY}|{PART}|{TIME}|{NUMBER}号?|{ITEM}|同志)*不行")
_OF_THAT_WEEK = phrase(f"[^，。]{{0,3}}(?:{NAME}(?:同志)?{PERIOD}|{PERIOD}{NAME})的?{EVENT}?的?请?假(?!了)")
_OF_THE_PROBLEM_ITSELF = phrase("^(?!.*异议).*(?:问题(?:确实|并)?不(?:成立|存在|属实)|说得(?:对|有道理))")
_ANOTHER_TERM = phrase(
    f"[，。 ][^，。]{{0,6}}(?:(?:{DAY}|元旦|[年节]前)[^，。]{{0,4}}(?:交|搞定)|(?:一两|两三|三五|几)天吧|(?:只能|最多)(?:延?到)?(?:{DAY}|{PERIOD}|{NUMBER}|{ITEM}))"
)
_OF_AN_OPINION = phrase(
    f"{NAME}的(?:意见|看法|建议|说法|安排)|{NAME}的(?:{ITEM}|{DAY}|{NUMBER}号)(?:同意|通过|可以)|^(?:[让叫派]|安排){NAME}(?!去?[，。 ]|[歇休])"
)


_OF_NO_LEAVE = phrase(f"销假|^{NAME}也不同意。?$")


def is_on_his_request(said: Said, verdict: Reading) -> bool:
    """On somebody's request. A clause before it holds no more than his name, unless the request is spoken of."""
    if not is_his_verdict(said, verdict) or said.has(_OF_NO_LEAVE):
        return False
    if said.has(_MAKES_SURE) or (verdict.intent is Intent.APPROVE and said.has(_WAITS_FOR_MORE)):
        return False
    if _OF_THE_PROBLEM_ITSELF.search(said.words) and verdict.intent is Intent.REFUSE:
        return False
    if (
        "item" in verdict.slots
        and verdict.slots.keys().isdisjoint(("until", "days"))
        and said.has(_ANOTHER_TERM)
    ):
        return False
    is_of_leave = "item" not in verdict.slots and verdict.slots.get("what") in (None, "leave")
    is_undated = "date" not in verdict.slots and _OF_THAT_WEEK.match(said.text) is not None
    is_of_a_part = verdict.intent is Intent.APPROVE and is_for_less_than(said, said.text, AN_HOUR)
    if is_of_leave and (is_undated or is_of_a_part or _CANNOT_MAKE_IT.match(said.text)):
        return False
    if ("item" in verdict.slots and re.search(ITEM, said.text)) or "假" in said.words:
        return True
    before = takewhile(lambda one: not _HAS_A_VERDICT.search(one), CLAUSE.findall(said.text))
    named = [one for one in before if re.search(NAME, one)]
    is_of_it = said.has(_OF_A_REQUEST) or all(is_known(one, _BESIDE_HIS_NAME) for one in named)
    return is_of_it and not said.has(_OF_AN_OPINION)


_IN_PART = phrase("^[^，。]*(?:搞定|补[齐好]|[改弄][好完]|完成)了?(?:一|两|俩|[12])[个本份处]了?。?$")
_NOT_FILED = phrase(
    "^[^，。]+[，。 ](?:但是?|不过|可是)?(?:暂时|先|就|还是)+(?:不(?:提|申[请诉]|报|争)|[按照]?[^，。]{0,2}改吧)"
)


_BY_THEN = f"(?:{DAY}|{PART}|{PERIOD}|{TIME})"
_WILL_BE_DONE = phrase(
    f"^[^了已于，]*{_BY_THEN}[晚早]?(?:[改弄补做][完好]|完成)。?$|[，。 ]这是(?:目标|计划)"
)
_WAS = phrase("[昨前]天|昨|上个?(?:周|礼拜|星期|月)")
_WILL_ASK = phrase(f"我(?:{DAY}|{PERIOD})+再?申请延")
_IS_ANOTHERS = phrase(f"有异议的是{NAME}|[，。 ]我没有?(?:意见|异议)")


def is_handed_in(said: Said, _deed: Reading) -> bool:
    if (said.has(_WILL_BE_DONE) and not _WAS.search(said.words)) or may_be_of_a_day(said):
        return False
    return not (said.has(_MAKES_SURE) or _IN_PART.search(said.words) or said.has(_IS_TO_BE_CHECKED))


_NOT_PASSED_YET = phrase(
    f"(?:销号|验收)(?:的?材料|申请|单|表)。?$|(?:{ITEM}|{DAY})(?:{DAY}|{PART}|{PERIOD}|过{LENGTH})再?销号。?$"
)


def is_passed(said: Said, verdict: Reading) -> bool:
    is_open = said.has(_MAKES_SURE) or said.has(_WAITS_FOR_MORE) or said.has(_NOT_PASSED_YET)
    return not is_open and is_his_verdict(said, verdict)


def is_asked_for_now(said: Said, _more_time: Reading) -> bool:
    return not said.has(_WILL_ASK)


def is_filed(said: Said, _objection: Reading) -> bool:
    return not said.has(_NOT_FILED) and not said.has(_IS_ANOTHERS)
