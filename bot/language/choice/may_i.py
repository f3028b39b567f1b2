"""明天能不能请个假: a deed that is put as a question is asked about; a question that only stands beside it is no such thing [talk 1, 32]."""

import re
from collections.abc import Sequence

from bot.language.intents import Intent, Reading
from bot.language.marking.marks import DAY, EVENT, ITEM
from bot.language.marking.mood import Mood, mood
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.weighed.stories import of_the_deed

_WHETHER = phrase("是不是|是否|要不要")
_YES_OR_NO = phrase(f"[吗么？]$|[吧没不]有?[啊呀]?$|{_WHETHER.pattern}")
_OF_THE_MATTER = phrase(f"{EVENT}|{ITEM}|{DAY}|假|[登记签报批算]|回复|操作|[说发](?:什么|啥)才")
"""Any other question beside the matter is a sigh: 哪个庭不忙."""
_MAY_I = phrase("能不能|能否|可否|可不可以|行不行|[行好]吗|行不$|可以[吗不]|能[^，。]{1,12}[不吗]")
_ENDS_ASKING = phrase("(?:吗|了没有?)？?$")
_ASKS_NOTHING = phrase(
    "(?:啥|什么|哪个|谁)[^，。？]{0,2}[也都][没不]?|[没冇]有?[^，。？]{0,2}啥|谁[算是]谁|谁知道|[你您]说[^，。]{0,12}|不是不是|不中不中|可不是咋的|哪有|哪天不|啥劲"
)
"""跑了六百公里啥也没看, 抽着谁算谁"""


def asks_whether(said: Said, found: Sequence[Reading]) -> bool:
    """Of this deed: not of something else, nor for the sake of saying so."""
    if not asks_leave_to(said):
        return False
    if said.mood is Mood.REQUEST or _MAY_I.search(said.words) or _ENDS_ASKING.search(said.words):
        return True
    rest = _ASKS_NOTHING.sub("", of_the_deed(said, found).text)
    return asks_leave_to(said.aside().in_its_mood(rest))


_WHETHER_ON_LEAVE = phrase("[^假]*请了?假了?(?:吗|没有?)？?")


def without_what_is_only_asked(said: Said, found: list[Reading]) -> list[Reading]:
    """7月8日去北京送达，都请假了没有: the only word of a leave is in the question, so none is asked for."""
    others = [one for one in found if one.intent is not Intent.LEAVE]
    return others if others and _WHETHER_ON_LEAVE.fullmatch(said.words) else found


def asks_leave_to(said: Said) -> bool:
    """明天能不能请个假: not 人还在庭上呢，请个假, which only sounds like a question somewhere."""
    if said.mood is not Mood.QUESTION:
        return said.mood is Mood.REQUEST
    if gives_an_order(said):
        return False
    first, *others = re.split("[，。；！\n ]+", said.text.strip("，。！ \n"))
    ends = [first] if not others or _OF_THE_MATTER.search(first) or _WHETHER.search(first) else []  # not 在吗
    ends += [last for last in others[-1:] if _YES_OR_NO.search(last) or _OF_THE_MATTER.search(last)]
    return bool(_MAY_I.search(said.words)) or any(mood(end)[0] is not Mood.STATEMENT for end in ends)


_ORDER = phrase(
    "(?:[给帮][我俺](?:[登记签]|登记|补)(?:个到|[上下到]|一下)|(?:^|[，。 ])(?:请个?假|登记|签到|退回去?|销号))[吧啊哈呀了。！~ ]*$"
)


def gives_an_order(said: Said) -> bool:
    """怎么还催我，你给我签个到: whatever was asked before, it ends with what is to be done."""
    return _ORDER.search(said.words) is not None and not _MAY_I.search(said.words)
