"""/board/rating: a year's rating from the applications to the published result, with what comes next and who does it."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date

from bot import wording
from bot.affairs import rating_year, ratings, standards, waivers
from bot.affairs.branches import branch_called
from bot.affairs.house import House
from bot.affairs.on_site import written
from bot.affairs.rating_year import RatingStep
from bot.domain import permissions
from bot.domain.ledger import Waiver
from bot.domain.rating import Rated
from bot.domain.refused_work import NoMinutes
from bot.web import rating_steps, rating_table
from bot.web.visit import GoTo, Look, NotHere, Page, Press, Visit


@dataclass(frozen=True, slots=True)
class Waivable:
    """An indicator that bars a branch from a star, until the committee waives it."""

    code: str
    branch: str
    name: str


def show(visit: Visit) -> Page:
    year, house = _year(visit)
    now = rating_year.look(visit.work, house, visit.person, year, visit.today)
    may_propose = permissions.allows(permissions.require_proposing, visit.person)
    may_publish = permissions.allows(permissions.require_publishing, visit.person)
    table = rating_table.table(visit, house, now)
    return Page(
        "rating.html",
        {
            "now": now,
            "path": f"/board/rating/{year}",
            "back": table.sheet.address(visit),
            "notice_days": house.standard.publishing.notice_working_days,
            "headline": rating_steps.headline(now),
            "lines": [*rating_steps.lines(now, house.standard), *rating_steps.afterwards(house, now)],
            "sheet": table.sheet,
            "groups": table.groups,
            "tie": now.decision("quota_tie"),
            "no_places": now.decision("no_places"),
            "incomplete": now.decision("incomplete"),
            "may_decide": may_propose and now.proposal is not None and now.year_over and not now.behind,
            "may_settle": may_propose and not now.published,
            "may_publish": may_publish and now.next is not None and now.next.step is RatingStep.PUBLISHING,
            "waived": _waived(visit, house, year, table),
            "waivable": _waivable(visit, table.proposed),
            "may_waive": may_propose and now.proposal is not None,
            "others": [one for one in (year - 1, year + 1) if _is_known(visit, one)],
        },
    )


def _year(visit: Visit) -> tuple[int, House]:
    """The one asked for, else the one that matters now; with the standard it is measured by."""
    asked = visit.place.get("year") or visit.fields.get("year", "")
    if asked and not (asked.isascii() and asked.isdecimal() and 1921 <= int(asked[:5]) <= visit.today.year):
        raise NotHere
    year = int(asked) if asked else rating_year.being_rated(visit.work, visit.house, visit.today)
    return year, standards.in_year(visit.work, visit.house, year)


def _is_known(visit: Visit, year: int) -> bool:
    return year == visit.today.year or visit.work.ratings.current(year) is not None


# ---------------------------------------------------------------------- waivers


def _waived(
    visit: Visit, house: House, year: int, table: rating_table.RatingSheet
) -> list[tuple[Waiver, str]]:
    """Of the branches that are shown."""
    shown = {row.branch.name for group in table.groups for row in group.rows}
    found = waivers.of_year(visit.work, year)
    return [(one, _name(house, one.indicator)) for one in found if one.branch in shown]


def _name(house: House, id_: str) -> str:
    indicator = house.standard.indicator(id_)
    return wording.short(indicator.name) if indicator is not None else id_


def _waivable(visit: Visit, shown: Sequence[Rated]) -> list[tuple[str, list[Waivable]]]:
    """By branch, as the roster has them."""
    barring = {rated.branch: list(_barring(rated)) for rated in shown}
    names = [branch.name for branch in visit.work.people.roster().branches]
    return [(name, barring[name]) for name in names if barring.get(name)]


def _barring(rated: Rated) -> Iterator[Waivable]:
    for failed in rated.standing.vetoes:
        for id_ in failed.failed if failed.veto.waiver_allowed else ():
            score = rated.standing.score(id_)
            if score is not None:
                name = f"{wording.short(score.indicator.name)}扣{score.lost}"
                yield Waivable(f"{id_} {rated.branch}", rated.branch, name)


# ---------------------------------------------------------------------- what a press does


def _minutes(visit: Visit) -> str:
    """机关党委2027年1月8日会议纪要〔2027〕2号: the day and the number of the form.

    Raises:
        NoMinutes: one of them is missing, or the meeting is still to come.
    """
    number = written(visit.fields.get("number", ""))
    try:
        held_on = date.fromisoformat(visit.fields.get("held", ""))
    except ValueError:
        raise NoMinutes from None
    if not number or held_on > visit.today:
        raise NoMinutes
    return f"机关党委{wording.full_day(held_on)}会议纪要{number}"


def _to_year(visit: Visit, year: int) -> GoTo:
    """Who came by the menu has no year in his address: he stays in place only if he is led `back` to the same."""
    return GoTo(visit.fields.get("back") or f"/board/rating?year={year}")


def notice(visit: Visit) -> GoTo:
    year, house = _year(visit)
    ratings.notice(
        visit.work,
        house,
        visit.person,
        year,
        _minutes(visit),
        visit.at,
        chosen=visit.fields.getall("chosen", []),
        accept_incomplete=visit.fields.get("incomplete") == "yes",
    )
    return _to_year(visit, year)


def settle(visit: Visit) -> GoTo:
    year, _ = _year(visit)
    answer, upheld = written(visit.fields.get("note", "")), visit.fields.get("answer") == "yes"
    ratings.settle(visit.work, visit.person, year, visit.fields.get("branch", ""), answer, upheld=upheld)
    return _to_year(visit, year)


def publish(visit: Visit) -> GoTo:
    year, house = _year(visit)
    ratings.publish(visit.work, house, visit.person, year, _minutes(visit), visit.at)
    return _to_year(visit, year)


def waive(visit: Visit) -> GoTo:
    """The reason stands with the minutes: both are read together."""
    year, house = _year(visit)
    indicator, _, name = visit.fields.get("what", "").partition(" ")
    branch = branch_called(visit.work.people.roster(), name)
    reason = written(visit.fields.get("reason", ""))
    minutes = f"{_minutes(visit)}{f'：{reason}' if reason else ''}"
    waivers.grant(visit.work, house, visit.person, Waiver(branch, year, indicator, minutes))
    return _to_year(visit, year)


def withdraw_waiver(visit: Visit) -> GoTo:
    year, _ = _year(visit)
    fields = visit.fields
    waivers.withdraw(visit.work, visit.person, year, fields.get("branch", ""), fields.get("indicator", ""))
    return _to_year(visit, year)


YEAR = "/board/rating/{year:[0-9]{4}}"
PAGES = (
    Look("/board/rating", show),
    Press(f"{YEAR}/notice", notice),
    Press(f"{YEAR}/objection", settle),
    Press(f"{YEAR}/publication", publish),
    Press(f"{YEAR}/waiver", waive),
    Press(f"{YEAR}/waiver/withdrawal", withdraw_waiver),
)
