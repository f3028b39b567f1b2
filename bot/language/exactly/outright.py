"""我能投票不; 五星是哪几个: short questions that resemble many others, and are one by who asks them."""

from bot.domain.people import Status
from bot.language.intents import WRITES, Intent, Reading, Understanding
from bot.language.marking.branches import ALL
from bot.language.marking.numbers import small
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase

_MAY_VOTE = phrase("我(?:能|可以|要|用|有|没)[^，。]{0,4}(?:投票|表决|举手)|举手.*我(?:能|可以)举")
_WHO_MUST_MAKE_UP = phrase(
    "(?:现在|目前|我们支部|都|还|有)*(?:谁|哪些人|哪几个人?)还?(?:需?要|得|该)补[学课][啊呀的？]*"
)
_APPLIED_FOR = phrase("申报[的了]是?几颗?星")
_ENDS_TODAY = phrase("过了今天[^，。]{0,4}(?:不了|来不及|不[行能])|今天必须[办做]的")
_HOW_MANY_VISITED = phrase("(?:检查|督查)[^，。]{0,3}查了(?:几|多少)[个家]")
_THE_RATING = phrase(
    "^[^，。]{0,4}(?:启动|开始|开展)[^，。]{0,8}(?:星级评定|评星)(?:工作)?[吧。]*$|(?:星级评定|评星)的?(?:初步)?(?:方案|建议名单)"
)
_REQUESTS_FOR_TIME = phrase("(?:[几多]少?[份个条项]|哪些|有没有)[^，。]{0,2}延期的?申请")
_WHO_HAS_STARS = phrase(
    "(?:去年|今年)?([一二三四五])星(?:级|支部|的)*(?:都?是|有)哪[几些0-9一二三四五六七八九]个?(?:支部|家)?[啊呀？。]*"
)


def asked_outright(said: Said, understanding: Understanding) -> Understanding | None:
    first = understanding.readings[0]
    if said.speaker.roles and _THE_RATING.search(said.words) and first.intent is not Intent.EXPORT:
        return Understanding((reading(Intent.QUERY_RULE, what="results"),))
    if first.intent in WRITES:
        return None
    meant = _of_the_organ(said, first) if said.speaker.roles else _of_a_branch(said)
    return Understanding((meant,)) if meant is not None else None


def _of_a_branch(said: Said) -> Reading | None:
    is_of_himself = said.speaker.status is Status.PROBATIONARY and said.event() is None
    if is_of_himself and (said.puts_a_question or "举不" in said.words) and _MAY_VOTE.search(said.words):
        return reading(Intent.QUERY_RULE, what="probationary_rights")
    if said.speaker.offices and _WHO_MUST_MAKE_UP.fullmatch(said.words):
        return reading(Intent.QUERY_MISSING, duty="make_up")
    if _APPLIED_FOR.search(said.words) and said.branch_name(default=False) is None:
        return reading(Intent.QUERY_RULE, what="applying")
    return reading(Intent.QUERY_TODO) if _ENDS_TODAY.search(said.words) else None


def _of_the_organ(said: Said, first: Reading) -> Reading | None:
    if first.intent is Intent.QUERY_MISSING and _HOW_MANY_VISITED.search(said.words):
        return Reading(first.intent, {**first.slots, "duty": "inspection"})
    if _REQUESTS_FOR_TIME.search(said.words) and said.branch_name(default=False) is None:
        return reading(Intent.QUERY_ITEMS, branch=ALL, state="extension")
    is_of_all = first.intent is Intent.QUERY_GAP and first.slots.get("branch") == ALL
    if is_of_all and "star" in first.slots and "哪" in said.words and "差" not in said.words:
        return reading(Intent.QUERY_RANKING, star=first.slots["star"], year=said.year())
    stars = _WHO_HAS_STARS.fullmatch(said.words)
    return reading(Intent.QUERY_RANKING, star=small(stars[1]), year=said.year()) if stars else None
