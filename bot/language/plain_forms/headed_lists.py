"""同意的：张明、孙涛。不同意的：刘洋: what heads a list is said of those behind it, never of those before [decision 193].

Each list is put as people mostly say it, with its head last. No head has to be known for that.
"""

import re
from collections.abc import Collection, Iterator
from itertools import takewhile
from typing import NamedTuple

from bot.language.marking.mood import asks
from bot.language.marking.turns import TAKES_BACK
from bot.language.phrase import phrase
from bot.language.text.normalise import clean

LONGEST = 160
_VERDICTS = "不?(?:同意|批准?|通过|合格)|[退驳]回"
_MAY_BE = phrase(f"(?:[:：】]|的[有是]).*(?:[:：】]|的[有是])|^(?:{_VERDICTS}) ", re.DOTALL)
_STAYS_AS_IT_IS = phrase(
    "通知|转告|告诉|提醒|群发|[跟给和][^，。]{2,4}说|表决|投票|选举|评议|(?:下周|下个?月|[明后]天|计划|预计)完成"
)
"""Words for others, a vote, what is still to be done."""
_IN_BRACKETS = phrase("【([^【】]{1,6})】[:：]?")
_BEFORE_A_BLANK, _ENDS_WITH_ONE = phrase(f"(?:^|[ ；，])({_VERDICTS}) "), phrase(f"(?:{_VERDICTS})。?$")
_A_STEP = phrase(f"{_VERDICTS}|完成|改[好完]")
_NOBODY = ("", "无", "没有")
_HEAD = phrase("(?<![^，。； \n])([^，。；：、 \n（]{1,12}?)(?:(的(?:人|同志|问题)?(?:[有是]：?|：))|：)")
_ROW = phrase("[^，。；\n]+")
_ONE = phrase("([^、和跟 （）号]+号?)(?:（([^（）]+)）)?[、和跟 ]*")
_NUMBERED = phrase(r"\d{1,3}号?")
_DENIED = phrase("(?:还|尚|暂)?[不没未]|驳回|退回|待定|暂缓")
_MATTER = phrase("请?假|补学|延期")
_A_VERDICT = phrase("不?予?(?:同意|批准?|准|驳回)了?")
_GOES_ON_COUNTING = phrase(r"\d+[人名个位]")
_PAUSES = "，。； \n"


class HeadedList(NamedTuple):
    head: str
    members: list[tuple[str, str]]
    """Each with what stands in brackets behind it."""
    rest: str


def with_their_heads_last(text: str, names: Collection[str]) -> str:
    """As it was typed, unless all of it is two or more such lists, of colleagues or problems."""
    if len(text) > LONGEST or not _MAY_BE.search(text) or _STAYS_AS_IT_IS.search(text):
        return text
    plain = _with_colons(clean(_IN_BRACKETS.sub(r"；\1：", text).replace("\n", "；")).lstrip("；"))
    lead, *parts = _HEAD.split(plain)
    if parts and not parts[2].strip(_PAUSES) and not _A_STEP.search(parts[0]):
        lead, parts = f"{lead}{parts[0]}{parts[1] or '：'}", parts[3:]  # a heading of them all
    heads, are_labels = parts[::3], not all(parts[1::3])
    filled = [one for one in zip(heads, parts[2::3], strict=True) if one[1].strip(_PAUSES) not in _NOBODY]
    lists = [one for head, body in filled if (one := _list(head, body, names))]
    if not 0 < len(lists) == len(filled) or len(set(heads)) < 2 or asks(plain) or TAKES_BACK.search(plain):
        return text
    if are_labels and not any(_DENIED.match(one) or _A_STEP.search(one) for one in heads):
        return text  # 主持人：张华；记录人：李娜
    return lead + "；".join(_in_turn(lists, lead))


def _with_colons(text: str) -> str:
    """通过 1号 3号 退回 2号: where it begins so and ends otherwise, the verdicts are heads."""
    is_so = _BEFORE_A_BLANK.match(text) and not _ENDS_WITH_ONE.search(text)
    return _BEFORE_A_BLANK.sub(r"；\1：", text).lstrip("；") if is_so else text


def _list(head: str, body: str, names: Collection[str]) -> HeadedList | None:
    """It goes on over commas for as long as there are members."""
    members: list[tuple[str, str]] = []
    end = 0
    for row in _ROW.finditer(body):
        each = list(
            takewhile(lambda one: one[1] in names or _NUMBERED.fullmatch(one[1]), _ONE.finditer(row[0]))
        )
        is_whole = bool(each) and each[-1].end() == len(row[0])
        if not is_whole and not (each and each[-1][0].endswith(" ")):
            break
        members, end = members + [(one[1], one[2] or "") for one in each], row.start() + each[-1].end()
        if not is_whole:
            break
    rest = body[end:].strip(_PAUSES)
    return HeadedList(head, members, rest) if members and not _GOES_ON_COUNTING.match(rest) else None


def _in_turn(lists: list[HeadedList], lead: str) -> Iterator[str]:
    """What was asked for is named once, and holds until another is."""
    are_verdicts = any(_A_VERDICT.fullmatch(_MATTER.sub("", one.head)) for one in lists)
    matter = next(iter(_MATTER.findall(lead + "".join(one.head for one in lists))), "")
    for head, members, rest in lists:
        if are_verdicts:
            matter = next(iter(_MATTER.findall(head)), matter)
            its = matter or ("" if lead or members[0][0][0].isdigit() else "请假")
            head = ("的" + its if its else "") + _MATTER.sub("", head)
        each = [(one + "号" * one.isdigit(), "，".join(filter(None, (why, rest)))) for one, why in members]
        if any(why for _, why in members):
            yield from (f"{one}{head}，{why}".rstrip("，") for one, why in each)
        else:
            yield f"{'、'.join(one for one, _ in each)}{head}，{rest}".rstrip("，")
