"""刘洋补上了，齐了; 等一下，于到的还没给: how the dues of a month stand, where it is known that they are spoken of [decision 108]."""

import re
from enum import Enum, auto

from bot.language.marking.marks import BRANCH, EVENT, ITEM, LENGTH, NAME, NUMBER, PERIOD
from bot.language.marking.said import Said
from bot.language.phrase import phrase

SHORTEST, LONGEST = 3, 50

_PAID = "(?:交|缴|给|转|收|补|垫|送|捎)(?:给?我|钱|[上过到]来?|来|清|完)?"
_STANDS = phrase(
    "(?P<out>(?:没有?|未|不能算|不算)[收交]?[齐全]|[还尚][差缺剩]|就[差剩]|少(?:了|[^，。]份)|(?:没有?|未)(?:[转交]?给我|交纳?|缴|给|转(?:过来)?|到账)|(?<=的)还没有?+(?![交缴给转到]))"
    f"|(?P<others>(?:其[他它余]|别|剩下)[^，。]{{0,4}}?[都均全]已?{_PAID})"
    f"|(?P<all>[收交]齐|全?齐[了啦]|全齐|收全|全了|(?:没有?|无)人?欠[交的]?|不差人|(?:全部|均|都)已?{_PAID}[了啦]|全部(?:收到|到账))"
    f"|(?P<one>{_PAID}[了啦])"
)
_LEADS_TO_IT = phrase(
    f"(?:^|[，。； 了啊下呢]|这回真?|{NAME}(?:同志)?的?|{PERIOD}(?:份?的)?|党费|款项|[把的]钱|[他她]们?|{NUMBER}个|时候|没看见|改成|先?记|昨天就|月初便)"
    "(?:现在|其实|已经?|刚才?|这下|直接|记|算|[都就并还也是]|一样|可以|替[他她]|先)*$"
)
_FOLLOWS_IT = phrase(
    f"[了啊呢啦吧]*(?:$|[，。；！ ]|个?{NAME}|[是就]{NAME}|你?给我?[登记改]|先?记|个?{NAME}?{NUMBER}个|没齐|现在|就差|昨天|是我)"
)
_OF_SOME = phrase(
    f"(?:(?:{NAME}|我)(?:同志)?(?:{LENGTH}|{PERIOD})?的?(?:党费)?|[他她]们?{NUMBER}个?[^，。 ]{{0,8}})[也已经]*$"
)
_OF_SOMETHING_ELSE = phrase(
    f"{EVENT}|{ITEM}|{BRANCH}|告诉|转告|催|提醒|通知|说(?:一[下声]|声|下(?!周|个|礼拜))|撤|笔记|材料|心得|整改|问题|汇报|总结|台账|照片|请假|的假|签[到字]|^确认"
    f"|[吗么谁哪几啥？]|多少|怎么|咋|是不是|有没有|是否|如果|要是|的话|应该|估计|好像|可能|差不多|基本|别|除|以?后|{NAME}就[齐全]|了没|了吧$|查一?下|季度|返还|财务|不登记|[今全去]年"
)


class DuesStand(Enum):
    ALL_IN = auto()
    NOT_ALL = auto()
    ONE_PAID = auto()


def may_tell_of_dues(words: str) -> bool:
    """A first look."""
    return (
        len(words) <= LONGEST and _STANDS.search(words) is not None and not _OF_SOMETHING_ELSE.search(words)
    )


def how_they_stand(said: Said) -> DuesStand | None:
    """By what is said last. None where it is asked or hoped for, or where something else is what is in or missing."""
    text, found = said.text, list(_STANDS.finditer(said.text))
    is_of_dues = all(
        _LEADS_TO_IT.search(text, 0, one.start()) and _FOLLOWS_IT.match(text, one.end()) for one in found
    )
    if (
        not SHORTEST <= len(said.words) <= LONGEST
        or _OF_SOMETHING_ELSE.search(text)
        or not is_of_dues
        or months_in(said)[1:]
    ):
        return None
    told = list(filter(None, map(_one, found)))
    if DuesStand.NOT_ALL in told and told[-1] is not DuesStand.ALL_IN:
        return DuesStand.NOT_ALL
    return DuesStand.ALL_IN if DuesStand.ALL_IN in told else next(iter(told), None)


def names_them(said: Said) -> bool:
    return "党费" in said.words


def months_in(said: Said) -> list[str]:
    """Their marks."""
    return [one for one in re.findall(PERIOD, said.text) if "月" in said.marks.plain(one)]


def _one(found: re.Match[str]) -> DuesStand | None:
    """其余都交了 leaves open what has become of those who are named."""
    if found["all"]:
        return DuesStand.ONE_PAID if _OF_SOME.search(found.string, 0, found.start()) else DuesStand.ALL_IN
    return (
        DuesStand.NOT_ALL
        if found["out"]
        else DuesStand.ONE_PAID
        if found["one"] and re.search(NAME, found.string)
        else None
    )


def is_of_one_group(said: Said) -> bool:
    """二组也收齐了 may tell that now all are."""
    is_one = said.group() is not None and said.words.count("组") == 1 and "，" not in said.words
    return is_one and not any(one in said.words for one in ("也", "支部", "、", "和", "两", "最后"))


def whose_they_are(said: Said) -> str | None:
    """The branch that is named before them; one behind them may be where they went."""
    return said.part(said.text.partition("党费")[0]).branch_name(default=False)
