"""保险点，31号吧; 草率了，出差是下周五，明天我在: the one value that is new in a correction, whatever is said around it [decision 215].

The deed before it tells which values are the old ones. Nothing is known here of what it does with a new one.
"""

import re
from collections.abc import Iterator
from datetime import date
from typing import NamedTuple

from bot.domain.activity import Event
from bot.language.cards.several.row_named import people_of
from bot.language.intents import Intent, Reading
from bot.language.lists.laid_over import FEWEST_MINUTES, is_that_day
from bot.language.marking.days import Tense
from bot.language.marking.items import as_days, as_items, numbered
from bot.language.marking.marks import DAY, EVENT, ITEM, LENGTH, NAME, NUMBER, PART, TIME
from bot.language.marking.said import Said
from bot.language.marking.turns import PAUSE, TURNS
from bot.language.phrase import phrase

LONGEST = 44
_A_VALUE = phrase(
    f"(?P<when>(?:{DAY}|{ITEM})(?:{PART}*{TIME})?|{PART}*{TIME})|(?P<length>{LENGTH}|{NUMBER}(?:个?半)?(?=[{PAUSE}]|$))|(?P<who>{NAME})"
)
_SETS_IT = phrase(
    "(?:(?<![不还要])是[跟和]?|[改换挪推调放定记写算按][成为到在至作]?|更正为|顺延[到至]|不止.?[， ])约?$"
)
_BEGINS = phrase(f"(?:^|[{PAUSE}])(?:差不多|大概|那?就|还是|要不)?$")
_IS_ALL = phrase(f"{PART}?(?:(?:这个点|[记算开])?吧|的样子|才[对是]|(?:的事?|那次|左右)?(?:[{PAUSE}]|$))")
"""A value that is a clause by itself, or nearly, is meant."""
_DENIES_IT = phrase("(?:不是|并?非|没有?|不到|不在)[跟和]?$")
_IS_DENIED = phrase(f"的?[^{PAUSE}]{{0,4}}[不没]")
_OWNS_UP = phrase(f"{TURNS.pattern}|[多少][报说]|草率|[又也]变了|[给帮].?改")
_IS_ONE_MORE = phrase(
    "也(?![是不行])|同样|还有|另外|顺便|加上|再[加记请来提]|提醒我|[转通][告知](?!又|变)|告诉"
)
_ASKS = phrase("[？吗呢]|[哪谁啥]|(?<![了好十])几|什么|多[少久]|怎么|(.)[不没]\\1")
_KINDS = {
    Intent.LOG_ACTIVITY: phrase("志愿|共建"), Intent.MAKE_UP: phrase("补[学课]"), Intent.LOG_STUDY: phrase("自学"),
    Intent.LOG_TALK: phrase("谈"), Intent.LEAVE: phrase("请个?假"),
}  # fmt: skip
_ANSWER_FIRST = phrase(f"((?:{DAY}|{PART}|{TIME})+)[{PAUSE}]+[^{PAUSE}]{{2,14}}。?")
_DROPS_IT = phrase("[删撤]|(?<!不)取消|作废|再[想看说]")
_DAYS = ("date", "from", "to", "until", "due_on")
_PLACE_FOR = {
    "length": {Intent.LOG_STUDY, Intent.MAKE_UP, Intent.LOG_ACTIVITY, Intent.LOG_MEETING},
    "who": {Intent.LOG_TALK, Intent.APPROVE, Intent.REFUSE},
    "when": {
        Intent.LEAVE, Intent.LOG_STUDY, Intent.MAKE_UP, Intent.LOG_TALK, Intent.LOG_ACTIVITY, Intent.LOG_MEETING, Intent.NOTIFY,
        Intent.PLAN_MEETING, Intent.MOVE_MEETING, Intent.CANCEL_MEETING, Intent.EXTEND_ITEM, Intent.VERIFY_ITEM,
    },
}  # fmt: skip


class AfterAll(NamedTuple):
    """The correction `plainly`; `owns_up`: he says that something was wrong, so it is no matter of its own."""

    plainly: str
    owns_up: bool


class _Named(NamedTuple):
    kind: str
    marks: str
    is_set: bool
    is_denied: bool


def may_be_one(said: Said) -> bool:
    """A first look: it names a value, asks nothing, and neither adds a matter nor drops one."""
    has_a_value = len(said.text) <= LONGEST and said.has(_A_VALUE)
    return has_a_value and not any(map(said.has, (_ASKS, _IS_ONE_MORE, _DROPS_IT)))


def after_all(said: Said, deed: Reading) -> AfterAll | None:
    """None where nothing is new, or two things are; and where a value is only mentioned."""
    if _is_of_something_else(said, deed):
        return None
    owns_up, named = said.has(_OWNS_UP), list(_named(said))
    new = [one for one in named if not _is_old(said, one, deed)]
    meant = [one for one in new if one.is_set] or [one for one in new if owns_up and not one.is_denied]
    if len({_value(said, one) for one in meant}) != 1 or not _has_a_place(meant[0], deed):
        return None
    if any(one.kind != meant[0].kind or one.is_denied for one in new):
        return None  # they tell which other record it is of
    if (meant[0].kind == "who" or deed.intent is Intent.VERIFY_ITEM) and not owns_up:
        return None  # it may as well be one more
    words = _in_words(said, meant[0])
    return AfterAll(f"改到{words}" if deed.intent is Intent.CANCEL_MEETING else f"不对，是{words}", owns_up)


def answer_first(said: Said) -> str:
    """The day or the hour that it begins with, where all behind it only tells why not another."""
    found = _ANSWER_FIRST.fullmatch(said.text)
    return said.marks.plain(found[1]) if found and not said.has(_KINDS[Intent.LEAVE]) else ""


def _is_of_something_else(said: Said, deed: Reading) -> bool:
    """Of what goes out to others, a day may be one of its words."""
    if not any(deed.intent in deeds for deeds in _PLACE_FOR.values()):
        return True
    if deed.intent is Intent.NOTIFY and deed.slots.get("what") != "remind_me":
        return True
    of_another_meeting = any(
        one.event not in (None, Event.FRIDAY_STUDY, deed.slots.get("event")) for one in said.values(EVENT)
    )
    return of_another_meeting or any(
        said.has(words) for kind, words in _KINDS.items() if kind is not deed.intent
    )


def _named(said: Said) -> Iterator[_Named]:
    for found in _A_VALUE.finditer(said.text):
        before, behind = said.text[: found.start()], said.text[found.end() :]
        is_set = bool(_SETS_IT.search(before) or (_BEGINS.search(before) and _IS_ALL.match(behind)))
        is_denied = bool(_DENIES_IT.search(before) or (not is_set and _IS_DENIED.match(behind)))
        yield _Named(str(found.lastgroup), found[0], is_set and not is_denied, is_denied)


def _in_words(said: Said, one: _Named) -> str:
    """A bare 70 is of minutes, a bare 1.5 of hours."""
    words, figure = said.marks.plain(one.marks), said.part(one.marks).first(NUMBER)
    return words if figure is None else f"{words}{'分钟' if figure >= FEWEST_MINUTES else '小时'}"


def _is_old(said: Said, one: _Named, deed: Reading) -> bool:
    its, slots = said.part(one.marks), deed.slots
    if one.kind == "length":
        return slots.get("minutes", 0) in (its.minutes(), its.first(NUMBER))
    if one.kind == "who":
        return any(person.name in people_of(deed) for person in its.known())
    if str(slots.get("item")) in map(str, numbered(as_items(its))):
        return True
    day, hour = as_days(its).first(DAY), its.time()
    days = [date.fromisoformat(str(slots[name])) for name in _DAYS if name in slots]
    is_its_day = day is None or any(is_that_day(said, day, on) for on in days)
    return is_its_day and (hour is None or _on_the_dial(hour.at) == _on_the_dial(slots.get("time")))


def _on_the_dial(hour: str | None) -> str | None:
    """三点 may be 15:00."""
    return hour and f"{int(hour[:2]) % 12}{hour[2:]}"


def _value(said: Said, one: _Named) -> object:
    """十八号, 就是明天 is one day."""
    its = as_days(said.part(one.marks))
    return (its.glance(Tense.FUTURE), its.time()) if one.kind == "when" else its.words


def _has_a_place(one: _Named, deed: Reading) -> bool:
    """A leave has no hour."""
    if re.match(NUMBER, one.marks):  # of anything else it may count the people
        return deed.intent is Intent.LOG_STUDY
    only_an_hour = one.kind == "when" and not re.search(f"{DAY}|{ITEM}", one.marks)
    return deed.intent in _PLACE_FOR[one.kind] and (not only_an_hour or "time" in deed.slots)
