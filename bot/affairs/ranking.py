"""All branches side by side: running scores for the organ committee alone, the stars that were awarded for everybody."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal

from bot import wording
from bot.affairs.house import House
from bot.affairs.kept import standings
from bot.affairs.standings import is_still_to_be_rated
from bot.chat import Reply
from bot.domain import permissions
from bot.domain.people import Person, Roster
from bot.domain.rating import in_scope, places_for
from bot.domain.refusal import NotAllowed
from bot.domain.scoring import Standing
from bot.domain.standard import Standard
from bot.store.work import Work

FEW = 3
LISTED = 40
"""So many branches in one answer."""


@dataclass(frozen=True, slots=True)
class Awarded:
    """The stars of a year by branch; None where its result is not known here."""

    year: int
    stars: Mapping[str, int] | None
    by_roster: bool = False


@dataclass(frozen=True, slots=True)
class Running:
    """Where all branches stand on a day, best first."""

    year: int
    as_of: date
    standings: tuple[Standing, ...]


def side_by_side(work: Work, house: House, by: Person, year: int, today: date) -> Awarded | Running:
    """The year's stars once they are known, the running scores before.

    Raises:
        NotAllowed: scores that still run are not for this person to compare.
    """
    published = work.ratings.published(year)
    if published is not None:
        return Awarded(year, {result.branch: result.star for result in published.results})
    names = [one.name for one in work.people.roster().branches]
    if year < today.year and not is_still_to_be_rated(work, names, year, today):
        return Awarded(year, _of_last_year(work.people.roster(), year, today), by_roster=True)
    if not permissions.may_rank(by):
        raise NotAllowed("机关党委")
    best_first = sorted(
        standings(work, house, year, today), key=lambda now: (-now.final_attainable, now.lost)
    )
    return Running(year, today, tuple(best_first))


def _of_last_year(roster: Roster, year: int, today: date) -> dict[str, int] | None:
    """Of the year before the roster knows the stars."""
    if year != today.year - 1:
        return None
    return {
        branch.name: branch.previous_star
        for branch in roster.branches
        if branch.previous_star is not None and in_scope(branch, year, today)
    }


# ---------------------------------------------------------------------- the sentences


def answer(compared: Awarded | Running, star: int | None, remark: str = "") -> Reply:
    """The branches in one message; with a star those alone that have it, or can still reach it."""
    if isinstance(compared, Awarded):
        return Reply(_awarded(compared, star))
    listed = [now for now in compared.standings if star in (None, now.star_attainable)]
    if not listed:
        vetoed = sum(bool(now.vetoes) for now in compared.standings)
        why = f"{vetoed}个支部触及一票否决，原因请问“哪些支部一票否决”。" * bool(vetoed and star)
        return Reply(f"{_head(compared, star)}：没有。{why}")
    lines = [_head(compared, star), *_lines(listed, compared.year), remark, wording.DISCLAIMER]
    return Reply("\n".join(filter(None, lines)), aside="各支部得分已私信您。")


_BASES = {
    "all_branches": "全部支部",
    "applicants": "申报的支部",
    "five_star_applicants": "申报这个星级的支部",
}


def places_told(standard: Standard, applied: Sequence[int | None]) -> str:
    quota = standard.quota
    rule = f"按{_BASES[quota.base]}的{wording.number(quota.max_percent)}%算，小数不计"
    return f"{wording.star(quota.star)}名额最多{places_for(standard, applied)}个（{rule}）。"


def within_the_places(standard: Standard, now: Sequence[Standing]) -> str:
    """How many can have the highest star, and who would come too late for it."""
    return places_told(standard, [one.applied for one in now]) + _beyond_the_places(standard, now)


def _beyond_the_places(standard: Standard, now: Sequence[Standing]) -> str:
    """Said only where no tie would have to be broken."""
    quota, places = standard.quota, places_for(standard, [one.applied for one in now])
    rivals = [one for one in now if one.star_attainable == quota.star and not one.not_applied]
    rivals.sort(key=lambda one: -one.final_attainable)
    if len(rivals) <= places:
        return ""
    rule = f"超出名额的按综合分往下排，列为{wording.star(quota.overflow_to)}"
    if places and rivals[places - 1].final_attainable == rivals[places].final_attainable:
        return f"{rule}。"
    beyond = [one.branch for one in rivals[places:]]
    behind = wording.listed(beyond[:LISTED]) + "等" * (len(beyond) > LISTED)
    return f"{rule}；照现在的最高可达，排在后面的是{behind}。"


def last_ones(compared: Running, many: int | None = None) -> Reply:
    """垫底的是哪几个: the last first, each with what costs it most."""
    lines = [f"{compared.year}年度排在最后的支部（截至{wording.day(compared.as_of)}，按综合最高可达）"]
    for now in reversed(compared.standings[-(many or FEW) :]):
        dearest = sorted((one for one in now.scores if one.lost), key=lambda one: -one.lost)[:FEW]
        lines.append(_line(now))
        lines += [
            f"  {one.losses[0].text}{'等' * (len(one.losses) > 1)}，扣{wording.points(one.lost)}"
            for one in dearest
            if one.losses
        ]
    return Reply("\n".join([*lines, wording.DISCLAIMER]), aside="各支部得分已私信您。")


def those_with(compared: Running, called: str, such: Sequence[Standing]) -> Reply:
    head = f"截至{wording.day(compared.as_of)}，{called}的支部{len(such)}个"
    lines = [f"{head}：", *_lines(such, compared.year), wording.DISCLAIMER] if such else [f"{head}。"]
    return Reply("\n".join(lines), aside="各支部得分已私信您。")


def mean_of(compared: Running) -> Reply:
    many = len(compared.standings)
    if not many:
        return Reply("还没有参加评定的支部。")
    mean = sum((one.final_attainable for one in compared.standings), Decimal(0)) / many
    told = f"截至{wording.day(compared.as_of)}，{many}个支部的综合最高可达平均{wording.points(mean.quantize(Decimal('0.01')))}。"
    return Reply(f"{told}\n{wording.DISCLAIMER}", aside="各支部得分已私信您。")


def place_of(compared: Running, branch: str) -> Reply:
    """With what keeps it from more stars, where that is not its points."""
    place, now = next((at, one) for at, one in enumerate(compared.standings, 1) if one.branch == branch)
    as_applied = now.applied == now.star_attainable < now.star_without_veto
    capped = f"申报的是{wording.star(now.star_attainable)}，最高评到这一级。" if as_applied else ""
    capped = "一票否决没有过。" if now.vetoes else capped
    lines = [
        f"{len(compared.standings)}个支部里排第{place}（按综合最高可达）：",
        _line(now),
        capped,
        wording.DISCLAIMER,
    ]
    return Reply("\n".join(filter(None, lines)), aside="名次已私信您。")


def _awarded(compared: Awarded, wanted: int | None) -> str:
    year, stars = compared.year, compared.stars
    if stars is None:
        return f"这里没有{year}年度的评定结果，请向机关党委办公室查询。"
    lines = []
    for star in sorted({star for star in stars.values() if wanted in (None, star)}, reverse=True):
        names = [name for name, its in stars.items() if its == star]
        lines.append(f"{wording.star(star)}：{wording.listed(names)}（{len(names)}个）")
    head = (
        f"名册上记的上年星级（{year}年度的评定结果没有在这里公布过）"
        if compared.by_roster
        else f"{year}年度评定结果"
    )
    return "\n".join([head, *lines]) if lines else f"{year}年度没有这样的支部。"


def _head(compared: Running, wanted: int | None) -> str:
    if wanted is not None:
        return f"{compared.year}年度目前最高可达{wording.star(wanted)}的支部"
    return f"{compared.year}年度各支部得分（截至{wording.day(compared.as_of)}，按综合最高可达排列）"


def _lines(standings: Sequence[Standing], year: int) -> list[str]:
    lines = [f"{number}. {_line(now)}" for number, now in enumerate(standings[:LISTED], 1)]
    if len(standings) > LISTED:
        lines.append(f"共{len(standings)}个支部，只列前{LISTED}个；全部见 fivestar rate --year {year}。")
    return lines


def _line(now: Standing) -> str:
    star = "未申报" if now.not_applied else wording.star(now.star_attainable)
    return f"{now.branch}：最高可达{wording.points(now.final_attainable)}，已扣{wording.points(now.lost)}，{star}"
