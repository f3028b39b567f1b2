"""What each branch can still be awarded, and what keeps it from more. In roster order: nobody is ranked."""

from collections import Counter
from dataclasses import dataclass
from decimal import Decimal

from bot import wording
from bot.affairs.glance import ATTAINABLE, Glance
from bot.affairs.kept import Whole
from bot.domain.people import Branch
from bot.web.bill import reasons
from bot.web.counts import Counts
from bot.web.visit import Visit

YEARS = 3
"""So far the board looks back."""


@dataclass(frozen=True, slots=True)
class StarRow:
    """`reasons` are the indicators that lost points with their sums; `story` what was found."""

    branch: Branch
    applied: str
    attainable: str
    lost: Decimal
    reasons: str
    story: tuple[str, ...]
    short_of: bool  # cannot have what it applied for


def row(now: Glance) -> StarRow:
    standing = now.standing
    lost = sorted((score for score in standing.scores if score.lost > 0), key=lambda score: -score.lost)
    summary = [f"{wording.short(score.indicator.name)}{score.lost}" for score in lost]
    story = [
        f"{wording.short(score.indicator.name)}：{reason}" for score in lost for reason in reasons(score)
    ]
    return StarRow(
        now.branch,
        "未申报" if standing.applied is None else wording.star(standing.applied),
        "不评星" if standing.not_applied else wording.star(standing.star_attainable),
        standing.lost,
        "，".join(summary) or "没有扣分",
        tuple(story),
        standing.falls_short,
    )


def of_the_years(visit: Visit, whole: Whole) -> Counts:
    """How many branches had which star, and how many can still have which."""
    year = visit.today.year
    years = {f"{one}年": _awarded(visit, one) for one in range(year - YEARS, year)}
    possible = {0, *(band.star for band in visit.house.standard.bands)}
    years["今年最高可评"] = +Counter({star: whole[f"{ATTAINABLE}{star}"].done for star in possible})
    stars = sorted({star for had in years.values() for star in had}, reverse=True)
    rows = {name: [had[star] for star in stars] for name, had in years.items() if had}
    return Counts("各星级的支部数（今年还没有算名额）", "年度", [wording.star(star) for star in stars], rows)


def _awarded(visit: Visit, year: int) -> Counter[int]:
    """As it was published here; of last year else as the roster says."""
    published = visit.work.ratings.published(year)
    if published is not None:
        return Counter(result.star for result in published.results)
    branches = visit.work.people.roster().branches if year == visit.today.year - 1 else ()
    return Counter(one.previous_star for one in branches if one.previous_star is not None)
