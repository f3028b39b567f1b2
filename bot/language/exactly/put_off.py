"""下周一通知各支部交总结; 确认，明早八点发: when a notice is to go out is no part of its words [decision 140]."""

from dataclasses import replace
from datetime import date, timedelta

from bot.language.exactly.detours import Read
from bot.language.exactly.reminding import hour_of
from bot.language.intents import Intent, Reading, Understanding
from bot.language.marking.days import Tense
from bot.language.marking.marks import BRANCH, DAY, LENGTH, NAME, PART, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.nudging import WORDS

SEND_AT, NOW = "send_at", ""
"""The slot, as 2026-12-21 08:30, and what it holds where the notice is to go at once after all."""
UNSAID = "08:30"

MAY_BE_PUT_OFF = phrase("^.{2,16}?(?:通知|提醒|催|告诉|转告|说)|发(?:出去?|送)?[吧啊。]*$")
_WHEN = f"(?P<when>(?:{DAY}|{PART}|{TIME}|一早|一?上班后?|{LENGTH}[之以]?后){{1,3}})(?:的时候|左右)?"
_POLITELY = "(?:请|麻烦|那|你|[帮替给]我|记得|再|[等到在]){0,4}"
_TELLS = f"(?:发个?)?(?:通知|提醒|催|告诉|转告)(?!一?[下声]?[我俺]|[过了的])|[跟和给](?:{NAME}|{BRANCH}|大家)(?:说|发个?通知)"
_BEFORE_IT = phrase(f"{_POLITELY}{_WHEN}，?{_POLITELY}(?P<rest>(?:{_TELLS}).+)")
_SENDS = "(?:再|才|定时|准时)?(?:发(?:出去?|送)?|通知|催)"
_BEHIND_IT = phrase(
    f"(?P<rest>.*(?:通知|告诉|转告)[^：]+|.*：.+(?=[，。 ]这[条个]))[，。 ](?:这条|这个?通知)?{_POLITELY}{_WHEN}{_SENDS}[吧啊。]*"
)
"""Behind a colon it may be of the words themselves."""


def to_go_later(said: Said, read: Read) -> Understanding | None:
    """None where no moment to come is named for it, or it is no notice in somebody's words."""
    found = _BEFORE_IT.fullmatch(said.text) or _BEHIND_IT.fullmatch(said.text)
    if found is None or said.asks or not (moment := _moment(said.part(found["when"]))):
        return None
    rest = read(said.plain(found["rest"]))
    return at_that_time(rest, moment) if all(WORDS in one.slots for one in rest.readings) else None


def with_its_moment(said: Said, read: Understanding) -> Understanding:
    """明天催一下没补学的: a reminder of ours cannot wait, and its card says so."""
    found = _BEFORE_IT.fullmatch(said.text)
    is_ours = all(
        one.intent is Intent.NOTIFY and one.slots.get("what") != "remind_me" for one in read.readings
    )
    moment = _moment(said.part(found["when"])) if found and is_ours else NOW
    return at_that_time(read, moment) if moment else read


def at_that_time(read: Understanding, moment: str) -> Understanding:
    return replace(read, readings=tuple(sent_at(one, moment) for one in read.readings))


def sent_at(notice: Reading, moment: str) -> Reading:
    slots = {name: value for name, value in notice.slots.items() if name != SEND_AT}
    return Reading(notice.intent, {**slots, SEND_AT: moment} if moment else slots)


_YES = "(?:(?:确认|确定|可以|好的?|行|对的?|嗯+|内容没问题|没问题|不急|先?[别不]发|现在[别不]发|不过|但是?|那个?通知|这条|通知)[，。！ ]*){0,4}"
_TO_ANOTHER = phrase(
    f"{_YES}{_POLITELY}(?:(?:发送时间)?改[成到为]?|定[在到]|放到)?{_WHEN}{_POLITELY}{_SENDS}(?:就行|就好|也行)?[吧啊。]*"
)
_AT_ONCE = phrase(
    f"{_YES}(?:不用等了?，?|别等了，?|还是|那|就|改成)*(?:现在|马上|立即|立刻|今天)就?{_SENDS}了?[吧啊。]*"
)


def another_moment(said: Said) -> str | None:
    """Said of a notice that is not out yet; None where more than that is said."""
    if _AT_ONCE.fullmatch(said.words):
        return NOW
    found = _TO_ANOTHER.fullmatch(said.text)
    return (_moment(said.part(found["when"])) or None) if found else None


_THAT_NOTICE = f"(?:刚才|刚刚|之前|定时|定好?|{DAY}|{PART}|要?发|[我那这个条份的]){{0,8}}(?:通知|转告)"
_NOT_TO_GO = "(?:先|就)?(?:[不别]用?|不要)发(?:出去)?了?|取消[了掉]?|撤[回销了掉]+|删[了掉除]+|不要了"
_CALLED_OFF = phrase(
    f"(?:算了|那|请|麻烦|帮我|把|[，。 ])*(?:(?:取消|撤[回销掉]|删[掉除]){_THAT_NOTICE}|{_THAT_NOTICE}，?(?:{_NOT_TO_GO}))[吧啊了。]*"
)
_NOT_THAT = phrase(f"(?:算了|那|[，。 ])*(?:{_NOT_TO_GO}|算了)[吧啊。]*")


_MAY_BE_OF_ONE = phrase(
    "^.{0,20}(?:发(?:出去?|送)?(?:就[行好])?|取消|撤[回销掉]|删[掉除]?|算了|不要了|通知|转告)[吧啊了掉。]*$"
)


def may_be_of_one(text: str) -> bool:
    """A first look, before it is known whether a notice waits for its hour."""
    return _MAY_BE_OF_ONE.match(text) is not None


def calls_a_notice_off(said: Said) -> bool:
    return _CALLED_OFF.fullmatch(said.text) is not None


def day_named(said: Said) -> date | None:
    return said.glance(Tense.FUTURE)


def calls_it_off(said: Said) -> bool:
    """Whatever he has just been told of."""
    return _NOT_THAT.fullmatch(said.words) is not None


_BY_THE_DAY, _BY_THE_WEEK = phrase("[今明后]天|[今明][早晚]"), phrase("[本这下](?:周|星期)")


def misread_then(words: str, today: date, then: date) -> str:
    """The first word that means another day when it is read then; empty where there is none."""
    is_another_week = today.isocalendar()[:2] != then.isocalendar()[:2]
    found = (_BY_THE_DAY.search(words) if then != today else None) or (
        _BY_THE_WEEK.search(words) if is_another_week else None
    )
    return found[0] if found else ""


def _moment(when: Said) -> str:
    """NOW where it is not to come."""
    length, day, hour = when.length(), when.glance(Tense.FUTURE), hour_of(when)
    if length is not None and length.minutes and not length.days:
        return f"{when.at + timedelta(minutes=length.minutes):%Y-%m-%d %H:%M}"
    day = day or when.today + timedelta(days=(length.days or 0) if length else 0)
    moment = f"{day} {hour or UNSAID}"
    return moment if moment > f"{when.at:%Y-%m-%d %H:%M}" and (hour or day > when.today) else NOW
