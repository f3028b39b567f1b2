"""`fivestar rate`: the year's evaluation of all branches, as a proposal to the organ committee [program 2]."""

from datetime import datetime
from typing import Annotated

import typer

from bot.affairs.ratings import propose
from bot.commands.acting import act
from bot.commands.common import DEFAULT_CONFIG, ConfigOption, JsonOption, print_json, read_settings
from bot.commands.house import house_of
from bot.documents.scores import points, rating_document
from bot.domain.ledger import Application
from bot.domain.rating import Rating
from bot.ground.clock import wall_clock
from bot.store import Work
from bot.web.rating_table import RatingGroup, RatingRow, proposed


def rate(
    config: ConfigOption = DEFAULT_CONFIG,
    year: Annotated[int | None, typer.Option("--year", min=1921, max=9998, help="年度，默认今年")] = None,
    at: Annotated[
        datetime | None, typer.Option("--at", formats=["%Y-%m-%d"], help="截至哪一天，默认今天")
    ] = None,
    as_json: JsonOption = False,
) -> None:
    """年度星级评定建议：星级、否决、名额、升降星、处置，由机关党委研究决定"""
    house = house_of(read_settings(config), year)
    as_of = (at or wall_clock()).date()

    def job(work: Work) -> tuple[Rating, list[RatingGroup]]:
        rating = propose(work, house, year or as_of.year, as_of)
        branches = work.ratings.with_last_year(work.people.roster().branches, rating.year)
        applied = {one.branch: one for one in work.ledger.find(Application, year=rating.year)}
        return rating, proposed(rating, {branch.name: branch for branch in branches}, applied)

    rating, groups = act(config, job)
    if as_json:
        print_json(rating_document(rating))
    else:
        print("\n".join(_lines(rating, groups)))


def _lines(rating: Rating, groups: list[RatingGroup]) -> list[str]:
    quota = rating.standard.quota
    star_of = {band.star: band.label for band in rating.standard.bands}
    lines = [
        f"{rating.year}年度星级评定建议（截至{rating.as_of.isoformat()}），{star_of[quota.star]}名额{rating.places}个。"
    ]
    for group in groups:
        lines += [f"{group.name}（{len(group.rows)}个）", *(f"  {_line(row)}" for row in group.rows)]
    kinds = {
        "quota_tie": "同分超出名额，请机关党委研究决定：",
        "no_places": "没有名额，请机关党委研究决定：",
        "incomplete": "尚有待评或未到期：",
    }
    lines += [kinds[d.kind] + "、".join(d.branches) for d in rating.needs_decision]
    return [*lines, "以上为建议，由机关党委研究决定，公布前为过程数据。"]


def _line(row: RatingRow) -> str:
    """第三党支部：申报四星，年度考评61.25，日常检查98.00，待评5项，否决：党小组会未满分，组织生活会扣1.00"""
    final = "待评" if row.final is None else points(row.final)
    scores = f"年度考评{points(row.annual)}，日常检查{points(row.daily) or '未到期'}，综合{final}"
    applied = row.applied if row.applied == "未申报" else f"申报{row.applied}"
    barred = f"一票否决：{row.barred}" if row.barred else "没有一票否决"
    others = (row.change, row.waits, row.so_far, row.reasons)
    return f"{row.branch.name}：{'；'.join([f'{applied}，{scores}', barred, *filter(None, others)])}"
