"""…，完了提醒我九点订票; …。另外我的学时也查一下: an errand or a question that is tacked on to another matter [decision 109]."""

import re
from collections.abc import Iterator
from dataclasses import dataclass

from bot.language.phrase import phrase

LONGEST, SHORTEST = 90, 4

_AND = "然后|完了|另外?|还有(?:件事)?|再|顺便|顺手|同时|此外|并(?=请)|也(?=麻烦|请|帮)|第二，|2[、.]"
_PLEASE = "(?:请你?|麻烦[你您]?|帮我|给我|你){0,3}"
_SEAM = phrase(f"(?P<stop>[。；？！])?[，。；？！ ]*(?P<joint>(?:(?:{_AND})[， ]?)*)")
_REMINDER = phrase(
    f"{_PLEASE}[今明后下周礼星0-9一二三四五六七八九十][^，。]{{1,12}}?提醒我(?!一下).{{2,}}|{_PLEASE}定个提醒.{{4,}}"
)
_RELAY = phrase(f"{_PLEASE}(?:转告|告诉(?!我)|通知|跟[^，。我]{{1,6}}说|提醒[他她]|叫[^，。我]{{2,}})..+")
_TO_US = "(?:我想(?:了解|问)一?下|还?想问一?下|请?告知|帮我|[查看]一?[下看询]?|：|目前的?|现在){0,4}"
_QUESTION = phrase(
    f"{_TO_US}(?P<itself>(?:我的?学时|我还?有(?:啥|什么|哪些)|(?:我们|咱们?)(?:支部)?[^，。]{{0,4}}(?:[几得]分|多少分)|(?:未销号问题|整改)(?:情况|还剩|现在|到哪|有哪些)"
    "|(?:支委会|下次学习)的?(?:召开)?(?:是?(?:哪天|几时|啥时候|什么时候)|时间)|(?:明天有?)?(?:哪些同志|谁)请假|请假名单)[^，。]{0,9}[。？]?)"
)
_ASKS = phrase(
    "(?:[哪几啥谁]|多少|什么|够没)[^，。会今明大下]{0,4}[。？]?$|^(?:[查看]|我想|还?想问|请?告知)(?!.*[她他报发])|(?:查|告诉我)一?下[。？]?$"
)
_GOES_ON = phrase(f"[。；][^。；]{{2}}|，(?:{_AND}|时间|地点|{_PLEASE}(?:通知|告诉|转告))")
_IS_HIS_OWN = phrase("我|咱")
_MAY_BE = phrase("提醒|转告|告诉|通知|跟.{1,6}说|叫|学时|[几少得]分|整改|问题|支委会|下次学习|请假|待办|没批")
_HAS_AN_ERRAND = phrase("提醒我|定个提醒|转告|跟.{1,6}说|[？。]叫")


@dataclass(frozen=True, slots=True)
class TackedOn:
    """`is_set_off`: by a word like 另外 or a full stop. `is_for_us`: it cannot be part of words for somebody else."""

    first: str
    second: str
    is_set_off: bool
    is_for_us: bool

    def second_to(self, name: str) -> str:
        return re.sub("(?<=[跟诉告知醒])[他她](?![们俩])", name, self.second, count=1)

    @property
    def only_means_to(self) -> bool:
        return re.search("想|打算|准备", self.first) is not None


def may_have_an_errand(words: str) -> bool:
    """A first look at what sounds like a question."""
    return _HAS_AN_ERRAND.search(words, SHORTEST) is not None


def tacked_on(words: str) -> Iterator[TackedOn]:
    """The places at which it may begin, the first first."""
    if len(words) > LONGEST or not _MAY_BE.search(words, SHORTEST):
        return
    for seam in _SEAM.finditer(words):
        first, second = re.sub("^(?:1[、.]|第一，)", "", words[: seam.start()]), words[seam.end() :]
        if (
            not seam[0]
            or len(first) < SHORTEST
            or (seam[0].startswith("完了") and first[-1] in "补学看查做改开收交")
        ):
            continue
        if _GOES_ON.search(second) or (
            seam[0].strip("，。； ").startswith("2") and not words.startswith("1")
        ):
            continue
        is_set_off, has_a_joint = bool(seam["stop"] or seam["joint"]), bool(seam["joint"])
        if (question := _QUESTION.fullmatch(second)) and _ASKS.search(second):
            is_for_us = is_set_off and _IS_HIS_OWN.search(second) is not None
            yield TackedOn(first, question["itself"], is_set_off, is_for_us)
        elif _REMINDER.fullmatch(second):
            yield TackedOn(first, second, is_set_off=True, is_for_us=has_a_joint)
        elif _RELAY.fullmatch(second):
            yield TackedOn(first, second, is_set_off, is_for_us=False)
