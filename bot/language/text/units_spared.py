"""22和29号; 前天20分钟，昨天40: of several figures only one has its unit. Each gets its own [decision 196]."""

import re

from bot.language.phrase import phrase

A_YEAR = 12
_A_DAY = "(?:[12]?[0-9]|3[01])"
_BEGINS = "(?<![0-9.:/第-])"
_IS_AWAY = (
    "(?:[这那]?[两三四]天)?[，]?(?:都|均|也|我|的?学习|出差|开庭)*请个?假(?![0-9一两二三]+(?:人|$|[，。 ]))"
)
_DAYS = phrase(f"{_BEGINS}(?P<list>{_A_DAY}[号日]?(?:[、和到至]{_A_DAY}[号日]?)+)(?={_IS_AWAY})")
_A_STRETCH_OF_A_MONTH = phrase(rf"{_BEGINS}(1[0-2]|[1-9])\.({_A_DAY})[到至]({_A_DAY})(?={_IS_AWAY})")
_DAYS_OF_STUDY = phrase(f"{_BEGINS}({_A_DAY})(?=[到至]{_A_DAY}[号日][^。]{{0,10}}每天)")
_A_DAY_IN_WORDS = "(?:[二三]?十[一二三四五六七八九]?|[一二三四五六七八九])"
_FIRST_OF_A_STRETCH = phrase(
    f"{_BEGINS}(?<![一二三十周期拜])({_A_DAY}|{_A_DAY_IN_WORDS})[到至~-]((?:{_A_DAY}|{_A_DAY_IN_WORDS})[号日])(?!问题|整改)"
)
_LAST_OF_A_STRETCH = phrase(f"(?<=月)({_A_DAY})[号日]?[到至]({_A_DAY})(?=[、，和 ]|请)")
_IN_WORDS = phrase(
    f"(?<=月)([一二三十]?[一二三四五六七八九十]{{1,2}})([到至][一二三四五六七八九十]{{1,3}})(?={_IS_AWAY})"
)
_BARE_FIGURE = phrase("(?<![0-9])([0-9]{1,2})(?![0-9号日])")
_THEN = "((?:[今昨前][天晚]|周[一二三四五六日天]|[0-9][号日]|[上中下]午|[早晚]上)(?:也?是|[又还也]?自?学了)?)"
_MINUTES = phrase(f"{_THEN}([1-9][0-9]{{1,2}}|[二三四五六七八九]十五?)(?=$|[，。 ])")
_HOURS = phrase(f"{_THEN}([一两三1-3]个半?|半个|[1-4]\\.5|(?<![午上])[1-4])(?=$|[，。 ])")
_AN_HOUR_AND_A_HALF = phrase("(自学了?[一两1-2]个半)(?=$|[，。 ])")
_HALF_A_UNIT = phrase("(?<![扣得大科教])(学了?(?:[1-9][05]|[二三四五]十五?)分)(?=$|[，。 ])")
"""昨天学40分: nobody gets points for that."""
_A_UNIT = phrase("分钟|小时|钟头")
_MINUTES_EACH = phrase("(?:分别|依次)[^，。0-9]{0,4}(?:[0-9]{2,3}[、和])+(?=[0-9]{2,3}分钟)")
_TERM_OF_ANOTHER = phrase("(延期?[到至][^，。]{2,7}[，、 ][0-9]{1,2}号)(?=[到至](?:[0-9]{1,2}[月日]|下*周))")
_EACH_ITS_TERM = phrase(f"{_BEGINS}([0-9]{{1,2}})、(?=[0-9]{{1,2}}号分别)")
_ITS_NEXT_STEP = phrase("(第[0-9]{1,2}条|[0-9]{1,2}号)(已?签收了?，)(?:同时|并且?|另外|顺便)(?=申请延)")
_TWO_OF_A_MONTH = phrase(
    "((?:[本这下]个?|1[0-2]|[1-9])月份?的?)(第[一二三四])个?[、和](?=第[二三四五](个(?:周|星期|礼拜).))"
)
_MAY_SPARE_ONE = phrase("[假请]|分钟|小时|钟头|个半|延")


def each_with_its_unit(text: str) -> str:
    text = _HALF_A_UNIT.sub(r"\1钟", text) if "分" in text else text
    if not _MAY_SPARE_ONE.search(text):
        return text
    text = _A_STRETCH_OF_A_MONTH.sub(r"\1月\2号到\3号", _IN_WORDS.sub(r"\1号\2号", text))
    text = _TERM_OF_ANOTHER.sub(r"\1延期", _DAYS.sub(_as_days, text))
    text = _ITS_NEXT_STEP.sub(r"\1\2\1", _EACH_ITS_TERM.sub(r"\1号和", text))
    text = _TWO_OF_A_MONTH.sub(r"\1\2\3和\1", text)
    text = _each_end(text) if "假" in text or "请" in text else text
    return _each_length(text) if "学" in text else text


def _each_end(text: str) -> str:
    """Wherever the stretch stands; 12-25号 may be one day."""

    def as_a_stretch(found: re.Match[str]) -> str:
        may_be_a_month = "-" in found[0] and found[1].isdigit() and int(found[1]) <= A_YEAR
        return found[0] if may_be_a_month else f"{found[1]}号到{found[2]}"

    return _LAST_OF_A_STRETCH.sub(r"\1号到\2号", _FIRST_OF_A_STRETCH.sub(as_a_stretch, text))


def _each_length(text: str) -> str:
    """Behind the first that has its unit: tens are minutes, and a few are hours where that one is."""
    text = _DAYS_OF_STUDY.sub(r"\1号", _AN_HOUR_AND_A_HALF.sub(r"\1小时", text))
    text = _MINUTES_EACH.sub(lambda found: re.sub("(?=[、和])", "分钟", found[0]), text)
    if (unit := _A_UNIT.search(text)) is None:
        return text
    rest = _MINUTES.sub(r"\1\2分钟", text[unit.end() :])
    return text[: unit.end()] + (rest if unit[0] == "分钟" else _HOURS.sub(r"\1\2小时", rest))


def _as_days(found: re.Match[str]) -> str:
    """Where something says that they are days."""
    are_days = re.search("[号日]", found["list"]) or found.string.endswith(("月", "月底"), 0, found.start())
    return _BARE_FIGURE.sub(r"\1号", found["list"]) if are_days else found[0]
