"""只报1号; 2号先别报; 只通知第一小组: less than the card shows."""

import re
from collections.abc import Sequence

from bot.language.intents import Slots
from bot.language.marking.mood import asks
from bot.language.marking.numbers import CHINESE, small
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_CLAUSE = phrase("[^，。；！ ]+")
_ONLY = phrase("^(?:那|就|先)*(?:只|光|就)(?!是)|就行了?$|^(?:确认|同意|批)\\d+号的?$")
_NOT_YET = phrase(
    "先?(?:别|不要|不用)[报交批销算登记]|先不[报交批销算登记]|先放|放一?放|去掉|撤[回掉销]|(?<=号)[说点弄]错了$|拿掉|删掉|不要了|再[等说]|除了|除外|以外|(?<![前来])没有?补[学课完呢]*$"
)
_IN_CHINESE = phrase(f"[{CHINESE}]{{1,3}}(?=号)")


def those_wanted(said: Said, called: Sequence[str]) -> list[str]:
    """By what they are called, 2号 or a name; nothing where all are meant, or none."""
    if asks(said.words):
        return []
    clauses = _CLAUSE.findall(_IN_CHINESE.sub(lambda found: str(small(found[0])), said.words))

    def named(how: re.Pattern[str]) -> list[str]:
        there = "，".join(filter(how.search, clauses))
        return [one for one in called if re.search(rf"(?<!\d){re.escape(one)}", there)]

    kept = named(_ONLY) or [one for one in called if one not in named(_NOT_YET)]
    return kept if len(kept) < len(called) else []


_ONLY_TO = phrase("[只就光](?:通知|发给?|提醒|告诉)[^，。]{0,6}组")


def only_group(said: Said) -> int | None:
    found = _ONLY_TO.search(said.text)
    return (said.part(found[0]).group() or said.speaker.group) if found else None


_STILL_OPEN = phrase(
    "(?:(?P<topic>[主议]题|题目)|(?P<place>地点)|(?P<lecturer>主讲人?))(?:还没有?[定想]好?|待定|先空着|先不写|未定)[呢的。]*$"
)


def still_open(said: Said, card: Slots) -> str:
    """主题还没定: the slot that is to be left out."""
    found = _STILL_OPEN.search(said.words)
    return str(found.lastgroup) if found and found.lastgroup in card and said.time() is None else ""
