"""/rating: what every member may read of a year's stars, while the notice is up and once they are published."""

from collections import Counter
from dataclasses import dataclass
from itertools import groupby

from bot.affairs import rating_year, ratings, standards
from bot.affairs.house import House
from bot.affairs.on_site import written
from bot.domain import permissions
from bot.domain.people import Branch
from bot.domain.publication import ResultStage
from bot.domain.refused_work import NothingWritten
from bot.store.ratings import YearResult
from bot.web.rating_table import as_decided, on_sheet
from bot.web.sheet import ListSheet
from bot.web.visit import GoTo, Look, NotHere, Page, Press, Visit


@dataclass(frozen=True, slots=True)
class Star:
    """Branches of one star, each with how that compares to last year. No scores: those are the committee's."""

    name: str
    size: int  # with those on other sheets
    branches: tuple[tuple[Branch, str], ...]


def show(visit: Visit) -> Page:
    year = _year(visit)
    result, house = visit.work.ratings.current(year), standards.in_year(visit.work, visit.house, year)
    own = visit.person.branch_on(visit.today) or ""
    up = result is not None and result.stage is ResultStage.NOTICED and visit.today <= result.notice_until
    speaks = permissions.allows(permissions.require_objecting, visit.person, own, visit.today)
    objections = visit.work.ratings.objections(result) if result is not None and speaks else []
    sheet, stars = _stars(visit, house, result)
    return Page(
        "results.html",
        {
            "year": year,
            "back": sheet.address(visit),
            "result": result,
            "up": up,
            "own": result.of(own) if result is not None else None,
            "stars": stars,
            "sheet": sheet,
            "channel": house.standard.publishing.objection_channel,
            "may_object": up and speaks and result is not None and result.of(own) is not None,
            "objections": [one for one in objections if one.branch == own],
        },
    )


def _year(visit: Visit) -> int:
    asked = visit.fields.get("year", "")
    if not asked:
        return rating_year.being_rated(visit.work, visit.house, visit.today)
    if not (asked.isascii() and asked.isdecimal() and len(asked) == 4):
        raise NotHere
    return int(asked)


def _stars(visit: Visit, house: House, result: YearResult | None) -> tuple[ListSheet, list[Star]]:
    """The highest first, within a star as the roster has them: nobody is ranked."""
    rated = (result.of(branch.name) for branch in visit.work.people.roster().branches) if result else ()
    results = {one.branch: one for one in rated if one is not None}
    places = as_decided(results.values())
    sheet, shown = on_sheet(visit, places)
    sizes = Counter(places.values())
    return sheet, [
        Star(name, sizes[name], tuple((one, ratings.labels(house, results[one.name])) for one in its))
        for name, its in groupby(shown, lambda branch: places[branch.name])
    ]


def object_(visit: Visit) -> GoTo:
    """For the own branch, while the notice is up."""
    text, own = written(visit.fields.get("text", "")), visit.person.branch_on(visit.today) or ""
    if not text:
        raise NothingWritten
    ratings.raise_objection(visit.work, visit.person, int(visit.place["year"]), own, text, visit.at)
    return GoTo(visit.fields.get("back") or f"/rating?year={visit.place['year']}")


PAGES = (Look("/rating", show), Press("/rating/{year:[0-9]{4}}/objection", object_))
