"""What a standard's indicators and aspects are called among people: 党小组会 → B03, 八有 → D03, 制度执行 → B [talk 14].

Computed from the standard's own names, so that another unit's standard needs no code: the part of a sentence that
is shared with one indicator's name, and with no other's, tells which is meant.
"""

import re
from collections.abc import Mapping

from bot.domain.activity import Event
from bot.domain.measures.kind import OfRecords
from bot.domain.measures.meeting_count import MeetingCount
from bot.domain.standard import Indicator, Standard
from bot.language.phrase import phrase

_ID = phrase(r"(?<![A-Za-z])([A-Za-z])[ -]?(\d\d)(?!\d)")
_SHORTEST = 2
_WORDS_OF_ANYTHING = frozenset(
    {
        "支部",
        "党员",
        "工作",
        "组织",
        "定期",
        "检查",
        "问题",
        "按期",
        "党建",
        "发挥",
        "作用",
        "中心",
        "任务",
        "与",
        "管理",
        "日常",
        "群众",
        "集中",
        "集中学",
        "学习",
        "民主",
        "服务",
        "志愿",
        "党务",
        "书记",
        "研究",
        "部署",
        "档案",
        "公开",
        "评议",
        "规范",
    }
)
"""Too common to name an indicator by themselves."""


class Subjects:
    """The indicators and aspects of one standard by what they are called."""

    def __init__(self, standard: Standard) -> None:
        self._ids = {indicator.id.upper() for indicator in standard.indicators}
        self._aspects = {aspect.name: aspect.id for aspect in standard.aspects}
        self._pieces = _pieces({indicator.id: indicator.name for indicator in standard.indicators})
        self._parts = {(one.id, part.id): part.name for one in standard.indicators for part in one.graded}
        self.room = tuple(one.name.removeprefix("有") for one in standard.room)
        self._part_pieces = _pieces({" ".join(ids): name for ids, name in self._parts.items()})
        self._events = {
            event: indicator.id for indicator in standard.indicators for event in _measured_alone(indicator)
        }

    def aspect(self, words: str) -> str | None:
        """The aspect named in full (制度执行)."""
        return next((id_ for name, id_ in self._aspects.items() if name in words), None)

    def by_id(self, words: str) -> str | None:
        """An id written out: B03, b03, B-03."""
        found = _ID.search(words)
        if found is None:
            return None
        id_ = f"{found[1].upper()}{found[2]}"
        return id_ if id_ in self._ids else None

    def indicator(self, words: str, event: Event | None = None) -> str | None:
        """By id, by the event it counts, or by the longest piece of one indicator's name in the words."""
        known = self.by_id(words) or (self._events.get(event) if event is not None else None)
        if known is not None:
            return known
        found = [(len(piece), id_) for piece, id_ in self._pieces.items() if piece in words]
        longest = max((length for length, _ in found), default=0)
        ids = {id_ for length, id_ in found if length == longest}
        return ids.pop() if len(ids) == 1 else None

    def names_a_part(self, words: str) -> bool:
        """In full."""
        return any(name in words for name in self._parts.values())

    def parts_of(self, indicator: str | None) -> tuple[tuple[str, str], ...]:
        return tuple(ids for ids in self._parts if ids[0] == indicator)

    def part(self, words: str, of: str | None = None) -> tuple[str, str] | None:
        """The indicator, and the part of it that an inspector scores; `of` which indicator, where that is known."""
        words = words.replace("公开栏", "党务公开")
        found = [(len(piece), ids) for piece, ids in self._part_pieces.items() if piece in words]
        named = {tuple(ids.split()) for length, ids in found if length == max(found)[0]}
        near = {ids for ids, name in self._parts.items() if ids[0] == of and name[-2:] in words}
        fitting = [ids for ids in self._parts if ids in (named or near) and of in (None, ids[0])]
        return fitting[0] if len(fitting) == 1 else None


def _pieces(names: Mapping[str, str]) -> dict[str, str]:
    """Every piece of a name that no other name has, and its indicator. A whole name counts even inside another."""
    owners: dict[str, set[str]] = {}
    for id_, name in names.items():
        for part in re.split(r"[^\u4e00-\u9fff]+|与|和", name):
            for start in range(len(part)):
                for end in range(start + _SHORTEST, len(part) + 1):
                    owners.setdefault(part[start:end], set()).add(id_)
    whole = {name: id_ for id_, name in names.items()}
    return {
        piece: whole.get(piece) or next(iter(ids))
        for piece, ids in owners.items()
        if (len(ids) == 1 or piece in whole) and piece not in _WORDS_OF_ANYTHING
    }


def _measured_alone(indicator: Indicator) -> tuple[Event, ...]:
    """The event an indicator counts, if it counts one kind of event and all of that kind."""
    if indicator.kind == "friday_study":
        return (Event.FRIDAY_STUDY,)
    measure = indicator.measure
    if not isinstance(measure, OfRecords) or (isinstance(measure, MeetingCount) and measure.topic_tag):
        return ()
    return measure.events if len(measure.events) == 1 else ()
