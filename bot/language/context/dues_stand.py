"""刘洋补上了，齐了; 等一下，于到的还没给: how the dues of a month stand, where it is known that they are spoken of [decision 108]."""

import re
from enum import Enum, auto

from bot.language.marking.marks import DAY, EVENT, ITEM, NAME, NUMBER, PERIOD
from bot.language.marking.said import Said
from bot.language.phrase import phrase

LONGEST = 50

_PAID = "(?:交|缴|给|转|收|补|垫|送|捎)(?:给?我|钱|[上过到]来?|来|清|完)?"
_STANDS = phrase(
    "(?P<out>(?:没有?|未|不能算|不算|还不)[收交]?[齐全](?!额)|[还尚][差缺剩]|就[差剩]|漏了|少(?:了|[^，。]份)|退回|须[^，。]{0,4}补交"
    "|(?:没有?|未)(?:交纳?|缴|给|转)(?!的了|人)|的还没有?(?=$|[，。 呢]))"
    f"|(?P<others>(?:其[他它余]|别|剩下|除[^，。]{{1,12}}外|{NUMBER}组)[^，。]{{0,4}}?[都均全][^，。]{{0,2}}?{_PAID})"
    f"|(?P<all>(?<!组)(?<!组已)[收交]齐|全?齐[了啦]|全齐|收全|[就下]全了|(?:没有?|无)人?欠|不差人|一个不差|(?:全部|均|都)已?经?{_PAID}(?:[了啦]|$|(?=[，。]))|已?全部(?:收到|到账))"
    f"|(?P<one>{_PAID}[了啦])"
)
_THOSE_TWO = phrase(f"(?:{NAME}|[他她]们?{NUMBER}个?|[他她]俩)[^，。 ]{{0,10}}$")
_OF_SOMETHING_ELSE = phrase(
    f"{EVENT}|{ITEM}|告诉|转告|催|提醒|通知|说(?:一[下声]|声|下(?!周|个|礼拜))|撤|笔记|材料|心得|整改|问题|汇报|总结|台账|照片|请假|的假|签[到字]|学时|[开散]会|人[都到]?[到齐]|[到来]齐"
    f"|[吗么谁哪几]|多少|怎么|咋|是不是|有没有|是否|如果|要是|的话|等[^，。下会一]|应该|估计|好像|可能|差不多|基本|快[收交]|打算|准备|[就才能会再][收交]齐|{DAY}前|[？]|[没了]没$"
)
_IS_PAST = phrase("(?:昨天|前天|之前|原来|本来|上午|早上)$")


class Dues(Enum):
    ALL_IN = auto()
    NOT_ALL = auto()
    ONE_PAID = auto()


def may_tell_of_dues(words: str) -> bool:
    """A first look."""
    return (
        len(words) <= LONGEST and _STANDS.search(words) is not None and not _OF_SOMETHING_ELSE.search(words)
    )


def how_they_stand(said: Said) -> Dues | None:
    """By what is said last. None where it is asked, hoped for, or said beside something else."""
    if len(said.words) > LONGEST or _OF_SOMETHING_ELSE.search(said.text) or len(months_in(said)) > 1:
        return None
    told = [
        _one(found)
        for found in _STANDS.finditer(said.text)
        if not _IS_PAST.search(said.text, 0, found.start())
    ]
    if Dues.NOT_ALL in told and told[-1] is not Dues.ALL_IN:
        return Dues.NOT_ALL
    return Dues.ALL_IN if Dues.ALL_IN in told else next(filter(None, told), None)


def months_in(said: Said) -> list[str]:
    """Their marks."""
    return [one for one in re.findall(PERIOD, said.text) if "月" in said.marks.plain(one)]


def _one(found: re.Match[str]) -> Dues | None:
    """其余都交了 leaves open what has become of those who are named."""
    if found["all"]:
        is_of_some = (
            found[0][0] in "都均"
            and _THOSE_TWO.search(found.string, 0, found.start())
            and "现在" not in found.string
        )
        return Dues.ONE_PAID if is_of_some else Dues.ALL_IN
    return Dues.NOT_ALL if found["out"] else Dues.ONE_PAID if found["one"] else None
