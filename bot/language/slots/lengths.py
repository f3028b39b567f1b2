"""党章和准则各一小时; 7点到9点，中间休息了半小时: a length that has to be worked out, or is not the matter's [decision 130]."""

import re
from datetime import date

from bot.language.marking import away
from bot.language.marking.days import A_WORKING_WEEK, Tense
from bot.language.marking.marks import DAY, EVENT, LENGTH, NAME, NUMBER, PART, PERIOD, TIME
from bot.language.marking.said import Said
from bot.language.marking.turns import CLAUSE, TURNS
from bot.language.phrase import phrase

HAS_LASTED = phrase(
    f"(?<![请休批])了(?:快|都|有|[大小好]|将?近|差不多|整整|足足)?{LENGTH}|{LENGTH}多?(?:了|没|[以之]?前)"
)
"""等了一个月了, 半个月前挂的号: how long something has been is not how long is asked for."""

_EACH = phrase(f"(?P<all>[^，。；]+?)，?各(?:自?学习?|[看读])?了?(?P<length>{LENGTH})")
_OF_SOME = phrase(f"{NAME}|{DAY}.*{DAY}|{PERIOD}|我们|[他她]|俩|两天")
"""Of several people or days each has an entry of his own."""
_AND = phrase("、?(?:和(?![谐平国])|跟|以?及|与)|、")
_EACH_TIME = phrase(f"(?P<many>{NUMBER})[次回遍]，?每[次回遍](?:都是|学了?)?(?P<length>{LENGTH})")
_A_BREAK = phrase(
    f"(?:中[间途](?:休息|歇|停|吃饭[用花去]?)了?|[扣去减刨除][掉去除]?(?:中间)?(?:休息|午休|吃饭)的?)(?P<length>{LENGTH})"
)
_ONE_MORE = phrase(f"(?:{PART}|然后|接着|后来)*[又还再](?:自?学|[看读听])了?[^，。]*{LENGTH}(?!的?[车琴歌])")
_WHAT = phrase("条例|党章|准则|[法典]|精神|讲话|报告|党史|》")
_ONLY_WHAT = phrase(f"[^，。是写]{{0,10}}(?:{_WHAT.pattern})(?:自?学了|[看读]了)?{LENGTH}")
_IN_ALL = phrase("[一总]共|合计|加起来|其中|算")


def in_all(said: Said) -> int | None:
    """The minutes of one day's study where they are not said in one number; else None."""
    if (times := _EACH_TIME.search(said.text)) and not said.has(_OF_SOME):
        return int(said.marks.value(times["many"])) * minutes_of(said, times["length"]) or None
    if len(re.findall(DAY, said.text)) > 1 or said.has(_IN_ALL) or TURNS.search(said.text):
        return None
    if (each := _EACH.search(said.text)) and not said.has(_OF_SOME):
        return _how_many(said.part(each["all"])) * minutes_of(said, each["length"]) or None
    if (pause := _A_BREAK.search(said.text)) and re.search(TIME, said.text):
        if others := re.findall(LENGTH, said.text.replace(pause[0], "")):
            return minutes_of(said, others[-1]) or None  # he has worked it out himself
        whole = said.part(said.text.replace(pause[0], "")).minutes() or 0
        return max(whole - minutes_of(said, pause["length"]), 0) or None
    return _added_up(said)


def _how_many(said: Said) -> int:
    """上午下午, 早晚, 党章和准则; none where it cannot be told."""
    parts = max(len(re.findall(PART, said.text)), 2 * ("早晚" in said.words))
    things = len(_AND.findall(re.sub("《[^》]*》", "", said.words))) + 1
    return parts if parts > 1 else things if things > 1 else 0


_ONE_AND_ANOTHER = phrase(
    f"[^，。]*[学看读]了{LENGTH}[^，。、和]{{2,12}}(?:[、和]{LENGTH}[^，。、和]{{2,12}})+。?"
)


_WORDS = f"[^，。没不{LENGTH[1:-1]}{PART[1:-1]}]{{0,8}}"
_PART_BY_PART = phrase(f"{_WORDS}，?{PART}(?:自?学习?了?)?{LENGTH}(?:，?{PART}{LENGTH})+{_WORDS}。?")


_OF_A_PART = phrase(f"({PART})[又还再]?(?:[做干搞]|服务)?了?({LENGTH})")
_NOT_OF_ONE = phrase(f"{DAY}.*{DAY}|组(?!织)|原定|实际|{NAME}{PART}")


def part_by_part(said: Said) -> int | None:
    """上午两小时，下午三小时: of one day, and of the same people."""
    parts = _OF_A_PART.findall(said.text)
    each_once = len({said.marks.plain(part) for part, _ in parts}) == len(re.findall(LENGTH, said.text)) > 1
    if not each_once or said.has(_NOT_OF_ONE) or TURNS.search(said.text):
        return None
    return sum(minutes_of(said, length) for _, length in parts) or None


def _added_up(said: Said) -> int | None:
    """党章1小时，条例半小时; 上午半小时，中午又看了20分钟"""
    if _ONE_AND_ANOTHER.fullmatch(said.text) or (
        _PART_BY_PART.fullmatch(said.text) and not away.reason(said.words)
    ):
        return sum(minutes_of(said, one) for one in re.findall(LENGTH, said.text)) or None
    timed = [one.strip("，。； ") for one in CLAUSE.findall(said.text) if re.search(LENGTH, one)]
    lengths = re.findall(LENGTH, said.text)
    if len(timed) < 2 or len(timed) != len(lengths) or said.has(_OF_SOME) or away.reason("，".join(timed)):
        return None
    first, *others = (minutes_of(said, one) for one in lengths)
    is_a_part = _WHAT.search(timed[0]) is not None
    if not is_a_part and others[1:] and first == sum(others):
        return first or None  # the whole, and its parts
    go_on = all(_ONE_MORE.match(one) or (is_a_part and _ONLY_WHAT.fullmatch(one)) for one in timed[1:])
    total = first + sum(others)
    return total if go_on and total else None


def minutes_of(said: Said, mark: str) -> int:
    length = said.marks.value(mark)
    return 0 if length.days else length.minutes or 0


_DAY_TO_DAY = phrase(f"{DAY}[-到至]{DAY}")
_EACH_DAY = phrase(f"每天({LENGTH})")


def on_all_its_days(said: Said) -> int | None:
    """培训3天，每天8学时"""
    each = _EACH_DAY.search(said.text)
    minutes = said.marks.value(each[1]).minutes if each else None
    days = next((one.days for one in said.values(LENGTH) if one.days and one.days > 1), None)
    if minutes and not days and said.has(_DAY_TO_DAY) and (span := said.aside().span(Tense.PAST)):
        days = (date.fromisoformat(span["to"]) - date.fromisoformat(span["from"])).days + 1
        days = days if days <= A_WORKING_WEEK else None  # else it is not known which days were free
    return (
        minutes * days
        if minutes and days and not re.search("[一总]?共|合计|[算按记][0-9]", said.words)
        else None
    )


_EACH_OF_THEM = phrase(f"(?:[一总]?共|合计){LENGTH}，?每人({LENGTH})。?$")


def of_each_of_them(said: Said) -> int | None:
    """一共4小时，每人2小时"""
    each = _EACH_OF_THEM.search(said.text)
    return said.marks.value(each[1]).minutes if each else None


_IS_NO_PART_OF_IT = phrase(
    f"(?:加上?(?:之前|以前|原来|前面)的|[叫让劝]我每?[学看读])({LENGTH})|[花用]了?({LENGTH})(?=才?[帮给替]我)"
)


def without_other_lengths(said: Said) -> Said:
    """老伴叫我看二十分钟就歇; 加上之前的30学时: behind his own length, those are plain words."""
    own = re.search(LENGTH, said.text)
    other = _IS_NO_PART_OF_IT.search(said.text, own.end()) if own else None
    mark = other and (other[1] or other[2])
    return said.part(said.text.replace(mark, said.marks.plain(mark))) if mark else said


_SPENT_OTHERWISE = phrase(
    "开庭|庭审|[值加]了?.?班|[开坐]了?[^，。]{0,2}(?:车|高铁|飞机)|排队|[等堵]了|调解|提讯"
)
_MAY_BE_STUDY = phrase(f"[学看读听抄写刷课]|利用|[趁用]|{EVENT}")
_ALL_THE_WHILE = phrase("一直|一路|都[在是]|全程|全在|光")


def is_of_something_else(said: Said) -> bool:
    """开庭三个小时，晚上自学了党章: the only length is not that of the study."""
    timed = [one for one in CLAUSE.findall(said.text) if re.search(LENGTH, one)]
    if len(timed) != 1 or _MAY_BE_STUDY.search(timed[0]) or _ALL_THE_WHILE.search(said.words):
        return False
    return _SPENT_OTHERWISE.search(timed[0]) is not None
