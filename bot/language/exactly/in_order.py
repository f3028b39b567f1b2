"""会议记录很规范: what an inspector finds in order is no problem that the branch has to put right [decision 130]."""

from dataclasses import replace

from bot.language.exactly.word_of_mouth import PRAISE
from bot.language.intents import Intent, Reading, Understanding
from bot.language.phrase import phrase

_WHAT_IS_KEPT = "三会一课|主题党日|支委会|党?小组会|党员大会|谈心谈话|会议|党[课费]|学习|活动室?|记录|台账|[材资]料|笔记|档案|签到表|收缴|公开栏"
_IS_IN_ORDER = phrase(
    f"(?:{_WHAT_IS_KEPT}|[的、和])+(?:[做记写]得)?(?:[都也很挺]|比较|非常|总体)*(?:规范|齐全|完整|详实|到位|及时|不错|(?<=[很挺])好|没有?问题|无问题)的?"
)
"""Nothing but the thing and the praise: 只有5人齐全 and 建议进一步规范 are faults."""


def without_praise(found: Understanding) -> Understanding:
    """The faults that are left; where none is, a remark."""
    rest = tuple(
        one
        for one in found.readings
        if one.intent is not Intent.ADD_FINDING or not _IS_IN_ORDER.fullmatch(one.slots.get("text", ""))
    )
    if len(rest) == len(found.readings):
        return found
    return (
        replace(found, readings=rest) if rest else Understanding((Reading(Intent.OTHER, {"kind": PRAISE}),))
    )
