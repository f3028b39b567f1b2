"""二组谁没补学, 支委都签到了吗, 提醒11号没补学的: of whom a list is wanted, and which side of it [decision 63]."""

from dataclasses import dataclass
from datetime import date

from bot.domain.people import COMMITTEE_OFFICES, Person
from bot.language.exactly.those_who import asks_who_has
from bot.language.marking.days import Tense
from bot.language.marking.items import as_days
from bot.language.marking.marks import DAY
from bot.language.marking.said import Said
from bot.language.phrase import phrase

_COMMITTEE = phrase("支委(?![会扩])")
_BY_THEN = phrase(f"{DAY}(?:[之以]?前|到期|截止)")


@dataclass(frozen=True, slots=True)
class Circle:
    """Those of a `group` or of the `committee`; who `have_done` it; of the session of one `day`."""

    group: int | None = None
    committee: bool = False
    have_done: bool = False
    day: date | None = None
    branch: str | None = None  # where another is named than his own

    @property
    def is_everybody(self) -> bool:
        return self.group is None and not self.committee

    def holds(self, person: Person, today: date) -> bool:
        sits = not self.committee or not COMMITTEE_OFFICES.isdisjoint(person.offices_on(today))
        return sits and self.group in (None, person.group)


def circle_of(said: Said) -> Circle:
    said = said.aside()
    dated = as_days(said)
    day = dated.part(_BY_THEN.sub("", dated.text)).glance(Tense.PAST)
    return Circle(
        None if _TWO_GROUPS.search(said.words) else said.group(),
        _COMMITTEE.search(said.words) is not None,
        asks_who_has(said.words),
        day if day is not None and day.isoweekday() == _FRIDAY and day <= said.today else None,
        said.branch_name(default=False),
    )


_TWO_GROUPS = phrase("组.*组(?![长织])|[各两俩]个?小?组|[一二三1-3][、和]?[二三2-3]小?组|别的|其他|除了")
_FRIDAY = 5
