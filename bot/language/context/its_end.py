"""支委会延长到五点, 提前半小时结束: the hour is when it ends, and never a new beginning [decision 204]."""

import re

from bot.language.marking.marks import DAY, EVENT, LENGTH, PART, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_ITS_END = phrase(
    f"(?:延长|缩短|压缩|(?<!召)开|[讲学])[到至]{PART}?{TIME}|(?:延长|缩短|压缩)[到至为成]?{LENGTH}"
    f"|(?:{TIME}|(?:提前|推迟|[早晚]){LENGTH})(?:之?前)?[就才]?(?:结束|散会|下课|开完)"
)
_MAY_BE_ABOUT_MORE = phrase(f"{TIME}|{LENGTH}|地点|[室厅楼]|[改挪推调][到在]{DAY}")
MAY_TELL_IT = phrase("延长|缩短|压缩|[开讲学][到至]|结束|散会|下课|开完")
_A_NEW_PLAN = phrase(f"[^，。]*{DAY}[^，。]*[开上]个?{EVENT}(?=，[^，。]*。?$)")


def the_plan_alone(said: Said) -> str:
    """下周三开党员大会，五点前结束; empty where no new one is announced."""
    found = _A_NEW_PLAN.match(said.text)
    return said.marks.plain(found[0]) if found else ""


def tells_only_its_end(said: Said) -> bool:
    rest, told = _ITS_END.subn("", said.text)
    return told > 0 and not _MAY_BE_ABOUT_MORE.search(rest) and len(re.findall(DAY, rest)) < 2
