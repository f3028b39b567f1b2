"""What says nothing beside any deed, and a length that is too short for one [decision 141]."""

import re

from bot.language.intents import Reading
from bot.language.marking.marks import (
    ANY_MARK,
    LENGTH,
)
from bot.language.marking.said import Said
from bot.language.phrase import phrase

LITTLE = f"{ANY_MARK.pattern}|[我俺咱额偶]|本人|自己|同志|这边|[这那][个次回场天周]?|[的了啊呀哈吧呢嘛啦咯哦噢嗯哒咗儿就也都还又是给帮个]|麻烦|请|[你您]"
AN_HOUR = 60


def is_for_less_than(said: Said, words: str, minutes: int) -> bool:
    lengths = map(said.marks.value, re.findall(f"(?<=[假请]){LENGTH}", words))
    return any(not one.days and 0 < (one.minutes or 0) < minutes for one in lengths)


_BEGINS_AT = {"中午": "12:00", "下午": "14:00", "晚": "18:00"}
_HAS_BEEN = phrase("[了过完]|已|刚")
EARLIEST = 5 * AN_HOUR
"""Minutes after midnight before which nobody studies."""


def is_not_over(said: Said, deed: Reading) -> bool:
    """It is of today, and by the hour that is named, or by its length, it cannot have been yet."""
    if deed.slots.get("date") != str(said.today):
        return False
    now, hour = f"{said.at:%H:%M}", said.time()
    part = next((at for words, at in _BEGINS_AT.items() if words in said.words), "")
    is_ahead = hour.at > now if hour else part >= now and not _HAS_BEEN.search(said.words)
    since_dawn = said.at.hour * AN_HOUR + said.at.minute - EARLIEST
    return is_ahead or 0 < since_dawn < deed.slots.get("minutes", 0)
