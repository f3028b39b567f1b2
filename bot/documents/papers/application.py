"""星级申报表: what is known of a branch's year, with room for what only people can write."""

from bot import wording
from bot.affairs.exports import WantedDocument
from bot.affairs.house import House
from bot.affairs.standings import as_read_by, year_of
from bot.documents.papers.filling import filled
from bot.documents.papers.minutes import numbered
from bot.documents.papers.year import problems_found, since_january, work_done
from bot.domain.ledger import Application
from bot.domain.measures.outcome import rounded
from bot.domain.scoring import Score
from bot.domain.standard import Standard
from bot.store.work import Work


def make(work: Work, house: House, wanted: WantedDocument) -> bytes:
    wanted = since_january(wanted)
    roster = work.people.roster()
    now = as_read_by(
        wanted.by, year_of(work, house, wanted.by, wanted.branch, wanted.year, wanted.as_of), wanted.today
    )
    applied = work.ledger.of_branch(Application, wanted.branch)
    told = next((one for one in applied if one.year == wanted.year), None)
    branch = next(
        one for one in work.ratings.with_last_year(roster.branches, wanted.year) if one.name == wanted.branch
    )
    secretary = roster.secretary(wanted.branch, wanted.as_of)
    return filled(
        house,
        "application",
        {
            "年度": wanted.year,
            "支部": wanted.branch,
            "书记": secretary.name if secretary is not None else "",
            "党员人数": f"{sum(1 for _ in roster.members(wanted.branch, wanted.as_of))}人",
            "上年星级": "" if branch.previous_star is None else wording.star(branch.previous_star),
            "申报星级": wording.star(told.star) if told is not None else "",
            "自评分": wording.points(told.self_score)
            if told is not None and told.self_score is not None
            else "",
            "主要做法": numbered(work_done(work, house, wanted)),
            "存在问题": numbered(problems_found(work, wanted)),
            "指标": [_line(house.standard, place, score) for place, score in enumerate(now.scores, 1)],
        },
    )


def _line(standard: Standard, place: int, score: Score) -> dict[str, object]:
    lost = "；".join(f"{loss.text}，扣{wording.points(rounded(loss.points))}" for loss in score.losses)
    return {
        "序号": place,
        "方面": standard.aspect_name(score.indicator.aspect),
        "名称": score.indicator.name,
        "分值": wording.number(score.indicator.points),
        "扣分": lost,
    }
