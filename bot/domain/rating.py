"""The year's rating of all branches, as a proposal: stars, quota, transitions, sanctions [stars 3, 5, 6, 7].

The program proposes; what a tie leaves open, and the whole result, the organ committee decides.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from itertools import groupby
from operator import attrgetter
from typing import NamedTuple

from bot.domain.people import Branch
from bot.domain.scoring import Standing, final, star
from bot.domain.standard import Standard

Rank = tuple[int, ...]
"""What branches are put in order by, best first: everything turned so that less is better. Points in millionths."""


class Entrant(NamedTuple):
    """All of a branch that has a bearing on the others. `star` is the one it would get if there were places for all."""

    branch: str
    rank: Rank
    star: int
    applied: int | None
    not_applied: bool
    complete: bool
    to_be_scored: tuple[str, ...]  # ids of indicators


@dataclass(frozen=True, slots=True)
class Rated:
    """One branch's proposed result. `quota` is in, over, tie or n/a; `plaque` None where there is none and was none."""

    standing: Standing
    final: Decimal
    band_star: int
    star: int
    quota: str
    transition: str
    plaque: str | None
    sanctions: tuple[str, ...]

    @property
    def branch(self) -> str:
        return self.standing.branch


@dataclass(frozen=True, slots=True)
class Decision:
    """Something the committee has to decide: quota_tie, no_places, incomplete. `places` where places are at stake."""

    kind: str
    branches: tuple[str, ...]
    places: int | None = None


@dataclass(frozen=True, slots=True)
class Order:
    """Who stands where, best first. `quota` says in, over or tie of each who wants one of the limited places."""

    places: int
    needs_decision: tuple[Decision, ...]
    entrants: tuple[Entrant, ...]
    quota: Mapping[str, str]

    def star(self, one: Entrant, standard: Standard) -> int:
        return one.star if self.quota.get(one.branch, "in") == "in" else standard.quota.overflow_to


@dataclass(frozen=True, slots=True)
class Rating:
    """All branches in scope, best first."""

    year: int
    as_of: date
    standard: Standard
    order: Order
    branches: tuple[Rated, ...]

    @property
    def places(self) -> int:
        return self.order.places

    @property
    def needs_decision(self) -> tuple[Decision, ...]:
        return self.order.needs_decision


def in_scope(branch: Branch, year: int, as_of: date) -> bool:
    """Whether the branch existed on the reference day."""
    return branch.founded_on is None or branch.founded_on <= min(as_of, date(year, 12, 31))


def rate(
    standings: Sequence[Standing], branches: Iterable[Branch], standard: Standard, year: int, as_of: date
) -> Rating:
    """Rate the branches in scope; `standings` in roster order, which decides the order of equals."""
    roster = {branch.name: branch for branch in branches}
    scoped = {now.branch: now for now in standings if in_scope(roster[now.branch], year, as_of)}
    order = in_order([entrant(standard, now) for now in scoped.values()], standard)
    results = (rated(standard, order, scoped[one.branch], roster[one.branch]) for one in order.entrants)
    return Rating(year, as_of, standard, order, tuple(results))


def entrant(standard: Standard, now: Standing) -> Entrant:
    final_score = final(standard, now.earned, now.quarters)
    return Entrant(
        now.branch,
        _rank(standard, now, final_score),
        _star(standard, now, final_score),
        now.applied,
        now.not_applied,
        now.final_now is not None,
        _to_be_scored(now),
    )


def _to_be_scored(now: Standing) -> tuple[str, ...]:
    """While the year goes on only inspectors owe anything; then whatever is open."""
    over = now.as_of.year > now.year
    open_ = (score for score in now.scores if score.pending and (over or score.state == "awaiting_score"))
    return tuple(score.indicator.id for score in open_)


def _star(standard: Standard, now: Standing, final_score: Decimal) -> int:
    if now.not_applied:
        return standard.bands[-1].star
    return star(standard, standard.band(final_score).star, now.applied, now.vetoes)


# ---------------------------------------------------------------------- order and quota


def in_order(entrants: Sequence[Entrant], standard: Standard) -> Order:
    """`entrants` in roster order, which decides the order of equals."""
    ranked = sorted(entrants, key=attrgetter("rank"))
    places = places_for(standard, [one.applied for one in entrants])
    quota = _quota([one for one in ranked if one.star == standard.quota.star], places, standard)
    return Order(places, tuple(_decisions(ranked, quota, places)), tuple(ranked), quota)


def _rank(standard: Standard, now: Standing, final_score: Decimal) -> Rank:
    """The final score, then the standard's tie-breaks [stars 5]."""
    values = (-final_score, *(_tie_break(standard, now, name) for name in standard.quota.tie_break))
    return tuple(int(value * 1_000_000) for value in values)


def _tie_break(standard: Standard, now: Standing, name: str) -> Decimal | int:
    if name == "overdue_items:asc":
        return now.overdue_items
    if name == "daily_score":
        return -(standard.daily.base if now.daily is None else now.daily)
    what, _, id_ = name.partition(":")
    wanted = [s for s in now.scores if id_ == (s.indicator.aspect if what == "aspect" else s.indicator.id)]
    return -sum((score.earned for score in wanted), Decimal(0))


def places_for(standard: Standard, applied: Sequence[int | None]) -> int:
    """不超过30%: rounded down, at least the places a conference has fixed. `applied`: the star of each branch in scope."""
    quota = standard.quota
    base = {
        "all_branches": len(applied),
        "applicants": sum(star is not None for star in applied),
        "five_star_applicants": sum(star == quota.star for star in applied),
    }[quota.base]
    return max(int(base * quota.max_percent // 100), quota.min_places)


def _quota(candidates: Sequence[Entrant], places: int, standard: Standard) -> dict[str, str]:
    """in, tie or over for each candidate, who come best first. Equals are never parted by chance."""
    result: dict[str, str] = {}
    tied = "tie" if standard.quota.committee_decides else "over"
    for _, equals in groupby(candidates, key=attrgetter("rank")):
        names, left = [one.branch for one in equals], places - len(result)
        result |= dict.fromkeys(names, "in" if len(names) <= left else tied if left > 0 else "over")
    return result


def _decisions(ranked: Sequence[Entrant], quota: Mapping[str, str], places: int) -> Iterable[Decision]:
    tied = tuple(name for name, result in quota.items() if result == "tie")
    if tied:
        taken = sum(result == "in" for result in quota.values())
        yield Decision("quota_tie", tied, places - taken)
    if quota and places == 0:
        yield Decision("no_places", tuple(quota), 0)
    incomplete = tuple(one.branch for one in ranked if not one.complete)
    if incomplete:
        yield Decision("incomplete", incomplete)


# ---------------------------------------------------------------------- what follows


def rated(standard: Standard, order: Order, now: Standing, branch: Branch) -> Rated:
    """One branch's result, once it is known where all stand."""
    final_score, new = final(standard, now.earned, now.quarters), order.star(entrant(standard, now), standard)
    return Rated(
        now,
        final_score,
        standard.band(final_score).star,
        new,
        order.quota.get(now.branch, "n/a"),
        transition(branch, new),
        plaque(branch, new, standard.plaque_min_star),
        sanctions(standard, branch, new, not_applied=now.not_applied),
    )


def transition(branch: Branch, new: int) -> str:
    """Against last year's star, and the highest one ever held [stars 6]."""
    previous = branch.previous_star
    if previous is None:
        return "first_rating"
    if new == previous:
        return "keep"
    if new < previous:
        return "demote"
    return "promote" if new > _peak(branch) else "restore"


def plaque(branch: Branch, new: int, least: int) -> str | None:
    if new < least:
        return "plaque_remove" if branch.holds_plaque else None
    if branch.holds_plaque:
        return "plaque_keep"
    return "plaque_restore" if _peak(branch) >= least else "plaque_award"


def _peak(branch: Branch) -> int:
    return max(branch.previous_star or 0, branch.peak_star or 0)


def sanctions(standard: Standard, branch: Branch, new: int, *, not_applied: bool) -> tuple[str, ...]:
    """Ids of the sanctions that a result brings, in the standard's order."""
    previous = branch.previous_star
    found = []
    for sanction in standard.sanctions:
        below = sanction.trigger != "not_applied" and new < sanction.star
        again = below and previous is not None and previous < sanction.star
        if {"not_applied": not_applied, "star_below": below, "consecutive_years_below": again}[
            sanction.trigger
        ]:
            found.append(sanction.id)
    return tuple(found)
