"""稍后签到, 准备提交3号整改, 记得给明天的学习请假, 撤销不了: a deed that is named, and neither done nor asked for [talk 1].

The weights see the deed's words and little of what governs them. What is written at once is asked about where every
mention of it stands in such a frame: that costs a tap where it was meant after all.
"""

from collections.abc import Mapping

from bot.language.choice.undecided import Decided, how_far, is_of_several
from bot.language.intents import Intent
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_VERBS: Mapping[Intent, str] = {
    Intent.CHECK_IN: "签到|打卡|报到|参加|到(?=会场|场|会)",
    Intent.LOG_STUDY: "自?学(?!习|时)|参加",
    Intent.MAKE_UP: "补",
    Intent.LEAVE: "请[^，。请]{0,5}假",
    Intent.REVOKE: "撤[销回]?|删",
    Intent.LOG_TALK: "谈[心话]?|聊",
    Intent.UNMUTE: "恢复",
    Intent.APPROVE: "同意|批准?",
    Intent.REFUSE: "驳回|不同意|不批",
    Intent.ACKNOWLEDGE_ITEM: "签收",
    Intent.SUBMIT_ITEM: "提交",
    Intent.EXTEND_ITEM: "申请|延期",
    Intent.OBJECT_ITEM: "提?异议|申诉",
    Intent.VERIFY_ITEM: "销号|通过",
    Intent.RETURN_ITEM: "退回|不通过",
}
_DEEDS = {intent: phrase(verbs) for intent, verbs in _VERBS.items()}
_LATER = "晚一?点儿?|稍后|等一?[会下]儿?|[一待]会儿?|回头|改天得?|想想|准备|打算|争取[^，。]{0,3}|本想[^，。]{0,2}|好像在?|记得|别忘了"
_NEVER = "懒得|拒绝|差点|来不及|没法|无法|尚未|没有?|别|不(?:用|必|想|能|会|敢|方便|着急)?"
_WITH_WHOM = "(?:(?:[给跟对把]|找(?![到不]))[^，。 ]{1,8}?)?"
_BEFORE = phrase(
    f"(?:(?:{_LATER})再?|(?<![要用能可分个特])(?:{_NEVER})|(?<=[周天月完齐好后了楚班阵号及室])[我就]?再(?:考虑|谈)?|(?<=[到齐好]了)我就|[没不]让你(?:[帮给]我)?){_WITH_WHOM}$"
)
_LONG_PAST = phrase(
    "(?:[一两二三四五六七八九十几多0-9]年前|去年(?!12月|十二月|最后|年?底)|前年|当年|早(?:知道|晓得)|本来(?:约|想|要|打算))[^，。；]{0,12}$"
)
_PUT_OFF = phrase("(?:先|暂时?)$")
_FORGOTTEN = phrase(f"(?<!别)忘了{_WITH_WHOM}$")
_BEHIND = phrase("[^，。 ]{0,8}?(?:(?<![来去到受])(?<!参加)不了|，?太麻烦了?)[。！啊呀]*$")
_CAN_BE_LATE = frozenset({Intent.CHECK_IN, Intent.LOG_STUDY, Intent.MAKE_UP, Intent.LEAVE})
"""Who has forgotten these tells them now."""
_SAYS_NO_ITSELF = frozenset({Intent.REFUSE, Intent.RETURN_ITEM})


def is_framed(said: Said, intent: Intent) -> bool:
    named = list(_DEEDS[intent].finditer(said.words)) if intent in _DEEDS else []
    each = (_is_in_a_frame(said.words, one.start(), one.end(), intent) for one in named)
    return (bool(named) and all(each)) or (
        how_far(said, intent) is not Decided.FULLY and not is_of_several(said)
    )


def _is_in_a_frame(words: str, start: int, end: int, intent: Intent) -> bool:
    before = words[:start]
    forgotten = intent not in _CAN_BE_LATE and _FORGOTTEN.search(before)
    put_off = intent in _SAYS_NO_ITSELF and words[start] == "不" and _PUT_OFF.search(before)
    framed = _BEFORE.search(before) or _LONG_PAST.search(before)
    return bool(framed or _BEHIND.match(words, end) or forgotten or put_off)
