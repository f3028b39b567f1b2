"""明天保姆请假; 明天聚餐我去不了: who stays away, and from what [decision 141]."""

import re

from bot.language.context.known_words.little import AN_HOUR, LITTLE, is_for_less_than
from bot.language.context.plainly import CLAUSE, is_known
from bot.language.intents import Reading
from bot.language.marking import away
from bot.language.marking.marks import (
    DAY,
    EVENT,
    LENGTH,
    NAME,
    PART,
    PERIOD,
    TIME,
)
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.weighed.not_done import KIN

_STAYS_AWAY = phrase(
    f"{away.LEAVE}|请[^，。 ]{{0,8}}假|(?:参加|出席|[来去到学赶上])不|(?:不能|[没冇]办?法|无法|不)(?:参加|出席|[来去到])"
)
_SINCE_ITS_DAY = phrase(f"(?:.*(?:{DAY}|{PERIOD}|{PART}|{TIME}|{EVENT}))?(?P<words>.*)")
_HOW_SURELY = "可能|估计|恐[怕难]|怕是?|应该|[肯指铁确]定|多半|八成|大概率?|真心|只[能好得]|不得不|实在|确实|真的?(?!想)|(?<!真)想|需?[要得]|需|能不能|可以|能|够呛|倒|必须|希望|再次|依然|仍然?|还得"
_HOW_POLITELY = "申请?|打算|准备|所以|因此|[特谨]此|不好意思|抱歉|遗憾|帮忙|[您你]好|含泪|顺便|代[为其]|[恕容]|组织|书记|组长|领导|大家|各位|[拟特故现并向跟和替代让叫托说]"
_HOW_LONG = "[这那]?一?(?:几天|段时间|段|程子|阵子?|向)|[期其此中]间|临时|暂时?|照旧|继续|一[直起并下]|统统|全部|提前|开始|忘[了记]*|[先再补全整起前后内到至号日]"
_FROM_WHAT = "支部|党?小组|集中|理论|政治|会议?|课|活动|学习|(?<=的)事|那边|线上|现场"
_BEFORE_A_LEAVE = phrase(
    f"{_HOW_LONG}|{_HOW_POLITELY}|{_HOW_SURELY}|{_FROM_WHAT}|[登记算挂过]|[他她伊]们?|俩|两个?|{LITTLE}"
)
_TELLS_WHY = phrase(
    f"{away.REASON}|[要得去有在因陪送接带办赶回跑]|不(?:在|舒服)|走不开|冲突|撞|忙|没(?:时间|空)|调解|评查|[加排]庭|外地"
)
_ONLY_KIN = phrase(f"[我俺]?[家的]?(?:{KIN})(?:也|要|得)?")
_SOMEBODY = phrase(
    f"(?:助理|书记员|庭长|法警|同事|保姆|律师|老师|有人)[也还]?[要得]?|[要得]?[给帮替]我?(?:{KIN})"
)
_IS_HE = phrase("^我(?![的家])")
_OF_SOME_HOURS = phrase(
    "(?:[点0]|点半)[到至-](?:[两二三23]点半?|1[45]:[0-9]{2})请|^[^，。]*(?:今早|中午|早晨|[十九八]点前)[^，。]{0,3}假|[中上]午前?就?能?回(?!不)|^(?!.*下午).*上午.*半天|点[到至](?:1[012]|十[一二]?)点"
)
_TELLS_WHO_OR_WHEN = phrase(f"{DAY}|{PERIOD}|{EVENT}|{NAME}|[我俺他她]")
_OF_ALL = phrase("^[^我俺]*不[来去到](?:的话?)?[要得需就]要?请假[哦啊哈。]*$")
HALF_A_DAY = 240
"""In minutes."""


def is_his_leave(said: Said, leave: Reading) -> bool:
    clauses = [one for one in CLAUSE.findall(said.text) if _STAYS_AWAY.search(one)]
    clauses = [one for one in clauses if _TELLS_WHO_OR_WHEN.search(one)] or clauses
    if (
        _goes_to_it_instead(said, clauses)
        or said.has(_IS_NOT_OF_ALL_OF_IT)
        or _IS_NOT_SURE.search(said.words)
        or _stays_away_from_something_else(said)
        or (said.has(_IS_A_GUESS) and "name" in leave.slots)
    ):
        return False
    if (
        "name" in leave.slots
        and not said.speaker.offices
        and (said.has(_ONLY_WHERE_HE_IS) or _to_a_leader(said))
    ):
        return False
    return not said.has(_OF_ALL) and (not clauses or any(_asks_for_it(said, one, leave) for one in clauses))


_ONLY_WHERE_HE_IS = phrase(f"^{NAME}(?:{DAY}|{PART})+(?:不在|休假|出差)。?$")


def _to_a_leader(said: Said) -> bool:
    return any(one.offices for one in said.known()) and "给" in said.words


_IS_NOT_OF_ALL_OF_IT = phrase(
    f"{EVENT}完[^，。]*假|中[间途][^，。]{{0,2}}出去|不上开头|(?<!提)前{LENGTH}|[党驾夜]校的?{EVENT}我?请|^(?:爸|妈|哥|姐|老师|老[婆公])[，。 ]|(?<!下次){EVENT}我?会[来去]"
)
"""Or not of ours, or not said to us."""
_IS_NOT_SURE = phrase(
    "一会儿?假|(?:搞不好|八成|多半|十有八九|好像|似乎)[要得]请|假吧[，。 ]+我再[看想][看想]"
)
_IS_A_GUESS = phrase("(?:好像|似乎|估计|大概|恐怕)[要得是会]?(?:请个?假|[来去到]不了|参加不了)")
_IS_WHY = phrase(f"[，。 ](?:我们?|{PART}|[要有得]|参加|支部|政治)+{EVENT}。?$")


def _goes_to_it_instead(said: Said, clauses: list[str]) -> bool:
    """明天的培训去不了，要学习"""
    return "假" not in said.words and said.has(_IS_WHY) and not any(re.search(EVENT, one) for one in clauses)


_NAMES_OURS = phrase("请[^，。 ]{0,8}假|[告病事公]假|学习|支部|活动")
_NOT_TO = phrase("(?:去不了|不去)(?P<where>[^，。 ]*)")
_TELLS_WHAT_KEEPS_HIM = phrase(f"^[了要得有在]|{KIN}|[发病疼痛烧]|家里|我")
_NO_PLACE = phrase(f"[会课来去上哦哟咧喽嘞哈噻撒]|单位|院里|现场$|参加|开|听|{LITTLE}")
_ANOTHER_OCCASION = phrase(
    f"(?<![开有加去]){EVENT}我?(?:参加|[去来])不了|(?:出差|培训|体检)(?:不去了|去不[了成].*(?:票没|[没不].{{0,2}}票|取消|改期|推迟|名额))|(?:{KIN}|爸妈|学校|幼儿园)[放休]假。?$"
)


def _stays_away_from_something_else(said: Said) -> bool:
    """明天去不了看守所了; 明天的庭务会我参加不了: neither a leave nor a session of ours is named."""
    if _NAMES_OURS.search(said.words) or any(one.event is not None for one in said.values(EVENT)):
        return False
    places = (one["where"] for one in _NOT_TO.finditer(said.text))
    is_elsewhere = any(
        "了" in one[1:] and not is_known(one, _NO_PLACE) and not _TELLS_WHAT_KEEPS_HIM.search(one)
        for one in places
    )
    return is_elsewhere or said.has(_ANOTHER_OCCASION)


def _asks_for_it(said: Said, asking: str, leave: Reading) -> bool:
    deed = _STAYS_AWAY.search(asking)
    is_of_other_hours = said.event() is None and _OF_SOME_HOURS.search(said.words) is not None
    if is_of_other_hours or is_for_less_than(said, asking, AN_HOUR if said.event() else HALF_A_DAY):
        return False
    if "name" in leave.slots and not _is_asked_for_him(said, asking):
        return False
    since = _SINCE_ITS_DAY.fullmatch(asking[: deed.start() if deed else 0])
    words = since["words"] if since is not None else ""
    is_anothers = _ONLY_KIN.fullmatch(words) or (_SOMEBODY.fullmatch(words) and not _IS_HE.search(words))
    tells_why = _TELLS_WHY.search(words) is not None and not is_anothers
    return tells_why or is_known(words, _BEFORE_A_LEAVE)


_FOR_HIM = phrase(f"[帮替给代](?:{NAME}|[他她])|[让叫托喊]我|[帮代][忙请为其]|说|[他她]请假")
_IS_HIS_REASON = phrase(f"{NAME}[^，。]+，我们?(?:[替顶代]他|[替顶代]她|[去要得])(?![请说报])")
_BY_HIS_SURNAME = phrase("[小老].")
_OF_HIS_WORK = phrase("[转交]给我了?。?$|我[来去]?[开顶替代办]")


def _is_asked_for_him(said: Said, asking: str) -> bool:
    """He says so, or names the colleague beyond doubt and tells nothing of who does his work."""
    called = [one for one in said.values(NAME) if one.person and one.words not in one.person.aliases]
    is_a_guess = any(_BY_HIS_SURNAME.fullmatch(one.words) for one in called) and not away.reason(said.words)
    rest = said.text.partition(asking)[2]
    by_his_given_name = any(
        one.words != one.person.name and one.person.name.endswith(one.words) for one in called
    )
    is_a_guess = is_a_guess or (by_his_given_name and re.search(NAME, rest) is not None)  # 请假，延安培训
    if not re.search(f"{NAME}|[他她]", asking) and _IS_HIS_REASON.match(said.text):
        return False
    return said.has(_FOR_HIM) or not (is_a_guess or _OF_HIS_WORK.search(rest))
