"""The order to remind, wherever it stands, and the clauses before and behind it."""

import re
from collections.abc import Sequence
from typing import NamedTuple

from bot.language.context.chased.who import CalledOwing, those_who_owe
from bot.language.context.chased.wish import THEM, WantedOfThem, wish_in, wish_to_a_card
from bot.language.intents import Slots
from bot.language.marking.marks import BRANCH, DAY, ITEM, NAME, NUMBER, PART, PERIOD, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase

LONGEST = 160
MAY_CHASE = phrase(
    "催|提醒|提个醒|督促|通知|告诉|敲|喊|[让叫请要问]求?[他她其]|[跟和给对同][^，。]{2,22}[说讲发打]"
)
_PLEASE = "(?:[请你您都也就再先快那]|麻烦|辛苦|劳驾|[帮替给代]我|帮个?忙|赶紧|好好|挨个儿?|分别|统一|逐[一个]|顺便|一[起并]|直接|统统|诶|对了|给|把)*"
_ONCE = "(?:一[下声哈]子?|下(?![班午周个月])|[声哈]|一[遍次轮回波道]|催|督促|提醒)*"
_URGE = f"(?:催一催|催[促办]?|提醒(?!我)|督促|通知|告诉|敲打|喊(?=一?[下声])|问问(?=他)){_ONCE}"
_SAY = "(?:[说讲](?:清楚|明白|一?[下声])?|提个醒|发(?:个|一?条)?(?:提醒|通知|消息|信息)|发一下|打个?招呼)"
_END = "(?:[吧哈啊呀呗哦嘛噻咯]|好不好)*"
_RIGHT_BEFORE = phrase(f"{_PLEASE}(?:{_URGE}|[叫让]|要求)$")
_TO = phrase(f"{_PLEASE}(?:这话)?[跟和给对向同]$")
_SAYING = phrase(f"都?{_SAY}{_END}")
_URGING = f"{_PLEASE}(?:{_URGE}(?:{THEM}|组长|书记)?|[跟和给同]{THEM}都?{_SAY}|提个醒|发个?提醒){_END}"
_RIGHT_BEHIND = phrase(f"[，。 ]?(?:{_URGING}|{_PLEASE}(?=[让叫请]{THEM}))")
_ONLY_THE_ORDER = phrase(_URGING)
_CLAUSES = phrase("[，。；：！ \n]+")
_IS_NO_ORDER = phrase(
    "提醒我|[叫喊]我|[不别甭]用?要?[再都]?(?:催|提醒|通知|发[给了])|要不要|[催醒知][过了][吗没]|怎么(?:催|提醒)|除了|除外|等会|回头再催"
    f"|(?:{DAY}|{PERIOD}|{PART}|{TIME}|过.天|等等)[再你帮我]*(?:催|提醒|督促|通知|发(?!我|给|来|群))|我(?:已经?|昨天|刚才?|自己|来|去)+(?:催|提醒|通知)"
)
_IS_ANOTHER_MATTER = phrase(
    f"^(?:[再并也还]|另外|顺便|同时|然后|麻烦|帮我|你)*(?:(?:催|提醒|转告|通知|告诉)(?!{_ONCE}(?:{THEM}|我|$))|[查导看](?:一?下|看|出))|？|[吗呢]$"
    f"|[跟和给同]{NAME}(?:同志)?[说讲带]|^{ITEM}.{{0,2}}(?:给|[改弄][完好]|完成)|告诉我.{{0,3}}哪几个$"
)


class Chase(NamedTuple):
    """There are `reminders` only where those meant are called by what they owe: the words, and the slots."""

    wish: WantedOfThem
    reminders: Sequence[tuple[str, Slots]] = ()


def chase_in(said: Said) -> Chase | None:
    """None where it orders no reminder for now, or something else besides."""
    if len(said.words) > LONGEST or said.has(_IS_NO_ORDER):
        return None
    said = spelt_out(said)
    for each in _side_by_side(said.text, those_who_owe(said)):
        if (around := _around(said.text[: each[0].begins], said.text[each[-1].ends :])) is not None:
            wish = _wish(said, *around)
            called = [(said.marks.plain(said.text[one.begins : one.ends]), one.reminder) for one in each]
            return wish and Chase(wish, called)
    order = _OF_OTHERS.search(said.text)
    wish = order and _wish(said, "", said.text[order.end() :])
    return Chase(wish) if wish else None


_OF_OTHERS = phrase(
    f"(?:{_URGE}|[让叫请]|要求){THEM}(?:[两三几][个位]人?|[俩仨])?都?{_ONCE}|(?:催|提醒|督促)[^，。；： ]*"
)
"""Where they are named, the order is its whole clause."""
_NOT_THAT = phrase("^不是[^，。]{2,12}[，。 ]+")
_IS_OF_THE_CARD = phrase(f"确认|取消|算了|改[成到为]|名单|[加去减删]掉?上?(?:{NAME}|{BRANCH})|{ITEM}")


def added_to_a_card(said: Said) -> WantedOfThem | None:
    """让他们写份心得, while the reminder waits for its yes."""
    said = spelt_out(said)
    text = _NOT_THAT.sub("", said.text)
    clauses = _clauses(text)
    if said.has(_IS_NO_ORDER) or _IS_OF_THE_CARD.search(text) or any(map(_IS_ANOTHER_MATTER.search, clauses)):
        return None
    return wish_to_a_card(said, clauses)


def is_for_now(said: Said) -> bool:
    return not said.has(_IS_NO_ORDER)


def clauses_without_orders(text: str) -> list[str] | None:
    """None where one of them is another matter."""
    each = [one for one in _clauses(text) if not _ONLY_THE_ORDER.fullmatch(one)]
    return None if any(map(_IS_ANOTHER_MATTER.search, each)) else each


def spelt_out(said: Said) -> Said:
    """Numbers and offices are words here: 催一遍, 没开会的组长."""

    def words(mark: re.Match[str]) -> str:
        plain = said.marks.plain(mark[0])
        return plain if re.match(NUMBER, mark[0]) or plain in _OFFICES else mark[0]

    return said.part(re.sub(f"{NUMBER}|{NAME}", words, said.text))


_OFFICES = frozenset({"书记", "支部书记", "组长", "小组长", "党小组长"})


_AND = phrase("[和、跟及与]|，?(?:还有|以及)")


def _side_by_side(text: str, found: Sequence[CalledOwing]) -> list[list[CalledOwing]]:
    """没补学的和没交承诺的"""
    runs: list[list[CalledOwing]] = []
    for one in found:
        if runs and _AND.fullmatch(text, runs[-1][-1].ends, one.begins):
            runs[-1].append(one)
        else:
            runs.append([one])
    return runs


def _around(before: str, behind: str) -> tuple[str, str] | None:
    """The same without the order, where it is for those who are called between the two."""
    if order := _RIGHT_BEFORE.search(before):
        return _without_its_clause(before[: order.start()]), behind
    if (to := _TO.search(before)) and (order := _SAYING.match(behind)):
        return _without_its_clause(before[: to.start()]), behind[order.end() :]
    if order := _RIGHT_BEHIND.match(behind):
        return _without_its_clause(before), behind[order.end() :]
    is_its_own_clause = _CLAUSES.match(behind) and any(map(_ONLY_THE_ORDER.fullmatch, _clauses(behind)))
    return (_without_its_clause(before), behind) if is_its_own_clause else None


def _without_its_clause(before: str) -> str:
    return re.sub("[^，。；：！ ]*$", "", before)


def _clauses(text: str) -> list[str]:
    return [one for one in _CLAUSES.split(text) if one]


_NOT_FOR_THEM = phrase(
    "(?:。[^。]*|[，。][^，。]*)，(?:这[句个些]?话?[就你先]*(?:不用|不要|别|甭)[跟和给他们]*[发讲说写提]|你[心里]*(?:知道|有数)就[行好]).*"
)


_GIVES_A_PROBLEM = phrase(f"{DAY}交?给{NAME}")
"""1号给王芳: its number may have been taken for a day."""


def _wish(said: Said, before: str, behind: str) -> WantedOfThem | None:
    first, then = clauses_without_orders(before), clauses_without_orders(_NOT_FOR_THEM.sub("", behind))
    if first and any(map(_GIVES_A_PROBLEM.fullmatch, first)):
        return None
    return None if first is None or then is None else wish_in(said, first, then)
