"""All branches of a year in one table, in groups by star: what each applied for, its scores, what bars it, what is proposed."""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from decimal import Decimal
from itertools import groupby
from operator import itemgetter

from bot import wording
from bot.affairs import kept, ratings
from bot.affairs.house import House
from bot.affairs.rating_year import RatingYear
from bot.domain.ledger import Application
from bot.domain.people import Branch
from bot.domain.publication import Result
from bot.domain.rating import Entrant, Order, Rated, Rating, entrant, rated
from bot.domain.scoring import FailedVeto, Standing
from bot.domain.standard import Standard
from bot.web.sheet import ListSheet, searched
from bot.web.visit import Visit

REASONS = 2
"""So many of what cost most; the bill of the branch has all."""


@dataclass(frozen=True, slots=True)
class RatingRow:
    """`final` is None while something is still to be scored; `so_far` then says how it looks."""

    branch: Branch
    applied: str
    self_score: Decimal | None
    annual: Decimal
    daily: Decimal | None
    final: Decimal | None
    barred: str
    star: str
    change: str
    reasons: str
    so_far: str = ""
    waits: str = ""  # for scores


@dataclass(frozen=True, slots=True)
class RatingGroup:
    """`size` counts those on other sheets, too."""

    name: str
    size: int
    rows: tuple[RatingRow, ...]


@dataclass(frozen=True, slots=True)
class RatingSheet:
    """One sheet of it. `proposed` are the results on it, as long as nothing is decided."""

    sheet: ListSheet
    groups: Sequence[RatingGroup]
    proposed: Sequence[Rated] = ()


Places = Mapping[str, str]
"""The branches as they stand in the table, each with the name of its group."""


def table(visit: Visit, house: House, now: RatingYear) -> RatingSheet:
    """What is decided, as it was decided; else the proposal."""
    work, order, result = visit.work, now.proposal, now.result
    places = _as_proposed(order, house.standard) if order else as_decided(result.results if result else ())
    sheet, shown = on_sheet(visit, places)
    branches = work.ratings.with_last_year(shown, now.year)
    applied = {one.name: _application(visit, one, now.year) for one in branches}
    if order is None:
        results = ((one, result.of(one.name) if result else None) for one in branches)
        rows = [_decided(house, its, one, applied[one.name]) for one, its in results if its is not None]
        return RatingSheet(sheet, _together(places, rows))
    standings = kept.standings(work, house, now.year, now.today, branches)
    each = [
        (one, rated(house.standard, order, its, one)) for one, its in zip(branches, standings, strict=True)
    ]
    rows = [_row(its, one, applied[one.name]) for one, its in each]
    return RatingSheet(sheet, _together(places, rows), [its for _, its in each])


def on_sheet(visit: Visit, places: Places) -> tuple[ListSheet, tuple[Branch, ...]]:
    """The sheet that was asked for, and its branches."""
    found = {branch.name: branch for branch in searched(visit)}
    listed = [found[name] for name in places if name in found]
    sheet = ListSheet.of(visit, len(listed))
    return sheet, tuple(sheet.part(listed))


def _application(visit: Visit, branch: Branch, year: int) -> Application | None:
    applied = visit.work.ledger.of_branch(Application, branch.name)
    return next((one for one in reversed(applied) if one.year == year), None)


def _together(places: Places, rows: Iterable[RatingRow]) -> list[RatingGroup]:
    sizes = Counter(places.values())
    groups = groupby(rows, lambda row: places[row.branch.name])
    return [RatingGroup(name, sizes[name], tuple(its)) for name, its in groups]


# ---------------------------------------------------------------------- as proposed


def proposed(
    rating: Rating, branches: Mapping[str, Branch], applied: Mapping[str, Application]
) -> list[RatingGroup]:
    """The whole of it."""
    places, results = (
        _as_proposed(rating.order, rating.standard),
        {one.branch: one for one in rating.branches},
    )
    return _together(places, (_row(results[name], branches[name], applied.get(name)) for name in places))


def _as_proposed(order: Order, standard: Standard) -> Places:
    """The best first; a tie stands where it would be decided."""
    placed = [(*_group(one, order, standard), one.branch) for one in order.entrants]
    return {branch: name for _, name, branch in sorted(placed, key=itemgetter(0), reverse=True)}


def _group(one: Entrant, order: Order, standard: Standard) -> tuple[int, str]:
    """Where it stands among the others, and its name."""
    if one.not_applied:
        return -2, "没有申报"
    if not one.complete:
        return -1, "待评"
    star = order.star(one, standard)
    if order.quota.get(one.branch) == "tie":
        return 2 * star + 1, "同分，请会议决定"
    return 2 * star, f"建议{wording.star(star)}"


def _row(rated: Rated, branch: Branch, applied: Application | None) -> RatingRow:
    now, tied = rated.standing, rated.quota == "tie"
    settled = now.not_applied or now.final_now is not None
    waiting = len(entrant(now.standard, now).to_be_scored)
    change = "".join(now.standard.labels[code] for code in (rated.transition, rated.plaque) if code)
    return RatingRow(
        branch,
        "未申报" if now.applied is None else wording.star(now.applied),
        applied.self_score if applied is not None else None,
        now.earned,
        now.daily,
        rated.final if settled else None,
        wording.listed(_barred(now, failed) for failed in now.vetoes),
        "待定" if tied else wording.star(rated.star) if settled else "待评",
        change if settled and not tied and (rated.star or rated.transition != "first_rating") else "",
        "；".join(_reasons(rated)),
        "" if settled else _so_far(rated),
        f"待评{waiting}项" if waiting else "",
    )


def _barred(now: Standing, failed: FailedVeto) -> str:
    """党课未满分, 3项未满分; what is not about points by its name."""
    if failed.veto.condition != "full_marks":
        return wording.short(failed.veto.name)
    names = [wording.short(score.indicator.name) for id_ in failed.failed if (score := now.score(id_))]
    return f"{names[0] if len(names) == 1 else f'{len(names)}项'}未满分"


def _so_far(rated: Rated) -> str:
    """While the year goes on what can be reached; then what it would be if the committee did not wait."""
    if rated.standing.as_of.year > rated.standing.year:
        return f"按已得分{wording.star(rated.star)}"
    return f"最高{wording.star(rated.standing.star_attainable)}"


def _reasons(rated: Rated) -> Iterator[str]:
    """Where the place comes from, and what cost most."""
    now = rated.standing
    if rated.quota == "over":
        yield "名额已满"
    elif not now.vetoes and now.applied == rated.star < rated.band_star:
        yield "按申报的星级"
    waived = [wording.short(score.indicator.name) for score in now.scores if score.state == "waived"]
    if waived:
        yield f"已豁免{waived[0] if len(waived) == 1 else f'{len(waived)}项'}"
    yield from _lost(now)


def _lost(now: Standing) -> Iterator[str]:
    lost = sorted((one for one in now.scores if one.lost > 0), key=lambda one: -one.lost)
    if lost:
        yield "，".join(f"{wording.short(one.indicator.name)}扣{one.lost}" for one in lost[:REASONS])


# ---------------------------------------------------------------------- as decided


def as_decided(results: Iterable[Result]) -> Places:
    """By stars, so that who lost a tie does not head the table."""
    return {one.branch: wording.star(one.star) for one in sorted(results, key=lambda one: -one.star)}


def _decided(house: House, one: Result, branch: Branch, applied: Application | None) -> RatingRow:
    sanctions = [sanction.label for sanction in house.standard.sanctions if sanction.id in one.sanctions]
    notes = (["机关党委会议决定"] if one.decided else []) + sanctions
    return RatingRow(
        branch,
        "未申报" if one.applied is None else wording.star(one.applied),
        applied.self_score if applied is not None else None,
        one.annual,
        one.daily,
        one.final,
        "",
        wording.star(one.star),
        ratings.labels(house, one),
        "；".join(notes),
    )
