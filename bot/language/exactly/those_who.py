"""谁已经补了, 提醒二组没做志愿服务的: people told by what they have done, or not [decision 63].

The question is no deed of the speaker's, and the condition no text to be sent.
"""

from collections.abc import Callable

from bot.domain.permissions import OVERSEEING
from bot.language.intents import WRITES, Intent, Reading, Understanding
from bot.language.marking.branches import ALL, OWN
from bot.language.marking.days import Tense
from bot.language.marking.marks import BRANCH
from bot.language.marking.said import Said, reading
from bot.language.phrase import phrase

_DUTIES = {
    "make_up": phrase("补[学课了完]"),
    "volunteering": phrase("志愿"),
    "hours": phrase("学时"),
    "talk": phrase("谈[心话过]"),
    "pledge": phrase("[承践评]诺"),
    "dues": phrase("交党费"),
}
_ALL_BUT = phrase("除|[以之]外")
_OF_THE_YEAR = ("volunteering", "hours", "talk")
_URGED = phrase(
    "(?:[请你]|帮我|麻烦)*(?:提醒|催)一?[下催]?(?!我(?![们组]))(?=[^，。：]*(?:[没未]|不[够满足]|[逾超过]期))[^，。：]{2,18}的(?:同志|人|党员)?们?[吧。]*"
)
_NAMED_FIRST = phrase(
    "(?=[^，。：,]*(?:[没未]|不[够满足]))[^，。：,]{2,14}的(?:[那这]?[几两三四五六七八九十0-9]+[位个名])?(?:同志|人|党员)?们?[，, ]?"
    "(?:[请你都]|帮我|麻烦|分别|挨个)*(?:提醒|催)一?[下催]?(?:本人|他们)?(?:[，,][^，。,别不]{0,6}补[足上齐够])?[吧。]*"
)
"""学时不够的五位同志，请分别提醒本人"""
_WHO_IS_THERE = phrase("(?:今天|现在)?都?(?:谁[到来]|(?:已经?)?签到的有(?:谁|哪些人))了?[呀啊？。]*")
_TOO_LATE = phrase("补[学课][^，。]{0,2}[逾超过]了?期")
_ASKS_WHO = phrase("谁|哪些|哪几|有没有|名单")
_NEITHER = phrase("没请假[也又还]?没(?:签到|[来到])的?(?:有|是)")
_THIS_WEEKS_LEAVE = phrase("[这本]个?(?:周|星期)都?有?谁请假")
_NOT_YET = phrase("[没未欠差缺]|[逾超过]了?期|不[够满到]|[了齐完][吗么没]")
_WHO = "谁|哪些人?|哪几[个位]|几个人?|多少人|名单"
_DEED = "补|签|[到来交写谈评做满]|参加"
_HAVE_DONE = phrase(
    f"(?:{_WHO})都?(?:已经?)?(?:{_DEED})[^，。]{{0,3}}[了过]|已经?[^，。]{{0,4}}(?:{_DEED}).*(?:{_WHO})|(?:[到来]了|完成的|(?<![不没未])达标的|(?<![不没未])满.次的)有?(?:{_WHO})"
)
LONGEST = 36


def asks_who_has(words: str) -> bool:
    """谁已经补了: and not who has not."""
    return _HAVE_DONE.search(words) is not None and not _NOT_YET.search(words)


def those_who(text: str, read: Understanding, whole: Callable[[str], Said]) -> Understanding | None:
    """None where the words are none of these, or have been read so already."""
    if len(text) > LONGEST or len(read.readings) != 1 or read.readings[0].intent is Intent.REFUSE_SECRET:
        return None
    duty = next((code for code, words in _DUTIES.items() if words.search(text)), None)
    if duty not in (None, "pledge") and (_URGED.fullmatch(text) or _NAMED_FIRST.fullmatch(text)):
        said = whole(text)
        oversees = said.speaker.roles & OVERSEEING and not said.known() and not _ALL_BUT.search(text)
        where = said.first(BRANCH) or (None if said.speaker.offices else ALL)
        if oversees and duty in _OF_THE_YEAR and where not in (None, OWN):
            named = [one for one in said.values(BRANCH) if one not in (ALL, OWN)]
            return Understanding((reading(Intent.NOTIFY, what=duty, branch=where, branches=named or None),))
        is_plain = (
            said.speaker.offices
            and not said.speaker.roles
            and not said.known()
            and said.branch_name(default=False) is None
        )
        return Understanding((Reading(Intent.NOTIFY, {"what": duty}),)) if is_plain else None
    first = read.readings[0]
    mistaken = first.intent in WRITES or first.intent in (Intent.OTHER, Intent.QUERY_ITEMS)
    if first.intent is Intent.QUERY_MISSING and duty in ("make_up", "pledge") and asks_who_has(text):
        return Understanding((Reading(first.intent, {**first.slots, "duty": duty}),))
    mistaken = mistaken and duty != "dues"
    of_a_duty = (
        duty and mistaken and (asks_who_has(text) or (_TOO_LATE.search(text) and _ASKS_WHO.search(text)))
    )
    of_leave = _THIS_WEEKS_LEAVE.search(text)
    if not (of_a_duty or of_leave or _WHO_IS_THERE.fullmatch(text) or _NEITHER.match(text)):
        return None
    said = whole(text).aside()
    if of_a_duty and _SPEAKS_OF_HIMSELF.search(text):
        return None
    if said.branch_name() == ALL and not of_a_duty:
        return None
    return Understanding(
        (
            reading(
                Intent.QUERY_MISSING,
                branch=said.branch_name(),
                duty="leave" if of_leave else duty,
                group=said.group(),
                period=said.span(Tense.FUTURE) if of_leave else None,
            ),
        )
    )


_SPEAKS_OF_HIMSELF = phrase("我(?![们组])|[，。].")
