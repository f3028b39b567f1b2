"""21到23; 明天一天就行了下周我姐过来: the part of an answer that gives what was asked for, in words that are known [decision 96]."""

import re
from datetime import date

from bot.language.cards.choosing import wanted
from bot.language.intents import Intent, Reading, Waiting
from bot.language.marking import away
from bot.language.marking.days import Tense
from bot.language.marking.marks import BRANCH, DAY, EVENT, ITEM, LENGTH, NAME, NUMBER, PART, PERIOD, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.nudging import WORDS
from bot.language.slots.restating import OFF
from bot.language.text.misheard import LAST_DAY

_LEAD = "(?:[嗯哦啊呃那个就是先请，。… ]|当然|时间|日期|我想想|放[到在]|定在|改到)*"
_WHEN = f"{PERIOD}?{DAY}(?:(?:到|至|[-~和、]){DAY})?(?:{PART}|{TIME}|[，的]|那[天个])*{EVENT}?"
_GIVES = {
    "date": phrase(f"{_LEAD}(?P<core>{_WHEN})(?P<rest>.*)"),
    "minutes": phrase(f"{_LEAD}(?:也就|大概|差不多|学了)*(?P<core>{LENGTH})(?P<rest>.*)"),
    "branch": phrase(f"{_LEAD}(?P<core>{BRANCH}(?:[、和跟]{BRANCH})*)(?P<rest>.*)"),
    "name": phrase(f"{_LEAD}[跟和找给]?(?P<core>{NAME}(?:[、和跟]{NAME})*)(?P<rest>[呀啊哈的。]*(?:，.*)?)"),
}
_IS_NO_REMARK = phrase(f"[不没别改换]|算了|提醒|[帮给]我|[吗？]|{DAY}|{BRANCH}|{EVENT}|{NAME}")
_FIGURES = "[0-9]{1,2}|[二三]?十[一二三四五六七八九]?"
_A_BARE_DAY = phrase(f"(?<![0-9.:月第十二三周期拜])({_FIGURES})(?=$|[，。 吧啊哈呀]|[到至][0-9十二三])")
_A_BARE_STRETCH = phrase(f"[， ]{NUMBER}[到至]{NUMBER}。?$")
_FROM_THERE_AND_BACK = phrase(
    f"{_LEAD}({DAY})(?:{PART}|就)*(?:走|出发|去)[，。 ]*({DAY})(?:{PART}|[才能])*回.*"
)
_FIRST_DAYS = phrase(
    "(下|[本这])个?(?:周|星期|礼拜)的?(?:[前头](?P<first>[两二三四])|后(?P<last>[两二三]))天"
)
_THIS_WEEKS = phrase(
    "(?:就|是)*(?:(?:这个?|本)(?:周|星期|礼拜)的?这?[回次]?|最近的?[那这]一?[次回]|这一?[次回])[的啊吧。]*"
)
_WORKDAYS = "一二三四五"


def respelled(said: Said, waits: Waiting) -> str:
    """Days in the words in which they are read rightly; empty where they stand so already."""
    if "date" not in wanted(waits.question):
        return ""
    if there := _FROM_THERE_AND_BACK.fullmatch(said.text):
        return said.marks.plain(f"{there[1]}到{there[2]}")
    if (some := _FIRST_DAYS.search(said.words)) and "也" not in said.words:
        many = "两三四".find((some["first"] or some["last"]).replace("二", "两")) + 2
        days = _WORKDAYS[:many] if some["first"] else _WORKDAYS[-many:]
        return said.words.replace(some[0], f"{some[1]}周{days[0]}到{some[1]}周{days[-1]}")
    if _THIS_WEEKS.fullmatch(said.words) and waits.choices and re.match("[0-9]+月", waits.choices[0].label):
        return waits.choices[0].label if waits.readings[0].intent is Intent.LEAVE else ""
    numbers = list(said.values(NUMBER))
    may_be_days = numbers and all(max(len(waits.choices), 6) < one <= LAST_DAY for one in numbers)
    begins_so = re.match(f"{_LEAD}{NUMBER}", said.text) is not None and not said.names_a_day()
    is_of_days = may_be_days and (begins_so or said.has(_A_BARE_STRETCH))
    return _A_BARE_DAY.sub(r"\1号", said.words) if is_of_days else ""


def core(said: Said, waits: Waiting) -> str:
    """What it begins with, where that is what was asked for and the rest is a remark; else empty."""
    asked = ["name"] if "哪几位同志谈" in waits.question else wanted(waits.question)[:1]
    ways = (_GIVES[slot] for slot in asked if slot in _GIVES)
    found = next(filter(None, (way.fullmatch(said.text) for way in ways)), None)
    return (
        said.marks.plain(found["core"]).strip("，")
        if found and _is_a_remark(said.part(found["rest"]))
        else ""
    )


_SETS_IT_APART = phrase(f"[啊呀哈呗吧嘛噻的。]*(?:$|[，。 ])|{LENGTH}?就行|都有")


def _is_a_remark(rest: Said) -> bool:
    """Behind a pause, or a reason; 明天再说 and 明天我参加 are sentences of their own."""
    is_apart = _SETS_IT_APART.match(rest.text) or away.reason(rest.words)
    return bool(is_apart) and not rest.has(_IS_NO_REMARK)


_TAKES_OFF = phrase(f"(?:那?就)?扣[他她]?们?(?:(?P<points>{NUMBER})分?|半分)[吧啊。]*")


def points_taken_off(said: Said, waits: Waiting) -> Reading | None:
    """扣半分, where it was asked how many points: those are not what is left."""
    found = _TAKES_OFF.fullmatch(said.text) if "points" in wanted(waits.question) else None
    if found is None or len(waits.readings) != 1:
        return None
    points = float(said.marks.value(found["points"])) if found["points"] else 0.5
    return Reading(Intent.GRADE, {**waits.readings[0].slots, "points": points, OFF: True})


_NAMES_WHICH = phrase(
    f"{_LEAD}(?:{BRANCH}|{DAY}|{ITEM})(?:的|那[条个俩]|那?{NUMBER}[条个])*(?:都[批准]?了?)?[啊哈吧。]*(?:，[补改修][上好]了)?。?"
)


def only_names_which(said: Said) -> bool:
    """九支部那条, 明天那俩都批; and no 九支部的驳回."""
    return _NAMES_WHICH.fullmatch(said.text) is not None


def whom_to_tell(said: Said, waits: Waiting) -> Reading | None:
    """The words that wait for a name, with it."""
    word, people = waits.readings[0], said.known()
    lacks_one = WORDS in word.slots and bool(waits.name_into) and "names" not in word.slots
    if not lacks_one or not people or said.speaker in people or not core(said, waits):
        return None
    return Reading(word.intent, {**word.slots, "names": [one.name for one in people]})


_A_NEAR_DAY = phrase("[今明后]天(?:那[个条]|的)。?")


def only_a_near_day(said: Said) -> date | None:
    """今天的, where the choices begin with their dates."""
    return said.glance(Tense.FUTURE) if _A_NEAR_DAY.fullmatch(said.words) else None
