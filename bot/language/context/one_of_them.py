"""刘洋8学时，张明4学时; 孙涛不请了; 郑一帆其实还没补: what is said of one of several, and not of the others [decision 78]."""

import re
from collections.abc import Mapping
from dataclasses import dataclass

from bot.domain.people import Person
from bot.language.marking.marks import DAY, LENGTH, NAME, NUMBER, PART
from bot.language.marking.said import Said
from bot.language.phrase import phrase
from bot.language.text.courtesy import ON_SECOND_THOUGHT

_ROW = f"(?:{NAME}|我)(?:同志)?(?:[、和跟]?(?:{NAME}|我)(?:同志)?){{0,11}}"
_THE_REST = f"其[他余它]的?(?:{NUMBER}|几)?[个位]?(?:人|同志)?"
_HIS_LENGTH = phrase(
    f"(?P<who>{_ROW}|{_THE_REST})(?P<between>(?:[各都也只是有的 ：]|应该|改[成为]|每人|参加|培训|志愿服务|[学干做去]|了){{0,5}})(?P<length>{LENGTH})"
)
_OF_ITS_KIND = phrase("培训|志愿服务")
_NOT_FOR_HIM = phrase(
    f"{ON_SECOND_THOUGHT}把?({NAME})(?:同志)?的?(?:请?假(?:不用|不请|撤|取消)|(?:那[个条])?不(?:用请|请了))[^，。]{{0,3}}"
    f"(?:[，。 ][他她]?{DAY}?(?:[能会]|可以)(?:[来到去]|参加)了?)?。?"
)
_HAS_NOT_MADE_UP = phrase(
    f"{ON_SECOND_THOUGHT}({NAME})(?:同志)?的?(?:(?:其实|实际上?|还|根本|好像|[他她说])*没有?补[学课完]*[呢啊]?|补学(?:[记登报]错了|撤[销掉了]+))"
    "(?:[，。 ](?:我?[记说搞弄]错了|帮?我?撤[销掉了吧]+))*。?"
)
_WHEN_THAT_WAS = phrase(
    f"{ON_SECOND_THOUGHT}[跟和]?{NAME}(?:同志)?的?那[次回条个](?:谈[心话])?是{DAY}{PART}?谈?的。?"
)
_ONE_MORE = phrase(
    f"{ON_SECOND_THOUGHT}还?(?:漏了个?{_ROW}|{_ROW}漏了|再?加上{_ROW})(?:[，。 ][他她我]?们?也(?:参加|去|在)了?)?。?"
)
_ONLY_LEADS_IN = phrase(f"{ON_SECOND_THOUGHT}(?:应该是|是)?")
_IN_THEIR_STEAD = phrase(f"(?:^|[，。 只])(?:应该)?[是有]{NAME}")


@dataclass(frozen=True, slots=True)
class OwnLengths:
    """The `minutes` of those who are named with some, and those of `the_rest`; the words `without` any of that."""

    minutes: dict[str, int]
    the_rest: int | None
    without: str

    @property
    def differ(self) -> bool:
        return len({*self.minutes.values(), self.the_rest} - {None}) > 1

    @property
    def is_all_that_is_said(self) -> bool:
        return _ONLY_LEADS_IN.fullmatch(self.without) is not None

    def laid_over(self, known: Mapping[str, int | None]) -> dict[str, int | None]:
        return {**{name: self.the_rest or its for name, its in known.items()}, **self.minutes}


def own_lengths(said: Said) -> OwnLengths | None:
    """None unless every length is somebody's, and nobody has two."""
    found = list(_HIS_LENGTH.finditer(said.text))
    told = [(one["who"], its) for one in found if (its := said.part(one["length"]).minutes())]
    each = [(name, its) for who, its in told for name in _who(said, who)]
    if (
        not each
        or said.asks
        or len(told) != len(re.findall(LENGTH, said.text))
        or len(dict(each)) < len(each)
    ):
        return None
    without = _HIS_LENGTH.sub(lambda one: "".join(_OF_ITS_KIND.findall(one["between"])), said.text)
    return OwnLengths(
        dict(each), next((its for who, its in told if who[0] == "其"), None), said.plain(without)
    )


def _who(said: Said, row: str) -> list[str]:
    return [*[said.speaker.name] * ("我" in row), *(one.name for one in said.part(row).known())]


def whose_is_withdrawn(said: Said) -> Person | None:
    return _named_by(_NOT_FOR_HIM, said)


def who_has_not_made_up(said: Said) -> Person | None:
    return _named_by(_HAS_NOT_MADE_UP, said)


def tells_when_that_was(said: Said) -> bool:
    """孙涛那次是周二谈的"""
    return _WHEN_THAT_WAS.fullmatch(said.text) is not None


def only_adds_somebody(said: Said) -> bool:
    """刘洋漏了，他也参加了"""
    return _ONE_MORE.fullmatch(said.text) is not None


def tells_who_it_was(said: Said) -> bool:
    """只有张明去了; 是刘洋和张明: they, and not the others."""
    return said.has(_IN_THEIR_STEAD)


def _named_by(words: re.Pattern[str], said: Said) -> Person | None:
    found = words.fullmatch(said.text)
    return next(iter(said.part(found[1]).known()), None) if found else None


_HIS_DAY = phrase(f"(?:不对，?)?[跟和]?{NAME}的?(?:是|改[成到]){DAY}(?:谈的|的)?(?:，?不是{DAY})?。?")


def is_his_day(said: Said) -> bool:
    """孙涛是今天"""
    return _HIS_DAY.fullmatch(said.text) is not None


_NEEDS_NONE = phrase(f"{ON_SECOND_THOUGHT}{NAME}的?(?:不用了|不要了|算了|不出差了|不开庭了|又?能来了)。?")


def who_needs_none(said: Said) -> Person | None:
    """于到不用了"""
    return next(iter(said.known()), None) if _NEEDS_NONE.fullmatch(said.text) else None
