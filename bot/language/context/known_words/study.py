"""上周五的笔录我补完了; 我去自学一小时: whether it is study, and over [decision 141]."""

import re

from bot.language.choice.still_to_do import is_later_today
from bot.language.context.known_words.little import LITTLE, is_not_over
from bot.language.context.known_words.presence import was_elsewhere
from bot.language.context.plainly import CLAUSE, is_known
from bot.language.intents import Reading
from bot.language.marking import away
from bot.language.marking.marks import (
    DAY,
    EVENT,
    LENGTH,
    NAME,
    NUMBER,
    PART,
    PERIOD,
)
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.weighed.not_done import KIN

_OF_STUDY = phrase(f"{EVENT}|[学课读看听]|笔记|心得|视频|回放|党|《")
_BEFORE_MAKING_UP = phrase(
    f"{away.REASON}|{away.LEAVE}|[落缺欠漏误拉]下?|耽误|没[去来到上]成?|^.{{2,8}}那[次个回]|[早晚]|上[次回]|已经?|刚刚?|在家里?|抽空|终于|全部?|[把因请]|内容|那节|{LITTLE}"
)
_IS_TO_COME = phrase(
    f"[^了过]*补学一下[^了过]*|[^了过已]*(?:的|{EVENT})(?:{DAY}|{PART})+补学?。?|补学的?内容|补学[好真太挺][烦累难麻多].*"
)
_GOES_TO_STUDY = phrase(
    "(?:登?记过|记上|重复)了。?$|不用记|^[^了]*(?:有点儿?|太)[长久短]了?。?$|学目标|^今[天日]任务|^我去自?学[^了过]*$|^[^了过]*就开始[吧。]*$"
)


_ONCE_IT_IS = phrase("补完了(?:我?再|就(?![是算行])|我?[发叫喊]你)|[这马][就上]补")
_AS_A_PLAN = phrase(f"^我?(?:{DAY}|{PART})+晚?把[^，。]*补了。?$")
_OF_SOMETHING_ELSE = phrase(
    f"的{away.REASON}我?补|(?:照片|简报|台账|作业)我?补|记录我?帮{NAME}补|(?:{KIN})补(?![习课])|^补学[^了完过]*买"
)


_NOT_ALL_OF_IT = phrase(
    f"补学了?[^，。完全都]{{0,3}}(?:部分|.点点|{NUMBER}%|[第前].{{1,2}}[篇章节页])[^，。]{{0,2}}。?$"
)


def has_made_up(said: Said, _deed: Reading) -> bool:
    if _IS_TO_COME.fullmatch(said.text) or said.has(_ONCE_IT_IS) or said.has(_OF_SOMETHING_ELSE):
        return False
    if said.has(_AS_A_PLAN) and is_later_today(said, said.words):
        return False
    if said.has(_NOT_ALL_OF_IT):
        return False
    before = [one.partition("补")[0] for one in CLAUSE.findall(said.text) if "补" in one]
    return not before or said.has(_OF_STUDY) or any(is_known(one, _BEFORE_MAKING_UP) for one in before)


_OF_ANOTHER = phrase(
    f"(?:{KIN})(?:在家)?自?学了|^[^我俺]*说[他她](?:自己)?自?学了[^我俺]*$|^[^我俺]*{EVENT}{NAME}(?:也|已)?(?:参加|[去来到])了。?$"
)
_THAN_BEFORE = phrase(f"(?<![不至最])[多少]学了{LENGTH}")
_TELLS_ITS_LENGTH = phrase(f"[学读听抄写记刷啃翻添]|看(?!.*电视$)|参加|{EVENT}")
_ONLY_A_LENGTH = phrase(
    f"[用花耗历]时?|时[间长]|[一总]?共|[合总]?计|大[概约]|约莫|[约来多整足有算]|差不多|左右|前后|[到从至]|{LITTLE}"
)
_A_PASTIME = phrase(f"(?:学|{EVENT})了?{LENGTH}的?(?P<topic>[^，。 ]{{2,4}}|[A-Za-z]{{3,12}})。?$")
_OF_A_STUDENT = phrase(
    "[党法典章例则论史书文课会告话选神想志规纪律政国民义习理学读材报讲案审判释条办程策德教务治传记录经验设建风纲求大二十四全九]|左右|打卡|多|[吧啊哈了]|就是"
)


_HOBBIES = phrase("书法|会计")
_NOT_SO_LONG = phrase(
    f"(?:不到|不足|没到|(?<!不)少于|还差){LENGTH}。?$|就够了|这学期|练[车琴字]|报{NUMBER}?一?下{PERIOD}"
)


def has_studied(said: Said, deed: Reading) -> bool:
    if said.has(_GOES_TO_STUDY) or said.has(_OF_ANOTHER) or said.has(_THAN_BEFORE):
        return False
    if was_elsewhere(said) or said.has(_NOT_SO_LONG) or is_not_over(said, deed):
        return False
    pastime = _A_PASTIME.search(said.text)
    if pastime is not None and not _OF_A_STUDENT.search(_HOBBIES.sub("", said.marks.plain(pastime["topic"]))):
        return False
    return "minutes" not in deed.slots or not _has_a_length_of_something_else(said)


def _has_a_length_of_something_else(said: Said) -> bool:
    """昨晚值班四小时，抽空自学了党章"""
    with_one = [one for one in CLAUSE.findall(said.text) if re.search(LENGTH, one)]
    is_apart = bool(with_one) and said.has(_TELLS_ITS_LENGTH)  # 不对，是40分钟 tells of nothing else
    return is_apart and not any(
        _TELLS_ITS_LENGTH.search(one) or is_known(one, _ONLY_A_LENGTH) for one in with_one
    )
