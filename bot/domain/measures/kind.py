"""What a way to measure consists of, and the parameters that several of them have in common."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Generic, TypeVar

from bot.domain.activity import Event
from bot.domain.document import TomlTable
from bot.domain.facts import BranchYear
from bot.domain.measures.outcome import Outcome
from bot.domain.standard import Indicator, Measure, values
from bot.domain.standard.parameters import Places, Row, filled, named, places
from bot.domain.standard.values import Value

M = TypeVar("M", bound=Measure)


def _read_events(table: TomlTable, name: str) -> tuple[Event, ...]:
    events = values.EVENTS.read(table, name)
    if not events and isinstance(table.values.get(name), list):
        table.wrong(name, "至少要有一种活动")
    return events


SOME_EVENTS = Value(_read_events, values.EVENTS.say)


@dataclass(frozen=True, slots=True)
class Kind(Generic[M]):
    """`name` completes 计分方式; `surroundings` gives the names that labels of the parameters ask for in braces."""

    name: str
    parameters: type[M]
    measure: Callable[[BranchYear, Indicator, M], Outcome]
    surroundings: Callable[[Row, Row], Mapping[str, str]] = lambda _before, _after: {}

    def places(self, before: Row, after: Row) -> Places:
        return filled(places(self.parameters), **self.surroundings(before, after))


@dataclass(frozen=True, slots=True, kw_only=True)
class OfRecords(Measure):
    """Looks at the records of these kinds of activities."""

    events: tuple[Event, ...] = named("计入的活动", SOME_EVENTS)


@dataclass(frozen=True, slots=True, kw_only=True)
class OfMembers(Measure):
    """Looks at every member, or at all but those whom age or illness exempts."""

    exclude: tuple[str, ...] = named("不计入的党员", values.choices(values.NOT_DUE, "exempt"), default=())
