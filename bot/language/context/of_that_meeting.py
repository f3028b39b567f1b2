"""讲的啥; 那回没来的是谁; 再上一次呢: a short question that can only be of a meeting that was just shown."""

from dataclasses import replace
from datetime import date

from bot.language.marking.days import Day, Tense
from bot.language.marking.marks import DAY, EVENT, NAME
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_IT = "(?:[那这]一?[次回天场]|[那这]个会|当时|那|都|一共|会上|[，。 ])*"
_END = "(?:来着|[的啊呀呢哇？?。 ])*"
_A_DETAIL = phrase(
    f"{_IT}(?:(?:[讲学议]|研究|讨论)[的了]是?些?(?:啥|什么)(?:内容)?|(?:主题|议题|内容)是?(?:啥|什么)|是?谁(?:主?讲|主持|[做作记]的?记录|记)"
    "|在哪[儿里]?[开上搞办]|[去来到]了(?:几|多少)个?人?|(?:几|多少)个?人(?:参加|[去来到]了)"
    f"|(?:没[来到去]|请假|缺席)的[是有都]*[谁哪]个?|有?谁(?:没[来到去]|请假了?|缺席了?|参加了?|[来到去]了)|有?哪些人参加了?|参加的[是有都]*谁){_END}"
)
_LOOKS = "(?>(?:[那好行嗯，。 ]|麻烦|请|你|接着|帮我|[再查看翻]|一下)*)"
_A_STEP = "(?:看|查|翻)?(?:那|的)?一?个?(?:[次回]|(?:周|礼拜|星期)五?)(?:的|那[次回张])*(?:也要|看看)?"
_THE_ONE_BEFORE = phrase(
    f"{_LOOKS}(?:(?:往前|(?<=再)上|前|之前){_A_STEP}|往前|上上[次回])(?:是?(?:哪天|几号|[啥么]时候))?{_END}"
)
_THE_ONE_AFTER = phrase(f"{_LOOKS}(?:往[下后](?:看?[下后])?|(?<=再)下|之?后){_A_STEP}{_END}")
_OF_ANOTHER_DAY = phrase(
    f"(?:(?:日期|日子)?(?:有误|[说打]?错了)[，。 ]?)?{_LOOKS}(?:我?要?[查问看]的是)?(?:{DAY}(?={DAY}))?(?P<day>{DAY})"
    f"(?>(?:的|那一?[次回天]|出勤|情况|也|请|照此|[再查看]|一下)*){_END}"
)


def asks_a_detail(words: str) -> bool:
    return _A_DETAIL.fullmatch(words) is not None


def asks_for_the_one_before(words: str) -> bool:
    return _THE_ONE_BEFORE.fullmatch(words) is not None


def asks_for_the_one_after(words: str) -> bool:
    return _THE_ONE_AFTER.fullmatch(words) is not None


def asks_of_another_day(said: Said, shown: date) -> date | None:
    """30号呢; 请再查13日那一次: a bare day is one of the month that was shown."""
    found = _OF_ANOTHER_DAY.fullmatch(said.text)
    if found is None:
        return None
    day: Day = said.marks.value(found["day"])
    is_bare = day.day is not None and day.month is None and day.month_shift is None
    return (replace(day, year=shown.year, month=shown.month) if is_bare else day).on(
        said.today, Tense.PAST, said.calendar
    )


def may_name_another_day(said: Said) -> bool:
    return _OF_ANOTHER_DAY.fullmatch(said.text) is not None


_ON_LEAVE_FROM_IT = phrase(f"{EVENT}[，： ]*{NAME}(?:[、和 ]?{NAME})*请假。?")


def only_tells_who_was_on_leave(said: Said) -> bool:
    return _ON_LEAVE_FROM_IT.fullmatch(said.text) is not None


_A_DAY = phrase(DAY)


def days_as_said(said: Said) -> list[str]:
    return [said.marks.plain(one) for one in _A_DAY.findall(said.text)]
