"""How far a branch is with one kind of meeting this year: what was held, what lacks, what is still to come."""

from collections.abc import Collection, Iterable
from dataclasses import dataclass
from datetime import date

from bot.domain.activity import Activity, Event
from bot.domain.duties import Duty, unlogged


@dataclass(frozen=True, slots=True)
class Progress:
    """`owed` in the whole year; of those `missing` when their time was over, and `open` while it runs. `held` are the records."""

    event: Event
    owed: tuple[Duty, ...]
    missing: tuple[Duty, ...]
    open: tuple[Duty, ...]
    held: tuple[Activity, ...]
    today: date

    @property
    def required(self) -> int:
        """So many had to be held by today, or were held before they had to."""
        begun = sum(duty.has_begun(self.today) for duty in self.owed)
        return begun - len(self.open)

    @property
    def tally(self) -> "ShortProgress":
        return ShortProgress(self.event, len(self.owed), self.required, self.missing, self.open, self.today)


@dataclass(frozen=True, slots=True)
class ShortProgress:
    """The same in short: how many were `required` by now of the `owed` ones, and only those that were not held."""

    event: Event
    owed: int
    required: int
    missing: tuple[Duty, ...]
    open: tuple[Duty, ...]
    today: date

    @property
    def done(self) -> int:
        return self.required - len(self.missing)


def progress(
    events: Iterable[Event], owed: Iterable[Duty], held: Collection[Activity], today: date
) -> dict[Event, Progress]:
    """One for each kind of meeting, also where a branch owes none. `held` are logged ones, by day."""
    by_event: dict[Event, list[Duty]] = {event: [] for event in events}
    for duty in owed:
        by_event[duty.event].append(duty)
    found = {}
    for event, duties in by_event.items():
        lacking = unlogged((duty for duty in duties if duty.has_begun(today)), held)
        found[event] = Progress(
            event,
            tuple(duties),
            tuple(duty for duty in lacking if duty.is_over(today)),
            tuple(duty for duty in lacking if not duty.is_over(today)),
            tuple(activity for activity in held if activity.event is event),
            today,
        )
    return found
