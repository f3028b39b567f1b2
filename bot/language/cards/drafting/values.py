"""The days, names, rooms and amounts in a text: a new one takes the place of the one of its kind."""

import re
from collections.abc import Callable
from typing import NamedTuple

from bot.language.marking.marks import BRANCH, DAY, NAME, PART, PERIOD, TIME
from bot.language.marking.said import Said
from bot.language.phrase import phrase

Marked = Callable[[str], Said]
A_DAY, AN_HOUR, A_NAME, A_BRANCH, A_PLACE, A_PHONE, A_COLOUR, A_COUNT = (
    "day", "hour", "name", "branch", "place", "phone", "colour", "count",
)  # fmt: skip

_MARKED = {
    A_DAY: f"{PERIOD}?{DAY}|{PERIOD}",
    AN_HOUR: f"{PART}?{TIME}|{PART}",
    A_NAME: NAME,
    A_BRANCH: BRANCH,
}
_FIGURE = "(?:[0-9]+(?:[.][0-9]+)?|[一二两三四五六七八九十][一二三四五六七八九十百千]*)"
_PLACES = phrase(
    f"(?:{_FIGURE}楼)?(?:[0-9]{{3,4}}(?:室|房间|办公室|会议室)|(?:[大小]?会议|党员活动|[活阅传档办][动览达案公])室|(?:报告|大)厅|第?{_FIGURE}法庭)|{_FIGURE}楼"
)
_WRITTEN = {
    A_PHONE: phrase("(?<=打|话|机|线)[：是 ]?[0-9][0-9-]{3,12}|1[0-9]{10}"),
    A_COLOUR: phrase("[深浅]?[红蓝白黑黄绿灰]色|[红蓝白黑黄绿灰](?=衬|马甲|领带|底)"),
    A_COUNT: phrase(f"(?<!第){_FIGURE}(?:[字份本元块人名个篇张条寸页套件次章天]|分钟?|学时|小时)|[0-9]+"),
}
_UNIT = phrase(f"^{_FIGURE}")


class Particular(NamedTuple):
    kind: str
    words: str

    @property
    def unit(self) -> str:
        """Empty for a bare figure, and for what is not counted."""
        return (
            _UNIT.sub("", self.words).replace("块", "元").replace("名", "人") if self.kind == A_COUNT else ""
        )


def values_in(text: str, marked: Marked) -> list[Particular]:
    """Each once; no two of them share a character."""
    found = [Particular(A_PLACE, one) for one in _PLACES.findall(text)]
    rest = _PLACES.sub("，", text)
    said = marked(rest)
    for kind, marks in _MARKED.items():
        for words in map(said.marks.plain, re.findall(marks, said.text)):
            if words in rest and not (kind == A_NAME and words.endswith("书记")) and words[0] not in "各每":
                found.append(Particular(kind, words))
                rest = rest.replace(words, "，", 1)
    for kind, written in _WRITTEN.items():
        found += [Particular(kind, one.lstrip("：是 ")) for one in written.findall(rest)]
        rest = written.sub("，", rest)
    return list(dict.fromkeys(found))


def like(new: Particular, old: list[Particular]) -> list[Particular]:
    """Those whose place it may take. A bare figure may be an amount, a day of the month or a room."""
    if new.kind == A_COUNT and not new.unit:
        return [one for one in old if re.search("[0-9]", one.words)]
    alike = [one for one in old if (one.kind, one.unit) == (new.kind, new.unit)]
    if new.kind == A_DAY and alike[1:]:  # 25日前报全年台账 has one day
        return [one for one in alike if _is_a_period(one) == _is_a_period(new)]
    return alike


def _is_a_period(value: Particular) -> bool:
    return value.words.endswith(("年", "年度", "季度", "月", "月份"))


_NAMED_DAY = phrase("(.*月)?[^月]+[日号]")
_WITH_ITS_WEEK = phrase("(下个?)?(?:[本这]个?)?(?:周|星期|礼拜).")
_WITH_ITS_PART = phrase("([上中下]午|[早晚]上)?.*[点:].*")


def in_place_of(old: Particular, new: Particular) -> str:
    """800 for 1500字, 30日 for 12月28日, 四点 for 下午三点: what is not said again stays."""
    if new.words.isdigit():
        return (
            re.sub(f"{_FIGURE}(?!.*[0-9])", new.words, old.words, count=1)
            if _UNIT.search(old.words) or old.kind != A_COUNT
            else new.words
        )
    for whole in (_NAMED_DAY, _WITH_ITS_PART, *[_WITH_ITS_WEEK] * (new.words[0] not in "本这")):
        was, now = whole.fullmatch(old.words), whole.fullmatch(new.words)
        if was and now and was[1] and not now[1]:
            return was[1] + new.words
    if (
        new.kind == AN_HOUR
        and (was := _WITH_ITS_PART.fullmatch(old.words))
        and not _WITH_ITS_PART.fullmatch(new.words)
    ):
        return new.words + old.words.removeprefix(was[1] or "")
    return new.words
