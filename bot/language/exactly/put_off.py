"""下周一通知各支部交总结; 确认，明早八点发: when a notice is to go out is no part of its words [decision 140]."""

import re
from dataclasses import replace
from datetime import date, timedelta

from bot.language.exactly.detours import Read
from bot.language.exactly.reminding import hour_of
from bot.language.intents import WRITES, Intent, Reading, Understanding
from bot.language.marking.days import Tense
from bot.language.marking.marks import BRANCH, DAY, EVENT, LENGTH, NAME, PART, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.nudging import SEND_AT, WORDS

NOW = ""
"""The moment of a notice that is to go at once."""
UNSAID = "08:30"
NOT_OUT = "not_out"
"""The matter of a notice that waits for its hour."""
CALLS_OFF = "取消这条通知"
"""What he is told to say."""

MAY_BE_PUT_OFF = phrase("^.{2,16}?(?:通知|提醒|催|告诉|转告|说)|发(?:出去?|送)?[吧啊。]*$")
_WHEN = f"(?P<when>(?:{DAY}|{PART}|{TIME}|一早|一?上班后?|{LENGTH}[之以]?后){{1,3}})(?:的时候|左右)?"
_POLITELY = "(?:请|麻烦|那|你|[帮替给]我|记得|再|[等到在于]){0,4}"
_TELLS = f"(?:发个?)?(?:通知|提醒|催|告诉|转告)(?!一?[下声]?[我俺]|[过了的])|[跟和给](?:{NAME}|{BRANCH}|大家)(?:说|发个?通知)"
_BEFORE_IT = phrase(f"{_POLITELY}{_WHEN}，?{_POLITELY}(?P<rest>(?:{_TELLS}).+)")
_SENDS = "(?:再|才|定时|准时)?(?:发(?:出去?|送)?|通知|催)"
_BEHIND_IT = phrase(
    f"(?P<rest>.*(?:通知|告诉|转告).+)[，。 ](?:这条|这个?通知|定时){_POLITELY}{_WHEN}{_SENDS}[吧啊。]*"
)
"""Without 这条 it may be of whatever the words speak of: 徽章到了，明天发."""


def with_its_moment(said: Said, usual: Understanding, read: Read) -> Understanding:
    """Somebody's own words wait for it; a reminder of ours cannot, and its card says so. A deed stays a deed."""
    found = _BEFORE_IT.fullmatch(said.text) or _BEHIND_IT.fullmatch(said.text)
    if found and (words := _of_another_time(said, found)) and (moment := _moment(said.part(found["when"]))):
        as_they_are = read(words)
        return at_that_time(as_they_are, moment) if WORDS in as_they_are.readings[0].slots else usual
    is_a_deed = usual.asked is None and any(one.intent in WRITES - {Intent.NOTIFY} for one in usual.readings)
    if found is None or said.asks or is_a_deed or not (moment := _moment(said.part(found["when"]))):
        return usual
    rest = usual if re.search(EVENT, found["rest"]) else read(said.plain(found["rest"]))
    if all(WORDS in one.slots for one in rest.readings):
        return at_that_time(rest, moment)
    is_ours = all(
        one.intent is Intent.NOTIFY and one.slots.get("what") != "remind_me" for one in usual.readings
    )
    return at_that_time(usual, moment) if is_ours else usual


_TO_WHOM = phrase(
    f"(?P<whom>通知(?:大家|支委(?!会)|全体党员))，?(?P<words>(?!.*(?:取消|[改挪推]|不[开学上]))(?:{DAY}|{PART})[^：]*{EVENT}[^：]*)"
)


def _of_another_time(said: Said, found: re.Match[str]) -> str:
    """明天早上8点通知大家下午学习带笔记本: the hour is not that of the meeting, and the words go as they are."""
    told = _TO_WHOM.fullmatch(found["rest"]) if re.search(TIME, found["when"]) and not said.asks else None
    return said.marks.plain(f"{told['whom']}：{told['words']}") if told and said.speaker.offices else ""


def at_that_time(read: Understanding, moment: str) -> Understanding:
    return replace(read, readings=tuple(sent_at(one, moment) for one in read.readings))


def sent_at(notice: Reading, moment: str) -> Reading:
    slots = {name: value for name, value in notice.slots.items() if name != SEND_AT}
    return Reading(notice.intent, {**slots, SEND_AT: moment} if moment else slots)


_YES = "(?:(?:确认|确定|可以|好的?|行|对的?|嗯+|内容没问题|没问题|不急|先?[别不]发|现在[别不]发|不过|但是?|不对|说错了)[，。！ ]*){0,4}"
_THAT_NOTICE = f"(?:(?:刚才|刚刚|之前|定时|定好?|{DAY}|{PART}|要?发|[我那这个条份的]){{0,8}}(?:通知|转告)|这条|这个提醒|{DAY}的(?=不))"
_TO_ANOTHER = phrase(
    f"{_YES}把?{_THAT_NOTICE}?，?{_POLITELY}(?:(?:发送时间)?改[成到为]?|[定放][在到]|(?:推迟|提前|挪)到|是)?{_WHEN}{_POLITELY}(?P<sends>{_SENDS})?(?:就行|就好|也行)?[吧啊。]*"
)
_NAMED_FIRST = phrase(f"^把?{_THAT_NOTICE}，?")
_AT_ONCE = phrase(
    f"{_YES}(?:不用等了?，?|别等了，?|还是|那|就|改成)*(?:现在|马上|立即|立刻|今天)就?{_SENDS}了?[吧啊。]*"
)


def another_moment(said: Said, was: str, words: str) -> str | None:
    """Said of a notice in these `words` that `was` to go at some moment, or NOW. None where more is said, or it may be of its words."""
    if _AT_ONCE.fullmatch(said.marks.plain(_NAMED_FIRST.sub("", said.text))):
        return NOW
    found = _TO_ANOTHER.fullmatch(said.text)
    if found is None or (_HAS_A_TIME.search(words) and (not found["sends"] or _IS_HANDED_OUT.search(words))):
        return None
    return (_moment(said.part(found["when"]), was) or None) if found["sends"] or was else None


_IS_HANDED_OUT = phrase("发[放出]?(?:$|[，。 ])")
_HAS_A_TIME = phrase("[今明后]天|[周期拜][一二三四五六日]|[0-9一二三四五六七八九十两][号日点:]|[上下]午")
_NOT_TO_GO = "(?:先|就)?(?:[不别]用?|不要)(?:发(?:出去)?|(?:通知|告诉|转告)(?:[他她]们?|大家)?|提醒(?:[他她]们?|大家))了|别发|取消[了掉]?|撤[回销了掉]+|删[了掉除]+|不要了"
_LEADS_IN = "(?:算了|那|请|麻烦|帮我|把|[，。 ])*"
_CALLED_OFF = tuple(
    phrase(f"{_LEADS_IN}(?:{words})[吧啊了。]*")
    for words in (
        f"(?:取消|撤[回销掉]|删[掉除]){_THAT_NOTICE}",
        f"{_THAT_NOTICE}，?(?:{_NOT_TO_GO})",
        _NOT_TO_GO,
    )
)
_MAY_BE_OF_ONE = phrase(
    "^(?=.{0,24}$).*(?:发|取消|撤|删|算了|更正|补充|不用了|不要了|不对|错了|改|通知|不[用要](?:告诉|转告|提醒)|加一句)"
)


def may_be_of_one(text: str) -> bool:
    """A first look, before it is known whether a notice waits for its hour."""
    return _MAY_BE_OF_ONE.match(text) is not None


def calls_it_off(said: Said) -> bool:
    return any(one.fullmatch(said.text) for one in _CALLED_OFF)


def is_as_he_was_told(said: Said) -> bool:
    return CALLS_OFF in said.words


_BY_ITS_DAY = phrase(f"({DAY})(?:{PART}|发|[的那个条])+(?:通知|不用?发)")
_NAMED = phrase("(?:[的个条]|^|取消|撤[回销])通知(?!.{0,2}(?:他们|大家|各))")


def names_one(said: Said) -> bool:
    return said.has(_NAMED)


_OF_SENDING = phrase(
    f"(?:[不别]用?|不要)(?:发|通知)了|^改[成到](?:{DAY}|{PART}|{TIME})+发|(?:取消|撤[回销]|删[掉除])[^，。]{{0,8}}通知|通知(?:取消|撤|改[成到]|发了[吗没])"
)
_A_MEETING = phrase(f"{EVENT}|会(?![儿不])")


def speaks_of_sending(said: Said) -> bool:
    """Whatever else it says; not where a meeting is named."""
    return said.has(_OF_SENDING) and not names_a_meeting(said)


def names_a_meeting(said: Said) -> bool:
    return said.has(_A_MEETING)


def its_day(said: Said) -> date | None:
    """周一的通知"""
    found = _BY_ITS_DAY.search(said.text)
    return said.part(found[1]).glance(Tense.FUTURE) if found else None


_BY_THE_DAY, _BY_THE_WEEK = phrase("[今明后]天|[今明][早晚]"), phrase("[本这下](?:周|星期)")


def misread_then(words: str, today: date, then: date) -> str:
    """The first word that means another day when it is read then; empty where there is none."""
    is_another_week = today.isocalendar()[:2] != then.isocalendar()[:2]
    found = (_BY_THE_DAY.search(words) if then != today else None) or (
        _BY_THE_WEEK.search(words) if is_another_week else None
    )
    return found[0] if found else ""


def _moment(when: Said, was: str = NOW) -> str:
    """NOW where it is not to come. A day or an hour that is not said stays as it `was`."""
    length, day, hour = when.length(), when.glance(Tense.FUTURE), hour_of(when)
    if length is not None and length.minutes and not length.days:
        return f"{when.at + timedelta(minutes=length.minutes):%Y-%m-%d %H:%M}"
    if length is not None and length.days:
        day = when.today + timedelta(days=length.days)
    its_own_day, _, its_own_hour = was.partition(" ")
    moment = f"{day or its_own_day or when.today} {hour or its_own_hour or UNSAID}"
    return moment if moment > f"{when.at:%Y-%m-%d %H:%M}" and (hour or was or day != when.today) else NOW
