"""哪些支部台账不全, 哪些支部没订党报: the list of meetings that are owed answers only who asks for that [decision 80]."""

from bot.language.intents import Intent, Understanding
from bot.language.marking.branches import ALL
from bot.language.marking.marks import BRANCH, EVENT
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase

NOT_COUNTED = "not counted by branch"
_WHICH_ARE = phrase(f"[^，。]{{0,6}}哪[些几个]+{BRANCH}(?P<what>[^，。？]{{2,12}})[？。]?")
_NOT_PUT_RIGHT = phrase("还?[没未]有?整改[啊呀的]?")
_OF_WHAT_IS_OWED = phrase(
    f"{EVENT}|会|(?<!公)开|(?<!党)课|学|登|录|[上没未]报|动静|落|欠|差|完|进度|活动(?!室)|组织生活|任务|工作|漏|拖|齐|缺(?![席勤])|做(?=完|到|够)|催|提醒|[到逾超]期|交|[关留]注|注意|问题|[查察]|^还?[没未][搞弄办做动交][啊呀的呢]*$"
)


def of_something_else(said: Said, read: Understanding) -> Understanding | None:
    """Of an indicator those that have lost points on it; of anything else that it is not known."""
    (first, *others) = read.readings
    is_of_meetings = first.intent is Intent.QUERY_MISSING and set(first.slots) <= {"branch", "period"}
    asked = _WHICH_ARE.fullmatch(said.text) if is_of_meetings and first.slots.get("branch") == ALL else None
    if asked is None or others or said.event() or _OF_WHAT_IS_OWED.search(asked["what"]):
        return None
    if _NOT_PUT_RIGHT.fullmatch(asked["what"]):
        return Understanding((reading(Intent.QUERY_ITEMS, branch=ALL, state="open"),))
    if indicator := said.indicator():
        return Understanding((reading(Intent.QUERY_RANKING, what="who_lost", indicator=indicator),))
    return Understanding((reading(Intent.OTHER, kind=NOT_COUNTED),))
