"""/branch/{id}/application: a branch applies for its star, and sees what stands in the way of each."""

from dataclasses import dataclass
from decimal import Decimal, InvalidOperation

from bot import refusals, wording
from bot.affairs import applications, overview
from bot.affairs.on_site import written
from bot.domain import permissions
from bot.domain.application import closing_day
from bot.domain.ledger import Application
from bot.domain.people import Branch
from bot.domain.refused_work import ApplicationOutOfTime, FilledWrong
from bot.web.branch import branch_of
from bot.web.visit import GoTo, Look, NotHere, Page, Press, Visit

FULL = Decimal(100)


@dataclass(frozen=True, slots=True)
class StarChoice:
    star: int
    name: str
    asks: str
    obstacles: str


def show(visit: Visit) -> Page:
    branch = _own(visit)
    now = overview.of_branch(visit.work, visit.house, visit.person, branch.name, visit.today).standing
    handed_in = applications.handed_in(visit.work, branch.name, visit.today.year)
    closed, late = _closed(visit, branch)
    bands = [band for band in visit.house.standard.bands if band.star]
    return Page(
        "application.html",
        {
            "branch": branch,
            "year": visit.today.year,
            "handed_in": handed_in,
            "closed": closed,
            "late": late,
            "closes": closing_day(visit.house.standard, visit.today.year),
            "choices": [
                StarChoice(
                    band.star,
                    wording.star(band.star),
                    f"{wording.number(band.min)}分以上",
                    "".join(applications.obstacles(now, band.star)),
                )
                for band in bands
            ],
            "advised": now.star_without_veto if handed_in is None else handed_in.star,
        },
    )


def _own(visit: Visit) -> Branch:
    branch = branch_of(visit)
    permissions.require_applying(visit.person, branch.name, visit.today)
    return branch


def _closed(visit: Visit, branch: Branch) -> tuple[str, bool]:
    """Why nothing can be handed in today; and whether it can with a reason."""
    trial = Application(branch.name, visit.today.year, 1, submitted_on=visit.today)
    try:
        applications.require_possible(visit.house, visit.person, trial, visit.at)
    except ApplicationOutOfTime as refused:
        if refused.why == "unexplained":
            return "", True
        return refusals.sentence(refused), False
    return "", False


def hand_in(visit: Visit) -> GoTo:
    branch, star = _own(visit), visit.fields.get("star", "")
    if star not in {str(band.star) for band in visit.house.standard.bands if band.star}:
        raise NotHere
    applications.hand_in(
        visit.work,
        visit.house,
        visit.person,
        Application(
            branch.name,
            visit.today.year,
            int(star),
            _score(visit.fields.get("score", "")),
            visit.today,
            written(visit.fields.get("reason", "")),
        ),
        visit.at,
    )
    return GoTo(f"/branch/{branch.id}/application")


def _score(text: str) -> Decimal | None:
    """Raises FilledWrong for what is no score."""
    if not text.strip():
        return None
    try:
        score = Decimal(text.strip())
    except InvalidOperation:
        raise FilledWrong("自评分", "96.5") from None
    if not (score.is_finite() and 0 <= score <= FULL):
        raise FilledWrong("自评分", "96.5")
    return score.quantize(Decimal("0.01"))


PAGES = (Look("/branch/{id}/application", show), Press("/branch/{id}/application", hand_in))
