"""星级评定汇总表: all branches of a year, as the rules propose them or as the organ committee decided."""

from decimal import Decimal

from bot import wording
from bot.affairs.exports import WantedDocument
from bot.affairs.house import House
from bot.affairs.ratings import labels, propose
from bot.documents.listing import Cell, Column, Listing, workbook
from bot.domain.ledger import Application
from bot.domain.publication import Result
from bot.domain.rating import Rated
from bot.domain.scoring import FailedVeto, Standing
from bot.domain.standard import Standard
from bot.store.work import Work

REASONS = 2


def make(work: Work, house: House, wanted: WantedDocument) -> bytes:
    """In the order of the proposal; once something was decided, in its order and with its figures."""
    year = wanted.year
    rating, decided = propose(work, house, year, wanted.scored_on), work.ratings.current(year)
    proposed = {one.branch: one for one in rating.branches}
    order = [
        one.branch for one in (decided.results if decided else rating.branches) if one.branch in proposed
    ]
    branches = work.ratings.with_last_year(work.people.roster().branches, year)
    last_year = {one.name: one.previous_star for one in branches}
    rows = []
    for place, name in enumerate(order, 1):
        if wanted.branch in ("", name):
            result = decided.of(name) if decided else None
            rows.append([place, *_of_branch(work, wanted, name), *_points(proposed[name], result, place)])
            rows[-1] += [
                *_judged(house, proposed[name], last_year[name], result),
                _remark(proposed[name].standing),
            ]
    when = f"{year}年" if decided else f"截至{wording.full_day(wanted.scored_on)}"
    title = f"{year}年度党支部星级评定汇总表"
    columns = _columns(house.standard)
    return workbook(Listing("星级评定汇总表", columns, rows, wanted, title=title, when=when, size=9))


def _columns(standard: Standard) -> tuple[Column, ...]:
    return (
        Column("序号", 4.6), Column("支部", 8.5), Column("党员数", 5), Column("申报星级", 5.5), Column("自评分", 7.2),
        *(Column(aspect.name, 6.6) for aspect in standard.aspects), Column("年度考评分", 7.2), Column("日常检查分", 7.2),
        Column("综合得分", 7.2), Column("位次", 4.6), Column("基本制度是否满分", 8.2), Column("否决情形", 10), Column("上年星级", 5.5),
        Column("拟评星级", 7), Column("升降情况", 7), Column("备注", 30, left=True),
    )  # fmt: skip


def _of_branch(work: Work, wanted: WantedDocument, name: str) -> list[Cell]:
    """Its size, and what it applied for."""
    members = sum(1 for _ in work.people.roster().members(name, wanted.as_of))
    applied = [one for one in work.ledger.of_branch(Application, name) if one.year == wanted.year]
    if not applied:
        return [name, members, "未申报", None]
    return [name, members, wording.star(applied[-1].star), applied[-1].self_score]


def _points(rated: Rated, result: Result | None, place: int) -> list[Cell]:
    now = rated.standing
    aspects = [_of_aspect(now, aspect.id) for aspect in now.standard.aspects]
    if result is not None:
        return [*aspects, result.annual, result.daily, result.final, place]
    return [*aspects, now.earned, now.daily, rated.final, place]


def _of_aspect(now: Standing, aspect: str) -> Decimal:
    return sum((score.earned for score in now.scores if score.indicator.aspect == aspect), Decimal(0))


def _basics_lost(now: Standing) -> bool:
    """Of 基本制度, the indicators that the standard asks full marks of."""
    listed = {id_ for v in now.standard.vetoes if v.condition == "full_marks" for id_ in v.indicators}
    return any(score.lost > 0 for score in now.scores if score.indicator.id in listed)


def _veto(failed: FailedVeto) -> str:
    """B04未满分; what is set by hand by its name."""
    if failed.veto.condition == "full_marks":
        return f"{wording.listed(failed.failed)}未满分"
    return wording.short(failed.veto.name)


def _judged(house: House, rated: Rated, before: int | None, result: Result | None) -> list[Cell]:
    """What bars a star, last year's, and the one that was decided; before that the proposal, once every score is in."""
    now = rated.standing
    barred: list[Cell] = ["否" if _basics_lost(now) else "是", "；".join(map(_veto, now.vetoes))]
    last_year = "" if before is None else wording.star(before)
    if result is not None:
        return [*barred, last_year, wording.star(result.star), labels(house, result)]
    if now.pending > 0:
        return [*barred, last_year, "待评", ""]
    codes = [code for code in (rated.transition, rated.plaque) if code]
    return [
        *barred,
        last_year,
        wording.star(rated.star),
        "".join(house.standard.labels[code] for code in codes),
    ]


def _remark(now: Standing) -> str:
    """Where most was lost, and how much is still to be scored."""
    worst = sorted((score for score in now.scores if score.lost > 0), key=lambda score: -score.lost)
    said = [f"{wording.short(one.indicator.name)}扣{wording.points(one.lost)}" for one in worst[:REASONS]]
    return "；".join([*said, f"{wording.points(now.pending)}未定"] if now.pending else said)
