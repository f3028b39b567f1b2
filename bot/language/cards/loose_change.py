"""好，推到下周二; 要不在图书室上吧; 单发高翔得了: one change to a card, put into the plainest words for it [decision 198].

Only the wording is changed here. What the plain words do to the card is decided where it always is.
"""

import re
from collections.abc import Iterator
from datetime import date, timedelta

from bot.language.cards.drafting.values import A_DAY, AN_HOUR, Marked, Particular, in_place_of
from bot.language.cards.other_facts import A_PLACE, SHIFT
from bot.language.intents import Intent, Reading
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY, EVENT, NAME, NUMBER, PART, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.slots.nudging import WORDS

LONGEST = 24
_WELL = "(?>(?:[好行嗯对哦中][的吧]?|[，。 ]|可以|要得|不对|[说写记弄搞]错人?了|要不然?|不如|干脆|还是|那|就|把|[不别莫](?:取消|撤)了?)*)"
_RATHER = "(?:更好|比较好|更?合适|才对|就[行好成中]了?|[好得算]了|好|[吧呗嘛哈啊了])+。?"
_END = f"(?:{_RATHER}|。)?"
_SET = "(?:[改换挪推调放定弄搞记写排延缓搁][成为到在至]?|(?:顺延|提前|推迟|延后|放宽|宽限)[到至])"
_DO_IT = "(?:[交报开上学办]|报送|上报|截止)?"

_WHEN = phrase(
    f"{_WELL}(?:时间|日期|日子|期限|截止(?:时间|日期)?)?{_WELL}(?P<set>{_SET})?(?=[^之前])"
    f"(?P<day>{DAY})?(?P<hour>(?:{PART}|{TIME})*)(?P<by>之?前)?(?P<do>{_DO_IT})(?(set){_END}|{_RATHER})"
)
_SHIFTED = phrase(f"{_WELL}(?P<shift>(?:往后(?=顺延))?{SHIFT}){_DO_IT}{_END}")
_ITS_DAY = phrase(f"(?P<day>{DAY})(?P<hour>(?:{PART}|{TIME})*)")

_TO = f"(?P<it>(?:{NAME}[、和]?)+)"
_RATHER_TO = "(?:[单光只]独?(?:发给?|通知|告诉)|(?<=还是)(?:发给?|通知|[跟和]))"
_TELL = f"(?:[说讲](?:一|{NUMBER})?[声下]?)"
_OF_A_MEETING = frozenset({Intent.PLAN_MEETING, Intent.MOVE_MEETING, Intent.LOG_MEETING})
_IN_OTHER_WORDS = tuple(
    (frozenset(deeds), phrase(f"{_WELL}(?:{words}){_END}"), plainly)
    for deeds, words, plainly in (
        (_OF_A_MEETING, f"(?:地[点方])?(?:{_SET}|在|去)(?P<it>{A_PLACE}){_DO_IT}", "地点改成{}"),
        ({Intent.LOG_MEETING, Intent.PLAN_MEETING}, f"[记写算弄搞][成作](?P<it>{EVENT})", "改成{}"),
        ({Intent.LOG_MEETING}, f"请假的?人?(?:[改换][成为]?|是)(?P<it>{NAME})", "说错了，是{}请假"),
        ({Intent.LOG_MEETING}, f"是?(?P<it>{NAME})请的假", "说错了，是{}请假"),
        ({Intent.NOTIFY}, f"{_RATHER_TO}{_TO}{_TELL}?", "只发给{}"),
        ({Intent.NOTIFY}, f"{_RATHER_TO}(?P<it>(?:组织|宣传|纪检)委员){_TELL}?", "发给{}"),
        ({Intent.NOTIFY}, f"(?:也|顺便|再)[跟和给]{_TO}也?{_TELL}", "也发给{}"),
        ({Intent.ADD_FINDING}, "再?[加补添]上(?P<it>(?:缺|没有?|无|未)[^，。]{2,12}?)", "补充一下，{}"),
        ({Intent.ADD_FINDING}, f"支部(?:[改换][成为]?|是)(?P<it>第?{NUMBER})", "改成{}支部"),
        ({Intent.ADD_FINDING}, "(?<=要不)改成(?P<it>[一-鿿]{0,10}[不未缺没无][一-鿿]{1,8}?)", "问题改成{}"),
        ({Intent.NOTIFY}, "还[要得]?[加写补]上(?P<it>[请带要别不记][一-鿿]{2,12}?)", "再加一句：{}"),
        (
            {Intent.NOTIFY},
            "(?P<it>还[要得](?![发通告提确改我等]|[加写补]上|.*(?:啥|什么|多久|[吗么不没]$))[一-鿿]{3,12}?)",
            "再加一句：{}",
        ),
        ({Intent.LOG_DUES}, f"(?:除了|[就只还]差)(?P<it>(?:{NAME}[、和]?)+)", "{}还没交"),
    )
)
_ANOTHER_LECTURER = phrase(
    f"{_WELL}(?:(?:讲课的?)?人[改换][成为]?(?P<it>{NAME})|{NAME}(?:没空|有事|[来讲去]不了|要?出差了?|要?开庭)，[让由换]?(?P<he>{NAME})(?:顶上?|替[他她]?|来))讲?{_END}"
)
_ANOTHER_ROOM = phrase(f"{_WELL}(?:地[点方]|房间)?[改换挪调][到在去](?P<it>[1-9][0-9]{{2,3}}){_END}")
"""改到24吧 is a day."""


def in_plain_words(said: Said, card: Reading, marked: Marked) -> str:
    """Empty where the words are no such change, or are the plainest already."""
    if said.asks or len(said.text) > LONGEST:
        return ""
    plainly = _another_time(said, card, marked) or next(_another_fact(said, card), "")
    return plainly if plainly != said.words.rstrip("。") else ""


def shifts_it(said: Said) -> bool:
    """好，再往后推一天: whatever comes of that, it is not the day on the card that he wants."""
    return _SHIFTED.fullmatch(said.text) is not None


def _another_fact(said: Said, card: Reading) -> Iterator[str]:
    if "lecturer" in card.slots and (found := _ANOTHER_LECTURER.fullmatch(said.text)):
        yield f"主讲改成{said.marks.plain(found['it'] or found['he'])}"
    if card.intent in _OF_A_MEETING and (found := _ANOTHER_ROOM.fullmatch(said.words)):
        yield f"房间改成{found['it']}"
    for deeds, words, plainly in _IN_OTHER_WORDS:
        if card.intent in deeds and (found := words.fullmatch(said.text)):
            yield plainly.format(said.marks.plain(found["it"]))


def _another_time(said: Said, card: Reading, marked: Marked) -> str:
    shifted, when = _SHIFTED.fullmatch(said.text), _WHEN.fullmatch(said.text)
    days = (said.marks.value(shifted["by"]).days or 0) * (-1 if shifted["sooner"] else 1) if shifted else 0
    day, hour = (said.marks.plain(when[one] or "") if when else "" for one in ("day", "hour"))
    day = "" if day == "当天" else day
    if WORDS in card.slots:
        by = "前" if when and when["by"] else ""
        return _in_its_words(marked(card.slots[WORDS]), days, day, hour, by) if days or day or hour else ""
    if card.intent is Intent.CANCEL_MEETING:
        # a day alone may tell which meeting he means, or when he will decide
        is_moved = "date" in card.slots and (days or (when and (when["set"] or when["do"]) and (day or hour)))
        return f"改到{day or _later(date.fromisoformat(card.slots['date']), days)}{hour}" if is_moved else ""
    if shifted:
        return said.marks.plain(shifted["shift"]).replace("往后顺延", "顺延")
    is_of_one_day = card.intent in _OF_A_MEETING | {Intent.LOG_ACTIVITY}
    return f"改成{day}{hour}" if is_of_one_day and when and when["set"] and day else ""


def _in_its_words(notice: Said, days: int, day: str, hour: str, by: str) -> str:
    """Of a notice that names one day. What is not said again stays: its week, its month, its hour."""
    its = list(_ITS_DAY.finditer(notice.text))
    if len(its) != 1 or len(re.findall(TIME, notice.text)) > len(re.findall(TIME, its[0][0])):
        return ""
    was, at = notice.marks.plain(its[0]["day"]), notice.marks.plain(its[0]["hour"])
    if days:
        on = notice.part(its[0]["day"]).glance(Tense.FUTURE)
        day = _later(on, days) if on else was
    elif day:
        day = in_place_of(Particular(A_DAY, was), Particular(A_DAY, day))
    if hour and at:
        hour = in_place_of(Particular(AN_HOUR, at), Particular(AN_HOUR, hour))
    has_it = notice.text.startswith(("前", "之前", "以前", "下班前"), its[0].end())
    now = (day or was) + (hour or at) + ("" if has_it else by)
    return f"把“{was}{at}”改成“{now}”" if now != was + at else ""


def _later(day: date, days: int) -> str:
    then = day + timedelta(days=days)
    return f"{then.month}月{then.day}日"
