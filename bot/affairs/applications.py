"""星级申报: a branch applies for its star while applications are open, or a few days later with a reason."""

from datetime import date, datetime
from decimal import Decimal

from bot import wording
from bot.affairs.house import House
from bot.domain import permissions
from bot.domain.application import closing_day, is_on_time, opening_day
from bot.domain.ledger import Application
from bot.domain.people import Person
from bot.domain.refused_work import ApplicationOutOfTime
from bot.domain.scoring import FailedVeto, Standing
from bot.store.work import Work


def require_possible(house: House, by: Person, application: Application, at: datetime) -> None:
    """Whether this person may hand it in on this day.

    Raises:
        NotAllowed, ApplicationOutOfTime
    """
    permissions.require_applying(by, application.branch, at.date())
    standard, today, star = house.standard, at.date(), wording.star(application.star)
    opens, closes = opening_day(standard, today.year), closing_day(standard, today.year)
    if today < opens:
        raise ApplicationOutOfTime("early", star, opens, closes)
    if is_on_time(application, standard, house.calendar):
        return
    last = house.calendar.add_workdays(closes, standard.applying.late_working_days)
    explicable = standard.applying.late_allowed and today <= last
    raise ApplicationOutOfTime("unexplained" if explicable else "late", star, closes, last)


def hand_in(work: Work, house: House, by: Person, application: Application, at: datetime) -> None:
    """The last one handed in counts.

    Raises:
        NotAllowed, ApplicationOutOfTime
    """
    require_possible(house, by, application, at)
    work.ledger.save([application])


def has_applied(work: Work, branch: str, year: int) -> bool:
    return handed_in(work, branch, year) is not None


def handed_in(work: Work, branch: str, year: int) -> Application | None:
    """The last one of a year."""
    found = [one for one in work.ledger.of_branch(Application, branch) if one.year == year]
    return found[-1] if found else None


# ---------------------------------------------------------------------- the sentences


def obstacles(now: Standing, star: int) -> list[str]:
    """What bars a star is told, not forbidden: the organ committee may waive it."""
    notes = [_barred(now, failed) for failed in now.vetoes if star in failed.veto.applies_to_stars]
    least = next((band.min for band in now.standard.bands if band.star == star), Decimal(0))
    if now.final_attainable < least:
        notes.append(
            f"综合最高可达{wording.points(now.final_attainable)}，低于{wording.star(star)}级的{wording.points(least)}。"
        )
    return notes


def remarks(now: Standing, application: Application, before: Application | None) -> str:
    """What is said before it is handed in."""
    notes = obstacles(now, application.star)
    if before is not None:
        notes.append(f"此前申报的是{wording.star(before.star)}级，以最后一次为准。")
    if application.self_score is None:
        notes.append("没有填自评分，可以补充“自评95分”。")
    return "".join(notes)


def _barred(now: Standing, failed: FailedVeto) -> str:
    stars = wording.listed(wording.star(star) for star in failed.veto.applies_to_stars)
    lost = wording.listed(
        f"{id_}{wording.short(score.indicator.name)}已扣{wording.points(score.lost)}"
        for id_ in failed.failed
        if (score := now.score(id_)) is not None
    )
    found = f"当前{lost}" if lost else f"当前不符合“{failed.veto.name}”"
    must = f"申报{stars}须{failed.veto.name}，" if failed.veto.condition == "full_marks" else ""
    return f"{must}{found}，是否改报{wording.star(failed.veto.cap_star)}？"


def year_applied_for(work: Work, today: date) -> int:
    """Until it is rated, the last one; nobody has applied for the new one yet."""
    rated = work.ratings.being_rated(today)
    return rated if work.ledger.find(Application, year=rated) else today.year
