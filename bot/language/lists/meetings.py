"""2号支委会、3号党员大会，都全到; 党员大会31号10点，党课28号3点，都在五楼: meetings, held or to come, as a table [decision 208].

Each row is put as a plain sentence, and that is read. Where a word has no place in the table, nothing is read here.
"""

import re
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from itertools import groupby

from bot.domain.activity import EVENT_NAMES, Event
from bot.language.intents import Intent, PartSaid, Understanding
from bot.language.lists import table
from bot.language.lists.past_days import PastDays, with_figures_as_days
from bot.language.lists.pieces import WORD, MessagePiece, in_pieces, of_kinds
from bot.language.lists.table import Cell, Heading, NoTable, Row, gap
from bot.language.marking import away
from bot.language.marking.days import Tense
from bot.language.marking.marks import BRANCH, DAY, EVENT, LENGTH, NAME, NUMBER, PART, PERIOD, TIME
from bot.language.marking.rooms import ROOM
from bot.language.marking.said import Said
from bot.language.marking.turns import TURNS, was_dictated
from bot.language.phrase import phrase

LONGEST, MOST, FARTHEST = 160, 6, timedelta(days=100)
_KINDS = frozenset(Event) - {Event.FRIDAY_STUDY, Event.GROUP_MEETING}
_CAME = "(?:[到来][齐会了场]*|[参出][加会席]了?|在(?![^，。；！ ）])|齐了?)"
_THE_REST = f"(?:其[他它余]|别的?|剩下的?|余)(?:的?(?:人员?|同志|委员|党员))?(?:[都均全部是]|全程)*{_CAME}"
_ALL_CAME = (
    f"(?:(?:应到)?人员?|大家|委员|党员)?(?:[都均也是已]*全[员体部都]?|[都均也是已]+)[都均已]*{_CAME}的?|全[员勤]|人?是?[齐全](?:的|(?=[，。；！ ）]|$))"
    "|都?[没无]人(?:缺席|请假)(?:也没人(?:缺席|请假))?|无缺席"
)
_SOME = f"(?:{NAME}|我(?![们支]))(?:[、和跟]?{NAME})*"
_STAYED_AWAY = f"(?:[因去在]?{away.REASON}，?)?(?:请了?[病事]?假|[病事]假|缺席|没[来到])(?:没参加)?"
_PIECES = of_kinds(
    pause=f"(?:^|(?<=[，。；： \n]))（?{NUMBER}[）.]|[，。；！~…|（） \n]",
    rooms=ROOM,
    days=f"{DAY}(?:那天)?",
    nth=f"第(?:二|{NUMBER})天|次日|[前后](?:一|{NUMBER})天",
    period=PERIOD,
    times=f"{TIME}|同(?:一|{NUMBER})时间",
    events=EVENT,
    some=f"{_SOME}(?:{NUMBER}[个场次]都)?{_STAYED_AWAY}|(?:请假|缺席)：{_SOME}|[应实]到{NUMBER}人?",
    rest=_THE_REST,
    all=_ALL_CAME,
    tell="(?:[给跟]大家)?(?:通知|发个?通知)(?:一?下)?(?:大家|全体党员)?(?:一?下)?|请(?:大家)?准时参加",
    was_held="已经?召?[开上办]了?|召?[开上办搞][过完]?[了的]|开过",
    each="[都均]",
    link="以及|还有|[、和及与]",
    count=f"(?:{NUMBER}|一)[次场回个条天](?![人委党同])|{LENGTH}(?=分别|都)",
    fill=f"{BRANCH}|{PART}|我?支部|我们|分别|召开|举[行办]|安排|[待拟将要]开?|定在|会后|接着|然后|另外?|麻烦|[帮给]我|{NAME}让我|发个|那天|补?(?:登记|记录|[登录记报])(?:进去|一?下|上)?"
    "|日期|时间|地点|类型|出勤|会议?|[开上的是于在也再又还有放把了：请]",
)
_COLUMNS = {
    "days": Heading.DAYS, "nth": Heading.DAYS, "events": Heading.EVENTS, "times": Heading.TIMES, "rooms": Heading.ROOMS,
    "some": Heading.TURNOUT, "rest": Heading.TURNOUT, "all": Heading.TURNOUT,
}  # fmt: skip
_DAYS_LATER = {"第二天": 1, "次日": 1, "后一天": 1, "前一天": -1}
_LINKS = phrase("[、和及与，]?|以及")
_TAKEN_FOR = frozenset(
    {
        Intent.LOG_MEETING,
        Intent.PLAN_MEETING,
        Intent.OTHER,
        Intent.LEAVE,
        Intent.NOTIFY,
        Intent.CHECK_IN,
        Intent.AMEND,
    }
)


@dataclass(frozen=True, slots=True)
class _ListedMeeting:
    day: date
    event: Event
    time: str
    room: str
    turnout: str

    def sentence(self, *, is_for_all: bool) -> str:
        when, what = (
            f"{self.day.year}年{self.day.month}月{self.day.day}日{self.time}",
            EVENT_NAMES[self.event],
        )
        more = (
            self.room and f"地点{self.room}",
            self.turnout,
            "通知大家" * (is_for_all and not self.turnout),
        )
        return "，".join(filter(None, (f"{when}开{'了' * bool(self.turnout)}{what}", *more)))


def each_meeting(
    said: Said, as_read: Understanding, read: Callable[[str], Understanding]
) -> Understanding | None:
    """None where it is no such list."""
    if not said.speaker.offices or len(said.text) > LONGEST or not _may_be_one(said, as_read):
        return None
    said = with_figures_as_days(said.part(said.text.replace("，", "")) if was_dictated(said) else said)
    pieces = in_pieces(_PIECES, said.text)
    if any(one.kind == WORD for one in pieces):
        return None
    try:
        meetings = list(_meetings(said, pieces))
    except NoTable:
        return None
    is_a_guess = as_read.asked is not None and all(one.turnout for one in meetings)
    if (
        not (0 if is_a_guess else 1)
        < len({(one.day, one.event) for one in meetings})
        == len(meetings)
        <= MOST
    ):
        return None
    hours = [(one.day, one.time) for one in meetings if not one.turnout]
    if len(set(hours)) < len(hours):
        return None
    sentences = [one.sentence(is_for_all=any(one.kind == "tell" for one in pieces)) for one in meetings]
    parts = tuple(PartSaid(one, read(one)) for one in sentences)
    readings = tuple(one for part in parts for one in part.understanding.readings)
    meant = [Intent.LOG_MEETING if one.turnout else Intent.PLAN_MEETING for one in meetings]
    is_plain = [one.intent for one in readings] == meant and not any(one.understanding.asked for one in parts)
    return Understanding(readings, rows=parts) if is_plain else None


def _may_be_one(said: Said, as_read: Understanding) -> bool:
    events = list(said.values(EVENT))
    if (
        not events
        or (max(len(events), len(re.findall(DAY, said.text))) < 2 and not as_read.asked)
        or TURNS.search(said.source)
    ):
        return False
    is_ours = said.first(BRANCH) is None or said.names_own_branch()
    return (
        is_ours
        and all(one.event in _KINDS for one in events)
        and {one.intent for one in as_read.readings} <= _TAKEN_FOR
    )


def _cells(pieces: Sequence[MessagePiece]) -> list[Cell]:
    """The pieces themselves are the values. All that is told of who came, in a row, is one cell."""
    cells: list[Cell] = []
    ended = 0
    for one in (one for one in pieces if one.kind in _COLUMNS):
        column, between = _COLUMNS[one.kind], one.found.string[ended : one.found.start()]
        last = cells[-1] if cells and cells[-1].column is column else None
        is_alone = last is not None and all(last.clauses.isdisjoint(other.clauses) for other in cells[:-1])
        is_beside = _LINKS.fullmatch(between) is not None and (between != "，" or is_alone)
        if last is not None and (column is Heading.TURNOUT or is_beside):
            last.values.append(one)
            last.clauses.add(one.clause)
        else:
            is_of_all = one.kind == "all" or re.search("[都均]|地点", between + one.text) is not None
            cells.append(Cell(column, [one], gap(between), is_of_all, {one.clause}))
        ended = one.found.end()
    return cells


def _rows(said: Said, pieces: Sequence[MessagePiece]) -> list[Row]:
    """A row without a day tells more of the meeting that it names."""
    each: list[Row] = []
    for row in table.rows(_cells(pieces)):
        if not each and row.keys() == {Heading.EVENTS} and row[Heading.EVENTS].values[1:]:
            continue  # 要开党员大会和党课，…: each comes again
        named = [one for one in each if Heading.EVENTS in row and _kinds(said, one) == _kinds(said, row)]
        if Heading.DAYS not in row and len(named) == 1 and named[0].keys() & row.keys() == {Heading.EVENTS}:
            named[0].update(row)
        else:
            each.append(row)
    return table.with_their_heads(each)


def _kinds(said: Said, row: Row) -> list[Event]:
    return [said.marks.value(one.text).event for one in _of(row, Heading.EVENTS)]


def _of(row: Row, column: Heading) -> list[MessagePiece]:
    return row[column].values if column in row else []


def _meetings(said: Said, pieces: Sequence[MessagePiece]) -> Iterator[_ListedMeeting]:
    rows = _rows(said, pieces)
    is_mixed = (
        any(Heading.TIMES in row and Heading.TURNOUT not in row for row in rows)
        and Heading.TURNOUT in rows[0]
    )
    rows = rows if is_mixed or not rows else table.with_what_holds_for_all(rows)
    with_a_room = [Heading.ROOMS in row for row in rows]
    if not is_mixed and with_a_room[1:] and with_a_room[-1] and not any(with_a_room[:-1]):
        raise NoTable  # it may be that of all
    past, last = PastDays(said), None
    for period in (one for one in pieces if one.kind == "period"):
        past.within(period.text)
    the_rest = next((one.text for one in pieces if one.kind == "rest"), "")
    for row in rows:
        turnout = _turnout(said, _of(row, Heading.TURNOUT), the_rest)
        _check(row, pieces, is_held=bool(turnout))
        days, events = _of(row, Heading.DAYS), _of(row, Heading.EVENTS)
        for at in range(max(len(days), len(events))):
            day = _day(said, days[at % len(days)], last, past if turnout else None)
            is_long_ago = turnout and day.month != said.today.month and _is_bare(said, days[at % len(days)])
            if is_long_ago and not any(one.kind == "was_held" for one in pieces):
                raise NoTable  # it may be the one to come
            time = "".join(said.marks.plain(one.text) for one in _of(row, Heading.TIMES))
            time = last.time if last and time == "同一时间" else time
            room = "".join(said.marks.plain(one.text) for one in _of(row, Heading.ROOMS))
            last = _ListedMeeting(
                day, said.marks.value(events[at % len(events)].text).event, time, room, turnout
            )
            yield last


def _is_bare(said: Said, day: MessagePiece) -> bool:
    return day.kind == "days" and bool(said.marks.value(day.text[0]).is_bare)


def _check(row: Row, pieces: Sequence[MessagePiece], *, is_held: bool) -> None:
    """One that is held has its turnout, one that is to come its hour."""
    days, events, times, rooms = (
        len(_of(row, one)) for one in (Heading.DAYS, Heading.EVENTS, Heading.TIMES, Heading.ROOMS)
    )
    clauses = {at for cell in row.values() for at in cell.clauses}
    is_said_to_be_held = any(one.kind == "was_held" and one.clause in clauses for one in pieces)
    is_uneven = days != events and 1 not in (days, events)
    if not days or not events or is_uneven or times > 1 or rooms > 1:
        raise NoTable
    if not is_held and (not times or is_said_to_be_held or events > 1):
        raise NoTable
    if is_held and times and not is_said_to_be_held:
        raise NoTable  # 28号三点开大会，全员参加


def _turnout(said: Said, told: Sequence[MessagePiece], the_rest: str) -> str:
    """3号赵磊请假，14号王芳请假，其他都到了: that is said of both."""
    kinds = [kind for kind, _ in groupby(one.kind for one in told)]
    if kinds in ([], ["all"]):
        return "全到" * len(kinds)
    if kinds not in (["some"], ["some", "rest"]):
        raise NoTable
    some = "，".join(re.sub(f"{NUMBER}[个场次]都", "", one.text) for one in told if one.kind == "some")
    return said.marks.plain(some) + "，其他人都到了" * bool(the_rest)


def _day(said: Said, told: MessagePiece, last: _ListedMeeting | None, past: PastDays | None) -> date:
    if told.kind == "nth":
        if last is None or said.marks.plain(told.text) not in _DAYS_LATER:
            raise NoTable
        return last.day + timedelta(days=_DAYS_LATER[said.marks.plain(told.text)])
    if past is not None:
        day = next(iter(past.of(told.text[0], None, goes_on=False)), None)
    else:
        ahead = said.part(told.text[0]).aside()
        day = ahead.day(Tense.FUTURE)
        is_sure = day is not None and not ahead.questions and said.today <= day <= said.today + FARTHEST
        of_which_week = _is_bare(said, told) and said.marks.value(told.text[0]).weekday
        day = day if is_sure and not of_which_week else None
    if day is None:
        raise NoTable
    return day
