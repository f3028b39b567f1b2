"""高翔再加孙涛, 3号外加1号: whatever links two of a kind is put as 和 [decision 206]."""

import re

from bot.language.marking.marks import DAY, ITEM, NAME, NUMBER, PERIOD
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


_ITS_NUMBER = phrase(f"(?:^|(?<=[：；。]))({NUMBER})[、）](?={DAY}|{PERIOD})")


def without_their_numbers(said: Said) -> Said:
    """1、周一谈了话；2、周二自学45分钟: they count the rows, and are no days."""
    numbers = [said.marks.value(one) for one in _ITS_NUMBER.findall(said.text)] if "自学" in said.text else []
    are_in_order = numbers[1:] and numbers == list(range(1, len(numbers) + 1))
    return said.part(_ITS_NUMBER.sub("", said.text)) if are_in_order else said


def with_one_link(said: Said) -> Said:
    return said.part(_OF_A_KIND.sub("和", said.text)) if said.has(_MAY_BE) else said
