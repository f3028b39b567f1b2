"""总结了上周的主题党日; 八小时以外: what would be a mark, and is part of what a meeting was about [decision 79]."""

import re

from bot.language.marking.marks import DAY, EVENT, LENGTH, NUMBER, PERIOD, Marks
from bot.language.phrase import phrase

_MAY_BE = phrase("总结|回顾|点评|商量了|小时[以之]?外|的学习(?:计划|方案)|[中期]间")
_LOOKED_BACK_ON = phrase(
    f"(?P<before>{EVENT}.*[，。 ](?:会上|还)?(?:总结了?|回顾了?|点评了?|商量了))(?P<words>(?:{DAY}|{PERIOD})的{EVENT})(?=[，。 ]|$)"
)
_OFF_DUTY = phrase(f"(?P<before>{EVENT}[^“]*?)(?P<words>{LENGTH})(?=[以之]?外(?![出勤地]))")
_ITS_PLAN = phrase(f"(?P<before>{EVENT}.*(?:议|研究|讨论|商量)[^，。]*)(?P<words>{EVENT})(?=计划|方案)")
_IN_BETWEEN = phrase(f"(?P<before>{DAY}.*{DAY}.*[中期]间的?那?(?:{NUMBER}|几)个)(?P<words>{DAY})")
"""4号走16号回，中间那两个周五: no third day."""


def with_topics_as_words(text: str, marks: Marks) -> str:
    for pattern in (
        (_LOOKED_BACK_ON, _OFF_DUTY, _ITS_PLAN, _IN_BETWEEN) if _MAY_BE.search(marks.plain(text)) else ()
    ):
        text = pattern.sub(lambda found: _as_words(found, marks), text)
    return text


def _as_words(found: re.Match[str], marks: Marks) -> str:
    """商量了下周三的主题党日 may well plan it."""
    words = marks.plain(found["words"])
    return found[0] if words.startswith(("下", "明", "后")) else found["before"] + words
