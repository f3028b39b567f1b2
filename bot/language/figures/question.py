"""11月出勤率最低的三个支部 ‖ 低于九成的呢 ‖ 比上个月呢: the whole question, and a few words that change a part of it."""

from contextlib import suppress
from datetime import date, timedelta

from bot.domain import figures
from bot.domain.figures import Across, End, Quantity
from bot.domain.people import Person
from bot.language.figures.parts import COMPARING, Parts, Unclear, amount, parts_of, unit_of
from bot.language.figures.words import UNKNOWN, Words, words_of
from bot.language.intents import WRITES, Intent, Reading, Slots, Understanding
from bot.language.marking.days import DaySpan, Tense, shifted_month
from bot.language.marking.said import Said
from bot.language.phrase import phrase

FIGURES = "figures"
LONGEST, A_FEW_WORDS = 60, 16
Period = dict[str, str]

_PICKS = frozenset({"limits", "ends", "many", "order", "mean", "rank"})
_OF_A_CHANGE = frozenset({"against", "way"})
_OF_A_PERSON = figures.NOT_THERE | {Quantity.HOURS}
_IN_TIME = (Across.MONTH, Across.QUARTER)
_BY_POINTS = frozenset({"rank", "in_order", End.BEST, End.WORST})
_UNITS = {1: "month", 3: "quarter", 6: "half", 12: "year"}
_SURELY_ASKS = phrase("[哪谁几各每按排]|的(?:党?支部|党员|同志|人)?。?$|对比|比较|比一?下|[走趋]势|[同环]比")
_OF_THE_RULES = phrase(
    "最[多少低高长短](?:[是得开上请有]|请假)*(?:几|多少)|[每一]个?(?:月|季度)[^了]*(?:几|多少)[次回]"
)
_OTHER_MATTERS = WRITES | {Intent.QUERY_RULE, Intent.QUERY_OWN, Intent.QUERY_CALENDAR, Intent.REFUSE_SECRET}
_LEAVES_NO_DOUBT = phrase(
    "[哪谁]|的.{0,3}支部|[平人月]均|[对环同]比|比.+[多少高低]|[走趋]势|第几|率.*[最前后排]|每.*率"
)
_A_NUMBER = phrase("多少|(?<!差)几[次场回条项个]|[次人题]数|数量|人次|时长|[环同]比|变化|统计")
_SAYS_MORE = phrase("[了开做搞是报]|上的|检查|汇总|参加|哪些|名单")
"""It tells of a deed, or wants a list or a file."""
_LEANS = phrase("^那|^只|呢[？。]?$|的[？。]?$|的也")


def may_go_on(said: Said) -> bool:
    """A few such words, which name no matter of their own, or lean on what was asked before."""
    words = words_of(said) if len(said.words) <= A_FEW_WORDS else {}
    if _SAYS_MORE.search(said.words) and words.keys().isdisjoint({*End, *figures.BEYOND, *COMPARING, "mean"}):
        return False
    names_a_matter = words.keys() & {*Quantity, "event", "meetings", "heads"}
    return (
        bool(words) and UNKNOWN not in words and (not names_a_matter or _LEANS.search(said.words) is not None)
    )


def may_be_a_value(said: Said) -> bool:
    """昨天的, 五支部: where a card waits, it may be meant for that."""
    return (
        not said.asks
        and "呢" not in said.words
        and words_of(said).keys() <= {"time", "named", "event", "many"}
    )


def asked(said: Said, usual: Understanding) -> Reading | None:
    """None where it compares no figures, or in a way that has an answer of its own."""
    words = words_of(said) if len(said.words) <= LONGEST else {}
    with suppress(Unclear):
        slots = _whole(said, words)
        if _is_something_else(said, words, usual) or not _asks(said, words, slots):
            return None
        if _compares(said, words, slots) and not _has_its_own_answer(slots, said.speaker):
            return as_a_reading(slots)
    return None


def subject_of(said: Said) -> Slots:
    """What an earlier question was of, though it compared nothing: 全院到会率多少."""
    with suppress(Unclear):
        words = words_of(said)
        is_counted = (
            words.keys() & {"how_much", "was", "in_order", *figures.RATES, *End} or "人数" in said.words
        )
        return _whole(said, words) if is_counted and UNKNOWN not in words else {}
    return {}


def going_on(said: Said, before: Slots) -> Reading | None:
    """The question `before`, with what is said in place of its like."""
    words = words_of(said)
    with suppress(Unclear):
        new = parts_of(said, words)
        if "figure" not in new and (
            words.keys() & {"meetings", "heads"}
            or ("events" in new and before["figure"] not in figures.OF_MEETINGS)
        ):
            new["figure"] = _unnamed(words, new)
        slots = _changed(dict(before), dict(new), words, said)
        if (
            before.get("what") != FIGURES
            and before["figure"] not in figures.RATES
            and words.keys() & _BY_POINTS
        ):
            return None
        is_new = bool(new or "of_all" in words) and slots != before
        is_ours = before.get("what") == FIGURES or (new.keys() & {*_PICKS, "across"} or "against" in slots)
        if (
            is_new
            and is_ours
            and not (_has_its_own_answer(slots, said.speaker) and before.get("what") != FIGURES)
        ):
            return as_a_reading(slots)
    return None


def rises(asked: Slots) -> bool:
    """Whether its answer begins with the lowest."""
    if "limits" in asked and "order" not in asked:
        return set(asked["limits"]) <= {"below", "at_most"}
    ends = asked.get("ends") or [asked.get("order", End.HIGH)]
    return End(ends[0]).of(Quantity(asked["figure"])) is End.LOW


def _whole(said: Said, words: Words) -> Parts:
    slots = parts_of(said, words)
    slots["figure"] = slots.get("figure") or _unnamed(words, slots)
    slots |= _times(slots, words, None, said.today)
    slots["across"] = slots.get("across") or _unsaid(said, words, slots)
    _check_its_unit(words, slots)
    return slots


def _changed(slots: Parts, new: Parts, words: Words, said: Said) -> Parts:
    slots.pop(UNKNOWN, None)
    if new.keys() == {"many"} and "branches" in slots and (other := said.branches.called(words["many"][0])):
        return slots | {"branches": [other]}  # 十三呢
    if new.keys() == {"many"} and len(slots.get("limits", ())) == 1:  # 八成五呢
        return slots | {"limits": dict.fromkeys(slots["limits"], amount(words["many"][0]))}
    times = _times(new, words, slots, said.today)
    gone: set[str] = set()
    if new.keys() & (_PICKS - {"many"}) or new.keys() & {"across", "branches"}:
        keeps_its_row = "branches" in new and "branches" in slots and not new.keys() & _PICKS
        gone |= set() if keeps_its_row else _PICKS - ({"many"} if "ends" in new else set())
    if "figure" in new:
        is_alike = any({new["figure"], slots["figure"]} <= one for one in (figures.RATES, figures.NOT_THERE))
        gone |= set() if is_alike else {"limits", "events", "per_head"}
    if "against" in times and "against" not in slots:
        gone |= _PICKS
    if times.keys() == {"period"} or new.get("across") in _IN_TIME:
        gone |= _OF_A_CHANGE
    if new.get("across") is Across.BRANCH or ("of_all" in words and not new.keys() & {"rank", "mean"}):
        gone.add("branches")
    if "branches" in new and words.keys() & {"compared"} and len(new["branches"]) == 1:
        new["branches"] = list(dict.fromkeys([*slots.get("branches", ()), *new["branches"]]))
    slots = {name: one for name, one in slots.items() if name not in gone} | new | times
    if "across" not in new and (slots["across"] == Across.NOTHING or "rank" in new):
        slots["across"] = _unsaid(said, words, slots)
    _check_its_unit(words, slots)
    return slots


def _unnamed(words: Words, slots: Parts) -> Quantity:
    """党课最少的, 99分以下的, 人最多的"""
    bounds = [one for kind in figures.BEYOND for one in words.get(kind, ())]
    has_heads = "heads" in words or any("人" in one for one in bounds)
    if "events" in slots or "meetings" in words or slots.get("across") in (Across.MEETING, Across.KIND):
        if {End.BEST, End.WORST} & words.keys() or any("时" in one for one in bounds):
            raise Unclear
        return Quantity.CAME if has_heads else Quantity.HELD
    if has_heads and words.keys() & {Across.BRANCH, "a_branch", "named"}:
        return Quantity.MEMBERS
    if unit_of(words) == "points" or ("order" in slots and not has_heads):
        return Quantity.POINTS
    raise Unclear


def _check_its_unit(words: Words, slots: Parts) -> None:
    figure = slots["figure"]
    its_own = "share" if figure in figures.RATES else "points" if figure in figures.OF_POINTS else "count"
    if unit_of(words) not in ("", its_own):
        raise Unclear


def _unsaid(said: Said, words: Words, slots: Parts) -> Across:
    """Of what there is a row each."""
    named, picks = slots.get("branches", ()), slots.keys() & _PICKS
    is_of_all = bool(said.speaker.roles) and not named
    is_beside_all = "of_all" in words and (bool(named) or "compared" in words) and "against" not in slots
    if len(named) > 1 or (is_of_all and "a_branch" in words) or "rank" in slots or is_beside_all:
        return Across.BRANCH
    if len(words.get("event", ())) > 1 and words.keys() & {"compared", "more"}:
        return Across.KIND
    if named and ("" in slots.get("limits", {}).values() or words.keys() >= {"mean", "compared"}):
        return Across.PERSON if "who" in words else Across.BRANCH
    if slots["figure"] == Quantity.HELD and not is_of_all and "who" not in words:
        return Across.NOTHING
    is_personal = slots["figure"] in _OF_A_PERSON and "per_head" not in slots
    if ("who" in words or "limits" in slots) and (is_personal or not is_of_all):
        return Across.PERSON
    return Across.BRANCH if is_of_all and (picks or "who" in words) else Across.NOTHING


def _times(new: Parts, words: Words, before: Parts | None, today: date) -> Parts:
    """`period`, and the one that it is held `against`. What tells of them is taken out of the `new` parts."""
    times: list[Period] = new.pop("times", [])
    changes, a_year_ago = new.pop("change", False), new.pop("a_year_ago", False)
    if (
        len(times) == 2
        and _months(times[0]) == 12 != _months(times[1])
        and times[0]["from"] <= times[1]["from"]
    ):
        times = times[1:]  # 今年 … 11月
    times.sort(key=lambda one: one["from"])
    now = (before or {}).get("period")
    if len(times) > 2:
        raise Unclear
    if a_year_ago and ("同比" in words["a_year_ago"] or not times or _months(times[0]) == 12):
        later = (
            times[-1]
            if (times and words["a_year_ago"] == ["同比"]) or times[1:]
            else now or _running(12, today)
        )
        return {"period": later, "against": _a_year_before(later, today)}
    if len(times) == 2 and times[0]["to"] >= times[1]["from"]:
        raise Unclear
    if len(times) == 2:
        return {"against": times[0], "period": times[1]}
    if times and "than" in words and times[0]["to"] < str(today):
        later = now if now and _months(now) == _months(times[0]) else _running(_months(times[0]), today)
        return {"period": later, "against": times[0] if times[0] != later else _before(later)}
    if not changes or new.get("across") in _IN_TIME:
        return {"period": times[0]} if times else {}
    if not times and "against" in (before or {}):
        return {}
    later = times[0] if times else now if now and _months(now) < 12 else _before(_running(1, today))
    return {"period": later, "against": _before(later)}


def _months(period: Period) -> int:
    """0 where they are no whole ones."""
    first, following = (
        date.fromisoformat(period["from"]),
        date.fromisoformat(period["to"]) + timedelta(days=1),
    )
    is_whole = first.day == following.day == 1
    return ((following.year - first.year) * 12 + following.month - first.month) * is_whole


def _period(first: date, last: date) -> Period:
    return {"from": str(first), "to": str(last)}


def _running(months: int, today: date) -> Period:
    return _period(*DaySpan(_UNITS.get(months, "week"), shift=0).span(today, Tense.PAST))


def _before(period: Period) -> Period:
    first, last = date.fromisoformat(period["from"]), date.fromisoformat(period["to"])
    if months := _months(period):
        return _period(date(*shifted_month(first, -months), 1), first - timedelta(days=1))
    back = timedelta(days=max((last - first).days + 1, 7))
    return _period(first - back, last - back)


def _a_year_before(period: Period, today: date) -> Period:
    days = date.fromisoformat(period["from"]), min(date.fromisoformat(period["to"]), today)
    return _period(*(date(one.year - 1, one.month, 1) + timedelta(days=one.day - 1) for one in days))


def _asks(said: Said, words: Words, slots: Parts) -> bool:
    """五支部出勤率不到80% is a finding, and 请假最多几次 a question of the rules."""
    if _OF_THE_RULES.search(said.words) and not slots.keys() & {"mean"}:
        return False
    if UNKNOWN in words:
        picks = slots.keys() & {*_PICKS, "against", "per_head"} or slots["across"] in _IN_TIME
        has_its_figure = words.keys() & set(Quantity) or ("event" in words and "次数" in said.words)
        has_its_rows = words.keys() & {"who", "mean", "per_head", "rank", "than", "course", *Across}
        return bool(picks and has_its_figure and has_its_rows) and slots["figure"] not in figures.OF_POINTS
    if words.keys() & {"asks", "how_much", "either", "rank", "course"} or _SURELY_ASKS.search(said.words):
        return True
    return slots["across"] is Across.BRANCH and not slots.keys() & {"branches", "limits"}


def _is_something_else(said: Said, words: Words, usual: Understanding) -> bool:
    """What is weighed as a deed, a rule or two matters gives way only to words that leave no doubt."""
    is_weighed_so = any(one.intent in _OTHER_MATTERS for one in usual.readings) or bool(usual.parts)
    return is_weighed_so and (UNKNOWN in words or not _LEAVES_NO_DOUBT.search(said.words))


def _compares(said: Said, words: Words, slots: Parts) -> bool:
    """Not so 一组二组都开了吗, or 二支部跟三支部的问题列一下."""
    across, period = slots["across"], slots.get("period")
    if across is Across.PERSON and period and period["from"] == period["to"]:
        return False  # that day's roll tells it
    is_a_number = slots["figure"] in {*figures.RATES, Quantity.HOURS} or _A_NUMBER.search(said.words)
    if not (
        is_a_number or slots.keys() & {*_PICKS, "way", "per_head"} or words.keys() & {*COMPARING, "course"}
    ):
        return False
    if across is Across.NOTHING:
        return bool(slots.keys() & {"against", "per_head"}) and not slots.keys() & (_PICKS - {"mean"})
    if across is Across.MEETING:
        return bool(slots.keys() & _PICKS) or slots["figure"] not in figures.NOT_THERE
    return across is not Across.BRANCH or bool(slots.keys() & {*_PICKS, "against", "per_head", "branches"})


def _has_its_own_answer(slots: Parts, speaker: Person) -> bool:
    """The ranking, a branch's place in it and those at its ends are told with stars and reasons."""
    if slots["across"] == Across.PERSON and "limits" not in slots and not speaker.roles:
        return slots["figure"] in {*figures.NOT_THERE, Quantity.TURNOUT}  # 每个人的到会情况
    if slots["figure"] not in figures.OF_POINTS or "limits" in slots:
        return False
    has_lost_least = [End(one).of(Quantity.LOST) for one in slots.get("ends", ())] == [End.LOW]
    return slots["figure"] == Quantity.POINTS or not (has_lost_least or "mean" in slots)


def as_a_reading(slots: Parts) -> Reading | None:
    """None where that is not kept."""
    across, figure = slots["across"], slots["figure"]
    if figure == Quantity.SERVICES and (across in (Across.PERSON, Across.GROUP) or "per_head" in slots):
        figure = Quantity.SERVED
    if figure == Quantity.HELD and across == Across.PERSON:
        figure = Quantity.CAME
    if figure in figures.RATES and any(one.startswith("0.") for one in slots.get("limits", {}).values()):
        return None  # of one, or of a hundred
    is_of_a_year = "against" not in slots and ("period" not in slots or _months(slots["period"]) == 12)
    faults = (
        figure not in figures.KEPT[across],
        figure in figures.OF_A_YEAR and not is_of_a_year,
        "events" in slots and figure not in figures.OF_MEETINGS,
        "many" in slots and "ends" not in slots,
        across == Across.PERSON
        and ("against" in slots or slots.keys().isdisjoint({"limits", "ends", "order"})),
        "against" in slots and ("limits" in slots or across in (Across.MEETING, *_IN_TIME)),
        "per_head" in slots and figure not in figures.KEPT[Across.PERSON] - figures.RATES,
    )
    return (
        None if any(faults) else Reading(Intent.QUERY_MISSING, {**slots, "figure": figure, "what": FIGURES})
    )
