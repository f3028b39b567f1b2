"""A branch's year at a glance in little room, as it is kept, and back. What the standard says is not repeated."""

import json
import zlib
from collections.abc import Iterable, Sequence
from datetime import date
from decimal import Decimal
from fractions import Fraction
from typing import Any

from bot.affairs.glance import Glance, Held, Talked
from bot.domain.activity import Event
from bot.domain.duties import Duty
from bot.domain.measures.outcome import Advice, Loss, Period
from bot.domain.people import Branch
from bot.domain.progress import ShortProgress
from bot.domain.rating import Entrant
from bot.domain.scoring import FailedVeto, Score, Standing
from bot.domain.standard import Indicator, Standard

Row = list[Any]
"""Values in the order in which they are written here."""


def written(now: Glance) -> bytes:
    row = [
        _standing(now.standing),
        [_tally(one) for one in now.life.values()],
        [[event, _day(one.on), one.starts_at, one.due, one.present] for event, one in now.latest.items()],
        _talked(now.talks),
    ]
    return zlib.compress(json.dumps(row, ensure_ascii=False, separators=(",", ":")).encode(), 1)


def read(told: bytes, branch: Branch, standard: Standard) -> Glance:
    standing, life, latest, talks = json.loads(zlib.decompress(told))
    tallies = [_read_tally(row) for row in life]
    return Glance(
        branch,
        _read_standing(standing, branch, standard),
        {one.event: one for one in tallies},
        {Event(event): Held(date.fromisoformat(on), *rest) for event, on, *rest in latest},
        _read_talked(talks),
    )


def read_standing(told: bytes, branch: Branch, standard: Standard) -> Standing:
    """Of the same text only where the branch stands."""
    return _read_standing(json.loads(zlib.decompress(told))[0], branch, standard)


def written_entrant(one: Entrant) -> str:
    return json.dumps(one[1:], separators=(",", ":"))


def read_entrants(texts: Iterable[str], branches: Sequence[Branch]) -> list[Entrant]:
    """Many in one go."""
    rows = zip(branches, json.loads(f"[{','.join(texts)}]"), strict=True)
    return [
        Entrant(branch.name, tuple(rank), star, applied, not_applied, complete, tuple(open_))
        for branch, (rank, star, applied, not_applied, complete, open_) in rows
    ]


# ---------------------------------------------------------------------- the standing


def _standing(now: Standing) -> Row:
    sums = (now.earned, now.lost, now.pending, now.attainable, now.daily, now.final_now, now.final_attainable)
    return [
        now.year,
        _day(now.as_of),
        [_score(score) for score in now.scores],
        [_number(number) for number in sums],
        [_number(quarter) for quarter in now.quarters],
        [[failed.veto.id, failed.failed] for failed in now.vetoes],
        [now.star_without_veto, now.star_attainable, now.applied, now.not_applied, now.overdue_items],
    ]


def _read_standing(row: Row, branch: Branch, standard: Standard) -> Standing:
    year, as_of, scores, sums, quarters, vetoes, (band, star, applied, not_applied, overdue) = row
    earned, lost, pending, attainable, daily, final_now, final_attainable = map(_read_number, sums)
    by_id = {veto.id: veto for veto in standard.vetoes}
    return Standing(
        branch=branch.name,
        year=year,
        as_of=date.fromisoformat(as_of),
        standard=standard,
        scores=tuple(map(_read_score, scores, standard.indicators)),
        earned=earned,
        lost=lost,
        pending=pending,
        attainable=attainable,
        quarters=tuple(map(_read_number, quarters)),
        daily=daily,
        final_now=final_now,
        final_attainable=final_attainable,
        vetoes=tuple(FailedVeto(by_id[id_], tuple(failed)) for id_, failed in vetoes),
        star_without_veto=band,
        star_attainable=star,
        applied=applied,
        not_applied=not_applied,
        overdue_items=overdue,
    )


def _score(score: Score) -> Row:
    return [
        str(score.earned),
        str(score.lost),
        str(score.pending),
        score.state,
        str(score.by_records),
        [[loss.text, *_fraction(loss.points), loss.facts] for loss in score.losses],
        [[step.text, *_fraction(step.points), _day(step.by), step.pieces] for step in score.steps],
    ]


def _read_score(row: Row, indicator: Indicator) -> Score:
    earned, lost, pending, state, by_records, losses, steps = row
    return Score(
        indicator,
        Decimal(earned),
        Decimal(lost),
        Decimal(pending),
        state,
        tuple(Loss(text, Fraction(over, under), tuple(facts)) for text, over, under, facts in losses),
        tuple(
            Advice(text, Fraction(over, under), date.fromisoformat(by), pieces)
            for text, over, under, by, pieces in steps
        ),
        Decimal(by_records),
    )


# ---------------------------------------------------------------------- meetings and talks


def _tally(one: ShortProgress) -> Row:
    missing, open_ = ([_duty(duty) for duty in duties] for duties in (one.missing, one.open))
    return [one.event, one.owed, one.required, missing, open_, _day(one.today)]


def _read_tally(row: Row) -> ShortProgress:
    event, owed, required, missing, open_, today = row
    kind = Event(event)
    lacking, running = (tuple(_read_duty(kind, one) for one in duties) for duties in (missing, open_))
    return ShortProgress(kind, owed, required, lacking, running, date.fromisoformat(today))


def _duty(duty: Duty) -> Row:
    return [duty.period.name, _day(duty.period.first), _day(duty.period.last), duty.group]


def _read_duty(event: Event, row: Row) -> Duty:
    name, first, last, group = row
    return Duty(event, Period(name, date.fromisoformat(first), date.fromisoformat(last)), group)


def _talked(talks: Talked | None) -> Row | None:
    return [talks.asked, talks.left] if talks is not None else None


def _read_talked(row: Row | None) -> Talked | None:
    return Talked(*row) if row is not None else None


# ---------------------------------------------------------------------- values


def _day(day: date) -> str:
    return day.isoformat()


def _number(number: Decimal | None) -> str | None:
    return None if number is None else str(number)


def _read_number(text: str | None) -> Any:
    return None if text is None else Decimal(text)


def _fraction(value: Fraction) -> tuple[int, int]:
    return value.numerator, value.denominator
