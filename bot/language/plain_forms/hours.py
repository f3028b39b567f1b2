"""明天下午提醒我，四点; 改到第二天上午: a time that is told in two places is put in one [decision 165]."""

import re
from collections.abc import Callable
from dataclasses import replace

from bot.language.marking.marks import DAY, EVENT, LENGTH, PART, TIME, MarkKind
from bot.language.marking.said import Said
from bot.language.marking.times import Length, Time, is_a_bare_hour
from bot.language.marking.turns import TURNS
from bot.language.phrase import phrase

_NO_TIME = f"[^，。 {DAY[1:-1]}{PART[1:-1]}{TIME[1:-1]}]"
_HOUR_BEHIND = phrase(
    f"(?<={DAY})(?P<part>{PART}|晚(?![点些一了到]))(?P<deed>{_NO_TIME}{{0,20}})[， ](?P<hour>{TIME})(?:开始|吧|整)?(?=$|[，。 ])"
)
_REMINDED_BEFORE = phrase(
    f"(?P<then>{TIME}){_NO_TIME}{{1,12}}[， ](?P<hour>{TIME})(?=(?:的时候)?(?:提醒|[叫喊])我)"
)
_TWO_SITTINGS = phrase(f"({TIME})[，、和 ]({TIME})")
_HAS_SITTINGS = phrase("自学|志愿|培训")
_STUDIED_BY_THE_CLOCK = phrase(
    f"(?:^|(?<=^{DAY})|(?<=^我{DAY})|(?<=^{DAY}我))从?(?P<time>{TIME})(?P<how>我?(?:在家)?自学了[^，。{TIME[1:-1]}{LENGTH[1:-1]}{EVENT[1:-1]}]*|)(?=。?$)"
)
_MOVES = "(?:[改挪调推延提]|推迟|提前|顺延)[到至在]"
_TO_THE_DAY_BESIDE = phrase(f"{_MOVES}(?:(?P<later>第二天|次日|后一天)|前一天)")
_ON_THAT_DAY = phrase(f"^([^{DAY[1:-1]}]*{_MOVES})({DAY})(?={TIME})")


def with_its_half_of_the_day(said: Said) -> Said:
    return _put(_put(said, _HOUR_BEHIND, _in_that_part), _REMINDED_BEFORE, _on_the_same_evening)


def with_whole_times(said: Said) -> Said:
    said = _put(_put(_by_one_day(said), _TWO_SITTINGS, _in_all), _STUDIED_BY_THE_CLOCK, _for_so_long)
    return _put(said, _ON_THAT_DAY, _on_its_own_day)


def _put(said: Said, pattern: re.Pattern[str], way: Callable[[Said, re.Match[str]], str]) -> Said:
    found = pattern.search(said.text) if said.marks.has(MarkKind.TIME) else None
    words = way(said, found) if found else ""
    return said.part(said.text.replace(found[0], words)) if found and words else said


def _in_the_evening(said: Said, mark: str) -> str:
    time: Time = said.marks.value(mark)
    later = replace(time, at=f"{int(time.at[:2]) + 12}{time.at[2:]}") if "06" <= time.at < "11" else time
    return said.marks.put(MarkKind.TIME, later, f"晚上{mark}")


def _in_that_part(said: Said, found: re.Match[str]) -> str:
    """明晚开党课，8点开始"""
    is_evening, reminds = "晚" in said.marks.plain(found["part"]), "提醒我" in found["deed"]
    if not is_a_bare_hour(said.marks.plain(found["hour"])) or not (reminds or (is_evening and said.event())):
        return ""
    if is_evening:
        return _in_the_evening(said, found["hour"]) + found["deed"]
    is_in_it = (said.marks.value(found["hour"]).at >= "12") is ("下午" in said.marks.plain(found["part"]))
    if found[0].endswith("开始") or not is_in_it:
        return ""  # the hour of what he is reminded of
    return (
        said.marks.put(MarkKind.TIME, said.marks.value(found["hour"]), found["part"] + found["hour"])
        + found["deed"]
    )


def _on_the_same_evening(said: Said, found: re.Match[str]) -> str:
    """明晚八点开会，七点半提醒我"""
    if not is_a_bare_hour(said.marks.plain(found["hour"])) or said.marks.value(found["hour"]).at >= "11":
        return ""
    later = _in_the_evening(said, found["hour"])
    is_before_it = said.marks.value(later).at <= said.marks.value(found["then"]).at
    return found[0].replace(found["hour"], later) if is_before_it else ""


def _in_all(said: Said, found: re.Match[str]) -> str:
    """9点到11点，2点到4点"""
    first, second = (said.marks.value(one) for one in found.groups())
    is_all_of_it = len(re.findall(f"{TIME}|{LENGTH}", said.text)) == 2 and not TURNS.search(said.text)
    if not (first.minutes and second.minutes and is_all_of_it and _HAS_SITTINGS.search(said.words)):
        return ""
    if re.match(f"(?![，。]|$|都?在?家?做?(?:自学|志愿|培训|{EVENT}))", said.text[found.end() :]):
        return ""  # the second is of something else
    minutes = first.minutes + second.minutes
    return said.marks.put(MarkKind.LENGTH, Length(minutes), f"{minutes}分钟")


def _for_so_long(said: Said, found: re.Match[str]) -> str:
    """昨晚七点半到九点自学了党章; 昨晚八点学到十点"""
    minutes, words = said.marks.value(found["time"]).minutes, said.marks.plain(found["time"])
    if not minutes or not (found["how"] or ("晚" in words and "学到" in words)):
        return ""
    length = said.marks.put(MarkKind.LENGTH, Length(minutes), f"{minutes}分钟")
    return f"{'晚' * words.startswith('晚')}{found['how'] or '自学了'}{length}"


def _on_its_own_day(said: Said, found: re.Match[str]) -> str:
    """支委会改到当天上午九点 is not of today."""
    return found[1] if said.marks.plain(found[2]) == "当天" else ""


def _by_one_day(said: Said) -> Said:
    found = _TO_THE_DAY_BESIDE.search(said.words)
    text = said.marks.put_over(said.text, found, MarkKind.LENGTH, None) if found else said.text
    if found is None or text == said.text or re.search("[开学上]的|假", said.words):
        return said
    (those_words,) = set(text) - set(said.text)
    a_day = said.marks.put(MarkKind.LENGTH, Length(days=1), "一天")
    return said.part(
        text.replace(those_words, f"{'推迟' if found['later'] else '提前'}{a_day}，").rstrip("，")
    )
