"""Of the sentences of a paper: the clauses that tell when and where its meeting is, who leads it, and who came."""

import re
from collections.abc import Collection, Iterator, Sequence

from bot.domain.activity import Event
from bot.language.marking import away
from bot.language.marking.dates import mark_dates
from bot.language.marking.marks import DAY, LENGTH, TIME, Marks
from bot.language.pasted.entries import ListEntry
from bot.language.pasted.lines import names_in
from bot.language.pasted.title import day_in, events_in
from bot.language.phrase import phrase

_CLAUSE = phrase("(?:（[^）]*）|《[^》]*》|“[^”]*”|[^，。；！])+")
_WHAT_IT_DEALS_WITH = phrase(
    "^(?:会[议上]|并|还|随后|最后|同时|集[中体]|大家|党员们|认真|重点|专题)*"
    "(?:传达|通报|研究|讨论|审议|部署|布置|听取|强调|要求|指出|决定|议定|征求|酝酿|商[量议]|观看|重温|学习?[了《]|对)"
    "|^(?:下一步|下次|[会课][前后]|以上|特此|[要须]|不得|原则上|如|确有|无特殊|根据|按照)|^请(?![了个病事]?假)"
)
_A_TOPIC = phrase(
    "^(?:会[议上]|[并还先]|随后|党员们|集[中体]|认真|重点|专题|[0-9:]+ )*(?P<verb>传达(?:学习)?|通报|研究(?:部署)?|讨论|审议|听取|观看|参观|学习|关于)了?"
    "(?P<words>(?![后时完结期在由]|笔记|材料)[^，]{2,})"
)
_WHO_LEADS = phrase(f"{away.CHAIR}|记录|主讲|授课|讲课|领学|[讲上]了?(?:廉政|专题)?党课")
_WHERE = phrase("地点|[室厅馆楼庭]）?$|(?:基地|中心|广场|社区)$|[在赴][^，]{2,}(?:召?开|举行|开展|举办)")
_COUNTS = phrase("[应实]到|出[勤席]|到会")
"""Behind these 5/6 is no day."""
_WHO_CAME = phrase(
    f"{away.STATUS}|[应实全都均已]到|到[会场齐]|参[加会]|[出列]席|[全出]勤|[0-9]人?(?:到|改为)[0-9]|[0-9]/[0-9]|赞成|反对|弃权|[0-9]票"
)


def particulars(
    sentences: Sequence[str], event: Event, names: Collection[str], *, when: str, is_held: bool
) -> Iterator[str]:
    """`when`: what a label has said of it. A second day is a term, or that of the signature."""
    known = _kinds_of_time(when)
    for clause in (one.strip() for words in sentences for one in _CLAUSE.findall(words)):
        times = set() if is_held and _COUNTS.match(clause) else _kinds_of_time(clause)
        is_of_another = any(one not in (None, event, Event.FRIDAY_STUDY) for one in events_in(clause))
        if is_of_another or _WHAT_IT_DEALS_WITH.search(clause) or DAY in times & known:
            continue
        tells_who_came = is_held and (_WHO_CAME.search(clause) or names_in(clause, names))
        is_its_length = LENGTH in times and len(clause) <= len("前后共约一个半小时")
        if (
            times - known - {LENGTH}
            or is_its_length
            or tells_who_came
            or _WHO_LEADS.search(clause)
            or _WHERE.search(clause)
        ):
            known |= times
            yield clause


def its_day(sentences: Sequence[str]) -> str:
    """Not that of the order which it follows."""
    clauses = (one for words in sentences for one in _CLAUSE.findall(words))
    return next((day for one in clauses if not _WHAT_IT_DEALS_WITH.search(one) and (day := day_in(one))), "")


def dealt_with(sentences: Sequence[str]) -> Iterator[str]:
    """会议传达了…，通报了…"""
    for clause in (one for words in sentences for one in _CLAUSE.findall(words)):
        if found := _A_TOPIC.search(clause):
            yield found["verb"].removeprefix("关于") + found["words"]


def on_leave(sentences: Sequence[str], names: Collection[str]) -> list[ListEntry]:
    """…参加，孙涛、高翔请假; nobody where a word of leave is left over."""
    clauses = [one for words in sentences for one in _CLAUSE.findall(words) if "假" in one]
    each = [names_in(one.removesuffix("请假"), names) for one in clauses]
    return [ListEntry(name, "请假") for listed in each for name in listed] if all(each) else []


def _kinds_of_time(words: str) -> set[str]:
    marked = mark_dates(words, Marks())
    return {kind for kind in (DAY, TIME, LENGTH) if re.search(kind, marked)}
