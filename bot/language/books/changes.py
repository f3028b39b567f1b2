"""How an entry shall be. What it says now is known, so a day, a length or a name that it has only calls it."""

import re
from dataclasses import replace
from datetime import date, timedelta
from decimal import Decimal

from bot.domain.book_entry import BOOK_NAMES, ONLY_STRUCK_OUT, BookEntry, WhichBook
from bot.language.books.people import struck_off, those_on_it, whose_it_is
from bot.language.books.pointing import strikes_out
from bot.language.marking.days import Day, Tense
from bot.language.marking.marks import DAY, LENGTH, NUMBER, PART
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_HOUR, MOST_HOURS, LONGEST_TOPIC = 60, 200, 40
_IS_OLD = (
    "(?:不是|不在|没有|哪有|别记|[咋怎]么?[是才]|[记写登填录打报算][成的了为]是?|原[来登记]*是?|不到)了?"
)
_IS_NEW = "(?:是|为|改[成到]?|[换挪调][成到]|按|[算记]作?|才|只有?)在?了?"
_A_DAY = phrase(
    f"(?:(?P<old>{_IS_OLD})|(?P<new>{_IS_NEW}))?(?P<day>{DAY})(?P<done>{PART}?(?:才|[去谈搞讲办做上]的|举[办行]的|开展的))?"
)
_OF_ITS_DAY = phrase("日期|日子|时间(?!也算)|[早晚差]了?[一两]天")
_A_LENGTH = phrase(
    f"(?:(?P<old>{_IS_OLD})|(?P<less>少[报记登写算填]?了)|(?P<more>多[报记登写算填]了)|(?P<new>{_IS_NEW}))?(?P<length>{LENGTH})"
)
_SO_MANY_HOURS = phrase(
    f"(?:学时|时长|课时)(?:[^，。]{{0,4}}，)?[^，。]*?(?:改[成为]?|应?该?[是为])({NUMBER})(?=$|[，。 吧])"
)
_WAS_NOT_DONE = phrase("[没未]有?(?:[跟和找].{1,4})?(?:谈|聊|去|讲|参加)")
_TITLED = phrase(
    "(?:主题|内容|名称|题目|班次|班名|(?<=训)的?名字)(?:[^，。]{0,14}，)?[^，。]{0,6}?(?:[改换][成为]|更正为|应[该当]?[是为]|(?<!不)是|叫|写(?![错的得成])上?|：)：?(?P<new>[^，。；？]+)"
)
_ONE_FOR_ANOTHER = (
    phrase("不是(?P<old>[^，。；]+?)[，]?而?(?:应该)?是(?P<new>[^，。；]+)"),
    phrase("(?<!不)是(?P<new>[^，。；]+?)[，]?不是(?P<old>[^，。；]+)"),
)
_WAS_ELSEWHERE = phrase("(?:[去做讲搞]的是|叫|全称是)(?P<new>[^，。；]+)")
_OF_ITS_TOPIC = phrase("主题|内容|名称|题目|班次|地点|(?<!的)名字|全称")


def as_it_shall_be(said: Said, entry: BookEntry, *, is_in_hand: bool = False) -> BookEntry | None:
    """None where it is to go. `is_in_hand`: it is before his eyes, so a bare value is a new one."""
    if entry.book in ONLY_STRUCK_OUT:
        return None
    strikes = strikes_out(said)
    people = those_on_it(said, entry, is_in_hand=is_in_hand)
    if strikes and people == entry.people:
        people = struck_off(said, entry)
    if strikes and (not people or people == entry.people or entry.speakers):
        return None
    if entry.people and not people:
        if _WAS_NOT_DONE.search(said.words):
            return None
        people = entry.people
    now = replace(entry, people=people, on=_day(said, entry, is_in_hand=is_in_hand) or entry.on)
    if entry.book is WhichBook.TALK:
        return now
    return replace(now, hours=_hours(said, entry) or entry.hours, topic=_topic(said, entry) or entry.topic)


def of_whom(said: Said, entry: BookEntry) -> BookEntry:
    """孙涛的培训是4学时: each has a record of his own, and the others' stay as they are."""
    now, named = as_it_shall_be(said, entry), whose_it_is(said)
    his = tuple(one for one in entry.people if one in named)
    if entry.book in ONLY_STRUCK_OUT:
        return replace(entry, people=his)
    is_of_some = entry.book is WhichBook.TRAINING and his and not re.search("[他她]们|等|都", said.words)
    is_of_some = is_of_some and now is not None and now.people == entry.people and now.hours != entry.hours
    return replace(entry, people=his) if is_of_some else entry


def strikes_all_of_it(said: Said, *, is_asked: bool) -> bool:
    """不要了, to a card, is a no; 整条删掉 is none."""
    return strikes_out(said) and (is_asked or "整" in said.words) and "不要了" not in said.words


def _day(said: Said, entry: BookEntry, *, is_in_hand: bool) -> date | None:
    any_will_do = is_in_hand or _OF_ITS_DAY.search(said.words) is not None
    if is_in_hand and any(one["new"] for one in _A_DAY.finditer(said.text)):
        any_will_do = False  # the other is the one that it had before the card
    found: list[tuple[bool, bool, date]] = []
    for one in _A_DAY.finditer(said.text):
        value: Day = said.marks.value(one["day"])
        day, is_told = _near(said, value, entry.on), bool(one["new"] or one["done"])
        is_its_own = value.on(said.today, Tense.PAST, said.calendar) == entry.on and not is_told
        if day is None or day == entry.on or one["old"] or is_its_own:
            continue
        if is_told or (any_will_do and value.shift is None):
            found.append((value.day is not None, is_told, day))
    return max(found, key=lambda one: one[:2])[-1] if found else None


def _near(said: Said, value: Day, on: date) -> date | None:
    """周二 is of the entry's week, 6号 of its month."""
    day = value.on(said.today, Tense.PAST, said.calendar)
    if value.weekday is not None and value.week is None:
        day = on + timedelta(days=value.weekday - on.isoweekday())
    elif value.day is not None and value.month is None and value.month_shift is None:
        each = (
            replace(value, near=None).on(on, tense, said.calendar) for tense in (Tense.PAST, Tense.FUTURE)
        )
        day = min(
            (one for one in each if one and one <= said.today), key=lambda one: abs(one - on), default=day
        )
    return day


def _hours(said: Said, entry: BookEntry) -> Decimal | None:
    found: list[tuple[int, Decimal]] = []
    for one in _A_LENGTH.finditer(said.text):
        length = said.marks.value(one["length"])
        if length.minutes is None or one["old"] or length.days:
            continue
        hours = (Decimal(length.minutes) / _HOUR).quantize(Decimal("0.01"))
        if one["less"] or one["more"]:
            found.append((0, (entry.hours or 0) + (hours if one["less"] else -hours)))
        elif hours != entry.hours and not (length.roughly and not one["new"]):
            found.append((1 + bool(one["new"]) - length.roughly, hours))
    if bare := _SO_MANY_HOURS.search(said.text):
        found.append((1, Decimal(str(said.marks.value(bare[1])))))
    hours = max(found, key=lambda one: one[0])[1] if found else Decimal(0)
    return hours if 0 < hours <= MOST_HOURS else None


def _topic(said: Said, entry: BookEntry) -> str:
    titled = _TITLED.search(said.words)
    if titled is None or "不是" in titled[0]:
        for pattern in _ONE_FOR_ANOTHER:
            found = pattern.search(said.words)
            old = said.plain(found["old"]) if found else ""
            if found and len(old) > 1 and old in entry.topic and old != BOOK_NAMES[entry.book]:
                return _as_a_topic(entry.topic.replace(old, said.plain(found["new"])))
    found = titled or (_WAS_ELSEWHERE.search(said.words) if _OF_ITS_TOPIC.search(said.words) else None)
    return _as_a_topic(said.plain(found["new"])) if found else ""


def _as_a_topic(words: str) -> str:
    return words.rstrip("吧啊哈") if len(words) <= LONGEST_TOPIC else ""
