"""孙涛那个不行高翔那个行; 前两个过，第三个再看看: a word on each of the few things that wait for his [decision 105].

The message is cut behind every verdict. What stands before one tells what it is of, and what follows a no tells why.
"""

import re
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date
from functools import partial

from bot.domain.activity import Reason
from bot.language.cards.notes import TELLS_A_FAULT
from bot.language.context.problem_turns import ListedProblem, single_turns
from bot.language.context.stretches import why
from bot.language.context.verdicts import Verdict
from bot.language.marking import away, mood
from bot.language.marking.days import Tense
from bot.language.marking.items import as_days
from bot.language.marking.marks import BRANCH, DAY, NAME, NUMBER
from bot.language.marking.said import Said
from bot.language.phrase import phrase

Marked = Callable[[str], Said]
SHORTEST, LONGEST = 4, 90
LEAVE, EXTENSION, VERIFICATION = "leave", "extension", "verification"
_GRANTS = "同意|批准|通过|销号|合格|[批准](?![评备时确发])"
_SOME_TIME = "[明后改]天|下[周次午]|回头|以后|过两天|晚点"
_VERDICT = phrase(
    f"(?P<LATER>(?:{_SOME_TIME})?再(?:说|议|看看?|讲|定|验收?)|(?:{_SOME_TIME})再(?:{_GRANTS})|先[放等缓]|先?别动|还没看|(?:暂时?|先)[不别]予?(?:{_GRANTS}|过))"
    f"|(?P<NO>(?:不(?:予以?|能|给|要|可以)?|别)(?:{_GRANTS}|给?延(?![到至]))|不(?:行|能?过(?=$|[，。； ]))|[驳退打]回去?(?:重[报改做交])?|(?<=号)退(?![休出]))[了哈啊吧]*"
    f"|(?P<YES>(?<![没未待])(?:{_GRANTS})(?:予?延期(?=$|[，。；]))?|(?:(?<=[的个都也给号假，： ])|(?<=延期)|(?<=支部))(?:行(?![政程动车])|过(?![来去程期于年]))|可以|ok|OK"
    "|让[他她]们延|给[他她]们?宽限)"
)
_IS_FOR_SOMETHING_ELSE = phrase(
    "[如要]果|要是|的话|通知|告诉|转告|提醒|催|异议|撤|[说批点搞弄][错反]|不对|已经|[没未]有?[批通]|谁|我(?:也|自己|要|想)?请|为什么|怎么|等[我你他]?批|待批|行不行|[准批]不[准批]"
)
_IS_OF_A_PROBLEM = phrase("合格|销号|整改")
_KINDS = {LEAVE: phrase("假"), EXTENSION: phrase("延"), VERIFICATION: phrase("验收|交上来")}
_THE_REST = phrase("其[他它余]|剩[下余]|别的|另[外一两]|那俩|那[两三][个条]")
_ALL = phrase("都|均|全部|以上")
_ALL_OF_THEM, _BUT_THIS_ONE = phrase("都|全部?都?"), phrase("，(?:就|只有|但是?)")
_BUT = phrase("除了?(?P<spared>.{1,12}?)(?:[以之]?外|，)?(?:其[他它余]|剩下|别的|都)")
_SMALL_WORDS = phrase(
    "请?假|申请|延期|验收|整改|同志|以上|全部|除了?|其[他它余]|剩[下余]|别的|另外|予以?|麻烦|您好|谢谢|辛苦|不好意思|看过|改得.好|事项|稍后|一下|交上来|宽限|待"
    "|[我他她们的了那这个位条项俩都均也就给把和跟与先请吧啊哈呢哦嗯行等，。；！：、 ]"
)
_WHY_HE_ASKS = phrase("因[^，。]{1,6}(?=请假)|[是系]?因?公务?|(?:孩子|家里)[^，。]{1,3}(?=那|的)")
_SENT_BACK = phrase(".{0,4}[退驳]回")
_FROM_TO = phrase("([0-9]{1,3})号?[-到至~]([0-9]{1,3})号")
_SO_MANY = phrase(f"({NUMBER})(?:[个位条项]|都)")


@dataclass(frozen=True, slots=True)
class Awaiting:
    """`text` is the problem's, or the name of who asks for leave. `on` is the day that is asked for."""

    kind: str
    number: str
    text: str
    branch: str
    on: date | None = None
    reason: Reason | None = None


@dataclass(frozen=True, slots=True)
class Ruled:
    of: Awaiting
    verdict: Verdict
    why: str = ""


def may_rule(words: str) -> bool:
    """A first look, before anything is looked up."""
    return SHORTEST <= len(words) <= LONGEST and _VERDICT.search(words) is not None


def begins_with_one(note: str) -> bool:
    return _SENT_BACK.match(note) is not None


def has_yes_and_no(words: str) -> bool:
    return {verdict for _, verdict in _cut(words)} >= {Verdict.YES, Verdict.NO}


def each_its_verdict(
    words: str, waiting: Sequence[Awaiting], marked: Marked, *, in_view: bool
) -> list[Ruled]:
    """Nothing where he asks, contradicts himself, or names one without a word on it. `in_view`: in the order of a list."""
    if mood.asks(words.replace("吧", "")) or _IS_FOR_SOMETHING_ELSE.search(words):
        return []
    words = _FROM_TO.sub(_one_by_one, words)
    if _IS_OF_A_PROBLEM.search(words):
        waiting = [one for one in waiting if one.kind != LEAVE]
    ruled: dict[Awaiting, Ruled] = {}
    last: list[Awaiting] = []
    in_general: list[Awaiting] = []
    for before, verdict in _cut(_verdicts_last(words)):
        is_why = bool(last) and ruled[last[0]].verdict is not Verdict.YES
        named = partial(_named, waiting=waiting, marked=marked, in_view=in_view)
        reason, subject = _apart(before, named, last if is_why else ())
        if not _only_names(subject, waiting, marked, in_view=in_view) or not (
            is_why or _says_nothing(reason)
        ):
            return []
        for one in last if is_why else ():
            ruled[one] = replace(ruled[one], why="，".join(filter(None, [ruled[one].why, why(reason)])))
        meant = _meant(subject, waiting, ruled, marked, in_view=in_view) if subject else []
        if _ALL_OF_THEM.fullmatch(subject) and not ruled and _BUT_THIS_ONE.search(words):
            meant = in_general = [*waiting] if len({one.kind for one in waiting}) == 1 else []
        elif meant and set(meant) < set(in_general):  # 都通过，就6号不行
            ruled = {one: its for one, its in ruled.items() if one not in meant}
        if verdict is None:
            return [] if meant else list(ruled.values())
        if not meant and (not last or any(ruled[one].verdict is not verdict for one in last)):
            return []
        if any(ruled[one].verdict is not verdict for one in meant if one in ruled):
            return []
        ruled |= {one: Ruled(one, verdict) for one in meant if one not in ruled}
        last = meant or last
    return []


def _only_names(text: str, waiting: Sequence[Awaiting], marked: Marked, *, in_view: bool) -> bool:
    """Not so 孙涛的明天再, 高翔的思想汇报, or 5号还差签到表，6号."""
    for turn in reversed(single_turns(text, _listed(waiting), in_view=in_view)):
        text = f"{text[: turn.start]}、{text[turn.end :]}"
    said = as_days(marked(text))
    rest = re.sub(f"{NAME}|{BRANCH}|(?:延到)?{DAY}(?=的|那)|{NUMBER}", "、", said.text)
    are_waiting = {one.name for one in said.known()} <= {one.text for one in waiting}
    return are_waiting and _says_nothing(_WHY_HE_ASKS.sub("", rest))


def _says_nothing(text: str) -> bool:
    return not _SMALL_WORDS.sub("", text)


def _listed(waiting: Sequence[Awaiting]) -> list[ListedProblem]:
    return [ListedProblem(one.number or one.text, one.text * (one.kind != LEAVE)) for one in waiting]


_WHICH = "[0-9]{1,3}号(?:[、和][0-9]{1,3}号)*|第?[0-9一二三四五六七八九十]{1,3}党?支部的"
_VERDICT_FIRST = phrase(
    f"(?<![^，。； ])(不?(?:同意|批准?|通过)|[退驳]回)((?:{_WHICH})的?(?:延期)?)(?![^，。； ])"
)
_ONLY_THIS_ONE = phrase(f"^只有({_WHICH})(?:能|可以)")
_REASON_FIRST = phrase(
    f"(?<![^，。； ])({_WHICH})([^，。；号]{{0,10}}(?:不[全齐清够符]|[缺没差少])[^，。；号]{{0,8}})，([退驳打]回)(?![^，。； ])"
)


def _verdicts_last(words: str) -> str:
    """不同意8号; 七支部的材料不全，退回: first which, then the verdict, then why."""
    words = _ONLY_THIS_ONE.sub(r"\1", words)
    return _REASON_FIRST.sub(r"\1\3，\2", _VERDICT_FIRST.sub(r"\2\1", words))


def is_spoken_of(one: Awaiting, said: Said) -> bool:
    """By its number, its branch or its kind."""
    by_number = one.number in re.findall("(?<![0-9月到至])[0-9]+(?=号)", said.words)
    return by_number or one.branch in said.values(BRANCH) or _KINDS[one.kind].search(said.words) is not None


def _one_by_one(found: re.Match[str]) -> str:
    return "、".join(f"{one}号" for one in range(int(found[1]), int(found[2]) + 1)[:LONGEST])


def _cut(words: str) -> Iterator[tuple[str, Verdict | None]]:
    """The last words have none."""
    at = 0
    for found in _VERDICT.finditer(words):
        yield words[at : found.start()], Verdict[str(found.lastgroup)]
        at = found.end()
    yield words[at:], None


_BEGINS = phrase("^|(?<=[，。；！ ])|(?=那俩|那[两三][个条]|其[他余]|剩下|别的)")


def _apart(text: str, named: Callable[[str], list[Awaiting]], refused: Sequence[Awaiting]) -> tuple[str, str]:
    """What is still said of the last, and from where on it is of others. Why it is `refused` may name its matter."""
    starts = [found.start() for found in _BEGINS.finditer(text)]
    for start, end in zip(starts, [*starts[1:], len(text)], strict=True):
        piece = text[start:end]
        is_of_it = set(named(piece)) <= set(refused) and TELLS_A_FAULT.search(piece)
        if (named(piece) and not is_of_it) or any(
            one.search(piece) for one in (_THE_REST, _ALL, *_KINDS.values())
        ):
            return text[:start], text[start:]
    return text, ""


def _meant(
    text: str, waiting: Sequence[Awaiting], ruled: dict[Awaiting, Ruled], marked: Marked, *, in_view: bool
) -> list[Awaiting]:
    kinds = {kind for kind, words in _KINDS.items() if words.search(text)} or {one.kind for one in ruled}
    alike = [one for one in waiting if one.kind in kinds or not kinds]
    if but := _BUT.search(text):
        spared = _named(but["spared"], waiting, marked, in_view=in_view)
        return [one for one in waiting if spared and one not in spared and one.kind == spared[0].kind]
    if named := _named(text, waiting, marked, in_view=in_view):
        return named
    said = marked(text)
    is_known = in_view or ruled or any(one.search(text) for one in _KINDS.values())
    if (
        not is_known
        or re.search(f"{NAME}|{BRANCH}|{DAY}", said.text)
        or len({one.kind for one in alike}) != 1
    ):
        return []
    if ruled and _THE_REST.search(text):
        alike = [one for one in alike if one not in ruled]
    elif not _ALL.search(text) or any(one in ruled for one in alike):
        return []  # behind names, 都 is of those
    so_many = _SO_MANY.search(said.text)
    return alike if so_many is None or said.marks.value(so_many[1]) == len(alike) else []


def _named(text: str, waiting: Sequence[Awaiting], marked: Marked, *, in_view: bool) -> list[Awaiting]:
    """By what tells most: a name, a number, a place or a matter; else a branch, a day, a reason."""
    numbers = {
        number for turn in single_turns(text, _listed(waiting), in_view=in_view) for number in turn.numbers
    }
    said = as_days(marked(text))
    numbers |= {one.name for one in said.known()}
    days = {one.on(said.today, Tense.FUTURE, said.calendar) for one in said.values(DAY)}
    # 三支部1号2号 is not all of that branch
    whole = set(said.values(BRANCH)) - {one.branch for one in waiting if one.number in numbers}
    alike = [one for one in waiting if one.reason is not None and one.reason is away.reason(text)]
    return (
        [
            one
            for one in waiting
            if (one.number or one.text) in numbers or (one.number and one.branch in whole)
        ]
        or ([] if numbers else [one for one in waiting if one.on is not None and one.on in days])
        or alike * (not numbers and (len(alike) == 1 or "公" in text))
    )
