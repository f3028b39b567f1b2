"""两次各半小时; 两小时差十分; 40到50分钟: a length that is said as a sum is put as one [decision 199]."""

import re
from collections.abc import Callable

from bot.language.marking.marks import DAY, LENGTH, NUMBER, PART, PERIOD, TIME, MarkKind
from bot.language.marking.said import Said
from bot.language.marking.times import Length
from bot.language.phrase import phrase
from bot.language.slots.lengths import minutes_of

A_DAYS_STUDY, HOUR = 12 * 60, 60
_IS_SO_LONG = phrase("[学看读补]|志愿|培训")
_HOW_MANY = f"(?<![第头后这那])(?P<n>{NUMBER})"
_ROUGHLY = phrase(f"(?<={LENGTH})(?:左右|上下(?![午班])|多一?点儿?|多{NUMBER}点儿?|出头|不止|的样子)")
_SO_FAR = phrase(f"[，（ ]{PERIOD}(?:累计|[一总]共|已经?)+(?:自?学了?|有)?{LENGTH}了?）?")
"""本月累计4小时 is not how long this one was."""
_HOW_MUCH_IN_ALL = phrase(f"(?<={PERIOD})(?:累计|[一总]?共)多少[啦了]?(?=[。？]?$)")
"""Beside a study it is of hours, and not of points."""
_SUMS: tuple[tuple[re.Pattern[str], Callable[[float, int, int], float]], ...] = (
    (phrase(f"{_HOW_MANY}(?:[次回遍]，?各|个)(?P<it>{LENGTH})"), lambda n, it, _unit: n * it),
    (phrase(f"(?P<it>{LENGTH})[×xX*](?P<n>{NUMBER})"), lambda n, it, _unit: n * it),
    (phrase(f"{_HOW_MANY}[+加](?P<it>{LENGTH})"), lambda n, it, unit: it + n * unit),
    (phrase(f"(?P<it>{LENGTH})[差少](?P<n>{LENGTH}|{NUMBER}(?=分))分?"), lambda n, it, _unit: it - n),
    (phrase(f"(?<![还只就])差(?P<n>{LENGTH})[满到]?(?P<it>{LENGTH})"), lambda n, it, _unit: it - n),
    (
        phrase(f"(?P<it>{LENGTH})(?:还多|还要多|，?又多[干学做]了)(?P<n>{LENGTH})"),
        lambda n, it, _unit: it + n,
    ),
    (phrase(f"{_HOW_MANY}班，每班(?P<it>{LENGTH})"), lambda n, it, _unit: n * it),
    (phrase(f"{_HOW_MANY}[到至~-](?P<it>{LENGTH})"), lambda n, it, unit: min(n * unit, it)),
)
"""Each gives the minutes from the other figure, the length, and the minutes of that one's unit. Of a range the least counts."""


_OWN_CLAUSE = f"[^，。为是剩后还净实共有{LENGTH[1:-1]}]{{0,8}}"
_IS_TAKEN_OFF = phrase(
    f"，(?:要?(?:[扣去减刨除][掉去]|扣除){_OWN_CLAUSE}(?P<first>{LENGTH})(?:的?(?:休息|吃饭)(?:时间)?)?"
    f"|(?P<what>{_OWN_CLAUSE})(?P<last>{LENGTH})要?(?:不算|[扣去减刨除][掉去]|扣除))吧?(?=。?$)"
)
_A_REST = phrase(f"，中[间途](?:休息|歇)了?{LENGTH}(?=。?$)")
_IN_ALL = phrase(f"，?(?:[一总]?共|合计|加起来)(?:自?学了|是)?{LENGTH}。?$")
_A_DAY_AND_ITS_LENGTH = phrase(f"{DAY}{_OWN_CLAUSE}{LENGTH}")
_THERE_AND_BACK = phrase(f"(?:来回|往返)(?:路上)?各({LENGTH})")
_WITH_ANOTHER_DAY = phrase(
    f"(?P<first>{LENGTH})(?P<of>{_OWN_CLAUSE})，(?:加上?|算上|连上?)(?P<day>{DAY})学?的?，?(?:[一总]?共|合计)学?了?是?(?P<all>{LENGTH})"
)


def _as_length(said: Said, minutes: int) -> str:
    return said.marks.put(MarkKind.LENGTH, Length(minutes), f"{minutes}分钟")


def _of_a_study_alone(said: Said, text: str) -> str:
    """Without what he takes off himself, and without another day's share; a rest that he only mentions changes nothing."""
    if (both := _WITH_ANOTHER_DAY.search(text)) and (
        rest := max(minutes_of(said, both["all"]) - minutes_of(said, both["first"]), 0)
    ):
        return text.replace(
            both[0], f"{both['first']}{both['of']}，{both['day']}自学{_as_length(said, rest)}"
        )
    each = [minutes_of(said, one) for one in re.findall(LENGTH, text)]
    if each[2:] and each[-1] == sum(each[:-1]) and len(_A_DAY_AND_ITS_LENGTH.findall(text)) == len(each) - 1:
        return _IN_ALL.sub("", text)
    if twice := _THERE_AND_BACK.search(text):
        return text.replace(twice[0], _as_length(said, 2 * minutes_of(said, twice[1])))
    lengths, off = re.findall(LENGTH, text), _IS_TAKEN_OFF.search(text)
    if off is None:
        return _A_REST.sub("", text) if len(lengths) == 2 and not re.search(TIME, text) else text
    whole, less = (
        said.part(text[: off.start()]).aside().minutes() or 0,
        minutes_of(said, off["first"] or off["last"]),
    )
    if not 0 < less < whole or len(lengths) > 2 or re.search(DAY, off[0]):
        return text
    if len(lengths) == 1:
        return f"{text[: off.start()]}，中间休息了{lengths[0]}"
    return text[: off.start()].replace(lengths[0], _as_length(said, whole - less))


_A_PART_OF_IT = phrase(
    f"(?<={LENGTH})，(?:其中|不含|不算|比计划)[^，。没不{LENGTH[1:-1]}]{{0,6}}{LENGTH}(?=。?$)"
)
_A_BREAK = phrase(f"，(?:{PART}|中[间途])?(?:休息|歇)了?({LENGTH})(?=。?$)")


def _without_its_parts(said: Said, text: str) -> str:
    """其中路上1小时 is not how long it was; from hours that are told by the clock a break is taken off."""
    pause, hours = _A_BREAK.search(text), said.time()
    whole = (hours.minutes or 0) if hours is not None and len(re.findall(LENGTH, text)) == 1 else 0
    if pause and whole > (less := minutes_of(said, pause[1])):
        rest = f"中间休息了{pause[1]}" if "学" in said.words else f"一共{_as_length(said, whole - less)}"
        return f"{text[: pause.start()]}，{rest}"
    return _A_PART_OF_IT.sub("", text) if len(re.findall(LENGTH, text)) == 2 else text


_TWO_GOES = phrase(
    f"(?P<first>{LENGTH})，{PART}(?P<what>[^，。{LENGTH[1:-1]}]{{0,5}})(?P<second>{LENGTH})(?=，[^，。]{{2,8}}$|。?$)"
)
_ONCE_MORE = phrase("[又再也]?自?学了?")


def _in_two_goes(said: Said, text: str) -> str:
    """早上自学1小时，晚上又学了1小时: two studies that look alike would be taken for one."""
    found = _TWO_GOES.search(text)
    if (
        found is None
        or len(re.findall(LENGTH, text)) != 2
        or not re.search(f"{PART}自学", text[: found.start()])
    ):
        return text
    first, second = minutes_of(said, found["first"]), minutes_of(said, found["second"])
    if not _ONCE_MORE.fullmatch(found["what"]) or first != second or not 0 < first + second <= A_DAYS_STUDY:
        return text
    return text.replace(found[0], _as_length(said, first + second))


def with_one_length(said: Said) -> Said:
    if not said.marks.has(MarkKind.LENGTH) or not _IS_SO_LONG.search(said.words):
        return said
    text = _ROUGHLY.sub("", said.text)
    text = _HOW_MUCH_IN_ALL.sub("我学了多少学时", text) if "自学" in said.words else text
    text = _SO_FAR.sub("", text) if len(re.findall(LENGTH, text)) > 1 else text
    for words, way in _SUMS:
        if (found := words.search(text)) and (minutes := _minutes(said, found, way)):
            text = text.replace(found[0], _as_length(said, minutes))
    text = _of_a_study_alone(said, text) if "学" in said.words else text
    text = _in_two_goes(said, _without_its_parts(said, text))
    return said if text == said.text else said.part(text)


def _minutes(said: Said, found: re.Match[str], way: Callable[[float, int, int], float]) -> int:
    """None at all where it is of days, or cannot be of one."""
    it, other = said.marks.value(found["it"]), said.marks.value(found["n"])
    figure = other.minutes if isinstance(other, Length) else other
    is_stuttered = said.marks.plain(found["it"]).startswith(said.marks.plain(found["n"]) + "个")
    if it.days or not it.minutes or not figure or is_stuttered:
        return 0
    minutes = round(way(float(figure), it.minutes, 1 if "分" in said.marks.plain(found["it"]) else HOUR))
    return minutes if 0 < minutes <= A_DAYS_STUDY else 0
