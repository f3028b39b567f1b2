"""两人请假：孙涛、张明; 一人无故缺席（高翔）; 于到（假）: who was away, put before the word for it."""

import re

from bot.language.marking.marks import NAME, NUMBER
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_COUNTED_THEN_NAMED = phrase(
    f"(?:^|(?<=[，。； ]))有?(?P<many>{NUMBER})(?:个人?|[人名位])(?P<how>请假|(?:无故)?缺席)"
    f"(?:：|(?P<open>（))(?P<who>{NAME}(?:[、和]{NAME})*)(?(open)）|(?=[，。； ]|$))"
)
_ON_LEAVE = phrase(f"(?<={NAME})（假）")


def with_names_first(said: Said) -> Said:
    """Only where as many are named as are counted."""

    def turned(found: re.Match[str]) -> str:
        fits = said.marks.value(found["many"]) == len(re.findall(NAME, found["who"]))
        return found["who"] + found["how"] if fits else found[0]

    if ("（" not in said.text and "：" not in said.text) or said.event() is None:
        return said
    return said.part(_ON_LEAVE.sub("请假", _COUNTED_THEN_NAMED.sub(turned, said.text)))


_HE_HAS_GRANTED_IT = phrase(f"(?<={NAME})的假我?(?:已经?)?[准批]了|(?<=，)我(?:已经?)?[准批]了[他她]的假")
_THE_OTHERS_CAME = phrase("其[他余]的?(?:人|同志)?[都全均][到来](?!不)")


def as_on_leave(said: Said) -> Said:
    """孙涛的假我准了，其他都到: of the meeting that is reported, and no verdict on a request that waits."""
    is_a_report = said.event() is not None and said.has(_THE_OTHERS_CAME)
    return said.part(_HE_HAS_GRANTED_IT.sub("请假", said.text)) if is_a_report else said
