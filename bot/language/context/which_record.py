"""党章那条删了，请假不动: which of somebody's own records his words are of [decision 56].

Each clause says that something goes, stays or is otherwise. It is of the records that fit all it names:
their kind, day, week, meeting, people, reason, length, topic, or place in the row.
"""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from enum import Enum

from bot.domain.activity import Event, Reason
from bot.language.context.plainly import CLAUSE
from bot.language.marking import away
from bot.language.marking.days import Tense
from bot.language.marking.items import as_days
from bot.language.marking.marks import DAY, EVENT, LENGTH, NAME, NUMBER, PART, PERIOD
from bot.language.marking.said import Said
from bot.language.phrase import phrase


class Entered(Enum):
    """By the words that people have for it."""

    MAKE_UP = "补学|补课|补的"
    CHECK_IN = "签到|打卡|签的到?"
    LEAVE = "请的假|请假|(?<![作造虚])假条?"
    TALK = "谈心谈话|谈[心话的]"
    ALONE = "自学|自己学"
    SERVICE = "志愿(?:服务|活动)?"
    PAIRING = "(?:结对)?共建(?:活动)?"
    MICRO_LECTURE = "微党课"
    TRAINING = "培训(?=登记|记录|学时|[那这].?[条个次]|[也都]?$)"
    DUES = "党费"
    PLEDGE = "(?:先锋)?创绩|[承践评]诺"
    GRADE = "评分"
    APPLICATION = "申报"
    MEETING = "会议|预告|(?<![^的个])会(?=那|$)"


@dataclass(frozen=True, slots=True)
class Traits:
    """What a record can be called by. `names` are those of other people."""

    kind: Entered | None
    entered_on: date
    days: tuple[date, date] | None = None
    event: Event | None = None
    names: tuple[str, ...] = ()
    reason: Reason | None = None
    minutes: int | None = None
    topic: str = ""
    is_fresh: bool = False


@dataclass(frozen=True, slots=True)
class Pointed:
    """`meant` are places in the row: all of them, or one of them where it `is_open`.

    With a `change`, which is marked text, it is put right; without one it goes.
    """

    meant: tuple[int, ...]
    is_open: bool = False
    change: str = ""
    spares: bool = False
    only_by_kind: bool = False


LONGEST = 60
_ASKS_NO_MORE = phrase("(?:不(?:用|需要)?|先?别)请(?=假?了)")
_GOES = f"撤[销回掉]?|删[除掉]?|作废|去掉|划掉|销掉|不要了|不算了|{_ASKS_NO_MORE.pattern}"
STAYS = "照旧|照常|不用?[动变改]|保留|留[着下]|没错|是对的|没问题|还[要请]|(?:别|不要|不用|不)(?:给我)?(?:[撤删动][销回掉]?|取消)"
_NOT_HELD = phrase("都?(?:其实)?都?还?没有?[搞开办做][呢啊呀]?$")
_WERE_NOT_HELD = phrase(f"..?[和跟、].+{_NOT_HELD.pattern}")
"""Several that have just been logged."""
_MAY_BE = phrase(
    f"[和跟、].+没有?[搞开办做]|{_GOES}|{STAYS}|取消|[那这]一?[条个次笔张]|[改错]|不对|的(?:应该)?是"
)
_GO, _CALLED_OFF = phrase(_GOES), phrase("取消")
_STAY = phrase(f"{STAYS}|^除了|^不是(?:要|让你)?[撤删][销回掉]?")
_UNPAUSED = phrase(
    f"({STAYS})(?=[^了的吧啊哈，。 ]..)|^(除了[^，。都]{{1,12}}?)(?=其[他余它]|别的|剩下|都|全)"
)
_IS_OTHERWISE = phrase(
    "(?:的?(?:日期|日子|时间|时长|内容|理由|事由|原因))?(?:[写说记登填报搞弄]?错了?|不对|改一?下|(?:应该|其实|实际)?(?:不是|是)|改[成为到]|[挪换调推][成到])"
)
_POINTS = phrase("[那这]一?[条个次笔张]|的$")
_ALL = phrase("都|全|一[起块并]|[两俩仨][条个张次]?|[这那]?[23三几][条个张]")
_OTHER = phrase("另外?一?[条个张]?|其[他余它]|别的|剩下")
_PLACES = {
    0: phrase("第[一1][条个张笔次]|头一?[条个张]|最(?:早|开始|前面)|先[登报请]"),
    1: phrase("第[二2][条个张笔次]"),
    2: phrase("第[三3][条个张笔次]"),
    -2: phrase("上上[条个张]|倒数第[二2][条个张]|前一[条个张]|前[面头]|之前|原[来先]"),
    -1: phrase("后一[条个张]|后[面头来]|最[后新近]一?[条个张]?|上一?[条个张]|刚[才刚]?"),
}
_REASON = phrase(away.REASON)
_KINDS = {kind: phrase(kind.value) for kind in Entered}
_STUDIED = frozenset({Entered.ALONE, Entered.MAKE_UP, Entered.CHECK_IN})
_ENTERED = phrase(f"{DAY}(?:{PART})?我?[登报录填记]")
_AFTER = phrase(f"(?:{DAY}|{PERIOD})[以之]?后那")
_WORDLESS = phrase(
    f"[那这]一?[条个次笔张天]|登记|记录|[写说记登填报搞弄点发]错?|错|麻烦|帮我|给我|一下|同志|自己|学习?|[我请把的了吧啊哈呀就也先还是要得和跟与、：给]|{PART}"
)
_MARKS = phrase(f"{DAY}|{PERIOD}|{EVENT}|{NAME}|{LENGTH}")
_NO_LEAVE = "|".join(one.value for one in Entered if one is not Entered.LEAVE)
_A_LEAVE_AND_MORE = phrase(
    f"(?:假[、和跟](?:{_NO_LEAVE}|{EVENT})|(?:{_NO_LEAVE}|{EVENT})[、和跟]请假)(?:都|一起)(?:{_GOES})"
)
_SPARES_A_PLAN = phrase(f"预告(?:{STAYS})|除了[^，。]{{0,8}}预告")
_JUST_NOW = phrase("[把我]*刚[才刚]?(?:登记?|[的那这了吧])*")
_AND = phrase(f"(?<!^)(?<![我把])[和跟、](?!{NAME})|(?<!{NAME})、")


def may_point(text: str) -> bool:
    """A first look, before its words are marked."""
    return len(text) <= LONGEST and _MAY_BE.search(text) is not None


def spares_a_plan(words: str) -> bool:
    """撤销签到，党课预告保留 calls no meeting off."""
    return "撤" in words and _SPARES_A_PLAN.search(words) is not None


def of_more_than_a_leave(said: Said) -> bool:
    """请假、党费都撤销"""
    return said.has(_A_LEAVE_AND_MORE)


def pointed_at(said: Said, row: Sequence[Traits]) -> Pointed | None:
    """None where the words name no record of these, or one that is not among them."""
    text = re.sub(NUMBER, lambda found: said.marks.plain(found[0]), as_days(said).text)
    clauses = CLAUSE.findall(_UNPAUSED.sub(lambda found: f"{found[0]}，", text))
    staying = [_fitting(said, _STAY.sub("", one), row) for one in clauses if _STAY.search(one)]
    spared = {at for fits in staying if fits for at in fits}
    free = [at for at in range(len(row)) if at not in spared]
    others = [one for one in clauses if not _STAY.search(one)]
    verb = _GO if any(map(_GO.search, others)) else _CALLED_OFF
    if verb is _CALLED_OFF and (not_held := [one for one in others if _WERE_NOT_HELD.search(one)]):
        return _taken_back(said, not_held, _NOT_HELD, row, [at for at in free if row[at].is_fresh])
    if any(map(_ASKS_NO_MORE.search, others)):
        free = [at for at in free if row[at].kind is Entered.LEAVE]
    if any(map(verb.search, others)):
        return _taken_back(said, others, verb, row, free)
    return _put_right(said, others, row, free)


def _taken_back(
    said: Said, clauses: list[str], verb: re.Pattern[str], row: Sequence[Traits], free: list[int]
) -> Pointed | None:
    """A clause without a verb tells which, where the one with it leaves that open: 签到点错了，撤销."""
    beside = [fits for one in clauses if not verb.search(one) and (fits := _fitting(said, one, row))]
    spares, meant, is_open, names_any = len(free) < len(row), set[int](), False, bool(beside)
    going = [_OTHER.sub("", verb.sub("", one)) for one in clauses if verb.search(one)]
    for clause in going:
        of_all = _ALL.search(said.marks.plain(_MARKS.sub("", clause))) is not None
        for called in _AND.split(_ALL.sub("", clause) if of_all else clause):
            fits = _fitting(said, called, row, free)
            if of_all and _JUST_NOW.fullmatch(called):
                fits = _made_just_now(clause, row, free)
            names_any = names_any or of_all or fits is not None
            if fits is None:
                fits = free if of_all or beside or spares else []
                fits = _of_the_kind_spared(fits, row, free)
            elif not fits:
                return None
            for narrower in beside:
                fits = [at for at in fits if at in narrower] or fits
            meant |= set(fits)
            is_open = is_open or (len(fits) > 1 and not of_all)
    if not meant or not (names_any or spares):
        return None
    bare = not beside and not any(_beside_its_kind(said, one) for one in going)
    return Pointed(tuple(sorted(meant)), is_open, spares=spares, only_by_kind=bare)


def _made_just_now(clause: str, row: Sequence[Traits], free: list[int]) -> list[int]:
    """刚才两条都…: the last two; without a number all of the last minutes."""
    many = 2 if re.search("[两俩2]", clause) else 3 if re.search("[三仨3]", clause) else 0
    return free[-many:] if many else [at for at in free if row[at].is_fresh]


def _of_the_kind_spared(fits: list[int], row: Sequence[Traits], free: list[int]) -> list[int]:
    """这周的留着，别的撤了: the other leaves, not what he has studied."""
    kinds = {one.kind for at, one in enumerate(row) if at not in free}
    return [at for at in fits if row[at].kind in kinds] or fits


def _put_right(said: Said, clauses: list[str], row: Sequence[Traits], free: list[int]) -> Pointed | None:
    """What it is called stands first, and the change behind it."""
    text = "，".join(clauses)
    found = _IS_OTHERWISE.search(text)
    called = text[: found.start()].strip("，") if found else ""
    spares = len(free) < len(row)
    is_called = _POINTS.search(said.marks.plain(called)) or spares or (found and found[0][-1] != "是")
    if found is None or not called or "，" in called or not is_called:
        return None
    length = said.part(text[found.start() :]).length()
    if length is not None and not length.days:  # no leave is of two hours
        free = [at for at in free if row[at].kind is not Entered.LEAVE]
    fits = _fitting(said, called, row, free)
    if not fits:
        return None
    bare = not _beside_its_kind(said, called)
    return Pointed(tuple(fits), len(fits) > 1, text[found.start() :], spares, bare)


def calls_it_something(said: Said) -> bool:
    """党章的是两小时, and not 不对，是两小时."""
    found = _IS_OTHERWISE.search(said.text)
    called = _PLACES[-1].sub("", said.marks.plain(said.text[: found.start()])) if found else ""
    return len(_WORDLESS.sub("", called.strip("，。 ").rpartition("，")[2])) > 1


def _beside_its_kind(said: Said, called: str) -> bool:
    for words in _KINDS.values():
        called = words.sub("", called)
    return bool(_WORDLESS.sub("", said.marks.plain(called)))


def _fitting(
    said: Said, called: str, row: Sequence[Traits], among: list[int] | None = None
) -> list[int] | None:
    """None where it names nothing at all."""
    part, rest = said.part(called), said.marks.plain(_MARKS.sub("", called))
    kinds = {kind for kind, words in _KINDS.items() if words.search(rest)}
    place = next((at for at, words in reversed(_PLACES.items()) if words.search(rest)), None)
    place = next((at for at in (0, 1, 2) if _PLACES[at].search(rest)), place)  # 刚才第一条
    place = -2 if _PLACES[-2].search(rest) else place
    why = None if Entered.TRAINING in kinds else away.reason(part.words)
    kinds |= {Entered.LEAVE} if kinds == {Entered.TRAINING} else set()  # 培训那条 may be the leave for it
    for words in (*_KINDS.values(), _PLACES[-2], *_PLACES.values(), _REASON, _CALLED_OFF):
        rest = words.sub("", rest)
    of_study, rest = "学" in rest, _WORDLESS.sub("", rest)
    if not (kinds or why or of_study or place is not None or len(rest) > 1 or _MARKS.search(called)):
        return None
    fits = [
        at
        for at, one in enumerate(row)
        if (one.kind in kinds if kinds else not of_study or one.kind in _STUDIED)
        and (why is None or one.reason is why or _shares_a_word(part.words, one.topic))
        and _is_of_that_time(part, one)
        and _is_as_told(part, one, by_kind=bool(kinds))
    ]
    if len(rest) > 1:
        by_topic = [at for at in fits if _shares_a_word(rest, row[at].topic)]
        is_a_topic = not (kinds or why) or any(row[at].topic for at in fits)
        fits = by_topic or ([] if is_a_topic else fits)
    fits = [
        at for at in fits if not row[at].names or row[at].kind is not Entered.LEAVE
    ] or fits  # his own first
    fits = [at for at in fits if "刚" in called and row[at].is_fresh] or fits
    place = 1 if "中间" in called and len(fits) == 3 else place
    if place is not None and len(fits) > 1:
        fits = [fits[place]] if place < len(fits) else []
    return [at for at in fits if among is None or at in among]


def fitting_leaves(said: Said, called: str, leaves: Sequence[Traits]) -> list[int]:
    """Of a row of nothing but leaves: all of them where the words name none."""
    return _fitting(said, f"假{called}", leaves) or []


def _shares_a_word(words: str, topic: str) -> bool:
    return any(words[at : at + 2] in topic for at in range(len(words) - 1))


def _is_of_that_time(part: Said, one: Traits) -> bool:
    if not re.search(f"{DAY}|{PERIOD}", part.text):
        return True
    first, last = (one.entered_on,) * 2 if one.days is None or part.has(_ENTERED) else one.days
    spans = (part.aside().span(tense) for tense in (Tense.PAST, Tense.FUTURE))
    if part.has(_AFTER):
        return any(span and span["to"] < str(last) for span in [part.aside().span(Tense.FUTURE)])
    return any(span and span["from"] <= str(last) and str(first) <= span["to"] for span in spans)


def _is_as_told(part: Said, one: Traits, *, by_kind: bool) -> bool:
    """学习那条 is what he has studied, and no leave from it, unless 假 is said."""
    people = {who.name for who in part.known() if who != part.speaker}
    event, length = part.event(), part.length()
    if not people <= set(one.names) or (length is not None and one.minutes not in (None, length.minutes)):
        return False
    if length is not None and one.minutes is None and not by_kind:
        return False
    if event is None:
        return True
    if one.kind is Entered.LEAVE:
        return by_kind and one.event in (None, event.event)
    return event.event is (one.event or (Event.FRIDAY_STUDY if one.kind in _STUDIED else None))
