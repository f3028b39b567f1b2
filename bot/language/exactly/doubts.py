"""What somebody is not sure of about himself, or about a request before him: 我没请假啊, 李婧那个请假我能批吗, 补了没我忘了."""

import re

from bot.language.intents import Intent, Reading
from bot.language.marking.days import Tense
from bot.language.marking.marks import EVENT, NAME
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase

SHORT = 40
"""Longer messages tell more than a doubt."""
_NEVER_ASKED = phrase(
    "(?:我|俺)(?:又|可|根本|压根|从来)?(?:没有?|没说|没要)(?:请过?|要请)(?:什么|啥)?假|(?:谁|哪个|哪位)(?:给我|替我|帮我)[^，。]{0,4}假"
)
_MAY_I_GRANT = phrase(
    "我(?:能不能|可不可以|能否|能|可以|有权|该|要不要)批|谁(?:来|能|可以|有权)?批|(?:归|由|轮到|是|该|等)我(?:来)?批"
)
_FORGOT = phrase(
    r"[，。 ]*(?:我)?(?:自己)?(?:都|也|有点|又)?(?:忘了?|忘记了?|记不清|记不得|想不起来|不记得|没印象)了?(?:都|啊|呀|[。！，~ ])*"
)
_DONE_OR_NOT = phrase("(?:补|学|签|到|登|去|参加|请假?)(?:了|过|上)?没")


_WAS_THERE = phrase(
    "我(?!们)[^，。]{0,8}(?:不是|明明|肯定)[^，。]{0,4}(?:在|去|到|参加|来|请假)[^。]{0,12}(?:没|漏|不见|咋|怎么|缺席)"
    "|(?:咋|怎么|为什么|为啥)(?:说|算|记|写)?我(?:没|缺|是?缺席)"
)


def misses_oneself(said: Said) -> Reading | None:
    """今天党员大会我不是也在吗，咋没有: how one stands there oneself."""
    if not _WAS_THERE.search(said.words):
        return None
    day = said.glance(Tense.PAST) or said.today
    return reading(
        Intent.QUERY_OWN, what="attendance", period={"from": day.isoformat(), "to": day.isoformat()}
    )


_IS_IT_RIGHT_NOW = phrase("改(?:过来|好|回来)?了?(?:没有?|吗)")
_TO_ANOTHER_MARK = phrase("改[成为回](?:到会|到了|出勤|参加|缺席)")


def of_his_own_mark(said: Said) -> Reading | None:
    """给我改成到会; 上周五那个缺席改过来没有: of a member, who can correct nobody else's, and is not asked what to."""
    day = said.glance(Tense.PAST)
    if _IS_IT_RIGHT_NOW.search(said.words):
        period = {"from": day.isoformat(), "to": day.isoformat()} if day is not None else None
        return reading(Intent.QUERY_OWN, what="attendance", period=period)
    if not _TO_ANOTHER_MARK.search(said.words):
        return None
    return reading(Intent.AMEND, names=[said.speaker.name], event=said.event_code(), date=day or said.today)


def knows_of_no_leave(text: str) -> bool:
    """我没请假啊, 谁给我请的假: who says so may want it taken back."""
    return _NEVER_ASKED.search(text) is not None


_WHY_AWAY = phrase(
    "(?:因为|为)(?:啥|什么|何)事?儿?要?请的?假|(?:啥|什么)事儿?请的?假|假[^。？]{0,4}(?:(?:啥|什么)(?:理由|原因|事由)|(?:理由|原因)是?(?:啥|什么))"
)


def why_away(said: Said) -> Reading | None:
    """孙涛因为啥请假: nobody asks for leave so."""
    if not _WHY_AWAY.search(said.words) or "我" in said.words:
        return None
    name = next((one.person.name for one in said.values(NAME) if one.person is not None), None)
    past = None if name else said.aside().span(Tense.PAST)
    period = past if past is not None and past["to"] < str(said.today) else None
    return reading(Intent.QUERY_MISSING, duty="leave", name=name, period=period)


def about_leave(said: Said) -> Reading | None:
    """How one's own leave stands, where one knows of none; or somebody else's, and who decides on it."""
    if "假" not in said.words or "撤" in said.words or "取消" in said.words:
        return None
    people = said.named() if re.search(NAME, said.text) else []
    if people and said.puts_a_question and _MAY_I_GRANT.search(said.words):
        return reading(Intent.QUERY_MISSING, branch=said.speaker.branch, name=people[0].name, duty="leave")
    if not people and knows_of_no_leave(said.words):
        return reading(Intent.QUERY_OWN, what="leave")
    return None


_NOT_HELD = phrase(f"{EVENT}[^，。我]{{0,10}}没有?(?:开|搞|办|组织)成?(?=$|[，。 ])")
_HELD_ALL_THE_SAME = phrase("改|挪|补|推|换|[登报记]|撤|谁|哪")


def not_held(said: Said) -> Reading | None:
    """10月16号那次学习没搞，怎么处理: of a day that is over nothing is moved or called off."""
    day = said.glance(Tense.PAST)
    if day is None or day >= said.today or not said.speaker.offices or len(list(said.values(EVENT))) > 2:
        return None
    if not said.has(_NOT_HELD) or _HELD_ALL_THE_SAME.search(said.words):
        return None
    return reading(Intent.OTHER, kind="not held", date=day, event=said.event_code()) if said.event() else None


def forgotten(text: str) -> str | None:
    """The question in 元旦学习补了没我忘了, as one about oneself."""
    rest = _FORGOT.sub("", text) if len(text) <= SHORT else text
    if rest == text or not _DONE_OR_NOT.search(rest):
        return None
    return rest if "我" in rest else f"我{rest}"
