"""8号是半小时; 第二条改成15号; 9号不要: of several entries on a card the one that he names is changed, and no other [decision 209]."""

import re
from collections.abc import Callable, Sequence
from datetime import date

from bot.language.cards.by_place import place_in
from bot.language.cards.row_named import people_of
from bot.language.intents import Intent, Reading
from bot.language.lists.fragments import fragment
from bot.language.lists.laid_over import is_that_day, laid_over
from bot.language.marking.items import as_days
from bot.language.marking.marks import DAY, LENGTH, NAME
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_ENTRIES = frozenset({Intent.LOG_STUDY, Intent.LOG_TALK, Intent.LOG_ACTIVITY, Intent.LEAVE})
_STAYS = phrase("[，；][^，；。]{1,8}(?:不[变动]|是对的|没错|保留)。?$")
_ITS_KEY = phrase(f"(?:不对|错了|哦|，)*(?:不是)?(?P<key>{DAY}|{NAME})(?:那[天条次个]|的)*(?P<rest>.+)")
_IS_DROPPED = phrase(
    "，?(?:就|先)?(?:不要|去掉|删[掉了]|不算|别记|不记|撤销|取消|没[学谈去]成?|不请)[了吧。]*"
)
_IS_RIGHT = phrase("(?:是对的|没错|对的|不[变动])。?")
_OF_ALL = phrase(f"(?:不对|错了|，)*(?P<each>都|每天|各)?(?:是|改成)*(?P<length>{LENGTH})。?")
_ITS_TOPIC = phrase("，?(?:[学看读]的是?|内容是)《?([^，。《》0-9半]{2,20})》?。?")
_ITS_LABEL = phrase("^的?(?:日期|时长|时间)?(?:有误，?|[写记]?错了，?)?")


def with_one_row_changed(
    said: Said, card: Sequence[Reading], marked: Callable[[str], Said]
) -> tuple[Reading, ...]:
    """The card as it then stands; nothing where no one row is named, or nothing is said of it."""
    if len(card) < 2 or not {one.intent for one in card} <= _ENTRIES:
        return ()
    said = as_days(said.part(_STAYS.sub("", said.text)))
    at, rest = _named(said, card)
    if at is None:
        return _all_of_them(said, card, marked)
    if _IS_RIGHT.fullmatch(rest):
        return tuple(card)
    if _IS_DROPPED.fullmatch(rest):
        return (*card[:at], *card[at + 1 :])
    if (studied := _ITS_TOPIC.fullmatch(rest)) and card[at].intent is Intent.LOG_STUDY:
        return (
            *card[:at],
            Reading(Intent.LOG_STUDY, {**card[at].slots, "topic": studied[1]}),
            *card[at + 1 :],
        )
    told = fragment(marked(f"更正，{_ITS_LABEL.sub('', rest)}"))
    now = laid_over(told, card[at]) if told is not None else ()
    return (*card[:at], *now, *card[at + 1 :]) if now else ()


def _all_of_them(said: Said, card: Sequence[Reading], marked: Callable[[str], Said]) -> tuple[Reading, ...]:
    """都是半小时; and 不对，半小时, where all have had the same."""
    found = _OF_ALL.fullmatch(said.text)
    if found is None or not (found["each"] or len({one.slots.get("minutes") for one in card}) == 1):
        return ()
    told = fragment(marked(f"更正，{said.marks.plain(found['length'])}"))
    now = tuple(next(iter(laid_over(told, one) if told else ()), one) for one in card)
    return now if now != tuple(card) else ()


def _named(said: Said, card: Sequence[Reading]) -> tuple[int | None, str]:
    """Which row, and the words that are said of it."""
    if (place := place_in(said.words, len(card))) and not re.search("[^不对错了哦，]", place[1]):
        return place[0], place[2]
    found = _ITS_KEY.fullmatch(said.text)
    meant = [at for at, one in enumerate(card) if found and _is_on_it(said, found["key"], one)]
    return (meant[0], said.marks.plain(found["rest"])) if found and len(meant) == 1 else (None, "")


def _is_on_it(said: Said, key: str, row: Reading) -> bool:
    """A person names a row of which he is the only one."""
    value, slots = said.marks.value(key), row.slots
    if re.fullmatch(DAY, key):
        return "date" in slots and is_that_day(said, value, date.fromisoformat(slots["date"]))
    return value.person is not None and people_of(row) == [value.person.name]
