"""党员数、出勤率，志愿服务几次多少小时: the figures that are named one after another [decision 245].

A subject stays until the next is named, so 人次 and 时长 are of the volunteering before them.
"""

from collections.abc import Iterable, Mapping
from typing import NamedTuple

from bot.domain import figures
from bot.domain.activity import Event
from bot.domain.figures import THREE_AND_ONE, Quantity, Tallied
from bot.language.figures.words import KINDS, with_few_marks
from bot.language.intents import Slots
from bot.language.marking.marks import EVENT
from bot.language.marking.said import Said
from bot.language.phrase import phrase

Columns = tuple[Tallied, ...]


def _each(*named: Quantity, of: Event | None = None) -> Columns:
    return tuple(Tallied(one, (of,) if of else ()) for one in named)


def _held(events: Iterable[Event]) -> Columns:
    return tuple(Tallied(Quantity.HELD, (one,)) for one in events)


OVERVIEW: Columns = (
    *_each(Quantity.MEMBERS),
    *_held((*THREE_AND_ONE, Event.THEME_DAY, Event.FRIDAY_STUDY)),
    *_each(Quantity.TURNOUT, Quantity.STUDY_RATE, Quantity.HOURS, Quantity.SERVICES, Quantity.TALKED),
    *_each(Quantity.FOUND, Quantity.OPEN, Quantity.POINTS),
)
OF_A_FORM: Mapping[str, Columns] = {
    "attendance": _each(Quantity.TURNOUT, Quantity.LEAVE, Quantity.ABSENT),
    "friday_study": (*_held([Event.FRIDAY_STUDY]), *_each(Quantity.STUDY_RATE, Quantity.HOURS)),
    "hours": _each(Quantity.HOURS),
    "ledger": _held((*THREE_AND_ONE, Event.THEME_DAY, Event.FRIDAY_STUDY)),
    "services": _each(Quantity.SERVICES, Quantity.SERVED, Quantity.SERVICE_HOURS),
    "talks": _each(Quantity.TALKS, Quantity.TALKED),
    "dues": _each(Quantity.DUES),
}
"""What sums up the registers of which each branch has its own."""

_PROBLEMS = "的?(?:问题)?"
_WORDS: Mapping[str, str] = {
    "event": EVENT,
    "three_and_one": "三会一课",
    "all_kinds": "各[类种项](?:会议?|活动)",
    Quantity.PROBATIONARY: "预备党员",
    Quantity.MEMBERS: "党员总?(?:人?数|人头)|在册党员|党员(?:有|一共)?(?:多少|几)[个名人位]?|(?:多少|几)[个名]?党员|(?:^|(?<=支部)|(?<=[，、 ]))的?总?人数|(?:党员|人)(?=最[多少])|支部(?=最[大小](?:$|[，。 ]))",
    Quantity.STUDY_RATE: KINDS[Quantity.STUDY_RATE],
    Quantity.LEAVE_RATE: KINDS[Quantity.LEAVE_RATE],
    Quantity.CAME: "(?:实到|到会|参会)的?人[数次]",
    Quantity.LEAVE: "[请告]假|请了[^，。]{2,5}假",
    Quantity.ABSENT: f"{KINDS[Quantity.ABSENT]}|旷[会课]|没[来到]的?(?=人[次数])",
    Quantity.TURNOUT: f"{KINDS[Quantity.TURNOUT]}|到会|(?:参加|[到来]场?)的?比例|[到来]得(?=最[齐全])|到了几成",
    Quantity.HOURS: f"{KINDS[Quantity.HOURS]}|(?<={EVENT})时[长间]",
    Quantity.SERVICES: f"{KINDS[Quantity.SERVICES]}|义务(?:服务|劳动)|服务(?=时[长间]|了?(?:多少|几))",
    Quantity.TALKS: "谈心谈话|谈[心话]",
    Quantity.DUES: "党费",
    Quantity.CLOSED_RATE: "(?:问题)?(?:整改|销号)的?(?:完成)?的?(?:率|比例|百分比|进度)|完成(?:率|比例)|(?:[改销]完?|改到位)的?占?(?:多大)?比例|整改(?=得?最[好差快慢]|连一半)",
    Quantity.OVERDUE: f"(?:[逾超过]了?期|超时)(?:[没未]有?(?:整?改完?|销号))?{_PROBLEMS}",
    Quantity.OPEN: f"(?:[没未待]有?(?:整?改完?|销号?|完成整改)|挂着){_PROBLEMS}",
    Quantity.CLOSED: f"(?:已整改(?:销号)?|销[号了掉]|整改(?:完成?|了)|改[完好]|办结){_PROBLEMS}",
    Quantity.FOUND: "(?:查[出了]|发现|挑出)[^，。、 和]{0,5}(?:问题|毛病|条数)|问题(?=查出)|问题(?:的?[总个条]?数|有?[几多]|(?=最[多少]))|[几少][个条项]问题",
    Quantity.LOST: KINDS[Quantity.LOST],
    Quantity.POINTS: f"{KINDS[Quantity.POINTS]}|积分|综合分|(?:多少|几)分(?![之钟])",
    "per_head": KINDS["per_head"],
    "heads": "人次|多少人(?!次)|参[加与]人数",
    "length": "时[长间]|[小工]时|钟头",
    "share": "覆盖|比例",
    "times": "[次场]数|场次|(?:几|多少)[次回场堂]",
}
_FIGURES = frozenset(Quantity)
_NAMES = tuple(_WORDS)
_A_WORD = phrase("|".join(f"({one})" for one in _WORDS.values()))
_MEASURED = {
    (Quantity.SERVICES, "times"): Quantity.SERVICES,
    (Quantity.SERVICES, "heads"): Quantity.SERVED,
    (Quantity.SERVICES, "length"): Quantity.SERVICE_HOURS,
    (Quantity.TALKS, "times"): Quantity.TALKS,
    (Quantity.TALKS, "share"): Quantity.TALKED,
}
_PER_HEAD = figures.KEPT[figures.Across.PERSON] - figures.RATES - {Quantity.HOURS}
_BINDS = ("", "的", "多少", "了多少")
_CLAUSE = phrase("[^，。；！？ ]+")
_AWAY = "[去删拿划撤]掉|删|撤了|用不着|没关系|不[要用必需]|(?<![分区个])别(?![的光人一])|[不没]用|换成|改成"
_STRUCK = phrase(f"^(?:把|那)?(?P<first>.+?)(?:{_AWAY})|(?:{_AWAY})(?<![换改]成)(?P<then>.+)")
_AT_A_PLACE = phrase(
    f"(?:(?P<last>最后)|(?P<middle>中间)|第(?P<nth>[一二三四五六]))那?一?[列栏项个][^，。]{{0,2}}(?:{_AWAY})"
)


class ColumnsNamed(NamedTuple):
    wanted: Columns
    struck: Columns


def columns_in(slots: Slots) -> Columns:
    """Of the reading of a sheet."""
    return tuple(
        Tallied(Quantity(figure), tuple(map(Event, events)), per_head)
        for figure, events, per_head in slots["columns"]
    )


def named_in(said: Said) -> ColumnsNamed:
    """Those that he wants, in his order, and those that he does not."""
    text, struck = with_few_marks(said), list[Tallied]()
    for clause in _CLAUSE.findall(text):
        if (found := _STRUCK.search(clause)) is None:
            continue
        is_behind = found["first"] and not _in_a_row(said, found["first"])
        words = clause[found.end() :] if is_behind and "成" not in found[0][-1] else found[0]
        if such := _in_a_row(said, words):
            struck += such
            text = text.replace(clause, clause.replace(words, "，"))
    wanted = _in_a_row(said, text)
    return ColumnsNamed(tuple(one for one in wanted if one not in struck), tuple(struck))


def by_place(words: str, columns: Columns) -> Columns:
    """最后一列拿掉, 中间那项不必列了: those that are to go."""
    found = _AT_A_PLACE.search(words)
    if found is None or (found["middle"] and len(columns) != len("一二三")):
        return ()
    at = -1 if found["last"] else 1 if found["middle"] else "一二三四五六".index(found["nth"])
    return columns[at:][:1]


def _in_a_row(said: Said, text: str) -> Columns:
    row, end = _Heads(), 0
    for word in _A_WORD.finditer(text):
        kind = _NAMES[(word.lastindex or 1) - 1]
        events: tuple[Event, ...] = THREE_AND_ONE if kind == "three_and_one" else ()
        events = (*THREE_AND_ONE, Event.THEME_DAY) if kind == "all_kinds" else events
        if kind == "event":
            events = tuple(filter(None, [said.marks.value(word[0]).event]))
        row.takes(kind, events, is_next=text[end : word.start()] in _BINDS)
        end = word.end()
    return row.columns()


class _Heads:
    """`events` wait for what is counted of them; a `subject` that is not `measured` is counted by its times."""

    def __init__(self) -> None:
        self._found: list[Tallied] = []
        self._events: list[Event] = []
        self._subject: Quantity | None = None
        self._is_measured = self._per_head = False

    def takes(self, kind: str, events: tuple[Event, ...], *, is_next: bool) -> None:
        if events:
            self._turns_to(None)
            self._events += events
        elif kind in _FIGURES:
            self._figure(Quantity(kind), is_next=is_next)
        elif measure := _MEASURED.get((self._subject, kind)) if self._subject else None:
            self._add(measure)
            self._is_measured = True
        elif kind == "times":
            self._count_the_meetings()
        self._per_head = kind == "per_head"

    def columns(self) -> Columns:
        self._turns_to(None)
        self._count_the_meetings()
        return tuple(dict.fromkeys(self._found))

    def _figure(self, figure: Quantity, *, is_next: bool) -> None:
        """党课和主题党日的到会率 is two columns, and so is 党课、到会率."""
        is_a_subject = figure in (Quantity.SERVICES, Quantity.TALKS)
        self._turns_to(figure if is_a_subject else None)
        of_them = is_next and (figure in figures.OF_MEETINGS or figure is Quantity.HOURS)
        events, self._events = (self._events, []) if of_them else ([], self._events)
        self._count_the_meetings()
        if events == [Event.FRIDAY_STUDY] and figure in (Quantity.TURNOUT, Quantity.STUDY_RATE):
            self._add(Quantity.STUDY_RATE)
        elif tuple(events) == THREE_AND_ONE and figure is not Quantity.HOURS:
            self._add(figure, THREE_AND_ONE)
        elif events and figure is not Quantity.HOURS:
            for one in events:
                self._add(figure, (one,))
        elif not is_a_subject:
            self._add(figure)

    def _turns_to(self, subject: Quantity | None) -> None:
        if self._subject not in (None, subject) and not self._is_measured:
            self._found.append(Tallied(self._subject))
        self._is_measured = self._is_measured and subject is self._subject
        self._subject = subject

    def _count_the_meetings(self) -> None:
        self._found += _held(self._events)
        self._events = []

    def _add(self, figure: Quantity, events: tuple[Event, ...] = ()) -> None:
        self._found.append(Tallied(figure, events, self._per_head and figure in _PER_HEAD))
