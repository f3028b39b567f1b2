"""书记跟高翔谈过几次, 最近一次志愿服务是哪天, 每个月都必须开吗: questions that sound like another one, or like a report."""

from bot.domain.permissions import OVERSEEING
from bot.language.exactly.gist_slots import named_beside
from bot.language.exactly.gists import GIST, GISTS
from bot.language.intents import WRITES, Intent, Reading, Understanding
from bot.language.marking.cues import Cue
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase

_WHO_LACKS = phrase("[没未差缺欠剩漏]|不[满够足到]|够[了不没]|达标|完成")
_ASKS_BACK = phrase(
    "几[次回个月号时]|多少|哪[天些几次]|[啥么]时候|几个?(?:小时|钟头)|[跟和找]谁|谁去|都有谁|人次"
)
_OF_A_TALK = phrase("谈[心话]?过(?:几|多少)|[啥么]时候|哪天|几月")
_APPLIED_FOR = phrase("(?<![通汇上])报了?[一二三四五]星")
_PLACES = phrase("能评几[个家]五星|五星.{0,6}名额|名额.{0,6}五星")
_AS_WHAT = phrase("请假还是缺|缺[席勤]还是请假")
_HOW_OFTEN = phrase(
    "每[个一]?(?:月|季度?|周|年|礼拜|星期).{0,6}[开上搞学办]|多久|隔好?多|至少.{0,4}几[次回]|[一每]年.{0,6}几[次回]"
)


def looked_back_on(said: Said, read: Understanding) -> Understanding | None:
    """None where it is as it was read."""
    one, *others = read.readings
    gist = _meant(said, one) if not others and GIST not in one.slots else None
    if (
        not others
        and said.speaker.roles & OVERSEEING
        and one.intent not in WRITES
        and _PLACES.search(said.words)
    ):
        gist = "star_counts"
    if gist is None:
        return None
    intent, slots = GISTS[gist]
    return Understanding((reading(intent, **named_beside(gist, said), **slots, **{GIST: gist}),))


def _meant(said: Said, one: Reading) -> str | None:
    if one.intent is Intent.LOG_TALK:
        return "talked" if said.has(_OF_A_TALK) else None
    if one.intent is Intent.QUERY_RANKING:
        return "applications" if said.speaker.roles and _APPLIED_FOR.search(said.words) else None
    if "name" in one.slots and "period" not in one.slots and _AS_WHAT.search(said.words):
        return "colleague_year" if one.intent is Intent.QUERY_MISSING else None
    if one.intent is Intent.QUERY_RULE:
        is_plain = "what" not in one.slots and "indicator" not in one.slots and said.event_code()
        return "frequency" if is_plain and _HOW_OFTEN.search(said.words) else None
    asks_back = _ASKS_BACK.search(said.words) and not _WHO_LACKS.search(said.words)
    if asks_back and one.intent not in WRITES and said.says(Cue.OF_SERVICES) and said.known():
        return "served"
    of_one_branch = one.intent is Intent.QUERY_MISSING and asks_back and not said.speaker.roles
    return (
        {"talk": "talked", "volunteering": "served"}.get(one.slots.get("duty", "")) if of_one_branch else None
    )
