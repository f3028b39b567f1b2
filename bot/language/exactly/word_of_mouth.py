"""…当场补了，口头提醒一下，不下清单了: a fault that the inspector tells of, and does not want issued [decision 79]."""

from collections.abc import Callable

from bot.language.exactly.whose_problem import branches_named
from bot.language.intents import Intent, Understanding
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase

BY_WORD_OF_MOUTH, PRAISE = "word of mouth", "praise"
_PRAISES = phrase("亮点|表扬|值得(?:推广|肯定|学习)|做得(?:很|挺|真|非常)?(?:不错|好)")
_BLAMES = phrase("但|不过|就是|只是|[没未缺少差]|不(?!错)|问题|整改|过于|太")
_NOT_ISSUED = phrase(
    "(?:[，。 ]|口头(?:提醒|指出|说)(?:一?下|过)?了?)(?:这[次个回]|[就先也])*"
    "(?:(?:不[用必再予]?|别|没必要)给?(?:他们)?(?:[下发列开进上]入?(?:问题)?清?单|下达|(?:[记算列][成为入作]?|作为|当)问题(?:登记|下达)?|记(?=了))"
    "|只?口头(?:提醒|指出|说)(?:一?下)?(?:就(?:行|好|可以|算了))?)[了吧啊。]*$"
)
"""At the very end, as a clause of its own: 不列问题清单 may as well be the fault."""
_SOME_IS_ISSUED = phrase(
    "另[外一]|还有|第[一二两三][条个]|那[条个]|记[上一]|一般|较重|严重|整改|[前内](?:改|补)|不行"
)
_HAS_LOOKED = phrase("(?<![没未])(?:看|查)完")


def only_by_word_of_mouth(
    text: str, read: Understanding, whole: Callable[[str], Said]
) -> Understanding | None:
    """That he has been through the branch still stands."""
    is_a_fault = any(one.intent is Intent.ADD_FINDING for one in read.readings)
    if is_a_fault and len(read.readings) == 1 and _PRAISES.search(text) and not _BLAMES.search(text):
        return Understanding((reading(Intent.OTHER, kind=PRAISE),))
    may_be_one = is_a_fault or ("口头" in text and read.readings[0].intent is Intent.OTHER and "问题" in text)
    if not may_be_one or not _NOT_ISSUED.search(text) or _SOME_IS_ISSUED.search(text):
        return None
    branches = branches_named(whole(text))
    if len(branches) > 1:
        return None
    visited = [reading(Intent.OPEN_INSPECTION, what="inspected", branch=one) for one in branches]
    noted = reading(Intent.OTHER, kind=BY_WORD_OF_MOUTH)
    return Understanding((noted, *(visited if _HAS_LOOKED.search(text) else ())))
