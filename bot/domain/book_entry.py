"""A line of a branch's books beside its meetings, as people think of it: one thing that was done, on one day [decision 252]."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from enum import StrEnum
from typing import Any, Self


class WhichBook(StrEnum):
    """The first three have the codes of `ServiceKind`, the last three those of `PledgeStep`."""

    VOLUNTEERING = "volunteering"
    PAIRED_BUILDING = "paired_building"
    MICRO_LECTURE = "micro_lecture"
    TRAINING = "training"
    TALK = "talk"
    MAKE_UP = "make_up"
    PLEDGED = "pledged"
    PROGRESS = "progress"
    REVIEWED = "reviewed"


BOOK_NAMES: dict[WhichBook, str] = {
    WhichBook.VOLUNTEERING: "志愿服务",
    WhichBook.PAIRED_BUILDING: "结对共建",
    WhichBook.MICRO_LECTURE: "微党课",
    WhichBook.TRAINING: "培训",
    WhichBook.TALK: "谈心谈话",
    WhichBook.MAKE_UP: "周五学习的补学",
    WhichBook.PLEDGED: "承诺",
    WhichBook.PROGRESS: "践诺",
    WhichBook.REVIEWED: "评诺",
}
PLEDGES = frozenset({WhichBook.PLEDGED, WhichBook.PROGRESS, WhichBook.REVIEWED})
ONLY_STRUCK_OUT = PLEDGES | {WhichBook.MAKE_UP}
"""They say no more than who and when: a wrong one is struck out, and the right one logged."""
OF_EACH = PLEDGES | {WhichBook.TRAINING}
"""Each of its people has a record of his own, so an entry may be taken for some of them."""


@dataclass(frozen=True, slots=True)
class BookEntry:
    """`people` took part, by name; of a talk they are those whom the `speakers` have talked with.

    A make-up is `on` the day that was missed.
    """

    book: WhichBook
    on: date
    people: tuple[str, ...]
    hours: Decimal | None = None
    topic: str = ""
    speakers: tuple[str, ...] = ()

    def kept(self) -> dict[str, Any]:
        """As a card keeps it until its yes."""
        return {
            "book": self.book.value,
            "on": self.on.isoformat(),
            "people": list(self.people),
            "hours": None if self.hours is None else str(self.hours),
            "topic": self.topic,
            "speakers": list(self.speakers),
        }

    @classmethod
    def of(cls, kept: Mapping[str, Any]) -> Self:
        hours = None if kept["hours"] is None else Decimal(kept["hours"])
        on, people = date.fromisoformat(kept["on"]), tuple(kept["people"])
        return cls(WhichBook(kept["book"]), on, people, hours, kept["topic"], tuple(kept["speakers"]))
