"""把范围放大到全院; 考评汇总表发我: the office has asked about one branch, and leaves it [decision 273]."""

from enum import StrEnum

from bot.language.marking.branches import ALL
from bot.language.marking.marks import BRANCH, DAY, EVENT, ITEM, NAME, PERIOD
from bot.language.marking.said import Said
from bot.language.phrase import phrase

LONGEST = 40


class OfAllBranches(StrEnum):
    DUES = "dues"
    PROBLEMS = "problems"
    POINTS = "points"


_OF = {
    OfAllBranches.DUES: phrase("党费|[交收]齐|欠缴"),
    OfAllBranches.PROBLEMS: phrase("^(?!.*可得).*(?:整改|问题|销号|逾期|改[得完好]|支部[0-9]{1,3}号$)"),
    OfAllBranches.POINTS: phrase("[几得扣打评]分|已扣|可得|多少分|分数|考[评核]|排[名行]|名次|星级"),
}
_ASKED = {
    OfAllBranches.DUES: "哪些支部党费没交齐",
    OfAllBranches.PROBLEMS: "全院整改情况",
    OfAllBranches.POINTS: "各支部得分排名",
}
_AS_A_FILE = {
    OfAllBranches.DUES: "导出全院党费情况",
    OfAllBranches.PROBLEMS: "导出全院整改台账",
    OfAllBranches.POINTS: "导出全院考评汇总表",
}
_OF_ALL = phrase(
    "全院|全单位|全机关|整个(?:机关|法?院|单位)|咱?们?院里?的|整体|总体|面上|大盘|全局|大家|各家|(?:所有|全部|每个|各个?|其[他余]|别的)各?党?支部|总[表的账]|汇总|全年|全貌|范围|不[止光只限]|别只"
)
_IS_DENIED = phrase(
    f"(?:不是|不[止光只要]|不限于|别[只光])[^，。]{{0,3}}(?:{BRANCH}|[他她]们|这一?[个家])|{BRANCH}(?:先|就)?(?:不[管看用]|放)"
)
_STAYS_WITH_IT = phrase(
    f"[他她它]|该支部|[这那本]一?[个家]?支部|这[家条几]|也(?:要|来)|{NAME}|{ITEM}|{DAY}|{EVENT}|催|通知|提醒|排第?几|[跟和与比][^，。]*比|平均|为[啥什]"
)
_WANTS_A_FILE = phrase("导|下载|[Ee]xcel|表(?![现示扬态])|台账|文件|清单|一份")


def left_for_all(said: Said, answer: Said) -> str:
    """The plain sentence that it stands for; empty where he may still mean the branch of that answer."""
    rest = said.part(_IS_DENIED.sub("全院", said.text))
    if len(said.words) > LONGEST or set(rest.values(BRANCH)) - {ALL} or rest.has(_STAYS_WITH_IT):
        return ""
    now, before = _books(said.words), _books(answer.words)
    is_of_all = rest.first(BRANCH) == ALL or _OF_ALL.search(rest.words) is not None
    if said.has(_WANTS_A_FILE):
        is_another_matter = now is not None and now is not before
        books = now or (before if is_of_all and not said.has(_NAMES_ANOTHER_FILE) else None)
        return _AS_A_FILE[books] if books and (is_of_all or is_another_matter) else ""
    says_no_more = len(_ONLY_ASKS.sub("", _OF_ALL.sub("", rest.words))) <= A_FEW
    books = now or (before if says_no_more else None)
    return _ASKED[books] if books and is_of_all and not said.first(PERIOD) else ""


A_FEW = 3
_NAMES_ANOTHER_FILE = phrase("签到|记录|名[册单]|组织生活|学[习时]|谈[心话]|志愿|述职|申报|出勤|会")
_ONLY_ASKS = phrase("情况|怎么样|如何|放大到?|扩大到?|我[要说问想]|[的是呢啊呀哈把看都下说问那，。？ 支部]")


MAY_LEAVE_IT = phrase(f"{_OF_ALL.pattern}|{_WANTS_A_FILE.pattern}|不是")


def are_of_other_books(one: str, other: str) -> bool:
    return _books(one) not in (None, _books(other))


def _books(words: str) -> OfAllBranches | None:
    return next((one for one, its in _OF.items() if its.search(words)), None)
