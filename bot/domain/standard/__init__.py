"""A star-rating standard: one year's rules as data. No number of it stands in the code.

`loading` reads and checks a document, `conduct` and `stars` hold its sections, `changes` tells two documents apart,
`life` says who may take a standard which step.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from decimal import Decimal
from fractions import Fraction
from typing import TypeVar

from bot.domain.document import TomlTable
from bot.domain.standard import conduct, stars, values
from bot.domain.standard.parameters import named, noted, parameter, prose


@dataclass(frozen=True, slots=True)
class Part:
    """Something scored by itself: a part of a rubric, an item of a checklist. `target` is a share that earns it whole."""

    id: str
    name: str
    most: Decimal
    step: Decimal | None = None
    target: Fraction | None = None


MODES = {"auto": "登记记录", "evidence": "检查组评分", "mixed": "登记记录和检查组评分"}
"""Where an indicator's points come from."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Measure:
    """What a standard says of how an indicator is measured; each way in `bot.domain.measures` has parameters of its own."""

    mode: str | None = named(
        "评分来源",
        values.choice(MODES),
        default=None,
    )

    @property
    def graded(self) -> tuple[Part, ...]:
        """What an inspector scores of it; none where everything is computed from records."""
        return ()

    def most(self, _standard: "Standard") -> Decimal | None:
        """The points that its parts add up to; None where points are taken off the whole."""
        return None

    def misfits(self, _standard: "Standard") -> Iterator[tuple[str, str]]:
        """Parameters that do not fit each other or the rest of the standard, each with the reason."""
        yield from ()


M = TypeVar("M", bound=Measure)


@dataclass(frozen=True, slots=True, kw_only=True)
class Aspect:
    id: str = named("编号", values.TEXT)
    name: str = named("名称", values.TEXT)
    name_en: object = noted("英文名称")
    points: Decimal = named("分值", values.positive(values.POINTS))
    difficulty: object = noted("所破难题")
    source: object = noted(prose("依据"))


@dataclass(frozen=True, slots=True, kw_only=True)
class Indicator:
    id: str = named("编号", values.TEXT)
    aspect: str = named("所属方面", values.Value(TomlTable.text, values.amount("方面")))
    name: str = named("名称", values.TEXT)
    points: Decimal = named("分值", values.positive(values.POINTS))
    frequency: object = noted("考核频次", values.choice(values.PERIODS))
    veto: object = noted("", values.either("标为否决指标", "不标为否决指标"))
    requirement: str = parameter(TomlTable.text, prose("要求"), default="")
    deduction: str = parameter(TomlTable.text, prose("评分办法"), default="")
    formula: object = noted(prose("计算式"))
    evidence: tuple[str, ...] = named("佐证材料", values.SOME_TEXTS, default=())
    source: object = noted(prose("依据"))
    kind: str
    measure: Measure

    @property
    def graded(self) -> tuple[Part, ...]:
        return self.measure.graded


CONDITIONS = {
    "full_marks": "所列指标须得满分",
    "term_overdue_unapproved": "未按期换届且未经批准延期",
    "manual_flag": "机关党委认定",
}


@dataclass(frozen=True, slots=True, kw_only=True)
class Veto:
    id: str = named("编号", values.TEXT)
    name: str = named("名称", values.TEXT)
    enabled: bool = named("", values.either("启用", "不启用"))
    applies_to_stars: tuple[int, ...] = named("适用星级", values.SOME_STARS)
    condition: str = named("条件", values.choice(CONDITIONS))
    indicators: tuple[str, ...] = named("所列指标", values.IDS)
    not_applicable_counts_as: object = noted("不适用的指标", values.choice(values.NOT_APPLICABLE))
    cap_star: int = named("最高评定星级", values.STARS)
    waiver_allowed: bool = named("豁免", values.either("可以申请", "不予办理"))
    source: object = noted(prose("依据"))


@dataclass(frozen=True, slots=True, kw_only=True)
class Band:
    star: int = named("星级", values.STARS)
    label: str = named("星级名称", values.TEXT)
    min: Decimal = named("{row}最低分", values.POINTS)


@dataclass(frozen=True)
class Standard:
    """One year's rules."""

    id: str
    version: str
    title: str
    year: int
    aspects: tuple[Aspect, ...]
    indicators: tuple[Indicator, ...]
    vetoes: tuple[Veto, ...]
    bands: tuple[Band, ...]  # highest first
    award_is_capped: bool
    plaque_min_star: int
    scoring: stars.Scoring
    daily: stars.Daily
    meetings: conduct.Meetings
    study: conduct.Study
    rectifying: conduct.Rectifying
    inspecting: conduct.Inspecting
    drawing: conduct.Drawing
    reviewing: conduct.Reviewing
    terms: conduct.Terms
    room: tuple[Part, ...]  # 八有
    quota: stars.Quota
    applying: stars.Applying
    publishing: stars.Publishing
    labels: Mapping[str, str]  # of transitions and plaques
    sanctions: tuple[stars.Sanction, ...]
    incentives: object  # as it is written: people carry it out

    def indicator(self, id_: str) -> Indicator | None:
        return next((indicator for indicator in self.indicators if indicator.id == id_), None)

    def measure_of(self, kind: type[M]) -> M | None:
        """What the standard asks for in this way, if it does."""
        return next((one.measure for one in self.indicators if isinstance(one.measure, kind)), None)

    def aspect_name(self, id_: str) -> str:
        return next((aspect.name for aspect in self.aspects if aspect.id == id_), id_)

    def band(self, score: Decimal) -> Band:
        """The highest band whose minimum a score reaches."""
        return next((band for band in self.bands if score >= band.min), self.bands[-1])

    @property
    def name(self) -> str:
        return f"{self.id}@{self.version}"


@dataclass(eq=False)
class StandardFaults(Exception):
    """All faults of a standard, each with its place."""

    faults: Sequence[str]

    def __str__(self) -> str:
        return "\n".join([f"评定标准有{len(self.faults)}处问题：", *(f"  {fault}" for fault in self.faults)])
