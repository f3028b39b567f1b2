"""第一个签好了公开栏让李强弄笔记延到月底: who answers for his branch's problems goes down the list [decision 97, 103].

There are few problems and three things to say of one, so it is enough to find where he turns to each, and which of the three follows.
"""

import re
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from itertools import pairwise

from bot.language.context.arranged import IT, SOMEBODY, Arranged, arranged
from bot.language.context.plainly import CLAUSE
from bot.language.context.problem_turns import ListedProblem, Turn, problem_turns
from bot.language.marking import mood
from bot.language.marking.days import Tense
from bot.language.marking.items import as_days
from bot.language.marking.marks import DAY, EVENT, LENGTH, NAME, PERIOD
from bot.language.marking.said import Said
from bot.language.phrase import phrase

Marked = Callable[[str], Said]
LONGEST = 120
_IS_FOR_SOMETHING_ELSE = phrase(
    "通知|告诉|转告|提醒|(?<!跟你)说一?[声下]|^催|异议|申诉|签收|撤|措施|照片|附件|要是|如果|不属实|发.?消息|假|大家|值班|一直|(?<![号日天一二三四五底])以前|了就行|可以销号|(?:不要|(?<!能)不能|别)再?[拖延]|周五学习|主持人?[换改是]|支委会(?![^，。]{0,4}[记签])|小组会|议程|党日|党课|大会|活动|不用延|查一?下|我催|不归|的会(?!议)|(?:安排|买|写|准备)好"
)
_HAS_ANOTHER_MATTER = phrase(
    f"{EVENT}(?![{IT}的]|记录|笔记)|谈[心话了]|[得几]分|党费(?!情况|收缴)|开个?会|学时|志愿|自学|[来去]不了|清单"
)
"""Beside the words that name the problems."""
_CALLS_THEM_PROBLEMS = phrase("(?<!没)(?<!没有)问题|整改")
_PAUSES = " ，；。！\n"
"""The slightest first."""
_PAUSE = phrase(f"[{_PAUSES}]")
_OF_ALL = phrase("都|均|全部|统一")
_A_TERM_FOR_ALL = phrase(f"(?<![{IT}{_PAUSES}限间])(?=[都均]是?{DAY})")
_HE_AND_IT = phrase(f"{NAME} ?{IT}")
_WHO_FIRST = phrase(f"(?:{NAME} ?{IT}[，；。 ]?)+")
_EACH_HIS = phrase(
    f"(?:分别|依次|按顺序)[^{_PAUSES}]{{0,3}}?(?P<row>{SOMEBODY}(?:(?:同志)?[、和 ，]?{SOMEBODY})+)"
)

_WHEN = f"(?:{PERIOD}?{DAY}|{PERIOD})"
_MORE_TIME = phrase(
    f"(?:[延拖推缓放改]|宽限|放宽|延期|延长)[到至](?P<until>{_WHEN})|(?:顺延|延期?|延长|宽限|多给|后推)个?(?P<by>{LENGTH})"
    f"|(?:(?:不完|不及|赶不上)[， ]*(?={_WHEN}吧)|[得要]到(?=.*延))(?P<rather>{_WHEN})"
)
_AN_ORDER = phrase("延|宽限")
_IS_DONE = phrase(
    "(?:完成|搞定|解决|落实|办结|到位|完事|利索|[完好齐新签换改]|[签补交换]上|[签换改新]过字?|上来|新的)[了啦](?![0-9一二两三四五六七八九十几半])"
    "|已经?.{0,6}(?:[齐完]|落实|解决|到位|补签|更新)|已改|办结|整改完[成毕]|销号|[0-9号](?:完成|搞定)$"
)
_IS_NOT_DONE = phrase(
    "[没未](?!问题|[交有签][^，。]{0,6}[的那])|还[差得要在]|不[完了及好]|[快才再就]要?[完好改弄告]|了再|马上|差不多|一半|争取|正在|等|准备|打算|预计|能|无法|下周|进度|换成|基本|责任人|安排"
)


@dataclass(frozen=True, slots=True)
class OfAProblem:
    """What the `words` say of a problem: that it `is_done`, who takes it, or the plain sentence that asks for more time."""

    number: str
    words: str
    is_done: bool = False
    plan: Arranged = field(default_factory=Arranged)
    later: str = ""

    @property
    def is_clear(self) -> bool:
        return self.is_done or self.plan.who is not None or bool(self.later)

    @property
    def why_later(self) -> str:
        """The clauses beside the one that asks for it."""
        beside = [one for one in CLAUSE.findall(self.words) if not _AN_ORDER.search(one)]
        return "，".join(beside) if _AN_ORDER.search(self.words) and self.plan.who is None else ""


def calls_them_problems(words: str) -> bool:
    return _CALLS_THEM_PROBLEMS.search(words) is not None


def down_the_list(
    words: str, listed: Sequence[ListedProblem], marked: Marked, *, in_view: bool
) -> list[OfAProblem]:
    """Nothing where it names none of them, asks, or wants something else with them."""
    if len(words) > LONGEST or mood.asks(words) or _IS_FOR_SOMETHING_ELSE.search(words):
        return []
    found = problem_turns(words, listed, in_view=in_view)
    turns = [one for one in found if one.numbers]
    said = without_their_names(words, found, marked) if turns else None
    if said is None or said.text.count(IT) != len(turns) or said.has(_HAS_ANOTHER_MATTER):
        return []
    stretches, of_all = _stretches(_A_TERM_FOR_ALL.sub("，", said.text))
    shared = _of_one(said.part(of_all), "")
    told: dict[str, OfAProblem] = {}
    for turn, stretch in zip(turns, stretches, strict=True):
        for one in _of_each(said.part(stretch), turn, words[turn.start : turn.end]):
            if one.is_clear or one.number not in told:
                told[one.number] = _with(one, shared)
    return list(told.values())


def without_their_names(words: str, turns: Sequence[Turn], marked: Marked) -> Said:
    """Every number that is left is a day."""
    words = words.replace(IT, "其")
    for one in reversed(turns):
        words = words[: one.start] + (IT if one.numbers else "都") + words[one.end :]
    return as_days(marked(words))


def _stretches(text: str) -> tuple[list[str], str]:
    """One for each `IT`; and what is said of them all, before the first or behind the last."""
    places = [found.start() for found in re.finditer(IT, text)]
    if len(places) == 1:
        return [text], ""
    if _WHO_FIRST.fullmatch(text):
        return _HE_AND_IT.findall(text), ""
    starts = [_clause_start(text, 0, places[0])]
    for before, at in pairwise(places):
        starts.append(_start(text, starts[-1], before, at))
    between = max(_PAUSES.find(text[at - 1]) for at in starts[1:])
    has_days = re.search(DAY, text[starts[0] : starts[-1]])
    of_all = (
        found.start()
        for found in CLAUSE.finditer(text, places[-1])
        if found.start() > places[-1]
        and (
            _OF_ALL.search(found[0])
            or (
                re.match(f"请?[于在]?{DAY}", found[0])
                and not has_days
                and _PAUSES.find(text[found.start() - 1]) >= between
            )
        )
    )
    end = next(of_all, len(text))
    return [text[start:stop].rstrip("、") for start, stop in pairwise([*starts, end])], text[
        : starts[0]
    ] + text[end:]


def _clause_start(text: str, earliest: int, at: int) -> int:
    return max([earliest, *(found.end() for found in _PAUSE.finditer(text, earliest, at))])


def _start(text: str, begun: int, before: int, at: int) -> int:
    """With its clause; without a pause, with whoever takes it, where that is how the one `before` it began."""
    if (start := _clause_start(text, before, at)) > before:
        return start
    takers = [*re.compile(f"[请由让]?{SOMEBODY}").finditer(text, before, at)]
    return (
        takers[-1].start()
        if takers and re.search(SOMEBODY, text[_clause_start(text, begun, before) : before])
        else at
    )


def _of_each(said: Said, turn: Turn, called: str) -> Iterator[OfAProblem]:
    row = _EACH_HIS.search(said.text)
    each = re.findall(SOMEBODY, row["row"]) if row else []
    for at, number in enumerate(turn.numbers):
        if row is None:
            one = _of_one(said, called)
        elif len(each) == len(turn.numbers):
            one = _of_one(said.part(f"{IT}给{each[at]}{said.text[row.end() :]}"), called)
        else:
            one = OfAProblem("", "")
        measures = one.plan.measures.replace(IT, called if turn.by_matter else "")
        yield replace(one, number=number, plan=replace(one.plan, measures=measures))


def _of_one(said: Said, called: str) -> OfAProblem:
    """What is said first counts: whoever is named in the reason for more time takes nothing over."""
    words = said.marks.plain(said.text).replace(IT, "" if called.startswith("除") else called).strip(_PAUSES)
    later = _MORE_TIME.search(said.text)
    plan = arranged(said.part(said.text[: later.end()]) if later else said)
    if later is not None:
        until = later["until"] or later["rather"]
        asks_for = "申请延期" + said.marks.plain(f"到{until}" if until else later["by"])
        return OfAProblem(
            "", words, plan=replace(plan, measures="") if plan.is_an_order else Arranged(), later=asks_for
        )
    somebody = re.search(SOMEBODY, said.text) if plan.who is not None else None
    if _is_over(said.part(said.text[: somebody.start()]) if somebody else said, called):
        return OfAProblem("", words, is_done=True)
    return OfAProblem("", words, plan=plan)


def _with(one: OfAProblem, shared: OfAProblem) -> OfAProblem:
    """What is said of all stands where nothing else is said of one."""
    if one.plan.who is not None and not shared.is_done:
        return replace(one, plan=replace(one.plan, by=one.plan.by or shared.plan.by))
    if one.plan.who is not None:
        return replace(one, is_done=True, plan=Arranged())  # he tells who did it
    is_only_named = not one.is_clear and not _IS_NOT_DONE.search(one.words)
    is_too_slow = not one.is_clear and bool(shared.later)
    return (
        replace(shared, number=one.number, words=f"{one.words}，{shared.words}")
        if shared.is_clear and (is_only_named or is_too_slow)
        else one
    )


def _is_over(said: Said, called: str) -> bool:
    days = (day.on(said.today, Tense.PAST, said.calendar) or said.today for day in said.values(DAY))
    is_to_come = any(day > said.today for day in days) or re.search(f"{DAY}[之以]?前", said.text)
    words = said.marks.plain(said.text).replace(IT, called).strip(_PAUSES)
    return bool(_IS_DONE.search(words)) and not _IS_NOT_DONE.search(words) and not is_to_come
