"""上周五的笔录我补完了; 我去自学一小时: whether it is study, and over [decision 141]."""

from bot.language.context.known_words.little import LITTLE
from bot.language.context.plainly import CLAUSE, is_known
from bot.language.intents import Reading
from bot.language.marking import away
from bot.language.marking.marks import (
    DAY,
    EVENT,
    PART,
)
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_OF_STUDY = phrase(f"{EVENT}|[学课读看听]|笔记|心得|视频|回放|党|《")
_BEFORE_MAKING_UP = phrase(
    f"{away.REASON}|{away.LEAVE}|[落缺欠漏误拉]下?|耽误|没[去来到上]成?|^.{{2,8}}那[次个回]|[早晚]|上[次回]|已经?|刚刚?|在家里?|抽空|终于|全部?|[把因请]|内容|那节|{LITTLE}"
)
_IS_TO_COME = phrase(f"[^了过]*补学一下[吧。]*|[^了过已]*(?:的|{EVENT})(?:{DAY}|{PART})+补学?。?|补学的?内容")
_GOES_TO_STUDY = phrase(
    "(?:登?记过|记上|重复)了。?$|不用记|学目标|^今[天日]任务|^我去自?学[^了过]*$|^[^了过]*就开始[吧。]*$"
)


def has_made_up(said: Said, _deed: Reading) -> bool:
    if _IS_TO_COME.fullmatch(said.text):
        return False
    before = [one.partition("补")[0] for one in CLAUSE.findall(said.text) if "补" in one]
    return not before or said.has(_OF_STUDY) or any(is_known(one, _BEFORE_MAKING_UP) for one in before)


def has_studied(said: Said, _deed: Reading) -> bool:
    return not said.has(_GOES_TO_STUDY)
