"""1号, 后边那俩, 公开栏的事, 其余: where somebody turns to which of his branch's few problems [decision 97, 103]."""

import re
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from bot.language.marking.items import NO_PLACE
from bot.language.marking.numbers import CHINESE, small
from bot.language.phrase import phrase

_N = f"[0-9]{{1,3}}|[{CHINESE}]{{1,3}}"
_NO_DAY = "(?<![至月于在差有缺0-9])(?<![延拖推缓放改得要等宽限期长提前干做弄号日]到)"
_BY_NUMBER = phrase(
    f"{_NO_DAY}(?<![{CHINESE}])(?:问题(?P<behind>{_N})号?(?![{CHINESE}0-9个条项人起块直定样下并])"
    f"|第?(?P<before>{_N})号{NO_PLACE}(?![之以]?前|[上下]午|回来|[到至][0-9])|第(?P<nth>{_N})条)"
)
_BARE = phrase(
    f"{_NO_DAY}(?<![第周期拜延.:：])[0-9]{{1,3}}(?![0-9号日月点个条项人位名份本天次年%:小分楼组支]|党[小支]|周(?:$|[，。 内吧后时])|[.：][0-9])"
)
_IN_A_ROW = phrase("(?:[、和][0-9]{1,3})+号")
_SO_MANY = "(?:(?P<many>[两二三四五六2-6几])[个条项]|(?P<short>[俩仨]))(?![人月星礼小多同党]|工作)"
_BY_PLACE = phrase(
    "(?P<back>倒数)?第(?P<nth>[一二三四五六1-6])[个条项]|(?P<first>头一?[个条])|(?P<last>(?:最后|末)[那一]*[个条项]|后一[个条])|(?P<middle>中间[那一]*[个条])"
)
_AT_AN_END = phrase(f"(?<![提之目])(?P<end>[前头后])[面边头]?儿?[那这的]?{_SO_MANY}")
_THE_REST = phrase(
    "(?:剩[下余]|另外?|其[他它余])的?[那这]?(?:[一两三几][个条项](?!人)|[俩仨]|问题)|(?:剩下|其[他它余]|别)的(?![人同])|其余(?![人同党])|剩下(?=都)"
)
_IS_OF_THAT_ONE = phrase(
    "[本份人]了?，?(?:剩|其)|(?:其[他它余]|剩[下余])(?:月份)?的?(?:同志|记录|栏目|内容|材料|笔记|部分)"
)
"""The rest of one problem, and not the other problems."""
_EVERY_ONE = phrase(
    f"(?<![有差剩还第他她我你们])(?:以上|上述|[这那])?{_SO_MANY}|(?:以上|上述|所有|全部|[这那]些)的?(?:整改)?问题|(?:整改|问题)(?:的事)?(?=全?都|全部)"
)
_IS_OF_PROBLEMS = phrase("问题|整改|[都均全]|统一|一[起块并]|依次|分别|[我由给交]")
_ALL_OF_THEM = phrase("^(?:[那就嗯哦，]|已经)*(?=都|全部|一人一[个条]|按顺序|依次)")
_TELLS_NOTHING = phrase(
    "[没有未不缺的了过于人月还是就也都在和与及或个这那已一0-9]|学习|支委|委会|党员|活动|主题|党日|题党|季度|整改|问题"
)
_COMMON = frozenset({"内容", "记录", "更新", "主持", "持人", "材料", "会议"})
_ALSO_CALLED = {"补签": "签字", "签名": "签字"}
_BEGINS_ONE = phrase("(?:[，。； 了和跟管]|那[个份]|会|^会议)$")
"""Such a word turns to a problem only where a sentence may begin."""
_IS_SPOKEN_OF = phrase("[给让交归由延那]|的[事问]|问题")
_IN_ITS_NAME = phrase("(?:会议|没有?|缺少?|未|的)")
_CALLED = phrase(
    "(?:[的那这]{0,2}[个条项块]?的?(?:问题|事[儿情]?)|一事|[那这][个条项块]儿?)(?:的?整改(?=[由给交让请我]))?"
)
_JOINS_TWO = phrase("[、和跟与及]|以及|还有|")
_BUT, _BUT_ENDS = phrase("除了?$"), phrase("[以之]?外[， ]?|[， ]?(?=都|全|均|其|别的|另|剩|问题|整改)")
_BUT_BEHIND = phrase("除外|[以之]外")


class ListedProblem(NamedTuple):
    number: str
    text: str


class Turn(NamedTuple):
    """The words from `start` to `end` name problems. Without `numbers` they sum up those that are named already."""

    start: int
    end: int
    numbers: tuple[str, ...]
    by_matter: bool = False


def problem_turns(words: str, listed: Sequence[ListedProblem], *, in_view: bool) -> list[Turn]:
    """In their order. `in_view`: he has their list before him, or calls them problems."""
    numbers = tuple(one.number for one in listed)
    named = single_turns(words, listed, in_view=in_view)
    others = tuple(one for one in numbers if not any(one in turn.numbers for turn in named))
    rest = [
        Turn(*found.span(), others)
        for found in _THE_REST.finditer(words)
        if named and others and not _IS_OF_THAT_ONE.search(words)
    ][:1]
    if but := _all_but(words, named, rest, others):
        return but
    every = [*_every_one(words, numbers, named, in_view=in_view)]
    return [_with_its_label(words, one) for one in _apart([*named, *rest, *every])]


def single_turns(words: str, listed: Sequence[ListedProblem], *, in_view: bool) -> list[Turn]:
    """Those that need no other to be understood."""
    numbers = tuple(one.number for one in listed)
    placed = [*_by_place(words, numbers)] if in_view else []
    counted = _apart([*placed, *_by_number(words, numbers, in_view=in_view)])
    single = _apart(
        [
            *counted,
            *(one for one in _by_matter(words, listed, in_view=in_view) if _stands_out(words, one, counted)),
        ]
    )
    return _joined(words, [_with_its_label(words, one) for one in single])


def _by_number(words: str, numbers: Sequence[str], *, in_view: bool) -> Iterator[Turn]:
    for found in _BY_NUMBER.finditer(words):
        if (number := str(small(found[found.lastgroup or 0]))) in numbers:
            yield Turn(*found.span(), (number,))
    first = _BY_NUMBER.search(words)
    for found in _BARE.finditer(words):
        is_a_point = first is not None and first.start() < found.start()  # 2号已整改：1.……
        if found[0] in numbers and ((in_view and not is_a_point) or _IN_A_ROW.match(words, found.end())):
            yield Turn(*found.span(), (found[0],))


def _by_place(words: str, numbers: tuple[str, ...]) -> Iterator[Turn]:
    for found in _AT_AN_END.finditer(words):
        if 0 < (many := _how_many(found)) < len(numbers):
            yield Turn(*found.span(), numbers[-many:] if found["end"] == "后" else numbers[:many])
    for found in _BY_PLACE.finditer(words):
        nth = small(found["nth"]) if found["nth"] else 0
        meant = {
            "nth": (numbers[::-1] if found["back"] else numbers)[nth - 1 : nth],
            "first": numbers[:1],
            "last": numbers[-1:],
            "middle": numbers[1:-1] * (len(numbers) == len("上中下")),
        }[found.lastgroup or ""]
        if meant:
            yield Turn(*found.span(), meant)


def _how_many(found: re.Match[str]) -> int:
    """Nought for 几."""
    said = (found["many"] or found["short"] or "几").translate(str.maketrans("两俩仨", "二二三"))
    return 0 if said == "几" else small(said)


def _every_one(
    words: str, numbers: tuple[str, ...], named: Sequence[Turn], *, in_view: bool
) -> Iterator[Turn]:
    """Beside those that are named one by one, it is these."""
    so_many = len({number for one in named for number in one.numbers})
    for found in _EVERY_ONE.finditer(words):
        if so_many > 1 and _how_many(found) in (0, so_many):
            yield Turn(*found.span(), ())
        elif (
            in_view and not named and _how_many(found) in (0, len(numbers)) and _IS_OF_PROBLEMS.search(words)
        ):
            yield Turn(*found.span(), numbers)
        if not named:
            return
    if in_view and not named and not _EVERY_ONE.search(words) and (begins := _ALL_OF_THEM.match(words)):
        yield Turn(begins.end(), begins.end(), numbers)


def _all_but(words: str, named: Sequence[Turn], rest: Sequence[Turn], others: tuple[str, ...]) -> list[Turn]:
    """除了3号都改好了 says nothing of 3号."""
    for one in named[:1] if len(named) == 1 and others else ():
        but = _BUT.search(words, 0, one.start)
        ends = _BUT_ENDS.match(words, one.end) if but else _BUT_BEHIND.match(words, one.end)
        if ends:
            return [
                Turn((but.start() if but else one.start), max([ends.end(), *(r.end for r in rest)]), others)
            ]
    return []


def _stands_out(words: str, matter: Turn, counted: Sequence[Turn]) -> bool:
    """3号整改完成了，已由我签字: behind a number, a word of another problem tells how."""
    before = [one for one in counted if one.start < matter.start and one.numbers != matter.numbers]
    begins = _BEGINS_ONE.search(words, 0, matter.start) or _IS_SPOKEN_OF.match(words, matter.end)
    return not before or (begins is not None and words[matter.start : matter.end] not in _COMMON)


def _by_matter(words: str, listed: Sequence[ListedProblem], *, in_view: bool) -> Iterator[Turn]:
    for at in range(len(words) - 1):
        pair = words[at : at + 2]
        theirs = [one for one in listed if _ALSO_CALLED.get(pair, pair) in one.text]
        is_in_passing = pair in _COMMON and not _begins_one(words, at, in_view=in_view)
        if len(theirs) == 1 and pair.isalpha() and not _TELLS_NOTHING.search(pair) and not is_in_passing:
            start, end = at, at + 2
            while start > 0 and words[start - 1 : start + 1] in theirs[0].text:
                start -= 1
            start -= len("会议") * words.endswith("会议", 0, start)
            while (further := _further(words, end, theirs[0].text)) > end:
                end = further
            yield Turn(start, end, (theirs[0].number,), by_matter=True)


def _begins_one(words: str, at: int, *, in_view: bool) -> bool:
    return (at == 0 or bool(_BEGINS_ONE.search(words, 0, at))) and (in_view or words.startswith("记录", at))


def _further(words: str, end: int, text: str) -> int:
    """As far as the words go on to name it: 支委会记录缺少签字."""
    if end < len(words) and words[end - 1 : end + 1] in text:
        return end + 1
    between = _IN_ITS_NAME.match(words, end)
    at = between.end() if between else end
    pair = words[at : at + 2]
    return (
        at + 2
        if len(pair) == 2 and (pair in text or (between and between[0] + pair[0] in ("没交", "未交")))
        else end
    )


def _with_its_label(words: str, turn: Turn) -> Turn:
    label = _CALLED.match(words, turn.end)
    return turn._replace(end=label.end()) if label else turn


def _apart(turns: Sequence[Turn]) -> list[Turn]:
    """Of two that overlap, the one that is given first."""
    kept: list[Turn] = []
    for one in turns:
        if all(one.end <= other.start or other.end <= one.start for other in kept):
            kept.append(one)
    return sorted(kept)


def _joined(words: str, turns: Sequence[Turn]) -> list[Turn]:
    """One for several in a row. A problem that is spoken of further is not turned to again, nor one in passing behind a number."""
    joined: list[Turn] = []
    for one in turns:
        last = joined[-1] if joined else None
        is_apart = (
            one.by_matter
            and last is not None
            and last.by_matter
            and words.endswith(("个", "事"), 0, one.start)
        )
        if last and (
            one.start < last.end or (_JOINS_TWO.fullmatch(words, last.end, one.start) and not is_apart)
        ):
            numbers = tuple(dict.fromkeys((*last.numbers, *one.numbers)))
            joined[-1] = last._replace(end=max(one.end, last.end), numbers=numbers)
        elif not (last and one.by_matter and set(one.numbers) <= set(last.numbers)):
            joined.append(one)
    return joined


_THIS_ONE = phrase(
    "(?:^|(?<=[，。 ]))[这那][个条](?=[给交由让归我])|(?:(?<=好的，)|(?<=收到，)|(?<=知道了，))(?=交?给|我来|由)"
)
_TO_HIM = phrase("(?:(?<=[给由让])|(?<=也是))[他她](?=$|[，。 ]|负责)")


def spelled_out(words: str, this_one: str, he: str) -> str:
    """这个给他, where one problem has just been shown, or somebody has just been given one."""
    words = _THIS_ONE.sub(f"{this_one}号", words, count=1) if this_one else words
    return _TO_HIM.sub(he, words) if he else words
