"""rubric, and what other kinds leave to an inspector: scores part by part, 待评 until they are in [scoring 23]."""

from dataclasses import dataclass
from decimal import Decimal
from fractions import Fraction

from bot.domain.document import TomlTable
from bot.domain.facts import BranchYear
from bot.domain.ledger import Grade
from bot.domain.measures.kind import Kind
from bot.domain.measures.outcome import Loss, Outcome
from bot.domain.standard import Indicator, Measure, Part, Standard, values
from bot.domain.standard.parameters import Rows, Words, named, parameter

_PARTS = Rows(
    title=lambda row: f"分项“{row.get('name', row.get('id'))}”",
    brief=lambda row: f"（{values.POINTS.say(row.get('max'))}）",
    places={
        "name": Words("分项名称"),
        "max": Words("{row}分值", values.POINTS.say),
        "target": Words("{row}满分线", values.share),
    },
)


def _read_parts(table: TomlTable, name: str) -> tuple[Part, ...]:
    step = table.positive("step")
    return tuple(
        Part(
            part.text("id"),
            part.text("name"),
            part.number("max"),
            step,
            part.share("target") if "target" in part and part.positive("target") else None,
        )
        for part in table.tables(name)
    )


@dataclass(frozen=True, slots=True, kw_only=True)
class Rubric(Measure):
    """What an inspector scores, each part by itself."""

    parts: tuple[Part, ...] = parameter(_read_parts, _PARTS)
    step: Decimal = named("评分档差", values.positive(values.POINTS))

    @property
    def graded(self) -> tuple[Part, ...]:
        return self.parts

    def most(self, _standard: Standard) -> Decimal:
        return sum((part.most for part in self.parts), Decimal(0))


def measure(facts: BranchYear, indicator: Indicator, _given: Rubric) -> Outcome:
    return graded(facts, indicator)


def graded(facts: BranchYear, indicator: Indicator) -> Outcome:
    """The sum of the parts an inspector scores. A part without a score is pending; scored, its rest is lost at once."""
    given = {grade.part: grade for grade in _grades(facts, indicator)}
    parts = indicator.measure.graded
    earned = attainable = Fraction(0)
    losses = []
    for part in parts:
        most = Fraction(part.most)
        grade = given.get(part.id)
        if grade is None:
            attainable += most
            continue
        worth = points_of(part, Fraction(grade.score))
        earned, attainable = earned + worth, attainable + worth
        if worth < most:
            losses.append(Loss(_scored(part, grade), most - worth, (grade.note,) if grade.note else ()))
    awaiting = any(part.id not in given for part in parts)
    return Outcome(earned, attainable, tuple(losses), awaiting=awaiting, done=not awaiting)


def points_of(part: Part, score: Fraction) -> Fraction:
    """A score is points; where the part has a target it is a percentage, and the target earns the whole part."""
    if part.target is None:
        return score
    return Fraction(part.most) * min(Fraction(1), score / 100 / part.target)


def highest(part: Part) -> Decimal:
    """The best score of a part: its points, or all of a hundred percent."""
    return part.most if part.target is None else Decimal(100)


def unit(part: Part) -> str:
    return "分" if part.target is None else "%"


def _grades(facts: BranchYear, indicator: Indicator) -> list[Grade]:
    return [
        grade for grade in facts.books.grades if grade.year == facts.year and grade.indicator == indicator.id
    ]


def _scored(part: Part, grade: Grade) -> str:
    return f"{part.name}评为{grade.score.normalize():f}{unit(part)}"


RUBRIC = Kind("按分项评分", Rubric, measure)
