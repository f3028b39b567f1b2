"""What one of our own cards shows."""

import re
from collections.abc import Mapping
from dataclasses import dataclass

from bot.language.phrase import phrase

ON_LEAVE, ABSENT, TOOK_PART = "请假", "缺席", "参加人"
_A_CARD = phrase(
    "【请确认】(?!更|撤|取消|通知|提醒|转告)(?P<title>[^：\n]{2,12})：(?P<facts>[^\n]+)。\n(?![^\n：]{2,12}：)"
)
_A_FACT = phrase("，(地点|主题|主持|记录|主讲|参加人|问题)：?“?([^，”]+)")
_THOSE_AWAY = phrase(f"({ON_LEAVE}|{ABSENT})[0-9]+人（([^）]+)）")
_ITS_DAY = phrase("(?:^|，期限)([0-9]+月[0-9]+日)")
_A_REASON = phrase("，[^；]*")
_LISTS = (ON_LEAVE, ABSENT, TOOK_PART, "主持", "记录", "主讲")


@dataclass(frozen=True, slots=True)
class OnTheCard:
    title: str
    words: Mapping[str, str]
    people: Mapping[str, list[str]]
    has_a_roll: bool
    day: str
    """Its own, or its term."""

    def label_of(self, value: str) -> str:
        """Empty unless it stands under exactly one."""
        labels = [label for label, words in self.words.items() if value == words]
        labels += [label for label, names in self.people.items() if value in names]
        return labels[0] if len(labels) == 1 else ""

    @property
    def away(self) -> list[str]:
        return [*self.people.get(ON_LEAVE, ()), *self.people.get(ABSENT, ())]


def on_the_card(shown: str) -> OnTheCard | None:
    """Of one meeting, plan, service or finding."""
    found = _A_CARD.match(shown)
    if found is None or not re.search("^预告|^志愿|^检查问题|，应到", found["title"] + found["facts"]):
        return None
    facts = dict(_A_FACT.findall(found["facts"]))
    facts |= {label: _A_REASON.sub("", names) for label, names in _THOSE_AWAY.findall(found["facts"])}
    return OnTheCard(
        found["title"],
        {label: one for label, one in facts.items() if label not in _LISTS},
        {label: re.split("[、；]", one) for label, one in facts.items() if label in _LISTS},
        has_a_roll="，应到" in found["facts"],
        day="".join(_ITS_DAY.findall(found["facts"])[:1]),
    )
