"""不是周一，是周二; 月底前，后天的党课: of several days in a sentence, the one that it is of [talk 3]."""

import re

from bot.language.marking.days import Day
from bot.language.marking.marks import DAY, EVENT, PART, TIME, Marks
from bot.language.phrase import phrase

LATE = 24
"""The days after this one are the end of a month."""
_DAY_OF_EVENT = phrase(f"({DAY})(?:{PART}|{TIME}|的|[那这]个?[天次场堂]?)*{EVENT}")
_NOT_THAT_DAY = phrase(f"不是{DAY}[哈啊哦呀， ]*而?是(?:{DAY}(?={DAY}))?({DAY})")
_SO_IT_IS = phrase(f"(?:所以|因此|那就)(?:我们?)?(?:想|打算|准备|就)*[放定排][在到]({DAY})")
_STILL = phrase("(?:[都也]?还)?[欠差剩缺](?!席)|[了啦冲忙事赶]|结案|案子|[要得](?:[填写交评]|考核|总结|述职)")
_A_DAY = phrase(DAY)
_LIMIT = phrase("之?前|以前")


def day_meant(text: str, marks: Marks) -> Day | None:
    if not _A_DAY.search(text):
        return None
    if singled_out := _NOT_THAT_DAY.search(text) or _SO_IT_IS.search(text) or _DAY_OF_EVENT.search(text):
        days = [singled_out[1]]
    else:
        found = [one for one in _A_DAY.finditer(text) if not _is_until_then(one, marks)]
        days = [one[0] for one in found if not _LIMIT.match(text, one.end())] or [one[0] for one in found]
    if days[1:] and marks.plain(days[0]) == "月底" and (marks.value(days[1]).day or 0) > LATE:
        days = days[1:]  # 月底讲个党课，30号下午
    said: Day | None = marks.value(days[0]) if days else None
    return said


def _is_until_then(day: re.Match[str], marks: Marks) -> bool:
    """年底还欠啥: no day of anything."""
    ends = marks.plain(day[0]) in ("年底", "年末", "月底")
    is_a_limit = day.string.endswith(("到", "至", "在"), 0, day.start())
    return ends and not is_a_limit and _STILL.match(day.string, day.end()) is not None
