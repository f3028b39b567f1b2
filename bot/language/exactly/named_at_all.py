"""A question that only sounds like a known one is not answered as that: its subject has to be named [decision 29]."""

from bot.language.choice.own_words import own_words
from bot.language.exactly.gists import GIST
from bot.language.intents import Intent, Understanding
from bot.language.phrase import phrase

_OF_ONESELF = phrase(
    "[我俺咱]|本人|自己|个人|身份|信息|资料|账号|用户|绑定|权限|角色|认[识得出]|who|^.{0,6}$"
)


def names_its_subject(text: str, read: Understanding) -> bool:
    """最晚什么时候要查完 is not about making up for a study, 我的检查任务 not about who one is."""
    if len(read.readings) != 1:
        return True
    (one,) = read.readings
    if one.intent is Intent.WHOAMI and GIST not in one.slots and not _OF_ONESELF.search(text):
        return False
    return own_words(one.slots.get(GIST, one.intent)).at_all.search(text) is not None


def without_unnamed_dues(text: str, read: Understanding) -> Understanding:
    """笔记交来了，三个人都补齐了，3号可以报完成了: beside another matter, too, not all that is handed in is money."""
    others = tuple(one for one in read.readings if one.intent is not Intent.LOG_DUES)
    is_named = len(others) in (0, len(read.readings)) or own_words(Intent.LOG_DUES).at_all.search(text)
    return read if is_named else Understanding(others, read.asked)


_TELLS_OF_SERVICE = phrase("[^，。没几多哪]*[做搞加]了(?:一?[次个回])?志愿(?:服务|活动|者)。?")
_GIVES_A_TOPIC, _FINDS = (
    phrase("(?:[主议]题|题目)(?:[改换][成为]|是)"),
    phrase("^(?!.*(?:完|没有?问题)).*检查发现"),
)


def loses_its_words(text: str, read: Understanding, exact: Understanding) -> bool:
    """议题改成明年工作计划 asks for no plan; 检查发现… tells more than that he has been there."""
    intents, gist = {one.intent for one in read.readings}, exact.readings[0].slots.get(GIST)
    if intents == {Intent.AMEND} and gist == "beyond":
        return _GIVES_A_TOPIC.search(text) is not None
    if intents == {Intent.LOG_ACTIVITY} and gist == "own_service":
        return _TELLS_OF_SERVICE.fullmatch(text) is not None
    return intents == {Intent.ADD_FINDING} and gist == "inspected" and _FINDS.search(text) is not None
