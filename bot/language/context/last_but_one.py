"""上上次学习谁没来; 导出上次党课的签到表: a session that is counted back to [decision 171]."""

import re
from dataclasses import dataclass

from bot.domain.activity import Event
from bot.language.marking.marks import DAY, EVENT, PERIOD
from bot.language.marking.said import Said
from bot.language.phrase import phrase

MAY_COUNT_BACK = phrase("(?:上|最[近后]的?)一?[次回]")
_COUNTED = phrase(f"(?:(?P<but_one>(?<![上补加记算赶马晚早])上上)|上|最[近后]的?).?[次回]的?(?={EVENT})")
_IS_OF_MORE = phrase("通知|告|提醒|催|说|[让叫]|以[来后]|之后|空白|格式|[次回][和跟、]")


@dataclass(frozen=True, slots=True)
class CountedBack:
    """With the words that stand before and behind 上次."""

    event: Event
    steps: int
    before: str
    behind: str


def counted_back(said: Said) -> CountedBack | None:
    """None where a time is named besides."""
    found = list(_COUNTED.finditer(said.text))
    if len(found) != 1 or re.search(f"{DAY}|{PERIOD}", said.text) or _IS_OF_MORE.search(said.words):
        return None
    (one,), plain = found, said.marks.plain
    event = said.marks.value(said.text[one.end()]).event
    if event is None or not MAY_COUNT_BACK.search(plain(one[0])):
        return None
    return CountedBack(
        event, 2 if one["but_one"] else 1, plain(said.text[: one.start()]), plain(said.text[one.end() :])
    )
