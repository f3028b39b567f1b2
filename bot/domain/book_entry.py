"""A line of a branch's books beside its meetings, as people think of it: one thing that was done, on one day [decision 252]."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from enum import StrEnum
from typing import Any, Self


class Book(StrEnum):
    """The first three have the codes of `ServiceKind`."""

    VOLUNTEERING = "volunteering"
    PAIRED_BUILDING = "paired_building"
    MICRO_LECTURE = "micro_lecture"
    TRAINING = "training"
    TALK = "talk"


BOOK_NAMES: dict[Book, str] = {
    Book.VOLUNTEERING: "志愿服务",
    Book.PAIRED_BUILDING: "结对共建",
    Book.MICRO_LECTURE: "微党课",
    Book.TRAINING: "培训",
    Book.TALK: "谈心谈话",
}


@dataclass(frozen=True, slots=True)
class BookEntry:
    """`people` took part, by name; of a talk they are those whom the `speakers` have talked with."""

    book: Book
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
        return cls(Book(kept["book"]), on, people, hours, kept["topic"], tuple(kept["speakers"]))
