"""8号的撤掉，换15号; 只请明天的; 后面那个周五也要: which days he wants leave for now, of those in hand [decision 212].

Each clause names days, and says that they go, that only they stay, or that they come as well. A day that is merely named is the new one.
"""

import re
from collections.abc import Iterator, Sequence
from datetime import date, timedelta
from enum import Enum, auto

from bot.domain.activity import Event
from bot.language.marking.days import Day, Tense, shifted_month
from bot.language.marking.marks import DAY, ITEM, NAME, NUMBER, PERIOD
from bot.language.marking.mood import supposes
from bot.language.marking.said import Said
from bot.language.marking.turns import CLAUSE, PAUSE
from bot.language.phrase import phrase

LONGEST, MOST_DAYS, MONTHS_AHEAD, A_WEEK = 45, 5, 3, timedelta(days=7)


class Is(Enum):
    OFF = auto()
    ALL_THAT_STAYS = auto()
    ONE_MORE = auto()
    NAMED = auto()


_WHEN = f"(?:{DAY}|{PERIOD})"
_WHAT_IT_IS = {
    Is.OFF: phrase(
        f"不是{_WHEN}|{_WHEN}(?:不对|错了)|不[用必要]?[我再]?[请值]|甭请|别请|撤(?!诉)|删|取消|去掉|不要了"
        "|(?<!不)[能可]以?[去来到参]|照常(?!请)|还是[去来]|回来(?:参加|了)|能赶回|[赶来]得[回及上]"
    ),
    Is.ALL_THAT_STAYS: phrase(f"(?<!不)[只光仅就](?:需?要)?(?:保?留|请|剩)|留{_WHEN}|{_WHEN}的?留[着下]"),
    Is.ONE_MORE: phrase(
        "也(?!许)|再(?:[加请添帮给来去]|算上)|[追增外]加|加上|还[要得有]|都请|连.+一[起块并]|一[起块并]儿?请|^[+＋]"
    ),
}
_PUTS_IT_RIGHT = phrase("[改换错]|变了|不对|[哦噢啊]不|还是请|记性|抱歉|应该是|其实是")
_ASKS_FOR_IT = phrase("[请假记加+＋]|[去来]不[了成]|回不[来去]|连.+一[起块并]")
_IS_OF_MORE = phrase(
    f"{NAME}|{ITEM}|提醒|通知|整改|补学|自学|志愿|谈[心话]|党费|开会|(?<!其)[他她](?!人)|可能|也许|不一定|看情况|再说|到时|别[改动撤删]|不用?[改动撤删]|{DAY}[到至]|[到至]{DAY}[为都]|[请休续延][到至]"
)
_MAY_I = phrase("^(?:能不能|能否|可以|可不可以)")
_BY_ITS_PLACE = phrase(
    "(?P<next>后[面边头]那?一?个?(?:星期|礼拜|[次回周])|后一[周次回])|前[面边头]那?一?个?(?:星期|礼拜|周)|前一周|(?P<middle>中间那)"
    "|(?P<last>最后那?一?[次个回周])|(?P<first>[第头]一[次个回周])"
)
_NOT_AT_ALL = phrase(
    f"(?:^|[{PAUSE}])(?:那|我|就|假|本人)*(?:[不甭]用?请假?[了啦咯]?|撤回申请|别给我记请假|恢复成?正常参加)吧?[{PAUSE}]*$"
)


def gives_it_up(said: Said) -> bool:
    """名单里没俺，不请啦"""
    return (
        said.has(_NOT_AT_ALL)
        and not said.has(_IS_OF_MORE)
        and not supposes(said.words.replace("别给我记", ""))
    )


def days_wanted(said: Said, in_hand: Sequence[date]) -> list[date] | None:
    """None where that is not plain, or nothing changes."""
    asks = said.in_its_mood().asks and not said.has(_MAY_I)
    is_of_a_meeting = said.event_code() not in (None, Event.FRIDAY_STUDY)
    if len(said.words) > LONGEST or asks or is_of_a_meeting or said.has(_IS_OF_MORE) or supposes(said.words):
        return None
    told = _clause_by_clause(said, in_hand)
    if told is None:
        return None
    off, held = told[Is.OFF], set(in_hand)
    new = set() if told[Is.ALL_THAT_STAYS] else told[Is.NAMED] - held - off - told[Is.ONE_MORE]
    stay, puts_it_right = (told[Is.ALL_THAT_STAYS] or held) - off, _PUTS_IT_RIGHT.search(said.source)
    if new and held.isdisjoint(off):
        if len(held) > 1 or told[Is.ONE_MORE] or not puts_it_right:
            return None
        stay = set()
    elif new and not (puts_it_right or said.has(_ASKS_FOR_IT)):
        return None  # 25号能去，1月8号看吧
    wanted = stay | new | (told[Is.ONE_MORE] - off)
    return sorted(wanted) if wanted != held and len(wanted) <= MOST_DAYS else None


def _clause_by_clause(said: Said, in_hand: Sequence[date]) -> dict[Is, set[date]] | None:
    """Days without a word go by the next clause, if that names none: 22号的忘说了，也请."""
    told: dict[Is, set[date]] = {one: set() for one in Is}
    before: set[date] = set()
    is_of_none = False
    for clause in CLAUSE.findall(_MAY_I.sub("", said.text)):
        days = set(_days(said, clause, in_hand))
        what = next((one for one, words in _WHAT_IT_IS.items() if words.search(clause)), Is.NAMED)
        if None in days and what is not Is.NAMED:
            return None
        known = {one for one in days if one}
        is_of_those = not days and (what is Is.ONE_MORE or (what is Is.OFF and before <= set(in_hand)))
        told[what] |= before if is_of_those and "另" not in clause else known
        before = known if what is Is.NAMED else set()
        is_of_none = what is Is.OFF and not days and not is_of_those
    if is_of_none and not told[Is.ALL_THAT_STAYS]:
        return None  # 归档改下周了，假撤了吧
    is_asked_for = not told[Is.ONE_MORE] or said.has(_ASKS_FOR_IT)
    return told if is_asked_for else None


def _days(said: Said, clause: str, in_hand: Sequence[date]) -> Iterator[date | None]:
    """None for one on which there is no study."""
    if place := _BY_ITS_PLACE.search(said.marks.plain(clause)):
        yield _if_a_study(said, _at_that_place(place.lastgroup, in_hand))
        return
    if re.search(f"{NUMBER}(?![次个回])", clause) and re.search(DAY, clause):
        yield None
    for mark in re.findall(DAY, clause):
        yield _day(said, said.marks.value(mark), in_hand)
    for mark in () if re.search(DAY, clause) else re.findall(PERIOD, clause):
        first, last = said.marks.value(mark).span(said.today, Tense.FUTURE)
        if (held := [one for one in in_hand if first <= one <= last]) and "那" in clause:
            yield from held  # 一月那个
            continue
        yield from filter(
            None,
            (_if_a_study(said, first + timedelta(days=n)) for n in range(min((last - first).days, 31) + 1)),
        )


def _at_that_place(place: str | None, in_hand: Sequence[date]) -> date | None:
    """Beside the one day in hand, or among several."""
    if len(in_hand) == 1:
        return {"next": in_hand[0] + A_WEEK, None: in_hand[0] - A_WEEK}.get(place)
    middle = in_hand[1] if len(in_hand) == 3 else None
    return {"first": in_hand[0], "middle": middle, "last": in_hand[-1]}.get(place or "")


def _day(said: Said, named: Day, in_hand: Sequence[date]) -> date | None:
    """A bare 22号 is the day of a study, the nearest to those in hand."""
    if not (named.is_bare and named.day):
        return _if_a_study(said, named.on(said.today, Tense.FUTURE, said.calendar))
    firsts = (date(*shifted_month(said.today, n), 1) for n in range(MONTHS_AHEAD))
    found = filter(None, (_if_a_study(said, named.beside(one)) for one in firsts))
    nearest = min(found, key=lambda one: abs(one - in_hand[0]), default=None)
    return nearest if nearest and abs(nearest - in_hand[0]) <= 5 * A_WEEK else None


def _if_a_study(said: Said, day: date | None) -> date | None:
    return day if day and day >= said.today and said.calendar.is_study_friday(day) else None
