"""All branches of a year in one table, in groups by star: what each applied for, its scores, what bars it, what is proposed."""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from decimal import Decimal

from bot import wording
from bot.affairs import ratings
from bot.affairs.house import House
from bot.affairs.rating_year import RatingYear
from bot.domain.ledger import Application
from bot.domain.people import Branch
from bot.domain.publication import Result
from bot.domain.rating import Rated, Rating
from bot.domain.scoring import FailedVeto, Score, Standing
from bot.web.visit import Visit

REASONS = 2
"""So many of what cost most; the bill of the branch has all."""


@dataclass(frozen=True, slots=True)
class Row:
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
class Group:
    name: str
    rows: tuple[Row, ...]


def groups(visit: Visit, house: House, now: RatingYear) -> list[Group]:
    """What is decided, as it was decided; else the proposal."""
    roster = visit.work.ratings.with_last_year(visit.work.people.roster().branches, now.year)
    branches = {branch.name: branch for branch in roster}
    applied = {one.branch: one for one in visit.work.ledger.find(Application, year=now.year)}
    if now.proposal is not None:
        return proposed(now.proposal, branches, applied)
    decided = now.result.results if now.result is not None else ()
    named = [
        (wording.star(one.star), _decided(house, one, branches[one.branch], applied.get(one.branch)))
        for one in sorted(decided, key=lambda one: -one.star)
        if one.branch in branches
    ]
    return _together(named)


def _together(named: Iterable[tuple[str, Row]]) -> list[Group]:
    """In the order in which the groups first come."""
    found: dict[str, list[Row]] = {}
    for name, row in named:
        found.setdefault(name, []).append(row)
    return [Group(name, tuple(rows)) for name, rows in found.items()]


# ---------------------------------------------------------------------- as proposed


def proposed(
    rating: Rating, branches: Mapping[str, Branch], applied: Mapping[str, Application]
) -> list[Group]:
    """The best first; a tie stands where it would be decided."""
    ranked = sorted(rating.branches, key=lambda rated: -_group(rated)[0])
    return _together(
        (_group(rated)[1], _row(rating, rated, branches[rated.branch], applied.get(rated.branch)))
        for rated in ranked
    )


def _group(rated: Rated) -> tuple[int, str]:
    """Where it stands among the others, and its name."""
    if rated.standing.not_applied:
        return -2, "没有申报"
    if rated.standing.final_now is None:
        return -1, "待评"
    if rated.quota == "tie":
        return 2 * rated.star + 1, "同分，请会议决定"
    return 2 * rated.star, f"建议{wording.star(rated.star)}"


def _row(rating: Rating, rated: Rated, branch: Branch, applied: Application | None) -> Row:
    now, tied = rated.standing, rated.quota == "tie"
    settled = now.not_applied or now.final_now is not None
    change = "".join(rating.standard.labels[code] for code in (rated.transition, rated.plaque) if code)
    return Row(
        branch,
        "未申报" if now.applied is None else wording.star(now.applied),
        applied.self_score if applied is not None else None,
        now.earned,
        now.daily,
        rated.final if settled else None,
        wording.listed(_barred(now, failed) for failed in now.vetoes),
        "待定" if tied else wording.star(rated.star) if settled else "待评",
        change if settled and not tied else "",
        "；".join(_reasons(rated)),
        "" if settled else _so_far(rating, rated),
        f"待评{len(to_be_scored(now))}项" if to_be_scored(now) else "",
    )


def _barred(now: Standing, failed: FailedVeto) -> str:
    """党课未满分, 3项未满分; what is not about points by its name."""
    if failed.veto.condition != "full_marks":
        return wording.short(failed.veto.name)
    names = [wording.short(score.indicator.name) for id_ in failed.failed if (score := now.score(id_))]
    return f"{names[0] if len(names) == 1 else f'{len(names)}项'}未满分"


def _so_far(rating: Rating, rated: Rated) -> str:
    """While the year goes on what can be reached; then what it would be if the committee did not wait."""
    if rating.as_of.year > rating.year:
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


def to_be_scored(now: Standing) -> list[Score]:
    """While the year goes on only inspectors owe anything; then whatever is open."""
    over = now.as_of.year > now.year
    return [score for score in now.scores if score.pending and (over or score.state == "awaiting_score")]


def _lost(now: Standing) -> Iterator[str]:
    lost = sorted((one for one in now.scores if one.lost > 0), key=lambda one: -one.lost)
    if lost:
        yield "，".join(f"{wording.short(one.indicator.name)}扣{one.lost}" for one in lost[:REASONS])


# ---------------------------------------------------------------------- as decided


def _decided(house: House, one: Result, branch: Branch, applied: Application | None) -> Row:
    sanctions = [sanction.label for sanction in house.standard.sanctions if sanction.id in one.sanctions]
    notes = (["机关党委会议决定"] if one.decided else []) + sanctions
    return Row(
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
