"""下午3.30, 12.21-25, 1h30m: figures as they are jotted down, in the forms that are marked [decision 181].

Half of such a figure would be read: 3.30 as a day in March, 12.21-25 as the 21st alone.
"""

import re
from collections.abc import Callable

from bot.language.phrase import phrase
from bot.language.text.synonyms import FOR_OTHERS
from bot.language.text.units_spared import each_with_its_unit

_BEGINS, _ENDS = r"(?<![0-9A-Za-z./:-])", r"(?![0-9A-Za-z]|[./:-][0-9])"
_NO_MEASURE = "(?! ?(?:[个分人名位次条项天倍万元%点时]|小时|学时|支部|组))"
_NO_PROBLEMS = "(?!号?(?:问题|整改|都?(?:通过|退回|销号|签收)))"
_AND_MORE_DAYS = "[、到至](?:[0-9]{1,2}、)*(?:下个?月)?[0-9]{1,2}[号日]"
_MONTH = "(?:1[0-2]|0?[1-9])"


def _days(found: re.Match[str]) -> str:
    month, first, last = (int(found[name]) for name in ("month", "first", "last"))
    return f"{month}月{first}日到{month}月{last}日" if 0 < first < last <= 31 else found[0]


def _of_the_clock(found: re.Match[str]) -> str:
    return f"{'下午' if found[2].lower() == 'p' else '上午'}{found[1]}{'' if ':' in found[1] else '点'}"


_WAYS: tuple[tuple[re.Pattern[str], str | Callable[[re.Match[str]], str]], ...] = (
    (phrase("(下(?:周|星期|礼拜))一整个(?:周|星期|礼拜)(?:到(?:周|星期|礼拜)五)?"), r"\1一到\1五"),
    (
        phrase(f"^([12]?[0-9])([-~到至])([123]?[0-9])(?={_NO_MEASURE}[^0-9号日月，。]{{0,6}}假)"),
        r"\1号\2\3号",
    ),
    (phrase("^([12]?[0-9])[ 、和]([123]?[0-9])(?=两[次天回][^0-9，。]{0,4}请假)"), r"\1号、\2号"),
    (phrase(f"{_BEGINS}(1[0-2]|0[1-9])([0-2][0-9]|3[01])(?=自学|的?学习请假|请假)"), r"\1月\2日"),
    (phrase("(?<=[一二三四五六日天号])(0[7-9]|1[0-9]|2[01])([03]0)(?=提醒|开|集合)"), r" \1:\2"),
    (phrase("(?<=[点半])([1-9][01][0-9]室)(?=开?$|开?[，。 ])"), r"，在\1"),
    (
        phrase(
            f"(?:(?<=[上本这下]月)|(?<=[上这下]个月))([12]?[0-9]|3[01])(?=$|[，。 ]|[和跟找与去的]|开了|[上下]午|自学|{_AND_MORE_DAYS})"
        ),
        r"\1号",
    ),
    (
        phrase(
            f"{_BEGINS}(?<![第月])([12]?[0-9])(?=、(?:[0-9]{{1,2}}、)*[0-9]{{1,2}}[日号](?:[各都]|每[天晚]|分别)*(?:自学|学了|[上下]午))"
        ),
        r"\1号",
    ),
    (phrase(f"{_BEGINS}(20[2-4][0-9])(?=的?(?:学时|志愿|得分|出勤|排名|考评|评星|星级|三会一课))"), r"\1年"),
    (phrase("(?<=[给打得扣][0-9])[，。](?=[0-9]分(?!钟))"), "."),
    (phrase(f"{_BEGINS}([A-Ea-e])([1-9])(?= ?[给打得扣])"), r"\g<1>0\2"),
    (phrase(f"{_BEGINS}([0-9])[hH]([0-5]?[0-9])m(?:ins?)?{_ENDS}"), r"\1小时\2分钟"),
    (phrase(rf"{_BEGINS}(?<!在)([0-9](?:\.5)?) ?(?:H|hrs?|hours?){_ENDS}(?!会议|[室厅])"), r"\1小时"),
    (phrase(f"(?<=[0-9]) ?mins{_ENDS}"), "分钟"),
    (phrase(rf"(?<=[上中下]午|[早晚]上)(1?[0-9])[.；]([0-5][05]){_ENDS}{_NO_MEASURE}(?![号日])"), r"\1:\2"),
    (
        phrase(
            rf"(?:(?<=[一二三四五六日天号])|(?<=[改挪推]到|定在))(1[3-9]|2[01])\.([03]0|[14]5){_ENDS}{_NO_MEASURE}"
        ),
        r"\1:\2",
    ),
    (phrase(f"{_BEGINS}((?:1[01]|[1-9])(?::[0-5][0-9])?) ?([apAP])[mM]{_ENDS}"), _of_the_clock),
    (phrase(rf"{_BEGINS}([2-4][0-9])\.({_MONTH})\.([0-3]?[0-9]){_ENDS}"), r"20\1.\2.\3"),
    (
        phrase(f"{_BEGINS}(20[2-4][0-9])[-./]?(1[0-2]|0[1-9]|(?<=[-./])[1-9]){_ENDS}(?=月|的?党费|的)月?"),
        r"\1年\2月",
    ),
    (
        phrase(
            rf"{_BEGINS}(?<![午天])(?<![早晚]上|周[一二三四五六日])(?P<month>{_MONTH})(?:[./]|月(?![0-9]+[-~—][0-9]+[号日]))(?P<first>[0-9]{{1,2}})[-~—](?P<last>[0-9]{{1,2}})"
            f"{_ENDS}{_NO_MEASURE}{_NO_PROBLEMS}(?!月)[号日]?"
        ),
        _days,
    ),
)
_TO_SOMEBODY = phrase("(?:发给|[问让催])[^，。：]{2,8}：")
_MAY_HAVE_ONE = phrase(
    "[0-9](?:[-~— ./；，。、和到至A-Za-z]|$|号[到至])|月[一二三十]{1,3}[到至]|20[2-4][0-9]|[月A-Ea-e][0-9]|第[一二三四]个?[、和]|签收"
    "|[个半十五分](?:$|[，。 ])|[0-9]室|[0-9]{4}|整个|[一二三四五六七八九十][到至][二三十]"
)


def written_out(text: str) -> str:
    """Words for others go out as they were said."""
    if not _MAY_HAVE_ONE.search(text):
        return text
    for_others = FOR_OTHERS.search(text) or _TO_SOMEBODY.search(text)
    end = for_others.end() if for_others else len(text)
    own = each_with_its_unit(text[:end])
    for jotted, in_full in _WAYS:
        own = jotted.sub(in_full, own)
    return own + text[end:]
