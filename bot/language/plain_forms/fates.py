"""出差回来也参加了; 没到，后来补了假: of all that a report says of somebody, the last word on it holds [decision 166]."""

from enum import Enum, auto

from bot.language.marking import away
from bot.language.phrase import phrase
from bot.language.plain_forms.turnout_words import ERRAND, FROM_AFAR


class Fate(Enum):
    CAME = auto()
    SPOKE = auto()
    """He did something there, which may be the topic."""
    EXCUSED = auto()
    ELSEWHERE = auto()
    """Away only where the report tells who was."""
    ABSENT = auto()
    LIKE_THE_LAST = auto()


_FOR_A_WHILE = phrase(
    "迟|[晚早](?!上)|才|先[走离]|中途|一半|一会|会[后前]|提前[走离]|[不别][算计记]|后(?:参加|[来到]的)|列席|旁听|流动|好像|可能|上次|下次|不是"
)
_CAME = phrase(
    "(?:^|，)[^，没未不想要说无的]*?"
    f"(?:(?:也|又|就|后来|还是|带病|坚持|赶回?来?|(?<=，))(?:[来到]了|来?参加了?)|完.{{1,2}}[赶过]来[了的]|(?:{FROM_AFAR})|电话参[加会]的?|(?<=这次)没缺席)"
    "(?:，也?算[他她]?们?(?:到会?|参加|出席)了?)?$"
)
_HAD_NO_LEAVE = phrase(
    "^给?忘了(?:开会|参加|来)了?$|^失联了?$|^没在$|假(?:没有?|未)[批准]|没[批准][他她]?的?假|(?<![不别要能])(?:算|记|按)[他她]?(?:缺席|缺勤|旷)"
)
_IS_DECIDED = phrase("请假(?:制度|规定|纪律|手续|情况)|[批准撤销]|同意|取消|驳回|补学|要")
_GAVE_NO_WORD = phrase("电话(?:打不通|不接|没接)|没出现|不知道?去哪|(?:没|未)(?:有?请假|打招呼)|无故")
_HAD_LEAVE = phrase(
    f"(?<![没未忘])(?<!没有|忘了|得及)(?:{away.LEAVE}|请好了?假|补了假|打[过了]招呼)|说了?[来去]不了"
)
_NOT_THERE = phrase("没能?(?:[来到去]|赶[上回]|参[加会])|未能?(?:到|参[加会])|来不了|走不开")
_SPOKE = phrase(
    "发了?言|会上|^.{0,2}(?:[做作谈讲提]了(?!.{0,2}(?:手术|笔录))|[领带]学|带[领队大]|分享|[解宣]读|回顾|强调|介绍|传达|通报|交流|汇报了|负责|提出|建议|转正|获[评得奖])"
)
_IS_ELSEWHERE = phrase(
    f"{ERRAND}|家长会|回老家|被.{{0,4}}[叫喊抽派][走去]|^人在(?!场|现场|会|的|$)|在外地|抽去|下(?:社区|基层|村)|[别他另]的会|身体不太?好|抛锚"
)
_HAS_GONE = phrase("^[都也]?(?:因|去|在|到|外出|陪|被|约)|去了$")
_LIKE_THE_LAST = phrase(
    "(?:也?(?:[跟和陪随][他她着]们?)(?:一[起块同]儿?)?去[的了]?|一[起块同]儿?去[的了]|也在那[儿里边]?|[同随]行)(?:，都?请了?假了?)?"
)
_TELLS_WHERE = phrase(
    f"[都也正还]?(?:因|去|在|到|外出|陪|被(?!评|表|推)|约|回(?![顾答应复])|抽|下|人在|身体|跟班|(?:参加|开|做|有个?|接待)?{ERRAND}(?:去了)?$|开家长会|.*去了$)"
)
"""Not 讲巡视工作条例, 获评调解能手."""
_HAS_A_PART = phrase(away.PART_PLAYED)


def fate(words: str) -> Fate | None:
    """None where they leave it open, or tell of a part of the time."""
    if _FOR_A_WHILE.search(words):
        return None
    if _LIKE_THE_LAST.fullmatch(words):
        return Fate.LIKE_THE_LAST
    not_there, is_elsewhere = _NOT_THERE.search(words), _IS_ELSEWHERE.search(words)
    if _HAS_A_PART.search(words) and not (is_elsewhere and (not_there or _HAS_GONE.search(words))):
        return None if not_there else _spoke_there(words)
    if _CAME.search(words):
        return Fate.CAME
    if _HAD_NO_LEAVE.search(words):
        return Fate.ABSENT
    if _IS_DECIDED.search(words):
        return None
    if _GAVE_NO_WORD.search(words):
        return None if away.reason(words) or _HAD_LEAVE.search(words) else Fate.ABSENT
    if _SPOKE.search(words) and not not_there:
        return _spoke_there(words)
    if _HAD_LEAVE.search(words) or (is_elsewhere and not_there):
        return Fate.EXCUSED
    return Fate.ELSEWHERE if is_elsewhere and _TELLS_WHERE.match(words) else None


def _spoke_there(words: str) -> Fate | None:
    """Not 去作交流发言了, 在给法警讲课."""
    may_be_elsewhere = "假" in words or _HAS_GONE.search(words.removeprefix("在会上"))
    return None if may_be_elsewhere else Fate.SPOKE
