"""What says nothing beside any deed, and a length that is too short for one [decision 141]."""

import re

from bot.language.marking.marks import (
    ANY_MARK,
    LENGTH,
)
from bot.language.marking.said import Said

LITTLE = f"{ANY_MARK.pattern}|[我俺咱额偶]|本人|自己|同志|这边|[这那][个次回场天周]?|[的了啊呀哈吧呢嘛啦咯哦噢嗯哒咗儿就也都还又是给帮个]|麻烦|请|[你您]"
AN_HOUR = 60


def is_for_less_than(said: Said, words: str, minutes: int) -> bool:
    lengths = map(said.marks.value, re.findall(f"(?<=[假请]){LENGTH}", words))
    return any(not one.days and 0 < (one.minutes or 0) < minutes for one in lengths)
