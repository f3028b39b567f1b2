"""The score as a bill: 已扣 + 未定 + 已得 = 满分, each sum with the lines that make it up."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from decimal import Decimal

from bot import wording
from bot.domain.measures.outcome import rounded
from bot.domain.scoring import Score, Standing


@dataclass(frozen=True, slots=True)
class BillLine:
    name: str
    why: tuple[str, ...]
    points: Decimal


@dataclass(frozen=True, slots=True)
class BillSum:
    name: str
    points: Decimal
    lines: tuple[BillLine, ...]


def sums(now: Standing) -> list[BillSum]:
    return [
        BillSum("已扣", now.lost, _lines(now.scores, lambda score: score.lost, reasons)),
        BillSum("未定", now.pending, _lines(now.scores, lambda score: score.pending, _open)),
        BillSum("已得", now.earned, _lines(now.scores, lambda score: score.earned, _earned)),
    ]


def _lines(
    scores: Iterable[Score], points: Callable[[Score], Decimal], why: Callable[[Score], Iterable[str]]
) -> tuple[BillLine, ...]:
    """The indicators that have a part in a sum."""
    return tuple(
        BillLine(wording.short(score.indicator.name), tuple(why(score)), points(score))
        for score in scores
        if points(score)
    )


def reasons(score: Score) -> Iterable[str]:
    """Of several reasons each with its points; one alone costs all of them."""
    for loss in score.losses:
        points = f"，扣{rounded(loss.points)}" if len(score.losses) > 1 else ""
        found = f"：{wording.listed(loss.facts)}" if loss.facts else ""
        yield f"{loss.text}{points}{found}"


def _open(score: Score) -> Iterable[str]:
    if score.state == "awaiting_score":
        yield "等检查组评分"
    for step in score.steps:
        yield f"{wording.day(step.by)}前{wording.to_do(step)}"


def _earned(score: Score) -> Iterable[str]:
    if score.state == "not_applicable":
        yield "不适用，按满分计"
    elif score.state == "waived":
        yield "已豁免，按满分计"
    elif score.earned < score.indicator.points:
        yield f"满分{wording.number(score.indicator.points)}"
