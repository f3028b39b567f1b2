"""明天开庭，下周五出差，两次都请假: leave for several occasions, each with its own day, meeting and reason [decision 99].

The message is cut where an occasion is named. What is said behind it tells whether he is away then, or comes.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date
from itertools import pairwise

from bot.domain.activity import Event, Reason
from bot.language.intents import Intent, Reading, Understanding
from bot.language.marking import away
from bot.language.marking.days import Day, Tense, nearest_weekday
from bot.language.marking.marks import DAY, EVENT, NAME, NUMBER, PART, PERIOD, TIME, MarkKind
from bot.language.marking.mood import supposes
from bot.language.marking.said import FRIDAY, Said, reading
from bot.language.marking.turns import TAKES_BACK
from bot.language.phrase import phrase
from bot.language.slots.leave_counted import each_by_its_date
from bot.language.slots.leave_days import FARTHEST
from bot.language.slots.leave_words import asks_leave
from bot.language.weighed.reasons import reason

LONGEST, MOST = 90, 6
_IS_OF_MORE = phrase(
    f"{NAME}|{DAY}(?:{PART}|{TIME})*(?:[到至~—-](?![^，。]{{0,3}}[院庭所])|起|开始|[之以]?[前后](?!往))|[到至从]{DAY}|{DAY}[^，。]{{0,4}}(?:回来|回院|[才就]回|出院|上班|结束)"
    "|[改挪调推][到成]|取消|撤|销假|已经|批|同意|提醒|不是|或者?|还是(?=.*[？吗])|[给替帮][他她]|[他她]们?也?请|我们|补个?假|补请"
    "|返[程回]|期间|这段|同事|原定|本来|延期|应该是|估计|大概|等通知|请[好过]|假了|上[次回]|个原因|收到|除了[^也还]*都"
    f"|{EVENT}是{DAY}"
)
"""A stretch, a change, a colleague's leave or one that has been: those are read elsewhere."""
_AN_OCCASION = phrase(
    f"(?:(?<!{NUMBER}个)(?P<day>{DAY})|(?P<week>{PERIOD}))(?:{PART}|{TIME}|的|那{NUMBER}?[次天场个回]?)*(?P<event>{EVENT})?"
    f"|(?P<first>{EVENT})(?:(?P<then>{DAY})(?![^，。]*{EVENT}))?"
)
_AND = phrase("(?:[、和跟与及， ]|还有|以及|（[^）]*）)*")
_A_BARE_DAY = phrase(
    f"({DAY})([、和跟 ])({NUMBER})(?=[、和跟 ，的]|请|都|{NUMBER}?[天次]|{EVENT}|[\ue000-\uf8ff]|$)"
)
_HE_COMES = phrase(
    f"{DAY}见|照常|正常|[能可会以定]我?[来去到参]|得了|没问题|没事|不耽误|不影响|不用?请|不需要|不知道|按时|准时|有空|待定|照旧|再[说看]|补[学上交]|我[来到去](?=$|[，。的 ])|我参加(?!不)"
)
_ASKS_HERE = phrase(
    f"[也再先还]要?得?请(?=$|[，。； 假个一了吧]|{NUMBER}|{DAY})|请.?下假|也(?:是|一样)(?=$|[，。； ])"
)
_FOR_ALL = phrase("(?<![成午保])[都均全](?:给我|帮我|[要得想])*[请告]|一[起块并]儿?请")
_IS_APART = phrase(
    f"{EVENT}(?:也|那天|[，。 ]?(?:我?不用?请|我?照常))|{NUMBER}[次个]|{PERIOD}的?{EVENT}|[在开]完?{EVENT}"
)
_SO_MANY = phrase(f"({NUMBER})[次回个天]")
_CANNOT = phrase("[来去加到回]不[了成来]|[走脱]不开|不(?:能?参加|在|舒服|好意思|光|[来去]了)|没法|赶不")
_DENIES = phrase("[不没别]|算了|但|到时|可能|也许|看情况")
_PUTS_RIGHT = phrase("不对|改一?下")
_ONLY_ONE = phrase("[只就]请|[我，]就.请")
_PAUSES = "，。； \n"


@dataclass(frozen=True, slots=True)
class _Occasion:
    day: date | None
    event: Event | None
    start: int
    end: int


def each_occasion(said: Said, as_read: Understanding) -> Understanding | None:
    """None where it has been read well enough. What it comes to is shown before it is written."""
    if {one.intent for one in as_read.readings} != {Intent.LEAVE} or len(said.text) > LONGEST:
        return None
    said = _with_bare_days(each_by_its_date(said.aside()))
    if (
        said.has(_IS_OF_MORE)
        or said.has(_ONLY_ONE)
        or _PUTS_RIGHT.search(said.source)
        or said.has(TAKES_BACK)
        or supposes(said.words)
    ):
        return None
    if any("name" in one.slots for one in as_read.readings) or said.in_its_mood().asks:
        return None
    occasions = _without_their_heading(said, list(_occasions(said)))
    if not 1 < len(occasions) <= MOST or not all(_is_ahead(said, one) for one in occasions):
        return None
    if any(one.day is None for one in occasions[1:]) and not said.has(_IS_APART):
        return None  # a meeting without a day may be of the day before it
    told = _with_their_words(said, occasions)
    not_there = [(one, words) for one, words in told if not words.has(_HE_COMES)]
    if _are_too_close(occasions) or any(
        _DENIES.search(_CANNOT.sub("", words.text)) for _, words in not_there
    ):
        return None
    asked = _those_asked(said, not_there)
    leaves = tuple(dict.fromkeys(_leave(said, one, words, asked) for one, words in asked))
    readings = tuple(reading(Intent.LEAVE, event=event, date=day, reason=why) for day, event, why in leaves)
    if not readings or not _tells_better(readings, as_read):
        return None
    return Understanding(readings, stands=said.words, turned=True)


def _those_asked(said: Said, not_there: Sequence[tuple[_Occasion, Said]]) -> list[tuple[_Occasion, Said]]:
    """In their own words, or all at once. A reason that stands with one day only may be that of the other."""
    counts_them = any(said.marks.value(one) == len(not_there) > 1 for one in _SO_MANY.findall(said.text))
    each_says_why = all(away.reason(words.words) not in (None, Reason.FAMILY) for _, words in not_there)
    is_for_all = counts_them or each_says_why or said.has(_FOR_ALL)
    return [
        (one, words) for one, words in not_there if _asks(words) or (is_for_all and _is_a_session(said, one))
    ]


def _with_bare_days(said: Said) -> Said:
    """1月15、22"""

    def as_a_day(found: re.Match[str]) -> str:
        first, number = said.marks.value(found[1]), said.marks.value(found[3])
        if not first.day or number not in range(first.day + 1, 32):
            return found[0]
        return found[1] + found[2] + said.marks.put(MarkKind.DAY, Day(day=int(number)), found[3])

    return said.part(_A_BARE_DAY.sub(as_a_day, said.text))


def _occasions(said: Said) -> Iterator[_Occasion]:
    """A study that names no day is that of the days before it: 8号和15号两次学习."""
    last: date | None = None
    week: int | None = None
    has_days = said.first(DAY) is not None
    for found in _AN_OCCASION.finditer(said.text):
        named, mark = found["event"] or found["first"], found["day"] or found["then"]
        event = said.marks.value(named).event if named else None
        span = said.marks.value(found["week"]) if found["week"] else None
        is_a_week = span is not None and span.unit == "week"
        week = (span.shift or 0) if span is not None and is_a_week else week
        is_of_study = (
            event is Event.FRIDAY_STUDY if named else not has_days and said.event_code() == Event.FRIDAY_STUDY
        )
        if mark:
            day = _day(said, said.marks.value(mark), last)
        elif (is_a_week and is_of_study) or (event is Event.FRIDAY_STUDY and not has_days):
            day = _friday(said, week)
        elif event in (None, Event.FRIDAY_STUDY):
            continue
        else:
            day = None
        last = day or last
        yield _Occasion(day, event, found.start(), found.end())


def _without_their_heading(said: Said, occasions: list[_Occasion]) -> list[_Occasion]:
    """8号和15号都请假，8号开庭，15号看病: first listed, then told one by one."""
    half = len(occasions) // 2
    listed, told = occasions[:half], occasions[half:]
    is_a_row = half > 1 and all(_AND.fullmatch(said.text, a.end, b.start) for a, b in pairwise(listed))
    are_the_same = all(one.day for one in listed) and {one.day for one in listed} == {one.day for one in told}
    return told if is_a_row and are_the_same else occasions


def _friday(said: Said, week: int | None) -> date | None:
    if week is None:
        return nearest_weekday(said.today, FRIDAY, Tense.FUTURE)
    return Day(week=week, weekday=FRIDAY).on(said.today, Tense.FUTURE, said.calendar)


def _day(said: Said, named: Day, last: date | None) -> date | None:
    """22号, behind 1月15号 or beside 1月份, is of January; unless only the nearer one is a day of study."""
    nearest = named.on(said.today, Tense.FUTURE, said.calendar)
    if named != Day(day=named.day) or nearest is None:
        return nearest
    month = next((one for one in said.values(PERIOD) if one.unit == "month"), None)
    since = max(said.today, last or (month.span(said.today, Tense.FUTURE)[0] if month else said.today))
    later = named.on(since, Tense.FUTURE, said.calendar) or nearest
    return next(filter(said.calendar.is_study_friday, (later, nearest)), later)


def _is_ahead(said: Said, one: _Occasion) -> bool:
    return 0 <= (one.day - said.today).days <= FARTHEST if one.day else one.event is not None


def _are_too_close(occasions: Sequence[_Occasion]) -> bool:
    """A day that is named twice is put right, and days in a row are a stretch."""
    days = sorted(one.day for one in occasions if one.day)
    return any((later - sooner).days <= 1 for sooner, later in pairwise(days))


def _with_their_words(said: Said, occasions: Sequence[_Occasion]) -> list[tuple[_Occasion, Said]]:
    """From the clause in which it is named up to the next one's; those that are listed together have the same."""
    text, rows = said.text, [[occasions[0]]]
    for one in occasions[1:]:
        if _AND.fullmatch(text, rows[-1][-1].end, one.start):
            rows[-1].append(one)
        else:
            rows.append([one])
    starts = [0]
    for before, row in pairwise(rows):
        pause = max(text.rfind(one, before[-1].end, row[0].start) for one in _PAUSES)
        starts.append(row[0].start if pause < 0 else pause + 1)
    return [
        (one, said.part(text[start:end]))
        for row, start, end in zip(rows, starts, [*starts[1:], len(text)], strict=True)
        for one in row
    ]


def _asks(words: Said) -> bool:
    return asks_leave(words) or words.has(_ASKS_HERE)


def _is_a_session(said: Said, one: _Occasion) -> bool:
    """A day on which nothing is held is mostly named for the story: 周三就出差了，周五的学习请假."""
    return one.event is not None or (one.day is not None and said.calendar.is_study_friday(one.day))


def _leave(
    said: Said, one: _Occasion, words: Said, asked: Sequence[tuple[_Occasion, Said]]
) -> tuple[date | None, str | None, str | None]:
    """Its day, meeting and reason; the last two may have been said once for all."""
    of_study = any(each.event is Event.FRIDAY_STUDY for each in said.values(EVENT))
    is_studied = of_study and one.day is not None and said.calendar.is_study_friday(one.day)
    event = one.event or (Event.FRIDAY_STUDY if is_studied else None)
    in_brackets = re.match("（([^）]*)）", said.text[one.end :])
    own = reason(said.part(in_brackets[1]) if in_brackets else words)
    others = {reason(each) for _, each in asked} - {None}
    why = own or (others.pop() if len(others) == 1 else None if others else reason(said))
    return one.day, event.value if event else None, why


def _tells_better(readings: Sequence[Reading], as_read: Understanding) -> bool:
    """Of a single one only the meeting is put right, which was taken from another clause."""
    if len(readings) > 1:
        now, then = ({one.slots.get("reason") for one in each} for each in (readings, as_read.readings))
        are_others = _of_what(readings) != _of_what(as_read.readings)
        return as_read.asked is not None or are_others or len(now - {None}) > len(then)
    (one,), (before, *more) = readings, as_read.readings
    is_of_that_day = not more and "date" in one.slots and one.slots["date"] == before.slots.get("date")
    return is_of_that_day and before.slots.get("event") not in (
        None,
        Event.FRIDAY_STUDY,
        one.slots.get("event"),
    )


def _of_what(readings: Sequence[Reading]) -> list[tuple[object, ...]]:
    """A leave for a day is one for its study."""
    return [
        (one.slots.get("date"), one.slots.get("to"), {one.slots.get("event")} - {None, Event.FRIDAY_STUDY})
        for one in readings
    ]
