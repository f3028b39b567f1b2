"""第一个签好了公开栏让李强弄笔记延到月底: who has his problems before him goes down the list [decision 97].

There are few problems and three things to say of one, so it is enough to find where he turns to each, and which of the three follows.
"""

import re
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from itertools import pairwise
from typing import NamedTuple

from bot.language.marking import mood
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY, LENGTH, NAME, PART, PERIOD
from bot.language.marking.said import Said
from bot.language.phrase import phrase

LONGEST = 90
_IS_FOR_SOMETHING_ELSE = phrase(
    "通知|告诉|转告|提醒|说一?[声下]|^催|异议|申诉|签收|撤|措施|照片|附件|要是|如果|不属实|发.?消息|假|除了|议程|党日|党课|大会|活动|不用延|查一?下|我催|不归|的会(?!议)|(?:安排|买|写|准备)好"
)
_COUNTED = "一二三四五六"
_BY_PLACE = phrase(
    f"(?P<back>倒数)?第(?P<nth>[{_COUNTED}1-6])[个条项]|(?P<first>头一?[个条])|(?P<last>(?:最后|末)[那一]*[个条])|(?P<middle>中间[那一]*[个条])"
    "|(?P<rest>(?:剩下|另外|其[他余])的?(?:[那这]?[两俩三几][个条]|的))|(?P<all>(?<![那这有差])[两三四五][个条项](?:问题)?(?=都|全|统一|一[起块]))"
    "|(?<![到至月0-9差有])(?P<number>[0-9]{1,3})(?:号|(?=[、和都已给]))"
)
_TELLS_NOTHING = phrase(
    "[没有未不缺的了过于人月还是就也都在和与及或个这那已一0-9]|学习|支委|委会|党员|活动|主题|党日|题党|季度"
)
_COMMON = frozenset({"内容", "记录", "更新", "主持", "持人", "材料", "会议"})
_BEGINS_ONE = phrase("(?:[，。； 了和跟]|那[个份]|会|^会议)$")
"""Such a word turns to a problem only where a sentence may begin."""
_JOINS_TWO = phrase("(?:那[个条]|的事|问题)?[、和跟与 ]*")
_TAKES_IT = phrase("[^，。； ]{2,3}?(?:负责|牵头|[管弄收抓盯把])$")
_PAUSE = phrase("[，。；！ \n]")

_WHEN = f"(?:{PERIOD}?{DAY}|{PERIOD})"
_MORE_TIME = phrase(
    f"(?:[延拖推缓放改]|宽限|放宽|延期)[到至](?P<until>{_WHEN})|(?:顺延|延期?|延长|宽限|多给)个?(?P<by>{LENGTH})|(?:不完|不及|赶不上)[， ]*(?P<rather>{_WHEN})吧"
)
_A_DUTY = "(?:负责|牵头|处理|落实|整改|[管弄办收催抓跟盯改换]|跑一趟)"
_GIVEN_TO = phrase(
    f"(?:[给由换派归]|安排|[换改]成)(?P<to>{NAME})(?:同志)?[吧啊]?(?=$|[，。； ]|它)"
    f"|(?<![是])(?<!是[让叫])(?P<he>{NAME})(?:同志)?(?:[去来]|抓紧|挨个)*(?:{_A_DUTY}|要$|把.*领)(?![^，。]{{0,3}}[了过完好齐的])"
)
_SLIPPED = phrase("不对|不是|算了|还是|[换改]成")
_AN_ORDER = phrase("延|宽限|给|负责|[让叫]")
_BY_WHEN = phrase(f"({_WHEN}){PART}?之?前")
_IS_DONE = phrase(
    "(?:完成|搞定|解决|落实|办结|到位|完事|[完好齐新签换改]|[签补交换]上|[签换改新]过字?|上来|新的)了(?![0-9一二两三四五六七八九十几半])|已经?.{0,6}(?:[齐完]|落实|解决|到位)|办结|整改完成|销号"
)
_IS_NOT_DONE = phrase(
    "[没未](?!问题|交[^，。]{0,3}[的那])|还[差得要在]|不[完了及好]|[快才再就]要?[完好改弄告]|了再|马上|差不多|一半|争取|正在|等|准备|打算|预计|能|无法|下周|进度|换成"
)


class ListedProblem(NamedTuple):
    number: str
    text: str


@dataclass(frozen=True, slots=True)
class OfSome:
    """What is said of some problems. `plain` are its orders in the words that follow 1号, none where it is not understood."""

    numbers: tuple[str, ...]
    words: str
    plain: tuple[str, ...]

    @property
    def more(self) -> str:
        """What follows its first clause, where that holds its one order."""
        first, _, rest = self.words.partition("，")
        holds_it = len(self.plain) == 1 and _AN_ORDER.search(first) and not _SLIPPED.search(rest)
        return rest if holds_it else ""


class _Turn(NamedTuple):
    start: int
    end: int
    numbers: tuple[str, ...]


def down_the_list(words: str, listed: Sequence[ListedProblem], marked: Callable[[str], Said]) -> list[OfSome]:
    """Nothing where it names none of them, asks, or wants something else with them."""
    if len(words) > LONGEST or mood.asks(words) or _IS_FOR_SOMETHING_ELSE.search(words):
        return []
    turns = _joined(words, sorted([*_by_place(words, listed), *_by_matter(words, listed)]))
    named = {number for one in turns for number in one.numbers}
    if not named:
        return []
    others = tuple(one.number for one in listed if one.number not in named)
    starts = [0, *(_start(words, one, before.end) for before, one in pairwise(turns))]
    stretches = (
        words[start:end].strip("，。；！ \n")
        for start, end in zip(starts, [*starts[1:], len(words)], strict=True)
    )
    return [
        OfSome(one.numbers or others, told, tuple(_plainly(marked(_BY_PLACE.sub("它", told)))))
        for one, told in zip(turns, stretches, strict=False)
    ]


def _by_place(words: str, listed: Sequence[ListedProblem]) -> Iterator[_Turn]:
    """The rest has no numbers yet."""
    numbers = [one.number for one in listed]
    for found in _BY_PLACE.finditer(words):
        nth = found["nth"] and (
            int(found["nth"]) if found["nth"].isdigit() else _COUNTED.index(found["nth"]) + 1
        )
        meant = {
            "nth": (numbers[::-1] if found["back"] else numbers)[nth - 1 : nth] if nth else [],
            "first": numbers[:1],
            "last": numbers[-1:],
            "middle": numbers[1:-1] * (len(numbers) == len("上中下")),
            "all": numbers * (_COUNTED.find(found[0][0].replace("两", "二")) + 1 == len(numbers)),
            "number": [one for one in numbers if one == found["number"]],
        }.get(found.lastgroup or "", [])
        if meant or found["rest"]:
            yield _Turn(*found.span(), tuple(meant))


def _by_matter(words: str, listed: Sequence[ListedProblem]) -> Iterator[_Turn]:
    for at in range(len(words) - 1):
        pair = words[at : at + 2]
        theirs = [one.number for one in listed if pair in one.text]
        is_in_passing = pair in _COMMON and at > 0 and not _BEGINS_ONE.search(words, 0, at)
        if len(theirs) == 1 and pair.isalpha() and not _TELLS_NOTHING.search(pair) and not is_in_passing:
            yield _Turn(at, at + 2, (theirs[0],))


def _joined(words: str, turns: Sequence[_Turn]) -> list[_Turn]:
    """One for a problem that is named again, and for several in a row."""
    joined: list[_Turn] = []
    for one in turns:
        last = joined[-1] if joined else None
        if last and one.numbers and set(one.numbers) <= set(last.numbers):
            joined[-1] = last._replace(end=one.end)
        elif (
            last
            and one.numbers
            and words[last.end : one.start].strip()
            and _JOINS_TWO.fullmatch(words, last.end, one.start)
        ):
            joined[-1] = _Turn(last.start, one.end, (*last.numbers, *one.numbers))
        else:
            joined.append(one)
    return joined


def _start(words: str, turn: _Turn, earliest: int) -> int:
    """With its clause; without a pause, with whoever takes it."""
    pauses = [found.end() for found in _PAUSE.finditer(words, earliest, turn.start)]
    takes = _TAKES_IT.search(words, max(earliest, turn.start - len("周建平负责")), turn.start)
    return pauses[-1] if pauses else takes.start() if takes and takes.start() > earliest else turn.start


def _plainly(said: Said) -> Iterator[str]:
    """What is said first counts: whoever is named behind it, or in its reason, takes nothing over."""
    later, given = _MORE_TIME.search(said.text), list(_GIVEN_TO.finditer(said.text))
    before = said.part(said.text[: given[0].start()]) if given else said
    if later is None and _is_over(before):
        yield DONE
        return
    first = given[-1 if said.has(_SLIPPED) else 0] if given else None
    person = said.marks.value(first["to"] or first["he"]).person if first else None
    if first and person and not (later and later.start() < first.start()):
        by = _BY_WHEN.search(said.text) if later is None else None
        yield f"交给{person.name}整改" + (f"，{said.marks.plain(by[1])}前完成" if by else "")
    if later is not None:
        until = later["until"] or later["rather"]
        yield "申请延期" + said.marks.plain(f"到{until}" if until else later["by"])


def _is_over(said: Said) -> bool:
    days = (day.on(said.today, Tense.PAST, said.calendar) or said.today for day in said.values(DAY))
    is_to_come = any(day > said.today for day in days) or re.search(f"{DAY}之?前", said.text)
    return bool(_IS_DONE.search(said.words)) and not _IS_NOT_DONE.search(said.words) and not is_to_come


DONE = "整改完成了"
