"""考核评分表: every indicator of the standard with a branch's points, and why some were lost."""

from decimal import Decimal

from bot import wording
from bot.affairs.exports import WantedDocument
from bot.affairs.house import House
from bot.affairs.standings import as_read_by, year_of
from bot.documents.listing import Cell, Column, Listing, workbook
from bot.domain.facts import BranchYear
from bot.domain.measures.outcome import rounded
from bot.domain.scoring import Score
from bot.store.work import Work

COLUMNS = (
    Column("方面", 9), Column("指标", 22, left=True), Column("分值", 6.5), Column("评分办法", 44, left=True), Column("自评", 7),
    Column("检查评分", 8), Column("扣分原因", 32, left=True), Column("检查人", 9),
)  # fmt: skip
SETTLED = frozenset({"done", "waived", "not_applicable"})


def make(work: Work, house: House, wanted: WantedDocument) -> bytes:
    facts = year_of(work, house, wanted.by, wanted.branch, wanted.year, wanted.scored_on)
    now = as_read_by(wanted.by, facts, wanted.today)
    rows = [_row(facts, score) for score in now.scores]
    said = next((one.self_score for one in facts.books.applications if one.year == facts.year), None)
    total: list[Cell] = [
        "合计",
        "",
        _points(now.scores),
        "",
        said,
        now.earned if not now.pending else None,
        "",
        "",
    ]
    title = f"{wanted.year}年度党支部考核评分表"
    foot = ("检查人", "支部书记")
    return workbook(Listing("考核评分表", COLUMNS, [*rows, total], wanted, title=title, foot=foot, size=10))


def _points(scores: tuple[Score, ...]) -> Decimal:
    return sum((score.indicator.points for score in scores), Decimal(0))


def _row(facts: BranchYear, score: Score) -> list[Cell]:
    """What is not settled yet is left to be written by hand: a running score is no result."""
    one = score.indicator
    inspectors = {
        grade.inspector: None
        for grade in facts.books.grades
        if grade.year == facts.year and grade.indicator == one.id and grade.inspector
    }
    return [
        facts.standard.aspect_name(one.aspect), f"{one.id} {one.name}", one.points, one.deduction or one.requirement, None,
        score.earned if score.state in SETTLED else None, _why(score), wording.listed(inspectors),
    ]  # fmt: skip


def _why(score: Score) -> str:
    if score.state == "waived":
        return "经机关党委研究豁免"
    if score.state == "not_applicable":
        return "不适用"
    return "；".join(f"{loss.text}，扣{wording.points(rounded(loss.points))}" for loss in score.losses)
