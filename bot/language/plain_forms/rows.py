"""高翔再加孙涛, 3号外加1号: whatever links two of a kind is put as 和 [decision 206]."""

import re

from bot.language.marking.marks import DAY, ITEM, NAME
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_LINK = "(?:外加|再加上?|以及)"
_MAY_BE = phrase("加|以及")
_OF_A_KIND = phrase(f"(?<={NAME}){_LINK}(?={NAME})|(?<={DAY}|{ITEM}){_LINK}(?={DAY}|{ITEM})")
_CALLED_TWICE = phrase(f"({NAME})（({NAME})）")


def each_named_once(said: Said) -> Said:
    """小祁（祁佳）"""

    def once(found: re.Match[str]) -> str:
        short, full = map(said.marks.value, found.groups())
        return found[2] if full.person in short.people else found[0]

    return said.part(_CALLED_TWICE.sub(once, said.text)) if "（" in said.text else said


def with_one_link(said: Said) -> Said:
    return said.part(_OF_A_KIND.sub("和", said.text)) if said.has(_MAY_BE) else said
