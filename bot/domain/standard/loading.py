"""A standard is read and checked in one pass: it is used only when everything it says about itself is so."""

from collections.abc import Mapping, Sequence
from decimal import Decimal
from itertools import pairwise

from bot.domain.document import TomlTable
from bot.domain.measures import KINDS
from bot.domain.standard import (
    Aspect,
    Band,
    Indicator,
    Measure,
    Part,
    Standard,
    StandardFaults,
    Veto,
    conduct,
    stars,
)
from bot.domain.standard.parameters import places, read


def load_standard(document: Mapping[str, object]) -> Standard:
    """The standard of a parsed TOML document (its floats read as Decimal).

    Raises:
        StandardFaults: with everything that is wrong.
    """
    faults: list[str] = []
    whole = TomlTable(document, "", faults)

    def section(name: str) -> TomlTable:
        return whole.table(name, f"[{name}]")

    def rows(name: str) -> list[TomlTable]:
        return whole.tables(name, f"[[{name}]]")

    meta, levels = section("meta"), section("stars")
    aspects = tuple(read(Aspect, row) for row in rows("aspects"))
    aspect_ids = [aspect.id for aspect in aspects]
    indicator_rows = rows("indicators")
    indicators = tuple(_indicator(row, aspect_ids) for row in indicator_rows)
    indicator_ids = [indicator.id for indicator in indicators]
    bands = tuple(read(Band, row) for row in levels.tables("bands"))
    highest = max((band.star for band in bands), default=0)
    standard = Standard(
        id=meta.text("id"),
        version=meta.text("version"),
        title=meta.text("title"),
        year=meta.whole("year", least=1921),
        aspects=aspects,
        indicators=indicators,
        vetoes=tuple(_veto(row, indicator_ids, highest) for row in rows("veto")) if "veto" in whole else (),
        bands=bands,
        award_is_capped=levels.flag("award_is_capped_by_application"),
        plaque_min_star=levels.whole("plaque_min_star", most=highest),
        scoring=stars.read_scoring(section("scoring")),
        daily=read(stars.Daily, section("daily")),
        meetings=read(conduct.Meetings, section("meetings")),
        study=read(conduct.Study, section("study")),
        rectifying=read(conduct.Rectifying, section("rectification")),
        inspecting=read(conduct.Inspecting, section("inspection")),
        drawing=conduct.read_drawing(section("spot_check")),
        reviewing=read(conduct.Reviewing, section("duty_review")),
        terms=read(conduct.Terms, section("term")),
        room=tuple(
            Part(row.text("id"), row.text("name"), Decimal(1))
            for row in section("eight_items").tables("items")
        ),
        quota=stars.read_quota(
            section("quota"), highest=highest, aspects=aspect_ids, indicators=indicator_ids
        ),
        applying=stars.read_applying(section("application")),
        publishing=read(stars.Publishing, section("publication")),
        labels=stars.read_labels(section("transitions")),
        sanctions=tuple(stars.read_sanction(row, highest=highest) for row in rows("sanctions"))
        if "sanctions" in whole
        else (),
        incentives=document.get("incentives"),
    )
    _check_sums(meta, standard, faults)
    for indicator, row in zip(indicators, indicator_rows, strict=True):
        _check_measure(indicator, row.table("measure"), standard)
    _check_bands(levels, bands)
    if faults:
        raise StandardFaults(tuple(dict.fromkeys(faults)))
    return standard


def _indicator(row: TomlTable, aspects: Sequence[str]) -> Indicator:
    measure = row.table("measure")
    aspect = row.text("aspect")
    if aspect and aspect not in aspects:
        row.wrong("aspect", f"没有方面“{aspect}”")
    return read(Indicator, row, kind=measure.text("kind"), measure=_measure(measure))


def _measure(table: TomlTable) -> Measure:
    """The parameters of its kind; whatever is missing, wrong or unknown becomes a fault."""
    name = table.values.get("kind")
    if not isinstance(name, str) or name not in KINDS:
        table.wrong("kind", f"没有“{name}”这种计分方式")
        return Measure(mode=None)
    parameters: type[Measure] = KINDS[name].parameters
    table.only({"kind", *places(parameters)})
    return read(parameters, table)


def _veto(row: TomlTable, indicators: Sequence[str], highest: int) -> Veto:
    return read(
        Veto,
        row,
        applies_to_stars=row.wholes("applies_to_stars", most=highest),
        indicators=row.texts("indicators", indicators),
        cap_star=row.whole("cap_star", most=highest),
    )


# ---------------------------------------------------------------------- what it says about itself


def _check_sums(meta: TomlTable, standard: Standard, faults: list[str]) -> None:
    """Every id once; as many aspects, indicators and points as [meta] says; aspects the sum of their indicators."""
    aspects, indicators = standard.aspects, standard.indicators
    for where, ids in (
        ("[[aspects]]", [aspect.id for aspect in aspects]),
        ("[[indicators]]", [indicator.id for indicator in indicators]),
    ):
        faults += [
            f"{where} {id_}：出现了{ids.count(id_)}次" for id_ in dict.fromkeys(ids) if ids.count(id_) > 1
        ]
    for name, number in (("expected_aspects", len(aspects)), ("expected_indicators", len(indicators))):
        if meta.whole(name) != number:
            meta.wrong(name, f"写的是{meta.values.get(name)}，实际是{number}")
    total = sum((indicator.points for indicator in indicators), Decimal(0))
    if meta.number("total_points") != total:
        meta.wrong("total_points", f"写的是{meta.values.get('total_points')}，各指标合计{total}")
    for aspect in aspects:
        points = sum((i.points for i in indicators if i.aspect == aspect.id), Decimal(0))
        if points != aspect.points:
            faults.append(
                f"[[aspects]] {aspect.id} points：{aspect.name}写的是{aspect.points}，各指标合计{points}"
            )


def _check_measure(indicator: Indicator, table: TomlTable, standard: Standard) -> None:
    """Parts add up to the indicator; its parameters fit each other and the sections they name."""
    most = indicator.measure.most(standard)
    if most is not None and most != indicator.points:
        table.wrong("分项", f"合计{most}分，指标是{indicator.points}分")
    for name, why in indicator.measure.misfits(standard):
        table.wrong(name, why)


def _check_bands(levels: TomlTable, bands: Sequence[Band]) -> None:
    """From the best star down to one that everybody reaches."""
    if not bands:
        levels.wrong("bands", "至少要有一档")
        return
    if any(above.star <= below.star or above.min <= below.min for above, below in pairwise(bands)):
        levels.wrong("bands", "各档应由高到低排列，星级和最低分都不得重复")
    if bands[-1].min != 0:
        levels.wrong("bands", f"最低一档应从0分起，写的是{bands[-1].min}")
    for name, star in (("min_star", bands[-1].star), ("max_star", bands[0].star)):
        if levels.whole(name) != star:
            levels.wrong(name, f"写的是{levels.values.get(name)}，各档中是{star}")
