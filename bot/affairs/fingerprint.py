"""The fingerprint of what a year's rating came from: what was noticed can be held against what the records say later."""

import hashlib
import json
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from datetime import date

from bot.affairs.house import House
from bot.affairs.standings import years
from bot.domain.people import Branch
from bot.domain.scoring import Standing, standing
from bot.domain.standard import Standard
from bot.store.work import Work


def fingerprint(standard: Standard, outcomes: Iterable[str]) -> str:
    """SHA-256 over every point of every branch, in roster order."""
    whole = hashlib.sha256(standard.name.encode())
    for outcome in outcomes:
        whole.update(outcome.encode())
    return whole.hexdigest()


def outcomes(
    work: Work, house: House, year: int, as_of: date, branches: Sequence[Branch] | None = None
) -> Iterator[tuple[int, str]]:
    """By branch id every point, as the records give them for a day; of all branches in scope, or of some.

    Life goes on while a notice is up: meetings of the new year, dues, problems put right. What happens after the day, or
    is planned for later, changes nothing; a record of before that is corrected, and counts, does.
    """
    for facts in years(work, house, year, as_of, branches):
        happened = [activity for activity in facts.activities if activity.held_on <= as_of]
        yield facts.branch.id, _canonical(standing(replace(facts, activities=happened)))


def _canonical(now: Standing) -> str:
    """One text for one outcome."""
    document = {
        "branch": now.branch,
        "applied": now.applied,
        "not_applied": now.not_applied,
        "scores": {
            score.indicator.id: [str(score.earned), str(score.lost), str(score.pending), score.state]
            for score in now.scores
        },
        "quarters": [None if quarter is None else str(quarter) for quarter in now.quarters],
        "vetoes": {failed.veto.id: failed.failed for failed in now.vetoes},
        "overdue_items": now.overdue_items,
    }
    return json.dumps(document, ensure_ascii=False, sort_keys=True, separators=(",", ":"))
