"""checklist: things that are there or not [scoring 22]."""

from collections.abc import Iterator
from dataclasses import dataclass
from decimal import Decimal
from fractions import Fraction

from bot.domain.document import TomlTable
from bot.domain.facts import BranchYear
from bot.domain.measures.grading import graded
from bot.domain.measures.kind import Kind
from bot.domain.measures.outcome import Advice, Loss, Outcome
from bot.domain.people import Office
from bot.domain.standard import Indicator, Measure, Part, Standard, values
from bot.domain.standard.parameters import Rows, Words, named, parameter

_ITEMS = Rows(
    title=lambda row: f"清单项目“{row.get('name', row.get('id'))}”",
    brief=lambda row: f"（{values.POINTS.say(row.get('points'))}）",
    places={"name": Words("清单项目名称"), "points": Words("{row}分值", values.POINTS.say)},
)


def _read_items(table: TomlTable, name: str) -> tuple[Part, ...]:
    return tuple(
        Part(item.text("id"), item.text("name"), item.number("points")) for item in table.tables(name)
    )


@dataclass(frozen=True, slots=True, kw_only=True)
class Checklist(Measure):
    """Its items stand here with their points, or in a section of their own and are worth the same each."""

    items: tuple[Part, ...] | None = parameter(_read_items, _ITEMS, default=None)
    items_from: str | None = named("清单来源", values.choice({"eight_items": "“八有”清单"}), default=None)
    points_each: Decimal | None = parameter(
        TomlTable.number, Words("每项分值", values.POINTS.say), default=None
    )

    @property
    def graded(self) -> tuple[Part, ...]:
        return tuple(part for part in self.items or () if part.id not in set(Office))

    def most(self, standard: Standard) -> Decimal:
        if self.items_from is not None:
            return (self.points_each or Decimal(0)) * len(standard.room)
        return sum((item.most for item in self.items or ()), Decimal(0))

    def misfits(self, _standard: Standard) -> Iterator[tuple[str, str]]:
        """One way or the other, and nothing of both."""
        elsewhere = self.items_from is not None
        for name, given, wanted, needed in (
            ("items", self.items, not elsewhere, "列表"),
            ("points_each", self.points_each, elsewhere, "不小于0的数"),
        ):
            if wanted and given is None:
                yield name, f"缺少，应为{needed}"
            if given is not None and not wanted:
                yield name, "没有这个参数，请核对拼写"


def measure(facts: BranchYear, indicator: Indicator, given: Checklist) -> Outcome:
    if given.items is None:
        return _room(facts, indicator, Fraction(given.points_each or 0))
    return _posts(facts, indicator, given.items)


def _posts(facts: BranchYear, indicator: Indicator, items: tuple[Part, ...]) -> Outcome:
    """Offices the branch must have, by the roster of the reference day; whatever else is on the list is graded."""
    rest = graded(facts, indicator)
    earned, losses, steps = rest.earned, list(rest.losses), []
    attainable = rest.attainable
    for part in items:
        if part.id not in set(Office):
            continue
        worth = Fraction(part.most)
        if any(
            Office(part.id) in person.offices_on(facts.reference)
            for person in facts.roster.members(facts.branch.name, facts.reference)
        ):
            earned, attainable = earned + worth, attainable + worth
        elif facts.year_over:
            losses.append(Loss(f"未做到“{part.name}”", worth))
        else:
            attainable += worth
            steps.append(Advice(part.name, worth, facts.last_day))
    return Outcome(
        earned, attainable, tuple(losses), tuple(steps), awaiting=rest.awaiting, done=facts.year_over
    )


def _room(facts: BranchYear, indicator: Indicator, each: Fraction) -> Outcome:
    """八有: each item that is there earns its share, each that was looked for in vain loses it."""
    seen = {found.item: found.met for found in facts.books.room if found.year == facts.year}
    items = facts.standard.room
    there = sum(seen.get(item.id, False) for item in items)
    missing = [item for item in items if seen.get(item.id) is False]
    awaiting = any(item.id not in seen for item in items)
    return Outcome(
        each * there,
        Fraction(indicator.points) - each * len(missing),
        tuple(Loss(f"活动室缺“{item.name}”", each) for item in missing),
        awaiting=awaiting,
        done=not awaiting,
    )


CHECKLIST = Kind("按清单逐项", Checklist, measure)
