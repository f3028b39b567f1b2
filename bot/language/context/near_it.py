"""改成21号, said to a card of 1月20日: the month, the week and the half of the day are those just shown [decision 161]."""

import re

from bot.language.context import how_it_went, replies
from bot.language.marking.days import Day, Tense, as_shown, is_another_friday
from bot.language.marking.marks import DAY, EVENT, LENGTH, NAME, NUMBER, PART, PERIOD, TIME
from bot.language.marking.said import Said
from bot.language.marking.times import is_a_bare_hour
from bot.language.phrase import phrase

LONGEST = 24
_MAY_HAVE_ONE = phrase("[0-9一二三四五六七八九十][号日点]|(?:周|星期|礼拜)[一二三四五六日天]")
_LITTLE = "(?:不对|不是|不好意思|[说记写打弄搞]错|日[期子]|时间|期限|应该|还是|其实|[开上谈学]的|[哦噢啊那就是改成到为挪调换吧了的前，。 ])"
_PUTS_RIGHT = phrase(f"(?:{_LITTLE}|{DAY}|{TIME}|{PART})+")
_ONE_MORE = phrase(
    f"(?:还有|另外|对了|[那，])*{DAY}(?:的|那[天次]|[和跟]{NAME}|{EVENT})*也(?:[请谈是不去]|自学)"
)
_THAT_ONE = phrase(f"{DAY}的?那[次天回场]")
_A_DATE, _AN_HOUR = phrase("([0-9]{1,2})月([0-9]{1,2})日"), phrase("([0-9]{2}):[0-9]{2}")
_WHICH_OF_ITS_DAYS = phrase(
    "请问是(?:(?P<month>.{1,5}月)份?|(?P<week>下+)个?(?:周|星期|礼拜))的哪几天（共(?P<many>[0-9]+)天）"
)
_ONLY_DAYS = phrase(f"从?{DAY}(?:开始|起|{DAY}|{NUMBER}|{LENGTH}|[到至和跟、吧。])*")
_QUOTED = phrase("“[^”]*”")
_DONE = phrase("已(?:预告|改期|更[改正]|下达)|[^。]*(?:延期至|提醒您)")
WHEN_IN_THE_EVENING = "晚上七点"
"""The example on a card whose evening has no hour yet."""
EARLY, LATE = 8, 18


def may_leave_it_out(words: str) -> bool:
    return len(words) <= LONGEST and _MAY_HAVE_ONE.search(words) is not None


def leans_on_it(said: Said) -> bool:
    has_no_more = (
        _PUTS_RIGHT.fullmatch(said.text)
        or _ONE_MORE.match(said.text)
        or said.has(_THAT_ONE)
        or _ONLY_DAYS.fullmatch(said.text)
    )
    return bool(has_no_more) and said.first(PERIOD) is None and all(one.is_bare for one in said.values(DAY))


def spelt_out(said: Said, shown: str) -> str:
    """Empty where it means the same without."""
    if asked := _WHICH_OF_ITS_DAYS.match(shown):
        return _of_that_period(said, asked)
    head = _QUOTED.sub("", shown).partition("。")[0]
    is_a_deed = replies.proposes(head) or how_it_went.is_a_receipt(shown) or _DONE.match(head)
    if said.has(_THAT_ONE) and not _ONE_MORE.match(said.text):
        text = re.sub(DAY, lambda one: _as_listed(said, one[0], _QUOTED.sub("", shown)), said.text)
    elif is_a_deed:
        text = re.sub(DAY, lambda one: _near_that_day(said, one[0], head), said.text)
        hours = head + "19:00" * (WHEN_IN_THE_EVENING in shown)
        text = re.sub(TIME, lambda one: _its_half(said, one[0], hours) + one[0], text)
    else:
        return ""
    return said.marks.plain(text) if text != said.text else ""


def _of_that_period(said: Said, asked: re.Match[str]) -> str:
    """The end of a stretch is seen from its beginning."""

    def in_full(day: re.Match[str]) -> str:
        return (asked["month" if said.marks.value(day[0]).day else "week"] or "") + day[0]

    words = said.marks.plain(re.sub(f"(?<![到至]|{DAY}){DAY}", in_full, said.text))
    return re.sub("(?:开始|起)[吧。]*$", f"起请{asked['many']}天", words)


def _as_listed(said: Said, mark: str, shown: str) -> str:
    bare: Day = said.marks.value(mark)
    months = {int(month) for month, day in _A_DATE.findall(shown) if int(day) == bare.day}
    usual = {one.month for tense in Tense if (one := bare.on(said.today, tense, said.calendar))}
    return f"{months.pop()}月{mark}" if len(months) == 1 and months.isdisjoint(usual) else mark


def _near_that_day(said: Said, mark: str, head: str) -> str:
    bare: Day = said.marks.value(mark)
    dates = _A_DATE.findall(head)
    shown = as_shown(int(dates[-1][0]), int(dates[-1][1]), said.today) if dates else None
    is_a_problem = "号" in head and said.text.startswith(mark)
    if shown is None or is_a_problem or bare.beside(shown) == shown:
        return mark
    tense = Tense.FUTURE if shown > said.today else Tense.PAST
    usual, there = bare.on(said.today, tense, said.calendar), bare.beside(shown)
    if usual is None or there is None or (there > said.today) != (shown > said.today):
        return mark
    if f"{usual.month}月{usual.day}日" in head or (
        re.search("学习|假", head) and is_another_friday(shown, there, usual)
    ):
        return mark
    return f"{there.month}月{there.day}日" if abs(there - shown) < abs(usual - shown) else mark


def _its_half(said: Said, mark: str, head: str) -> str:
    """Where the hour that is shown is within two of it."""
    hours = [int(one) for one in _AN_HOUR.findall(head)]
    if not hours or said.first(PART) or said.first(DAY) or not is_a_bare_hour(said.marks.plain(mark)):
        return ""
    usual, shown = int(said.marks.value(mark).at[:2]), hours[-1]
    if abs((usual + 12) % 24 - shown) > 2:
        return ""
    return "晚上" if shown >= LATE else "早上" * (shown <= EARLY)
