"""张书记问党课上了没有; 上周五的学习赵磊登了没有: a colleague is named, and the question is not about him [decision 261]."""

import re

from bot.language.marking import mood
from bot.language.marking.marks import EVENT, NAME
from bot.language.marking.said import Said
from bot.language.phrase import phrase

MAY_BE_ONE = phrase("问|[登录][记入]?[上过]?了?[没吗]|[他她]们|本人")
_WHO_ASKS = phrase(
    f"^{NAME}(?:同志)?(?:刚才?|今天|又|打电话|来|在|让我|叫我)*问(?:一?下|我(?![的们])|起)?[，： ]?(?![题])"
)
_WHO_LOGS = phrase(
    f"(?:(?<={EVENT})|(?<={EVENT}[，的])){NAME}(?:同志)?(?=(?:给|帮忙?)?[登录][记入]?[上过]?了?(?:没有?|吗)？?$)"
)
_HIS_BRANCH = phrase(f"^(?P<who>{NAME})(?:同志)?[他她]们(?:那个)?(?:支部)?(?![俩两三几])")
_HE = phrase("[他她]|自己|本人")
_HIMSELF = phrase("^(?:请问)?本人")


def without_him(said: Said) -> str:
    """The question by itself; empty where it is none of these."""
    text = said.text
    if not mood.asks(text):
        return ""
    if (asks := _WHO_ASKS.match(text)) and not _HE.search(text, asks.end()):
        return said.marks.plain(text[asks.end() :])
    if _WHO_LOGS.search(text):
        return said.marks.plain(_WHO_LOGS.sub("", text))
    if said.speaker.roles and (his := _HIS_BRANCH.match(text)) and re.search(EVENT, text):
        who = said.marks.value(his["who"]).person
        return who.branch + said.marks.plain(text[his.end() :]) if who else ""
    return _HIMSELF.sub("我", said.words) if _HIMSELF.match(text) else ""
