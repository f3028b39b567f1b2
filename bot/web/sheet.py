"""Long tables by sheets: so many branches on one page."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import TypeVar
from urllib.parse import urlencode

from bot.domain.people import Branch
from bot.web.visit import Visit

T = TypeVar("T")

SHOWN = 50


@dataclass(frozen=True, slots=True)
class ListSheet:
    """Which one is shown, of how many, and what was searched for. `many`: there are more than one sheet holds."""

    page: int
    pages: int
    wanted: str
    many: bool

    @classmethod
    def of(cls, visit: Visit, rows: int) -> "ListSheet":
        """As the address asks (`?page=2`); the nearest there is."""
        pages, asked, wanted = max(-(-rows // SHOWN), 1), visit.fields.get("page", ""), _wanted(visit)
        page = int(asked) if asked.isascii() and asked.isdigit() and len(asked) < 7 else 1
        return cls(min(max(page, 1), pages), pages, wanted, pages > 1 or bool(wanted))

    def address(self, visit: Visit) -> str:
        """Where a form on this sheet leads back to."""
        asked = {name: visit.fields[name] for name in ("year", "q", "page") if name in visit.fields}
        return f"{visit.here}?{urlencode(asked)}" if asked else visit.here

    def part(self, rows: Sequence[T]) -> Sequence[T]:
        return rows[(self.page - 1) * SHOWN : self.page * SHOWN]


def searched(visit: Visit) -> Sequence[Branch]:
    """The branches in whose names or department the words stand (`?q=民一`); all where none were written."""
    branches, wanted = visit.work.people.roster().branches, _wanted(visit)
    if not wanted:
        return branches
    return [one for one in branches if wanted in f"{one.name} {one.short_name} {one.department}"]


def _wanted(visit: Visit) -> str:
    return visit.fields.get("q", "").strip()
