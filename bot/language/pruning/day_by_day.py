"""12号刘洋2小时，13号孙涛3小时; 周三谈了一个，周五想再找一个: talks, services or home study, told day by day [decision 99].

Each day is read with its own words alone. What is only planned, or did not take place, is left out.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from itertools import pairwise

from bot.language.intents import Intent, Reading, Understanding
from bot.language.marking.days import Tense
from bot.language.marking.marks import DAY, EVENT, LENGTH, NAME, NUMBER, PART, PERIOD
from bot.language.marking.mood import supposes
from bot.language.marking.said import Said
from bot.language.marking.turns import TAKES_BACK
from bot.language.phrase import phrase
from bot.language.pruning.standing import Read

LONGEST, MOST, LATELY = 100, 6, timedelta(days=120)
_DEEDS = {
    Intent.LOG_TALK: phrase("谈"),
    Intent.LOG_ACTIVITY: phrase("志愿"),
    Intent.LOG_STUDY: phrase("自学"),
}
_IS_OF_MORE = phrase(
    f"{EVENT}|假|补[学完课好]|[改挪推拖换][到成为]|提前|原定|其实|不是|应该|撤|删|错|已经?[登记报]|[登记报]过|{DAY}[到至~-]{DAY}|每|[一总]共|合计|加起来|差"
)
_NEXT_DAY = f"隔天|次日|第{NUMBER}天"
_ON_A_DAY = phrase(
    f"(?:{DAY}|^刚才?(?=[跟和找])|(?<=[，。；])(?:{_NEXT_DAY}))(?:{PART}?[、和跟]{DAY}|{DAY}(?=分别|都))*"
)
_NOT_DONE = phrase(
    "没(?:[去搞学谈空人]|来得及|顾)|看不成|取消|(?<![思理感])想(?!法)|准备|(?<!按)计划(?=[再去找搞做学谈跟和])|打算|拟|约了|争取|安排的是|要去"
)
_IS_DONE = phrase("[谈学做干]了|了[话心]")
_MAY_BE_TO_COME = phrase("^[^了过的完]*谈[，。；]*$")
_WHO_TALKS = phrase(
    f"[，。； ]*(?:{PART})?({NAME})(?:同志|{PART}|[也又还])*(?:[跟与找同]{NAME}|和{NAME}(?:同志)?也?谈)"
)
_ARE_TALKED_TO = phrase(
    f"[^{NAME[1:-1]}]*(?:[跟和与找同把是]了?|^[，。； ]*(?={NAME}[^跟和与找同]*$))(?:{NAME}(?:同志)?[、和]?)+[^{NAME[1:-1]}]*"
)
_FOR_ALL = phrase(f"[，。 ](?:都是?|各|均为?)({LENGTH})。?$")
_PLAIN = phrase(
    f"(?>{NAME}|{PART}|{LENGTH}|{NUMBER}[次回]?|还有|[，。；：、\n ~]|[我和跟与同找带是的了过完也又还都各就去做干花]|谈[心话]?|心|话|聊|自?学|志愿(?:服务|者)?|参加|同志|已|一起"
    "|另外|然后|[帮给]我|麻烦|辛苦|请|先|把|那[次个]|登记?|记[上下录]?|一?下)*"
)
_ON_BOTH_DAYS = phrase(f"^我?({DAY})[、和]?({DAY}){LENGTH}?都?([^，。]{{2,8}})，?每天({LENGTH})。?$")
"""周六周日两天都去做志愿了，每天3小时: twice, and not once for six hours."""
_SO_MANY = phrase(f"{NUMBER}[次回]")
_HE_TOO = phrase("(?<![帮给])我")
_IN_ITS_WORDS = phrase(f"自学[^，。；]*{LENGTH}[^，。； ]*")
_CLAUSE = phrase("[^，。；：\n ]+")


@dataclass(frozen=True, slots=True)
class _OfADay:
    day: date | None
    text: str
    is_listed: bool


def day_by_day(said: Said, as_read: Understanding, read: Read) -> Understanding | None:
    """None where it has been read so anyway, or a day's words are unclear. It is shown before it is written."""
    said = said.part(_ON_BOTH_DAYS.sub(r"\1和\2都\3，各\4", said.text)) if "每天" in said.text else said
    deeds = [deed for deed, word in _DEEDS.items() if word.search(said.words)]
    if (
        len(deeds) != 1
        or len(said.text) > LONGEST
        or {one.intent for one in as_read.readings} - {*deeds, Intent.OTHER}
    ):
        return None
    if said.has(_IS_OF_MORE) or said.has(TAKES_BACK) or supposes(said.words) or said.in_its_mood().asks:
        return None
    if any(one.slots.get("activity", "volunteering") != "volunteering" for one in as_read.readings):
        return None
    each = list(_each_day(said))
    if not 1 < len(each) <= MOST or any(one.person is None for one in said.values(NAME)):
        return None
    days = {one.slots.get("date") for one in as_read.readings}
    if (
        as_read.asked is None
        and days == {str(one.day) for one in each}
        and not any(one.is_listed for one in each)
        and not said.has(_NOT_DONE)
    ):
        return None
    sentences = _sentences(said, deeds[0], each)
    found = [read(one) for one in sentences]
    readings = tuple(one for its in found for one in its.readings)
    if not found or any(one.asked for one in found) or {one.intent for one in readings} != set(deeds):
        return None
    if as_read.asked is None and _facts(readings) == _facts(as_read.readings):
        return None
    return Understanding(readings, stands=said.words if sentences[1:] else sentences[0], turned=True)


def _each_day(said: Said) -> Iterator[_OfADay]:
    """From the clause in which it is named up to the next one's; days that are listed together have the same words."""
    text, last = said.text, None
    rows = list(_ON_A_DAY.finditer(text))
    starts = [_its_clause(text, one) for one in rows[:1]]
    starts += [_where_it_begins(text, starts[0], before, one) for before, one in pairwise(rows)]
    for row, (start, end) in zip(rows, pairwise([*starts, len(text)]), strict=True):
        words = text[start : row.start()] + text[row.end() : end]
        marks = re.findall(f"{DAY}|刚|{_NEXT_DAY}", row[0])
        for at, mark in enumerate(marks):
            day = _day(said, mark, last)
            last = day
            lengths = re.findall(LENGTH, words) if "分别" in words else []
            yield _OfADay(day, lengths[at] if len(lengths) == len(marks) else words, len(marks) > 1)


def _its_clause(text: str, day: re.Match[str] | None) -> int:
    """Where that begins."""
    return max(text.rfind(pause, 0, day.start() if day else 0) for pause in "，。；：\n ") + 1


def _where_it_begins(text: str, first: int, before: re.Match[str], row: re.Match[str]) -> int:
    """Behind the last pause; without one at the day, or at the name before it where the first day has one, too."""
    pause = max(text.rfind(one, before.end(), row.start()) for one in "，。；\n ")
    if pause >= 0:
        return pause + 1
    name = re.search(f"{NAME}$", text[: row.start()]) if re.match(f"{NAME}{DAY}", text[first:]) else None
    return name.start() if name else row.start()


def _day(said: Said, mark: str, before: date | None) -> date | None:
    """None where it has not been, or not lately."""
    if mark == "刚":
        return said.today
    if re.fullmatch(DAY, mark):
        day: date | None = said.marks.value(mark).on(said.today, Tense.PAST, said.calendar)
    else:
        day = (
            before + timedelta(days=1)
            if before and said.marks.plain(mark) in ("隔天", "次日", "第二天")
            else None
        )
    return day if day is not None and said.today - LATELY <= day <= said.today else None


def _sentences(said: Said, deed: Intent, each: Sequence[_OfADay]) -> list[str]:
    """Nothing where any day's words say more, or less, than who it was with and how long."""
    heading = said.text[: _its_clause(said.text, _ON_A_DAY.search(said.text))]
    names, shared = "、".join(re.findall(NAME, heading)), _FOR_ALL.search(said.text)
    if re.search(f"{LENGTH}|{PERIOD}|安排|{_NOT_DONE.pattern}", heading) or (
        names and (any(re.search(NAME, one.text) for one in each) or not _SO_MANY.search(heading))
    ):
        return []
    # 12号和13号都有，12号…，13号…
    told = [
        one
        for at, one in enumerate(each)
        if not (one.is_listed and any(one.day == later.day for later in each[at + 1 :]))
    ]
    done = [one for one in told if not _NOT_DONE.search(one.text)]
    days = [one.day for one in told if one.day]
    if len(set(days)) < len(days) or not all(one.day and _is_plain(deed, one.text) for one in done):
        return []
    if any(
        len(_CLAUSE.findall(one.text)) > 1 or _IS_DONE.search(one.text) for one in told if one not in done
    ):
        return []
    words = [_in_full(said, deed, one.text + names + (shared[1] if shared else "")) for one in done]
    return [f"{one.day:%m月%d日}{its}" for one, its in zip(done, words, strict=True)] if all(words) else []


def _is_plain(deed: Intent, text: str) -> bool:
    """What was studied may be told in any words."""
    return _PLAIN.fullmatch(_IN_ITS_WORDS.sub("", text) if deed is Intent.LOG_STUDY else text) is not None


def _in_full(said: Said, deed: Intent, text: str) -> str:
    """Empty where it lacks whom or how long."""
    plain, names = said.marks.plain, re.findall(NAME, text)
    hours = [one for one in re.findall(LENGTH, text) if not said.marks.value(one).days]
    length = plain(hours[0]) if len(set(hours)) == 1 else ""
    if deed is Intent.LOG_STUDY:
        own = _IN_ITS_WORDS.search(text)
        return "" if names or not length else plain(own[0]) if own else f"自学了{length}"
    if deed is Intent.LOG_ACTIVITY:
        who = [*["我"] * (not said.known() or _HE_TOO.search(text) is not None), *map(plain, names)]
        return f"{'、'.join(who)}参加志愿服务{length}" if length and who else ""
    by = _WHO_TALKS.match(text)
    if _MAY_BE_TO_COME.search(text) or not (by or _ARE_TALKED_TO.fullmatch(text)):
        return ""
    partners = [plain(one) for one in names if by is None or one != by[1]]
    return f"{plain(by[1]) if by else '我'}和{'、'.join(partners)}谈了话" if partners else ""


def _facts(readings: Sequence[Reading]) -> list[str]:
    return sorted(
        str([one.slots.get(name) for name in ("date", "minutes", "by")] + sorted(one.slots.get("names", ())))
        for one in readings
    )
