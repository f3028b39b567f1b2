"""两人请假：孙涛、张明; 一人无故缺席（高翔）; 于到（假）: who was away, put before the word for it."""

import re

from bot.language.marking.marks import DAY, NAME, NUMBER, PERIOD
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


_THEM = f"{NAME}(?:[、和]{NAME})*"
_NAMELY = phrase(
    f"(?:有?(?P<many>{NUMBER})(?:个人?|[人名位])(?:同志|党员)?请假|请假(?P<count>{NUMBER})人)，(?:分别[是为])?(?P<who>{_THEM})(?=[，。]|$)"
)
_AND_ANOTHER = phrase(
    f"(?P<first>{NAME})(?P<how>请了?假|出差|开庭|缺席)了?，(?:(?:另外)?(?:还有|再就是)(?P<one>{NAME})(?:也是)?|(?P<too>{NAME})也请了)(?=[，。]|$)"
)
_AT_ANOTHER_TIME = phrase(
    f"(?<=全到)，(?:会后{NAME}[^，。]{{2,5}}|{NAME}(?:刚[^，。]{{2}}回来|开完会就[^，。]{{2,4}}|作了[^，。]{{2,6}}汇报|{PERIOD}?{DAY}要?(?:出差|开庭)))(?=。?$)"
)


def with_all_who_were_away(said: Said) -> Said:
    """请假2人，分别是…; 孙涛请假，还有张明. And behind 全到, where somebody is at another time puts him on no leave."""
    if said.event() is None or not _IS_A_REPORT.search(said.words):
        return said

    def named(found: re.Match[str]) -> str:
        fits = said.marks.value(found["many"] or found["count"]) == len(re.findall(NAME, found["who"]))
        return f"{found['who']}请假" if fits else found[0]

    text = _AND_ANOTHER.sub(
        lambda one: f"{one['first']}、{one['one'] or one['too']}{one['how']}", _NAMELY.sub(named, said.text)
    )
    text = _AT_ANOTHER_TIME.sub("", text)
    return said if text == said.text else said.part(text)


_IS_A_REPORT = phrase("[开上搞办]了")
_HE_HAS_GRANTED_IT = phrase(f"(?<={NAME})的假我?(?:已经?)?[准批]了|(?<=，)我(?:已经?)?[准批]了[他她]的假")
_THE_OTHERS_CAME = phrase("其[他余]的?(?:人|同志)?[都全均][到来](?!不)")


def as_on_leave(said: Said) -> Said:
    """孙涛的假我准了，其他都到: of the meeting that is reported, and no verdict on a request that waits."""
    is_a_report = said.event() is not None and said.has(_THE_OTHERS_CAME)
    return said.part(_HE_HAS_GRANTED_IT.sub("请假", said.text)) if is_a_report else said
